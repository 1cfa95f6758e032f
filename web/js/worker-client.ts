// The page's end of the connection to the worker. It batches requests and paces the delivery of messages.

import { embedded } from "./assets";
import type { Call, ClusterRequest, FromWorker, Message, Pace, StartOptions, ToWorker } from "./messages";
import { nextFrame, setPending } from "./pending";
import { Tabs } from "./tabs";
import { forgetToken } from "./token";
import { Watchdog } from "./watchdog";

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

// Returns how often the page needs background updates. An element with `data-live` draws the passing of time itself,
// such as Raft's timers. A hidden page gets only terminal output, unless it has to pause a scenario or an example.
function pace(): Pace {
  const isLive = document.querySelector("[data-live]") !== null;
  const visible = reducedMotion.matches ? 250 : 0;
  const hidden = document.querySelector("[data-live=always]") ? 1000 : Number.POSITIVE_INFINITY;
  const active = document.hidden ? hidden : visible;
  return { active, idle: isLive ? active : Math.max(active, 500) };
}

// Requests that always replace the cluster.
const SWITCHES: ClusterRequest["type"][] = ["reset", "import-cluster", "leave-guest"];

// How long the tab that saves the cluster has to say that it is open, in ms. A test machine may be overloaded.
const OWNER_TIMEOUT_MS = { normal: 1000, test: 20_000 };

const confirmLeaving = (e: Event) => e.preventDefault();

export class WorkerClient {
  // Resolves when the first cluster has started.
  readonly started: Promise<void>;
  readonly engine: Promise<WebAssembly.Module>;
  // Sees each message as it arrives, even if the page has stopped. Returns true to withhold it from the listener.
  intercept: (message: Message) => boolean = () => false;
  private readonly worker: Worker;
  private readonly batch: Call[] = [];
  private readonly messages: (Message | { type: "done"; id: number })[] = [];
  private readonly unanswered = new Set<number>();
  private nextId = 1;
  // The number of clusters whose start has been delivered.
  private cluster = 0;
  // Set while the worker cannot respond, because its script or the engine did not load.
  private stalled: "script" | "engine" | undefined;
  private listener: ((message: Message) => void) | undefined;
  private painting = false;
  private tabs: Tabs | undefined;

  constructor(
    url: string,
    private readonly manualClock: boolean,
    // Called after the worker has been terminated, because a link's cluster exceeded its time budget.
    onTimeout: () => void,
  ) {
    this.worker = new Worker(url);
    document.addEventListener("visibilitychange", () => this.acknowledge(0));
    const watchdog = new Watchdog(
      () => this.worker.postMessage({ type: "ping" } satisfies ToWorker),
      () => {
        this.terminate();
        window.onbeforeunload = null;
        onTimeout();
      },
    );
    let compiled: (module: WebAssembly.Module) => void;
    this.engine = new Promise((resolve) => (compiled = resolve));
    this.started = new Promise((resolve) => {
      this.worker.onmessage = ({ data }: MessageEvent<FromWorker[]>) => {
        for (const message of data) {
          if (message.type === "response") resolve();
          if (message.type === "ownership") this.tabs?.setOwner(message.state === "this-tab");
          if (message.type === "compiled") compiled(message.module);
          else if (message.type === "watchdog") watchdog.setEnabled(message.enabled);
          else if (message.type === "pong") watchdog.reset();
          else if (message.type === "forget-token") forgetToken();
          else if (message.type === "at-risk") window.onbeforeunload = message.atRisk ? confirmLeaving : null;
          else if (message.type === "done" || !this.intercept(message)) this.messages.push(message);
        }
        this.deliver();
      };
    });
    this.worker.onerror = (e) => {
      // An event without a message means that the worker's script did not load.
      if (!e.message) this.stalled = "script";
      this.receive({ type: "notice", kind: e.message ? "fatal" : "script-unavailable", detail: e.message ?? "" });
    };
  }

  // Requests the first cluster, once it is known whether another tab saves it.
  async start(options: StartOptions) {
    const onChange = (ownerIsOpen: boolean) => this.post({ type: "tabs-changed", ownerIsOpen });
    if (options.database) this.tabs = new Tabs(OWNER_TIMEOUT_MS[this.manualClock ? "test" : "normal"], onChange);
    const engine = await embedded?.["engine-wasm"]?.blob.arrayBuffer();
    this.post({ type: "start", ...options, engine, ownerIsOpen: await this.tabs?.shouldYield() });
  }

  listen(listener: (message: Message) => void) {
    this.listener = listener;
    this.deliver();
  }

  // Sends a request, together with the others made in this task.
  post(request: ClusterRequest) {
    const id = this.nextId++;
    this.unanswered.add(id);
    if (request.type === "retry-download" && this.stalled === "engine") this.stalled = undefined;
    if (this.batch.push({ id, cluster: this.cluster, request }) === 1) queueMicrotask(() => this.flush());
    this.reportPending();
  }

  // Queues a message for the page, as if the worker had sent it.
  receive(message: Message) {
    if (!this.intercept(message)) this.messages.push(message);
    // The page itself can be the cause, and must not be called back in the middle of that.
    queueMicrotask(() => this.deliver());
    this.reportPending();
  }

  terminate() {
    this.worker.terminate();
  }

  private flush() {
    const calls = this.batch.splice(0);
    const transfer = calls.flatMap(({ request }) => ("bytes" in request ? [request.bytes.buffer] : []));
    this.worker.postMessage({ type: "batch", calls, manualClock: this.manualClock } satisfies ToWorker, transfer);
    // A line typed before the worker has announced the switch would reach a cluster without terminals.
    if (calls.some(({ request }) => SWITCHES.includes(request.type))) this.receive({ type: "switching" });
  }

  private acknowledge(count: number) {
    this.worker.postMessage({ type: "acknowledge", count, pace: pace() } satisfies ToWorker);
  }

  // Calls the listener. If it throws, the other messages must still be delivered and acknowledged.
  private notify(message: Message) {
    try {
      this.listener!(message);
    } catch (error) {
      reportError(error);
    }
  }

  private reportPending() {
    const hasNotice = this.messages.some((message) => message.type === "notice");
    setPending(this, hasNotice || (this.unanswered.size > 0 && !this.stalled));
  }

  // Delivers queued messages at most once per frame, and acknowledges them after painting, so that updates never pile
  // up ahead of user input.
  private deliver() {
    if (this.painting || !this.listener || this.messages.length === 0) return this.reportPending();
    this.painting = true;
    let count = 0;
    for (const message of this.messages.splice(0)) {
      if (message.type === "response") count++;
      if (message.type === "response" && message.start) this.cluster++;
      if (message.type === "download-failed") this.stalled = "engine";
      if (message.type === "done") this.unanswered.delete(message.id);
      else this.notify(message);
    }
    this.reportPending();
    void nextFrame().then(() => {
      this.painting = false;
      if (count > 0) this.acknowledge(count);
      this.deliver();
    });
  }
}
