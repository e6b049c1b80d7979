// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// The recorded runs of the page. Nothing here knows an architecture: places, words and rounds come
// from the program that wrote the page (views/page/page_rounds.h); the player moves and draws them.

const $ = id => document.getElementById(id);
const clamp = (value, low, high) => Math.min(high, Math.max(low, value));
const fill = (text, ...values) => text.replace(/%(\d)/g, (_, i) => values[i - 1]);
/** Numbers as the window writes them: with a point or a comma, and of things. */
const decimal = number => String(number).replace('.', page.text.decimal);
const counted = number => String(number).replace(/\B(?=(\d{3})+$)/g, page.text.thousands);
const sumOf = list => list.reduce((sum, one) => sum + one, 0);
const WAIT = 0, COMPUTE = 1, SEND = 2, UPDATE = 3, FINISHED = 4;
const CIRCLE = 0, SQUARE = 1, TRIANGLE = 2; // shapes of messages
const CONTROL = 4, FULL = 16; // flags of a message: no payload, the sum of all
const RECEIVES = 1, CULPRIT = 2, DEAD = 4; // flags of a card
const same = (a, b) => Math.abs(a - b) < 1e-12;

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
    this.rounds = data.rounds.map(row => ({ row, number: row[0], begin: row[1] * this.unit, length: row[2] * this.unit, stragglers: row[13], diagrams: row[14] }));
    this.marks = data.marks.map(([number, time, words]) => ({ number, at: time * this.unit, words }));
    this.learning = data.learning.filter(point => point[1] !== null).map(([time, value]) => [time * this.unit, value]);
    this.handsIn = this.rounds.some(({ row }) => this.words[row[11]]); // eager workers do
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
    const [, , , gaps, m, s, [lookTimes, lookNodes, looks], heads, cuts, updates, late, , phases] = row;
    const times = running(gaps).map(time => time * this.unit), starts = running(m[5]);
    const round = { run: this, index, number, begin, length, phases, schedule: row[15],
      late: late && { at: late[0] * this.unit, words: late[1] },
      updates: updates.map(i => times[i]),
      messages: m[0].map((from, i) => ({ from, to: m[1][i], mark: m[2][i] & 3, control: m[2][i] & CONTROL, tree: m[2][i] >> 3 & 1, full: m[2][i] & FULL, label: this.words[m[3][i]],
        bytes: m[4][i], start: times[starts[i]], end: times[starts[i] + m[6][i]], first: times[starts[i] + m[7][i]] })),
      states: this.names.map(() => []), looks: this.names.map(() => []),
      heads: heads.map(([i, word]) => ({ at: times[i], text: this.words[word] })),
      cuts: cuts.map(([i, links]) => ({ at: times[i], links })) };
    s[0].forEach((node, i) => round.states[node].push({ at: times[s[1][i]], state: s[2][i] }));
    running(lookTimes).forEach((i, k) => round.looks[lookNodes[k]].push({ at: times[i], look: this.looks[looks[k]] }));
    round.largest = Math.max(1, ...round.messages.map(message => message.bytes));
    const lengths = round.messages.map(message => message.end - message.start).sort((a, b) => a - b);
    round.typical = lengths[lengths.length >> 1] || 0;
    return round;
  }

  /** What a node shows at a moment. */
  nodeAt(round, node, t) {
    const states = round.states[node], index = Math.max(0, lastBefore(states, t, at));
    const { state } = states[index] || { state: WAIT }, next = states[index + 1];
    const cell = inForce(round.looks[node], t);
    const [action, detail, tag, role, buffer, parts, damage, flags] = cell ? cell.look : [0, 0, 0, 0, 0, 0, 0, 0];
    let done = flags & DEAD ? 0 : 1;
    if (state === COMPUTE && done) done = next ? clamp((t - states[index].at) / (next.at - states[index].at), 0, 1) : null;
    const text = word => this.words[word], work = text(parts), holds = work[0] === 'm';
    const stored = work[0] === 'a' ? work.slice(1).split(' ').map(Number) : null;
    if (stored) { // a pipeline stage: the arc shows the progress of one pass
      const following = round.looks[node][round.looks[node].indexOf(cell) + 1];
      done = state === COMPUTE && following && !(flags & DEAD) ? clamp((t - cell.at) / (following.at - cell.at), 0, 1) : 0;
    }
    return { node, state: flags & DEAD ? FINISHED : state, done, flags, action: text(action), tag: text(tag), role: text(role), buffer: text(buffer), damage: text(damage),
      detail: text(detail).replace('#', Math.floor((done || 0) * 100 + 1e-6)), stored, parts: holds || stored ? [] : work.split('').map(digit => digit / 4),
      held: holds ? work.slice(1).split(' ').map(amount => amount / 1000) : null };
  }

  /** Index of the kept round that goes on at a time, or is the last one before it. */
  indexAt(time) { return Math.max(0, lastBefore(this.rounds, time, round => round.begin)); }
  /** Index of the kept round that is nearest to a round's number. */
  nearest(number) {
    const before = Math.max(0, lastBefore(this.rounds, number, round => round.number)), after = Math.min(before + 1, this.rounds.length - 1);
    return this.rounds[after].number - number < number - this.rounds[before].number ? after : before;
  }
}

