// SPDX-License-Identifier: GPL-3.0-or-later
// The playground's first screen, with a real pointer: the class tutorial, prepared questions, links and a phone.
/* global document, getComputedStyle, innerHeight, scrollTo, location */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { after, afterEach, before, beforeEach, test } from 'node:test';
import { Tab, launch, pageFile, scratch } from './browser.mjs';

const laptop = { width: 1366, height: 768 }, phone = { width: 390, height: 844, hasTouch: true, isMobile: true };
let application, browser, tab;
before(async () => { application = await launch(); });
// Each test has its own storage, since a lesson resumes at its saved page.
beforeEach(async () => { browser = await application.createBrowserContext(); });
afterEach(async () => {
  assert.deepEqual(tab.problems, []);
  await browser.close();
});
after(() => application.close());

const label = selector => tab.page.$eval(selector, element => element.getAttribute('aria-label'));
const triedRows = () => tab.page.$$eval('#tried-rows button', rows => rows.map(row => row.textContent));
/** Those of the elements that are hidden, or not wholly inside the window. */
const outOfView = (...selectors) => tab.page.evaluate(all => all.filter(selector => {
  const { top, bottom, height } = document.querySelector(selector).getBoundingClientRect();
  return !height || top < 0 || bottom > innerHeight;
}), selectors);

/** Opens a list with the mouse, and picks an entry by its first letters. */
async function pick(selector, text) {
  await tab.page.click(selector);
  const steps = await tab.page.$eval(selector, (list, start) => [...list.options].findIndex(option => option.text.startsWith(start)) - list.selectedIndex, text);
  for (let step = 0; step < Math.abs(steps); ++step) await tab.page.keyboard.press(steps > 0 ? 'ArrowDown' : 'ArrowUp');
  const before = await tab.page.evaluate(() => location.hash);
  await tab.page.keyboard.press('Enter');
  await tab.page.waitForFunction(hash => location.hash !== hash, {}, before);
}

async function drag(selector, to) {
  await (await tab.page.$(selector)).scrollIntoView();
  const { x, y, width, height } = await (await tab.page.$(selector)).boundingBox(), thumb = 16;
  const [from, last] = await tab.page.$eval(selector, slider => [+slider.value, +slider.max]), place = value => x + thumb / 2 + value / last * (width - thumb);
  await tab.page.mouse.move(place(from), y + height / 2);
  await tab.page.mouse.down();
  await tab.page.mouse.move(place(to), y + height / 2, { steps: 8 });
  await tab.page.mouse.up();
}

/** A click or a tap on what is at the element's place, after scrolling there. */
const press = selector => (tab.page.viewport().hasTouch ? tab.page.tap(selector) : tab.page.click(selector));

