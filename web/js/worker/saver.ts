// Decides when to save the running cluster. The user's own cluster is saved as its disks. A guest is saved as its
// inputs and reopened by replay, so that it can still be rewound, graded and shared.
//
// Terminal output waits for the save, within the limits below, so that a reload does not lose a write that the user has
// seen acknowledged.

import { type ClusterKind, KINDS, type NoticeKind, REPLAY_VERSION, errorMessage } from "../messages";
import type { Clock } from "./clock";
import type { ClusterStore } from "./cluster-store";
import type { Connection } from "./connection";
import type { Lessons } from "./lessons";
import type { Outbox } from "./outbox";
import type * as storage from "./storage";
import type { Timeline } from "./timeline";

export interface RunningCluster {
  readonly timeline: Timeline;
  readonly kind: ClusterKind;
  // Set for a connected guest.
  readonly connection: Connection | undefined;
  readonly lessons: Lessons;
  // Whether the user has left work in a guest, which is then only in memory.
  readonly hasReplacedGuests: boolean;
  // Runs `work`, reporting an engine error and recovering from a panic.
  guarded<T>(work: () => T): T | undefined;
}

// Minimum time between saves, and the same for a large cluster or an idle guest.
const INTERVAL_MS = 250;
const SLOW_INTERVAL_MS = 750;
// A cluster without input for this long is saved only this often. Its heartbeats change its disks all the time.
const IDLE_MS = 5000;
const IDLE_INTERVAL_MS = 15_000;
// Terminal output waits at most this long for a save, and not at all if the saved state is larger than this.
const OUTPUT_TIMEOUT_MS = 2000;
const LARGE_BYTES = 6e6;
// The user is warned from this size on. It is about half of what Chromium stores in a private window.
export const WARNING_BYTES = 64e6;

export class Saver {
  private unsaved = false;
  // The position of the last save in the current timeline.
  private saved = { event: 0n, truncations: 0 };
  private last = { at: 0, costMs: 0, bytes: 0 };
  // Resolves when a throttled save starts.
  private timer: Promise<void> | undefined;
  private inProgress: Promise<void> | undefined;
  // The last write of lesson progress. Transactions finish in order.
  private lessonSaved: Promise<unknown> | undefined;
  // The number of changes that the user has made to their own cluster, and how many of them are stored.
  private readonly edits = { made: 0, stored: 0 };
  // Why the last write of each record failed.
  private readonly errors: { saved?: string; guest?: string } = {};
  private readonly reported = new Set<NoticeKind>();
  private risk = { atRisk: false, hasUnstoredWork: false };
  // When the user last made an input or had a command running.
  private activeAt = 0;

  constructor(
    private readonly cluster: RunningCluster,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
    private readonly store: ClusterStore,
  ) {}

  // Forgets the previous timeline's position.
  start() {
    this.saved = { event: 0n, truncations: 0 };
    this.errors.guest = undefined;
  }

  markUnsaved() {
    this.unsaved = true;
  }

  // Records that the user has changed the running cluster.
  markEdited() {
    this.activeAt = this.clock.now();
    if (this.saving === "disks") this.edits.made++;
    this.reportRisk();
  }

  // Whether the user's own cluster has changes of theirs that are not stored.
  get hasUnstoredEdits() {
    return this.edits.made > this.edits.stored;
  }

  // Stops counting the owner's edits as unstored if they have changed no disk.
  dropEmptyEdits() {
    const { dirty, commandRunning } = this.cluster.timeline.head;
    const isPending = this.inProgress || (this.saving === "disks" && (dirty || commandRunning || this.unsaved));
    if (this.store.isOwner && !isPending && this.errors.saved === undefined) this.edits.stored = this.edits.made;
  }

  // In a tab that does not save, keeps the user's cluster in memory, so that it can be returned to.
  keepCopy() {
    if (!this.store.isOwner && this.saving === "disks" && !this.cluster.timeline.inPast) this.save();
  }

