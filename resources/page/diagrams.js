// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// The pipeline schedule and the memory of the step on screen; see views/portable/page/page_diagrams.h.

/**
 * @typedef {{name: string, note: string, boxes: number[][]}} DiagramLane
 * @typedef {{heading: string, remark: string, keys: [number, string][], lanes: DiagramLane[]}} Diagram
 * @typedef {{number: number, begin: number, length: number, diagrams?: Record<string, Diagram>}} DiagramStep
 * @typedef {{run: Run, step: DiagramStep}} StepOfRun
 */

const diagramIds = ['schedule', 'memory-over-time'];
/** @type {{steps: DiagramStep[], cursors: ((time: number) => void)[]} | null} */
let drawnSteps = null;

/**
 * The fill and the text colour of a shade. A schedule uses the colours of the states.
 * @param {string} id of the diagram
 * @param {number} shade pale, medium, dark or striped
 * @returns {string[]}
 */
function shadeColours(id, shade) {
  if (id !== 'schedule') return [[soft('hue', 0.25), soft('hue', 0.6), ink('ink'), ink('hue')][shade], ink('text')];
  return [['forward', 'text'], ['secondary', 'panel'], ['computing', 'on-computing'], ['sending', 'on-sending']][shade].map(ink);
}

/**
 * @param {SvgPen} pen
 * @param {string} id
 * @param {Diagram} diagram
 * @param {DiagramLane} lane
 * @param {number[]} rect of the whole step
 */
function paintDiagramLane(pen, id, diagram, lane, [left, top, width, height]) {
  pen.text(lane.name, 0, top + height / 2, 11, ink('text'), true);
  if (id === 'schedule') paintState(pen, left, top, width, height, WAIT);
  for (const [key, begin, end, low, high, microbatch, underlined] of lane.boxes) {
    const x = left + begin / 4000 * width, full = (end - begin) / 4000 * width, shade = diagram.keys[key][0];
    const w = microbatch ? full - Math.min(1, full / 4) : full, [shaded, text] = shadeColours(id, shade);
    if (w < full) pen.fill(box(x, top, full, height), ink('panel'));
    const y = top + height * (1 - high / 100), h = height * (high - low) / 100;
    if (shaded === ink('computing')) paintState(pen, x, y, w, h, COMPUTE); else pen.fill(box(x, y, w, h), shaded);
    const size = [11, 9, 8].find(one => microbatch && widthOf(String(microbatch), one, false) <= w && one <= height);
    if (size) pen.text(String(microbatch), x + w / 2, top + height / 2 - underlined, size, text, false, 'center');
    if (underlined) pen.fill(box(x + 0.15 * w, top + height - 2.5, 0.7 * w, 1.2), text);
  }
}

/**
 * Draws one diagram of each run, on a common time scale.
 * @param {string} id
 * @param {StepOfRun[]} steps
 * @returns {((time: number) => void)[]} functions that move the cursors
 */
function putDiagrams(id, steps) {
  const card = $(id), shown = steps.flatMap(({ run, step }) => step.diagrams?.[id] ? [{ run, step, diagram: step.diagrams[id] }] : []);
  const drawing = card?.querySelector('.drawing'), legend = card?.querySelector('.legend');
  if (!card || !drawing || !legend) return [];
  card.hidden = !shown.length;
  drawing.textContent = legend.textContent = '';
  if (card.hidden) return [];
  const lanesInAll = sumOf(shown.map(({ diagram }) => diagram.lanes.length)), pitch = clamp(140 / lanesInAll, 13, id === 'schedule' ? 20 : 28);
  // Both diagrams leave the same space for notes, so that their time axes line up.
  const notes = shown.flatMap(({ step }) => Object.values(step.diagrams ?? {}).flatMap(one => one ? one.lanes.map(lane => lane.note) : []));
  const width = drawingWidth(drawing), pen = new SvgPen(width, lanesInAll * pitch + 20 * shown.length), right = width - 8 - Math.max(0, ...notes.map(note => widthOf(note, 11, false)));
  const perSecond = (right - laneLeft) / Math.max(...shown.map(({ step }) => step.length)), named = new Set();
  let top = 0;
  drawing.append(pen.root);
  describeImage(drawing, `${say[id]}. ${shown.map(({ diagram }) => diagram.heading).join('; ')}.`);
  return shown.map(({ run, step, diagram }) => {
    const first = top + 20;
    colour = Reflect.get(run, 'colours');
    pen.text(fitted(diagram.heading, 12, true, width - laneLeft), laneLeft, top + 10, 12, ink('text'), true);
    diagram.lanes.forEach((lane, i) => {
      paintDiagramLane(pen, id, diagram, lane, [laneLeft, first + i * pitch, step.length * perSecond, pitch - 2]);
      pen.text(lane.note, width, first + (i + 0.5) * pitch, 11, ink('secondary'), false, 'end');
    });
    top = first + diagram.lanes.length * pitch;
    for (const [shade, name] of diagram.keys.filter(key => !named.has(key[1]))) {
      named.add(name);
      legend.append(legendEntry(name, (/** @type {SvgPen} */ key) => key.fill(box(0, 2, 16, 10), shadeColours(id, shade)[0]), 16));
    }
    if (id === 'schedule' && !named.has(id) && named.add(id)) legend.append(run.scenes.keyElement(Reflect.get(run, 'stage').stateKey[2]));
    if (diagram.remark && !named.has(diagram.remark)) legend.append(legendEntry(diagram.remark, () => named.add(diagram.remark), 0));
    const cursor = pen.stroke(line(laneLeft, first - 2, laneLeft, top), ink('text'), 1.5);
    return time => cursor.setAttribute('transform', `translate(${f(clamp(time - step.begin, 0, step.length) * perSecond)} 0)`);
  });
}

/** @param {number} time cluster time in seconds */
function drawDiagrams(time) {
  const steps = runs.map((/** @type {Run} */ run) => ({ run, step: run.rounds[run === lead ? index : run.indexAt(time)] }));
  if (drawnSteps?.steps.length !== steps.length || steps.some((/** @type {StepOfRun} */ { step }, /** @type {number} */ i) => step !== drawnSteps?.steps[i]))
    drawnSteps = { steps: steps.map((/** @type {StepOfRun} */ { step }) => step), cursors: diagramIds.flatMap(id => putDiagrams(id, steps)) };
  for (const moveCursor of drawnSteps?.cursors ?? []) moveCursor(time);
}
