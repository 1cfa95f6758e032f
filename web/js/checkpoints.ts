// Checkpoints: the engine's linear memory as it was between two calls, which is the whole world. The newest is a whole copy; each
// older one holds the lines in which it differs from the next. (Within minutes a world writes to most of its pages, but to little of
// each.) They are thinned to a budget, denser near now: to run an idle hour again takes seconds, and the page shall not grow with it.

// Words of a line.
const LINE = 8;
// Words of a record of a difference: where the line begins, then the line.
const RECORD = 1 + LINE;
// Bytes of all differences; a large world, which takes long to run again, has a quarter of its size.
const BUDGET = 6 << 20;
// Above this a copy costs more than it gives; going back then runs again from the last one.
const TOO_LARGE = 96 << 20;

export interface Checkpoint {
  event: bigint;
  // How many inputs of the log are in it.
  inputs: number;
  // The number of the last answer the page had been told.
  seq: number;
  words: number;
  // Records, in order, that make the next checkpoint this one.
  difference: Int32Array;
}

export class Checkpoints {
  list: Checkpoint[] = [];
  // Milliseconds that the last copy took, to keep copying below a share of the run time.
  cost = 0;
  private newest = new Int32Array();

  take(memory: WebAssembly.Memory, event: bigint, inputs: number, seq: number) {
    if (memory.buffer.byteLength > TOO_LARGE) return;
    const last = this.list.at(-1);
    if (last && last.event === event && last.inputs === inputs) return;
    const start = performance.now();
    const now = new Int32Array(memory.buffer);
    if (last) last.difference = difference(this.newest.subarray(0, last.words), now);
    if (this.newest.length < now.length) this.newest = new Int32Array(now.length);
    this.newest.set(now);
    this.list.push({ event, inputs, seq, words: now.length, difference: new Int32Array() });
    this.thin();
    this.cost = performance.now() - start;
  }

  // Puts the newest one in place.
  restore(memory: WebAssembly.Memory) {
    const { words } = this.list.at(-1)!;
    const missing = 4 * words - memory.buffer.byteLength;
    if (missing > 0) memory.grow(missing / 65536);
    new Int32Array(memory.buffer).set(this.newest.subarray(0, words));
  }

  // Forgets what lies after a point: the future that a fork leaves.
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

  // The one goes whose neighbours are closest for its age. Before the first is the world's beginning.
  private thin() {
    const { list } = this;
    const budget = Math.max(BUDGET, this.newest.byteLength / 4);
    while (list.reduce((held, c) => held + c.difference.byteLength, 0) > budget) {
      const now = list.at(-1)!.event;
      const worth = list.slice(0, -1).map((c, i) => Number(list[i + 1].event - (list[i - 1]?.event ?? 0n)) / Number(now - c.event + 1n));
      const least = worth.indexOf(Math.min(...worth));
      const [gone] = list.splice(least, 1);
      if (least > 0) list[least - 1].difference = joined(list[least - 1].difference, gone.difference);
    }
  }
}

function copy(from: Int32Array, at: number, into: Int32Array, to: number, words: number) {
  for (let i = 0; i < words; i++) into[to + i] = from[at + i];
}

// Not 0 if half a line differs.
const half = (a: Int32Array, b: Int32Array, at: number) => (a[at] ^ b[at]) | (a[at + 1] ^ b[at + 1]) | (a[at + 2] ^ b[at + 2]) | (a[at + 3] ^ b[at + 3]);

// The lines of `old` that are not so in `now`.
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

// Two steps back as one: of a line that both have, the older counts.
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
