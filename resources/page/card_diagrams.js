// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// What a node holds or how far it has come, as views/stage/card_diagram.cpp draws it.

/** @typedef {{pen: Pen, look: NodeLook, k: number, text: string, unsharded: number, rect: number[]}} CardArea */

/**
 * @param {number[]} rect
 * @param {number} [margin] above and below, as a part of the height
 */
const barOf = ([x, y, w, h], margin = 0.17) => [x, y + margin * h, w, (1 - 2 * margin) * h];

/**
 * @param {CardArea} area
 * @param {number[]} rect
 * @param {number} [opacity]
 */
function fillPart({ pen, k, text }, [x, y, w, h], opacity = 1) {
  if (w > 0.3) pen.fill(box(x, y, w, h, Math.min(2.5 * k, w / 2, h / 2)), text, opacity);
}

/**
 * @param {CardArea} area
 * @param {number[]} rect
 * @param {number} done
 */
function paintProgress(area, [x, y, w, h], done) {
  fillPart(area, [x, y, w, h], 0.2);
  fillPart(area, [x, y, w * clamp(done, 0, 1), h]);
}

/**
 * A bar as long as an unsharded worker's memory: the own shard solid, everything else paler.
 * @param {Pen} pen
 * @param {number[]} rect
 * @param {number[]} amounts own, all and peak, in thousandths of the model's size
 * @param {number} unsharded in model sizes
 * @param {string} barColour
 */
function paintMemoryBar(pen, [x, y, w, h], [own, all, peak], unsharded, barColour) {
  const scale = w / Math.max(1000 * unsharded, peak, 1000);
  for (const [from, to, opacity] of [[0, own * scale, 1], [own * scale, all * scale, 0.55], [all * scale, w, 0.12]])
    if (to > from) pen.fill(box(x + from, y, to - from, h), barColour, opacity);
}

/** @param {CardArea} area */
function paintStacks({ pen, k, rect, look: { numbers: [all, ...stacks] } }) {
  const [x, y, w, h] = rect, count = stacks.length, gap = (count > 4 ? 1.5 : 4) * k;
  const width = Math.min((count === 1 ? 2.2 : count === 2 ? 1.4 : 0.9) * h, (w + gap) / count - gap);
  if (width >= 0.3 * h) {
    stacks.forEach((slices, i) => paintStack(pen, slices, all, [x + w / 2 + (i - (count - 1) / 2) * (width + gap), y + h / 2, width, h]));
    return;
  }
  const [, top, , height] = barOf(rect), pitch = (w - 4 * k) / count, slice = (height - 4 * k) / all;
  pen.fill(box(x, top, w, height, 2.5 * k), ink('paper'));
  pen.fill(stacks.map((slices, i) => box(x + 2 * k + i * pitch, top + height - 2 * k - slices * slice, 0.8 * pitch, slices * slice)).join(''), ink('slice'));
}

/** @param {CardArea} area */
function paintTrack(area) {
  const { pen, k, text, look } = area, [step, cells, whole] = look.numbers, [x, y, all, h] = barOf(area.rect), w = 0.73 * all;
  const done = whole + (look.activity === 0 ? look.done : 0);
  paintFitted(pen, String(step), [x + all, y + h / 2, 0.7 * h + k, all - w - 2 * k], text, 'end');
  if (cells > 16) paintProgress(area, [x, y, w, h], done / cells);
  else for (let cell = 0; cell < cells; ++cell) paintProgress(area, [x + cell * w / cells, y, 0.84 * w / cells, h], done - cell);
}

/** @param {CardArea} area */
function paintSlices(area) {
  const [x, y, w, h] = area.rect, [layers, ranks, rank, first, end] = area.look.numbers, pitch = w / layers;
  for (let layer = 0; layer < layers; ++layer) {
    const active = layer >= first && layer < end, width = Math.min(pitch * (active ? 0.86 : 0.5), (active ? 26 : 14) * area.k);
    const left = x + (layer + 0.5) * pitch - width / 2;
    fillPart(area, [left, y, width, h], 0.2);
    fillPart(area, [left, y + rank * h / ranks, width, h / ranks]);
  }
}

/** @param {CardArea} area */
function paintPipelineStage(area) {
  const { pen, k, look, rect: [x, y, w, h] } = area, [capacity, microbatch, forward, ...stored] = look.numbers;
  const row = Math.min(h, 20 * k), top = y + h - row, pitch = Math.min(21 * k, w / Math.max(1, capacity)), size = Math.min(h - row - 10 * k, 56 * k);
  const middle = (y + top) / 2 - 2 * k;
  const tile = (/** @type {number[]} */ [left, upper, wide, high], /** @type {string} */ fillName, /** @type {string} */ label) => {
    pen.fill(box(left, upper, wide, high, 0.2 * high), ink(fillName));
    paintLabel(pen, label, [left + wide / 2, upper + high / 2, wide, high], 'slice');
  };
  if (pitch < 11 * k) paintProgress(area, [x, top, w, row], stored.length / capacity);
  for (let i = 0; pitch >= 11 * k && i < capacity; ++i) {
    const place = [x + i * pitch, top, pitch - 2 * k, row];
    if (i < stored.length) tile(place, stored[i] % 3 === 2 ? 'pale-slice' : 'paper', String(Math.floor(stored[i] / 3) + 1));
    else fillPart(area, place, 0.2);
  }
  if (size < 20 * k) return;
  fillPart(area, [x, middle - 3 * k, w, 6 * k], 0.2);
  if (microbatch) tile([x + (w - size) * (forward ? look.done : 1 - look.done), middle - size / 2, size, size], 'paper', (forward ? 'F' : 'B') + microbatch);
}

/** @param {CardArea} area */
function paintResidual(area) {
  const { pen, k, text, rect: [x, y, w, h] } = area, [gradient, rest, lost] = area.look.numbers, words = h > 26 * k ? 54 * k : 0;
  [gradient, rest].forEach((amount, i) => {
    if (words) paintFitted(pen, i ? (lost ? say.dropped : say.residual) : say.gradient, [x, y + (i + 0.5) * h / 2, 10.5 * k, words - 2 * k], text);
    paintProgress(area, [x + words, y + i * h / 2 + 2 * k, w - words, h / 2 - 4 * k], amount / 1000);
  });
}

/**
 * By the letter that diagramText() in views/portable/page/page_rounds.cpp writes.
 * @type {Record<string, (area: CardArea) => void>}
 */
const DIAGRAMS = {
  a: paintPipelineStage,
  b: area => paintProgress(area, barOf(area.rect), area.look.numbers[0] / 1000),
  c: ({ pen, k, text, look, rect: [x, y, w, h] }) => paintFitted(pen, look.action, [x, y + h / 2, 0.36 * h + 4 * k, w], text),
  l: paintSlices,
  m: ({ pen, text, look, rect, unsharded }) => paintMemoryBar(pen, barOf(rect), look.numbers, unsharded, text),
  p: area => paintProgress(area, barOf(area.rect, 0.3), area.look.done),
  r: paintResidual,
  s: paintStacks,
  t: paintTrack,
};
