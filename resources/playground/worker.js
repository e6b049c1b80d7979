// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the engine in a Web Worker. The first message brings the compiled module; each later one is a request.

/**
 * @typedef {object} EngineExports
 * @property {(text: string) => number} stringToNewUTF8
 * @property {(address: number) => string} UTF8ToString
 * @property {(callback: (value: number) => void, signature: string) => number} addFunction
 * @property {(language: number, catalog: number, progress: number) => void} _start
 * @property {(request: number) => number} _answer
 * @property {(address: number) => void} _free
 */

/**
 * @param {(options: object) => Promise<EngineExports>} createEngine Emscripten's loader
 */
function serveRequests(createEngine) {
  /** @type {Promise<EngineExports> | undefined} */
  let loading;

  /** @param {{module: WebAssembly.Module, language: string, catalog: string}} setup */
  async function load({ module, language, catalog }) {
    const engine = await createEngine({
      /** @type {(imports: WebAssembly.Imports, done: (instance: WebAssembly.Instance) => void) => void} */
      instantiateWasm: (imports, done) => { WebAssembly.instantiate(module, imports).then(done); },
    });
    const onProgress = engine.addFunction(progress => postMessage({ progress }), 'vd');
    engine._start(engine.stringToNewUTF8(language), engine.stringToNewUTF8(catalog), onProgress);
    return engine;
  }

  onmessage = async ({ data }) => {
    if (!loading) {
      loading = load(data);
      return;
    }
    try {
      const engine = await loading, request = engine.stringToNewUTF8(JSON.stringify(data));
      const answer = engine.UTF8ToString(engine._answer(request));
      engine._free(request);
      postMessage({ answer });
    } catch (error) {
      postMessage({ crash: String(error) });
    }
  };
}
