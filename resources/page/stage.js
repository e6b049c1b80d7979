// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// One moment of a round: links, messages, cards. As views/stage draws it.

/** A double tree links some workers twice. */
const laneOf = ({ from, to, tree }) => from * 1024 + to + tree * 1048576;

/** Messages on their way, where the window has them too. */
function marksAt(round, t, layout) {
  const moving = round.messages.filter(message => message.start <= t && t < message.end);
  const crowd = moving.length > 30 || layout.markScale < 0.6, marks = [], bundles = new Map();
  for (const message of moving) {
    const path = layout.paths.get(laneOf(message));
    if (!path) continue;
    const share = (t - message.start) / (message.end - message.start), size = message.bytes / round.largest;
    const radius = crowd ? 4 * Math.max(layout.markScale, 0.8)
      : (message.mark === TRIANGLE ? 9 : Math.max(8, 12.5 * Math.sqrt(size))) * layout.markScale;
    const inset = Math.min(radius, path.length / 3), travelled = inset + (path.length - 2 * inset) * share;
    const mark = { message, x: path.x + path.dx * travelled, y: path.y + path.dy * travelled, path, travelled, radius, count: 1 };
    const sum = crowd || round.run.workers > 12 ? bundles.get(path) : null;
    if (sum) { // many on one link are one mark in their middle
      sum.x = (sum.x * sum.count + mark.x) / (sum.count + 1);
      sum.y = (sum.y * sum.count + mark.y) / (sum.count + 1);
      sum.travelled = Math.max(sum.travelled, mark.travelled);
      sum.radius = radius * Math.min(2, Math.sqrt(++sum.count));
    } else { bundles.set(path, mark); marks.push(mark); }
  }
  return { marks, crowd };
}

/** The groups and links of a split model. Links between racks are dashed. */
function paintGrid(pen, { grid, links, k, frameScale }) {
  for (const [[x, y, w, h], name, indent] of grid.groups) {
    pen.fill(box(x, y, w, h, 7 * k), soft('track', 0.55));
    if (name) pen.text(name, x + indent + 2 * frameScale, y + 8.5 * frameScale, 10.5 * frameScale, colour.secondary, true);
  }
  const paths = far => links.filter(link => link.far === far).map(link => link.d).join('');
  pen.stroke(paths(0) + grid.connectors.map(ends => line(...ends)).join(''), soft('hue', 0.4), 1.6 * k);
  if (paths(1)) pen.stroke(paths(1), soft('hue', 0.9), 1.6 * k, `${f(4 * k)} ${f(3.2 * k)}`);
}

function paintLinks(pen, round, t, layout) {
  const many = layout.links.length > 60, texture = layout.links.length > 300, k = layout.k;
  let quiet = '';
  for (const path of layout.links) if (!texture || path.from < path.to) quiet += path.d;
  if (layout.grid) paintGrid(pen, layout);
  else if (layout.racks.length) { // wide links are fast, thin ones slow
    for (const { d, far } of layout.links) pen.stroke(d, far ? colour.hue : soft('hue', 0.24), (far ? 1.6 : 10) * k);
  } else pen.stroke(quiet, soft('hue', texture ? 0.09 : many ? 0.2 : 0.3), texture ? 0.6 : (layout.ring ? 3 : many ? 0.8 : 1.6) * k);
  if (layout.ring && round.run.workers > 2 && layout.markScale >= 0.6) {
    let signs = '';
    for (const { from, to, x, y, dx, dy, length } of layout.links) if (length > 26 * k && to === (from + 1) % round.run.workers) {
      const a = x + dx * (length / 2 + 5 * k), b = y + dy * (length / 2 + 5 * k), l = 7 * k, s = 6 * k;
      signs += poly([[a - dx * l - dy * s, b - dy * l + dx * s], [a, b], [a - dx * l + dy * s, b - dy * l - dx * s]]);
    }
    if (signs) pen.stroke(signs, soft('hue', 0.75), 2 * k);
  }
  if (texture) return;
  const heat = new Map(), thickest = layout.ring ? 7.5 : many ? 1.6 : 5;
  for (const message of round.messages) {
    if (t < message.start || message.control) continue;
    const path = layout.paths.get(laneOf(message));
    const warmth = Math.sqrt(message.bytes / round.largest) * Math.exp(-Math.max(0, t - message.end) / (0.7 * round.typical));
    if (path && !(layout.grid && path.far) && warmth > 0.03 && warmth > (heat.get(path) || 0)) heat.set(path, warmth);
  }
  for (const [path, warmth] of heat)
    pen.stroke(path.d, soft('hue', Math.round((layout.grid ? 40 : 20) + 16 * warmth) / 100), (1.6 + (thickest - 1.6) * warmth) * k);
}

