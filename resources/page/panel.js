// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// The Run tab's panel: the bars of one step, or a row per worker with its contributions and its waiting.
// See views/portable/page/page_result.h.

/**
 * @typedef {{item: number, height: number, cursors: number[][], seconds: number}} Bars
 * @typedef {{item: number, height: number, columns: number[][]}} Rows each version has its first step, their number, their left edge and pitch
 * @typedef {{widths: number[], inks?: string[][], deciding?: {item: number, height: number}, bars?: Bars, rows?: Rows}} PanelData
 * @typedef {DescribedRun & {panel: PanelData, handsIn: boolean, unit: number, colours: Record<string, string>}} PanelRun
 */

/**
 * The colour of a setup in the current theme.
 * @param {string[]} inks
 */
const setupInk = inks => inks[Number(getComputedStyle(document.documentElement).colorScheme === 'dark')];

class Panel {
  /** Whether the reader has switched from the bars to the rows. */
  #showsRows = false;
  #card = $('panel');
  #place = /** @type {HTMLElement} */ (this.#card.children[0]);
  #switch = /** @type {HTMLElement} */ (this.#card.children[1]);
  #drawnIndex = -1;
  /** @type {((index: number, t: number) => void) | undefined} */
  #moveCursor;
  /** @type {((x: number) => void) | undefined} */
  #goToColumn;

  constructor() {
    this.#switch.onclick = () => { this.#showsRows = !this.#showsRows; layOut(); };
    this.#place.onclick = (/** @type {MouseEvent} */ event) => this.#goToColumn?.(drawingX(event, this.#place));
  }

  /** @returns {PanelRun} the run of the headline */
  get #run() { return runs[runs.length - 1]; }

  layOut() {
    const { panel: { bars, rows }, handsIn } = this.#run;
    this.#card.hidden = !bars && !rows && !handsIn;
    this.#switch.hidden = !bars || !rows;
    setText(this.#switch, `⇄ ${bars && !this.#showsRows ? say.workers : say['one-step']}`);
    this.#drawnIndex = -1;
    this.draw();
  }

  draw() {
    const { round, t } = stages[runs.length - 1].now(), width = drawingWidth(this.#place);
    if (!width) return; // it is hidden
    if (this.#drawnIndex < 0 || (this.#run.handsIn && round.index !== this.#drawnIndex)) this.#paint(round.index, width);
    this.#drawnIndex = round.index;
    this.#moveCursor?.(round.index, t);
  }

  /**
   * @param {number} index of the step
   * @param {number} width
   */
  #paint(index, width) {
    const run = this.#run, { widths, inks, deciding, bars } = run.panel, rows = run.rounds[index].rows ?? run.panel.rows;
    const main = bars && (!this.#showsRows || !rows) ? bars : rows, items = deciding ? [deciding, main] : [main], top = deciding?.height ?? 0;
    const version = widths.indexOf(widths.find(one => width >= 0.92 * one) ?? widths[widths.length - 1]);
    const drawn = Math.max(widths[version], width / 1.15), pen = new SvgPen(drawn, top + main.height, 0, -top);
    colour = { ...run.colours, ...inks && { baseline: setupInk(inks[0]), setup: setupInk(inks[1]) } };
    run.scenes.paint(pen, items, version);
    this.#moveCursor = bars && main === bars ? Panel.#addCursor(pen, run, bars.cursors[version], bars.seconds) : undefined;
    this.#goToColumn = main !== rows ? undefined : x => {
      const [first, count, left, pitch] = rows.columns[version], column = Math.floor((x * drawn / width - left) / pitch);
      if (column >= 0 && column < count) showTime(run.rounds[run.nearest(first + column)].begin);
    };
    this.#place.replaceChildren(pen.root);
    describeImage(this.#place, withRunName(run, `${items.map(item => run.scenes.description(item)).join('\n').replaceAll('\n', '. ')}.`));
  }

  /**
   * @param {SvgPen} pen
   * @param {PanelRun} run
   * @param {number[]} bar
   * @param {number} seconds of the bar
   * @returns {(index: number, t: number) => void} a function that moves it
   */
  static #addCursor(pen, run, [x, y, length, height], seconds) {
    const cursor = pen.fill(box(-1, y, 2, height) + box(-4, y + height, 8, 4), ink('text'));
    return (index, t) => {
      const [from, share] = run.roundAt(index).cursor.filter((/** @type {number[]} */ [time]) => time * run.unit <= t).pop() ?? [];
      cursor.setAttribute('visibility', from === undefined || !length ? 'hidden' : 'visible');
      if (from !== undefined) cursor.setAttribute('transform', `translate(${f(x + length * Math.min(1, share / 1000 + (t - from * run.unit) / seconds))} 0)`);
    };
  }
}
const resultPanel = new Panel();
