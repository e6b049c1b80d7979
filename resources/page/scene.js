// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// Paints the shapes of views/portable/scene/scene.h, as views/portable/page/page_scene.cpp stores them.

/**
 * @typedef {CanvasPen | SvgPen} Pen
 * @typedef {{shapes: number[][], words: string[], polygons: number[][][], groups: number[][][], items: number[][]}} SceneData
 * @typedef {{item: number, from: number, until: number, start: number, end: number}} SceneUse its shapes move from `start` to `end`
 * @typedef {{item: number, done?: number, elapsed?: number}} ShownItem
 * @typedef {object} Shape
 * @property {number} kind
 * @property {string} ink
 * @property {number[]} rect
 * @property {number} size
 * @property {number} radius
 * @property {number} strength
 * @property {number} heading in degrees plus 360; 0 for none
 * @property {number[]} arc its start and its length, in turns
 * @property {number[][]} polygons
 * @property {string} text its wordings, one a line
 * @property {{ink: string, align: number, bold: boolean, flow: number}} style
 */

const [BOX, OUTLINE, LINE, FLAT_LINE, DASHED_LINE, ARC, POLYGON, IMAGE, , LABEL, TILE, PILL] = Array(12).keys();
const CONTINUES = 1, WRAPS = 2;

/** The shapes of a page. An item is a group of them, with a version for each screen width and a description. */
class Scenes {
  #data;
  #columns;
  /** @type {number[]} the words that differ from step to step, for the step that is read next */
  stepTexts = [];

  /** @param {SceneData} data */
  constructor(data) {
    this.#data = data;
    this.#columns = data.shapes.map(running);
  }

