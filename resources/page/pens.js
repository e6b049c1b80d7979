// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// The same drawing on the screen and, as sharp lines, on paper; and the colours.

const font = '"Noto Sans", system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, sans-serif';
const ruler = document.createElement('canvas').getContext('2d');
const widths = new Map();
function widthOf(text, size, bold) {
  const key = (bold ? 'b' : 'n') + text;
  if (!widths.has(key)) {
    if (widths.size > 4000) widths.clear();
    ruler.font = `${bold ? 600 : 400} 100px ${font}`;
    widths.set(key, ruler.measureText(text).width / 100);
  }
  return widths.get(key) * size;
}
function fitted(text, size, bold, room) {
  if (widthOf(text, size, bold) <= room + 1) return text;
  let length = text.length - 1;
  while (length > 1 && widthOf(text.slice(0, length) + '…', size, bold) > room) --length;
  return text.slice(0, length) + '…';
}

/** The words on lines that are no wider than the room. */
function wrapped(words, size, bold, room) {
  const lines = [];
  for (const word of words.split(' ')) {
    const longer = lines.length ? `${lines[lines.length - 1]} ${word}` : word;
    if (lines.length && widthOf(longer, size, bold) <= room) lines[lines.length - 1] = longer; else lines.push(word);
  }
  return lines;
}

/** CSS pixels per unit of a drawing: it grows with the browser's font size, as far as the window allows. */
let zoom = 1;
function updateZoom() { zoom = clamp(parseFloat(getComputedStyle(document.documentElement).fontSize) / 16, 1, Math.max(1, innerWidth / 320)); }
/** @param {Element} element */
const drawingWidth = element => element.clientWidth / zoom;
/** @type {(event: MouseEvent, element: Element) => number} */
const drawingX = (event, element) => (event.clientX - element.getBoundingClientRect().left) / zoom;

class CanvasPen {
  constructor(context) { this.context = context; }
  fill(path, colour, alpha = 1) {
    this.context.globalAlpha = alpha;
    this.context.fillStyle = colour;
    this.context.fill(new Path2D(path), 'evenodd');
  }
  stroke(path, colour, width = 1, dash = '') {
    const pen = this.context;
    pen.globalAlpha = 1;
    pen.strokeStyle = colour; pen.lineWidth = width;
    pen.setLineDash(dash ? dash.split(' ').map(Number) : []);
    pen.lineCap = dash ? 'butt' : 'round';
    pen.stroke(new Path2D(path));
  }
  text(text, x, y, size, colour, bold = false, align = 'start', condensedWidth = 0) {
    const pen = this.context;
    pen.globalAlpha = 1;
    pen.font = `${bold ? 600 : 400} ${size}px ${font}`;
    pen.fillStyle = colour; pen.textAlign = align;
    pen.fillText(text, x, y + size * 0.355, condensedWidth || undefined);
  }
  /** @type {Map<string, HTMLCanvasElement>} by colour and pixels */
  static #images = new Map();
  /** `pixels`: a square, with one hexadecimal opacity each. */
  image(pixels, rect, colour, alpha) {
    const images = CanvasPen.#images, side = Math.sqrt(pixels.length);
    if (!images.has(colour + pixels)) {
      if (images.size > 1000) images.clear();
      const image = Object.assign(document.createElement('canvas'), { width: side, height: side }), pen = new CanvasPen(image.getContext('2d'));
      [...pixels].forEach((digit, i) => pen.fill(box(i % side, Math.floor(i / side), 1, 1), colour, parseInt(digit, 16) / 15));
      images.set(colour + pixels, image);
    }
    this.context.globalAlpha = alpha;
    this.context.drawImage(images.get(colour + pixels), ...rect);
  }
}

