// The page's end of a run of the sizing lab (crates/model/protocol/src/sizing/mod.rs).
//
// A run gets a worker and an engine instance of its own. The worker is terminated when the run ends, which frees its
// memory.

import type { SizingMessage, SizingRequest } from "./messages";

// Starts a run, and returns the function that ends it. The listener is not called after that.
export function startSizing(
  url: string,
  engine: Promise<WebAssembly.Module>,
  plan: Uint8Array,
  memoryLimit: number,
  listener: (message: SizingMessage) => void,
) {
  const worker = new Worker(url);
  worker.onmessage = ({ data }) => listener(data);
  worker.onerror = (e) => listener({ type: "failed", error: e.message ?? `cannot load ${url}` });
  void engine.then((module) =>
    worker.postMessage({ type: "sizing", module, plan, memoryLimit } satisfies SizingRequest),
  );
  return () => {
    worker.onmessage = worker.onerror = null;
    worker.terminate();
  };
}