  /** @param {number} number */
  word(number) { return this.#data.words[number]; }

  /** @param {ShownItem} shown */
  description(shown) { return this.#text(this.#data.items[shown.item][1], shown); }

  /**
   * @param {ShownItem} shown
   * @param {number} version
   * @returns {Shape[]}
   */
  shapes(shown, version) {
    const { groups, items, polygons } = this.#data, versions = groups[items[shown.item][0]], done = shown.done ?? 0;
    const first = sumOf(versions.slice(0, version).flat());
    return running(versions[version]).map((/** @type {number} */ number) => {
      const [kind, fillInk, x, y, w, h, dx, dy, dw, dh, size, sizeChange, radius, text, textInk, align, bold, flow, strength, heading,
        arcStart, arcLength, arcGrowth, outline] = this.#columns.map(column => column[first + number]);
      return { kind, ink: page.inks[fillInk], rect: [x + done * dx, y + done * dy, w + done * dw, h + done * dh].map(quarters => quarters / 4),
        size: (size + done * sizeChange) / 4, radius: radius / 4, strength: strength / 100, heading, polygons: polygons[outline],
        arc: [arcStart / 3600, (arcLength + done * arcGrowth) / 3600], text: this.#text(text, shown),
        style: { ink: page.inks[textInk], align, bold: bold > 0, flow } };
    });
  }

  /**
   * @param {Pen} pen
   * @param {ShownItem[]} items
   * @param {number} [version]
   */
  paint(pen, items, version = 0) {
    const free = [0, 0];
    for (const shape of items.flatMap(shown => this.shapes(shown, version))) {
      paintShape(pen, shape);
      if (shape.text && shape.kind !== IMAGE) paintText(pen, shape, free);
    }
  }

  /**
   * A key's entry: a symbol, and its description.
   * @param {number} item
   */
  keyElement(item) {
    const [, , width, height] = this.shapes({ item }, 0)[0].rect;
    return legendEntry(this.description({ item }), (/** @type {SvgPen} */ pen) => this.paint(pen, [{ item }]), Math.ceil(width), height);
  }

  /**
   * With its counters filled in.
   * @param {number} word
   * @param {ShownItem} shown
   */
  #text(word, { done = 0, elapsed = 0 }) {
    const text = this.word(word);
    if (text[0] === '\x03') return this.word(this.stepTexts[Number(text.slice(1))] ?? 0);
    return text.replace('\x01', String(Math.floor(100 * done + 1e-6))).replace('\x02', () => duration(elapsed));
  }
}

/**
 * @param {number[][]} columns
 * @param {number[]} times
 * @returns {SceneUse[]}
 */
function unpackUses([items, starts, lengths, earlier, later], times) {
  let last = 0;
  return running(items).map((/** @type {number} */ item, /** @type {number} */ i) => {
    const first = last + starts[i];
    last = first + lengths[i];
    return { item, from: times[first], until: times[last], start: times[first - earlier[i]], end: times[last + later[i]] };
  });
}

/**
 * In painting order.
 * @param {SceneUse[]} uses
 * @param {number} t
 * @returns {ShownItem[]}
 */
const shownAt = (uses, t) => uses.filter(({ from, until }) => from <= t * (1 + 1e-12) && t * (1 + 1e-12) < until)
  .map(({ item, start, end }) => ({ item, done: end > start ? clamp((t - start) / (end - start), 0, 1) : 0, elapsed: t - start }));

/** @type {(rect: number[], by: number, radius: number) => string} a rounded rectangle that is smaller by that much on each side */
const inset = ([x, y, w, h], by, radius) => box(x + by, y + by, w - 2 * by, h - 2 * by, clamp(radius - by, 0, Math.min(w, h) / 2 - by));

/**
 * @param {Pen} pen
 * @param {Shape} shape
 */
function paintShape(pen, shape) {
  const { kind, rect, size, radius } = shape, [x, y, w, h] = rect, own = shape.strength < 1 ? soft(shape.ink, shape.strength) : ink(shape.ink);
  const rounding = h * (kind === PILL ? 0.5 : 0.15), edge = size && outlineOf(shape.ink);
  if (shape.heading) paintTip(pen, kind === LINE ? [x + w - size / 2, y + h - size / 2, size, size] : rect, shape.heading, own);
  if (kind >= TILE) pen.fill(inset(rect, -1, rounding), ink('panel'));
  if (kind >= TILE) pen.fill(inset(rect, 0, rounding), own);
  else if (kind === BOX && !radius && ['computing', 'waiting'].includes(shape.ink)) paintState(pen, x, y, w, h, shape.ink === 'waiting' ? WAIT : COMPUTE);
  else if (kind === BOX && w > 0.3) {
    if (edge) pen.fill(inset(rect, 0, radius), edge);
    pen.fill(inset(rect, edge ? size : 0, radius), own);
  } else if (kind === OUTLINE) pen.fill(inset(rect, 0, radius) + inset(rect, size, radius), own);
  else if (kind === LINE) pen.stroke(line(x, y, x + w, y + h), own, size);
  else if (kind === FLAT_LINE || kind === DASHED_LINE) pen.stroke(line(x, y, x + w, y + h), own, size, kind === FLAT_LINE ? '9999' : `${3 * size} ${2 * size}`);
  else if (kind === ARC && shape.arc[1] > 0) pen.fill(arcPath(shape), own);
  else if (kind === POLYGON) pen.fill(shape.polygons.map(points => `M${points.map((value, i) => f((i % 2 ? y + h / 2 : x + w / 2) + value * h / 1000)).join(' ')}z`).join(''), own);
  else if (kind === IMAGE && shape.text && pen instanceof CanvasPen) pen.image(shape.text, rect, own, size / 100);
}

/** @param {Shape} shape */
function arcPath({ rect: [x, y, d], size, arc: [start, length] }) {
  /** @type {(r: number, part: number) => string} */
  const point = (r, part) => {
    const angle = 2 * Math.PI * (start + part * length);
    return `${f(x + d / 2 + r * Math.sin(angle))} ${f(y + d / 2 - r * Math.cos(angle))}`;
  };
  /** @type {(r: number, from: number) => string} in two halves, since one arc cannot be a full circle */
  const side = (r, from) => point(r, from) + [0.5, 1 - from].map(part => `A${f(r)} ${f(r)} 0 0 ${1 - from} ${point(r, part)}`).join('');
  return `M${side(d / 2, 0)}L${side(d / 2 - size, 1)}z`;
}

/**
 * A long message has its tip at the front end.
 * @param {Pen} pen
 * @param {number[]} rect
 * @param {number} degrees
 * @param {string} fillColour
 */
function paintTip(pen, [left, top, w, h], degrees, fillColour) {
  const dx = Math.cos(degrees * Math.PI / 180), dy = Math.sin(degrees * Math.PI / 180), radius = Math.min(w, h) / 2;
  const x = left + w / 2 + dx * (w / 2 - radius), y = top + h / 2 + dy * (h / 2 - radius), length = 2.1 * radius, half = 1.1 * radius;
  pen.fill(poly([[x - dy * half, y + dx * half], [x + dy * half, y - dx * half], [x + dx * length, y + dy * length]]) + 'z', fillColour);
}

/**
 * The first wording that fits in a smaller font, else the first that fits when condensed, else none. See minTextScale.
 * @param {Shape} shape
 * @param {number} space
 */
function fittedText({ text: wordings, size: wanted, style }, space) {
  const smallest = Math.min(wanted, Math.max(14, 0.6 * wanted));
  const fits = wordings.split('\n').map(text => {
    const ems = widthOf(text, 1, style.bold), size = clamp(space / ems, smallest, wanted);
    return { text, size, width: Math.min(space, ems * size), natural: ems * size };
  });
  return fits.find(fit => fit.natural <= space + 0.5) ?? fits.find(fit => 0.8 * fit.natural <= space);
}

/**
 * @param {Pen} pen
 * @param {Shape} shape
 * @param {number[]} free what the texts of a run have left of their line: its left and right end
 */
function paintText(pen, shape, free) {
  const { size, rect: [x, y, w, h], style: { align, bold, flow, ink: textInk } } = shape, padding = shape.kind === LABEL ? shape.radius : 0;
  if (flow === WRAPS) {
    const lines = wrapped(shape.text, size, bold, w), pitch = 1.36 * size;
    if (lines.length * pitch <= h + 1 && lines.every(words => widthOf(words, size, bold) <= w + 1))
      lines.forEach((words, i) => pen.text(words, x + w / 2, y + (i + 0.5) * pitch, size, ink(textInk), bold, 'center'));
    return;
  }
  const left = free[0] = flow === CONTINUES ? Math.max(x, free[0]) : x, right = free[1] = flow === CONTINUES ? Math.min(x + w, free[1]) : x + w;
  const fit = fittedText(shape, right - left - 2 * padding);
  if (!fit) return;
  const width = fit.width + 2 * padding, used = width + 0.35 * size, plate = [left + (right - left - width) * (align + 1) / 2, y, width, h];
  if (align > 0) free[1] -= used; else free[0] += used;
  if (padding) pen.fill(inset(plate, 0, padding), ink(shape.ink));
  if (padding && shape.ink === 'panel') pen.fill(inset(plate, 0, padding) + inset(plate, 1, padding), ink('link'));
  pen.text(fit.text, plate[0] + padding, y + h / 2, fit.size, ink(textInk), bold, 'start', fit.natural > fit.width + 0.01 ? fit.width : 0);
}
