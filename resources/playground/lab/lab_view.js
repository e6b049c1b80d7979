// SPDX-License-Identifier: GPL-3.0-or-later
/// <reference path="../player.d.ts" />
// Shows the runs of the one or two scenarios in the player and the charts.

/** @type {Chart} */
const emptyChart = width => new SvgPen(width, 0);

function drawCharts() {
  const height = 170;
  setText($('charts').getElementsByTagName('h2')[0], lead.accuracy ? say.accuracy : say.loss);
  learning = putChart('learning', learningChart, height);
  putChart('scaling', scalingChart, height + 20);
  // Totals of different parts of two runs are not comparable.
  const hasTotals = runs.length === 1 || shell.slots.every(slot => slot.run.complete);
  putChart('workers', hasTotals ? workersChart : emptyChart, runs.length > 1 ? 70 : Math.min(height, 20 + 22 * (shell.slots[0].run.nodes.length - 1)));
  putChart('epochs', runs.some(run => run.epochs.length) ? epochChart : emptyChart, height);
}

/**
 * Runs on one clock: each keeps its first steps, and the longer run ends where the other has no more.
 * @returns {RunData[]}
 */
function comparedRuns() {
  const all = shell.slots.map(({ run: { page: data } }, i) =>
    ({ ...data, short: `${'AB'[i]}: ${data.short}`, rounds: data.rounds.filter((row, k) => !k || row[0] === k) }));
  const covered = Math.min(...all.map(({ rounds, count, unit }) => {
    const [, start, length] = rounds[rounds.length - 1];
    return rounds.length === count ? Infinity : (start + length) * unit;
  }));
  return all.map(data => ({ ...data, rounds: data.rounds.filter((row, k) => !k || row[1] * data.unit < covered) }));
}

/** @param {boolean} keepsPlace whether the scenarios are the same as before, with more detail */
function showRuns(keepsPlace) {
  const { slots } = shell, several = slots.length > 1, before = lead;
  page.hues = slots.map(slot => slot.run.hue);
  runs = (several ? comparedRuns() : [slots[0].run.page]).map((data, place) => new Run(data, place));
  // Contributions are shown for the leading run. One that could end before the other must not lead.
  lead = runs.filter(run => run.handsIn && run.rounds.length < run.count).pop()
    ?? runs.reduce((longest, run) => run.length > longest.length ? run : longest);
  if (several && stages.length === 1) stages.push(new Stage(runs[0], $('stages').appendChild(stages[0].card.cloneNode(true))));
  if (!several) stages.splice(1).forEach(stage => stage.card.remove());
  stages.forEach((stage, i) => stage.take(runs[i]));
  document.body.className = `lab run-${lead.hue}${several ? ' several' : ''}`;
  $('rounds').setAttribute('max', String(lead.count - 1));
  $('summary').replaceChildren(...slots.map(({ run }, i) => {
    const paragraph = document.createElement('p'), extent = document.createElement('span');
    extent.textContent = run.extent;
    paragraph.append(several ? `${'AB'[i]}: ` : '', run.summary, ' ', extent);
    if (!run.calculation) return paragraph;
    const calculation = document.createElement('span');
    calculation.className = 'calculation';
    calculation.textContent = run.calculation;
    paragraph.append(' ', calculation);
    return paragraph;
  }));
  if (!keepsPlace || lead.place !== before.place || lead.rounds[index]?.number !== before.rounds[index].number) {
    index = 0;
    moment = openingMoment();
  }
  learning = lanes = null;
  setTheme();
  show(index, moment);
}
