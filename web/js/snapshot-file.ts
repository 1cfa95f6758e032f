// The page's end of a database file that the user opened (crates/app/protocol/src/snapshot.rs).
//
// The file gets a worker and an engine instance of its own. Closing the file, or cancelling, terminates the worker.

import { type Bytes, type SliceRequest, type SnapshotMessage, type SnapshotRequest, errorMessage } from "./messages";
import { setPending } from "./pending";

export class SnapshotFile {
  private worker: Worker | undefined;
  private busy = false;
  // Requests that wait for the worker, by slot. One replaces an older one in its slot, so that scrolling does not pile
  // them up.
  private readonly queue = new Map<number, Bytes>();
  private listener: (message: SnapshotMessage) => void = () => {};

  constructor(
    private readonly url: string,
    private readonly module: Promise<WebAssembly.Module>,
  ) {}

  listen(listener: (message: SnapshotMessage) => void) {
    this.listener = listener;
  }

  // Reads a file in place of the current one.
  async open(file: File) {
    this.close();
    const worker = new Worker(this.url);
    this.worker = worker;
    const receive = (message: SnapshotMessage) => {
      if (this.worker !== worker) return;
      if (message.type === "failed") this.close();
      if (message.type === "reply") this.sendNext();
      this.listener(message);
    };
    const read = async ({ id, start, end }: SliceRequest) => {
      try {
        const bytes = await file.slice(start, end).arrayBuffer();
        worker.postMessage({ type: "snapshot-slice", id, bytes } satisfies SnapshotRequest, [bytes]);
      } catch (error) {
        receive({ type: "failed", error: errorMessage(error) });
      }
    };
    worker.onmessage = ({ data }) => (data.type === "read" ? read(data) : receive(data));
    worker.onerror = (e) => receive({ type: "failed", error: e.message ?? "" });
    this.busy = true;
    this.listener({ type: "opening", name: file.name });
    const module = await this.module;
    if (this.worker !== worker) return;
    setPending(this, true);
    worker.postMessage({ type: "snapshot-open", module, file } satisfies SnapshotRequest);
  }

  request(slot: number, bytes: Bytes) {
    this.queue.delete(slot);
    this.queue.set(slot, bytes);
    if (!this.busy) this.sendNext();
  }

  close() {
    this.worker?.terminate();
    this.worker = undefined;
    this.queue.clear();
    setPending(this, false);
  }

  private sendNext() {
    const [next] = this.queue;
    this.busy = next !== undefined;
    setPending(this, this.busy && this.worker !== undefined);
    if (!next) return;
    this.queue.delete(next[0]);
    this.worker?.postMessage({ type: "snapshot-request", bytes: next[1] } satisfies SnapshotRequest);
  }
}
