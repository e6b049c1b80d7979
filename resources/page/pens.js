// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// The same drawing on the screen and, as sharp lines, on paper; colours and patterns.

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
  text(text, x, y, size, colour, bold = false, align = 'start') {
    const pen = this.context;
    pen.globalAlpha = 1;
    pen.font = `${bold ? 600 : 400} ${size}px ${font}`;
    pen.fillStyle = colour; pen.textAlign = align;
    pen.fillText(text, x, y + size * 0.355);
  }
}

class SvgPen {
  constructor(width, height, left = 0, top = 0) {
    this.root = this.add('svg', { viewBox: `${left} ${top} ${width} ${height}`, 'aria-hidden': true }, null);
  }
  add(name, attributes, parent = this.root) {
    const element = document.createElementNS('http://www.w3.org/2000/svg', name);
    for (const key in attributes) element.setAttribute(key, attributes[key]);
    if (parent) parent.appendChild(element);
    return element;
  }
  fill(path, colour, alpha = 1) { return this.add('path', { d: path, fill: colour, 'fill-opacity': alpha, 'fill-rule': 'evenodd' }); }
  stroke(path, colour, width = 1, dash = '') {
    return this.add('path', { d: path, fill: 'none', stroke: colour, 'stroke-width': width, 'stroke-dasharray': dash,
      'stroke-linecap': dash ? 'butt' : 'round', 'stroke-linejoin': 'round' });
  }
  text(text, x, y, size, colour, bold = false, align = 'start') {
    const anchor = { start: 'start', center: 'middle', end: 'end' }[align];
    this.add('text', { x, y: y + size * 0.355, fill: colour, 'font-size': size, 'font-weight': bold ? 600 : 400,
      'text-anchor': anchor }).textContent = text;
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
/** Part of a ring, clockwise from the top. */
function arc(x, y, radius, width, share) {
  const out = radius + width / 2, inner = radius - width / 2;
  if (share >= 0.9999) return disc(x, y, out) + disc(x, y, inner);
  const angle = 2 * Math.PI * share, sin = Math.sin(angle), cos = Math.cos(angle), large = share > 0.5 ? 1 : 0;
  return `M${f(x)} ${f(y - out)}A${f(out)} ${f(out)} 0 ${large} 1 ${f(x + out * sin)} ${f(y - out * cos)}`
    + `L${f(x + inner * sin)} ${f(y - inner * cos)}A${f(inner)} ${f(inner)} 0 ${large} 0 ${f(x)} ${f(y - inner)}z`;
}

let colour = {}; // of the run that is being drawn
const inks = ['window', 'panel', 'border', 'text', 'secondary', 'track', 'ink', 'culprit', 'culprit-ink', 'grid', 'hue'];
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

/** A state's look: full, striped, dotted, hatched. */
function paintState(pen, x, y, w, h, state, k = 1) {
  if (w < 0.3) return;
  if (state === COMPUTE) { pen.fill(box(x, y, w, h), colour.ink); return; }
  if (w < 3 * k) { // too narrow for a pattern: its tone
    pen.fill(box(x, y, w, h), state === SEND ? soft('hue', 0.65) : state === UPDATE ? soft('ink', 0.35) : soft('secondary', 0.12));
    return;
  }
  let path = '';
  if (state === SEND) {
    pen.fill(box(x, y, w, h), soft('hue', 0.18));
    for (let at = 0; at < w; at += 5 * k) path += box(x + at, y, Math.min(3 * k, w - at), h);
    pen.fill(path, colour.hue);
  } else if (state === UPDATE) {
    pen.fill(box(x, y, w, h), soft('ink', 0.1));
    for (let b = 2.5 * k; b + k <= h; b += 5 * k) for (let a = 2.5 * k; a + k <= w; a += 5 * k) path += disc(x + a, y + b, 1.1 * k);
    if (path) pen.fill(path, colour.ink);
  } else {
    pen.fill(box(x, y, w, h), colour.panel);
    for (let at = 3 * k; state === WAIT && at < w + h; at += 6.5 * k) {
      const a = Math.max(0, at - h), b = Math.min(w, at);
      if (b > a) path += line(x + a, y + at - a, x + b, y + at - b);
    }
    if (path) pen.stroke(path, soft('secondary', 0.75), 0.9 * k);
    pen.stroke(box(x, y, w, h), soft('secondary', 0.8), 0.8 * k);
  }
}


/** A stored micro-batch. `use`: 0 stored, 1 being computed, 2 awaits its weight gradient. */
function paintSlot(pen, x, y, w, h, use, label, k) {
  const shape = box(x, y, w, h, 1.5 * k);
  pen.fill(shape, [soft('hue', 0.3), colour.ink, colour.panel][use]);
  pen.stroke(shape, use === 1 ? colour.ink : colour.hue, k, use === 2 ? '2 1.5' : '');
  pen.text(label, x + w / 2, y + h / 2, (label.length > 1 ? 8.5 : 9.5) * k, use === 1 ? colour.panel : colour.text, true, 'center');
}

/** One slot per stored micro-batch, or a bar with their count where slots are too narrow. */
function paintStored(pen, x, y, w, h, [capacity, ...stored], k) {
  const gap = 1.8 * k, pitch = Math.min(20 * k, (w + gap) / Math.max(1, capacity));
  if (pitch < 11.5 * k) {
    pen.fill(box(x, y, w, h), colour.track);
    if (stored.length) pen.fill(box(x, y, w * stored.length / capacity, h), soft('hue', 0.4));
    pen.text(fill(say.stored, stored.length), x + w / 2, y + h / 2, 9.5 * k, colour.text, true, 'center');
    return;
  }
  for (let i = 0; i < capacity; ++i)
    if (i < stored.length) paintSlot(pen, x + i * pitch, y, pitch - gap, h, stored[i] % 3, String(Math.floor(stored[i] / 3) + 1), k);
    else pen.fill(box(x + i * pitch, y, pitch - gap, h), soft('track', 0.7));
}
