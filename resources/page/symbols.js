// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// Icons and key entries, which come as data from views/portable/theme/symbols.h and views/portable/stage/stage_key.h.

/**
 * @typedef {CanvasPen | SvgPen} Pen
 * @typedef {{shapes: {ink: string, polygons: number[][]}[], width: number, label: string, labelInk: string}} Sign
 * @typedef {{symbol: Sign, text: string}} KeyEntry
 * @typedef {{fill: string, text: string, icon: Sign, entry: KeyEntry}} ActivityStyle
 */

/**
 * @type {{inks: string[], activities: ActivityStyle[], contributions: KeyEntry[], freshAndStale: Sign, cut: KeyEntry,
 *   control: Sign, message: Sign, weights: Sign, messageSizes: number[], tip: number[], sums: string[][], maxCountedSum: number,
 *   round: Record<string, number>}}
 */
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
  const label = staleness <= 0 || kind === 0 || kind === 3 ? '' : staleness > 99 ? '+' : String(staleness);
  paintSymbol(pen, kind === 1 && label ? symbols.freshAndStale : symbols.contributions[kind].symbol, x, y, size, label);
}

/**
 * The fill and the text colour of a sum, as sumInk() in views/portable/theme/symbols.h.
 * @param {number} count
 * @param {number} all gradients of a complete sum
 */
function sumColours(count, all) {
  const last = symbols.sums.length - 1;
  return (count ? symbols.sums[count >= all ? last : Math.floor(last * (count - 1) / (all - 1))] : ['panel', 'text']).map(ink);
}

/** @param {KeyEntry} entry */
function keyElement({ symbol, text }) {
  const height = 17, width = Math.ceil(symbol.width * height);
  return legendEntry(text, (/** @type {SvgPen} */ pen) => paintSymbol(pen, symbol, width / 2, height / 2, height), width, height);
}
