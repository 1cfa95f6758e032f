// Finds out whether the tab that saves the cluster is open. This only decides whether a tab asks before it takes over:
// worker/cluster-store.ts keeps two tabs from writing even if an answer is late or lost.

import { track } from "./pending";
import { STORAGE_NAME, local, session } from "./web-storage";

// In local storage while a tab is the owner, so that a first tab need not wait for an answer. In session storage while
// the owner reloads. If storage is denied or full, the newest tab takes over without asking.
const KEY = "owner";

type Signal = "query" | "owner-open" | "owner-closed";

export class Tabs {
  private readonly channel = new BroadcastChannel(STORAGE_NAME);
  // Undefined until the worker has reported it.
  private isOwner: boolean | undefined;
  private readonly queries: ((ownerIsOpen: boolean) => void)[] = [];

  constructor(
    // An owner that has not answered by then has crashed or is frozen.
    private readonly timeoutMs: number,
    private readonly onChange: (ownerIsOpen: boolean) => void,
  ) {
    this.channel.onmessage = ({ data }: MessageEvent<Signal>) => this.receive(data);
    addEventListener("pagehide", () => this.leave());
    // A crashed owner has sent no signal.
    for (const event of ["focus", "visibilitychange"])
      addEventListener(event, () => this.isOwner === false && this.refresh());
  }

  // Returns whether a page that is loading should leave the saved cluster to another tab.
  async shouldYield(): Promise<boolean> {
    const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
    const wasOwner = session.get(KEY);
    session.set(KEY, null);
    return !(wasOwner && navigation?.type === "reload") && this.ownerIsOpen();
  }

  setOwner(isOwner: boolean) {
    if (isOwner) local.set(KEY, "open");
    if (isOwner && !this.isOwner) this.send("owner-open");
    this.isOwner = isOwner;
  }

  private async ownerIsOpen(): Promise<boolean> {
    if (!local.get(KEY)) return false;
    this.send("query");
    return new Promise((resolve) => {
      this.queries.push(resolve);
      setTimeout(resolve, this.timeoutMs, false);
    });
  }

  private refresh() {
    if (!document.hidden) void track(this.ownerIsOpen().then(this.onChange));
  }

  private receive(signal: Signal) {
    if (signal === "query") return void (this.isOwner && this.send("owner-open"));
    const ownerIsOpen = signal === "owner-open";
    for (const resolve of this.queries.splice(0)) resolve(ownerIsOpen);
    // A hidden tab does not take over: the user may be about to open a new one.
    if (ownerIsOpen || !document.hidden) this.onChange(ownerIsOpen);
  }

  private leave() {
    if (!this.isOwner) return;
    this.isOwner = undefined;
    local.set(KEY, null);
    session.set(KEY, "reloading");
    this.send("owner-closed");
  }

  private send(signal: Signal) {
    this.channel.postMessage(signal);
  }
}