for (const screen of [laptop, phone]) test(`the class tutorial answers its five questions, ${screen.width} pixels wide`, async () => {
  tab = await Tab.open(browser, '', screen);
  await tab.waitForText('#headline', '1.35 s per epoch');
  assert.deepEqual(await outOfView('#intro', '#suggestion', '#to-lessons'), []);
  const answered = async (headline, verdict) => {
    await tab.waitForText('#headline', headline);
    await tab.waitForText('#summary', verdict);
    if (screen === laptop) return assert.deepEqual(await outOfView('#intro', '#settings', '#answer', '.stage', '#play', '#panel', '#charts'), []);
    assert.deepEqual(await outOfView('#headline'), []); // also at the controls
    await tab.page.evaluate(() => { scrollTo(0, 0); });
    await tab.page.waitForFunction(() => document.querySelector('.stage').getBoundingClientRect().bottom <= innerHeight);
  };
  await pick('#control-architecture', 'Param');
  await tab.waitForText('#headline', '2.66 s');
  await drag('#control-workers', 7);
  await answered('2.15 s per epoch: 1.2× as fast as with 4 workers (2.66 s)', 'with more traffic on the server');
  await tab.waitForText('#said', '2.15 s');
  assert.match(await label('#panel .drawing'), /The same samples, to scale: 2 steps against 1\. .*85\.9 ms/s);
  await press('#panel button');
  assert.match(await label('#panel .drawing'), /^Steps per epoch: 25 instead of 50\. Waited in 43\.\d s of training\. W0: 3\d\.\d s/);
  await press('#panel button');
  await pick('#control-architecture', 'Ring');
  await answered('721 ms per epoch: 3.0× as fast', 'carries 92.8 kB per step');
  await press('#back');
  await press('#on');
  await tab.waitForText('.stage h2', 'Step 1');
  await press('#show-why');
  await tab.waitForText('#calculation', '25 steps × (20 ms compute + 14 hops');
  await press('#show-why');
  await press('#curve-tab');
  assert.match(await label('#curve'), /Workers: 8/);
  await press('#epochs-tab');
  await pick('#control-stragglers', 'one straggler × 4');
  await answered('2.21 s per epoch: 3.1× as long as with no stragglers', 'Waiting for W3');
  await pick('#control-architecture', 'Eager');
  await answered('784 ms per epoch: 2.8× as fast as Ring (2.21 s)', 'are skipped');
  await tab.waitForText('#said', '784 ms');
  assert.match(await label('#panel .drawing'), /W0: 0\.8 s \(Ring, simulated: 30\.4 s\).*W3 \(straggler\)[^;]*; step \d+: (fresh|staleness \d|skipped)/s);
  assert.match(await label('#epochs'), /Ring: 2\.21 s each\. Eager solo: 784 ms each\./);
  await press('#tried-tab');
  assert.equal((await triedRows()).length, 6);
  assert.deepEqual(await outOfView('#tried-rows [aria-pressed=true]'), []);
  await press('#epochs-tab');
  await press('#baseline');
  await tab.page.locator('#baselines button::-p-text(always Ring)').click();
  await tab.page.waitForFunction(() => location.hash.includes('rival=ring'));
  await pick('#control-stragglers', 'widely varying');
  await answered('2.0× as fast as', 'are skipped');
  await tab.waitForText('#price', 'Comparing what they learn');
  assert.deepEqual(await outOfView('#price'), []);
  await tab.waitForText('#price', 'tuned rate 0.4');
  assert.match(await tab.text('#price'), /about 1\.[1-7]× as fast|in the time to reach/);
  await pick('#control-training', 'momentum');
  await tab.waitForText('#price', 'tuned rate 0.03 against 0.12');
  assert.match(await tab.text('#price'), /^Ends [345] percentage points lower, and takes/);
  await tab.waitForText('#price-method', 'three other seeds');
  await tab.page.evaluate(() => { scrollTo(0, 0); });
  await press('#price');
  assert.deepEqual(await outOfView('#learning'), []);
  assert.match(await tab.download('#svg-chart', 'curve.svg'), /Test accuracy.*by time.*points lower.*Ring/s);
  await press('#tried-tab');
  await press('#compare-two');
  await answered('2.0× as fast as Ring', 'A: ');
  if (screen === phone) return;
  await tab.page.click('#edit-a');
  await tab.setField('seed=2');
  await tab.waitForText('#headline', 'as A: Ring');
  await tab.setField('seed=1');
  await tab.page.click('#edit-b');
  await tab.choose('#control-training', 'plain SGD');
  await tab.waitForText('#headline', 'as A: Ring, momentum 0.9');
  await tab.choose('#control-preset', 'tree beat');
  await tab.page.waitForSelector('#compare[aria-pressed=false]');
  await tab.waitForText('#headline', 'Tree (');
});

test('a baseline has the current model, and another workload starts a new list', async () => {
  tab = await Tab.open(browser, '', laptop);
  await tab.choose('#control-architecture', 'Pipeline');
  await tab.waitForText('#headline', '4.02 s per epoch: 5 % more than Ring, 8 layers (3.83 s)');
  await tab.reloadedBy(() => tab.page.evaluate(() => { location.reload(); }));
  await tab.waitForText('#headline', 'than Ring, 8 layers (3.83 s)');
  await tab.waitForText('#price', 'Memory per worker');
  await tab.choose('#control-preset', 'Llama 3 8B fit');
  await tab.waitForText('#headline', 'tokens/s');
  await tab.page.waitForSelector('#layouts-rows [aria-pressed=true]');
  assert.equal((await triedRows()).length, 1);
});

