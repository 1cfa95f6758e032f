// The engine module in Node.js: determinism, exact checkpoints, and agreement with the native program.

import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

const module = new WebAssembly.Module(await readFile(process.env.ENGINE_WASM));
const SEEDS = Number(process.env.SEEDS ?? 200);

const varint = (n) => (n < 128 ? [n] : [(n & 127) | 128, ...varint(Math.floor(n / 128))]);
const text = (s) => {
  const bytes = new TextEncoder().encode(s);
  return [...varint(bytes.length), ...bytes];
};
// crates/app/protocol: Boot { Config { seed, members, nodes, hollow, controllers, kube, encryption, two flag strings,
// samples, apiservers, profile, topology, start_date, leader_elect }, lesson, saved }.
const boot = (seed) => [...varint(seed), 3, 1, 0, 1, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0];
const TERM_OPEN = [0, 0, 1, 80, 24];
const line = (s) => [0, 2, 1, ...text(s)];
const FAST = [2, 2];
const NEVER = 0xffff_ffff_ffff_fffen;

class Engine {
  constructor() {
    this.x = new WebAssembly.Instance(module, {}).exports;
    this.responses = [];
  }
  call(op, body) {
    const ptr = this.x.alloc(body.length + 1);
    new Uint8Array(this.x.memory.buffer).set([op, ...body], ptr);
    const packed = BigInt.asUintN(64, this.x.call(ptr, body.length + 1));
    const [at, len] = [Number(packed >> 32n), Number(packed & 0xffff_ffffn)];
    const answer = new Uint8Array(this.x.memory.buffer, at, len).slice();
    this.x.free(at, len);
    this.x.free(ptr, body.length + 1);
    assert.notEqual(answer[0], 255, new TextDecoder().decode(answer.subarray(1)));
    const view = new DataView(answer.buffer);
    this.event = view.getBigUint64(8, true);
    this.next = view.getBigUint64(24, true);
    this.responses.push(answer);
    return answer;
  }
  run(max, passStops = true) {
    const body = new DataView(new ArrayBuffer(17));
    body.setBigUint64(0, max, true);
    body.setBigUint64(8, NEVER, true);
    body.setUint8(16, passStops ? 1 : 0);
    return this.call(2, new Uint8Array(body.buffer));
  }
  command(bytes) {
    return this.call(1, bytes);
  }
}

// Decodes terminal output. Without subscriptions, the only events are Term, Prompt, Busy, Clear and Running.
function terminal(answers) {
  let out = "";
  let prompts = 0;
  for (const answer of answers) {
    let at = 40;
    const number = () => {
      let [value, shift] = [0, 0];
      for (;;) {
        const byte = answer[at++];
        value += (byte & 127) * 2 ** shift;
        if (byte < 128) return value;
        shift += 7;
      }
    };
    const bytes = () => {
      const len = number();
      at += len;
      return new TextDecoder().decode(answer.subarray(at - len, at));
    };
    for (let left = number(); left > 0; left--) {
      const kind = number();
      number(); // the terminal
      if (kind === 0) out += bytes();
      else if (kind === 1) {
        bytes();
        at++;
        prompts++;
      } else if (kind === 2) bytes();
      else if (kind === 4) for (let commands = number(); commands > 0; commands--) bytes();
      else assert.equal(kind, 3, "an event that was not expected");
    }
  }
  return { out, prompts };
}

const SCRIPT = [
  "etcdctl put /test/piyo 1",
  "for i in 2 3 4; do etcdctl put /test/piyo $i --prev-kv; done",
  "etcdctl get /test --prefix -w json",
  // Drop the log line, whose timestamp differs, and keep the error below it.
  "etcdctl get /test/piyo --rev 3 -w fields; etcdctl get /test/piyo --rev 99 2>&1 | tail -n 1",
  "etcdctl lease grant 60; etcdctl endpoint health",
];

