// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// What people press, and how everything finds its place. A page of one kind or another has drawCharts() besides.

function drawTicks() {
  const place = $('ticks'), width = drawingWidth(place), pen = new SvgPen(width, 16), last = Math.max(1, lead.count - 1);
  const pitch = width / Math.max(1, lead.ends.length), every = Math.ceil(58 / pitch), x = number => number / last * width;
  colour = lead.colours;
  pen.root.setAttribute('width', width * zoom); pen.root.setAttribute('height', 16 * zoom);
  (lead.script ? [] : [0, ...lead.ends.slice(0, -1)]).forEach((begin, i) => {
    if (i % every === 0 || pitch > 8) pen.stroke(line(x(begin), 12, x(begin), 16), colour.secondary);
    if (i % every === 0 && x(begin) < width - 50) pen.text(fill(say.epoch, i + 1), x(begin) + (i ? 4 : 0), 6, 11, colour.secondary);
  });
  if (lead.rounds.length < lead.count) // where there are messages to see
    pen.fill(lead.rounds.map(({ number }) => box(x(number) - 0.5, 13, Math.max(1, width / last), 3)).join(''), colour.hue);
  for (const { number } of lead.marks) pen.fill(poly([[x(number), 10], [x(number) + 3.5, 16], [x(number) - 3.5, 16]]) + 'z', colour.culprit);
  place.textContent = '';
  place.appendChild(pen.root);
}
function layOut() {
  if (!$('show').clientWidth) return;
  updateZoom();
  for (const stage of stages) stage.layOut();
  $('lanes').style.height = `${zoom * timelineHeight()}px`;
  $('head').style.height = `${zoom * lanesHeight()}px`;
  resultPanel.layOut();
  drawCharts();
  lanes = drawnSteps = null;
  drawRound(); drawMoment(); drawTicks();
}
function setTheme() {
  for (const stage of stages) stage.run.colours = coloursOf(stage.card);
  layOut();
}

/** Lines instead of pixels for paper. */
function paper(on) {
  for (const old of document.querySelectorAll('.paper')) old.remove();
  for (const canvas of document.querySelectorAll('.picture canvas')) canvas.hidden = on;
  if (!on) return;
  const width = drawingWidth($('lanes')), time = new SvgPen(width, timelineHeight());
  const pictures = [...stages.map(stage => stage.print()), [$('lanes'), time]];
  paintTimeline(time, index, width);
  for (const [place, pen] of pictures) {
    pen.root.setAttribute('class', 'paper');
    place.appendChild(pen.root);
  }
}

function dragTime(event) {
  const x = drawingX(event, $('lanes'));
  showTime(clamp(lanes.begin + (x - laneLeft) / lanes.scale, lanes.begin, lanes.end * (1 - 1e-9)));
}
function repeat() { repeating = !repeating; $('repeat').setAttribute('aria-pressed', repeating); }
function setSpeed(choice) { speed = speeds[choice][0]; $('speed').selectedIndex = choice; drawMoment(); }
const keys = {
  ' ': () => play(!playing), k: () => play(!playing), r: repeat, m: nextMoment, v: () => choosePicture(!stages.at(-1).layout.isScene),
  ArrowLeft: event => (event.shiftKey ? stepRound : event.ctrlKey ? stepEpoch : stepStop)(-1),
  ArrowRight: event => (event.shiftKey ? stepRound : event.ctrlKey ? stepEpoch : stepStop)(1),
  PageUp: () => glideToStop(-1), PageDown: () => glideToStop(1),
  Home: () => { play(false); show(0, 0); },
  End: () => { play(false); show(lead.rounds.length - 1, Infinity); },
};
/** @param {Element} element */
const isInPlayer = element => Boolean(element.closest?.('#show, #moments, #details'));
function pressed(event) {
  const on = event.target, own = /^(INPUT|SELECT|TEXTAREA|PRE)$/.test(on.tagName) || (event.key === ' ' && /^(BUTTON|SUMMARY)$/.test(on.tagName));
  const isRemote = event.key.startsWith('Page'); // it must not change the control that has the focus
  if (event.altKey || event.metaKey || (isRemote ? page.lesson || event.ctrlKey || /^(TEXTAREA|PRE)$/.test(on.tagName) : own)) return;
  // A presentation remote sends page or arrow keys. All other shortcuts need the focus in the player.
  if (!isInPlayer(on) && !isRemote && !(on === document.body && /^Arrow(Left|Right)$/.test(event.key))) return;
  operated = true;
  if (/^[1-4]$/.test(event.key)) setSpeed(+event.key);
  else if (keys[event.key]) { keys[event.key](event); event.preventDefault(); }
}