function paintMarks(pen, { marks, crowd }, layout, paused) {
  const k = layout.k;
  for (const { x, y, path: { dx, dy }, travelled, radius } of marks) {
    const length = Math.min(travelled, (crowd ? 16 : 46) * k), side = radius * 0.72;
    for (const part of length < 2 ? [] : [1, 0.66, 0.33])
      pen.fill(poly([[x - dy * side, y + dx * side], [x + dy * side, y - dx * side],
        [x - dx * length * part + dy * side * 0.3, y - dy * length * part - dx * side * 0.3],
        [x - dx * length * part - dy * side * 0.3, y - dy * length * part + dx * side * 0.3]]) + 'z', colour.hue, 0.16);
  }
  for (const { message, x, y, path: { dx, dy }, radius: r, count } of marks) {
    const shape = message.mark === CIRCLE ? disc(x, y, r) : message.mark === SQUARE
      ? box(x - 0.886 * r, y - 0.886 * r, 1.772 * r, 1.772 * r, 2) : poly([[x, y - 1.2 * r], [x + 1.1 * r, y + 0.8 * r], [x - 1.1 * r, y + 0.8 * r]]) + 'z';
    if (paused && marks.length <= 120) {
      const a = x + dx * (r + 2.5 * k), b = y + dy * (r + 2.5 * k);
      pen.fill(poly([[a - dy * 5 * k, b + dx * 5 * k], [a + dy * 5 * k, b - dx * 5 * k], [a + dx * 8 * k, b + dy * 8 * k]]) + 'z', colour.hue);
    }
    pen.fill(shape, crowd || message.full ? colour.hue : colour.panel);
    if (!crowd) {
      pen.stroke(shape, colour.hue, 2.2 * k);
      pen.text(message.label, x, y + (message.mark === TRIANGLE ? r * 0.1 : 0), clamp(r * 0.88, 8.5 * k, 11 * k), message.full ? colour.panel : colour.text, true, 'center');
    }
    const inside = x + r + 16 * k < layout.w;
    if (count > 1) pen.text('×' + count, x + (inside ? r : -r), y - 9 * k, 9.5 * k, colour.text, true, inside ? 'start' : 'end');
  }
}

function paintParts(pen, x, y, width, height, parts, k) {
  const gap = 2.2 * k, side = Math.min(height, (width + gap) / parts.length - gap);
  if (side < 4.4 * k) { // many parts are one bar
    const share = parts.reduce((sum, part) => sum + part, 0) / parts.length, h = height * 0.6;
    pen.fill(box(x, y + height * 0.2, width, h, h / 2), colour.track);
    if (share) pen.fill(box(x, y + height * 0.2, Math.max(width * share, h), h, h / 2), colour.hue);
    return;
  }
  let full = '', open = '', empty = '', some = '';
  parts.forEach((part, i) => {
    const left = x + i * (side + gap), top = y + (height - side) / 2, shape = box(left, top, side, side, 1.5 * k);
    if (part >= 1) full += shape; else if (part > 0) open += shape; else empty += shape;
    if (part > 0 && part < 1) some += box(left, top + side * (1 - part), side, side * part);
  });
  if (some) pen.fill(some, soft('hue', 0.42));
  if (full) { pen.fill(full, colour.hue); pen.stroke(full, colour.hue, k); }
  if (open) pen.stroke(open, colour.hue, k);
  if (empty) pen.stroke(empty, soft('hue', 0.55), k);
}

