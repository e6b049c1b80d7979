// SPDX-License-Identifier: GPL-3.0-or-later
/// <reference path="types.d.ts" />

/** The page's side of one Web Worker. Requests are answered in order. */
class EngineWorker {
  /** @type {Worker | null} */
  #worker = null;
  /** @type {{resolve: (answer: any) => void, reject: (error: Error) => void, onProgress?: (done: number) => void}[]} */
  #waiting = [];
  #source;
  #setup;
  /** Shown if the engine traps, for example on a stack overflow. */
  static crashText = 'The simulation stopped unexpectedly.';

  /**
   * @param {string} source URL of the worker's script
   * @param {Promise<{module: WebAssembly.Module, language: string, catalog: string}>} setup
   */
  constructor(source, setup) {
    this.#source = source;
    this.#setup = setup;
  }

  /**
   * Rejects with the engine's message, or with an AbortError after cancel().
   * @param {object} request
   * @param {(done: number) => void} [onProgress]
   * @returns {Promise<any>}
   */
  ask(request, onProgress) {
    if (!this.#worker) {
      this.#worker = new Worker(this.#source);
      this.#worker.onmessage = ({ data }) => this.#receive(data);
      this.#worker.onerror = () => this.#stop(new Error(EngineWorker.crashText));
      this.#post(this.#worker);
    }
    this.#post(this.#worker, structuredClone(request));
    return new Promise((resolve, reject) => { this.#waiting.push({ resolve, reject, onProgress }); });
  }

  /**
   * @param {Worker} worker
   * @param {object} [request] without one, the setup is sent
   */
  async #post(worker, request) {
    const setup = await this.#setup;
    worker.postMessage(request ?? setup);
  }

  /** A busy worker reads no messages, so it is terminated. The next request starts another. */
  cancel() {
    if (this.#waiting.length) this.#stop(new DOMException('Cancelled', 'AbortError'));
  }

  /** @param {{progress?: number, answer?: string}} message */
  #receive({ progress, answer }) {
    if (progress !== undefined) return this.#waiting[0]?.onProgress?.(progress);
    if (answer === undefined) return this.#stop(new Error(EngineWorker.crashText));
    const value = JSON.parse(answer), request = this.#waiting.shift();
    if (value.error) request?.reject(new Error(value.error)); else request?.resolve(value);
  }

  /** @param {Error} reason */
  #stop(reason) {
    if (this.#worker) this.#worker.onmessage = null;
    this.#worker?.terminate();
    this.#worker = null;
    for (const { reject } of this.#waiting.splice(0)) reject(reason);
  }
}
