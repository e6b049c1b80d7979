// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// What is on screen, and how people move through it.

let index = 0, moment = 0, screen = 0; // round of the leading run, time in it, seconds on screen since its begin
let playing = false, repeating = false, speed = 1, then = 0;
let operated = false; // whether the last input went to the player; only then it announces its changes
let lanes = null, learning = null, glide = null;
const speeds = [[0.25, '¼ ×'], [0.5, '½ ×'], [1, '1 ×'], [2, '2 ×'], [4, '4 ×']];
const calm = matchMedia('(prefers-reduced-motion: reduce)'), night = matchMedia('(prefers-color-scheme: dark)');

// ---- drawing --------------------------------------------------------------------------------------

function drawMoment() {
  for (const stage of stages) stage.draw();
  const round = lead.roundAt(index), clock = clockOf(round), piece = clock.pieceAt(screen);
  const rate = piece.seconds ? (piece.to - piece.from) / piece.seconds * speed : 0;
  if (rate || !playing) setText(stages[0].badge, fill(say.badge, duration(rate || round.length / clock.duration * speed)));
  stages[0].badge.classList.toggle('folded', piece.fold);
  $('head').hidden = Boolean(stack);
  if (lanes) $('head').style.transform = `translateX(${f(zoom * lanes.x(round.begin + moment))}px)`;
  drawDiagrams(round.begin + moment);
  resultPanel.draw();
  if (learning && learning.place) learning.place(round.begin + moment);
}
function drawRound() {
  const round = lead.rounds[index], range = $('rounds'), width = drawingWidth($('lanes'));
  if (!lanes || index < lanes.first || index > lanes.last) {
    lanes = paintTimeline(new CanvasPen(prepare($('lanes').firstElementChild, width, timelineHeight())), index, width);
    setText($('span'), stack ? stack.labels.join(', ') : fill(lanes.first === lanes.last ? say['span-one'] : say.span, counted(lead.rounds[lanes.first].number + 1), counted(lead.rounds[lanes.last].number + 1)));
    $('lanes').setAttribute('aria-label', `${say.timeline}, ${$('span').textContent}. ${describeTimeline(lanes)}`);
  }
  range.value = round.number;
  range.style.setProperty('--done', `${100 * round.number / Math.max(1, lead.count - 1)}%`);
  range.setAttribute('aria-valuetext', fill(say.round, round.number + 1));
  setText($('where').firstElementChild, fill(say.round, counted(round.number + 1)));
  setText($('where').lastElementChild, fill(say.of, counted(lead.count), duration(round.begin)));
}

/** For those who listen: the whole picture when another round is shown, else what has changed. */
let told = { sentences: [], index: -1 };
function tell() {
  const byStage = stages.map(stage => stage.told()), sentences = byStage.flat(), plain = sentence => sentence.replace(/\d+ %/g, '');
  stages.forEach(({ canvas }, i) => canvas.setAttribute('aria-description', byStage[i].slice(1).join(' ')));
  const known = told.index === index ? told.sentences.map(plain) : []; // that somebody still computes is no news
  const fresh = sentences.filter(sentence => !known.includes(plain(sentence)));
  if (operated) announce(fresh.length ? fresh.join(' ') : `${sentences[0]} ${duration(moment)}.`);
  told = { sentences, index: operated ? index : -1 };
}
const address = () => `#round=${lead.rounds[index].number + 1}&t=${+(moment * 1e3).toPrecision(6)}`;
function rest() {
  tell();
  markMoment();
  if (!page.lesson && !page.host) try { history.replaceState(null, '', address()); } catch (error) { /* some frames forbid it */ }
}

// ---- moving ---------------------------------------------------------------------------------------