/** One part of a worker's memory: own, gathered, gradient; the last is the pin at the most in a step. */
function paintMemory(pen, x, y, w, h, look, k) {
  if (look === 3) {
    pen.fill(box(x - 0.8 * k, y - 2 * k, 1.6 * k, h + 3 * k), colour.text);
    pen.fill(poly([[x - 3.4 * k, y - 5 * k], [x + 3.4 * k, y - 5 * k], [x, y - 0.5 * k]]) + 'z', colour.text);
  } else if (look === 2) paintState(pen, x, y, w, h, SEND, 0.8 * k);
  else if (w > 0.3) pen.fill(box(x, y, w, h), look ? soft('hue', 0.3) : colour.hue);
}

/** What a worker holds of a sharded model; the bar is the whole model, or more if it holds more. */
function paintHeld(pen, x, y, w, h, [own, here, coming, gradient, most], k) {
  const scale = w / Math.max(1, most), end = x + (own + here + coming) * scale;
  paintMemory(pen, x, y, own * scale, h, 0, k);
  paintMemory(pen, x + own * scale, y, here * scale, h, 1, k);
  if (coming) pen.fill(box(end - k, y, k, h), soft('hue', 0.6));
  paintMemory(pen, end, y, gradient * scale, h, 2, k);
  pen.stroke(box(x, y, w, h), colour.secondary, 0.8 * k);
  if (most > 1) pen.stroke(line(x + scale, y, x + scale, y + h + 2 * k), colour.secondary, 0.8 * k);
  paintMemory(pen, x + most * scale, y, 0, h, 3, k);
}

function paintPill(pen, right, y, text, ground, ink, k) {
  const width = widthOf(text, 9.5 * k, true) + 10 * k, shape = box(right - width, y - 7 * k, width, 14 * k, 7 * k);
  pen.fill(shape, ground);
  if (ground === colour.panel) pen.stroke(shape, colour.hue, k);
  pen.text(text, right - width / 2, y, 9.5 * k, ink, true, 'center');
}

function paintArc(pen, x, y, radius, width, look) {
  const server = look.server;
  pen.fill(arc(x, y, radius, width, 1), colour.track);
  const share = server ? look.parts.reduce((sum, part) => sum + part, 0) / Math.max(1, look.parts.length) : look.done;
  if (share === null) pen.stroke(disc(x, y, radius), soft('ink', 0.8), width / 2, '1 ' + f(width));
  else if (share > 0) pen.fill(arc(x, y, radius, width, share), server ? colour.hue : colour.ink);
}

function paintCard(pen, card, look, ringed) {
  const [[x, y, w, h], style, k] = card, { name, server, title } = look, dead = look.flags & DEAD, culprit = look.flags & CULPRIT;
  if (style === 3) { paintDisc(pen, x + w / 2, y + h / 2, w / 2, k, look); return; }
  const radius = (server ? 4 : 8) * k, full = style === 0;
  if (ringed) pen.stroke(box(x - 5 * k, y - 5 * k, w + 10 * k, h + 10 * k, radius + 5 * k), soft('hue', 0.45), 5 * k);
  pen.fill(box(x, y, w, h, radius), dead ? colour.track : colour.panel);
  pen.stroke(box(x, y, w, h, radius), culprit ? colour.culprit : dead ? colour.secondary : colour.ink, (culprit ? 2.2 : 1.5) * k, dead ? '5 3' : '');
  const top = y + (title ? 12 * k : 0), a = x + (full ? 26 : 18.5) * k, b = top + (full ? 25 : 17) * k;
  if (title) pen.text(fitted(title, 9.5 * k, false, w - (look.stored ? 27 : 14) * k), x + 7 * k, y + 8.5 * k, 9.5 * k, colour.secondary);
  paintArc(pen, a, b, (full ? 16.5 : 12) * k, (full ? 5 : 3.6) * k, look);
  if (dead) paintCross(pen, a, b, (full ? 12.4 : 9) * k, soft('secondary', 0.45), 2 * k);
  pen.text(name, a, b, (full ? 12.5 : 10.5) * k * (name.length > 2 ? 0.84 : 1), colour.text, true, 'center');
  const holds = full && look.held && !dead;
  const left = x + (full ? 51 : 36) * k, room = x + w - (holds ? 44 : full ? 6 : 4) * k - left, size = (full ? 11 : 10.4) * k;
  const lines = full ? [12.7, 28.2] : [9.8, 22.6], late = culprit && look.state === COMPUTE;
  const actionSize = size * clamp(room / Math.max(1, widthOf(look.action, size, true)), 0.88, 1); // shrinks before it is cut
  pen.text(fitted(look.action, actionSize, true, room), left, top + lines[0] * k, actionSize, colour.text, true);
  pen.text(fitted(look.detail, size, late, room), left, top + lines[1] * k, size, late ? colour['culprit-ink'] : colour.secondary, late);
  if (holds) pen.text(decimal(sumOf(look.held.slice(0, 4)).toFixed(2)) + ' W', x + w - 8 * k, y + lines[0] * k, size, colour.text, true, 'end');
  if (!dead && style < 2) paintWork(pen, card, look, left, room);
  paintPills(pen, card, look);
}

