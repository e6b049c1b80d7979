// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// The recorded runs of the page. Nothing here knows an architecture: places, words and rounds come
// from the program that wrote the page (views/portable/page/page_rounds.h); the player moves and draws them.

const $ = id => /** @type {HTMLElement} */ (document.getElementById(id));
const clamp = (value, low, high) => Math.min(high, Math.max(low, value));
const fill = (text, ...values) => text.replace(/%(\d)/g, (_, i) => values[i - 1]);
/** Numbers as the window writes them: with a point or a comma, and of things. */
const decimal = number => String(number).replace('.', page.text.decimal);
const counted = number => String(number).replace(/\B(?=(\d{3})+$)/g, page.text.thousands);
const sumOf = list => list.reduce((sum, one) => sum + one, 0);
const WAIT = 0, COMPUTE = 1, SEND = 2, UPDATE = 3;

/** Index of the last element of an ascending list whose `time` is not after t, or -1. */
function lastBefore(list, t, time) {
  let low = 0, high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (time(list[middle]) <= t) low = middle + 1; else high = middle;
  }
  return low - 1;
}
const at = one => one.at;
/** The newest entry of a list at a time; before the first one, the first. */
const inForce = (list, t) => list[Math.max(0, lastBefore(list, t, at))];
const running = list => { let value = 0; return list.map(step => value += step); };

/** One run. Times are seconds of cluster time; those of a round count from its begin. */
class Run {
  constructor(data, place, scenes = new Scenes(data.scenes)) {
    Object.assign(this, data);
    this.place = page.lesson ? 0 : place; // among those side by side
    this.hue = page.hues[place];
    this.length *= this.unit;
    this.rounds = data.rounds.map(row => ({ row, number: row[0], begin: row[1] * this.unit, length: row[2] * this.unit, stragglers: row[4], diagrams: row[5], rows: row[6] }));
    this.marks = data.marks.map(([number, time, words]) => ({ number, at: time * this.unit, words }));
    this.learning = data.learning.filter(point => point[1] !== null).map(([time, value]) => [time * this.unit, value]);
    this.scenes = scenes;
    this.unpacked = new Map();
  }

  /** The index-th round that the page has: its scene, its clock, and the states by node. */
  roundAt(index) {
    if (!this.unpacked.has(index)) {
      if (this.unpacked.size > 30) this.unpacked.delete(this.unpacked.keys().next().value);
      this.unpacked.set(index, this.unpack(this.rounds[index], index));
    }
    return this.unpacked.get(index);
  }

  unpack({ row, number, begin, length }, index) {
    const { times: gaps, uses, clock: [ends, milliseconds, folds], states, titles, sends, stops, opening, keys, cursor } = this.contents[row[3]];
    const seconds = units => units * this.unit, times = running(gaps).map(seconds), clockTimes = [0, ...running(ends).map(i => times[i])];
    return { run: this, index, number, begin, length, texts: row[7], keys, cursor, uses: unpackUses(uses, times), stops: running(stops).map(seconds), opening: seconds(opening),
      pieces: folds.map((fold, i) => ({ from: clockTimes[i], to: clockTimes[i + 1], seconds: milliseconds[i] / 1000, fold: fold > 0 })),
      states: states.map(([starts, values]) => running(starts).map((start, i) => ({ at: times[start], state: values[i] }))),
      heads: titles.map(([i, word]) => ({ at: times[i], text: this.scenes.word(word) })),
      sends: sends.map(([node, from, to]) => ({ node, from: times[from], to: times[to] })) };
  }

  /** Index of the kept round that goes on at a time, or is the last one before it. */
  indexAt(time) { return Math.max(0, lastBefore(this.rounds, time, round => round.begin)); }
  /** Index of the kept round that is nearest to a round's number. */
  nearest(number) {
    const before = Math.max(0, lastBefore(this.rounds, number, round => round.number)), after = Math.min(before + 1, this.rounds.length - 1);
    return this.rounds[after].number - number < number - this.rounds[before].number ? after : before;
  }
}

/** The pieces of the other runs' clocks during a round, in its time. */
function otherPieces(round) {
  const pieces = [];
  for (const run of runs.filter(other => other !== round.run))
    for (let i = run.indexAt(round.begin); i < run.rounds.length && run.rounds[i].begin < round.begin + round.length; ++i) {
      const shift = run.rounds[i].begin - round.begin;
      pieces.push(...run.roundAt(i).pieces.map(piece => ({ ...piece, from: piece.from + shift, to: piece.to + shift })));
    }
  return pieces;
}
const clockOf = round => round.clock ??= new Clock(sharedPieces(round.pieces, otherPieces(round)));

const sharedScenes = page.scenes ? new Scenes(page.scenes) : undefined;
const say = page.text, recorded = page.runs.map((data, place) => new Run(data, place, sharedScenes));
/** Those on screen: side by side, or in a lesson one after the other. */
let runs = page.lesson ? recorded.slice(0, 1) : recorded;
/** The run that takes longest: playback goes through its rounds, and others follow its time. */
let lead = runs.reduce((longest, run) => run.length > longest.length ? run : longest);
