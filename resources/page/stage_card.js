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

const edge = 13, side = 6; // around the stage: labels stand on the edges of cards
let wantsValues; // undefined until somebody chooses between the network and the table of values
const hasBothPictures = ({ stage: { layouts } }) => layouts[0].isScene !== layouts.at(-1).isScene;
function choosePicture(values) { wantsValues = values; layOut(); }
/** The layout of the chosen picture that suits this width best. */
function layoutFor(run, width) {
  const { layouts } = run.stage, isScene = (hasBothPictures(run) ? wantsValues : undefined) ?? layouts[0].isScene, own = layouts.filter(one => one.isScene === isScene);
  const layout = own.find(({ body }) => width >= body[2] * 0.82) ?? own.at(-1), [x, y, w, h] = layout.body;
  return { ...layout, version: layouts.indexOf(layout), left: x - side, top: y - edge, width: w + 2 * side, height: h + 2 * edge };
}

class Stage {
  constructor(run, card) {
    const find = name => card.querySelector(name);
    Object.assign(this, { card, picture: find('.picture'), canvas: find('canvas'), head: find('h2'), badge: find('.badge'), legend: find('.legend'), pictures: find('.pictures') });
    [...this.pictures.children].forEach((button, i) => { button.onclick = () => choosePicture(i > 0); });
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
    this.pictures.hidden = !hasBothPictures(this.run);
    [...this.pictures.children].forEach((button, i) => button.setAttribute('aria-pressed', this.layout.isScene === i > 0));
    this.legendItems = undefined;
    this.drawLegend(this.now());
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
    const x = (clientX - left) * scale + this.layout.left, y = (clientY - top) * scale + this.layout.top;
    return this.layout.cards.findIndex(([a, b, w, h]) => x >= a && x <= a + w && y >= b && y <= b + h);
  }
  /** It lists what the step on screen draws. */
  drawLegend({ round, over }) {
    const { scenes, stage } = this.run, items = [...new Set([...round.keys[this.layout.version], ...over ? stage.finishedKey : []])];
    if (String(items) === this.legendItems) return;
    this.legendItems = String(items);
    colour = this.run.colours;
    const traffic = this.layout.traffic ? [Object.assign(document.createElement('b'), { textContent: this.layout.traffic })] : [];
    this.legend.replaceChildren(...items.map(item => scenes.keyElement(item)), ...traffic);
  }
  paint(pen, { round, t, over }) {
    const { scenes, stage, pointed } = this.run;
    colour = this.run.colours;
    scenes.stepTexts = round.texts;
    scenes.paint(pen, [{ item: stage.ground }, ...shownAt(round.uses, t), ...over ? stage.finished.map(item => ({ item })) : []], this.layout.version);
    if (pointed >= 0) pen.stroke(inset(this.layout.cards[pointed], -10, 8), colour.text, 3, '7 4');
  }
  draw() {
    const now = this.now(), { round, t, over } = now, scale = this.width / this.layout.width;
    const context = prepare(this.canvas, this.width, this.layout.height * scale);
    context.scale(scale, scale);
    context.translate(-this.layout.left, -this.layout.top);
    this.paint(new CanvasPen(context), now);
    this.drawLegend(now);
    setText(this.head, this.title(round, t, over));
    describeImage(this.canvas, `${say.stage}. ${this.head.textContent}.`);
  }
  title(round, t, over) {
    const head = inForce(round.heads, t), name = runs.length > 1 ? this.run.short + ': ' : '';
    return name + (over ? fill(say.over, duration(this.run.length)) : fill(say.round, counted(round.number + 1)) + (head ? ': ' + head.text : ''));
  }
  /** A sharp picture for paper. */
  print() {
    const { width, height, left, top } = this.layout, pen = new SvgPen(width, height, left, top);
    this.paint(pen, this.now());
    return [this.picture, pen];
  }
  /** What is seen, in sentences. */
  told() {
    const { round, t, over } = this.now(), shown = over ? [] : shownAt(round.uses, t).reverse();
    this.run.scenes.stepTexts = round.texts;
    return [this.title(round, t, over) + '.', ...shown.map(item => this.run.scenes.description(item)).filter(Boolean)];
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