test('a link from a website restores the screen, and a local file offers none', async () => {
  const server = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end(readFileSync(pageFile)));
  await new Promise(done => server.listen(0, '127.0.0.1', done));
  try {
    tab = await Tab.open(browser, '', laptop);
    assert.deepEqual(await outOfView('#copy-link'), ['#copy-link']);
    assert.ok(await tab.page.$('#copy-link[hidden] + #no-link:not([hidden])'));
    await tab.choose('#control-architecture', 'Parameter server');
    await tab.waitForText('#headline', '2.66 s');
    await tab.choose('#control-option', '2 servers');
    await tab.waitForText('#said', 'as with 1 server (2.66 s)');
    await tab.page.click('#show-why');
    await tab.page.click('#curve-tab');
    await tab.choose('#axis', 'Servers');
    await tab.waitForText('#curve', 'Servers: 2');
    await tab.page.waitForFunction(() => location.hash.includes('axis=architecture.servers'));
    const screen = async () => [await tab.text('#headline'), await tab.text('#calculation'), await label('#curve'), await triedRows(), await outOfView('#calculation')];
    const shown = await screen(), hash = await tab.page.evaluate(() => location.hash);
    assert.match(shown[2], /Servers: 2\./);
    await tab.page.goto(`http://127.0.0.1:${server.address().port}/${hash}`);
    await tab.waitForText('#said', 'as with 1 server');
    assert.deepEqual(await screen(), shown);
    assert.ok(await tab.page.$('#copy-link:not([hidden])'));
    assert.equal(tab.problems.splice(0).length, 1); // the page itself
  } finally {
    server.close();
    server.closeAllConnections();
  }
});

test('a prepared question has its conclusion, which follows the sliders', async () => {
  tab = await Tab.open(browser, '', laptop);
  await tab.choose('#control-preset', 'server catch up');
  await tab.waitForText('#conclusion', 'Gbit/s upwards, 1 server is at most 3');
  const answer = await tab.text('#conclusion');
  await drag('#control-bandwidth', 12);
  await tab.waitForText('#curve', 'Bandwidth: 10 Gbit/s');
  assert.match(await tab.download('#svg-chart', 'curve.svg'), /8 workers/s);
  await drag('#control-workers', 3);
  await tab.page.waitForFunction(before => /upwards/.test(document.getElementById('conclusion').textContent) && document.getElementById('conclusion').textContent !== before, answer);
  await tab.waitForText('#curve', 'Bandwidth: 10 Gbit/s');
  assert.ok(await tab.page.$('#curve .previous'), 'the curve from before the drag stays');
  await tab.waitForText('#panel', 'to scale');
  assert.match(await tab.download('#svg-panel', 'workers.svg'), /per epoch.*to scale.*computing.*sending.*waiting/s);
});

async function type(control, text) {
  await tab.page.$eval(`#value-${control}`, field => { field.focus(); field.select(); });
  await tab.page.keyboard.type(`${text}\n`);
}

test('a server that has overtaken the ring is named, with its speed-up', async () => {
  tab = await Tab.open(browser, '', laptop);
  await tab.choose('#control-preset', 'server catch up');
  await tab.waitForText('#conclusion', 'upwards');
  await tab.setField('workers=24');
  await tab.setField('latency=2ms');
  await tab.setField('bandwidth=10Gbit/s');
  await tab.waitForText('#conclusion', '210');
  await tab.waitForText('#curve', 'Bandwidth: 10 Gbit/s');
  assert.match(await tab.text('#conclusion'), /^1 server catches up from 210.Mbit.s upwards, and at 10.Gbit.s is 4\.3× as fast as Ring$/);
});

test('a file or a lesson replaces a prepared question', async () => {
  const visibleHeadline = () => tab.page.$eval('#answer', answer => answer.innerText);
  async function ask() {
    await tab.choose('#control-preset', 'server catch up');
    await tab.page.waitForFunction(() => document.querySelector('.asked') && location.hash.includes('question='));
  }
  tab = await Tab.open(browser, '', laptop);
  await tab.choose('#control-stragglers', '× 2');
  await tab.waitForText('#headline', 'no stragglers');
  writeFileSync(`${scratch}/slow.json`, await tab.download('#save', 'first-run.json'));
  await ask();
  await (await tab.page.$('#file')).uploadFile(`${scratch}/slow.json`);
  await tab.waitForText('#headline', 'no stragglers');
  await tab.page.waitForFunction(() => !location.hash.includes('question='));
  await tab.page.waitForSelector('#answer:not(.asked)');
  assert.match(await visibleHeadline(), /as long as with no stragglers/);

  await ask();
  await tab.page.click('#to-lessons');
  await tab.reloadedBy(() => tab.page.$$eval('#lessons li button', all => all.find(one => one.textContent === 'One slow worker').click()));
  await tab.page.evaluate(() => globalThis.ringside.turn(2));
  const pair = await tab.text('#words .pair b');
  await tab.reloadedBy(() => tab.page.click('#words .pair button'));
  await tab.waitForText('#said', 'per epoch');
  assert.doesNotMatch(await tab.page.evaluate(() => location.hash), /question=|tried=/);
  assert.equal(`With straggler × 2: ${await tab.text('#headline')}`.replace(/\s/g, ' '), pair.replace(/\s/g, ' '));
});

