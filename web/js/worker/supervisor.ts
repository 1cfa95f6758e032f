// Owns the running cluster: replaces it on request and recovers it after a panic.
//
// A guest cluster belongs to a lesson or a share link. The user's own cluster stays saved while a guest runs.

import { type Run, decodeLog } from "../input-log";
import { type Bytes, type Cause, CommandKind, REPLAY_VERSION, errorMessage } from "../messages";
import type { Clock } from "./clock";
import { Engine, EngineError, EnginePanic } from "./engine";
import { Lessons } from "./lessons";
import type { Outbox } from "./outbox";
import { Runner } from "./runner";
import { type RunningCluster, Saver } from "./saver";
import * as storage from "./storage";
import { ignore } from "./storage";
import { type Origin, type Position, Timeline } from "./timeline";
import { Unreadable } from "./unreadable";

export class Supervisor implements RunningCluster {
  // Set by the first successful start.
  timeline!: Timeline;
  guest: storage.GuestKind | undefined;
  readonly runner: Runner;
  readonly lessons: Lessons;
  readonly unreadable: Unreadable;
  private readonly saver: Saver;
  // The restart after a failed recovery.
  private restarting: Promise<void> | undefined;

  constructor(
    private readonly module: WebAssembly.Module,
    private readonly outbox: Outbox,
    clock: Clock,
    // The boot message of a new cluster.
    private newClusterBoot: Bytes,
    // Whether this tab may write the saved cluster.
    private readonly hasLock: boolean,
  ) {
    this.unreadable = new Unreadable(outbox);
    this.lessons = new Lessons(module, outbox, this, this.unreadable);
    this.saver = new Saver(this, outbox, clock, hasLock);
    this.runner = new Runner(this, outbox, clock, this.saver);
  }

  guarded<T>(work: () => T): T | undefined {
    try {
      return work();
    } catch (error) {
      if (error instanceof EnginePanic) this.recover(error);
      else if (error instanceof EngineError) this.outbox.notice("rejected", error.message);
      else throw error;
    }
  }

  // Resolves once the step in progress has ended and the state after it is saved.
  async settle() {
    await this.runner.stepEnded();
    await this.restarting;
    await this.saver.flush();
  }

  // Starts the user's cluster from its saved disks, or a new one if there are none or they cannot be read. The input
  // log is kept only if it has this replay version.
  async startOwn(saved: storage.Saved | undefined, key: storage.Key = "saved") {
    try {
      if (saved) {
        if (!(saved.blob instanceof Uint8Array)) throw new Error("not a saved cluster");
        const runs = saved.replayVersion === REPLAY_VERSION ? saved.runs : undefined;
        this.start({ boot: this.newClusterBoot, saved: saved.blob }, runs);
        this.guest = undefined;
        return this.outbox.post({ type: "loaded", revision: Number(saved.revision) || 0 });
      }
    } catch (error) {
      await this.unreadable.setAside(key, saved, error);
      await storage.forget(key).catch(ignore);
    }
    this.start({ boot: this.newClusterBoot }, []);
    this.guest = undefined;
  }

  // Moves to another point of the timeline.
  move(rewind: () => void) {
    // Saving is throttled, and stops while an earlier moment is shown.
    this.saver.saveLesson();
    this.runner.forgetDemand();
    rewind();
  }

  // Starts a guest cluster and replays its last run.
  startGuest({ kind, origin, past, run }: Omit<storage.Guest, "replayVersion">) {
    try {
      this.guest = kind;
      this.start(origin, past, "replaying");
      this.timeline.replayRun(run);
    } catch (error) {
      this.guest = undefined;
      throw error;
    }
    if (kind === "link") this.outbox.post({ type: "guest" });
  }

  // Starts or resumes a lesson. With `keepRunning`, does nothing if that lesson is already running.
  async startLesson(boot: Bytes, keepRunning: boolean) {
    if (keepRunning && this.guest === "lesson" && String(boot) === String(this.timeline.origin.boot)) return;
    this.prepareSwitch();
    const stored = await this.lessons.store.load();
    this.start({ boot }, []);
    this.guest = "lesson";
    this.lessons.resume(stored);
    this.saver.saveLesson();
  }

  // Starts a lesson with a learner's inputs as its future, and moves to `position`. The user's progress is not touched.
  replay(boot: Bytes, log: Bytes, position: Position) {
    this.prepareSwitch();
    this.start({ boot }, [], "replaying");
    this.guest = "replay";
    this.timeline.replayRun(decodeLog(log).runs[0], position);
  }

