// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// Plays the learning pictures of views/portable/page/page_learning.cpp.

/**
 * @typedef {{scenes: SceneData, times: number[], uses: number[][], width: number, height: number, start: number, end: number, still: number,
 *   stops: number[], links: number[][], description: string, keys: string, inks: Record<string, Record<string, string>>}} LearningData
 */

/** Loops one picture on a canvas until that leaves the page. Space or a click pauses it, and the arrow keys step. */
class LearningPlayer {
  canvas = Object.assign(document.createElement('canvas'), { className: 'card learning-picture', tabIndex: 0 });
  #data;
  #playing = !calm.matches;
  #now;
  #lastFrame = NaN;
  /** What the canvas shows, so that a picture at rest is drawn only once. */
  #drawn = '';
  #scenes;
  #uses;

  /** @param {LearningData} data */
  constructor(data) {
    const { canvas } = this;
    this.#data = data;
    this.#scenes = new Scenes(data.scenes);
    this.#uses = unpackUses(data.uses, running(data.times));
    this.#now = this.#playing ? data.start : data.still;
    Object.assign(canvas, { title: data.keys, width: data.width, height: data.height });
    canvas.setAttribute('role', 'img');
    canvas.setAttribute('aria-label', data.description);
    canvas.onclick = event => this.#click(event);
    canvas.onkeydown = event => this.#press(event);
    requestAnimationFrame(time => this.#tick(time));
  }

  /** @param {MouseEvent} event */
  #click({ offsetX, offsetY }) {
    const { clientWidth, clientHeight } = this.canvas, { width, height, links } = this.#data, scale = Math.min(clientWidth / width, clientHeight / height);
    const x = (offsetX - clientWidth / 2) / scale + width / 2, y = (offsetY - clientHeight / 2) / scale + height / 2;
    const link = links.find(([left, top, w, h]) => x >= left && x <= left + w && y >= top && y <= top + h);
    [this.#playing, this.#now] = link ? [!calm.matches, link[4]] : [!this.#playing, this.#now];
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const { stops } = this.#data;
    if (event.key === ' ') this.#playing = !this.#playing;
    else if (event.key === 'ArrowRight') [this.#playing, this.#now] = [false, stops.find(stop => stop > this.#now) ?? stops[0]];
    else if (event.key === 'ArrowLeft') [this.#playing, this.#now] = [false, stops.filter(stop => stop < this.#now).pop() ?? stops[stops.length - 1]];
    else return;
    event.preventDefault();
    event.stopPropagation(); // the animation of a step has the same keys
  }

  /** @param {number} time */
  #tick(time) {
    if (!this.canvas.isConnected) return;
    if (this.#playing) this.#now = (this.#now + Math.min(200, time - this.#lastFrame || 0)) % this.#data.end;
    this.#lastFrame = time;
    this.#draw();
    requestAnimationFrame(next => this.#tick(next));
  }

  #draw() {
    const { canvas } = this, { width, height, inks } = this.#data, { colorScheme } = getComputedStyle(canvas);
    const scale = devicePixelRatio * Math.min(canvas.clientWidth / width, canvas.clientHeight / height);
    const state = String([this.#now, scale, colorScheme]);
    if (state === this.#drawn || !scale) return;
    this.#drawn = state;
    Object.assign(canvas, { width: Math.ceil(width * scale), height: Math.ceil(height * scale) });
    const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d')), pen = new CanvasPen(context), before = colour;
    context.scale(scale, scale);
    colour = { ...coloursOf(canvas), ...inks[colorScheme] };
    this.#scenes.paint(pen, shownAt(this.#uses, this.#now));
    colour = before;
  }
}