test('a link that is copied as the headline changes has the new scenario', async () => {
  tab = await Tab.open(browser, '', laptop);
  await tab.waitForText('#said', 'per epoch');
  await tab.page.evaluate(() => {
    const { navigator, MutationObserver } = globalThis, headline = document.getElementById('headline');
    Object.defineProperty(navigator, 'clipboard', { value: { writeText: async text => { globalThis.copied ??= [text, location.href]; } } });
    new MutationObserver(() => { if (headline.textContent.includes('2.66')) document.getElementById('copy-link').click(); }).observe(headline, { childList: true });
  });
  await tab.choose('#control-architecture', 'Parameter server');
  for (const link of await (await tab.page.waitForFunction(() => globalThis.copied)).jsonValue()) assert.match(decodeURIComponent(link), /"kind":"ps"/);
});

test('no chart is cut off in a low window', async () => {
  for (const [language, height] of [['en', 650], ['de', 650], ['de', 560]]) {
    tab = await Tab.open(browser, `lang=${language}`, { ...laptop, height });
    for (const change of ['architecture.kind=ps', 'workers=8', 'architecture.kind=ring']) await tab.setField(change);
    await tab.waitForText('#said', '721');
    await tab.waitForText('#epochs', '721');
    await tab.page.waitForFunction(() => {
      const bottom = selector => document.querySelector(selector).getBoundingClientRect().bottom;
      return bottom('#epochs svg') <= bottom('#epochs') && bottom('#epochs-pane .foot') <= bottom('#charts') && bottom('#charts') <= bottom('#screen') + 1;
    });
    if (height === 650) assert.deepEqual(await outOfView('#epochs'), []);
  }
});

test('on a phone, values and the question are whole', async () => {
  const cutValues = () => tab.page.$$eval('.value', all => all.filter(one => one.scrollWidth > one.clientWidth).map(one => one.value));
  for (const [language, width] of [['en', 390], ['de', 360]]) {
    tab = await Tab.open(browser, `lang=${language}`, { ...phone, width });
    assert.deepEqual(await cutValues(), []);
    await tab.page.select('#control-preset', '0');
    await tab.waitForText('#conclusion', 'bit/s');
    const question = await tab.page.$eval('#control-preset', list => list.selectedOptions[0].text);
    assert.ok((await tab.page.$eval('#answer', answer => answer.innerText)).includes(question));
    await tab.setField('bandwidth=123.5Mbit/s');
    await tab.page.waitForFunction(() => document.getElementById('value-bandwidth').value.startsWith('12'));
    assert.deepEqual(await cutValues(), []);
  }
});

test('too many workers are refused by their limit, and long times have no exponent', async () => {
  tab = await Tab.open(browser, '', laptop);
  for (const refused of [() => type('workers', '500'), () => tab.setField('workers=500')]) {
    await refused();
    await tab.page.waitForSelector('#error:not([hidden])');
    assert.match(await tab.text('#error'), /at most 64 workers/);
    await tab.setField('workers=16');
    await tab.page.waitForSelector('#error[hidden]');
  }
  await tab.choose('#control-preset', 'Ethernet or InfiniBand');
  await tab.setField('workers=16');
  await tab.setField('bandwidth=20Mbit/s');
  await tab.page.waitForFunction(() => /(1000|e\+03) h/.test(document.getElementById('curve').textContent));
  assert.doesNotMatch(await tab.text('#curve'), /e\+03/);
});