  // Starts a draft from the exercise editor, and replays the inputs in `log`. Nothing of it is saved.
  preview(boot: Bytes, log?: Bytes) {
    this.prepareSwitch();
    this.start({ boot }, [], log ? "replaying" : "started");
    this.guest = "preview";
    if (log) this.timeline.replayRun(decodeLog(log).runs[0]);
    this.outbox.post({ type: "preview" });
  }

  // Returns to the user's own cluster.
  async leaveGuest() {
    this.outbox.announceSwitch();
    if (this.guest === "lesson") await this.lessons.save().catch(ignore);
    await this.startOwn(this.hasLock ? await storage.load().catch(ignore) : undefined);
    if (this.hasLock) await storage.forget("guest").catch(ignore);
  }

  // Leaves the running lesson, and deletes all lesson progress.
  async clearProgress() {
    if (this.guest === "lesson") await this.leaveGuest();
    await this.lessons.clear();
  }

  // Starts a new cluster. The user's own is kept as a backup; resetting a guest leaves it untouched.
  async reset(boot: Bytes) {
    this.prepareSwitch();
    this.start({ boot }, []);
    this.saver.markUnsaved(false);
    if (this.guest) {
      this.guest = "link";
      return this.outbox.post({ type: "guest" });
    }
    this.newClusterBoot = boot;
    if (this.hasLock && (await storage.moveToBackup().catch(ignore))) this.outbox.notice("cluster-replaced");
  }

  // Undoes a reset or an import. The page saved that cluster's terminal contents when it was replaced.
  async restoreBackup() {
    await this.startOwn(await storage.loadBackup().catch(ignore), "before");
    this.saveAsOwn();
  }

  async importCluster(saved: Bytes) {
    this.prepareSwitch();
    this.start({ boot: this.newClusterBoot, saved }, undefined);
    this.guest = undefined;
    // IndexedDB transactions run in order, so the backup precedes the save.
    const backup = this.hasLock && storage.moveToBackup().catch(ignore);
    this.saveAsOwn();
    if (this.hasLock) await storage.forget("guest").catch(ignore);
    if (await backup) this.outbox.notice("cluster-replaced");
  }

  exportCluster() {
    // Serializing clears the engine's dirty flag.
    if (this.timeline.head.dirty) this.saver.markUnsaved();
    this.outbox.post({ type: "file", name: "world.etcdscope", bytes: this.timeline.engine.saved() });
  }

  switchTimeline() {
    if (!this.timeline.switchBranch()) return;
    this.runner.forgetDemand();
    this.saver.markUnsaved();
    this.saver.saveSoon();
  }

  // Replaces the running cluster. If the engine rejects the boot message, throws and changes nothing.
  private start(origin: Origin, earlierRuns: Run[] | undefined, cause: Cause = "started") {
    this.timeline = new Timeline(this.module, this.outbox, origin, earlierRuns, cause);
    this.saver.start();
    this.runner.start();
  }

  // Announces another cluster, and saves the user's own or the lesson so that it can be returned to.
  private prepareSwitch() {
    this.outbox.announceSwitch();
    if (!this.guest) this.guarded(() => this.saver.saveNow());
    this.saver.saveLesson();
  }

  private saveAsOwn() {
    this.saver.markUnsaved();
    this.guarded(() => this.saver.saveNow());
  }

  // Reports a panic and undoes the last input. If that fails too, restarts from the saved cluster.
  private recover(panic: EnginePanic) {
    const { timeline } = this;
    const { event, mode, speed } = timeline.head;
    // The instance that panicked cannot describe them.
    const engine = new Engine(this.module);
    const inputs = timeline.run().inputs.map((input) => engine.describe(input.bytes));
    const texts = inputs
      .filter(({ kind }) => kind !== CommandKind.TerminalSetup)
      .map(({ kind, text }) => text.slice(0, 200) || CommandKind[kind]);
    this.outbox.notice(
      "crashed",
      `seed ${timeline.seed}, event ${event}: ${panic.message}; last inputs: ${texts.slice(-3).join(" | ")}`,
    );
    this.runner.forgetDemand();
    try {
      timeline.dropLastInput();
      if (mode === "real-time") this.runner.resume(speed);
    } catch {
      this.restarting = storage
        .load()
        .catch(ignore)
        .then((saved) => this.startOwn(saved))
        .catch((error) => this.outbox.notice("fatal", errorMessage(error)));
    }
  }
}
