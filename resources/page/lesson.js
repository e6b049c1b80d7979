// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// A lesson, page by page: words and answers beside the player. All that it says was worked out by the program that wrote
// the page, once for each set of numbers that a student can have; this only chooses and compares.

const { lesson, host } = page; // only the playground has a host, which simulates on demand and stores the answers
const words = $('words'), given = keptAnswers(), followed = new Set(); // answers by act; clues that were looked at
let mine = lesson.variants[0], step = 0, panel = '', redrawChart = null, listAnswers = null, shownAnswers = '';
const steps = [['Situation', showSituation], ['Question', () => showQuestion('Question')], ['Question', showComparison], ['Why', showWhy],
  ['Flip', showFlip], ['Transfer', () => showQuestion('Transfer')]];

// ---- pages ----------------------------------------------------------------------------------------

function turn(to) {
  step = clamp(to, 0, steps.length - 1);
  if (host) host.turn(step);
  showPage();
}
function showPage() {
  const [name, showStep] = steps[step], order = ['Situation', 'Question', 'Why', 'Flip', 'Transfer'].indexOf(name);
  [...$('acts').children].forEach((item, i) => {
    item.classList.toggle('done', i < order);
    if (i === order) item.setAttribute('aria-current', 'step'); else item.removeAttribute('aria-current');
  });
  words.textContent = '';
  redrawChart = listAnswers = null;
  announce('');
  if (hasNewAnswers()) Object.assign(given, keptAnswers());
  shownAnswers = JSON.stringify(keptAnswers());
  if (step > 1 && !book.some(entry => entry.lesson === lesson.name && entry.act === 'run')) for (const run of mine.asked) keep('run', { run });
  showStep(mine.acts[name]);
}
/** Whether a file, another tab or another ID has changed the answers that count. */
const hasNewAnswers = () => JSON.stringify(keptAnswers()) !== shownAnswers;
/** A screen reader speaks the heading, and the paragraphs as its description. */
function focusHeading() {
  const heading = words.querySelector('h2'), paragraphs = [...words.querySelectorAll(':scope > p:not([role])')];
  heading.setAttribute('aria-describedby', paragraphs.map((paragraph, i) => paragraph.id = 'paragraph-' + i).join(' '));
  heading.focus({ preventScroll: true });
}
/** Somebody has turned the page: reading begins at its head. */
function go(to) {
  turn(to);
  focusHeading();
  reveal(words.querySelector('h2'));
}
/** @param {HTMLElement} element to be scrolled into the part of the window that the picture leaves free */
function reveal(element) {
  element.style.scrollMarginTop = `${16 + (getComputedStyle($('show')).position === 'sticky' ? $('show').offsetHeight : 0)}px`;
  element.scrollIntoView({ block: 'nearest' });
}
function texts([headline, ...paragraphs]) {
  add(words, 'h2', headline, { tabindex: -1 });
  for (const paragraph of paragraphs) add(words, 'p', paragraph);
}
/** The way on and, but for the first page, back. */
function ways(text, action = () => go(step + 1)) {
  const row = add(words, 'div', '', { class: 'on' }), first = button(row, text, action, 'first');
  // The second click of a double click would press a button of the next page.
  row.addEventListener('click', event => { if (event.detail === 2) event.stopPropagation(); }, true);
  if (step) button(row, say['page-back'], () => go(step - 1));
  add(words, 'p', '', { class: 'told', role: 'status' });
  return first;
}
const notice = text => setText(words.querySelector('.told[role=status]'), text);

function showSituation(act) {
  const known = mine.acts.Question.question.chart;
  texts(act.texts);
  if (known && act.picture.panel === 'epoch-time') chartPlace({ ...known, options: [], columns: known.columns.slice(0, -1) }, [], false);
  present(act.picture);
  if (lesson.drawn.length) {
    const line = add(words, 'div', '', { class: 'fields' });
    idField(line, 'id', say['student-id']).onchange = event => afterClick(() => {
      if (!takeStudent(event.target.value)) return;
      turn(step);
      setTimeout(() => { if (document.activeElement === document.body) focusHeading(); });
    });
    add(words, 'p', say['own-numbers'], { class: 'quiet' });
  }
  ways(say.next, () => go(takeStudent() ? step : step + 1)); // new numbers must be read before the question
  if (lesson.drawn.length && student.id) notice(fill(say['your-numbers'], student.id));
}

