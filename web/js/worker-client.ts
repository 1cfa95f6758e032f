// The page's end of the connection to the worker. It batches requests and paces the delivery of messages.

import type { Compiled, Message, Request } from "./messages";

export const afterFrame = (work: () => void) => requestAnimationFrame(() => setTimeout(work));

// The interval between background updates, in ms, is longer for a hidden page or with reduced motion.
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
const updateInterval = () => (document.hidden ? 1000 : reducedMotion.matches ? 250 : 0);

// The longest wait for the next response of a batch, in ms. The worker may drop a command without responding.
const BATCH_TIMEOUT = 1000;

export class WorkerClient {
  // Resolves when the first cluster has started.
  readonly started: Promise<void>;
  readonly engine: Promise<WebAssembly.Module>;
  private readonly worker: Worker;
  private readonly requests: Request[] = [];
  private readonly messages: Message[] = [];
  private listener: ((message: Message) => void) | undefined;
  private painting = false;
  // Set while the rest of a batch's responses is awaited.
  private batchTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(url: string) {
    this.worker = new Worker(url, { type: "module" });
    let compiled: (module: WebAssembly.Module) => void;
    this.engine = new Promise((resolve) => (compiled = resolve));
    this.started = new Promise((resolve) => {
      this.worker.onmessage = ({ data: message }: MessageEvent<Message | Compiled>) => {
        if (message.type === "compiled") return compiled(message.module);
        if (message.type === "response") resolve();
        this.receive(message);
      };
    });
    // An event without a message means that the worker's script did not load.
    this.worker.onerror = (e) => this.receive({ type: "notice", kind: e.message ? "fatal" : "script-unavailable", detail: e.message ?? "" });
  }

  listen(listener: (message: Message) => void) {
    this.listener = listener;
    this.deliver();
  }

  // Sends a request. Commands sent in one task are marked as a batch, so that their responses are rendered together.
  post(request: Request) {
    if (this.requests.push(request) === 1) queueMicrotask(() => this.flush());
  }

  // Queues a message for the page. Half a batch is not delivered, because the page would act on a state that the batch only passes through.
  receive(message: Message) {
    this.messages.push(message);
    if (message.type !== "response") return this.deliver();
    clearTimeout(this.batchTimer);
    if (message.more) this.batchTimer = setTimeout(() => this.endBatch(), BATCH_TIMEOUT);
    else this.endBatch();
  }

  terminate() {
    this.worker.terminate();
  }

  private endBatch() {
    this.batchTimer = undefined;
    this.deliver();
  }

  private flush() {
    const batch = this.requests.splice(0);
    for (const [i, request] of batch.entries()) {
      if (request.type === "command") request.more = batch[i + 1]?.type === "command";
      this.worker.postMessage(request, "bytes" in request ? [request.bytes.buffer] : []);
    }
  }

  // Delivers queued messages at most once per frame, and acknowledges them after painting, so that updates never pile up ahead of
  // user input. A hidden page gets no animation frames and uses a timer.
  private deliver() {
    if (this.painting || this.batchTimer !== undefined || !this.listener || this.messages.length === 0) return;
    const messages = this.messages.splice(0);
    this.painting = true;
    for (const message of messages) this.listener(message);
    const count = messages.filter((message) => message.type === "response").length;
    const painted = () => {
      this.painting = false;
      if (count > 0) this.post({ type: "acknowledge", count, interval: updateInterval() });
      this.deliver();
    };
    if (document.hidden) setTimeout(painted);
    else afterFrame(painted);
  }
}
