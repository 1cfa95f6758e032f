// Checkpoints are copies of the engine's linear memory, which holds the whole simulation. Only the newest is a full
// copy; each older one stores the 32-byte lines that differ from its successor. (Pages would be too coarse: within
// minutes most of them change slightly.) Checkpoints are thinned to a memory budget, and recent ones are kept more
// densely.

import type { Head } from "./engine";

// 32-bit words per line.
const LINE = 8;
// Words per delta record: the line's offset, then its contents.
const RECORD = 1 + LINE;
// Budget for all deltas, in bytes. A large cluster, which is slow to replay, gets a quarter of its size instead.
const BUDGET = 6 << 20;
// Above this memory size no checkpoints are taken, and rewinding replays from the last one.
const TOO_LARGE = 96 << 20;

export interface Checkpoint {
  event: bigint;
  // Virtual time, in ns.
  time: bigint;
  // Number of logged inputs applied.
  inputs: number;
  // Sequence number of the last response sent to the page.
  seq: number;
  words: number;
  // Sorted records that turn the next checkpoint into this one.
  difference: Int32Array;
}

export class Checkpoints {
  list: Checkpoint[] = [];
  private newest = new Int32Array();

  take(memory: WebAssembly.Memory, { event, now: time }: Head, inputs: number, seq: number) {
    if (memory.buffer.byteLength > TOO_LARGE) return;
    const last = this.list.at(-1);
    if (last && last.event === event && last.inputs === inputs) return;
    const now = new Int32Array(memory.buffer);
    if (last) last.difference = difference(this.newest.subarray(0, last.words), now);
    if (this.newest.length < now.length) this.newest = new Int32Array(now.length);
    this.newest.set(now);
    this.list.push({ event, time, inputs, seq, words: now.length, difference: new Int32Array() });
    this.thin();
  }

  // Loads the newest checkpoint.
  load(memory: WebAssembly.Memory) {
    const { words } = this.list.at(-1)!;
    const missing = 4 * words - memory.buffer.byteLength;
    if (missing > 0) memory.grow(missing / 65536);
    new Int32Array(memory.buffer).set(this.newest.subarray(0, words));
  }

  // Discards the checkpoints after a position.
  cut(event: bigint, inputs: number) {
    for (let last = this.list.at(-1); last && (last.event > event || last.inputs > inputs); ) {
      this.list.pop();
      last = this.list.at(-1);
      if (!last) return;
      const records = last.difference;
      for (let at = 0; at < records.length; at += RECORD) copy(records, at + 1, this.newest, records[at], LINE);
      last.difference = new Int32Array();
    }
  }

  // Drops the checkpoints whose neighbours are closest together relative to their age. Boot counts as the first one's
  // neighbour.
  private thin() {
    const { list } = this;
    const budget = Math.max(BUDGET, this.newest.byteLength / 4);
    while (list.reduce((held, c) => held + c.difference.byteLength, 0) > budget) {
      const now = list.at(-1)!.event;
      const scores = list
        .slice(0, -1)
        .map((c, i) => Number(list[i + 1].event - (list[i - 1]?.event ?? 0n)) / Number(now - c.event + 1n));
      const least = scores.indexOf(Math.min(...scores));
      const [removed] = list.splice(least, 1);
      if (least > 0) list[least - 1].difference = joined(list[least - 1].difference, removed.difference);
    }
  }
}

function copy(from: Int32Array, at: number, into: Int32Array, to: number, words: number) {
  for (let i = 0; i < words; i++) into[to + i] = from[at + i];
}

// Returns nonzero if half a line differs.
const half = (a: Int32Array, b: Int32Array, at: number) =>
  (a[at] ^ b[at]) | (a[at + 1] ^ b[at + 1]) | (a[at + 2] ^ b[at + 2]) | (a[at + 3] ^ b[at + 3]);

// Returns the lines of `old` that differ in `now`.
function difference(old: Int32Array, now: Int32Array): Int32Array {
  const lines = new Int32Array(old.length / LINE);
  let count = 0;
  for (let at = 0; at < old.length; at += LINE) if (half(old, now, at) | half(old, now, at + 4)) lines[count++] = at;
  const records = new Int32Array(count * RECORD);
  for (let i = 0; i < count; i++) {
    records[i * RECORD] = lines[i];
    copy(old, lines[i], records, i * RECORD + 1, LINE);
  }
  return records;
}

// Merges two consecutive deltas. The older one wins where both have a line.
function joined(older: Int32Array, newer: Int32Array): Int32Array {
  const both = new Int32Array(older.length + newer.length);
  let to = 0;
  for (let a = 0, b = 0; a < older.length || b < newer.length; to += RECORD) {
    const order = a === older.length ? 1 : b === newer.length ? -1 : older[a] - newer[b];
    if (order <= 0) copy(older, a, both, to, RECORD);
    else copy(newer, b, both, to, RECORD);
    if (order <= 0) a += RECORD;
    if (order >= 0) b += RECORD;
  }
  return both.slice(0, to);
}
