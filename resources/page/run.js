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
const WAIT = 0, COMPUTE = 1, SEND = 2, UPDATE = 3, FINISHED = 4;
const SQUARE = 1, TRIANGLE = 2; // the marks of weights and of control messages
const CONTROL = 4, SUM = 16; // flags of a message
const COMMUNICATES = 1, CULPRIT = 2; // flags of a card
const DEAD = 5; // an activity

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
  constructor(data, place) {
    Object.assign(this, data);
    this.place = page.lesson ? 0 : place; // among those side by side
    this.hue = page.hues[place];
    this.length *= this.unit;
    this.rounds = data.rounds.map(row => ({ row, number: row[0], begin: row[1] * this.unit, length: row[2] * this.unit, stragglers: row[12], diagrams: row[13] }));
    this.marks = data.marks.map(([number, time, words]) => ({ number, at: time * this.unit, words }));
    this.learning = data.learning.filter(point => point[1] !== null).map(([time, value]) => [time * this.unit, value]);
    this.handsIn = this.rounds.some(({ row }) => this.words[row[10]]); // eager workers do
    this.unpacked = new Map();
  }

  /** The index-th round that the page has: messages, states and words by node. */
  roundAt(index) {
    if (!this.unpacked.has(index)) {
      if (this.unpacked.size > 30) this.unpacked.delete(this.unpacked.keys().next().value);
      this.unpacked.set(index, this.unpack(this.rounds[index], index));
    }
    return this.unpacked.get(index);
  }

  unpack({ row, number, begin, length }, index) {
    const [, , , gaps, m, s, [lookTimes, lookNodes, looks], heads, cuts, updates, , scenes] = row;
    const times = running(gaps).map(time => time * this.unit), starts = running(m[6]);
    const round = { run: this, index, number, begin, length, scenes, schedule: row[14], messageSeconds: row[16], stackHeight: m[9], lastComputes: s[3],
      servers: this.names.map((_, node) => node >= this.workers),
      updates: updates.map(i => times[i]), stops: running(row[15]).map(time => time * this.unit),
      messages: m[0].map((from, i) => ({ from, to: m[1][i], mark: m[2][i] & 3, control: m[2][i] & CONTROL, tree: m[2][i] >> 3 & 1, isSum: m[2][i] & SUM, label: this.words[m[3][i]],
        bytes: m[4][i], number: m[5][i] - 1, start: times[starts[i]], end: times[starts[i] + m[7][i]], first: times[starts[i] + m[8][i]] })),
      states: this.names.map(() => []), looks: this.names.map(() => []),
      heads: heads.map(([i, [text, hop, phase, since, waits]]) => ({ at: times[i], waits, text: this.words[text], hop: this.words[hop], phase: this.words[phase], since: times[since] })),
      cuts: cuts.map(([i, links]) => ({ at: times[i], links })) };
    s[0].forEach((node, i) => round.states[node].push({ at: times[s[1][i]], state: s[2][i] & 7, left: s[2][i] > 7 }));
    running(lookTimes).forEach((i, k) => round.looks[lookNodes[k]].push({ at: times[i], look: this.looks[looks[k]] }));
    const lengths = round.messages.map(message => message.end - message.start).sort((a, b) => a - b);
    round.typical = lengths[lengths.length >> 1] || 0;
    return round;
  }

  /** What a node shows at a moment. */
  nodeAt(round, node, t) {
    const states = round.states[node], index = Math.max(0, lastBefore(states, t, at));
    const { state } = states[index] || { state: WAIT }, next = states[index + 1];
    const cell = inForce(round.looks[node], t);
    const values = cell ? cell.look : Array(14).fill(0), [activity, flags, contribution, staleness] = values.slice(10);
    const [action, detail, tag, role, buffer, drawn, damage, note, badge, footer] = values.slice(0, 10).map(word => this.words[word]);
    const [diagram, ...numbers] = drawn.split(' ').map((field, i) => i ? +field : field);
    const lasts = next ? next.at - states[index].at : round.lastComputes[node] * this.unit;
    const done = state !== COMPUTE ? 1 : lasts ? clamp((t - states[index].at) / lasts, 0, 1) : 0;
    const percent = text => text.replace('#', Math.floor(done * 100 + 1e-6));
    return { name: this.names[node], server: node >= this.workers, activity, flags, contribution, staleness, done, action, detail: percent(detail),
      tag, role, buffer, damage, note: percent(note), badge, footer, diagram, numbers };
  }

  /** Index of the kept round that goes on at a time, or is the last one before it. */
  indexAt(time) { return Math.max(0, lastBefore(this.rounds, time, round => round.begin)); }
  /** Index of the kept round that is nearest to a round's number. */
  nearest(number) {
    const before = Math.max(0, lastBefore(this.rounds, number, round => round.number)), after = Math.min(before + 1, this.rounds.length - 1);
    return this.rounds[after].number - number < number - this.rounds[before].number ? after : before;
  }
}

/** A round and what others do meanwhile, as the clock wants it. */
function together(round) {
  const all = { length: round.length, messages: [...round.messages], states: [...round.states], servers: [...round.servers], updates: round.updates, typical: round.typical, schedule: round.schedule,
    messageSeconds: round.messageSeconds };
  for (const run of runs) {
    if (run === round.run) continue;
    for (let i = run.indexAt(round.begin); i < run.rounds.length && run.rounds[i].begin < round.begin + round.length; ++i) {
      const other = run.roundAt(i), shift = other.begin - round.begin;
      for (const { start, end, control } of other.messages)
        if (end + shift > 0 && start + shift < round.length) all.messages.push({ start: start + shift, end: end + shift, control });
      // A step of another run says nothing about the time outside it.
      const ended = { at: shift + other.length, state: FINISHED }, within = rows => rows.filter(row => row.at < other.length);
      for (const rows of other.states) all.states.push([...within(rows).map(row => ({ ...row, at: Math.max(0, row.at) + shift })), ended]);
      all.servers.push(...other.servers);
    }
  }
  return all;
}
function clockOf(round) {
  if (!round.clock) round.clock = new Clock(runs.length > 1 ? together(round) : round);
  return round.clock;
}

const say = page.text, recorded = page.runs.map((data, place) => new Run(data, place));
/** Those on screen: side by side, or in a lesson one after the other. */
let runs = page.lesson ? recorded.slice(0, 1) : recorded;
/** The run that takes longest: playback goes through its rounds, and others follow its time. */
let lead = runs.reduce((longest, run) => run.length > longest.length ? run : longest);
