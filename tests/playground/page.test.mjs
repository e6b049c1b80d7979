// SPDX-License-Identifier: GPL-3.0-or-later
// The playground as a user operates it.
import assert from 'node:assert/strict';
import { Buffer } from 'node:buffer';
import { statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, afterEach, before, test } from 'node:test';
import { Tab, cli, launch, pageFile, scratch } from './browser.mjs';

let browser, tab;
before(async () => { browser = await launch(); });
afterEach(async () => {
  assert.deepEqual(tab.problems, []);
  await tab.page.close();
});
after(() => browser.close());

const savedScenario = async name => JSON.parse(await tab.download('#save', name));
async function openFile(name, content) {
  writeFileSync(join(scratch, name), content);
  await (await tab.page.$('#file')).uploadFile(join(scratch, name));
}

test('trains, cancels, and exports what it shows', async () => {
  assert.ok(statSync(pageFile).size < 5e6);
  tab = await Tab.open(browser);
  assert.equal(await tab.text('.stamp'), 'simulated');
  await tab.setField('epochs=1500');
  await tab.waitForText('#calculation', 'of 75,000 steps');
  await tab.page.click('#train');
  await tab.page.waitForSelector('#progress[value]');
  await tab.page.click('#train');
  await tab.page.waitForSelector('#progress[hidden]');
  assert.doesNotMatch(await tab.text('#summary'), /Test accuracy/);
  await tab.setField('epochs=5');
  await tab.waitForText('#calculation', 'all 250 steps');
  await tab.page.click('#train');
  await tab.waitForText('#summary', 'Test accuracy: 7');
  const rows = (await tab.download('#csv-epochs', 'epochs.csv')).trim().split('\r\n').map(line => line.split(','));
  const native = JSON.parse(cli('simulate', 'first-run', '--set', 'epochs=5', '--json'));
  assert.deepEqual(rows.slice(1).map(row => +row[rows[0].indexOf('epoch_s')]), native.epoch_s);
  for (const [button, name] of [['#svg-animation', 'animation'], ['#svg-timeline', 'timeline'], ['#svg-chart', 'learning']]) {
    const shapes = await tab.page.evaluate(text => new globalThis.DOMParser().parseFromString(text, 'image/svg+xml').querySelectorAll('svg path').length,
      await tab.download(button, `${name}.svg`));
    assert.ok(shapes > 5, name);
  }
});

test('shows and exports the schedule of a pipeline', async () => {
  tab = await Tab.open(browser);
  await tab.page.waitForSelector('#schedule[hidden]');
  await tab.page.click('#show-details');
  await tab.choose('#control-architecture', 'Pipeline');
  await tab.waitForText('#schedule', '1F1B');
  await tab.setField('schedule=gpipe');
  await tab.waitForText('#memory-over-time', 'GPipe');
  assert.match(await tab.download('#svg-schedule', 'schedule.svg'), /GPipe: .* idle/);
});

test('ranks the layouts of a transformer like the command line, and animates the chosen one', async () => {
  tab = await Tab.open(browser);
  await tab.page.waitForSelector('#layouts[hidden]');
  await openFile('llama.json', cli('scenario', 'show', 'llama-3-8b'));
  await tab.waitForText('#layouts-answer', 'Llama 3 8B fits on 64');
  assert.match(await tab.text('#layouts-rows button'), /no sharding.*too big/);
  const best = JSON.parse(cli('layouts', 'llama-3-8b', '--json')).rows[0];
  assert.ok((await tab.text('#layouts-rows button:nth-child(2)')).includes(`MFU ${Math.round(100 * best.mfu)}`));
  await tab.page.click('#layouts-rows button:nth-child(3)');
  await tab.page.waitForSelector('#layouts-rows button:nth-child(3)[aria-pressed="true"]');
  assert.equal((await savedScenario('llama-3-8b.json')).architecture.kind, 'tensor');
  assert.equal(await tab.text('#error'), '');
});

