// Performs a run of the sizing lab. `Update` in crates/model/protocol/src/sizing/mod.rs defines the responses.

import { type Bytes, Op, type SizingMessage, type SizingRequest, errorMessage } from "../messages";
import { Engine, EnginePanic } from "./engine";

// Simulation events per call of the engine. Memory is checked between calls.
const SLICE = new Uint8Array(Uint32Array.of(5000).buffer);
const REPORT_INTERVAL_MS = 250;

export async function runSizing({ module, plan, memoryLimit }: SizingRequest, post: (message: SizingMessage) => void) {
  let engine: Engine | undefined;
  const memory = () => engine?.memory.buffer.byteLength ?? 0;
  try {
    engine = new Engine(module);
    engine.call(Op.SizingStart, plan);
    for (let done = false; !done; ) {
      const updates: Bytes[] = [];
      for (const end = performance.now() + REPORT_INTERVAL_MS; !done && performance.now() < end; ) {
        // A browser that runs out of memory may close the whole tab, so stop before it does.
        if (memory() > memoryLimit) return post({ type: "out-of-memory", bytes: memory() });
        const response = engine.query(Op.SizingAdvance, SLICE);
        done = response[0] === 1;
        updates.push(response.slice(1));
      }
      post({ type: "updates", updates });
      // A worker that never returns to its event loop is terminated only after a delay.
      await new Promise((resolve) => setTimeout(resolve));
    }
  } catch (error) {
    const exhausted = engine ? error instanceof EnginePanic && !canGrow(engine.memory) : error instanceof RangeError;
    post(exhausted ? { type: "out-of-memory", bytes: memory() } : { type: "failed", error: errorMessage(error) });
  }
}

// A failed allocation traps without a message, so check whether the browser would provide another 64 MiB.
function canGrow(memory: WebAssembly.Memory): boolean {
  try {
    memory.grow(1024);
    return true;
  } catch {
    return false;
  }
}