/** The state's pattern, and how far the parts of the node's work have come. */
function paintWork(pen, [[x, y, w, h], style, k], look, left, room) {
  const state = look.flags & RECEIVES ? SEND : look.state, low = y + h, full = style === 0;
  if (look.stored) {
    paintState(pen, x + w - 19 * k, y + 5.5 * k, 12 * k, 7 * k, state, k);
    paintStored(pen, x + (full ? 8 : 7) * k, low - (full ? 18 : 13.5) * k, w - (full ? 16 : 14) * k, (full ? 12.5 : 10.5) * k, look.stored, k);
    return;
  }
  if (full && look.held) {
    paintState(pen, x + w - 34 * k, y + 24 * k, 26 * k, 8 * k, state, k);
    paintHeld(pen, x + 10 * k, low - 21 * k, w - 20 * k, 13 * k, look.held, k);
    return;
  }
  if (full) paintState(pen, x + 11 * k, low - 15.5 * k, 30 * k, 8.5 * k, state, k);
  else paintState(pen, x + 7 * k, low - 11 * k, 23 * k, 6.5 * k, state, k);
  if (look.held) paintHeld(pen, x + 36 * k, low - 11 * k, w - 43 * k, 6.5 * k, look.held, k);
  if (look.parts.length < 2) return;
  if (full) paintParts(pen, left, low - 16.5 * k, room, 10 * k, look.parts, k);
  else paintParts(pen, left, low - 11 * k, w - 43 * k, 6.5 * k, look.parts, k);
}

/** Small labels on the card's edges: culprit and role, what was broken on purpose, what is held. */
function paintPills(pen, [[x, y, w, h], style, k], { role, tag, damage, buffer }) {
  const right = x + w - 8 * k, top = y - 3 * k, wide = text => widthOf(text, 9.5 * k, true) + 10 * k;
  if (tag) paintPill(pen, right, top, role && !damage ? `${role} · ${tag}` : tag, colour['culprit-ink'], colour.panel, k);
  else if (role) paintPill(pen, right, top, role, colour.panel, colour.text, k);
  if (damage) paintPill(pen, x + 8 * k + wide(damage), top, damage, colour.text, colour.panel, k);
  if (buffer) paintPill(pen, x + 8 * k + wide(buffer), y + h + (style === 0 ? 4 : 6) * k, buffer, colour.panel, colour.text, k);
}

function paintCross(pen, x, y, reach, ink, width) {
  pen.stroke(line(x - reach, y - reach, x + reach, y + reach) + line(x - reach, y + reach, x + reach, y - reach), ink, width);
}

/** A disc that is full so far. */
function level(x, y, r, share) {
  const top = r - 2 * r * clamp(share, 0, 1), half = Math.sqrt(r * r - top * top);
  return `M${f(x - half)} ${f(y + top)}A${f(r)} ${f(r)} 0 ${share > 0.5 ? 1 : 0} 0 ${f(x + half)} ${f(y + top)}z`;
}

