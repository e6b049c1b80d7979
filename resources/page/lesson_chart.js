// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// The chart of a question: what is known, the own answer, and what the run says. As views/lesson draws it.

/** A number of the lesson with its unit; null is a time that never comes. */
function amount(value, unit, decimals = 1) {
  if (value === null) return say.never;
  if (unit === 's') return value < 1 ? duration(value) : `${decimal(value.toFixed(decimals))} s`;
  if (unit === '%') return `${decimal(+(value * 100).toPrecision(value < 0.1 ? 1 : 2))} %`;
  return decimal(+value.toPrecision(3)) + (unit ? ' ' + unit : '');
}
/** On an axis, where the steps say how exact it is. */
const tickWords = (tick, unit) => decimal(unit === '%' ? +(tick * 100).toPrecision(6) : tick) + (unit ? ' ' + unit : '');
const letterOf = i => String.fromCharCode(65 + i);

/** Heights near the wanted ones, at least `pitch` apart, the highest first. */
function spread(wanted, pitch, low) {
  const order = wanted.map((y, i) => [y, i]).sort((a, b) => b[0] - a[0]), places = [];
  let free = low;
  for (const [y, i] of order) { places[i] = Math.min(y, free); free = places[i] - pitch; }
  return places;
}

/** The marks that a chart shows, each as its class in lesson.css and its meaning. */
function keyOf({ columns }, own, over) {
  const any = values => values.some(value => value !== null && value !== undefined);
  return [[any(columns.map(column => column.known)), 'known', say.simulated], [any(own), 'own', say['your-answer']],
    [over && any(columns.map(column => column.result)), 'result', say['the-run']]].filter(([shown]) => shown).map(([, ...entry]) => entry);
}

/** `own`: the answer by column. `over`: the runs have spoken. */
function answerChart(chart, own, over, width, height) {
  const { columns, options, unit } = chart, high = Math.max(chart.high, ...columns.map(column => column.known)), size = columns.length > 4 ? 11 : 12;
  const area = { left: 52, right: width - (options.length ? 96 : 4), top: 26, bottom: height - 24 };
  const pitch = (area.right - area.left) / (columns.length - (options.length ? 0.5 : 0)), x = i => area.left + (i + 0.5) * pitch;
  const labels = columns.map(column => column.label.split('\n').flatMap(part => wrapped(part, size, false, pitch - 4)));
  // Labels with a word that is too long for a column alternate between two levels.
  const lines = Math.max(...labels.map(label => label.length)), levels = labels.flat().some(text => widthOf(text, size, false) > pitch - 2) ? 2 : 1;
  const pen = new SvgPen(width, height + 14 * (levels * lines - 1));
  const y = value => area.bottom - value / high * (area.bottom - area.top);
  colour = lead.colours;
  for (const tick of ticksOf(0, high, 4)) {
    pen.stroke(line(area.left, y(tick), area.right, y(tick)), tick ? colour.grid : colour.border);
    pen.text(tick ? tickWords(tick, unit) : '0', area.left - 6, y(tick), 11, colour.secondary, false, 'end');
  }
  labels.forEach((label, i) => label.forEach((text, row) => {
    const half = widthOf(text, size, false) / 2;
    pen.text(text, clamp(x(i), half, width - half), area.bottom + 13 + 14 * (row + i % levels * lines), size, colour.text, false, 'center');
  }));
  columns.forEach((column, i) => { if (chart.apart && column.known === null) pen.text(column.withheld ? '?' : say.never, x(i), area.top, 12, colour.text, true, 'center'); });
  const known = columns.map(column => column.known), results = columns.map(column => over ? column.result : null);
  const series = [[known, colour.hue, '6 4'], [own, colour.secondary, '2 3'], [results, colour.hue, '']];
  for (const [values, ink, dash] of series) for (let i = 1; i < columns.length && !chart.apart; ++i) {
    const has = j => values[j] !== null && values[j] !== undefined, from = has(i - 1) ? values[i - 1] : known[i - 1], to = has(i) ? values[i] : known[i];
    if ((has(i - 1) || has(i)) && from !== null && to !== null) pen.stroke(line(x(i - 1), y(from), x(i), y(to)), ink, 2, dash);
  }
  const heights = spread(options.map(y), 25, area.bottom);
  options.forEach((value, i) => {
    const here = results[columns.length - 1] !== null && Math.abs(results[columns.length - 1] - value) < 0.02 * value, mine = own[columns.length - 1] === value;
    const ground = here || (mine && !over) ? colour.hue : mine ? colour.secondary : colour.panel, left = area.right + 26;
    pen.stroke(line(area.right, y(value), left - 10, heights[i]), colour.secondary);
    pen.fill(disc(left, heights[i], 10), ground);
    pen.stroke(disc(left, heights[i], 10), ground === colour.panel ? colour.ink : ground, 1.5);
    pen.text(letterOf(i), left, heights[i], 11, ground === colour.panel ? colour.text : colour.panel, true, 'center');
    pen.text(amount(value, unit), left + 15, heights[i], 12, colour.text, mine || here);
  });
  for (const [values, ink] of series) columns.forEach((column, i) => {
    if (values[i] === null || values[i] === undefined) return;
    const shape = values === own ? `M${x(i) - 7} ${y(values[i])}l7 -7l7 7l-7 7z` : box(x(i) - 5, y(values[i]) - 5, 10, 10);
    const lower = values === own && over && column.result > values[i];
    pen.fill(shape, values === results ? ink : colour.panel);
    pen.stroke(shape, ink, 2);
    if (!options.length || i + 1 < columns.length) pen.text(amount(values[i], unit, chart.apart ? 2 : 1), x(i), y(values[i]) + (lower ? 15 : -14), 12, values === own ? colour.secondary : colour.text, values === results, 'center');
  });
  pen.root.setAttribute('role', 'img');
  pen.root.removeAttribute('aria-hidden');
  pen.root.setAttribute('aria-label', spoken(chart, own, over));
  return pen.root;
}
function spoken({ title, columns, unit, apart }, own, over) {
  const parts = [];
  columns.forEach((column, i) => {
    if (column.known !== null || apart) parts.push(`${column.label}: ${column.withheld ? '?' : amount(column.known, unit)}`);
    if (own[i] !== null && own[i] !== undefined) parts.push(`${column.label}, ${say.you}: ${amount(own[i], unit)}`);
    if (over && column.result !== null) parts.push(`${column.label}, ${say['the-run']}: ${amount(column.result, unit)}`);
  });
  return `${title}. ${parts.join('; ')}`;
}
/** An answer in the columns of its question's chart. */
function columnsOfAnswer({ kind, chart }, answer) {
  const own = chart.columns.map(() => null), last = own.length - 1;
  if (answer === undefined) return own;
  if (kind === 'choice') own[last] = chart.options[answer.charCodeAt(0) - 65];
  else if (kind === 'number') own[last] = answer[0];
  else if (kind === 'curve') { let next = 0; chart.columns.forEach((column, i) => { if (column.drawn) own[i] = answer[next++]; }); }
  return own;
}
