// Runs the cluster's worker in Node.js with the real engine, and stands in for the page.

import "fake-indexeddb/auto";
import assert from "node:assert/strict";
import { beforeEach } from "node:test";
import {
  type ClusterRequest,
  type FromWorker,
  HEAD,
  type PlainMessage,
  type StartOptions,
} from "../../web/js/messages";
import { type Clock, manualClock } from "../../web/js/worker/clock";
import { Dispatcher } from "../../web/js/worker/dispatcher";
import { parseHead } from "../../web/js/worker/engine";
import { Outbox } from "../../web/js/worker/outbox";
import { openSocket } from "../../web/js/worker/socket";
import { useDatabase } from "../../web/js/worker/storage";
import { encode, encodeBoot, module } from "../wasm/encode";

export const engine = module;

const DATABASE = "etcdscope:/";

// Discards everything stored, like a new browser profile.
export function clearStorage() {
  globalThis.indexedDB = new IDBFactory();
  useDatabase(DATABASE);
}
beforeEach(clearStorage);

export const boot = (lesson?: string, learner?: string) =>
  encodeBoot({}, { lesson: lesson ?? null, variant: learner ? { Learner: learner } : "Default" });
const command = (message: PlainMessage): ClusterRequest => ({ type: "command", bytes: encode(message) });
export const line = (line: string, term = 1) => command({ Input: { TermLine: { term, line } } });
export const openTerminal = (term = 1) => command({ Input: { TermOpen: { term, cols: 80, rows: 24 } } });
export const cut = (from: string, to: string) => command({ Input: { Fault: { Cut: { from, to, both: true } } } });
export const writeFile = (path: string, text: string) =>
  command({ Input: { WriteFile: { path, data: [...Buffer.from(text)] } } });
export const answer = (option: number) => command({ Input: { Lesson: { Answer: { step: 1, option } } } });
export const FOCUS = encode({ Focus: { request: null, phase: null, stage: null, paused: true } });
export const share = (): ClusterRequest => ({ type: "share", focus: FOCUS });
export const pause = () => command({ Run: "Pause" });
export const go = (speed = 1000) => command({ Run: { Go: { speed } } });
export const untilIdle = () => command({ Run: { UntilIdle: { limit: 2e9 } } });
export const follow = (trace: number) => command({ Follow: { Trace: trace } });
export const breakAtEtcdctl = () =>
  command({ Breakpoints: [{ stage: "etcdctl", trace: null, verb: "", resource: "" }] });

// A wall clock that the test moves.
export class FakeClock implements Clock {
  readonly manual = false;
  private time = 0;
  private readonly timers: { at: number; work: () => void }[] = [];
  now = () => this.time;
  after = (ms: number, work: () => void) => void this.timers.push({ at: this.time + ms, work });

  // Moves by `ms`, and runs the timers that are due.
  advance(ms: number) {
    const end = this.time + ms;
    while (this.timers.sort((a, b) => a.at - b.at)[0]?.at <= end) {
      const { at, work } = this.timers.shift()!;
      this.time = at;
      work();
    }
    this.time = end;
  }
}

export class Tab {
  readonly messages: FromWorker[] = [];
  readonly outbox = new Outbox((messages) => {
    for (const message of messages) this.receive(message);
  });
  private readonly dispatcher: Dispatcher;
  private readonly unanswered = new Map<number, () => void>();
  private nextId = 0;
  private listener = (_: FromWorker) => {};

  constructor({ clock = manualClock, downloadEngine = async () => engine, open = openSocket } = {}) {
    this.dispatcher = new Dispatcher(this.outbox, clock, { downloadEngine, openSocket: open });
  }

  // Loads the page, which starts a cluster, opens a terminal and lets the cluster run.
  async load(options: Partial<StartOptions> = {}) {
    await this.send({ type: "start", boot: boot(), database: DATABASE, offline: false, ...options });
    await this.send(openTerminal(), go());
    return this;
  }

  // Sends a batch and waits for its responses. Returns the engine's output since then, with its framing.
  async send(...requests: ClusterRequest[]): Promise<string> {
    const from = this.messages.length;
    const cluster = this.starts.length;
    const calls = requests.map((request) => ({ id: this.nextId++, cluster, request }));
    const answered = calls.map(({ id }) => new Promise<void>((resolve) => this.unanswered.set(id, resolve)));
    this.dispatcher.receive(calls);
    await Promise.all(answered);
    return this.output(from);
  }

  // Returns the keys in etcd.
  async keys() {
    const output = await this.send(go(), line("echo keys=$(etcdctl get / --prefix --keys-only | xargs)=end"));
    return output.match(/keys=([^$=]*)=end/)![1];
  }

  output(from = 0) {
    const bodies = this.messages.slice(from).map((m) => (m.type === "response" ? m.bytes.subarray(HEAD) : []));
    return Buffer.concat(bodies.map((body) => Buffer.from(body))).toString();
  }

  all<T extends FromWorker["type"]>(type: T) {
    return this.messages.filter((message): message is Extract<FromWorker, { type: T }> => message.type === type);
  }

  last<T extends FromWorker["type"]>(type: T) {
    return this.all(type).at(-1)!;
  }

  // Resolves at the next message for which `matches` is true.
  next(matches: (message: FromWorker) => boolean) {
    return new Promise<void>((resolve) => (this.listener = (message) => matches(message) && resolve()));
  }

  get head() {
    return parseHead(this.last("response").bytes);
  }

  // The clusters that have started.
  get starts() {
    return this.all("response").flatMap(({ start }) => start ?? []);
  }

  // The cluster that the page would blame for a freeze.
  get watched() {
    return this.last("watch").cluster;
  }

  get notices() {
    return this.all("notice").map(({ kind }) => kind);
  }

  private receive(message: FromWorker) {
    this.messages.push(message);
    this.listener(message);
    if (message.type !== "done") return;
    this.unanswered.get(message.id)?.();
    assert.ok(this.unanswered.delete(message.id), `a second response to request ${message.id}`);
  }
}

// Returns the keys of the saved cluster, without taking it over.
export const savedKeys = async () => (await new Tab().load({ ownerIsOpen: true })).keys();