function session(seed, commands = SCRIPT) {
  const e = new Engine();
  e.call(0, boot(seed));
  e.command(TERM_OPEN);
  e.command(FAST);
  let shown = settle(e, 1);
  for (const command of commands) {
    e.command(line(command));
    shown = settle(e, shown + 1);
  }
  return e;
}

// Runs until the terminal has shown `wanted` prompts.
function settle(e, wanted) {
  for (let i = 0; i < 4000; i++) {
    const { prompts } = terminal(e.responses);
    if (prompts >= wanted) return prompts;
    e.run(500n);
  }
  assert.fail(`no prompt after event ${e.event}: ${terminal(e.responses).out.slice(-300)}`);
}

// Otherwise a copy of the linear memory would not be a complete checkpoint.
test("the module has no imports, and exports no table or mutable global", () => {
  assert.deepEqual(WebAssembly.Module.imports(module), []);
  const state = WebAssembly.Module.exports(module).filter(
    (e) => e.kind !== "function" && !["__data_end", "__heap_base"].includes(e.name),
  );
  assert.deepEqual(
    state.map((e) => e.name),
    ["memory"],
  );
  const { exports } = new WebAssembly.Instance(module, {});
  for (const name of ["alloc", "free", "call", "panic_ptr", "panic_len"])
    assert.equal(typeof exports[name], "function", name);
});

test("the same seed and inputs give identical responses", () => {
  const [a, b] = [session(7), session(7)];
  assert.equal(a.event, b.event);
  assert.equal(Buffer.compare(Buffer.concat(a.responses), Buffer.concat(b.responses)), 0);
});

test("a checkpoint continues bit for bit, in place and in a fresh instance", () => {
  const e = session(3, SCRIPT.slice(0, 2));
  const copy = new Uint8Array(e.x.memory.buffer).slice();
  const go = (engine) => {
    engine.responses = [];
    engine.command(line("etcdctl put /a b; etcdctl get /test/piyo"));
    engine.run(5000n);
    return Buffer.concat(engine.responses);
  };
  const first = go(e);
  const put = (engine) => {
    const missing = copy.length - engine.x.memory.buffer.byteLength;
    if (missing > 0) engine.x.memory.grow(missing / 65536);
    new Uint8Array(engine.x.memory.buffer).set(copy);
    return engine;
  };
  assert.equal(Buffer.compare(first, go(put(e))), 0, "in place");
  assert.equal(Buffer.compare(first, go(put(new Engine()))), 0, "in a fresh instance");
});

const native = process.env.ETCDSCOPE;

// The native runs proceed in parallel, one per core.
test(`terminal output matches the native program for ${SEEDS} seeds`, async () => {
  assert.ok(native, "ETCDSCOPE names the native program");
  const printed = (seed) =>
    new Promise((resolve, reject) => {
      const args = ["run", "--world", "etcd", "--seed", String(seed), "-"];
      const child = execFile(native, args, (error, out) => (error ? reject(error) : resolve(out)));
      child.stdin.end(`${SCRIPT.join("\n")}\n`);
    });
  const pending = [];
  for (let seed = 1; seed <= SEEDS; seed++) {
    for (let next = seed + pending.length; next <= SEEDS && pending.length < availableParallelism(); next++) {
      pending.push(printed(next));
    }
    assert.equal(terminal(session(seed).responses).out, await pending.shift(), `seed ${seed}`);
  }
});

