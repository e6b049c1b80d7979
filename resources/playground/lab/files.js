// SPDX-License-Identifier: GPL-3.0-or-later
/// <reference path="../player.d.ts" />
// Scenario files, and exports as SVG and CSV.

/**
 * The entries of a key, each with its own drawing, on lines that fit the width.
 * @param {SvgPen} pen
 * @param {ChartKey} key
 * @param {number} width
 * @returns {number} the lower edge
 */
function paintKey(pen, key, width) {
  let x = 6, y = 30;
  for (const [text, paint] of key) {
    const length = 30 + widthOf(text, 11, false);
    if (x > 6 && x + length > width) [x, y] = [6, y + 16];
    paint(pen, x, y);
    pen.text(text, x + 28, y, 11, lead.colours.text);
    x += length + 12;
  }
  return key.length ? y + 12 : 24;
}

/**
 * Saves a drawing with a title, a key, a background and the page's font, so that it stands alone.
 * @param {string} name
 * @param {string} title
 * @param {SVGSVGElement} drawing
 * @param {ChartKey} key
 * @param {string[]} notes below the key
 */
function saveSvg(name, title, drawing, key, notes = []) {
  const { x, y, width: drawn, height } = drawing.viewBox.baseVal, lines = notes.flatMap(note => wrapped(note, 11, false, drawn - 12)).filter(Boolean);
  const width = Math.max(drawn, 12 + widthOf(title, 12, true)), keyEnd = paintKey(new SvgPen(0, 0), key, width), titleHeight = keyEnd + 15 * lines.length;
  const copy = /** @type {SVGSVGElement} */ (drawing.cloneNode(true)), pen = new SvgPen(width, height + titleHeight);
  colour = lead.colours;
  pen.fill(box(0, 0, width, height + titleHeight), colour.panel);
  pen.text(title, 6, 12, 12, colour.text, true);
  paintKey(pen, key, width);
  lines.forEach((text, i) => pen.text(text, 6, keyEnd + 4 + 15 * i, 11, colour.secondary));
  const group = document.createElementNS(pen.root.namespaceURI, 'g');
  group.setAttribute('transform', `translate(${-x} ${titleHeight - y})`);
  group.append(...copy.childNodes);
  pen.root.append(group);
  pen.root.removeAttribute('aria-hidden');
  for (const [attribute, value] of Object.entries({ width, height: height + titleHeight, 'font-family': font })) pen.root.setAttribute(attribute, String(value));
  setText($('done'), '');
  saveText(`${name}.svg`, new XMLSerializer().serializeToString(pen.root), 'image/svg+xml');
}

/** @type {(entries: Iterable<Element>) => ChartKey} from the entries of a key on the page */
const legendKey = entries => [...entries].map(entry => [entry.lastChild?.textContent ?? '', (pen, x, y) => {
  const copy = /** @type {Element} */ (entry.firstChild?.cloneNode(true));
  copy.setAttribute('x', String(x));
  copy.setAttribute('y', String(y - 7));
  pen.root.append(copy);
}]);
/** Computing, sending and waiting. */
function stateKey() {
  colour = lead.colours;
  return legendKey(lead.stage.stateKey.map(item => lead.scenes.keyElement(item)));
}
/** @type {(title: string) => string} */
const simulatedTitle = title => `${title} (${say.simulated})`;
/** What the drawn runs are. */
const runNotes = () => shell.slots.map(({ run }, i) => (shell.slots.length > 1 ? `${'AB'[i]}: ` : '') + run.settings);

/** Saves the chart on screen. */
function saveChart() {
  const id = chartTabs.shown, pane = $(`${id}-pane`), chart = /** @type {SVGSVGElement} */ (pane.querySelector('.chart svg'));
  const title = pane.querySelector('h2')?.textContent ?? '', showsRecorded = $('recorded').getAttribute('aria-pressed') === 'true';
  const curve = id === 'curve' ? curveView.data : id === 'learning' && title.startsWith(`${priceView.chart?.title},`) && priceView.chart;
  if (curve) saveSvg('curve', title, chart, [], [curve.answer ?? '', curve.settings, (showsRecorded && curve.recorded?.note) || curve.note]);
  else saveSvg(id, simulatedTitle(title), chart, [], [pane.querySelector('.foot')?.textContent ?? '', ...runNotes()]);
}

