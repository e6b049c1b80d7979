// SPDX-License-Identifier: GPL-3.0-or-later
/// <reference path="../player.d.ts" />
// What resources/page/lesson.js needs to simulate experiments on demand and to keep answers across reloads.

class LessonHost {
  constructor() {
    Object.assign(student, shell.stored.student);
    book = shell.stored.book;
    this.variant = variantOf(student.id);
    const saved = shell.stored.lessons[page.lesson.name], resumes = saved?.sha256 === page.lesson.sha256;
    this.step = resumes ? saved.step : 0;
    this.given = resumes ? saved.given : {};
    if (resumes && saved.variant !== this.variant) this.given.Transfer = keptTransfer();
    this.keepsAnswers = shell.store(shell.stored);
    $('explore').onclick = () => this.open({ scenario: page.links[page.lesson.places.indexOf(recorded.indexOf(lead))] });
    $('forget').onclick = () => {
      if (!confirm(say['forget-question'])) return;
      shell.store(null);
      location.reload();
    };
  }

  /** @param {Record<string, string>} link a scenario, perhaps with its baseline, to open in the playground */
  open({ scenario, baseline, undone }) {
    shell.navigate({ lesson: null, compare: null, pair: null, trained: null, rival: null, scenario, baseline: baseline || null, undone: undone || null });
  }

  /** @param {number} step the lesson's current page */
  save(step) {
    // Another tab may have stored answers meanwhile.
    const stored = shell.loadAnswers(), known = new Set(stored.book.map(entry => JSON.stringify(entry)));
    book = [...stored.book, ...book.filter(entry => !known.has(JSON.stringify(entry)))];
    stored.lessons[page.lesson.name] = { sha256: page.lesson.sha256, variant: this.variant, step, given: this.given };
    this.step = step;
    this.keepsAnswers = shell.store({ student, book, lessons: stored.lessons });
  }

  /** @returns {boolean} whether the student ID gives other values, for which the lesson is then simulated */
  takeStudent() {
    if (variantOf(student.id) === this.variant) return false;
    this.save(this.step);
    location.reload();
    return true;
  }

  /**
   * @param {string} act
   * @param {number} number the combination of the act's settings
   * @returns {Promise<[number, number, string, object] | string>} run number, value, label and pair, or why there is no run
   */
  async simulate(act, number) {
    notice(say.simulating);
    /** @type {LessonRuns & {try: [number, number, string, object] | string}} */
    const answer = await shell.engine.ask({ op: 'try', act, number }).catch(error => ({ try: error.message }));
    if (typeof answer.try === 'string') return answer.try;
    const run = new Run(answer.runs[0], 0), [, value, label, pair] = answer.try;
    run.hue = answer.palette[0];
    page.links.push(answer.links[0]);
    return [page.lesson.places.push(recorded.push(run) - 1) - 1, value, label, pair];
  }
}

page.host = new LessonHost();