  // Saves any changes, now or after a delay that keeps saving to 5% of the time (up to 20% if saves would otherwise
  // lag).
  saveSoon() {
    if (!this.needsSave() || this.inProgress) return;
    const { at, costMs } = this.last;
    const waitMs = at + Math.max(INTERVAL_MS, Math.min(20 * costMs, SLOW_INTERVAL_MS), 5 * costMs) - this.clock.now();
    if (waitMs <= 0) return this.save();
    this.timer ??= this.sleep(waitMs).then(() => {
      this.timer = undefined;
      if (!this.inProgress) this.cluster.guarded(() => this.saveNow());
    });
  }

  // Like `saveSoon`, for what the passing of time has changed.
  saveAfterSlice() {
    const [{ mode, commandRunning }, now] = [this.cluster.timeline.head, this.clock.now()];
    if (commandRunning) this.activeAt = now;
    const isIdle = this.saving === "disks" && mode === "real-time" && now - this.activeAt > IDLE_MS;
    if (!isIdle || now - this.last.at > IDLE_INTERVAL_MS) this.saveSoon();
  }

  // Resolves once the current state is saved. It does not wait for later changes, which a running cluster always has.
  async flush() {
    await this.inProgress;
    if (this.clock.manual) this.cluster.guarded(() => this.saveNow());
    else if (!this.inProgress) {
      this.cluster.guarded(() => this.saveSoon());
      if (this.unsaved) await this.timer;
    }
    await Promise.all([this.inProgress, this.lessonSaved]);
  }

  // Starts to store the progress of the running lesson, if any.
  saveLesson() {
    if (this.saving !== "progress") return;
    const { lessons } = this.cluster;
    const failure = lessons.save().then(() => (lessons.store.unsaved ? "" : undefined), errorMessage);
    this.lessonSaved = failure.then((detail) => {
      this.report("progress-unsaved", detail);
      this.reportRisk();
    });
  }

  saveNow() {
    if (this.needsSave()) this.save();
  }

  // Saves the running cluster, and resolves once it is stored. The next one may never let a write finish.
  async saveBeforeSwitch() {
    this.cluster.guarded(() => this.saveNow());
    this.cluster.guarded(() => this.keepCopy());
    this.saveLesson();
    await Promise.all([this.inProgress, this.lessonSaved]);
  }

  // Saves the running cluster as the user's own. The one that it replaces becomes the backup in the same transaction.
  saveAsOwn(before: storage.Saved | undefined) {
    void this.store.forget("guest");
    this.store.allowReplacing();
    this.markEdited();
    this.save(before && { before });
  }

  // Holds terminal output until the state is saved, so that an acknowledged write or a met goal survives an immediate
  // reload.
  saveBeforeOutput() {
    const { timeline } = this.cluster;
    if (this.saving !== "disks" && timeline.head.pendingOutput) this.markUnsaved();
    if (
      !timeline.head.pendingOutput ||
      (this.saving !== "disks" && this.saving !== "progress") ||
      this.last.bytes > LARGE_BYTES ||
      !timeline.hasUserInput
    )
      return;
    this.saveNow();
    if (this.inProgress) this.outbox.holdUntil(Promise.race([this.inProgress, this.sleep(OUTPUT_TIMEOUT_MS)]));
  }

  // Holds back the response to an answer or a request for help until it is recorded, so that an immediate reload cannot
  // undo it.
  saveFirstTry() {
    if (this.saving !== "progress") return;
    this.saveLesson();
    this.outbox.holdUntil(Promise.race([this.lessonSaved, this.sleep(OUTPUT_TIMEOUT_MS)]));
  }

  private get saving() {
    return KINDS[this.cluster.kind].saving;
  }

  private needsSave(): boolean {
    const { timeline } = this.cluster;
    if (this.saving === "never") return false;
    const { event, mode, dirty } = timeline.head;
    const isDue = mode === "paused" || this.clock.manual || this.clock.now() - this.last.at > SLOW_INTERVAL_MS;
    const guestMoved = event !== this.saved.event && isDue;
    this.unsaved ||= timeline.truncations !== this.saved.truncations || (this.saving === "disks" ? dirty : guestMoved);
    return this.unsaved && (this.store.isOwner || this.saving === "progress") && !timeline.inPast;
  }

