// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// What every node did in the rounds around the moment.

function duration(s) {
  if (!s) return '0 s';
  const [value, unit] = s >= 1 ? [s, 's'] : s >= 1e-3 ? [s * 1e3, 'ms'] : [s * 1e6, 'µs'];
  return `${decimal(value >= 100 ? Math.round(value) : +value.toPrecision(3))} ${unit}`;
}
function ticksOf(low, high, count) {
  const raw = (high - low) / Math.max(1, count), power = Math.pow(10, Math.floor(Math.log10(raw)));
  const step = [1, 2, 5, 10].find(one => one * power >= raw) * power, ticks = [];
  for (let tick = Math.ceil(low / step - 1e-9) * step; tick <= high + step * 1e-9; tick += step) ticks.push(+tick.toPrecision(9));
  return ticks;
}

const laneLeft = 34;
/** @type {{seconds: number, runs: Run[], labels: string[]} | undefined} runs that a lesson compares from their start */
let stack;
const laneRuns = () => stack?.runs ?? runs;
/** Room over the lanes for names of rounds and, in a row of their own, changes. */
const laneTop = run => run.marks.length || stack ? 36 : 18;
const laneHeight = () => clamp(130 / sumOf(laneRuns().map(run => run.names.length)), 5, 24);
const lanesHeight = () => sumOf(laneRuns().map(run => laneTop(run) + run.names.length * laneHeight()));
const timelineHeight = () => lanesHeight() + 28;

/** First and last of the rounds that follow each other here, as many as are easy to read side by side. */
function neighbours(index, width) {
  const size = width >= 560 ? 3 : 2, group = i => lead.rounds[i].number / size | 0;
  let first = index, last = index;
  while (first > 0 && group(first - 1) === group(index)) --first;
  while (last + 1 < lead.rounds.length && group(last + 1) === group(index)) ++last;
  return [first, last];
}

/** Where a time stands, from the first round's begin to the last one's end. */
function scaleOf(index, width) {
  const [first, last] = stack ? [0, lead.rounds.length - 1] : neighbours(index, width), begin = lead.rounds[first].begin;
  const end = stack?.seconds ?? lead.rounds[last].begin + lead.rounds[last].length;
  const scale = (width - laneLeft - 1) / (end - begin);
  return { first, last, begin, end, scale, width, x: t => laneLeft + (t - begin) * scale };
}

function paintTimeline(pen, index, width) {
  const view = scaleOf(index, width);
  let top = 0;
  for (const [i, run] of laneRuns().entries()) {
    colour = stack ? lead.colours : run.colours;
    if (stack) pen.text(stack.labels[i], 3, top + 11, 13, colour.text, true);
    paintLanes(pen, run, view, top + laneTop(run));
    top += laneTop(run) + run.names.length * laneHeight();
  }
  pen.stroke(line(laneLeft, top + 4, width - 1, top + 4), colour.border);
  const [unit, word] = view.end < 1 ? [1e3, ' ms'] : [1, ' s'];
  for (const tick of ticksOf(view.begin * unit, view.end * unit, (width - laneLeft) / 90)) {
    const x = view.x(tick / unit);
    pen.stroke(line(x, top + 4, x, top + 7), colour.border);
    pen.text(decimal(tick) + word, Math.min(x, width - 24), top + 15, 11, colour.secondary, false, 'center');
  }
  return view;
}

/**
 * Whether a worker is a straggler in most of these rounds.
 * @param {Array<{stragglers: number[]}>} rounds
 * @param {number} node
 * @returns {boolean}
 */
const isStraggler = (rounds, node) => 2 * rounds.filter(round => round.stragglers.includes(node)).length > rounds.length;

/**
 * Draws the name of a row. A straggler's name is inverted on a filled label, as in the GUI.
 * @param {CanvasPen|SvgPen} pen
 * @param {string} name
 * @param {number} y
 * @param {boolean} straggler
 */
function paintRowName(pen, name, y, straggler) {
  if (straggler) pen.fill(box(0, y - 6.5, widthOf(name, 11, true) + 6, 13, 3), colour['culprit-ink']);
  pen.text(name, 3, y, 11, straggler ? colour.panel : colour.text, true);
}

