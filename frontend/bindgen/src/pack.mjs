// Appended to the splitter's loader by pack.rs.
/* global fetch, Response, URL, WebAssembly */

/** @type {Map<string, Promise<WebAssembly.Module>>} */
const packs = new Map();

/**
 * Returns a chunk as if it had been fetched. Its pack is downloaded once, or again after a failure.
 * @param {string} file
 * @param {string} chunk
 * @returns {Promise<Response>}
 */
export async function fetchPacked(file, chunk) {
  let pack = packs.get(file);
  if (!pack) {
    pack = WebAssembly.compileStreaming(fetch(new URL(file, import.meta.url)));
    pack.catch(() => packs.delete(file));
    packs.set(file, pack);
  }
  const [bytes] = WebAssembly.Module.customSections(await pack, chunk);
  return new Response(bytes, { headers: { 'content-type': 'application/wasm' } });
}