/** Seconds on screen to time in a round: slow while messages travel, short where nothing does. */
class Clock {
  constructor({ length, messages, states, updates, typical, schedule }) {
    const inside = t => t > 0 && t < length;
    const cuts = new Set([0, length, ...updates.filter(inside)]);
    for (const message of messages) for (const t of [message.start, message.end]) if (inside(t)) cuts.add(t);
    for (const node of states) for (const state of node) if (inside(state.at)) cuts.add(state.at);
    const times = [...cuts].sort((a, b) => a - b), place = new Map(times.map((t, i) => [t, i]));
    const stretches = times.slice(1).map((to, i) => ({ from: times[i], to, shortest: 0 }));
    for (const message of messages) {
      const long = message.end - message.start, last = message.end >= length ? stretches.length : place.get(message.end);
      for (let i = message.start <= 0 ? 0 : place.get(message.start); long > 0 && i < last; ++i)
        stretches[i].shortest = Math.min(stretches[i].shortest || long, long);
    }
    const moving = sumOf(stretches.map(one => one.shortest ? one.to - one.from : 0));
    // The passes of a split model all play at one speed, and take `schedule` seconds.
    const inSequence = sumOf(stretches.map(one => one.shortest ? (one.to - one.from) / one.shortest : 0));
    const perMessage = schedule ? Math.min(0.35, 30 / Math.max(inSequence, 1)) : 0.35;
    const base = schedule ? Math.max(length / schedule, 1e-12) : moving ? Math.max(moving / 7, typical / 2.5) : Math.max(length / 4, 1e-12);
    const folded = (x, steep) => schedule || x <= 0.3 ? x : 0.3 + steep * 0.4 * Math.log1p((x - 0.3) / 0.4);
    const still = steep => sumOf(stretches.map(one => one.shortest ? 0 : folded((one.to - one.from) / base, steep)));
    const least = still(0), most = still(1), steep = most > least ? clamp((3 - least) / (most - least), 0.05, 1) : 1;
    this.pieces = [];
    this.duration = 0;
    const add = (from, to, seconds, fold) => {
      this.pieces.push({ from, to, screen: this.duration, seconds, fold });
      this.duration += seconds;
    };
    for (const { from, to, shortest } of stretches) {
      const plain = (to - from) / base;
      if (shortest) add(from, to, (to - from) / Math.min(base, shortest / perMessage), false);
      else add(from, to, folded(plain, steep), folded(plain, steep) < 0.67 * plain);
      if (to < length && updates.includes(to)) add(to, to, 0.4, false);
    }
    add(length, length, 0.4, false);
    const ends = messages.flatMap(message => [clamp(message.start, 0, length), clamp(message.end, 0, length)]);
    // What happens at nearly the same time is one stop for who goes by message.
    this.instants = [...new Set([0, length, ...ends])].sort((a, b) => a - b)
      .filter((t, i, all) => i === 0 || i + 1 === all.length || all[i + 1] - t > typical / 200);
  }
  pieceAt(screen) { return this.pieces[Math.max(0, lastBefore(this.pieces, screen, piece => piece.screen))]; }
  at(screen) {
    const piece = this.pieceAt(screen);
    return piece.seconds ? piece.from + clamp((screen - piece.screen) / piece.seconds, 0, 1) * (piece.to - piece.from) : piece.to;
  }
  screenAt(t) {
    const piece = this.pieces.find(one => one.to >= t) || this.pieces[this.pieces.length - 1];
    return piece.screen + (piece.to > piece.from ? clamp((t - piece.from) / (piece.to - piece.from), 0, 1) * piece.seconds : 0);
  }
}

/** A round and what others do meanwhile, as the clock wants it. */
function together(round) {
  const all = { length: round.length, messages: [...round.messages], states: [...round.states], updates: round.updates, typical: round.typical, schedule: round.schedule };
  for (const run of runs) {
    if (run === round.run) continue;
    for (let i = run.indexAt(round.begin); i < run.rounds.length && run.rounds[i].begin < round.begin + round.length; ++i) {
      const other = run.roundAt(i), shift = other.begin - round.begin;
      for (const { start, end } of other.messages)
        if (end + shift > 0 && start + shift < round.length) all.messages.push({ start: start + shift, end: end + shift });
      for (const states of other.states) all.states.push(states.map(state => ({ at: state.at + shift })));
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
