// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
/// <reference path="page.d.ts" />

/** @returns {Promise<object>} the data of an exported page, which it holds as a zlib stream in Base64 */
function readPageData() {
  const encoded = document.getElementById('ringside-rounds')?.textContent ?? '';
  const bytes = Uint8Array.from(atob(encoded), letter => letter.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate'))).json();
}