/** Both questions; the last one says at once whether the answer is right. */
function showQuestion(name) {
  const act = mine.acts[name], { question } = act, last = name === 'Transfer';
  let answer = given[name];
  texts(act.texts);
  const isAnswered = last && answer !== undefined;
  present(isAnswered ? act.answered.picture : last ? act.picture : mine.acts.Situation.picture);
  const chart = !last && question.chart && chartPlace(question.chart, columnsOfAnswer(question, answer), false);
  const field = askFor(question, words, answer, (value, points) => {
    answer = value;
    if (chart) chart(columnsOfAnswer(question, value || points));
    notice('');
  });
  if (chart && question.kind !== 'curve') words.insertBefore(words.querySelector('.chart'), field.nextSibling);
  if (isAnswered) return showVerdict(act, field);
  if (last && act.tries) addTries(act.tries, name);
  if (!last) add(words, 'p', say[answersTo(lesson.name).isLate ? 'too-late' : 'then-run'], { class: 'quiet' });
  ways(last ? say.answer : say.commit, () => {
    if (answer === undefined) return notice(say[question.kind === 'number' ? 'number-first' : 'answer-first']);
    commit(name, question, answer);
    if (last) revealVerdict(); else go(step + 1);
  });
  if (!last) button(words.querySelector('.on'), say.skip, () => { delete given[name]; go(step + 1); });
  if (last && answersTo(lesson.name).reopened) {
    words.querySelector('h2').after(add(words, 'p', say['new-numbers'], { class: 'told', role: 'alert' }));
    showHandIn();
  }
}
function commit(name, question, answer) {
  const { tag } = thoughtBehind(question, answer);
  const origin = { student: student.id, drawn: lesson.drawn, variant: host ? host.variant : lesson.variants.indexOf(mine) };
  given[name] = answer;
  keep(name.toLowerCase(), { answer: typeof answer !== 'string' && answer.length === 1 ? answer[0] : answer, ...(tag && { tag }),
    ...(name === 'Transfer' && { origin, ...(Array.isArray(question.right) && { expected: question.right }) }) });
}

/** The answer beside what the run says; then what to look at. */
function showComparison(act) {
  const { question } = act, answer = given.Question;
  const { thought } = answer === undefined || isNear(question, answer, question.right) ? {} : thoughtBehind(question, answer);
  texts([gapWords(question, answer), ...thought ? [fill(say['you-thought'], thought)] : []]);
  pairPlace(act.pair);
  if (question.chart) chartPlace(question.chart, columnsOfAnswer(question, answer), true);
  if (question.kind === 'order') orderTable(question, answer);
  const picture = mine.acts.Why.picture;
  present(picture.run ? picture : { run: mine.asked[0], panel: 'stage' });
  for (const text of [...act.after, say['what-true']]) add(words, 'p', text);
  showClues(mine.acts.Why.clues);
  if (!calm.matches) play(true);
}
/** The gap first, as a quantity; no praise and no blame. */
function gapWords(question, answer) {
  const { chart } = question, own = chart && answer !== undefined ? columnsOfAnswer(question, answer) : [];
  const gaps = own.map((value, i) => value === null || chart.columns[i].result === null ? -1 : Math.abs(value - chart.columns[i].result)), widest = gaps.indexOf(Math.max(...gaps));
  if (widest < 0 || gaps[widest] < 0) {
    const run = wordsOf(question, question.right);
    return answer === undefined ? fill(say['run-says'], run) : fill(say['you-said'], wordsOf(question, answer), run);
  }
  const { label, result } = chart.columns[widest], values = [amount(own[widest], chart.unit), amount(result, chart.unit)];
  if (question.kind === 'curve') return fill(say['gap-at'], label, ...values);
  return fill(chart.unit === 's' ? say['gap-time'] : say['gap-else'], ...values);
}
function orderTable({ answers, right }, given = '') {
  const table = add(words, 'table'), head = add(add(table, 'thead'), 'tr'), body = add(table, 'tbody');
  for (const text of [say['shortest-first'], say.you, say['the-run']]) add(head, 'th', text, { scope: 'col' });
  for (const letter of right) {
    const line = add(body, 'tr'), { text, time } = answers[letter.charCodeAt(0) - 65], place = given.indexOf(letter);
    add(line, 'th', text, { scope: 'row' });
    add(line, 'td', place < 0 ? '–' : `${place + 1}.`);
    add(line, 'td', time);
  }
}

