// Serves a database file to an engine instance, one slice at a time. `Step` in crates/app/protocol/src/snapshot.rs defines the responses.

import { type SnapshotMessage, type SnapshotRequest, errorMessage } from "../messages";
import { Engine, OP } from "./engine";

// Only workers have it.
declare const FileReaderSync: new () => { readAsArrayBuffer(blob: Blob): ArrayBuffer };

export class SnapshotReader {
  private opened: { engine: Engine; file: File } | undefined;

  constructor(private readonly post: (message: SnapshotMessage) => void) {}

  handle(request: SnapshotRequest) {
    try {
      if (request.type === "snapshot-request") return this.run(OP.snapshotRequest, request.bytes);
      this.opened = { engine: new Engine(request.module), file: request.file };
      this.run(OP.snapshotOpen, new Uint8Array(BigUint64Array.of(BigInt(request.file.size)).buffer));
    } catch (error) {
      this.post({ type: "failed", error: errorMessage(error) });
    }
  }

  // Calls the engine, and reads what it wants until it has a reply.
  private run(op: number, body: Uint8Array) {
    const { engine, file } = this.opened!;
    let step = engine.query(op, body);
    for (let reported = 0; step[0] === 0; ) {
      if (op === OP.snapshotOpen && step[1] !== reported) this.post({ type: "progress", percent: (reported = step[1]) });
      const [start, end] = [2, 10].map((at) => Number(new DataView(step.buffer).getBigUint64(at, true)));
      step = engine.query(OP.snapshotData, new Uint8Array(new FileReaderSync().readAsArrayBuffer(file.slice(start, end))));
    }
    this.post({ type: "reply", bytes: step.slice(1) });
  }
}
