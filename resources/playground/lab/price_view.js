// SPDX-License-Identifier: GPL-3.0-or-later
/// <reference path="../player.d.ts" />

/** The line under the headline: what the result costs in accuracy or memory. A worker of its own trains seed after seed. */
class PriceView {
  /** Whether the curves of all seeds replace those of the runs that *Train* has trained. */
  isOpen = shell.address.has('price');
  /** @type {PriceAnswer | undefined} */
  #answer;
  /** @type {Record<string, number[][]>} evaluations by the link of their scenario */
  #known = {};
  #trainer = shell.startEngine();
  /** @type {{scenario: string, baseline: string} | undefined} */
  #pair;

  /** @returns {CurveData | undefined} */
  get chart() {
    const { chart, text } = this.#answer ?? {};
    return chart ? { ...chart, note: text ?? '' } : undefined;
  }

  /** @param {() => void} onOpen */
  connect(onOpen) {
    $('price').onclick = () => {
      const isOffer = this.#answer?.isLong && !this.#answer.chart;
      [this.isOpen, chartTabs.wanted] = [true, 'learning'];
      if (isOffer) this.#refine(true); else this.#draw();
      if (this.chart) $('charts').scrollIntoView({ block: 'nearest' });
      onOpen();
    };
  }

  clear() {
    this.#trainer.cancel();
    this.#pair = this.#answer = undefined;
    Object.assign($('price'), { hidden: true, textContent: '' });
    for (const id of ['price-method', 'price-said']) setText($(id), '');
  }

  /**
   * @param {string} scenario
   * @param {string} baseline empty if there is none
   */
  show(scenario, baseline) {
    if (!baseline || (scenario === this.#pair?.scenario && baseline === this.#pair.baseline)) return;
    this.#pair = { scenario, baseline };
    this.#refine(false);
  }

  /** @param {boolean} isAccepted whether a long training was asked for */
  async #refine(isAccepted) {
    const pair = this.#pair;
    try {
      for (;;) {
        /** @type {PriceAnswer} */
        const answer = await this.#trainer.ask({ op: 'price', ...pair, known: this.#known });
        const isOffer = answer.isLong && !isAccepted && !answer.chart && answer.missing.length > 0;
        this.#answer = { ...answer, isLong: isOffer, text: isOffer ? say['compare-learning'] : answer.text };
        this.#draw();
        if (isOffer || !answer.missing.length) return;
        for (const scenario of answer.missing) this.#known[scenario] = await this.#trainer.ask({ op: 'evaluate', scenario });
      }
    } catch (error) {
      if (error instanceof DOMException) return; // cancelled
      this.#answer = { text: /** @type {Error} */ (error).message, missing: [] };
      this.#draw();
    }
  }

  #draw() {
    const { text = '', chart, missing = [] } = this.#answer ?? {}, line = $('price');
    setText(line, text);
    setText($('price-method'), this.#answer?.explanation ?? '');
    line.hidden = !text;
    line.toggleAttribute('disabled', !chart && !missing.length);
    if (!missing.length) setText($('price-said'), text);
    drawCharts();
  }
}