test('compares two scenarios and keeps both in the link', async () => {
  tab = await Tab.open(browser);
  await tab.choose('#control-stragglers', '× 2');
  await tab.waitForText('#headline', '2.34 s');
  await tab.page.click('#compare');
  await tab.choose('#control-architecture', 'solo');
  await tab.waitForText('#summary p:last-child', 'are skipped');
  await tab.waitForText('#panel', 'Contributions');
  await tab.waitForText('#stages', 'B: Eager solo');
  assert.match(await tab.download('#svg-timeline', 'timeline.svg'), /A: Ring.*B: Eager solo/s);
  await tab.page.click('#edit-a');
  await tab.setField('epochs=19');
  await tab.page.waitForSelector('#to-pair:not([hidden])');
  await tab.page.click('#edit-b');
  await tab.page.focus('#control-workers');
  await tab.page.keyboard.press('ArrowRight');
  await tab.page.waitForFunction(() => decodeURIComponent(globalThis.location.hash).includes('"workers":5'));
  await tab.reloadedBy(() => tab.choose('#languages', 'Deutsch'));
  assert.equal(await tab.text('.stamp'), 'simuliert');
  assert.equal((await tab.page.$$('.stage')).length, 2);
  const { architecture, cluster } = await savedScenario('first-run.json');
  assert.deepEqual([architecture.kind, cluster.workers, cluster.stragglers[0].factor], ['eager-solo', 5, 2]);
  await tab.waitForText('#headline', 'so schnell wie A: Ring, 4 Worker, 19 Epochen (2,');
});

test('Compare shows the pair of the headline until A is edited', async () => {
  const sides = () => tab.page.$$eval('.stage h2', titles => titles.map(title => title.textContent).join(' | '));
  const showsPair = async (headline, names) => {
    await tab.waitForText('#headline', headline);
    assert.match(await sides(), names);
    assert.equal(await tab.page.$eval('#to-pair', button => button.hidden), true);
  };
  tab = await Tab.open(browser);
  await tab.choose('#control-architecture', 'Local');
  await tab.waitForText('#headline', 'as fast as Ring (1.35 s)');
  const alone = await tab.text('#headline');
  await tab.page.click('#compare');
  await tab.page.waitForSelector('#compare[aria-pressed=true]');
  await tab.waitForText('#summary', 'B: ');
  await showsPair(alone, /^A: Ring.*B: Local/);
  await tab.choose('#control-architecture', 'Parameter server');
  await showsPair('2.66 s per epoch: 2.0× as long as Ring (1.35 s)', /^A: Ring.*B: .*erver/);
  await tab.page.click('#baseline');
  await tab.page.locator('#baselines button::-p-text(always Tree)').click();
  await showsPair(' Tree (', /^A: Tree/);
  await tab.reloadedBy(() => tab.page.reload());
  await showsPair(' Tree (', /^A: Tree.*B: .*erver/);

  await tab.page.click('#edit-a');
  await tab.choose('#control-architecture', 'Ring');
  await tab.waitForText('#headline', 'as A: Ring');
  await tab.page.click('#to-pair');
  await showsPair(' Tree (', /^A: Tree/);
  await tab.page.click('#edit-a');
  await tab.page.click('#compare');
  await tab.page.waitForSelector('#compare[aria-pressed=false]');
  await tab.waitForText('#headline', '2.66 s per epoch');
});

