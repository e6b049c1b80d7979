// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
// Seconds on screen to time in a step, by the key times of views/portable/moment/lens_clock.h.

/** @typedef {{from: number, to: number, seconds: number, fold: boolean}} ClockPiece a hold has no length */

class Clock {
  /** @param {ClockPiece[]} pieces */
  constructor(pieces) {
    this.duration = 0;
    this.pieces = pieces.map(piece => ({ ...piece, screen: (this.duration += piece.seconds) - piece.seconds }));
  }
  /** @param {number} seconds on screen */
  pieceAt(seconds) { return this.pieces[Math.max(0, lastBefore(this.pieces, seconds, (/** @type {{screen: number}} */ piece) => piece.screen))]; }
  /** @param {number} seconds on screen */
  at(seconds) {
    const piece = this.pieceAt(seconds);
    return piece.seconds ? piece.from + clamp((seconds - piece.screen) / piece.seconds, 0, 1) * (piece.to - piece.from) : piece.to;
  }
  /** @param {number} t time in the step */
  screenAt(t) {
    const piece = this.pieces.find(one => one.to >= t) || this.pieces[this.pieces.length - 1];
    return piece.screen + (piece.to > piece.from ? clamp((t - piece.from) / (piece.to - piece.from), 0, 1) * piece.seconds : 0);
  }
}

/**
 * Runs side by side share a clock. It plays each stretch as slowly as any of them needs, within a limit for the whole step.
 * @param {ClockPiece[]} own
 * @param {ClockPiece[]} others
 * @returns {ClockPiece[]}
 */
function sharedPieces(own, others) {
  const pieces = own.flatMap(piece => {
    const during = [piece, ...others.filter(({ from, to }) => to > from && from < piece.to && to > piece.from)];
    const times = [...new Set(during.flatMap(({ from, to }) => [from, to].map(t => clamp(t, piece.from, piece.to))))].sort((a, b) => a - b);
    return times.length < 2 ? [piece] : times.slice(1).map((to, i) => {
      const from = times[i], active = during.filter(one => one.from <= from && one.to >= to);
      return { from, to, seconds: (to - from) * Math.max(...active.map(one => one.seconds / (one.to - one.from))), fold: active.every(one => one.fold) };
    });
  });
  /** @type {(list: ClockPiece[]) => number} */
  const total = list => sumOf(list.map(piece => piece.seconds)), maxSeconds = 20;
  const scale = Math.min(1, Math.max(maxSeconds, total(own)) / total(pieces));
  return pieces.map(piece => ({ ...piece, seconds: scale * piece.seconds }));
}
