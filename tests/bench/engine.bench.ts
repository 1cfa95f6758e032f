// `cargo xtask bench engine`: engine throughput in a blank Chromium page. WORKLOAD_WASM is crates/dev/bench, compiled
// with the engine's profile.

import { readFileSync } from "node:fs";
import { test } from "@playwright/test";
import { row } from "./report";

type Workload = Record<"world" | "create" | "rollout" | "size", CallableFunction> & { memory: WebAssembly.Memory };

test("engine", async ({ page }) => {
  const wasm = readFileSync(process.env.WORKLOAD_WASM!).toString("base64");
  const load = await page.evaluate(async (wasm) => {
    const module = await WebAssembly.compile(Uint8Array.from(atob(wasm), (c) => c.charCodeAt(0)));
    const fresh = async () => (await WebAssembly.instantiate(module, {})).exports as Workload;
    const time = (work: () => void) => {
      const start = performance.now();
      work();
      return performance.now() - start;
    };
    const [clients, each] = [64, 200];
    const engine = await fresh();
    const ready = time(() => engine.world(true, false));
    engine.world(false, false);
    const one = time(() => engine.create(0, 1, 500)) / 500;
    engine.world(false, true);
    const all = time(() => engine.create(0, clients, each));
    const cluster = await fresh();
    const rollout = time(() => cluster.rollout(1000)) / 1000;
    const large = await fresh();
    large.world(false, true);
    large.create(0, clients, Math.ceil(50_000 / clients));
    return { ready, one, rollout, rate: (clients * each * 1000) / all, memory: large.memory.buffer.byteLength / 1e6 };
  }, wasm);
  row("engine in Chromium: a cluster ready for commands, ms", load.ready, 300);
  row("engine in Chromium: one Pod created, whole path, 3 members, trace on, ms", load.one, 1);
  row("engine in Chromium: Pods created by 64 clients, summary traces, 1/s", load.rate, 5000);
  row("engine in Chromium: rollout of 1,000 replicas on 50 nodes, s", load.rollout, 12);
  row("engine in Chromium: all its memory with 50,000 Pods, MB", load.memory, 400);

  const size = async ({ wasm, tier }: { wasm: string; tier: number }) => {
    const { instance } = await WebAssembly.instantiate(Uint8Array.from(atob(wasm), (c) => c.charCodeAt(0)));
    const [lab, start] = [instance.exports as Workload, performance.now()];
    lab.size(tier);
    return { seconds: (performance.now() - start) / 1000, memory: lab.memory.buffer.byteLength / 1e6 };
  };
  for (const [tier, [name, seconds]] of Object.entries({ small: 10, medium: 30, large: 180 }).entries()) {
    const run = await page.evaluate(size, { wasm, tier });
    row(`sizing lab, ${name} tier, in Chromium, s`, run.seconds, seconds);
    row(`sizing lab, ${name} tier, in Chromium, peak memory, MB`, run.memory, name === "large" ? 1500 : "");
  }
});
