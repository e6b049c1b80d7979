// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// A page of runs: charts beside the stage, links to moments, the scenario.

const drawCharts = () => chartTabs.show([...epochsTab(), ...(runs.some(run => run.learning.length) ? [learningTab()] : [])]);
function connectRun() {
  addEventListener('hashchange', follow);
  $('save').hidden = $('link').hidden = false;
  $('save').onclick = () => {
    const scenario = JSON.parse(document.querySelector('.ringside-scenario').textContent);
    saveText((scenario.name.replace(/[^A-Za-z0-9_-]+/g, '-') || 'scenario') + '.json', JSON.stringify(scenario, null, 2) + '\n', 'application/json');
  };
  $('link').onclick = () => {
    const whole = location.href.split('#')[0] + address(), done = copied => setText($('done'), copied ? say.copied : whole);
    if (navigator.clipboard) navigator.clipboard.writeText(whole).then(() => done(true), () => done(false)); else done(false);
  };
}

begin(() => {
  document.body.classList.toggle('several', runs.length > 1);
  document.body.classList.toggle('many', runs.length > 2);
  document.querySelector('.transport').after($('side'));
  $('rounds').max = Math.max(0, lead.count - 1);
  index = lead.stopped ? lead.rounds.length - 1 : 0; // failed code opens where it stopped
  moment = lead.stopped ? lead.roundAt(index).length : openingMoment();
  screen = clockOf(lead.roundAt(index)).screenAt(moment);
  setTheme();
  connectRun();
  if (!follow()) { tell(); markMoment(); }
});

// For tests: what is where at a moment.
window.ringside = { runs, stages, shownAt, clockOf, show, play, get moment() { return { index, moment }; } };