/** Each clue leads to its place; what it means is said then. */
function showClues(clues) {
  const list = add(words, 'ol', '', { class: 'clues' });
  clues.forEach(({ place, text }, i) => {
    const item = add(list, 'li'), link = row(item, 'button', i + 1, place.words);
    link.type = 'button';
    const meaning = add(item, 'p', text);
    const mark = () => { meaning.hidden = !followed.has(i); link.classList.toggle('chosen', followed.has(i)); };
    link.onclick = () => {
      followed.add(i);
      mark();
      present(place);
      lookAt(place.panel, meaning);
      announce(text);
      if (followed.size === clues.length) setText(first, say.next);
    };
    mark();
  });
  const next = () => [...clues.keys()].find(i => !followed.has(i));
  const first = ways(next() === undefined ? say.next : say['show-me'], () => {
    if (next() === undefined) go(step + 1); else list.children[next()].firstChild.click();
  });
}
function showWhy(act) {
  texts(act.texts);
  present(act.picture);
  ways(say.next);
}
function showFlip(act) {
  texts(act.texts);
  present(act.picture);
  const showPair = pairPlace(act.pair);
  if (act.tries) addTries(act.tries, 'Flip', showPair);
  else if (act.chart) chartPlace({ ...act.chart, apart: true }, act.chart.columns.map(() => null), false);
  ways(say.next);
}

/**
 * @typedef {{headline: string, note: string, link: Record<string, string> | null} | null} Pair a run and its baseline
 * Adds the headline of a pair to the text.
 * @param {Pair} first
 * @returns {(pair: Pair) => void} replaces it
 */
function pairPlace(first) {
  const place = add(words, 'div', '', { class: 'pair' }), draw = pair => {
    place.textContent = '';
    place.hidden = !pair;
    if (!pair) return;
    add(place, 'b', pair.headline);
    if (pair.note) add(place, 'span', pair.note);
    if (host) button(place, say['open-pair'], () => host.open(pair.link));
  };
  draw(first);
  return draw;
}

/** Settings to change, and a chart of their results. Without a host, all combinations were simulated in advance. */
function addTries({ controls, tries, chart }, act, showPair) {
  const fields = add(words, 'div', '', { class: 'fields' }), columns = [...chart.columns], most = Math.max(6, columns.length + 2);
  const draw = () => redraw(columns.map(() => null));
  const showTry = found => {
    if (typeof found === 'string') return notice(say['no-run']);
    const [number, value, label, pair] = found;
    showPair?.(pair);
    notice(`${label.replace(/\n/g, ', ')}: ${amount(value, chart.unit, 2)}`);
    if (!columns.some(column => column.label === label)) columns.push({ label, known: value, result: null, drawn: false });
    if (columns.length > most) columns.splice(chart.columns.length, 1);
    shown.high = Math.max(chart.high, ...columns.map(column => column.known)) * 1.15;
    draw();
    stack = comparedCurves = undefined;
    $('show').hidden = false;
    showChart(null);
    if (panel === 'classes') panel = $('show').dataset.panel = 'accuracy'; // it shows only the lesson's own runs
    if (panel === 'collectives') panel = $('show').dataset.panel = 'stage';
    presentRun(number);
    layOut();
  };
  const lists = controls.map(({ name, words: choices, start }) => {
    const label = add(fields, 'label', name), list = add(fields, 'select');
    label.htmlFor = list.id = 'try-' + fields.children.length;
    choices.forEach(choice => list.add(new Option(choice)));
    list.selectedIndex = start;
    list.onchange = () => {
      const combination = lists.reduce((place, { selectedIndex, length }) => place * length + selectedIndex, 0);
      if (host) host.simulate(act, combination).then(found => fields.isConnected && showTry(found)); else showTry(tries[combination]);
    };
    return list;
  });
  const shown = { ...chart, columns, apart: true }, redraw = chartPlace(shown, columns.map(() => null), false);
}