/** The up and down arrow keys point at a row of the timeline and announce it. */
function connectTimelineRows() {
  let before = new Map();
  const point = nodeOf => {
    for (const run of runs) run.pointed = nodeOf(run);
    lanes = null;
    drawRound(); drawMoment();
  };
  $('lanes').onfocus = () => { before = new Map(runs.map(run => [run, run.pointed])); };
  $('lanes').onblur = () => point(run => before.get(run));
  $('lanes').onkeydown = event => {
    const direction = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (!direction) return;
    event.preventDefault();
    const rows = runs.flatMap(run => run.names.map((_, node) => ({ run, node })));
    const row = rows[clamp(rows.findIndex(({ run, node }) => run.pointed === node) + direction, 0, rows.length - 1)];
    point(run => run === row.run ? row.node : -1);
    announce(describeLane(row.run, lanes, row.node));
  };
}
function connectPlayback() {
  $('play').onclick = () => play(!playing);
  $('stages').onclick = event => { if (event.target.tagName === 'CANVAS') play(!playing); };
  $('repeat').onclick = repeat;
  $('back').onclick = () => stepStop(-1); $('on').onclick = () => stepStop(1);
  $('round-back').onclick = () => stepRound(-1); $('round-on').onclick = () => stepRound(1);
  $('speed').onchange = event => setSpeed(event.target.selectedIndex);
  $('rounds').oninput = event => { play(false); show(lead.nearest(+event.target.value), 0); };
  $('lanes').onpointerdown = event => { $('lanes').setPointerCapture(event.pointerId); dragTime(event); };
  $('lanes').onpointermove = event => { if ($('lanes').hasPointerCapture(event.pointerId)) dragTime(event); };
  for (const type of ['keydown', 'pointerdown', 'click', 'input']) document.addEventListener(type, event => { operated = isInPlayer(event.target); }, true);
  document.addEventListener('keydown', pressed);
}
function connectTheme() {
  const chosen = document.documentElement.dataset, dark = () => (chosen.theme ? chosen.theme === 'dark' : night.matches), button = $('theme');
  const name = () => { button.title = dark() ? say.light : say.dark; button.setAttribute('aria-label', button.title); };
  button.hidden = false;
  button.onclick = () => { chosen.theme = dark() ? 'light' : 'dark'; name(); setTheme(); };
  if (night.addEventListener) night.addEventListener('change', () => { name(); setTheme(); });
  name();
}
function connectPaper() {
  addEventListener('resize', layOut);
  addEventListener('beforeprint', () => { play(false); paper(true); });
  addEventListener('afterprint', () => paper(false));
  document.addEventListener('visibilitychange', () => { if (document.hidden) play(false); });
}
function saveText(name, text, type) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10000);
}

/** Begins with a picture that says something: a long wait, or else most messages on their way. */
function openingMoment() { return lead.roundAt(0).opening; }

/** `start` shows the page; an old browser keeps its texts and tables. */
function begin(start) {
  try {
    $('show').hidden = false;
    for (const [, text] of speeds) $('speed').add(new Option(text));
    $('speed').selectedIndex = 2;
    start();
    connectPlayback(); connectTimelineRows(); connectTheme(); connectPaper();
  } catch (error) {
    $('show').hidden = true;
    const note = document.createElement('p');
    note.textContent = say.old;
    document.querySelector('header').after(note);
    console.error(error);
  }
}