class SvgPen {
  result = ''; // the drawing's text alternative
  constructor(width, height, left = 0, top = 0) {
    this.root = this.add('svg', { viewBox: `${left} ${top} ${width} ${height}`, 'aria-hidden': true }, null);
  }
  add(name, attributes, parent = this.root) {
    const element = document.createElementNS('http://www.w3.org/2000/svg', name);
    for (const key in attributes) element.setAttribute(key, attributes[key]);
    if (parent) parent.appendChild(element);
    return element;
  }
  fill(path, colour, alpha = 1, rule = 'evenodd') { return this.add('path', { d: path, fill: colour, 'fill-opacity': alpha, 'fill-rule': rule }); }
  stroke(path, colour, width = 1, dash = '') {
    return this.add('path', { d: path, fill: 'none', stroke: colour, 'stroke-width': width, 'stroke-dasharray': dash,
      'stroke-linecap': dash ? 'butt' : 'round', 'stroke-linejoin': 'round' });
  }
  text(text, x, y, size, colour, bold = false, align = 'start', condensedWidth = 0) {
    const anchor = { start: 'start', center: 'middle', end: 'end' }[align];
    this.add('text', { x, y: y + size * 0.355, fill: colour, 'font-size': size, 'font-weight': bold ? 600 : 400,
      'text-anchor': anchor, ...condensedWidth && { textLength: condensedWidth, lengthAdjust: 'spacingAndGlyphs' } }).textContent = text;
  }
}

/** Short numbers for paths. */
const f = value => Math.round(value * 100) / 100;
const line = (x1, y1, x2, y2) => `M${f(x1)} ${f(y1)}L${f(x2)} ${f(y2)}`;
const poly = points => 'M' + points.map(([x, y]) => `${f(x)} ${f(y)}`).join('L');
const disc = (x, y, r) => `M${f(x - r)} ${f(y)}a${f(r)} ${f(r)} 0 1 0 ${f(2 * r)} 0a${f(r)} ${f(r)} 0 1 0 ${f(-2 * r)} 0z`;
const box = (x, y, w, h, r = 0) => r
  ? `M${f(x + r)} ${f(y)}h${f(w - 2 * r)}a${f(r)} ${f(r)} 0 0 1 ${f(r)} ${f(r)}v${f(h - 2 * r)}a${f(r)} ${f(r)} 0 0 1 ${f(-r)} ${f(r)}`
    + `h${f(2 * r - w)}a${f(r)} ${f(r)} 0 0 1 ${f(-r)} ${f(-r)}v${f(2 * r - h)}a${f(r)} ${f(r)} 0 0 1 ${f(r)} ${f(-r)}z`
  : `M${f(x)} ${f(y)}h${f(w)}v${f(h)}h${f(-w)}z`;

let colour = {}; // of the run that is being drawn
const inks = ['window', 'ink', 'culprit', 'culprit-ink', 'grid', 'hue', 'computing-outline', 'sending-outline', 'waiting-outline',
  'sending-card-outline', ...page.inks];
/** @param {string} name */
const ink = name => /** @type {Record<string, string>} */ (colour)[name];
function coloursOf(element) {
  const style = getComputedStyle(element);
  return Object.fromEntries(inks.map(name => [name, style.getPropertyValue('--' + name).trim()]));
}
const parse = hex => [1, 3, 5].map(i => parseInt(hex.length === 4 ? hex[(i + 1) / 2].repeat(2) : hex.substr(i, 2), 16));
/** The colour, thinned with the panel's. */
function soft(name, amount) {
  const key = name + amount;
  if (!colour[key]) {
    const from = parse(colour.panel), to = parse(colour[name]);
    colour[key] = `rgb(${from.map((value, i) => Math.round(value + (to[i] - value) * amount)).join()})`;
  }
  return colour[key];
}

/**
 * The outline of a fill that has too little contrast with the panel, or an empty string.
 * @param {string} name
 * @returns {string}
 */
const outlineOf = name => colour[name + '-outline']?.replace('none', '') ?? '';

/** A box in the colour of a state, outlined as in views/theme/fill_painter.h. */
function paintState(pen, x, y, w, h, state) {
  if (w < 0.3) return;
  const name = ['waiting', 'computing', 'sending', 'computing', 'inactive'][state], outline = outlineOf(name), side = w >= 5 ? 1 : 0;
  pen.fill(box(x, y, w, h), colour[name]);
  if (outline && h >= 5) pen.fill(box(x, y, w, h) + box(x + side, y + 1, w - 2 * side, h - 2), outline);
}
