// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// What a node holds or how far it has come, as views/stage/card_diagram.cpp draws it.

/** @typedef {{pen: Pen, look: NodeLook, k: number, text: string, rect: number[]}} CardArea */

/**
 * @param {number[]} rect
 * @param {number} [margin] above and below, as a part of the height
 */
const barOf = ([x, y, w, h], margin = 0.17) => [x, y + margin * h, w, (1 - 2 * margin) * h];

/**
 * @param {CardArea} area
 * @param {number[]} rect
 * @param {string} shade
 */
function fillPart({ pen, k }, [x, y, w, h], shade) {
  if (w > 0.3) pen.fill(box(x, y, w, h, Math.min(2.5 * k, w / 2, h / 2)), shade);
}

/**
 * @param {CardArea} area
 * @param {number[]} rect
 * @param {number} done
 */
function paintProgress(area, [x, y, w, h], done) {
  fillPart(area, [x, y, w, h], ink('panel'));
  fillPart(area, [x, y, w * clamp(done, 0, 1), h], ink('neutral'));
}

/**
 * @param {Pen} pen
 * @param {number} count
 * @param {number} all
 * @param {number[]} cell centre x, centre y, width, height, scale
 */
function paintSumCount(pen, count, all, [x, y, w, h, k]) {
  if (count && all <= symbols.maxCountedSum && h >= 0.8 * MIN_TEXT)
    paintFitted(pen, String(count), [x, y, Math.min(15 * k, 0.8 * h), w], sumColours(count, all)[1], 'center');
}

/** @param {CardArea} area */
function paintStacks(area) {
  const [all, ...stacks] = area.look.numbers, [left, y, full, h] = barOf(area.rect, 0.1), { k } = area;
  const w = full * ([0.4, 0.6][stacks.length - 1] ?? 1), x = left + (full - w) / 2, pitch = w / stacks.length, gap = Math.min(k, 0.1 * pitch);
  fillPart(area, [x - k, y - 2 * k, w + 2 * k, h + 4 * k], ink('panel'));
  stacks.forEach((count, i) => {
    fillPart(area, [x + i * pitch + gap, y, pitch - 2 * gap, h], sumColours(count, all)[0]);
    if (!area.look.contribution) paintSumCount(area.pen, count, all, [x + (i + 0.5) * pitch, y + h / 2, pitch - 2 * gap, h, k]);
  });
}

/** @param {CardArea} area */
function paintTrack(area) {
  const { look } = area, [cells, whole] = look.numbers, [x, y, w, h] = barOf(area.rect);
  const done = whole + (look.activity === 0 ? look.done : 0);
  if (cells > 16) paintProgress(area, [x, y, w, h], done / cells);
  else for (let cell = 0; cell < cells; ++cell) paintProgress(area, [x + cell * w / cells, y, 0.84 * w / cells, h], done - cell);
}

/** @param {CardArea} area */
function paintResidual(area) {
  const { pen, k, text, rect: [x, y, w, h] } = area, [gradient, rest, lost] = area.look.numbers, words = h >= 2 * MIN_TEXT ? Math.max(72, 54 * k) : 0;
  [gradient, rest].forEach((amount, i) => {
    if (words) paintFitted(pen, i ? (lost ? say.dropped : say.residual) : say.gradient, [x, y + (i + 0.5) * h / 2, 10.5 * k, words - 2 * k], text);
    paintProgress(area, [x + words, y + i * h / 2 + 2 * k, w - words, h / 2 - 4 * k], amount / 1000);
  });
}

/**
 * @param {Pen} pen
 * @param {number[]} place centre x, centre y, diameter, inner radius in diameters, scale
 * @param {NodeLook} look
 */
function paintSectors(pen, [x, y, d, inner, k], { diagram, numbers, activity, done, contribution }) {
  const { outer } = symbols.round;
  /** @type {(radius: number, turns: number) => number[]} */
  const point = (radius, turns) => [x + radius * d * Math.sin(2 * Math.PI * turns), y - radius * d * Math.cos(2 * Math.PI * turns)];
  /** @type {(cell: number, cells: number, part: number, shade: string) => void} */
  const fillCell = (cell, cells, part, shade) => {
    const gap = cells > 1 ? Math.min(symbols.round.gap / 2, 0.15 / cells) : 0, length = (1 / cells - gap) * part, steps = Math.ceil(64 * length);
    const arc = (/** @type {number} */ radius) => Array.from({ length: steps + 1 }, (_, i) => point(radius, cell / cells + gap / 2 + length * i / steps));
    if (steps) pen.fill(poly([...arc(outer), ...arc(inner).reverse()]) + 'z', shade);
  };
  if (diagram === 's') {
    const [all, ...stacks] = numbers, size = (outer - inner) * d;
    pen.stroke(disc(x, y, (outer + inner) / 2 * d), ink('panel'), size + (inner === symbols.round.inner ? 1.4 * symbols.round.gap * d : 0));
    stacks.forEach((count, i) => {
      fillCell(i, stacks.length, 1, sumColours(count, all)[0]);
      if (!contribution) paintSumCount(pen, count, all, [...point((outer + inner) / 2, (i + 0.5) / stacks.length), size, size, k]);
    });
    return;
  }
  const progress = diagram === 't' ? (numbers[1] + (activity === 0 ? done : 0)) / numbers[0] : diagram === 'b' ? numbers[0] / 1000 : done;
  const cells = diagram === 't' && numbers[0] <= 16 ? numbers[0] : 1;
  for (let cell = 0; cell < cells; ++cell) {
    fillCell(cell, cells, 1, ink('panel'));
    fillCell(cell, cells, clamp(progress * cells - cell, 0, 1), ink('neutral'));
  }
}

/**
 * The sectors of a round worker, with its name in the centre.
 * @param {CardArea} area
 */
function paintRoundDiagram({ pen, look, k, text, rect: [left, top, d] }) {
  const sizes = symbols.round, x = left + d / 2, y = top + d / 2, step = sizes.line * d, style = symbols.activities[look.activity];
  const waits = style.fill === 'waiting', wide = look.diagram === 's' && !waits, inner = wide ? sizes.inner : sizes.thinInner;
  if (look.diagram) paintSectors(pen, [x, y, d, inner, k], look);
  if (look.diagram !== 'p' || look.activity !== 0) paintSymbol(pen, style.icon, x, y - Math.max(step, 10), sizes.icon * d);
  [look.name, look.name.slice(1)].some(name => paintFitted(pen, name, [x, y, sizes.name * d, 1.7 * sizes.inner * d], text, 'center'));
  if (!wide && step >= MIN_TEXT) paintFitted(pen, look.note, [x, y + step, sizes.note * d, 1.6 * inner * d], text, 'center', false);
}

/**
 * By the letter that diagramText() in views/portable/page/page_rounds.cpp writes.
 * @type {Record<string, (area: CardArea) => void>}
 */
const DIAGRAMS = {
  b: area => paintProgress(area, barOf(area.rect), area.look.numbers[0] / 1000),
  c: ({ pen, k, text, look, rect: [x, y, w, h] }) => paintFitted(pen, look.action, [x, y + h / 2, 0.36 * h + 4 * k, w], text),
  p: area => paintProgress(area, barOf(area.rect, 0.3), area.look.done),
  r: paintResidual,
  s: paintStacks,
  t: paintTrack,
};
