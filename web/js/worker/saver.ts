// Decides when to save the running cluster. The user's own cluster is saved as its disks. A guest is saved as its
// inputs and restored by replay, so that it can still be rewound, graded and shared.

import { REPLAY_VERSION, errorMessage } from "../messages";
import type { Clock } from "./clock";
import type { Lessons } from "./lessons";
import type { Outbox } from "./outbox";
import * as storage from "./storage";
import type { Timeline } from "./timeline";

export interface RunningCluster {
  readonly timeline: Timeline;
  // Undefined while the user's own cluster runs.
  readonly guest: storage.GuestKind | undefined;
  readonly lessons: Lessons;
  // Runs `work`, reporting an engine error and recovering from a panic.
  guarded<T>(work: () => T): T | undefined;
}

// Minimum time between saves, and the same for a large cluster or an idle guest.
const INTERVAL_MS = 250;
const SLOW_INTERVAL_MS = 750;
// Terminal output waits at most this long for a save, and not at all if the saved state is larger than this.
const OUTPUT_TIMEOUT_MS = 2000;
const LARGE_BYTES = 6e6;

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
  private readonly reportedErrors = new Set<string>();

  constructor(
    private readonly cluster: RunningCluster,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
    // Whether this tab may write the saved cluster.
    private readonly hasLock: boolean,
  ) {}

  // Forgets the previous timeline's position.
  start() {
    this.saved = { event: 0n, truncations: 0 };
  }

  markUnsaved(unsaved = true) {
    this.unsaved = unsaved;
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
    if (this.cluster.guest !== "lesson") return;
    this.lessonSaved = this.cluster.lessons.save().catch((error) => this.reportOnce(errorMessage(error)));
  }

  saveNow() {
    if (this.needsSave()) this.save();
  }

  // Holds terminal output until the state is saved, so that an acknowledged write or a met goal survives an immediate
  // reload.
  saveBeforeOutput() {
    const { timeline, guest } = this.cluster;
    if (guest && timeline.head.pendingOutput) this.markUnsaved();
    if (
      !timeline.head.pendingOutput ||
      (guest && guest !== "lesson") ||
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
    if (this.cluster.guest !== "lesson") return;
    this.saveLesson();
    this.outbox.holdUntil(Promise.race([this.lessonSaved, this.sleep(OUTPUT_TIMEOUT_MS)]));
  }

  private needsSave(): boolean {
    const { timeline, guest } = this.cluster;
    if (guest === "replay" || guest === "preview") return false;
    const { event, mode, dirty } = timeline.head;
    const isDue = mode === "paused" || this.clock.manual || this.clock.now() - this.last.at > SLOW_INTERVAL_MS;
    const guestMoved = event !== this.saved.event && isDue;
    this.unsaved ||= timeline.truncations !== this.saved.truncations || (guest ? guestMoved : dirty);
    return this.unsaved && (this.hasLock || guest === "lesson") && !timeline.inPast;
  }

  private save() {
    const { timeline, guest } = this.cluster;
    const { earlierRuns, truncations } = timeline;
    const start = this.clock.now();
    const [run, revision] = [timeline.run(), Number(timeline.head.revision)];
    const blob = guest ? undefined : timeline.engine.saved();
    this.last = { at: this.clock.now(), costMs: this.clock.now() - start, bytes: blob?.length ?? 0 };
    this.saved = { event: run.end, truncations };
    this.unsaved = false;
    this.saveLesson();
    if (!this.hasLock) return;
    const written = blob
      ? storage.save({ replayVersion: REPLAY_VERSION, blob, revision, runs: earlierRuns && [...earlierRuns, run] })
      : storage.saveGuest({
          replayVersion: REPLAY_VERSION,
          kind: guest!,
          origin: timeline.origin,
          past: earlierRuns,
          run,
        });
    const finished: Promise<void> = written
      .then(
        () => this.outbox.post({ type: "saved", revision }),
        (error) => this.reportOnce(errorMessage(error)),
      )
      .finally(() => {
        if (this.inProgress === finished) this.inProgress = undefined;
        // Save changes made in the meantime, even if the simulation has since paused.
        this.cluster.guarded(() => this.saveSoon());
      });
    this.inProgress = finished;
  }

  private sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.clock.after(ms, resolve));
  }

  private reportOnce(error: string) {
    if (!this.reportedErrors.has(error)) this.outbox.notice("save-failed", error);
    this.reportedErrors.add(error);
  }
}
