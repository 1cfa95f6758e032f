// The page's end of the connection to the worker. It batches requests and paces the delivery of messages.

import { embedded } from "./assets";
import { FreezeRecord } from "./freeze-record";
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
  readonly freezes = new FreezeRecord();
  readonly watchdog = new Watchdog({
    ping: () => this.worker.postMessage({ type: "ping" } satisfies ToWorker),
    report: (cluster) => {
      this.freezes.update({ isUnresponsive: cluster !== undefined });
      const { hasUnstoredWork } = this;
      this.receive({ type: "unresponsive", cluster: cluster ? { kind: cluster.kind, hasUnstoredWork } : null });
    },
    expire: () => this.stop(),
  });
  // Sees each message as it arrives, even if the page has stopped. Returns true to withhold it from the listener.
  intercept: (message: Message) => boolean = () => false;
  private worker: Worker;
  // What a worker that replaces this one is started with.
  private readonly successor = {} as StartOptions;
  private hasUnstoredWork = false;
  private readonly batch: Call[] = [];
  private readonly messages: (Message | { type: "done"; id: number })[] = [];
  private readonly unanswered = new Set<number>();
  private nextId = 1;
  // The number of this worker's clusters whose start has been delivered.
  private cluster = 0;
  // Set while the worker cannot respond, because its script or the engine did not load.
  private stalled: "script" | "engine" | undefined;
  private listener: ((messages: Message[]) => void) | undefined;
  private painting = false;
  private tabs: Tabs | undefined;
  private onStarted!: () => void;
  private onCompiled!: (module: WebAssembly.Module) => void;

  constructor(
    private readonly url: string,
    private readonly manualClock: boolean,
  ) {
    this.worker = this.spawn();
    document.addEventListener("visibilitychange", () => this.acknowledge(0));
    // On a test machine, the length of a silence says nothing.
    if (!manualClock) setInterval(() => this.watchdog.tick(), 1000);
    this.engine = new Promise((resolve) => (this.onCompiled = resolve));
    this.started = new Promise((resolve) => (this.onStarted = resolve));
  }

  // Requests the first cluster, once it is known whether another tab saves it.
  async start(options: StartOptions) {
    const { boot, database, offline } = options;
    Object.assign(this.successor, { boot, database, offline });
    const onChange = (ownerIsOpen: boolean) => {
      // A frozen worker cannot report that another tab has taken over.
      if (ownerIsOpen) this.setOwner(false);
      this.post({ type: "tabs-changed", ownerIsOpen });
    };
    if (database) this.tabs = new Tabs(OWNER_TIMEOUT_MS[this.manualClock ? "test" : "normal"], onChange);
    const engine = await embedded?.["engine-wasm"]?.blob.arrayBuffer();
    const ownerIsOpen = await this.tabs?.shouldYield();
    const frozen = database ? this.freezes.last(ownerIsOpen) : undefined;
    this.post({ type: "start", ...options, engine, ownerIsOpen, frozen });
  }

  // Stops a cluster that does not respond, and starts the user's own in a new worker. The page keeps what it has.
  stop() {
    const { cluster: frozen, isUnresponsive } = this.watchdog;
    if (!isUnresponsive) return;
    this.terminate();
    this.worker = this.spawn();
    this.batch.length = this.messages.length = this.cluster = 0;
    this.unanswered.clear();
    this.hasUnstoredWork = false;
    window.onbeforeunload = null;
    forgetToken();
    this.receive({ type: "restarting" });
    this.post({ type: "start", ...this.successor, frozen });
  }

  listen(listener: (messages: Message[]) => void) {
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
    this.worker.onmessage = null;
    this.worker.terminate();
    // In this order, a freeze stays recorded.
    this.freezes.detach();
    this.watchdog.watch();
  }

  private spawn(): Worker {
    const worker = new Worker(this.url);
    worker.onmessage = ({ data }: MessageEvent<FromWorker[]>) => {
      for (const message of data) this.handle(message);
      this.deliver();
    };
    worker.onerror = (e) => {
      // An event without a message means that the worker's script did not load.
      if (!e.message) this.stalled = "script";
      this.receive({ type: "notice", kind: e.message ? "fatal" : "script-unavailable", detail: e.message ?? "" });
    };
    return worker;
  }

  // Acts on a message of the worker, and queues it if it is for the page.
  private handle(message: FromWorker) {
    switch (message.type) {
      case "compiled":
        this.successor.engine = message.module;
        return this.onCompiled(message.module);
      case "watch":
        this.watchdog.watch(message.cluster);
        return this.freezes.start(message.cluster);
      case "pong":
        return this.watchdog.reset();
      case "replaced-guests":
        this.successor.replacedGuests = message.guests;
        return;
      case "forget-token":
        return forgetToken();
      case "at-risk":
        this.hasUnstoredWork = message.hasUnstoredWork;
        window.onbeforeunload = message.atRisk ? confirmLeaving : null;
        return;
      case "response":
        this.onStarted();
        break;
      case "ownership":
        this.tabs?.setOwner(message.state === "this-tab");
        this.setOwner(message.state === "this-tab");
    }
    if (message.type === "done" || !this.intercept(message)) this.messages.push(message);
  }

  private setOwner(isOwner: boolean) {
    this.successor.ownerIsOpen = !isOwner;
    this.freezes.update({ isOwner });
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

  // Calls the listener. If it throws, the messages must still be acknowledged.
  private notify(messages: Message[]) {
    try {
      this.listener!(messages);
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
    const { worker } = this;
    let count = 0;
    const forPage: Message[] = [];
    for (const message of this.messages.splice(0)) {
      if (message.type === "response") count++;
      if (message.type === "response" && message.start) this.cluster++;
      if (message.type === "download-failed") this.stalled = "engine";
      if (message.type === "done") this.unanswered.delete(message.id);
      else forPage.push(message);
    }
    this.notify(forPage);
    this.reportPending();
    void nextFrame().then(() => {
      this.painting = false;
      if (count > 0 && worker === this.worker) this.acknowledge(count);
      this.deliver();
    });
  }
}
