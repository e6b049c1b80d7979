// SPDX-License-Identifier: GPL-3.0-or-later
/// <reference path="types.d.ts" />
// Starts the engine, fills in the page's text, and runs the page that the address names:
// #scenario=...&compare=...&pair=1&lesson=...&lang=... The lab adds what else is on its screen.

/** @param {string} id */
const element = id => /** @type {HTMLElement} */ (document.getElementById(id));
const pageAddress = new URLSearchParams(location.hash.slice(1));
let savedHash = location.hash;

/** @param {string} text empty to hide it */
function showError(text) {
  element('error').textContent = text;
  element('error').hidden = !text;
}

/** @type {Shell['navigate']} */
function navigate(changes) {
  const target = new URLSearchParams(pageAddress);
  for (const [key, value] of Object.entries(changes)) if (value === null) target.delete(key); else target.set(key, value);
  location.hash = target.toString();
}

/** @type {Shell['saveAddress']} */
function saveAddress() {
  if (location.hash !== savedHash) return; // the reload that follows would open this page again
  try {
    history.replaceState(null, '', `#${pageAddress}`);
    savedHash = location.hash;
  } catch {
    // Browsers limit the rate of these calls; the next change updates the address.
  }
}

/**
 * @param {string} id of an element that holds gzip data in Base64
 * @param {string} type
 */
function unpacked(id, type) {
  const stream = new Response(base64Bytes(element(id).textContent ?? '')).body?.pipeThrough(new DecompressionStream('gzip'));
  return new Response(stream, { headers: { 'Content-Type': type } });
}

/** @param {string} language */
async function loadEngine(language) {
  const [module, catalogs] = await Promise.all([
    WebAssembly.compileStreaming(unpacked('engine-module', 'application/wasm')), unpacked('catalogs', 'application/json').json()]);
  return { module, language, catalog: JSON.stringify(catalogs[language]) };
}

/** @param {string} id of the reason why the page cannot start */
function showFailure(id) {
  for (const part of document.querySelectorAll('main, #loading')) part.setAttribute('hidden', '');
  element(id).hidden = false;
}

/**
 * The engine is at the end of the file. If it is cut off, or the browser cannot compile it, the page says so and never
 * gets an answer. A stopped download changes the ready state, but sends no DOMContentLoaded.
 * @param {string} language
 * @returns {Promise<{module: WebAssembly.Module, language: string, catalog: string}>}
 */
const engineSetup = language => new Promise(resolve => document.addEventListener('readystatechange', () => {
  if (!element('file-end')) showFailure('incomplete');
  else loadEngine(language).then(resolve, () => showFailure('old-browser'));
}, { once: true }));

/** @param {string} encoded */
function base64Bytes(encoded) {
  if ('fromBase64' in Uint8Array && typeof Uint8Array.fromBase64 === 'function') return Uint8Array.fromBase64(encoded);
  const text = atob(encoded), bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; ++i) bytes[i] = text.charCodeAt(i);
  return bytes;
}

/**
 * Adds a template to the page, with each {{name}} replaced by its phrase as plain text.
 * @param {string} id
 * @param {Record<string, string>} phrases
 */
function addTemplate(id, phrases) {
  const { content } = /** @type {HTMLTemplateElement} */ (element(id)), walker = document.createTreeWalker(content);
  while (walker.nextNode()) {
    const node = walker.currentNode;
    for (const part of node instanceof Element ? [...node.attributes] : [node])
      if (part.nodeValue?.includes('{{')) part.nodeValue = part.nodeValue.replace(/{{(.+?)}}/g, (_, name) => phrases[name]);
  }
  element(id).before(content);
}

/**
 * Each arrow key changes a closed list. Such a choice needs Enter, so that browsing the list does not load other pages.
 * @param {HTMLSelectElement} list
 * @param {() => void} action
 */
function onChoice(list, action) {
  const current = list.value;
  let browsing = false;
  list.onkeydown = list.onkeypress = event => {
    browsing = event.key !== 'Enter';
    setTimeout(() => { browsing = false; });
    if (!browsing && list.value !== current) action();
  };
  list.onchange = () => { if (!browsing) action(); };
  list.onblur = () => { list.value = current; };
}

/**
 * @param {{name: string, title: string, chapter?: string}[]} lessons
 * @param {string} language
 */