/** @param {'epochs' | 'nodes'} table */
function saveCsv(table) {
  const lines = shell.slots.flatMap(({ run }, i) => run[table].slice(1).map(row => `${'AB'[i]},${row}`));
  saveText(`${table}.csv`, [`scenario,${shell.slots[0].run[table][0]}`, ...lines, ''].join('\r\n'), 'text/csv');
}

/**
 * Windows programs also write UTF-16 and Windows-1252.
 * @param {File} file
 * @returns {Promise<string>}
 */
async function readScenarioFile(file) {
  if (file.size > 1 << 20) throw new Error(fill(say['too-large'], file.name));
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = bytes[0] === 0xFF || bytes[1] === 0 ? 'utf-16le' : bytes[0] === 0xFE || bytes[0] === 0 ? 'utf-16be' : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('windows-1252').decode(bytes);
  }
}

/** @param {Lab} lab */
function connectFiles(lab) {
  const picker = /** @type {HTMLInputElement} */ ($('file'));
  /** @param {File | undefined} file */
  const open = file => file && readScenarioFile(file).then(
    scenario => lab.open(scenario, fill(say['not-opened'], file.name)), error => shell.showError(error.message));
  $('open').onclick = () => picker.click();
  picker.onchange = () => { open(picker.files?.[0]); picker.value = ''; };
  addEventListener('dragover', event => event.preventDefault());
  addEventListener('drop', event => { event.preventDefault(); open(event.dataTransfer?.files[0]); });
  $('save').onclick = async () => {
    const { scenario } = lab.edited, { name } = scenario, file = await shell.engine.ask({ op: 'file', ...setupOf(scenario) });
    saveText(`${name.replace(/[^\w-]+/g, '-') || 'scenario'}.json`, file, 'application/json');
  };
  $('copy-link').hidden = !location.protocol.startsWith('http');
  $('no-link').hidden = !$('copy-link').hidden;
  $('copy-link').onclick = async () => {
    const { link } = lab, copied = await navigator.clipboard?.writeText(link).then(() => true, () => false);
    setText($('done'), copied ? say.copied : link);
  };
  $('svg-animation').onclick = () => {
    const stage = stages[lab.editedIndex];
    saveSvg('animation', simulatedTitle(stage.card.querySelector('h2')?.textContent ?? ''), stage.print()[1].root, legendKey(stage.card.querySelectorAll('.legend > span')), [runNotes()[lab.editedIndex]]);
  };
  $('svg-timeline').onclick = () => {
    const width = 900, pen = new SvgPen(width, timelineHeight());
    paintTimeline(pen, index, width);
    saveSvg('timeline', simulatedTitle(say.timeline), pen.root, stateKey(), runNotes());
  };
  $('svg-schedule').onclick = () => {
    if ($('details').hidden) $('show-details').click();
    const drawing = /** @type {SVGSVGElement | null} */ ($('schedule').querySelector('.drawing svg'));
    if (drawing && !$('schedule').hidden) saveSvg('schedule', simulatedTitle(say.schedule), drawing, legendKey($('schedule').querySelectorAll('.legend > span')), runNotes());
    else setText($('done'), say['no-schedule']);
  };
  $('svg-chart').onclick = saveChart;
  $('svg-panel').onclick = () => {
    const drawing = /** @type {SVGSVGElement} */ ($('panel').querySelector('.drawing svg'));
    saveSvg('workers', simulatedTitle($('headline').textContent ?? ''), drawing, [], runNotes());
  };
  $('csv-epochs').onclick = () => saveCsv('epochs');
  $('csv-nodes').onclick = () => saveCsv('nodes');
}
