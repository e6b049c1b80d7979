// SPDX-License-Identifier: GPL-3.0-or-later
// The WebAssembly engine against the native programs.
import assert from 'node:assert/strict';
import { Buffer } from 'node:buffer';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { inflateSync } from 'node:zlib';
import { Tab, cli, launch, scratch } from './browser.mjs';

let browser;
const tabs = {};
before(async () => {
  browser = await launch();
  for (const language of ['en', 'de']) tabs[language] = await Tab.open(browser, `lang=${language}`);
});
after(() => browser.close());

test('the answers that the page starts with are those of its engine', async () => {
  for (const [language, tab] of Object.entries(tabs))
    assert.deepEqual(JSON.parse(JSON.stringify(JSON.parse(await tab.text('#start'))[language])), {
      frame: await tab.ask({ op: 'frame' }), scenario: await tab.ask({ op: 'edit', scenario: 'first-run' }),
      run: await tab.ask({ op: 'run', scenario: 'first-run', effort: 'quick' }) });
});

/** The data block of an exported page. */
function exportedData(file) {
  const packed = /id="ringside-rounds">([^<]*)/.exec(readFileSync(join(scratch, file), 'utf8'))[1];
  return JSON.parse(inflateSync(Buffer.from(packed, 'base64')), (key, value) => (Object.is(value, -0) ? 0 : value));
}

/** Arithmetic on weights rounds differently, and the rest describes the machine. */
const withoutWeights = result => JSON.parse(JSON.stringify(result, (key, value) =>
  (/loss|accuracy|spread|norm|drift|sha256|wall_s|maths_variant|^model$/.test(key) ? undefined : value)));

/** The first rounds, with the shapes and texts themselves in place of their numbers. */
function spelledOut({ rounds, contents, scenes: { shapes, words, polygons, groups, items } }, count) {
  const running = list => { let sum = 0; return list.map(step => sum += step); }, columns = shapes.map(running), text = 13, outline = 23, polygon = 6;
  const shape = number => {
    const values = columns.map(column => column[number]), [kind, ink] = values;
    return { kind, ink, text: words[values[text]], near: [...values.slice(2, text), ...values.slice(text + 1, outline), ...kind === polygon ? polygons[values[outline]].flat() : []] };
  };
  // A pipeline names its waits by the answer's main reason, which the playground knows only with a baseline.
  const isCompared = one => !['bubble', 'idle'].includes(one.text);
  const item = number => ({ description: words[items[number][1]], shapes: running(groups[items[number][0]].flat()).map(shape).filter(isCompared) });
  return rounds.slice(0, count).map(([step, begin, length, content, stragglers, diagrams]) => {
    const { uses: [shown, ...times], titles, keys, ...rest } = contents[content];
    return { step, begin, length, stragglers, diagrams, ...rest, shown: running(shown).map(item), uses: times,
      titles: titles.map(([time, word]) => [time, words[word]]), keys: keys.map(key => key.map(item)) };
  });
}

/** The builds' maths libraries differ in the last bit, so a rounded coordinate may differ by 1, and a heading by a full turn. */
function withCoordinatesOf(own, other) {
  if (typeof own !== 'object' || !own || !other) return own;
  if (own.near) return { ...own, near: own.near.map((value, i) => [1, 360].includes(Math.abs(value - other.near[i])) ? other.near[i] : value) };
  return Array.isArray(own) ? own.map((part, i) => withCoordinatesOf(part, other[i]))
    : Object.fromEntries(Object.entries(own).map(([key, part]) => [key, withCoordinatesOf(part, other[key])]));
}

async function compareWithNative(name, file, language) {
  writeFileSync(join(scratch, `${name}.json`), file);
  const native = JSON.parse(cli('simulate', `${name}.json`, '--train', '--json', '--record', `${name}.ringside`));
  const { result, page } = await tabs[language].ask({ op: 'run', scenario: file, effort: 'train', compared: true });
  assert.deepEqual(withoutWeights(result), withoutWeights(native), name);
  assert.ok(Math.abs(result.evaluations.at(-1).test_loss / native.evaluations.at(-1).test_loss - 1) < 0.01, name);
  const count = Math.min(10, page.rounds.length);
  cli('export', `${name}.ringside`, '--what', 'page', '--rounds', `1..${count}`, '--lang', language, '--to', `${name}.html`);
  const exported = exportedData(`${name}.html`).runs[0];
  const expected = spelledOut(exported, count);
  assert.deepEqual(withCoordinatesOf(spelledOut(page, count), expected), expected, name);
  assert.deepEqual(page.stage.layouts, exported.stage.layouts, name);
  for (const key of ['epochs', 'marks', 'name']) assert.deepEqual(page[key], exported[key], `${name}: ${key}`);
}