  private save(others?: Pick<storage.Clusters, "before">) {
    const { timeline, kind } = this.cluster;
    const { earlierRuns, truncations } = timeline;
    const start = this.clock.now();
    const [run, revision] = [timeline.run(), Number(timeline.head.revision)];
    const blob = this.saving === "disks" ? timeline.engine.saved() : undefined;
    this.last = { at: this.clock.now(), costMs: this.clock.now() - start, bytes: blob?.length ?? 0 };
    this.saved = { event: run.end, truncations };
    this.unsaved = false;
    this.saveLesson();
    const replayVersion = REPLAY_VERSION;
    const { origin, edited } = timeline;
    const runs = earlierRuns && [...earlierRuns, run];
    if (blob) this.write({ saved: { replayVersion, blob, revision, runs, id: origin.id }, ...others }, revision);
    else this.write({ guest: { replayVersion, kind, origin, past: earlierRuns, run, edited } }, revision);
    const isLarge = this.last.bytes > WARNING_BYTES && this.store.isOwner;
    this.report("cluster-large", isLarge ? "" : undefined);
  }

  // Starts to store the latest state of the user's cluster or the guest, and reports the outcome.
  write(records: Partial<storage.Clusters>, revision: number) {
    const key = records.guest ? "guest" : "saved";
    const { made } = this.edits;
    const finished: Promise<void> = this.store
      .write(records)
      .then(
        (written) => {
          this.errors[key] = undefined;
          if (written && key === "saved") this.edits.stored = made;
          if (written) this.outbox.post({ type: "saved", revision });
        },
        // Chromium's QuotaExceededError has no message.
        (error) => {
          this.errors[key] = errorMessage(error) || String(error);
        },
      )
      .finally(() => {
        if (this.inProgress === finished) this.inProgress = undefined;
        this.report("save-failed", this.error);
        this.reportRisk();
        // Save changes made in the meantime, even if the simulation has since paused.
        this.cluster.guarded(() => this.saveSoon());
      });
    this.inProgress = finished;
  }

  // The failure of the last save. A lesson reports its own, because its work is in the progress and not in the cluster.
  private get error() {
    if (this.saving === "progress" && !this.hasUnstoredEdits) return undefined;
    return this.errors.saved ?? (this.saving === "inputs" ? this.errors.guest : undefined);
  }

  private sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.clock.after(ms, resolve));
  }

  // Sends a notice when a condition begins, and withdraws it once there is no `detail`.
  private report(kind: NoticeKind, detail: string | undefined) {
    if (detail === undefined) {
      if (this.reported.delete(kind)) this.outbox.post({ type: "resolved", kind });
    } else if (!this.reported.has(kind)) {
      this.reported.add(kind);
      this.outbox.notice(kind, detail);
    }
  }

  // Notifies the page when leaving it would lose work, and when it no longer would.
  reportRisk() {
    const { timeline, hasReplacedGuests } = this.cluster;
    // A command can go on writing after the save that followed its input.
    const isBehind = this.saving === "inputs" || (this.saving === "disks" && this.error !== undefined);
    const hasWork = this.hasUnstoredEdits || (isBehind && timeline.edited);
    const isUnsaved = hasWork && (!this.store.isOwner || this.error !== undefined);
    const hasUnstoredWork = this.store.persistent && (isUnsaved || this.reported.has("progress-unsaved"));
    const atRisk = hasUnstoredWork || (this.store.persistent && hasReplacedGuests);
    if (atRisk === this.risk.atRisk && hasUnstoredWork === this.risk.hasUnstoredWork) return;
    this.risk = { atRisk, hasUnstoredWork };
    this.outbox.post({ type: "at-risk", ...this.risk });
  }
}