/** Right or not, the thought behind it, the rest of the story, and the way to hand in. */
function showVerdict(act, field) {
  const { question } = act, answer = given.Transfer, right = isNear(question, answer, question.right), { thought } = thoughtBehind(question, answer);
  field.disabled = true;
  if (question.kind === 'choice') revealCorrect(field, answer, question.right);
  add(words, 'p', right ? say.right : say['not-quite'], { class: 'told feedback' });
  if (!right && thought) add(words, 'p', fill(say['you-thought'], thought), { class: 'feedback' });
  if (question.kind === 'number' && !right) add(words, 'p', fill(say.solution, `${question.before} ${wordsOf(question, question.right)} ${question.after}`.trim()), { class: 'feedback' });
  if (question.kind === 'order') orderTable(question, answer);
  if (question.kind === 'curve') chartPlace(question.chart, columnsOfAnswer(question, answer), true);
  for (const text of act.after) add(words, 'p', text, { class: 'feedback' });
  const { chart, asked, values } = act.answered, own = question.kind === 'choice' ? values[answer.charCodeAt(0) - 65] : answer[0];
  if (chart) chartPlace({ ...chart, apart: true, high: Math.max(chart.high, asked === null ? 0 : own) }, chart.columns.map((_, i) => i === asked ? own : null), false);
  const row = add(words, 'div', '', { class: 'on' });
  if (!right) button(row, say['answer-again'], () => { delete given.Transfer; go(step); }, 'first');
  button(row, say['page-back'], () => go(step - 1));
  showHandIn();
}

/** Announces the feedback once, and moves the focus to what comes next instead of back to the question. */
function revealVerdict() {
  turn(step);
  const feedback = [...words.querySelectorAll('.feedback')];
  words.querySelector('.first, h3').focus({ preventScroll: true });
  for (const paragraph of [feedback.at(-1), feedback[0]]) reveal(paragraph); // as much as fits, from its start
  announce(feedback.map(paragraph => paragraph.textContent).join(' '));
}

// ---- homework -------------------------------------------------------------------------------------

let isPressed = false;
for (const type of ['mousedown', 'mouseup']) addEventListener(type, () => { isPressed = type === 'mousedown'; }, true);
/**
 * A field loses the focus in the middle of a click. Replacing the page at once would lose that click.
 * @param {() => void} action
 */
function afterClick(action) {
  if (isPressed) addEventListener('mouseup', () => setTimeout(action), { once: true }); else setTimeout(action);
}
function idField(parent, key, text) {
  const label = add(parent, 'label', text), input = add(parent, 'input', '', { id: 'student-' + key, autocomplete: key === 'name' ? 'name' : 'off' });
  label.htmlFor = input.id;
  input.value = student[key];
  input.oninput = () => changeAnswers(() => { student[key] = input.value.trim(); });
  return input;
}
/** After another tab has changed the student or the answers. */
function showStudent() {
  // Storing the page, as turn() does, could overwrite what that tab writes next.
  if (hasNewAnswers() && variantOf(student.id) === host.variant) showPage();
  for (const key in student) if ($('student-' + key) && $('student-' + key).value.trim() !== student[key]) $('student-' + key).value = student[key];
  listAnswers?.();
}
/** True when the student has other numbers than before. An answer for the earlier ones stays in the book. */
function takeStudent(id) {
  const before = mine;
  changeAnswers(() => { student.id = id?.trim() ?? student.id; });
  if (host) return host.takeStudent();
  mine = lesson.variants[variantOf(student.id)];
  return mine !== before;
}
/** One row per lesson of the hand-in. */
function handInRows(body) {
  const text = entry => {
    if (!entry) return say['not-answered'];
    const answer = Array.isArray(entry.answer) ? say.curve : typeof entry.answer === 'number' ? decimal(entry.answer) : String(entry.answer);
    return isForeign(entry) ? fill(say['other-id'], answer, entry.origin.student) : answer;
  };
  body.textContent = '';
  for (const name of new Set(book.map(entry => entry.lesson))) {
    const { prediction, isLate, transfer, reopened } = answersTo(name), line = add(body, 'tr');
    add(line, 'th', lesson.titles[name] ?? book.find(entry => entry.lesson === name && entry.title)?.title ?? name, { scope: 'row' });
    add(line, 'td', prediction && isLate ? fill(say['after-run'], text(prediction)) : text(prediction));
    add(add(line, 'td'), reopened ? 'b' : 'span', reopened ? say.reopened : text(transfer));
  }
}
function handInTable() {
  const table = add(words, 'table', '', { id: 'contents' });
  add(table, 'caption', say['file-holds']);
  const head = add(add(table, 'thead'), 'tr'), body = add(table, 'tbody');
  for (const text of [say.lesson, say.prediction, say['last-question']]) add(head, 'th', text, { scope: 'col' });
  handInRows(body);
  return () => handInRows(body);
}
function showHandIn() {
  add(words, 'h3', say['hand-in'], { tabindex: -1 });
  const fields = add(words, 'div', '', { class: 'fields' }), copy = document.createElement('textarea');
  const id = idField(fields, 'id', say['student-id']);
  idField(fields, 'name', say.name);
  listAnswers = handInTable();
  id.onchange = () => afterClick(() => { if (takeStudent(id.value)) go(step); else listAnswers?.(); });
  const row = add(words, 'div', '', { class: 'on' }), ready = action => () => {
    if (takeStudent()) return go(step);
    if (!plainId(student.id)) return notice(say['id-first']);
    copy.value = handInText();
    copy.hidden = false;
    action();
  };
  button(row, say['save-answers'], ready(() => saveText(`${plainId(student.id).replace(/[^\p{L}\p{M}\p{N}-]+/gu, '-')}.answers`, copy.value, 'application/json')));
  button(row, say['copy-answers'], ready(() => { copy.select(); notice(document.execCommand('copy') ? say['answers-copied'] : say['copy-by-hand']); }));
  add(words, 'p', '', { class: 'told', role: 'status' });
  Object.assign(copy, { readOnly: true, hidden: true });
  copy.setAttribute('aria-label', say['hand-in']);
  words.append(copy);
  add(words, 'p', host && host.keepsAnswers ? say.kept : say['not-kept'], { class: 'quiet' });
  const other = add(words, 'label', say['other-lessons'] + ' ', { class: 'quiet' }), files = add(other, 'input', '', { type: 'file', multiple: '' });
  files.onchange = async () => {
    const refused = [], remarks = [];
    for (const file of files.files) {
      const owner = await file.text().then(takeBook).catch(() => { refused.push(file.name); });
      if (owner && student.id && plainId(owner) !== plainId(student.id)) remarks.push(fill(say['other-file'], file.name, owner));
    }
    turn(step);
    words.querySelector('h3')?.focus();
    notice([refused.length ? fill(say['not-taken'], refused.join(', ')) : say.taken, ...remarks].join(' '));
  };
}