async function edited(scenario, ...changes) {
  let answer = { link: scenario };
  for (const change of changes) answer = await tabs.en.ask({ op: 'edit', scenario: answer.link, ...change });
  return { ...answer, file: await tabs.en.ask({ op: 'file', scenario: answer.link }) };
}

test('every architecture has the native times and animation', async () => {
  const { controls } = await edited('first-run', {}), { options } = controls.find(control => control.id === 'architecture');
  assert.equal(options.length, JSON.parse(cli('catalog', '--json')).length);
  for (const index of options.keys()) {
    // The deep ReLU model of a split would amplify the builds' rounding differences.
    const { file } = await edited('first-run', { control: 'architecture', index }, { control: 'stragglers', index: 3 }, { set: 'epochs=2' },
      { set: 'model.activation=tanh' });
    await compareWithNative(`architecture-${index}`, file, index % 2 ? 'de' : 'en');
  }
});

test('racks, compression, random times and faults equal the native ones', async () => {
  for (const name of ['two-racks', 'top-k', 'video-like', 'fully-sharded', 'first-layers-first', 'spiral', '3d-parallel', 'zero-adam'])
    await compareWithNative(name, (await edited(name, { set: 'steps=12' })).file, 'en');
  const faults = 'faults=[{"at":{"step":2},"node":"worker-1","action":"kill"},{"at":{"step":6},"node":"worker-1","action":"restart"}]';
  const { file } = await edited('first-run', ...['architecture.kind=eager-majority', 'on_death=continue', 'steps=20', 'jitter_s=0.001', faults].map(set => ({ set })));
  await compareWithNative('faults', file, 'de');
});

test('a lesson has the text, checksum and experiment results of its exported page', async () => {
  for (const [name, language] of [['one-server', 'de'], ['mlp-to-resnet', 'en']]) {
    cli('lesson', 'page', name, '--lang', language, '--to', 'lesson.html');
    const exported = exportedData('lesson.html').lesson, { lesson } = await tabs[language].ask({ op: 'lesson', name, student: '' });
    // Only the playground has links, and only the exported page has the results of all tries.
    const shared = part => JSON.parse(JSON.stringify(part, (key, value) => (key === 'link' || (key === 'tries' && Array.isArray(value)) ? [] : value)));
    const acts = ({ variants }) => shared(variants[0].acts);
    assert.equal(lesson.sha256, exported.sha256);
    assert.deepEqual(acts(lesson), acts(exported));
    for (const [act, { tries }] of Object.entries(exported.variants[0].acts).filter(([, part]) => part.tries))
      for (const number of [0, tries.tries.length - 1]) {
        const live = (await tabs[language].ask({ op: 'try', act, number })).try;
        assert.deepEqual(shared(live.slice(1)), shared(tries.tries[number].slice(1)), `${name} ${act} ${number}`);
      }
  }
});

test('every lesson and its experiments run', async () => {
  const { lessons } = await tabs.en.ask({ op: 'frame' });
  assert.ok(lessons.length >= 17);
  for (const { name } of lessons) {
    const { lesson, runs } = await tabs.en.ask({ op: 'lesson', name, student: 's123' });
    assert.ok(runs.length > 0, name);
    for (const [act, { tries }] of Object.entries(lesson.variants[0].acts)) {
      if (!tries) continue;
      const number = tries.controls.reduce((place, { words, start }) => place * words.length + start, 0);
      const [, value] = (await tabs.en.ask({ op: 'try', act, number })).try;
      // Null means that the run never reaches the accuracy.
      assert.ok(value === null || (Number.isFinite(value) && value >= 0), `${name}: ${value}`);
    }
  }
  assert.deepEqual([...tabs.en.problems, ...tabs.de.problems], []);
});
