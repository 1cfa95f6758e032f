// The inline script of etcdscope.html (crates/dev/xtask/src/single_file.rs). It unpacks the assets and runs boot.ts.

import type { EmbeddedAssets } from "./assets";

// Defined by `cargo xtask build`.
declare const ASSET_COUNT: number;

function decodeBase64(text: string) {
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}

// Returns the ID and contents of a data block. Throws if it does not match its gzip checksum.
async function unpack(block: HTMLScriptElement) {
  const { asset, type } = block.dataset;
  block.remove();
  try {
    const stream = new Response(decodeBase64(block.text)).body!.pipeThrough(new DecompressionStream("gzip"));
    const blob = new Blob([await new Response(stream).arrayBuffer()], { type });
    return [asset, { blob, url: URL.createObjectURL(blob) }];
  } catch (cause) {
    // Browsers describe a failed stream as a network error.
    throw new Error(`cannot unpack ${asset}`, { cause });
  }
}

async function start() {
  const blocks = [...document.querySelectorAll<HTMLScriptElement>("script[data-asset]")];
  if (blocks.length !== ASSET_COUNT) throw new Error(`found ${blocks.length} of ${ASSET_COUNT} assets`);
  const assets: EmbeddedAssets = Object.fromEntries(await Promise.all(blocks.map(unpack)));
  Object.assign(globalThis, { etcdscopeAssets: assets });
  await import(assets["boot-js"]!.url);
}

const message = document.getElementById("cannot-start")!;
const started = start();
started.then(
  () => message.remove(),
  (error) => {
    message.querySelector("samp")!.textContent = String(error);
    message.hidden = false;
  },
);

// boot.ts replaces this object, but unlike on a site it runs after the load event.
const scope = globalThis as { etcdscope?: { settled(): Promise<void> } };
scope.etcdscope = { settled: () => started.then(() => scope.etcdscope!.settled()) };
