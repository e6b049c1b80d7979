// SPDX-License-Identifier: GPL-3.0-or-later
/// <reference path="../player.d.ts" />

/** The curve along the control that was moved last. Formulas answer at once; a background worker simulates the rest. */
class CurveView {
  /** The path of that control's setting. */
  axis = shell.address.get('axis');
  /** The index of the prepared question whose result and rivals are shown. */
  question = shell.address.get('question');
  /** @type {CurveData | undefined} */
  data;
  #request = {};
  #showsRecorded = false;

  toggleRecorded() {
    this.#showsRecorded = !this.#showsRecorded;
    drawCharts();
    if (this.#showsRecorded) announce(this.data?.recorded?.note ?? '');
  }

  /**
   * @param {EditedScenario} edited
   * @param {TriedRow[]} rows
   */
  async update(edited, rows) {
    this.#request = { op: 'curve', ...setupOf(edited), tried: rows.map(row => row.scenario),
      axis: this.axis ?? '', ...(this.question && { question: Number(this.question) }) };
    /** @type {CurveData | undefined} */
    const next = await shell.engine.ask(this.#request).catch(() => undefined);
    // While only the cursor moves, simulated curves stay.
    const { data } = this;
    this.data = next && next.version === data?.version ? { ...next, series: data.series, yTicks: data.yTicks, limit: data.limit, source: data.source } : next;
  }

  /** @param {Engine} background */
  async simulate(background) {
    const { data } = this;
    if (!data?.pending) return;
    const simulated = await background.ask({ ...this.#request, simulates: true });
    if (this.data === data) this.data = { ...simulated, version: data.version };
  }

  /** @returns {ChartTab[]} none without a curve */
  get tabs() {
    const { data } = this, isScaling = !data?.answersQuestion && (this.axis ?? 'cluster.workers') === 'cluster.workers';
    return data?.series.length ? [{ id: 'curve', name: isScaling ? say.scaling : say.curve, draw: () => this.#draw(data) }] : [];
  }

  /** @param {CurveData} curve */
  #draw(curve) {
    setText($('curve-title'), curve.title);
    setText($('curve-source'), curve.source);
    const asked = /** @type {HTMLSelectElement} */ ($('control-preset')).selectedOptions[0]?.text;
    setText($('conclusion'), curve.answersQuestion ? `${asked} ${conclusionOf(curve)}` : '');
    const recorded = this.#showsRecorded ? curve.recorded : null;
    $('recorded').hidden = !curve.recorded;
    $('recorded').setAttribute('aria-pressed', String(this.#showsRecorded));
    setText($('curve-note'), recorded?.note ?? (curve.pending ? say.simulating : curve.note));
    putFittedChart('curve', curveChart({ ...curve, recorded }));
  }
}
