// The page's end of a database file that the user opened (crates/model/protocol/src/snapshot.rs).
//
// The file gets a worker and an engine instance of its own. Closing the file, or cancelling, terminates the worker.

import {
  type Bytes,
  type CopyMessage,
  type SliceRequest,
  type SnapshotMessage,
  type SnapshotRequest,
  errorMessage,
} from "./messages";
import { setPending } from "./pending";

// The slot of the request that opens a second file. The page has the others.
const OTHER_FILE = -100;

export class SnapshotFile {
  // The open file, and the one that it is compared with.
  private files: File[] = [];
  private worker: Worker | undefined;
  private busy = false;
  // Requests that wait for the worker, by slot. One replaces an older one in its slot, so that scrolling does not pile
  // them up.
  private readonly queue = new Map<number, SnapshotRequest>();
  private listener: (message: SnapshotMessage) => void = () => {};

  constructor(
    private readonly url: string,
    private readonly module: Promise<WebAssembly.Module>,
    private readonly startCluster: (file: string, copy: Bytes) => void,
  ) {}

  listen(listener: (message: SnapshotMessage) => void) {
    this.listener = listener;
  }

  // Reads a file in place of the current one.
  async open(file: File) {
    this.close();
    const worker = new Worker(this.url);
    [this.worker, this.files] = [worker, [file]];
    const receive = (message: SnapshotMessage | CopyMessage) => {
      if (this.worker !== worker) return;
      if (message.type === "copy") this.startCluster(file.name, message.bytes);
      if (message.type === "failed") this.close();
      else if (message.type !== "progress") this.sendNext();
      this.listener(message.type === "copy" ? { type: "copied" } : message);
    };
    const read = async ({ id, file: index, start, end }: SliceRequest) => {
      try {
        const bytes = await this.files[index].slice(start, end).arrayBuffer();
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

  // Reads a file to compare the open one with.
  openOther(file: File) {
    this.listener({ type: "opening-other", name: file.name });
    this.enqueue(OTHER_FILE, { type: "snapshot-open-other", file });
  }

  request(slot: number, bytes: Bytes) {
    this.enqueue(slot, { type: "snapshot-request", bytes });
  }

  private enqueue(slot: number, request: SnapshotRequest) {
    this.queue.delete(slot);
    this.queue.set(slot, request);
    if (!this.busy) this.sendNext();
  }

  close() {
    this.worker?.terminate();
    [this.worker, this.files] = [undefined, []];
    this.queue.clear();
    setPending(this, false);
  }

  private sendNext() {
    const [next] = this.queue;
    this.busy = next !== undefined;
    setPending(this, this.busy && this.worker !== undefined);
    if (!next) return;
    const [slot, request] = next;
    this.queue.delete(slot);
    if (request.type === "snapshot-open-other") this.files[1] = request.file;
    this.worker?.postMessage(request);
  }
}