/** Rank and state alone. */
function paintDisc(pen, x, y, radius, k, look) {
  const width = 4.5 * k, r = radius - width / 2, culprit = look.flags & CULPRIT, edge = (culprit ? 3 : 1.5) * k;
  pen.fill(disc(x, y, radius + edge / 2), culprit ? colour.culprit : colour.border);
  pen.fill(disc(x, y, radius - edge / 2), colour.panel);
  const come = look.held ? sumOf(look.held.slice(0, 4)) / Math.max(1, look.held[4])
    : look.stored ? (look.stored.length - 1) / Math.max(1, look.stored[0])
    : look.server || look.parts.length < 2 ? 0 : sumOf(look.parts) / look.parts.length;
  if (come) pen.fill(level(x, y, r - width / 2, come), soft('hue', 0.34));
  if (look.state === SEND || look.flags & RECEIVES) pen.stroke(disc(x, y, r), colour.hue, width, `${f(0.7 * width)} ${f(0.45 * width)}`);
  else if (look.state === COMPUTE) paintArc(pen, x, y, r, width, look);
  else pen.stroke(disc(x, y, r - width / 2), soft('secondary', 0.7), k, look.state === UPDATE ? `1 ${f(3 * k)}` : '');
  if (look.flags & DEAD) paintCross(pen, x, y, r * 0.75, soft('secondary', 0.45), 2 * k);
  const tiny = r < 13 && !look.server;
  pen.text(tiny ? String(look.node) : look.name, x, y, tiny ? Math.max(11.5 * k, 9) : 11.5 * k, colour.text, true, 'center');
  if (look.damage) paintPill(pen, x + (widthOf(look.damage, 9.5 * k, true) + 10 * k) / 2, y + radius, look.damage, colour.text, colour.panel, k);
  else if (culprit) paintPill(pen, x + widthOf(say.slow, 9.5 * k, true) / 2 + 5 * k, y + radius, say.slow, colour['culprit-ink'], colour.panel, k);
}

/** Messages whose first bit is here and whose last one is not: under a server. */
function paintQueue(pen, round, t, node, [, , k, [x, y, w, h]]) {
  const here = round.messages.filter(message => message.to === node && message.first <= t && t < message.end && !message.control)
    .sort((a, b) => a.end - b.end), width = 26 * k, height = 15 * k, gap = 3 * k;
  const columns = Math.max(1, Math.floor((w + gap) / (width + gap))), room = columns * Math.floor((h + gap) / (height + gap));
  if (!room) return;
  here.slice(0, room).forEach((message, i) => {
    const rest = i === room - 1 && here.length > room;
    const left = x + i % columns * (width + gap), top = y + (i / columns | 0) * (height + gap);
    pen.fill(box(left, top, width, height, 3 * k), i ? colour.panel : soft('hue', 0.28));
    pen.stroke(box(left, top, width, height, 3 * k), colour.hue, 1.2 * k, rest ? '2 2' : '');
    pen.text(rest ? '+' + (here.length - i) : message.label, left + width / 2, top + height / 2, 9.5 * k, colour.text, true, 'center');
  });
}

function paintTraffic(pen, run, layout) {
  const [before, number, after] = run.traffic;
  if (!number || !layout.inMiddle) return;
  const k = layout.frameScale, [x, y, w, h] = layout.middle, centre = x + w / 2;
  const key = h >= (92 + 17 * run.memory.length) * k ? run.memory : [], middle = y + h / 2 - (key.length ? 8.5 * key.length + 6 : 0) * k;
  const wide = widthOf(after, 12 * k, false) > w, halves = wide ? after.split(/, |(?<=\.) /) : [after];
  if (layout.twoWay) pen.fill(box(centre - Math.min(w, 190 * k) / 2, middle - 34 * k, Math.min(w, 190 * k), 68 * k, 6 * k), colour.panel, 0.82);
  pen.text(before, centre, middle - 24 * k, 12 * k, colour.secondary, false, 'center');
  pen.text(number, centre, middle, 25 * k, colour.text, true, 'center');
  const widest = Math.max(0, ...key.map(([, words, amount]) => widthOf(words, 12 * k, false) + widthOf(amount, 12 * k, true) + 42 * k));
  if (widest <= w) key.forEach(([look, words, amount], i) => {
    const left = centre - widest / 2, line = middle + (24 + 16 * halves.length + 17 * i) * k;
    paintMemory(pen, left + (look === 3 ? 9 * k : 0), line - 5 * k, 18 * k, 10 * k, look, k);
    pen.text(words, left + 26 * k, line, 12 * k, colour.secondary);
    pen.text(amount, left + widest, line, 12 * k, colour.text, true, 'end');
  });
  halves.forEach((half, i) => pen.text(fitted(half, 12 * k, false, w), centre, middle + (24 + 16 * i) * k, 12 * k, colour.secondary, false, 'center'));
}

