// SPDX-License-Identifier: GPL-3.0-or-later
/// <reference path="../player.d.ts" />
// Shows the runs of the one or two scenarios in the player and the charts.

/** @type {Chart} */
const emptyChart = width => new SvgPen(width, 0);
const curveView = new CurveView(), priceView = new PriceView();

/**
 * A chart that takes the height that the layout gives it.
 * @param {string} id
 * @param {Chart} chart
 */
const putFittedChart = (id, chart) => putChart(id, width => chart(width, ($(id).clientHeight - 8) / zoom), 0);

/**
 * The waiting of the last scenario on screen: one cell per node.
 * @type {Chart}
 */
function waitingStrip(width, height) {
  const run = runs[runs.length - 1], { rows } = run.bars, pen = new SvgPen(width, height);
  const servers = rows.length - run.workers, serverWidth = Math.min(100, width / 2 / Math.max(1, servers));
  const pitch = Math.min(110, (width - servers * serverWidth) / run.workers);
  colour = run.colours;
  rows.forEach(([name, shares, , text], node) => {
    const own = node < run.workers ? pitch : serverWidth, left = Math.min(node, run.workers) * pitch + Math.max(0, node - run.workers) * serverWidth;
    const every = node < run.workers ? Math.ceil(30 / pitch) : 1, slow = isStraggler(run.rounds, node);
    paintShares(pen, shares, [left, 18, 0.9 * own, 12]);
    if (node % every || (node < run.workers && node + every > run.workers)) return;
    if (slow) pen.fill(box(left, 1, widthOf(name, 12, true) + 4, 15, 3), colour['culprit-ink']);
    pen.text(name, left + (slow ? 2 : 0), 8, 12, slow ? colour.panel : colour.text, true);
    pen.text(fitted(text, 12, false, every * own + 2), left, 39, 12, colour.text);
  });
  pen.result = withRunName(run, describeBars(run));
  return pen;
}

function drawCharts() {
  const isTrained = !priceView.chart && runs.some(run => run.learning.length);
  setText($('learning-name'), lead.accuracy ? say.accuracy : say.loss);
  setText($('waiting-name'), (runs.length > 1 ? 'B: ' : '') + say.waiting);
  putChart('waiting', waitingStrip, 47);
  putChart('learning', emptyChart, 0);
  curveView.draw(isTrained);
  learning = putFittedChart('learning', isTrained ? learningChart : emptyChart);
  if ($('details').hidden) return;
  putChart('workers', workersChart, runs.length > 1 ? 70 : Math.min(170, 20 + 22 * lead.bars.rows.length));
  putChart('epochs', shell.slots.some(slot => slot.run.epochsDiffer) ? epochChart : emptyChart, 170);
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
  /** @param {(run: RunAnswer) => string} textOf */
  const paragraphs = textOf => slots.map(({ run }, i) => layoutElement('p', (several && textOf(run) ? `${'AB'[i]}: ` : '') + textOf(run)));
  $('summary').replaceChildren(...paragraphs(run => run.summary));
  const { offer } = slots[slots.length - 1].run;
  if (offer) $('summary').lastElementChild?.append(' ', Object.assign(layoutElement('button', offer.text), { id: 'offer' }));
  $('summary').classList.toggle('provisional', slots.some(slot => slot.effort === 'quick'));
  $('calculation').replaceChildren(...paragraphs(run => run.calculation), ...paragraphs(run => run.extent).map(one => Object.assign(one, { className: 'small' })), $('price-method'));
  if (!keepsPlace || lead.place !== before.place || lead.rounds[index]?.number !== before.rounds[index].number) {
    index = 0;
    moment = openingMoment();
  }
  learning = lanes = null;
  setTheme();
  show(index, moment);
}

/**
 * Why? and Details. The player's further cards move below the first screen.
 * @param {() => void} onToggle
 */
function connectDisclosures(onToggle) {
  $('details').prepend(...$('show').querySelectorAll('.timeline, .diagram'));
  for (const [key, id] of [['why', 'calculation'], ['details', 'details']]) {
    const button = $(`show-${key}`);
    /** @param {boolean} open */
    const setOpen = open => { $(id).hidden = !open; button.setAttribute('aria-expanded', String(open)); };
    setOpen(shell.address.has(key));
    button.onclick = () => {
      setOpen($(id).hidden);
      setTheme();
      $(id).scrollIntoView({ block: 'nearest', behavior: calm.matches ? 'auto' : 'smooth' });
      onToggle();
    };
  }
  // The headline's lines decide how much height is left for the picture.
  new ResizeObserver(() => requestAnimationFrame(setTheme)).observe($('answer'));
}

/** @param {(slot: number, worker: number) => void} onTap */
function connectWorkers(onTap) {
  /** @param {MouseEvent} event */
  const target = event => {
    const slot = stages.findIndex(stage => stage.canvas === event.target), node = stages[slot]?.nodeAt(event) ?? -1;
    return node >= 0 && node < runs[slot].workers ? [slot, node] : undefined;
  };
  $('stages').addEventListener('mousemove', event => { $('stages').style.cursor = target(event) ? 'pointer' : ''; });
  $('stages').addEventListener('click', event => {
    const found = target(event);
    if (!found) return;
    event.stopPropagation(); // elsewhere, a click pauses
    onTap(found[0], found[1]);
  }, true);
}