test('both sides of a comparison are named by what sets them apart', async () => {
  tab = await Tab.open(browser, '', laptop);
  await tab.waitForText('#headline', 'per epoch');
  await tab.setField('bandwidth=10Mbit/s');
  await tab.waitForText('#panel', 'Spent on transfers, per step');
  await press('#compare');
  await tab.page.waitForFunction(() => /A: [^:]*100.Mbit.*B: [^:]*10.Mbit/s.test(document.getElementById('stages').textContent));
});

test('in a window of 1366x650, the picture covers neither the answer nor its calculation', async () => {
  tab = await Tab.open(browser, '', { ...laptop, height: 650 });
  await tab.choose('#control-model', 'Llama 3 8B');
  await tab.waitForText('#headline', 'tokens/s');
  await press('#show-why');
  const [answerEnd, pictureTop] = await tab.page.evaluate(() => [
    document.getElementById('calculation').getBoundingClientRect().bottom, document.getElementById('show').getBoundingClientRect().top]);
  assert.ok(answerEnd <= pictureTop + 1, `${answerEnd} > ${pictureTop}`);
});

test('no setting and no button is ignored silently', async () => {
  tab = await Tab.open(browser, '', laptop);
  await tab.setField('servers=2');
  await tab.waitForText('#warnings', 'has no effect');
  await tab.choose('#control-compression', 'top-k');
  await tab.choose('#control-architecture', 'tree');
  await tab.page.$eval('#compare', button => button.click()); // while that change is simulated
  await tab.waitForText('#summary', 'B:');
  assert.match(await tab.text('#warnings'), /Compression/);
  await tab.setField('epochs=1');
  await tab.page.$eval('#train', button => button.click());
  await tab.waitForText('#summary p:last-child', 'Test accuracy');
  assert.deepEqual(await outOfView('#learning'), []);
});

test('on a phone, the answer and the whole picture come first, and a tap slows a worker down', async () => {
  tab = await Tab.open(browser, '', phone);
  await tab.waitForText('#said', '1.35 s');
  assert.deepEqual(await outOfView('#headline', '#suggestion', '.stage', '#play', '#settings'), ['#settings']);
  const { x, y } = await (await tab.page.$('.stage canvas')).boundingBox();
  await tab.page.touchscreen.tap(x + 42, y + 80); // the card of W0, in the table's first row
  await tab.waitForText('#headline', '2.34 s per epoch: 1.7× as long');
  await tab.waitForText('#said', '2.34 s');
  assert.match(await label('#panel .drawing'), /W0 \(straggler\): \d\.\d s.*\. W1: 2\d\.\d s/);
});

test('on a phone, an explanation stays in view with its picture', async () => {
  tab = await Tab.open(browser, '', phone);
  await tab.page.tap('#to-lessons');
  await tab.reloadedBy(() => tab.page.tap('#lessons li:nth-child(2) button'));
  await tab.page.type('#student-id', 's4711');
  await tab.reloadedBy(() => tab.page.tap('#words .first'));
  assert.equal(await tab.text('#acts [aria-current]'), 'Situation');
  await tab.page.tap('#words .first');
  assert.equal(await tab.text('#acts [aria-current]'), 'Question');
  await tab.page.tap('#words .on button:last-child');
  for (const clue of [1, 2]) {
    await tab.page.tap('#words .first');
    const explanation = `.clues li:nth-child(${clue}) p`;
    assert.deepEqual(await outOfView(explanation, '#lanes'), []);
    assert.ok(await tab.page.$eval(explanation, text => text.getBoundingClientRect().top >= document.getElementById('show').getBoundingClientRect().bottom));
  }
  assert.match(await label('#lanes'), /Old processor, New processor/);
});

test('a chosen lesson opens although the playground still updates its address', async () => {
  tab = await Tab.open(browser, '', laptop);
  await tab.reloadedBy(() => tab.page.evaluate(() => {
    document.querySelector('#lessons li:nth-child(2) button').click();
    document.getElementById('show-why').click(); // saves the address, as a late result does
  }));
  assert.match(await tab.page.evaluate(() => location.hash), /lesson=where-time-goes/);
  assert.ok(await tab.page.$('#student-id'));
});

