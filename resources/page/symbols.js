// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// Icons and key entries, which come as data from views/portable/theme/symbols.h and views/portable/stage/stage_key.h.

/**
 * @typedef {CanvasPen | SvgPen} Pen
 * @typedef {{shapes: {ink: string, polygons: number[][]}[], width: number, label: string, labelInk: string}} Sign
 * @typedef {{symbol: Sign, text: string}} KeyEntry
 * @typedef {{fill: string, text: string, icon: Sign, entry: KeyEntry}} ActivityStyle
 */

/** @type {{inks: string[], activities: ActivityStyle[], contributions: KeyEntry[], control: Sign, cut: KeyEntry}} */
const symbols = page.symbols;

/** @param {string} name */
const ink = name => /** @type {Record<string, string>} */ (colour)[name];

/**
 * @param {Pen} pen
 * @param {string} label
 * @param {number[]} place centre x, centre y, width, height
 * @param {string} inkName
 */
function paintLabel(pen, label, [x, y, width, height], inkName) {
  const size = Math.min(0.62 * height, 1.15 * width / label.length);
  if (label && size >= 6) pen.text(label, x, y, size, ink(inkName), true, 'center');
}

/**
 * @param {Pen} pen
 * @param {Sign} symbol
 * @param {number} x of its centre
 * @param {number} y
 * @param {number} height
 * @param {string} [label] in place of its own
 */
function paintSymbol(pen, symbol, x, y, height, label = symbol.label) {
  for (const shape of symbol.shapes) {
    const outlines = shape.polygons.map(points => 'M' + points.map((value, i) => f((i % 2 ? y : x) + value * height / 100)).join(' ') + 'z');
    if (outlines.length) pen.fill(outlines.join(''), ink(shape.ink));
  }
  paintLabel(pen, label, [x, y, symbol.width * height, height], symbol.labelInk);
}

/**
 * @param {Pen} pen
 * @param {number} kind 0 pending, 1 fresh, 2 stale, 3 skipped
 * @param {number} staleness
 * @param {number[]} place centre x, centre y, size
 */
function paintContribution(pen, kind, staleness, [x, y, size]) {
  const label = staleness <= 0 || kind === 0 || kind === 3 ? '' : staleness > 99 ? '+' : '+' + staleness;
  paintSymbol(pen, symbols.contributions[kind].symbol, x, y, size, label);
}

/**
 * A chunk with one slice for each summed gradient, as stackSymbol() in views/portable/theme/symbols.h.
 * @param {Pen} pen
 * @param {number} count
 * @param {number} all slices of a complete sum
 * @param {number[]} place centre x, centre y, width, height
 */
function paintStack(pen, count, all, [x, y, w, h]) {
  pen.fill(box(x - w / 2, y - h / 2, w, h, Math.min(0.1 * h, w / 2)), ink('paper'));
  if (count >= all) {
    const inner = Math.max(0.05 * h, w - 0.1 * h), { icon } = symbols.activities[3];
    pen.fill(box(x - inner / 2, y - 0.45 * h, inner, 0.9 * h, Math.min(0.07 * h, inner / 2)), ink('slice'));
    paintSymbol(pen, { ...icon, shapes: icon.shapes.map(shape => ({ ...shape, ink: 'paper' })) }, x, y, 0.66 * Math.min(h, w));
    return;
  }
  const pitch = 0.78 * h / all, half = w / 2 - Math.min(0.11 * h, w / 6), bottom = y + 0.39 * h, block = Math.max(count * pitch, 0.05 * h);
  const slices = all > 8 ? [box(x - half, bottom - block, 2 * half, block)]
    : Array.from({ length: count }, (_, i) => box(x - half, bottom - (i + 0.74) * pitch, 2 * half, 0.74 * pitch));
  if (count > 0) pen.fill(slices.join(''), ink('slice'));
}

/** @param {KeyEntry} entry */
function keyElement({ symbol, text }) {
  const height = 17, width = Math.ceil(symbol.width * height);
  return legendEntry(text, (/** @type {SvgPen} */ pen) => paintSymbol(pen, symbol, width / 2, height / 2, height), width, height);
}
