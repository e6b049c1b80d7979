// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// Charts of the whole run; of several runs each has its own hue.

const meanOf = rows => rows[0].map((_, state) => sumOf(rows.map(row => row[state])) / rows.length);

function axes(pen, area, low, high, unit, count = 4) {
  const y = value => area.bottom - (value - low) / (high - low) * (area.bottom - area.top);
  for (const tick of ticksOf(low, high, count)) {
    pen.stroke(line(area.left, y(tick), area.right, y(tick)), tick === low ? colour.border : colour.grid);
    pen.text(decimal(tick) + unit, area.left - 5, y(tick), 11, colour.secondary, false, 'end');
  }
  return y;
}
/** An axis of cluster time, with a cursor that follows the playback. Returns the position of a time. */
function timeAxis(pen, area, end, unit) {
  const x = s => area.left + s / end * (area.right - area.left);
  for (const tick of ticksOf(0, end, 4)) pen.text(decimal(tick) + unit, x(tick), area.bottom + 11, 11, colour.secondary, false, 'center');
  const now = pen.stroke(line(0, area.top - 4, 0, area.bottom), colour.text, 1.5);
  pen.place = time => now.setAttribute('transform', `translate(${f(x(time))} 0)`);
  pen.timeAt = place => clamp((place - area.left) / (area.right - area.left), 0, 1) * end;
  return x;
}
/** The range of the learning curves: percent, or the loss from 0. */
function learningRange(values) {
  if (!lead.accuracy) return [0, Math.max(...values) * 1.1 || 1];
  return [Math.max(0, Math.floor(Math.min(...values) / 10 - 0.3) * 10), Math.min(100, Math.ceil(Math.max(...values) / 10 + 0.2) * 10)];
}
/** @param {number} value percent, or a loss */
const learningValue = value => lead.accuracy ? value.toFixed(0) + ' %' : decimal(+value.toPrecision(2));
function learningChart(width, height) {
  const pen = new SvgPen(width, height), area = { left: 36, right: width - 46, top: 10, bottom: height - 20 };
  const curves = runs.map(run => run.learning.map(([time, value]) => [time, value * (lead.accuracy ? 100 : 1)])).map((points, i) => ({ run: runs[i], points }));
  const values = curves.flatMap(curve => curve.points.map(point => point[1]));
  if (!values.length) return pen; // the run was never tested
  colour = lead.colours;
  const [low, high] = learningRange(values), end = Math.max(...runs.map(run => run.length)), y = axes(pen, area, low, high, lead.accuracy ? ' %' : '');
  const x = timeAxis(pen, area, end, ' s');
  for (const { run, points } of curves.filter(curve => curve.points.length)) {
    colour = run.colours;
    const [time, value] = points[points.length - 1];
    pen.stroke(poly(points.map(point => [x(point[0]), y(point[1])])), colour.hue, 2, run.place ? '6 3' : '');
    if (points.length <= 40) pen.fill(points.map(point => disc(x(point[0]), y(point[1]), 3.5)).join(''), colour.hue);
    if (runs.length === 1) pen.text(learningValue(value), x(time) + 8, y(value), 12, colour.text, true);
    else {
      // The key stands in the corner that the curves leave free.
      const row = lead.accuracy ? area.bottom - 16 * (runs.length - run.place) : area.top + 8 + 16 * run.place;
      pen.text(`${run.short}, ${learningValue(value)}`, width - 40, row, 12, colour.text, true, 'end');
      pen.stroke(line(width - 34, row, width - 8, row), colour.hue, 2, run.place ? '6 3' : '');
    }
  }
  pen.result = describeRuns(describeLearning);
  return pen;
}

/** `make` returns a pen with the drawing, and with its text alternative as `result`. */
function putChart(id, make, height) {
  const place = $(id);
  const pen = make((place.clientWidth - 20) / zoom, height);
  place.textContent = '';
  place.appendChild(pen.root);
  describeImage(place, `${place.parentNode.querySelector('h2').textContent}. ${pen.result}`);
  return pen;
}