test('exchanges scenario files with the desktop program', async () => {
  tab = await Tab.open(browser);
  const text = cli('scenario', 'show', 'two-racks', '--set', 'name=<b>größe</b>', '--set', 'notes=<img src=x> {{train}}');
  await openFile('notepad.json', Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le'));
  await tab.waitForText('#notes', '<img src=x> {{train}}');
  writeFileSync(join(scratch, 'back.json'), await tab.download('#save', '-b-gr-e-b-.json'));
  assert.equal(cli('scenario', 'show', 'back.json'), text);
});

test('explains broken and oversized scenarios and keeps the current one', async () => {
  tab = await Tab.open(browser, 'scenario=%7B%22cluster');
  assert.match(await tab.text('#error'), /^The scenario in this link cannot be shown/);
  for (const [content, message] of [['{"ringside": 1, "cluster": {"workerz": 4}}', 'workerz'], ['not json', 'broken.json was not opened'],
    [cli('scenario', 'show', 'first-run', '--set', 'workers=100'), 'at most 64 workers'], [cli('scenario', 'show', 'fashion-full'), 'fashion-mini'],
    [' '.repeat(2 << 20), 'too large'], ['['.repeat(100000), 'broken.json was not opened'], [cli('scenario', 'show', 'mpt-7b'), 'messages']]) {
    await openFile('broken.json', content);
    await tab.waitForText('#error', message);
  }
  await tab.setField('epochs=10000');
  await tab.waitForText('#calculation', '500,000');
  await tab.page.click('#train');
  await tab.waitForText('#error', 'can record only');
  assert.equal((await savedScenario('first-run.json')).cluster.workers, 4);
});

test('fits a phone', async () => {
  for (const hash of ['lang=de&compare=two-racks', 'lang=de&lesson=one-server']) {
    await tab?.page.close().catch(() => {});
    tab = await Tab.open(browser, hash, { width: 390, height: 844 });
    assert.ok(await tab.page.evaluate(() => globalThis.document.documentElement.scrollWidth <= globalThis.innerWidth), hash);
    assert.equal(await tab.text('#error'), '');
  }
});

test('a lesson survives reloads and its hand-in gets full marks', async () => {
  tab = await Tab.open(browser, 'lesson=mlp-to-resnet');
  const next = () => tab.page.click('#words .first');
  await tab.page.type('#student-id', 's4711');
  await tab.reloadedBy(() => tab.page.keyboard.press('Tab'));
  await next();
  await tab.page.click('#words .option:nth-child(2)');
  await next();
  await tab.reloadedBy(() => tab.page.evaluate(() => { globalThis.location.reload(); }));
  assert.match(await tab.text('#words h2'), /You predicted 1\.9.s; the actual time was 1\.9.s/);
  while (!await tab.page.$('#words .fields select')) await next();
  await tab.choose('#words .fields select', '96');
  await tab.waitForText('#words .told[role]', '357 ms');
  await next();
  // Ring allreduce of 102 MB among 8 workers at 9.41 Gbit/s, after 2.759 ms of compute per sample.
  const batch = +/128 to (\d+)/.exec(await tab.text('#words h2'))[1];
  assert.notEqual(batch, 32);
  await tab.page.type('#words .number input', (batch * 2.759e-3 + 1.75 * 102.2e6 * 8 / 9.41e9).toFixed(3));
  await next();
  await tab.reloadedBy(() => tab.page.evaluate(() => { globalThis.location.reload(); }));
  assert.equal(await tab.text('#words .told'), 'Correct.');
  writeFileSync(join(scratch, 's4711.answers'), await tab.download('#words h3 ~ .on button', 's4711.answers'));
  const [header, row] = cli('lesson', 'grade', 's4711.answers').trim().split(/\r?\n/).map(line => line.split(','));
  const cell = name => row[header.indexOf(name)];
  assert.deepEqual(['student', 'points', 'of'].map(cell), ['s4711', '3', '3']);
  // A mistyped ID reopens the question, and its correction restores the answer.
  const listed = () => tab.text('#contents tbody td:last-child'), answer = await listed();
  await tab.page.$eval('#student-id', field => { field.focus(); field.select(); });
  await tab.page.keyboard.type('s4712');
  await tab.reloadedBy(() => tab.page.keyboard.press('Tab'));
  assert.equal(await listed(), 'answer again');
  await tab.page.$eval('#student-id', field => { field.focus(); field.select(); });
  await tab.page.keyboard.type('s4711');
  await tab.reloadedBy(() => tab.page.keyboard.press('Tab'));
  assert.equal(await listed(), answer);
  await tab.reloadedBy(() => tab.page.click('#explore'));
  await tab.waitForText('#calculation', 'timing study');
});
