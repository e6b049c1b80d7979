// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// A card with the stage of one run; several stand side by side.

function setText(element, text) { if (element.textContent !== text) element.textContent = text; }
function prepare(canvas, width, height) {
  const ratio = Math.min(2, window.devicePixelRatio || 1) * zoom, w = Math.round(width * ratio), h = Math.round(height * ratio);
  if (canvas.width !== w || canvas.height !== h) { canvas.width = w; canvas.height = h; }
  const context = canvas.getContext('2d');
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  context.clearRect(0, 0, width, height);
  context.lineCap = context.lineJoin = 'round';
  return context;
}

class Stage {
  constructor(run, card) {
    const find = name => card.querySelector(name);
    Object.assign(this, { card, picture: find('.picture'), canvas: find('canvas'), head: find('h2'), badge: find('.badge'), legend: find('.legend') });
    this.take(run);
  }
  /** From now on it shows this run, in its hue. */
  take(run) {
    if (this.run) this.card.classList.remove('run-' + this.run.hue);
    this.run = run;
    this.card.classList.add('run-' + run.hue);
  }
  /** The round and the time in it that belong to the playback's moment. */
  now() {
    if (this.run === lead) return { round: lead.roundAt(index), t: moment };
    const time = lead.rounds[index].begin + moment, round = this.run.roundAt(this.run.indexAt(time));
    return { round, t: Math.min(round.length, time - round.begin), over: time >= this.run.length };
  }
  layOut() {
    this.width = drawingWidth(this.picture);
    this.layout = layoutFor(this.run, this.width);
    this.drawLegend();
    // Room for two lines only where a heading needs them, so that nothing jumps while it plays.
    this.head.classList.toggle('long', [0, 1, 2].some(i => this.run.rounds[i]
      && this.run.roundAt(i).heads.some(head => widthOf(`${say.round}: ${head.text}`, 14, true) > this.width - 24)));
    // Where the style sheet makes the picture grow, it also limits its height.
    const { style } = this.picture, { width, height } = this.layout, fits = getComputedStyle(this.picture).flexGrow !== '0';
    style.height = '';
    this.width = Math.min(this.width, (fits ? this.picture.clientHeight : this.roomInWindow()) / zoom * width / height);
    if (!fits) style.height = `${f(height * this.width * zoom / width)}px`;
    Object.assign(this.canvas.style, { width: `${f(this.width * zoom)}px`, height: `${f(height * this.width * zoom / width)}px` });
  }
  /** The height at which the whole picture, its key and the buttons still fit the first screen, below the answer. */
  roomInWindow() {
    if (page.lesson) return Infinity;
    const top = stages[0].picture.getBoundingClientRect().top + scrollY, below = this.legend.offsetHeight + document.querySelector('.transport').offsetHeight + 14;
    return Math.max(300 * zoom, document.documentElement.clientHeight - top - below);
  }
  /** The node whose card is under the pointer, or -1. */
  nodeAt({ clientX, clientY }) {
    const { left, top, width } = this.canvas.getBoundingClientRect(), scale = this.layout.width / width;
    const x = (clientX - left) * scale - side, y = (clientY - top) * scale - edge;
    return this.layout.cards.findIndex(([[a, b, w, h]]) => x >= a && x <= a + w && y >= b && y <= b + h);
  }
  drawLegend() {
    colour = this.run.colours;
    this.legend.textContent = '';
    this.transient = new Map([DEAD, 4, 3].map(activity => [activity, Object.assign(keyElement(symbols.activities[activity].entry), { hidden: true })]));
    this.legend.append(...[...symbols.activities.slice(0, 3).map(style => style.entry), ...this.layout.key].map(keyElement), ...this.transient.values());
    if (this.run.rounds.some(({ row }) => row[8].length)) this.legend.append(keyElement(symbols.cut));
    const [who, number] = this.run.traffic;
    if (this.layout.inMiddle || !number) return;
    const traffic = document.createElement('b');
    traffic.textContent = fill(say.traffic, who, number);
    this.legend.append(traffic);
  }
  draw() {
    const { round, t, over } = this.now(), scale = this.width / this.layout.width;
    const context = prepare(this.canvas, this.width, this.layout.height * scale);
    colour = this.run.colours;
    context.scale(scale, scale);
    context.translate(side, edge);
    const looks = paintStage(new CanvasPen(context), round, t, this.layout, over);
    for (const [activity, entry] of this.transient) entry.hidden = !looks.some(look => look.activity === activity);
    setText(this.head, this.title(round, t, over));
    describeImage(this.canvas, `${say.stage}. ${this.head.textContent}.`);
  }
  title(round, t, over) {
    const head = inForce(round.heads, t), name = runs.length > 1 ? this.run.short + ': ' : '';
    return name + (over ? fill(say.over, duration(this.run.length)) : fill(say.round, counted(round.number + 1)) + (head ? ': ' + head.text : ''));
  }
  /** A sharp picture for paper. */
  print() {
    const { round, t, over } = this.now(), pen = new SvgPen(this.layout.width, this.layout.height, -side, -edge);
    colour = this.run.colours;
    paintStage(pen, round, t, this.layout, over);
    return [this.picture, pen];
  }
  /** What is seen, in sentences. */
  told() {
    const { round, t, over } = this.now(), { run } = this;
    const nodes = run.names.map((name, node) => {
      const look = run.nodeAt(round, node, t);
      const tag = look.detail.endsWith(look.tag) ? '' : look.tag;
      return `${name}: ${[look.action, look.detail, tag, look.role, look.buffer, look.damage].filter(Boolean).join(', ')}.`;
    });
    const cut = inForce(round.cuts, t), links = cut && cut.at <= t ? cut.links.map(([a, b]) => fill(say.cut, run.names[a], run.names[b])) : [];
    const moving = run.names.length > 12 ? [] : round.messages.filter(({ start, end }) => start <= t && t < end)
      .map(message => fill(say.moving, message.label, run.names[message.from], run.names[message.to]));
    return [this.title(round, t, over) + '.', ...(over ? [] : [...nodes, ...links, ...moving])];
  }
}
function legendEntry(word, paint, width, height = 14) {
  const entry = document.createElement('span'), pen = new SvgPen(width, height);
  paint(pen);
  pen.root.setAttribute('width', width);
  pen.root.setAttribute('height', height);
  entry.append(pen.root, word);
  return entry;
}
const stages = runs.map((run, i) => {
  const first = document.querySelector('.stage');
  return new Stage(run, i ? first.parentNode.appendChild(first.cloneNode(true)) : first);
});