test('a lesson of a chapter leads to its pair, and answers a wrong prediction', async () => {
  tab = await Tab.open(browser, '', laptop);
  await tab.page.click('#to-lessons');
  assert.equal(await tab.text('#lessons h3'), 'Data parallelism');
  assert.match(await tab.text('#lessons ol[start="7"] li:last-child'), /\(optional\)$/);
  await tab.reloadedBy(() => tab.page.click('#lessons li:nth-child(3) button'));
  await tab.page.click('#words .first');
  await tab.page.click('#words .option');
  await tab.page.click('#words .first');
  assert.match(await tab.text('#words'), /You may have assumed: Twice the workers, half the time/);
  const [, result] = /^With 8 workers: (.* % less than) with 4 workers/.exec((await tab.text('.pair b')).replace(/\s/g, ' '));
  await tab.reloadedBy(() => tab.page.click('.pair button'));
  await tab.waitForText('#headline', result);
});

test('a link keeps the fixed global batch, which adds no row to Tried', async () => {
  tab = await Tab.open(browser, '', laptop);
  await pick('#control-fixed-batch', 'fixed');
  await tab.page.waitForFunction(() => location.hash.includes('fixed=1'));
  await tab.reloadedBy(() => tab.page.evaluate(() => { location.reload(); }));
  await tab.page.waitForFunction(() => document.getElementById('control-fixed-batch').selectedIndex === 1);
  await drag('#control-workers', 1);
  await tab.waitForText('#said', 'as with 4 workers');
  assert.equal(await tab.page.$eval('#value-batch', field => field.value), '50');
  assert.equal((await triedRows()).length, 2);
});

test('a latency can be typed with its own unit, or without one', async () => {
  tab = await Tab.open(browser, 'axis=cluster.latency_s', laptop);
  for (const [typed, shown] of [['200 µs', '200 µs'], ['300', '300 µs']]) {
    await tab.page.click('#value-latency', { count: 3 });
    await tab.page.keyboard.type(`${typed}\n`);
    await tab.waitForText('#curve', `Latency: ${shown}`);
  }
});

test('an incomplete file says so', async () => {
  tab = await Tab.open(browser);
  writeFileSync(`${scratch}/cut.html`, readFileSync(pageFile).subarray(0, -200000));
  await tab.page.goto(`file://${scratch}/cut.html`);
  await tab.page.waitForSelector('#incomplete:not([hidden])');
  assert.deepEqual(await outOfView('#incomplete', '#old-browser'), ['#old-browser']);
});

test('no list cuts off its entry at 1280 pixels', async () => {
  tab = await Tab.open(browser);
  await tab.waitForText('#headline', '1.35 s per epoch');
  await pick('#control-architecture', 'Eager');
  const cut = await tab.page.$$eval('#lists select', lists => lists.filter(list => {
    const pen = Object.assign(document.createElement('canvas').getContext('2d'), { font: getComputedStyle(list).font }), arrow = 24;
    return list.offsetParent && pen.measureText(list.selectedOptions[0]?.text ?? '').width + arrow > list.clientWidth;
  }).map(list => list.id));
  assert.deepEqual(cut, []);
});

test('a technique that does not win offers a setup in which it does', async () => {
  tab = await Tab.open(browser, '', laptop);
  await tab.waitForText('#headline', '1.35 s per epoch');
  await pick('#control-architecture', 'Recursive');
  await tab.waitForText('#summary', 'Try a latency of 5 ms with 8 workers for a clear win.');
  await tab.page.click('#offer');
  await tab.waitForText('#headline', '1.19 s per epoch: 2.0× as fast as Ring');
  await tab.waitForText('#summary', '3 hops instead of 14');
});

test('recorded points are labelled, and appear only on the curves that they were measured for', async () => {
  tab = await Tab.open(browser, '', laptop);
  await tab.page.locator('#curve-tab').click();
  await tab.page.waitForSelector('#recorded:not([hidden])');
  const marks = () => tab.page.$$eval('#curve svg path', paths => paths.length), before = await marks();
  await tab.page.click('#recorded');
  await tab.waitForText('#curve-note', 'Recorded on another computer');
  assert.equal(await marks(), before + 12);
  await pick('#control-stragglers', 'one straggler × 4');
  await tab.page.waitForSelector('#recorded[hidden]');
  assert.doesNotMatch(await tab.page.$eval('#curve-note', note => note.textContent), /Recorded/);
});
