// The input log, which together with the boot message reproduces a cluster. It is divided into runs: a page reload
// restarts every process from disk and resets the event counter.

import type { Bytes } from "./messages";

// A position that stays meaningful under another replay version.
export interface Moment {
  // The virtual time since the run began, in ns.
  time: bigint;
  // Whether a command was running.
  busy: boolean;
}

export interface LoggedInput {
  event: bigint;
  bytes: Bytes;
  // Set once the input has been applied.
  moment?: Moment;
}

export interface Run {
  inputs: LoggedInput[];
  // The event at which its disks were saved.
  end: bigint;
  // The moment of that event, if it has been reached.
  moment?: Moment;
}

const NOTHING = new Uint8Array();

// Encodes the log for the engine as (event, length, bytes) entries. An empty entry ends a run.
export function encodeLog(past: Run[], inputs: LoggedInput[]): Uint8Array {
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

// Decodes the response to `Op::Open` (crates/model/protocol/src/host/mod.rs).
export function decodeLog(data: Uint8Array): { boot: Bytes; runs: Run[] } {
  const view = new DataView(data.buffer, data.byteOffset);
  const boot = data.slice(4, 4 + view.getUint32(0, true));
  const runs: Run[] = [];
  let inputs: LoggedInput[] = [];
  for (let at = 4 + boot.length; at < data.length; ) {
    const event = view.getBigUint64(at, true);
    const length = view.getUint32(at + 8, true);
    if (length > 0) inputs.push({ event, bytes: data.slice(at + 12, at + 12 + length) });
    else {
      runs.push({ inputs, end: event });
      inputs = [];
    }
    at += 12 + length;
  }
  return { boot, runs };
}

// Links are encoded with deflate and base64url. They avoid `Blob`, which not every worker can read (slices.ts).
const streamed = (bytes: Uint8Array) => new Response(bytes as BodyInit).body!;
const all = async (stream: ReadableStream) => new Uint8Array(await new Response(stream).arrayBuffer());

// The engine's size limit for a link. It also guards against decompression bombs.
const MAX_SIZE = 4 << 20;

export async function pack(bytes: Uint8Array): Promise<string> {
  const small = await all(streamed(bytes).pipeThrough(new CompressionStream("deflate-raw")));
  let text = "";
  for (const byte of small) text += String.fromCharCode(byte);
  return btoa(text).replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "");
}

export async function unpack(text: string): Promise<Uint8Array> {
  const small = Uint8Array.from(atob(text.replace(/-/g, "+").replace(/_/g, "/")), (c) => c.charCodeAt(0));
  let left = MAX_SIZE;
  const limit = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, out) {
      left -= chunk.length;
      if (left < 0) out.error(new Error("too long"));
      else out.enqueue(chunk);
    },
  });
  return all(streamed(small).pipeThrough(new DecompressionStream("deflate-raw")).pipeThrough(limit));
}