function show(newIndex, newMoment) {
  const other = newIndex !== index;
  glide = null;
  index = clamp(newIndex, 0, lead.rounds.length - 1);
  const round = lead.roundAt(index);
  moment = clamp(newMoment, 0, round.length);
  screen = clockOf(round).screenAt(moment);
  if (other || !lanes) drawRound();
  drawMoment();
  if (!playing) rest();
}
function play(on) {
  if (on === playing) return;
  if (on && index === lead.rounds.length - 1 && moment >= lead.rounds[index].length) show(0, 0);
  playing = on;
  glide = null;
  $('play-sign').setAttribute('d', on ? 'M5 4h3.500v12H5zM11.500 4H15v12h-3.500z' : 'M6 3.500v13l11-6.500z');
  $('play').setAttribute('aria-label', on ? say.pause : say.play);
  then = performance.now();
  if (on) requestAnimationFrame(tick);
  else { drawMoment(); rest(); }
}
function tick(now) {
  if (!playing) return;
  screen += clamp((now - then) / 1000, 0, 0.1) * speed;
  then = now;
  if (screen >= clockOf(lead.roundAt(index)).duration) {
    if (!repeating && index + 1 >= lead.rounds.length) { moment = lead.rounds[index].length; play(false); return; }
    screen = 0;
    if (!repeating) { ++index; drawRound(); }
  }
  const round = lead.roundAt(index), t = clockOf(round).at(screen);
  // Who asked for less motion sees one picture after the other.
  const stop = calm.matches ? round.stops[Math.max(0, lastBefore(round.stops, t, one => one))] : t;
  if (stop !== moment || !calm.matches) { moment = stop; drawMoment(); }
  requestAnimationFrame(tick);
}
/** The next or previous stop as [index of its round, time in it]; undefined at the ends of the run. */
function stopBeside([round, time], direction) {
  const { stops } = lead.roundAt(round), next = direction > 0 ? stops.find(t => t > time) : stops.filter(t => t < time).pop();
  if (next !== undefined) return [round, next];
  if (!lead.rounds[round + direction]) return undefined;
  return [round + direction, lead.roundAt(round + direction).stops.at(direction > 0 ? 0 : -1)];
}
function stepStop(direction) {
  play(false);
  const next = stopBeside(glide ? glide.to : [index, moment], direction);
  if (next) show(...next);
}
/** The same with a short animation. */
function glideToStop(direction) {
  play(false);
  const to = stopBeside(glide ? glide.to : [index, moment], direction), glideMilliseconds = 450;
  if (!to) return;
  if (calm.matches || to[0] < index) { show(...to); return; }
  show(to[0], to[0] === index ? moment : 0);
  const clock = clockOf(lead.roundAt(index)), own = glide = { to, from: screen, since: performance.now() };
  const move = now => {
    if (glide !== own || playing) return;
    const share = clamp((now - own.since) / glideMilliseconds, 0, 1);
    if (share === 1) { show(...to); return; }
    screen = own.from + share * (clock.screenAt(to[1]) - own.from);
    moment = clock.at(screen);
    drawMoment();
    requestAnimationFrame(move);
  };
  requestAnimationFrame(move);
}
function stepRound(direction) {
  play(false);
  show(direction < 0 && moment > 0 ? index : index + direction, 0);
}
function stepEpoch(direction) {
  play(false);
  const { number } = lead.rounds[index], begins = [0, ...lead.ends];
  const next = direction > 0 ? begins.find(begin => begin > number) : begins.filter(begin => begin < number || (begin === number && moment > 0)).pop();
  if (next === undefined) return;
  const nearest = lead.nearest(next); // the epoch's first step may be omitted
  show(direction > 0 && lead.rounds[nearest].number < next ? nearest + 1 : nearest, 0);
}
function showTime(time) {
  play(false);
  const round = lead.indexAt(time);
  show(round, time - lead.rounds[round].begin);
}

/** The round and the time in an address; null without them. */
function placeIn(hash) {
  const found = /round=(\d+)(?:&t=([\d.e+-]+))?/.exec(hash);
  return found && { index: lead.nearest(found[1] - 1), t: (found[2] || 0) / 1e3 };
}
function follow() {
  const place = placeIn(location.hash);
  if (place) { play(false); show(place.index, place.t); }
  return Boolean(place);
}
const moments = [...document.querySelectorAll('#moments a')];
const isHere = link => { const place = placeIn(link.hash); return place.index === index && Math.abs(place.t - moment) < 1e-5; };
function markMoment() {
  for (const link of moments) if (isHere(link)) link.setAttribute('aria-current', 'true'); else link.removeAttribute('aria-current');
}
function nextMoment() {
  if (moments.length) { const { index: round, t } = placeIn(moments[(moments.findIndex(isHere) + 1) % moments.length].hash); play(false); show(round, t); }
}
