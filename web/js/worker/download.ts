// Downloads the engine module and compiles it while it streams.

import { measure } from "../progress";
import { siteName } from "../site";

// Defined by `cargo xtask build`. The file is beside the worker's script. The size is uncompressed, like the bytes that
// a response body yields; Content-Length is not.
declare const ENGINE_FILE: string;
declare const ENGINE_SIZE: number;

export interface DownloadOptions {
  // Whether to store the module in the service worker's cache, so that the service worker does not download it again.
  offline: boolean;
  // Whether to bypass the HTTP cache, which may hold the bad response of a failed attempt.
  reload: boolean;
  // The module, if the page already has it.
  engine?: ArrayBuffer | WebAssembly.Module;
  onProgress(percent: number): void;
}

// Returns the compiled module. Throws if the request fails or the response is incomplete or invalid.
export async function downloadEngine(options: DownloadOptions): Promise<WebAssembly.Module> {
  const { offline, reload, engine, onProgress } = options;
  if (engine) return engine instanceof ArrayBuffer ? WebAssembly.compile(engine) : engine;
  const response = await fetch(ENGINE_FILE, { cache: reload ? "reload" : "default" });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  // Caching is best effort: storage may be disabled or full.
  const cache = offline ? await caches.open(siteName(location.href)).catch(() => undefined) : undefined;
  const cached = await cache?.match(ENGINE_FILE, { ignoreVary: true }).catch(() => undefined);
  const stored = cached ?? cache?.put(ENGINE_FILE, response.clone()).catch(() => undefined);
  const [received, compiled] = await Promise.allSettled([
    trackProgress(response.clone(), onProgress),
    compile(response),
    stored,
  ]);
  try {
    if (received.status === "rejected") throw received.reason;
    if (compiled.status === "rejected") throw compiled.reason;
    return compiled.value;
  } catch (error) {
    await cache?.delete(ENGINE_FILE, { ignoreVary: true });
    throw error;
  }
}

async function trackProgress(response: Response, onProgress: DownloadOptions["onProgress"]) {
  const received = await measure(response, (bytes) => onProgress(Math.floor(100 * Math.min(1, bytes / ENGINE_SIZE))));
  // A module that is cut between two sections still compiles.
  if (received !== ENGINE_SIZE) throw new Error(`received ${received} of ${ENGINE_SIZE} bytes`);
}

// Streaming compilation requires the right media type, which some static hosts do not send.
async function compile(response: Response): Promise<WebAssembly.Module> {
  if (response.headers.get("content-type") === "application/wasm") return WebAssembly.compileStreaming(response);
  return WebAssembly.compile(await response.arrayBuffer());
}
