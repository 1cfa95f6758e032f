// Decompresses a snapshot that is in gzip or zip, as crates/bin/cli/src/source.rs does for the command line.
//
// The result is an array, not a Blob: a browser may move a large Blob to disk, and with it the cluster's Secrets.

import type { Slices } from "../slices";
import * as zip from "../unzip";

const LIMIT = 2 ** 30;

const TOO_LARGE = `the limit for a compressed snapshot is ${LIMIT / 2 ** 30} GiB when extracted; extract it first`;
const DAMAGED = "the compressed file is truncated or corrupt";
const EMPTY = "it contains no data";

// An error that is a verdict on the file, unlike a limit or a feature that is not supported.
export class Damaged extends Error {}

// Receives the share of the work that is done, from 0 to 1.
type Progress = (done: number) => void;

// A bbolt file has its magic number 16 bytes into page 0 or page 1. A page has between 1 and 64 KiB.
const MAGIC = 0xed0cdaed;
const MAGIC_OFFSETS = [0, 1, 2, 4, 8, 16, 32, 64].map((kib) => kib * 1024 + 16);
const HEAD_SIZE = 65 * 1024;

// Collects the start of the decompressed contents.
class Head {
  readonly bytes = new Uint8Array(HEAD_SIZE);
  private filled = 0;

  // Returns whether the head is complete.
  add(chunk: Uint8Array) {
    const part = chunk.subarray(0, HEAD_SIZE - this.filled);
    this.bytes.set(part, this.filled);
    this.filled += part.length;
    return this.filled === HEAD_SIZE;
  }

  isRefused() {
    const view = new DataView(this.bytes.buffer);
    return this.filled === HEAD_SIZE && MAGIC_OFFSETS.every((at) => view.getUint32(at, true) !== MAGIC);
  }
}

// Returns the contents of a compressed file, or `undefined` for any other. If their start shows that they are not a
// database, it returns only that, and the engine says what the file is.
export async function decompress(file: Slices, progress: Progress, limit = LIMIT): Promise<Uint8Array | undefined> {
  const head = String.fromCharCode(...new Uint8Array(await file.slice(0, 4).arrayBuffer()));
  if (head.startsWith("\x1f\x8b")) return gunzip(file, progress, limit);
  if (head === "PK\x03\x04" || head === "PK\x05\x06") return unzip(file, progress, limit);
}

// Decompresses twice. gzip does not declare its size, and measuring it first refuses a bomb without filling the memory.
async function gunzip(file: Slices, progress: Progress, limit: number) {
  const pass = (n: number) => chunks(file, (done) => progress((n + done) / 2));
  const head = new Head();
  let size = 0;
  try {
    for await (const chunk of pass(0)) {
      if (head.add(chunk) && head.isRefused()) return head.bytes;
      size += chunk.length;
      if (size > limit) break;
    }
  } catch (error) {
    // Concatenated gzip files are valid, but browsers reject them in the same way.
    throw error instanceof DOMException
      ? error
      : new Error(`${DAMAGED}, or has several gzip members; try gunzip, or etcdscope snapshot verify`);
  }
  checkSize(size, limit);
  const data = new Uint8Array(size);
  let filled = 0;
  for await (const chunk of pass(1)) {
    data.set(chunk, filled);
    filled += chunk.length;
  }
  return data;
}

// Extracts the only file of an archive.
async function unzip(file: Slices, progress: Progress, limit: number) {
  const files = await zip.entries(file).catch(damaged);
  const [entry] = files;
  if (!entry) throw new Damaged(EMPTY);
  if (files.length > 1) throw new Error(`the archive has ${files.length} files; extract the snapshot first`);
  if (!zip.isSupported(entry))
    throw new Error("the archive is encrypted or does not use deflate; extract the snapshot first");
  checkSize(entry.uncompressedSize, limit);
  const head = new Head();
  const write = (chunk: Uint8Array) => {
    if (head.add(chunk)) throw new Error("the head is complete");
  };
  // The extraction reports any other error again.
  await entry.getData(new WritableStream({ write })).catch(() => {});
  return head.isRefused() ? head.bytes : zip.extract(entry, progress).catch(damaged);
}

// The browser inflates all that it is given at once, up to a thousand times the size, so it gets small slices.
const SLICE = 64 << 10;

async function* chunks(blob: Slices, progress: Progress) {
  let at = 0;
  const slices = new ReadableStream<Uint8Array<ArrayBuffer>>({
    async pull(controller) {
      if (at >= blob.size) return controller.close();
      progress(at / blob.size);
      const slice = blob.slice(at, at + SLICE);
      at += SLICE;
      controller.enqueue(new Uint8Array(await slice.arrayBuffer()));
    },
  });
  const reader = slices.pipeThrough(new DecompressionStream("gzip")).getReader();
  const read = () => reader.read().catch(damaged);
  for (let next = await read(); !next.done; next = await read()) yield next.value;
}

function checkSize(size: number, limit: number) {
  if (size > limit) throw new Error(TOO_LARGE);
  if (size === 0) throw new Damaged(EMPTY);
}

// Reports bad contents, unless the cause is that the browser could not read the file.
function damaged(cause?: unknown): never {
  throw cause instanceof DOMException ? cause : new Damaged(DAMAGED);
}
