// `cargo xtask bench engine`: engine throughput in a blank Chromium page. Prints `name<TAB>value<TAB>target`. WORKLOAD_WASM is
// crates/dev/bench, compiled with the engine's profile.

import { readFileSync } from "node:fs";
import { close, launch } from "./browser.mjs";

const row = (name, value, goal) => console.log(`${name}\t${Number(value.toPrecision(3))}\t${goal}`);
const blank = await (await launch()).newPage();
const load = await blank.evaluate(async (text) => {
  const module = await WebAssembly.compile(Uint8Array.from(atob(text), (c) => c.charCodeAt(0)));
  const fresh = async () => (await WebAssembly.instantiate(module, {})).exports;
  const time = (work) => {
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
}, readFileSync(process.env.WORKLOAD_WASM).toString("base64"));
row("engine in Chromium: a cluster ready for commands, ms", load.ready, 300);
row("engine in Chromium: one Pod created, whole path, 3 members, trace on, ms", load.one, 1);
row("engine in Chromium: Pods created by 64 clients, summary traces, 1/s", load.rate, 5000);
row("engine in Chromium: rollout of 1,000 replicas on 50 nodes, s", load.rollout, 12);
row("engine in Chromium: all its memory with 50,000 Pods, MB", load.memory, 400);

for (const [tier, [name, seconds, megabytes]] of [["small", 10, ""], ["medium", 30, ""], ["large", 180, 1500]].entries()) {
  const run = await blank.evaluate(async ([text, tier]) => {
    const { exports } = (await WebAssembly.instantiate(Uint8Array.from(atob(text), (c) => c.charCodeAt(0)))).instance;
    const start = performance.now();
    exports.size(tier);
    return { seconds: (performance.now() - start) / 1000, memory: exports.memory.buffer.byteLength / 1e6 };
  }, [readFileSync(process.env.WORKLOAD_WASM).toString("base64"), tier]);
  row(`sizing lab, ${name} tier, in Chromium, s`, run.seconds, seconds);
  row(`sizing lab, ${name} tier, in Chromium, peak memory, MB`, run.memory, megabytes);
}
await close();
