// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// Text alternatives of the timeline and the charts, computed from the values that they draw.

/**
 * @typedef {{begin: number, end: number}} TimeSpan
 * @typedef {Run & {short: string, names: string[], workers: number, accuracy: boolean, epochs?: Epochs}} DescribedRun
 */

/** @param {string} text for the page's live region */
function announce(text) { $('said')?.replaceChildren(text); }

/**
 * @param {Element} element
 * @param {string} text
 */
function describeImage(element, text) {
  element.setAttribute('role', 'img');
  if (element.getAttribute('aria-label') !== text) element.setAttribute('aria-label', text);
}

/** @type {(run: DescribedRun, text: string) => string} */
const withRunName = (run, text) => runs.length > 1 && text ? `${run.short}: ${text}` : text;
/** @type {(describe: (run: DescribedRun) => string) => string} */
const describeRuns = describe => runs.map((/** @type {DescribedRun} */ run) => withRunName(run, describe(run))).join(' ');
/** @type {(seconds: number[]) => string[]} */
const stateDurations = seconds => [seconds[COMPUTE] + seconds[UPDATE], seconds[SEND], seconds[WAIT]].map(duration);

/**
 * @param {DescribedRun} run
 * @param {number[][]} seconds by node and state
 */
function describeWorkerTimes(run, seconds) {
  const workers = seconds.slice(0, run.workers), waits = workers.map(row => row[WAIT]), longest = Math.max(...waits);
  const mean = fill(say['mean-times'], ...stateDurations(meanOf(workers)));
  const standsOut = waits.filter(wait => wait > 0.9 * longest).length === 1;
  return standsOut ? `${mean} ${fill(say['longest-wait'], run.names[waits.indexOf(longest)], duration(longest))}` : mean;
}

/** @param {DescribedRun} run */
function describeLearning({ learning: points, accuracy }) {
  /** @type {(point: number[]) => string[]} */
  const texts = ([time, value]) => [learningValue(accuracy ? 100 * value : value), duration(time)];
  return points.length ? fill(say['learning-result'], ...texts(points[0]), ...texts(points.at(-1))) : '';
}

/** @param {DescribedRun} run */
function describeEpochs({ epochs }) {
  const [time, done] = epochs?.points.at(-1) ?? [];
  return time ? fill(say['epoch-result'], duration(time), decimal(+done.toFixed(1))) : '';
}

/**
 * @param {DescribedRun} run
 * @param {TimeSpan} view
 * @returns {number[][]} seconds by node and state
 */
function laneSeconds(run, view) {
  const seconds = run.names.map(() => [0, 0, 0, 0, 0]);
  for (let i = run.indexAt(view.begin); i < run.rounds.length && run.rounds[i].begin < view.end; ++i) {
    const round = run.roundAt(i);
    seconds.forEach((row, node) => { for (const { from, to, state } of visibleStates(round, node, view)) row[state] += to - from; });
  }
  return seconds;
}

/**
 * @param {DescribedRun} run
 * @param {TimeSpan} view
 * @param {number} node
 */
const describeStraggler = (run, view, node) => isStraggler(visibleRounds(run, view), node) ? [fill(say.straggler, run.names[node])] : [];

/** @param {TimeSpan} view */
function describeTimeline(view) {
  return describeRuns(run => [describeWorkerTimes(run, laneSeconds(run, view)),
    ...run.names.flatMap((_, node) => describeStraggler(run, view, node)),
    ...visibleMarks(run, view).map((/** @type {{at: number, words: string}} */ mark) => `${duration(mark.at)}: ${mark.words}.`)].join(' '));
}

/**
 * @param {DescribedRun} run
 * @param {TimeSpan} view
 * @param {number} node
 */
function describeLane(run, view, node) {
  const times = fill(say['node-times'], run.names[node], ...stateDurations(laneSeconds(run, view)[node]));
  return withRunName(run, [times, ...describeStraggler(run, view, node)].join(' '));
}