const visibleRounds = (run, view) => run.rounds.slice(run.indexAt(view.begin), run.indexAt(view.end - run.unit * 2) + 1);
const visibleMarks = (run, view) => run.marks.filter(mark => mark.at >= view.begin && mark.at <= view.end);
/**
 * A node's states in a step, clipped to the view.
 * @returns {{from: number, to: number, state: number}[]}
 */
function visibleStates(round, node, view) {
  return round.states[node].map(({ at: time, state }, k, states) => ({ state, from: Math.max(0, time, view.begin - round.begin),
    to: Math.min(round.length, states[k + 1]?.at ?? round.length, view.end - round.begin) })).filter(({ from, to }) => to > from);
}

function paintLanes(pen, run, view, top) {
  const lane = laneHeight(), high = top - (stack ? 18 : laneTop(run)), bottom = top + run.names.length * lane, every = Math.ceil(12.5 / lane);
  const shown = visibleRounds(run, view);
  const stragglers = [...run.names.keys()].filter(node => isStraggler(shown, node));
  run.names.forEach((name, node) => {
    const slow = stragglers.includes(node), isCovered = stragglers.some(other => Math.abs(other - node) * lane < 12.5);
    if (slow || (node % every === 0 && !isCovered) || node === run.pointed) paintRowName(pen, name, top + (node + 0.5) * lane, slow);
  });
  if (run.pointed >= 0) pen.stroke(box(laneLeft - 2, top + run.pointed * lane - 1, view.width - laneLeft + 1, lane + 2, 3), colour.text, 2);
  for (let i = run.indexAt(view.begin); i < run.rounds.length && run.rounds[i].begin < view.end; ++i) {
    const round = run.roundAt(i), left = view.x(round.begin), right = Math.min(view.x(round.begin + round.length), view.width - 1);
    if (right <= laneLeft) continue;
    if (left >= laneLeft - 0.5) pen.stroke(line(left, high + 4, left, bottom), soft('secondary', 0.5));
    const room = right - Math.max(left, laneLeft) - 8, step = fill(say.round, counted(round.number + 1));
    const name = runs.length > 1 && widthOf(`${run.short}: ${step}`, 11, false) <= room ? `${run.short}: ${step}` : step;
    if (widthOf(name, 11, false) <= room) pen.text(name, Math.max(left, laneLeft) + 5, high + 9, 11, colour.secondary);
    run.names.forEach((_, node) => paintLane(pen, round, node, view, top + node * lane + lane * 0.1, lane * 0.8));
    paintOverlap(pen, round, view, top + lane * 0.65, lane);
  }
  paintChanges(pen, run, view, top, bottom);
}

function paintLane(pen, round, node, view, y, height) {
  for (const { from, to, state } of visibleStates(round, node, view)) {
    const width = (to - from) * view.scale;
    paintState(pen, view.x(round.begin + from), y, width >= 6 ? width - 1 : width, height, state);
  }
}

/**
 * Draws a strip under a computation, for as long as the node also sends.
 * @param {CanvasPen|SvgPen} pen
 * @param {any} round
 * @param {any} view
 * @param {number} top of the first node's strip
 * @param {number} lane the distance between two nodes
 */
function paintOverlap(pen, round, view, top, lane) {
  for (const send of round.sends) {
    const from = Math.max(0, send.from, view.begin - round.begin), to = Math.min(send.to, round.length, view.end - round.begin);
    if (to > from) paintState(pen, view.x(round.begin + from), top + send.node * lane, Math.max(1, (to - from) * view.scale), lane * 0.25, SEND);
  }
}

/** Faults and other changes: a dashed line, and its words where they have room. */
function paintChanges(pen, run, view, top, bottom) {
  let free = laneLeft;
  for (const { at: time, words } of visibleMarks(run, view)) {
    const x = view.x(time), wide = widthOf(words, 11, true) + 8, left = Math.max(laneLeft, Math.min(x, view.width - wide - 1));
    pen.stroke(line(x, top - 10, x, bottom), colour.text, 1, '4 3');
    if (left < free) continue;
    pen.fill(box(left, top - 18, wide, 15, 3), colour.panel);
    pen.stroke(box(left, top - 18, wide, 15, 3), colour.text);
    pen.text(words, left + 4, top - 10.5, 11, colour.text, true);
    free = left + wide + 2;
  }
}