// ---- pictures -------------------------------------------------------------------------------------

/** Puts a chart behind the words; gives what draws it with another answer. */
function chartPlace(chart, own, over) {
  const place = add(words, 'figure', '', { class: 'chart' }), head = add(place, 'figcaption');
  add(head, 'b', chart.title);
  const key = add(head, 'span', '', { class: 'quiet key' });
  const draw = answer => {
    key.textContent = chart.remark;
    key.style.setProperty('--hue', lead.colours.hue);
    for (const [mark, text] of keyOf(chart, answer, over)) add(key, 'span', text, { class: mark });
    if (place.children.length > 1) place.lastChild.remove();
    place.append(answerChart(chart, answer, over, Math.max(260, drawingWidth(place)), 210));
    redrawChart = () => draw(answer);
  };
  draw(own);
  return draw;
}
/** @type {{label: string, points: number[][], byTime: boolean}[] | undefined} */
let comparedCurves;
/** Accuracy against epochs or time. The baseline is grey and wide, so that an equal one stays visible on it. */
function comparedCurvesChart(width, height) {
  const pen = new SvgPen(width, height), area = { left: 36, right: width - 30, top: 10, bottom: height - 20 };
  const all = comparedCurves.flatMap(curve => curve.points), end = Math.max(...all.map(point => point[0]));
  colour = lead.colours;
  const y = axes(pen, area, ...learningRange(all.map(point => 100 * point[1])), ' %');
  const x = epochs => area.left + epochs / end * (area.right - area.left);
  const { byTime } = comparedCurves[0];
  for (const tick of ticksOf(0, end, byTime ? 4 : 2)) pen.text(byTime ? `${decimal(tick)} s` : fill(say.epoch, decimal(tick)), x(tick), area.bottom + 11, 11, colour.secondary, false, 'center');
  const names = comparedCurves.map(({ label, points }) => `${label}, ${learningValue(100 * points.at(-1)[1])}`);
  comparedCurves.forEach(({ points }, i) => {
    const style = i ? [colour.text, 2, `${12 / i ** 2} 3`] : ['#888', 6], row = area.bottom - 16 * (names.length - i);
    pen.stroke(poly(points.map(([epochs, accuracy]) => [x(epochs), y(100 * accuracy)])), ...style);
    pen.text(names[i], width - 40, row, 12, colour.text, true, 'end');
    pen.stroke(line(width - 34, row, width - 8, row), ...style);
  });
  pen.result = `${names.join('; ')}.`;
  return pen;
}
/** On the chart's place in the page: test results of the run on the stage. */
function drawCharts() {
  redrawChart?.();
  const wanted = panel === 'accuracy' || panel === 'loss';
  $('charts').hidden = !wanted || !(comparedCurves || lead.learning.length);
  if ($('charts').hidden) { learning = null; return; }
  setText($('learning-name'), lead.accuracy ? say.accuracy : say.loss);
  learning = putChart('learning', comparedCurves ? comparedCurvesChart : learningChart, 190);
}
function presentRun(number) {
  const run = recorded[lesson.places[number]];
  play(false);
  if (run === lead && lanes) return;
  runs = [run];
  lead = run;
  stages[0].take(run);
  index = 0;
  moment = openingMoment();
  screen = clockOf(lead.roundAt(0)).screenAt(moment);
  $('rounds').max = Math.max(0, lead.count - 1);
  learning = lanes = null;
  setTheme();
  rest();
}
const rankOf = name => +name.split('-')[1] + (name.startsWith('server') ? lead.workers : 0);
/** The middle of a node's longest wait, among the rounds that are here. */
function longestWait(node) {
  let best = { long: -1, i: 0, t: 0 };
  lead.rounds.forEach(({ length }, i) => lead.roundAt(i).states[node].forEach(({ at: from, state }, k, states) => {
    const begin = Math.max(0, from), end = k + 1 < states.length ? Math.min(length, states[k + 1].at) : length;
    if (state === WAIT && end - begin > best.long) best = { long: end - begin, i, t: (begin + end) / 2 };
  }));
  return best;
}
/** @param {{svg: string, title: string} | null | undefined} chart one that the program has drawn, because the player cannot */
function showChart(chart) {
  $('figure')?.remove();
  if (chart) $('show').prepend(add(words, 'img', '', { id: 'figure', class: 'card', alt: chart.title, src: 'data:image/svg+xml,' + encodeURIComponent(chart.svg) }));
}
/** What a text points at: a run, and in it a node, its longest wait, or a round. */
function present({ run, panel: name, key, value, stack: compared, curves, chart, classes }) {
  $('show').hidden = !(run in mine.runs); // the run of another page would mislead
  if ($('show').hidden) { play(false); return; }
  panel = $('show').dataset.panel = name;
  comparedCurves = curves;
  showChart(chart);
  if (classes) $('show').prepend(Object.assign(new LearningPlayer(classes).canvas, { id: 'figure' }));
  presentRun(mine.runs[run]);
  stack = compared && { seconds: compared.seconds, runs: compared.runs.map(one => recorded[lesson.places[mine.runs[one.run]]]), labels: compared.runs.map(one => one.label) };
  if (stack) key = '';
  lead.pointed = key === 'node' || key === 'wait' ? rankOf(value) : -1;
  layOut();
  if (key === 'wait') { const { i, t } = longestWait(lead.pointed); show(i, t); }
  else if (key === 'round') show(value === 'last' ? lead.rounds.length - 1 : lead.nearest(value - 1), lead.rounds[0].length / 2);
  else show(index, moment);
}
/** On a phone, the picture stays at the top, and its explanation scrolls below it. */
function lookAt(name, explanation) {
  if (getComputedStyle($('show')).position === 'sticky') return reveal(explanation);
  const card = $('figure') ? $('figure') : diagramIds.includes(name) ? $(name) : name === 'timeline' ? $('lanes').parentNode : name === 'contributions' ? $('panel') : name === 'stage' ? $('stages') : $('charts');
  const { top, bottom } = card.getBoundingClientRect();
  if (top < 0 || bottom > innerHeight) card.scrollIntoView({ block: 'nearest', behavior: calm.matches ? 'auto' : 'smooth' });
}

begin(() => {
  words.hidden = false;
  setTheme();
  turn(host ? host.step : 0);
});

// For tests.
window.ringside = { lesson, stages, turn, given, get mine() { return mine; }, get lead() { return lead; }, runNamed: name => recorded[lesson.places[mine.runs[name]]], handInText, variantOf };
