// Notices a cluster that does not respond. Only the page can, because an engine call cannot be interrupted.

import { KINDS, type WatchedCluster } from "./messages";

// When the user is first told of a silence, and how often again if they have chosen to wait, in seconds.
export const NOTICE_SECONDS = 10;
export const REMINDER_SECONDS = 30;

export interface WatchdogHooks {
  // Requests a response from the worker.
  ping(): void;
  // Called with the cluster when the user should be told, and without when it responds again.
  report(cluster?: WatchedCluster): void;
  // Called when the cluster has exceeded the time limit of its kind.
  expire(): void;
}

export class Watchdog {
  cluster: WatchedCluster | undefined;
  // Counted in ticks, so that the time for which the computer sleeps does not count.
  private silentSeconds = 0;

  constructor(private readonly hooks: WatchdogHooks) {}

  get isUnresponsive() {
    return this.silentSeconds >= NOTICE_SECONDS;
  }

  // Blames any further silence on this cluster, or watches none.
  watch(cluster?: WatchedCluster) {
    this.cluster = cluster;
    this.reset();
  }

  // Records that the worker has responded.
  reset() {
    const wasUnresponsive = this.isUnresponsive;
    this.silentSeconds = 0;
    if (wasUnresponsive) this.hooks.report();
  }

  // Must be called once a second.
  tick() {
    if (!this.cluster) return;
    const seconds = ++this.silentSeconds;
    if (seconds === 1) this.hooks.ping();
    else if (seconds === KINDS[this.cluster.kind].limits?.seconds) this.hooks.expire();
    else if (seconds % REMINDER_SECONDS === NOTICE_SECONDS) this.hooks.report(this.cluster);
  }
}
