// SPDX-License-Identifier: GPL-3.0-or-later
/// <reference path="../player.d.ts" />
// What resources/page/lesson.js needs to simulate experiments on demand and to keep answers across reloads.

class LessonHost {
  /** After a reload has begun, this tab stores nothing more. */
  #isLeaving = false;

  constructor() {
    Object.assign(student, shell.stored.student);
    book = mergedBook(shell.stored.book, []);
    this.variant = variantOf(student.id);
    const saved = shell.stored.lessons[page.lesson.name];
    // The pages before the last one build on the numbers of the first.
    const lastStep = 5, isSameStory = (saved?.variant ?? this.variant) === this.variant || saved.step === lastStep;
    this.step = saved?.sha256 === page.lesson.sha256 && isSameStory ? saved.step : 0;
    this.keepsAnswers = shell.store(shell.stored);
    $('explore').onclick = () => this.open({ scenario: page.links[page.lesson.places.indexOf(recorded.indexOf(lead))] });
    $('forget').onclick = () => {
      if (!confirm(say['forget-question'])) return;
      shell.store(null);
      this.#reload();
    };
    addEventListener('storage', () => { if (this.#load()) showStudent(); });
  }

  /** @param {Record<string, string>} link a scenario, perhaps with its baseline, to open in the playground */
  open(link) {
    const earlier = [...shell.address.keys()].filter(key => key !== 'lang').map(key => [key, null]);
    shell.navigate(Object.fromEntries([...earlier, ...Object.entries(link).filter(([, value]) => value)]));
  }

  #reload() {
    this.#isLeaving = true;
    location.reload();
  }

  /**
   * Takes the stored answers, which another tab may have changed. If that has deleted them, this tab starts again.
   * @returns {StoredAnswers | undefined} none in that case
   */
  #load() {
    const stored = shell.loadAnswers();
    if (!this.#isLeaving && mergedBook(stored.book, book).length > mergedBook(stored.book, []).length) this.#reload();
    if (this.#isLeaving) return undefined;
    Object.assign(student, stored.student);
    book = mergedBook(stored.book, []);
    return stored;
  }

  /**
   * Tabs share one store, so each change starts from it, and only that change is written back.
   * @param {(stored: StoredAnswers) => void} change of `book`, `student` or the stored pages
   */
  update(change) {
    const stored = this.#load();
    if (!stored) return;
    change(stored);
    this.keepsAnswers = shell.store({ student, book, lessons: stored.lessons });
  }

  /** @param {number} step the lesson's current page */
  turn(step) {
    this.update(({ lessons }) => { lessons[page.lesson.name] = { sha256: page.lesson.sha256, step, variant: this.variant }; });
    this.takeStudent();
  }

  /** @returns {boolean} whether the student ID gives other values, for which the lesson is then simulated */
  takeStudent() {
    if (variantOf(student.id) !== this.variant) this.#reload();
    return this.#isLeaving;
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
    const run = new Run({ ...answer.runs[0], scenes: answer.scenes }, 0), [, value, label, pair] = answer.try;
    run.hue = answer.palette[0];
    page.links.push(answer.links[0]);
    return [page.lesson.places.push(recorded.push(run) - 1) - 1, value, label, pair];
  }
}

page.host = new LessonHost();