/** A gap with a cross in each link that is cut; the lower rank of a pair stands first. */
function paintCuts(pen, round, t, layout) {
  const cut = inForce(round.cuts, t), k = layout.k;
  if (!cut || cut.at > t) return;
  for (const { from, to, x, y, dx, dy, length } of layout.links) {
    if (!cut.links.some(([a, b]) => a === Math.min(from, to) && b === Math.max(from, to))) continue;
    const along = length * (from < to ? 0.3 : 0.7);
    pen.fill(disc(x + dx * along, y + dy * along, 11 * k), colour.panel);
    paintCross(pen, x + dx * along, y + dy * along, 5.5 * k, colour['culprit-ink'], 2.4 * k);
  }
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

/** How fast the links between two racks are that stand side by side. */
function paintRackWords(pen, run, { middle: [x, y, w, h], frameScale: k }) {
  const [, between, note] = run.links, centre = x + w / 2, room = w - 10 * k, reach = 44 * k;
  const above = wrapped(between, 13 * k, true, room), below = wrapped(note, 11 * k, false, room);
  above.forEach((words, i) => pen.text(words, centre, y + h / 2 - reach - (above.length - i - 0.5) * 17 * k, 13 * k, colour.text, true, 'center'));
  if (below.length * 15 * k <= h / 2 - reach)
    below.forEach((words, i) => pen.text(words, centre, y + h / 2 + reach + (i + 0.5) * 15 * k, 11 * k, colour.secondary, false, 'center'));
}

/** A hierarchical exchange in true proportion, above what a flat ring would take. */
function paintPhases(pen, { run, phases }, t, { phases: [x, y, w], frameScale: k }) {
  if (!phases || !w) return;
  const [begin, seconds, total] = phases, [flat, flatWords] = run.flatRing, ends = 76 * k, height = 12 * k, top = y + 18 * k;
  const all = sumOf(seconds), scale = (w - 2 * ends) / Math.max(all, flat), left = x + ends;
  const say = (words, a, b, align) => pen.text(words, a, b, 11 * k, colour.secondary, false, align);
  const beside = (b, length, name, words) => { say(name, x, b + height / 2); say(words, left + length * scale + 6 * k, b + height / 2); };
  let at = left;
  seconds.forEach((part, i) => {
    const width = part * scale, name = run.phases[i], wide = widthOf(name, 11 * k, false);
    if (i === 1) paintState(pen, at, top, width, height, SEND, k); else pen.fill(box(at, top, width, height), colour.hue);
    if (wide <= width + (i === 1 ? 0 : 90 * k)) // what is short lets its words stand out
      say(name, at + [0, width / 2, width][i], top - 10 * k, ['start', 'center', 'end'][i]);
    at += width;
  });
  beside(top, all, run.phases[3], total);
  const now = left + clamp(t - begin, 0, all) * scale;
  pen.stroke(line(now, top - 2 * k, now, top + height + 2 * k), colour.text, 2 * k);
  pen.stroke(box(left, top + 19 * k, flat * scale, height), colour.hue, 1.2 * k, '4 3');
  beside(top + 19 * k, flat, run.phases[4], flatWords);
}

function paintRacks(pen, run, layout) {
  layout.racks.forEach(([[x, y, w, h], head], i) => {
    const k = layout.frameScale, inside = run.links[0], name = fill(run.rackName, i);
    pen.fill(box(x, y, w, h, 7 * k), soft('track', 0.35));
    pen.fill(box(x, y, w, head, 7 * k), colour.ink);
    pen.stroke(box(x, y, w, h, 7 * k), colour.ink, 1.6 * k);
    pen.text(name, x + 9 * k, y + head / 2, 12 * k, colour.panel, true, 'start');
    if (widthOf(name, 12 * k, true) + widthOf(inside, 12 * k, false) < w - 26 * k)
      pen.text(inside, x + w - 9 * k, y + head / 2, 12 * k, colour.panel, false, 'end');
  });
}

/** Every worker in both trees, tinted where the sum of that half is here. */
function paintTrees(pen, round, t, { trees, disc: r, middle: [x, y, w, h], frameScale: k }) {
  if (trees.length) {
    const [first, second] = round.run.headings, room = w / 2 - 6 * k;
    pen.stroke(line(x + w / 2, y, x + w / 2, y + h), colour.border);
    pen.text(fitted(first, 12 * k, true, room), x, y + 8 * k, 12 * k, colour.text, true);
    pen.text(fitted(second, 12 * k, true, room), x + w, y + 8 * k, 12 * k, colour.text, true, 'end');
  }
  trees.forEach((places, tree) => places.forEach(([x, y], node) => {
    const { run } = round, look = run.nodeAt(round, node, t), here = look.parts[tree] >= 1, culprit = look.flags & CULPRIT;
    pen.fill(disc(x, y, r), here ? soft('hue', r < 7 ? 1 : 0.28) : colour.panel);
    pen.stroke(disc(x, y, r), culprit ? colour.culprit : colour.ink, culprit ? 2.4 : 1.4);
    if (r >= 7) pen.text(run.names[node], x, y, Math.max(8, r * 0.74), colour.text, true, 'center');
  }));
}

/** `over`: the run has ended, so that nothing is celebrated any more. */
function paintStage(pen, round, t, layout, paused, over) {
  const { run } = round;
  paintRacks(pen, run, layout);
  paintLinks(pen, round, t, layout);
  if (layout.racks.length && layout.middle[2]) paintRackWords(pen, run, layout);
  paintPhases(pen, round, t, layout);
  paintCuts(pen, round, t, layout);
  paintTraffic(pen, run, layout);
  paintTrees(pen, round, t, layout);
  layout.cards.forEach((card, node) => {
    const server = node >= run.workers, ringed = server ? round.updates.some(update => same(update, t)) : t >= round.length;
    paintCard(pen, card, { ...run.nodeAt(round, node, t), name: run.names[node], server, title: layout.grid && layout.grid.titles[node] }, ringed && !over);
    if (server) paintQueue(pen, round, t, node, card);
  });
  paintMarks(pen, marksAt(round, t, layout), layout, paused);
  if (run.pointed >= 0) paintPointer(pen, layout.cards[run.pointed]);
}
/** Round the card that a lesson speaks of. */
function paintPointer(pen, [[x, y, w, h], , k]) {
  pen.stroke(box(x - 8 * k, y - 8 * k, w + 16 * k, h + 16 * k, 14 * k), colour.text, 2.5 * k, '7 4');
}

const edge = 13, side = 6; // around the stage: pills stand on the edges of cards
/** The window's places, in the shape that suits this width best. */
function layoutFor(run, width) {
  const layout = run.layouts.find(one => width >= one.w * 0.82) || run.layouts[run.layouts.length - 1];
  if (!layout.paths) {
    layout.width = layout.w + 2 * side;
    layout.height = layout.h + 2 * edge;
    layout.k = Math.max(0.5, layout.markScale);
    layout.links = layout.links.map(([from, to, x, y, x2, y2, tree, far]) => {
      const length = Math.hypot(x2 - x, y2 - y) || 1;
      return { from, to, tree, far, x, y, dx: (x2 - x) / length, dy: (y2 - y) / length, length, d: line(x, y, x2, y2) };
    });
    layout.paths = new Map(layout.links.map(path => [laneOf(path), path]));
  }
  return layout;
}