// Answers a question, types two commands, selects a revision and exports the result, for the native program to replay.
test("a lesson result from the module gets the same grade natively", async () => {
  const lesson = (await readFile("crates/app/lesson/new.yaml", "utf8")).replace("id: NAME", "id: new");
  const e = new Engine();
  const log = [];
  const input = (bytes) => {
    const head = new DataView(new ArrayBuffer(12));
    head.setBigUint64(0, e.event, true);
    head.setUint32(8, bytes.length, true);
    log.push(...new Uint8Array(head.buffer), ...bytes);
    e.command(bytes);
  };
  e.call(0, [...boot(1).slice(0, -3), 1, ...text(lesson), 0, 0]);
  input(TERM_OPEN);
  e.command(FAST);
  input([0, 12, 0, 1, 2]); // answers the first step with the second option
  let shown = settle(e, 1);
  for (const value of ["hoge", "fuga"]) {
    input(line(`etcdctl put /piyo ${value}`));
    shown = settle(e, shown + 1);
  }
  input([0, 12, 4, 1, 3, ...text("/piyo"), 4]); // selects revision 2 of the key
  const file = e.call(4, log).slice(40);

  const folder = await mkdtemp(join(tmpdir(), "etcdscope-"));
  try {
    await writeFile(join(folder, "lesson.yaml"), lesson);
    await writeFile(join(folder, "result.json"), file);
    const args = ["grade", "--format=json", join(folder, "result.json"), "--lessons", folder];
    const [{ fingerprint, version, ...grade }] = JSON.parse(execFileSync(native, args, { encoding: "utf8" }));
    const steps = [{ answer: 2, hints: 0, solution: false, goals: [true, true, true], done: true }];
    assert.deepEqual(grade, {
      file: "result.json",
      done: true,
      learner: "",
      lesson: "new",
      refused: null,
      unverified: null,
      same_inputs: null,
      same_name: null,
      steps,
      right: [2],
    });
  } finally {
    await rm(folder, { recursive: true });
  }
});

test("unbounded recursion ends its command before the stack does", () => {
  const commands = [
    "jq -n 'def f: {a: .} | map_values(if true then 1 + f else 0 end); f'",
    "jq -n 'def f: {a: .} | with_entries(.value |= (if true then [f] else 0 end)); f'",
    "awk 'function f() { f() } BEGIN { f() }'",
    "etcdctl put k v",
  ];
  const jq = "jq: error: not modelled here: recursion deeper than 128 calls\n";
  assert.equal(terminal(session(1, commands).responses).out, `${jq}${jq}awk: function call nesting too deep\nOK\n`);
});

test("unbounded tail calls end their command before the stack does", () => {
  const programs = [
    "def f($x): f([{a: $x}]); f(1)",
    "def f: if [.] == . then . else [.] | f end; f",
    "def f: if . then {a: null} | map_values(if true then 1 + f else 0 end) else 1 | f end; f",
  ];
  const { out } = terminal(session(1, [programs.map((program) => `jq -n '${program}'`).join("; ")]).responses);
  const error = (calls) => `jq: error: not modelled here: recursion deeper than ${calls} calls\n`;
  assert.equal(out, error(10000) + error(128).repeat(2));
});

// Here, because the native tests run jq without optimization.
test("an endless loop of jq ends its command", () => {
  const programs = ["[recurse(.missing)]", "last(repeat(1))", "try until(false; .)"];
  const { out } = terminal(session(1, [programs.map((program) => `jq -n '${program}'`).join("; ")]).responses);
  assert.equal(out, "jq: error: not modelled here: more than 1000000 iterations without output\n".repeat(3));
});

const MIB = 2 ** 20;

test("memory grows in steps of 1 MiB, and freed blocks are reused", () => {
  const { x } = new Engine();
  const initial = x.memory.buffer.byteLength;
  for (const size of [100, 10_000]) {
    for (let i = 0; i < 20_000; i++) x.free(x.alloc(size), size);
  }
  x.alloc(MIB / 2);
  assert.equal(x.memory.buffer.byteLength - initial, MIB);
});

test("small and large blocks trap at the memory limit", () => {
  for (const size of [512, 100_000]) {
    const { x } = new Engine();
    const limit = x.memory.buffer.byteLength + 4 * MIB;
    x.set_memory_limit(limit);
    const allocate = (total) => Array.from({ length: total / size }, () => x.alloc(size));
    allocate(2 * MIB);
    assert.equal(x.memory_limit_exceeded(), 0);
    assert.throws(() => allocate(3 * MIB), WebAssembly.RuntimeError);
    assert.equal(x.memory_limit_exceeded(), 1);
    assert.ok(x.memory.buffer.byteLength <= limit);
  }
});
