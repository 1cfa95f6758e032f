// Tells the next visit that a cluster has frozen, so that it is not resumed (worker/recovery.ts).
//
// A page whose own thread is blocked, or whose tab has crashed, can record nothing. The record is therefore written in
// advance, and removed once the danger has passed:
//
//   the cluster is              recorded
//   starting                    until the page has drawn it, or is left
//   someone else's              whenever the page is visible, until it is left. A browser can end a hidden tab silently
//   not responding (watchdog)   until it responds, even if the page is left
//
// It is in session storage for a reload of this tab. The tab that saves the cluster also keeps it in local storage, for
// the next tab to do so.

import { KINDS, type WatchedCluster } from "./messages";
import { settled } from "./pending";
import { local, session } from "./web-storage";

const KEY = "running";

function read(area: typeof local): WatchedCluster | undefined {
  try {
    const { kind, id } = JSON.parse(area.get(KEY)!);
    return kind in KINDS ? { kind, id } : undefined;
  } catch {
    return undefined;
  }
}

export class FreezeRecord {
  // What has frozen in this tab before it was reloaded. A duplicated tab has a copy of the record, but is no reload.
  readonly beforeReload: WatchedCluster | undefined;
  private cluster: WatchedCluster | undefined;
  private readonly state = {
    isStarting: false,
    isUnresponsive: false,
    isOwner: false,
    isLeft: false,
    hasNewLink: false,
  };

  constructor() {
    const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
    if (navigation?.type === "reload") this.beforeReload = read(session);
    document.addEventListener("visibilitychange", () => this.update({}));
    addEventListener("pagehide", () => this.update({ isLeft: true }));
  }

  // Returns the cluster with which the last visit ended, if that was a freeze. An owner that is open has not ended.
  last(ownerIsOpen = false): WatchedCluster | undefined {
    return this.beforeReload ?? (ownerIsOpen ? undefined : read(local));
  }

  // Records a cluster that is about to start.
  start(cluster: WatchedCluster) {
    this.cluster = cluster;
    this.update({ isStarting: true, isUnresponsive: false });
    void settled().then(() => this.cluster === cluster && this.update({ isStarting: false }));
  }

  // Leaves the record as it is, until the next cluster starts.
  detach() {
    this.cluster = undefined;
  }

  // With `hasNewLink`, the reload that follows is for another address, and so is no repetition.
  update(change: Partial<typeof this.state>) {
    const { isStarting, isUnresponsive, isOwner, isLeft, hasNewLink } = Object.assign(this.state, change);
    if (!this.cluster) return;
    const mayFreeze = isStarting || (KINDS[this.cluster.kind].limits !== null && !document.hidden);
    const record = isUnresponsive || (mayFreeze && !isLeft) ? JSON.stringify(this.cluster) : null;
    session.set(KEY, hasNewLink ? null : record);
    if (isOwner) local.set(KEY, record);
  }
}
