// What was given to a world, run by run: a reload of the page restarts every process from its disks, and events count from 0
// again. With how the world began, it is all that is needed to run it once more.

export interface LoggedInput {
  event: bigint;
  bytes: Uint8Array;
}

export interface Run {
  inputs: LoggedInput[];
  // The event at which its disks were saved.
  end: bigint;
}

const NOTHING = new Uint8Array();

// The log as the engine reads it: event, length, bytes; an entry without bytes closes a run.
export function written(past: Run[], inputs: LoggedInput[]): Uint8Array {
  const all = [...past.flatMap((run) => [...run.inputs, { event: run.end, bytes: NOTHING }]), ...inputs];
  const out = new Uint8Array(all.reduce((size, i) => size + 12 + i.bytes.length, 0));
  const view = new DataView(out.buffer);
  let at = 0;
  for (const { event, bytes } of all) {
    view.setBigUint64(at, event, true);
    view.setUint32(at + 8, bytes.length, true);
    out.set(bytes, at + 12);
    at += 12 + bytes.length;
  }
  return out;
}

// What the engine makes of a link or a result (crates/app/protocol/src/host.rs, `Open`).
export function opened(said: Uint8Array): { boot: Uint8Array; runs: Run[] } {
  const view = new DataView(said.buffer, said.byteOffset);
  const boot = said.slice(4, 4 + view.getUint32(0, true));
  const runs: Run[] = [];
  let inputs: LoggedInput[] = [];
  for (let at = 4 + boot.length; at < said.length; ) {
    const event = view.getBigUint64(at, true);
    const length = view.getUint32(at + 8, true);
    if (length > 0) inputs.push({ event, bytes: said.slice(at + 12, at + 12 + length) });
    else {
      runs.push({ inputs, end: event });
      inputs = [];
    }
    at += 12 + length;
  }
  return { boot, runs };
}

// Bytes for an address, and back: deflate, then base64 with letters that an address may hold.
const streamed = (bytes: Uint8Array) => new Blob([bytes as BlobPart]).stream();
const all = async (stream: ReadableStream) => new Uint8Array(await new Response(stream).arrayBuffer());

// The engine reads no longer text (crates/app/lesson/src/link.rs): a few bytes can be made to unpack to more than there is memory.
const LONGEST = 4 << 20;

export async function pack(bytes: Uint8Array): Promise<string> {
  const small = await all(streamed(bytes).pipeThrough(new CompressionStream("deflate-raw")));
  let text = "";
  for (const byte of small) text += String.fromCharCode(byte);
  return btoa(text).replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "");
}

export async function unpack(text: string): Promise<Uint8Array> {
  const small = Uint8Array.from(atob(text.replace(/-/g, "+").replace(/_/g, "/")), (c) => c.charCodeAt(0));
  let left = LONGEST;
  const limit = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, out) {
      left -= chunk.length;
      if (left < 0) out.error(new Error("too long"));
      else out.enqueue(chunk);
    },
  });
  return all(streamed(small).pipeThrough(new DecompressionStream("deflate-raw")).pipeThrough(limit));
}