function connectNavigation(lessons, language) {
  const list = /** @type {HTMLDialogElement} */ (element('lessons')), languages = /** @type {HTMLSelectElement} */ (element('languages'));
  const current = pageAddress.get('lesson');
  for (const [start, { name, title, chapter }] of lessons.entries()) {
    if (chapter) list.append(Object.assign(document.createElement('h3'), { textContent: chapter }), Object.assign(document.createElement('ol'), { start }));
    const button = Object.assign(document.createElement('button'), { textContent: title, onclick: () => { list.close(); navigate({ lesson: name }); } });
    if (name === current) button.setAttribute('aria-current', 'page');
    list.lastElementChild?.appendChild(document.createElement('li')).append(button);
  }
  element('to-lessons').onclick = () => list.showModal();
  element('to-playground').onclick = () => navigate({ lesson: null });
  element('to-playground').hidden = !current;
  element('intro').hidden = Boolean(current);
  languages.value = language;
  onChoice(languages, () => navigate({ lang: languages.value }));
  addEventListener('hashchange', () => location.reload());
}

/**
 * @param {Shell} shell
 * @param {Record<string, string>} text
 * @param {Slot} example shown if the address names no scenario
 * @returns {Promise<object>} the player's data
 */
async function loadLab(shell, text, example) {
  // Links of earlier releases name a row of Tried instead.
  const baseline = pageAddress.get('baseline') ?? pageAddress.getAll('tried')[Number(pageAddress.get('before') ?? -1)];
  /** @type {(prefix: string) => Record<string, string>} */
  const setupAt = prefix => Object.fromEntries(['baseline', 'undone', 'rival', 'fixed', 'rate'].map(key => [key, pageAddress.get(prefix + key) ?? '']));
  if (!pageAddress.has('scenario')) shell.slots.push(example);
  for (const request of [{ ...setupAt(''), scenario: pageAddress.get('scenario'), baseline }, { ...setupAt('compare-'), scenario: pageAddress.get('compare') }])
    if (request.scenario !== null)
      await shell.loadSlot(request).then(slot => shell.slots.push(slot), error => showError(`${text['bad-link']} ${error.message}`));
  if (!shell.slots.length) shell.slots.push(example);
  addTemplate('lab-page', text);
  const { run } = shell.slots[0];
  return { text, hues: [run.hue], runs: [run.page], host: {} };
}

/**
 * @param {Shell} shell
 * @param {Record<string, string>} text
 * @param {string} name
 * @returns {Promise<object>} the player's data
 */
async function loadLesson(shell, text, name) {
  element('loading').textContent = text.preparing;
  const content = await shell.engine.ask({ op: 'lesson', name, student: shell.stored.student.id });
  const hues = content.hues.map((/** @type {number} */ hue) => content.palette[hue]);
  document.body.className = `lesson run-${content.palette[0]}`;
  document.title = `${content.title} – Ringside`;
  addTemplate('lesson-page', text);
  return { ...content, text, hues, lesson: { ...content.lesson, places: content.places } };
}

/**
 * @param {(page: object, shell: Shell) => void} runLab the player with the scripts of lab/
 * @param {(page: object, shell: Shell) => void} runLesson the player with the lesson's scripts
 */
async function boot(runLab, runLesson) {
  /** @type {Record<string, {frame: any, scenario: EditedScenario, run: RunAnswer}>} the engine's first answers, by language */
  const start = JSON.parse(element('start').textContent ?? '');
  const language = [pageAddress.get('lang') ?? '', ...navigator.languages].map(code => code.slice(0, 2)).find(code => code in start) ?? 'en';
  document.documentElement.lang = language;
  const setup = engineSetup(language), { frame, ...example } = start[language];
  const source = URL.createObjectURL(new Blob([element('engine-worker').textContent ?? ''], { type: 'text/javascript' }));
  const startEngine = () => new EngineWorker(source, setup);
  const engine = startEngine(), stored = loadAnswers();
  stored.student.id ||= pageAddress.get('student') ?? '';
  /** @type {Shell} */
  const shell = {
    engine, startEngine, address: pageAddress, saveAddress, navigate, showError, slots: [], stored, store: storeAnswers, loadAnswers,
    async loadSlot(request) {
      const scenario = await engine.ask({ op: 'edit', ...request });
      return { scenario, run: await engine.ask({ op: 'run', scenario: scenario.link, effort: 'quick' }), effort: 'quick' };
    },
  };
  const lesson = pageAddress.get('lesson');
  try {
    const { text, lessons, version, inks } = frame;
    EngineWorker.crashText = text.crashed;
    text['about-playground'] = text['about-playground'].replace('%1', version);
    addTemplate('page-header', text);
    addTemplate('page-footer', text);
    connectNavigation(lessons, language);
    const page = await (lesson ? loadLesson(shell, text, lesson) : loadLab(shell, text, { ...example, effort: 'quick' }));
    element('loading').hidden = true;
    (lesson ? runLesson : runLab)({ ...page, inks }, shell);
    requestAnimationFrame(() => performance.mark('first-picture'));
    if (!lesson) await engine.ask({ op: 'edit', scenario: example.scenario.link }); // prepares the lists for the first choice
  } catch (error) {
    element('loading').hidden = true;
    showError(/** @type {Error} */ (error).message);
  }
}
