// Serves a database file to an engine instance, one slice at a time.
// `FileResponse` in crates/model/protocol/src/snapshot.rs defines the responses.

import {
  type CopyMessage,
  Op,
  type SliceRequest,
  type SnapshotMessage,
  type SnapshotRequest,
  errorMessage,
} from "../messages";
import type { Slices } from "../slices";
import { Damaged, decompress } from "./decompress";
import { Engine, EngineError } from "./engine";

export class SnapshotReader {
  private engine: Engine | undefined;
  // The open file, and the one that it is compared with.
  private readonly files: { file: Slices; extracted?: Uint8Array }[] = [];
  private percent = 0;
  private buffer = new ArrayBuffer(0);
  // Without this reference, Chromium can collect the stream during a read, which then never completes.
  private reader: ReadableStreamBYOBReader | undefined;
  // The reads that await the page, by ID.
  private readonly reads = new Map<number, (bytes: ArrayBuffer) => void>();
  private nextRead = 0;

  constructor(private readonly post: (message: SnapshotMessage | SliceRequest | CopyMessage) => void) {}

  // The page sends a request only after the reply to the previous one.
  async handle(request: SnapshotRequest) {
    try {
      if (request.type === "snapshot-request") return await this.run(Op.SnapshotRequest, request.bytes);
      if (request.type === "snapshot-slice") {
        this.reads.get(request.id)!(request.bytes);
        return void this.reads.delete(request.id);
      }
      if (request.type === "snapshot-open") this.engine = new Engine(request.module);
      await this.open(request.type === "snapshot-open" ? 0 : 1, request.file);
    } catch (error) {
      this.post({ type: error instanceof Damaged ? "damaged" : "failed", error: errorMessage(error) });
    }
  }

  private async open(index: number, chosen: File) {
    const file = await this.readable(index, chosen);
    let isExtracted = false;
    try {
      this.percent = 0;
      // Decompressing counts as the first half of the work.
      const extracted = await decompress(file, (done) => this.report(50 * done));
      [this.files[index], isExtracted] = [{ file, extracted }, true];
      const size = new Uint8Array(BigUint64Array.of(BigInt(extracted?.length ?? file.size)).buffer);
      await this.run(Op.SnapshotOpen, Uint8Array.of(...size, index));
    } catch (error) {
      // After any other error, the engine has crashed or still waits for bytes.
      if (index === 0 || (isExtracted && !(error instanceof EngineError))) throw error;
      this.post({ type: "other-failed", error: errorMessage(error) });
    }
  }

  // Returns the file if this worker can read it, and otherwise a substitute that asks the page.
  private async readable(index: number, file: File): Promise<Slices> {
    try {
      await file.slice(0, 1).arrayBuffer();
      return file;
    } catch {
      return { size: file.size, slice: (start, end) => ({ arrayBuffer: () => this.readInPage(index, start, end) }) };
    }
  }

  private readInPage(file: number, start: number, end: number) {
    const id = this.nextRead++;
    this.post({ type: "read", id, file, start, end });
    return new Promise<ArrayBuffer>((resolve) => this.reads.set(id, resolve));
  }

  // Calls the engine, and reads what it wants until it has a reply.
  private async run(op: Op, body: Uint8Array) {
    const engine = this.engine!;
    let step = engine.query(op, body);
    while (step[0] === 0) {
      const { file, extracted } = this.files[step[18]];
      if (op === Op.SnapshotOpen) this.report(extracted ? 50 + step[1] / 2 : step[1]);
      const [start, end] = [2, 10].map((at) => Number(new DataView(step.buffer).getBigUint64(at, true)));
      step = engine.query(
        Op.SnapshotData,
        extracted?.subarray(start, end) ?? (await this.read(file.slice(start, end))),
      );
    }
    this.post({ type: step[0] === 1 ? "reply" : "copy", bytes: step.slice(1) });
  }

  private report(percent: number) {
    if (percent >= this.percent + 1) {
      this.percent = Math.floor(percent);
      this.post({ type: "progress", percent: this.percent });
    }
  }

  // Reads a slice into the same buffer each time. With a new one for each, hundreds of megabytes would await garbage
  // collection.
  private async read(slice: ReturnType<Slices["slice"]>): Promise<Uint8Array> {
    if (!("stream" in slice)) return new Uint8Array(await slice.arrayBuffer());
    try {
      this.reader = slice.stream().getReader({ mode: "byob" });
    } catch {
      // Not every browser has byte streams for files.
      return new Uint8Array(await slice.arrayBuffer());
    }
    if (this.buffer.byteLength < slice.size) this.buffer = new ArrayBuffer(slice.size);
    let filled = 0;
    while (filled < slice.size) {
      const { value, done } = await this.reader.read(new Uint8Array(this.buffer, filled, slice.size - filled));
      // Each read transfers the buffer.
      this.buffer = value!.buffer;
      filled += value!.length;
      if (done) break;
    }
    await this.reader.cancel();
    return new Uint8Array(this.buffer, 0, filled);
  }
}
