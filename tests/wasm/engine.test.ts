// The engine module in Node.js: determinism, exact checkpoints, and agreement with the native program.

import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { type LoggedInput, encodeLog } from "../../web/js/input-log";
import { type Bytes, HEAD, type Input, Op, type Transcript } from "../../web/js/messages";
import { Engine, type Exports, FOREVER } from "../../web/js/worker/engine";
import { converter, encode, encodeBoot, module } from "./encode";

const SEEDS = Number(process.env.SEEDS ?? 200);

// A cluster with one terminal, and everything that it has received and responded.
class Cluster extends Engine {
  responses: Bytes[] = [];
  readonly inputs: LoggedInput[] = [];
  output = "";
  private prompts = 0;

  start(boot: Bytes) {
    this.take(this.call(Op.Boot, boot));
    this.input({ TermOpen: { term: 1, cols: 80, rows: 24 } });
    this.take(this.call(Op.Command, encode({ Run: "Fast" })));
    return this;
  }

  input(input: Input) {
    const bytes = encode({ Input: input });
    this.inputs.push({ event: this.head.event, bytes });
    this.take(this.call(Op.Command, bytes));
  }

  // Enters a line, and runs until the next prompt.
  enter(line: string) {
    const before = this.prompts;
    this.input({ TermLine: { term: 1, line } });
    for (let i = 0; i < 4000 && this.prompts === before; i++) this.take(this.run(500n, FOREVER, { passStops: true }));
    assert.ok(this.prompts > before, `no prompt after event ${this.head.event}: ${this.output.slice(-300)}`);
  }

  private take(response: Bytes) {
    const [{ output, prompts }] = converter.queryJson<Transcript>(Op.Transcript, response.subarray(HEAD));
    this.responses.push(response);
    this.output += output;
    this.prompts += prompts;
  }
}

const instantiate = () => new WebAssembly.Instance(module, {}).exports as unknown as Exports;

const SCRIPT = [
  "etcdctl put /test/piyo 1",
  "for i in 2 3 4; do etcdctl put /test/piyo $i --prev-kv; done",
  "etcdctl get /test --prefix -w json",
  // Drop the log line, whose timestamp differs, and keep the error below it.
  "etcdctl get /test/piyo --rev 3 -w fields; etcdctl get /test/piyo --rev 99 2>&1 | tail -n 1",
  "etcdctl lease grant 60; etcdctl endpoint health",
];

function session(seed: number, commands = SCRIPT) {
  const e = new Cluster(module).start(encodeBoot({ seed }));
  for (const command of commands) e.enter(command);
  return e;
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
  assert.equal(a.head.event, b.head.event);
  assert.equal(Buffer.compare(Buffer.concat(a.responses), Buffer.concat(b.responses)), 0);
});

test("a checkpoint continues bit for bit, in place and in a fresh instance", () => {
  const e = session(3, SCRIPT.slice(0, 2));
  const copy = new Uint8Array(e.memory.buffer).slice();
  const go = (engine: Cluster) => {
    engine.responses = [];
    engine.enter("etcdctl put /a b; etcdctl get /test/piyo");
    return Buffer.concat(engine.responses);
  };
  const first = go(e);
  const put = (engine: Cluster) => {
    const missing = copy.length - engine.memory.buffer.byteLength;
    if (missing > 0) engine.memory.grow(missing / 65536);
    new Uint8Array(engine.memory.buffer).set(copy);
    return engine;
  };
  assert.equal(Buffer.compare(first, go(put(e))), 0, "in place");
  assert.equal(Buffer.compare(first, go(put(new Cluster(module)))), 0, "in a fresh instance");
});

const native = process.env.ETCDSCOPE!;

// The native runs proceed in parallel, one per core.
test(`terminal output matches the native program for ${SEEDS} seeds`, async () => {
  assert.ok(native, "ETCDSCOPE names the native program");
  const printed = (seed: number) =>
    new Promise((resolve, reject) => {
      const args = ["run", "--world", "etcd", "--seed", String(seed), "-"];
      const child = execFile(native, args, (error, out) => (error ? reject(error) : resolve(out)));
      child.stdin!.end(`${SCRIPT.join("\n")}\n`);
    });
  const pending = [];
  for (let seed = 1; seed <= SEEDS; seed++) {
    for (let next: number = seed + pending.length; next <= SEEDS && pending.length < availableParallelism(); next++) {
      pending.push(printed(next));
    }
    assert.equal(session(seed).output, await pending.shift(), `seed ${seed}`);
  }
});

// Answers a question, types two commands, selects a revision and exports the result, for the native program to replay.
test("a lesson result from the module gets the same grade natively", async () => {
  const lesson = (await readFile("crates/app/lesson/new.yaml", "utf8")).replace("id: NAME", "id: new");
  const e = new Cluster(module).start(encodeBoot({}, { lesson }));
  e.input({ Lesson: { Answer: { step: 1, option: 2 } } });
  for (const value of ["hoge", "fuga"]) e.enter(`etcdctl put /piyo ${value}`);
  e.input({ Lesson: { Select: { step: 1, selection: { Revision: { key: "/piyo", revision: 2 } } } } });
  const file = e.query(Op.Result, encodeLog([], e.inputs));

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
  assert.equal(session(1, commands).output, `${jq}${jq}awk: function call nesting too deep\nOK\n`);
});

test("unbounded tail calls end their command before the stack does", () => {
  const programs = [
    "def f($x): f([{a: $x}]); f(1)",
    "def f: if [.] == . then . else [.] | f end; f",
    "def f: if . then {a: null} | map_values(if true then 1 + f else 0 end) else 1 | f end; f",
  ];
  const out = session(1, [programs.map((program) => `jq -n '${program}'`).join("; ")]).output;
  const error = (calls: number) => `jq: error: not modelled here: recursion deeper than ${calls} calls\n`;
  assert.equal(out, error(10000) + error(128).repeat(2));
});

// Here, because the native tests run jq without optimization.
test("an endless loop of jq ends its command", () => {
  const programs = ["[recurse(.missing)]", "last(repeat(1))", "try until(false; .)"];
  const out = session(1, [programs.map((program) => `jq -n '${program}'`).join("; ")]).output;
  assert.equal(out, "jq: error: not modelled here: more than 1000000 iterations without output\n".repeat(3));
});

const MIB = 2 ** 20;

test("memory grows in steps of 1 MiB, and freed blocks are reused", () => {
  const x = instantiate();
  const initial = x.memory.buffer.byteLength;
  for (const size of [100, 10_000]) {
    for (let i = 0; i < 20_000; i++) x.free(x.alloc(size), size);
  }
  x.alloc(MIB / 2);
  assert.equal(x.memory.buffer.byteLength - initial, MIB);
});

test("small and large blocks trap at the memory limit", () => {
  for (const size of [512, 100_000]) {
    const x = instantiate();
    const limit = x.memory.buffer.byteLength + 4 * MIB;
    x.set_memory_limit(limit);
    const allocate = (total: number) => Array.from({ length: total / size }, () => x.alloc(size));
    allocate(2 * MIB);
    assert.equal(x.memory_limit_exceeded(), 0);
    assert.throws(() => allocate(3 * MIB), WebAssembly.RuntimeError);
    assert.equal(x.memory_limit_exceeded(), 1);
    assert.ok(x.memory.buffer.byteLength <= limit);
  }
});
