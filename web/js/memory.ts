// Checkpoints: copies of the engine's linear memory between calls, which are the whole world. Pages of 4 KiB that did
// not change are shared with the checkpoint before. Beside one whole copy about SPARE bytes are kept, denser near now: to run an
// idle hour again takes seconds, and the page shall not grow with it.

const PAGE = 4096;
const WORDS = PAGE / 4;
const SPARE = 12 << 20;
// Above this a copy costs more than it gives; going back then runs again from the start.
export const TOO_LARGE = 96 << 20;

export interface Checkpoint {
  event: bigint;
  // How many inputs of the log are in it.
  inputs: number;
  // The number of the last answer the page had been told.
  seq: number;
  pages: Int32Array[];
  size: number;
}

export class Checkpoints {
  list: Checkpoint[] = [];
  // Milliseconds that the last copy took, to keep copying below a share of the run time.
  cost = 0;
  // Bytes of all pages; one page may be in several checkpoints that follow each other.
  private held = 0;

  take(memory: WebAssembly.Memory, event: bigint, inputs: number, seq: number) {
    if (memory.buffer.byteLength > TOO_LARGE) return;
    const last = this.list.at(-1);
    if (last && last.event === event && last.inputs === inputs) return;
    const start = performance.now();
    const size = memory.buffer.byteLength;
    const words = new Int32Array(memory.buffer);
    const pages: Int32Array[] = new Array(size / PAGE);
    for (let p = 0; p < pages.length; p++) {
      const old = last?.pages[p];
      if (old && same(words, p * WORDS, old)) pages[p] = old;
      else {
        pages[p] = words.slice(p * WORDS, (p + 1) * WORDS);
        this.held += PAGE;
      }
    }
    this.list.push({ event, inputs, seq, pages, size });
    this.thin();
    this.cost = performance.now() - start;
  }

  restore(c: Checkpoint, memory: WebAssembly.Memory) {
    const missing = c.size - memory.buffer.byteLength;
    if (missing > 0) memory.grow(missing / 65536);
    const words = new Int32Array(memory.buffer);
    c.pages.forEach((page, p) => words.set(page, p * WORDS));
  }

  // Forgets what lies after a point: the future that a fork leaves.
  cut(event: bigint, inputs: number) {
    for (let i = this.list.length - 1; i >= 0; i--) if (this.list[i].event > event || this.list[i].inputs > inputs) this.forget(i);
  }

  private forget(i: number) {
    const [before, gone, after] = [this.list[i - 1], this.list[i], this.list[i + 1]];
    for (let p = 0; p < gone.pages.length; p++)
      if (gone.pages[p] !== before?.pages[p] && gone.pages[p] !== after?.pages[p]) this.held -= PAGE;
    this.list.splice(i, 1);
  }

  private thin() {
    while (this.list.length > 3 && this.held > this.list.at(-1)!.size + SPARE) {
      const now = this.list.at(-1)!.event;
      let worst = 1;
      let least = Infinity;
      for (let i = 1; i < this.list.length - 2; i++) {
        const gap = Number(this.list[i + 1].event - this.list[i - 1].event);
        const age = Number(now - this.list[i].event) + 1;
        if (gap / age < least) {
          least = gap / age;
          worst = i;
        }
      }
      this.forget(worst);
    }
  }
}

function same(words: Int32Array, at: number, old: Int32Array): boolean {
  for (let i = 0; i < WORDS; i++) if (words[at + i] !== old[i]) return false;
  return true;
}
