// Owns the running cluster: replaces it on request and recovers it after a panic.
//
// A guest cluster belongs to a lesson or a share link. The user's own cluster stays saved while a guest runs.

import { type Run, decodeLog } from "../input-log";
import type { Bytes, Cause } from "../messages";
import { bootWithSaved, go, printableText, seed } from "./commands";
import { BUILD } from "./download";
import { EngineError, EnginePanic } from "./engine";
import { Lessons } from "./lessons";
import type { Outbox } from "./outbox";
import * as progress from "./progress";
import { Runner } from "./runner";
import { type RunningCluster, Saver } from "./saver";
import * as storage from "./storage";
import { type Position, Timeline } from "./timeline";

// Storage may be disabled or full, and the cluster runs without it.
export const ignore = () => undefined;

export class Supervisor implements RunningCluster {
  // Set by the first successful start.
  timeline!: Timeline;
  guest: storage.GuestKind | undefined;
  readonly runner: Runner;
  readonly lessons: Lessons;
  private readonly saver: Saver;

  constructor(
    private readonly module: WebAssembly.Module,
    private readonly outbox: Outbox,
    // The boot message of a new cluster.
    private newClusterBoot: Bytes,
    // Whether this tab may write the saved cluster.
    private readonly hasLock: boolean,
  ) {
    this.lessons = new Lessons(module, outbox, this);
    this.saver = new Saver(this, outbox, hasLock);
    this.runner = new Runner(this, outbox, this.saver);
  }

  guarded(work: () => void) {
    try {
      work();
    } catch (error) {
      if (error instanceof EnginePanic) this.recover(error);
      else if (error instanceof EngineError) this.outbox.notice("rejected", error.message);
      else throw error;
    }
  }

  // Starts the user's cluster from its saved disks, or a new one. The input log is kept only if this build wrote it.
  startOwn(saved?: storage.Saved) {
    if (!saved) return this.start(this.newClusterBoot, []);
    this.start(bootWithSaved(this.newClusterBoot, saved.blob), saved.build === BUILD ? saved.runs : undefined);
    this.outbox.post({ type: "loaded", revision: Number(saved.revision) || 0 });
  }

  // Starts a guest cluster and replays its last run.
  startGuest({ kind, boot, past, run }: Omit<storage.Guest, "build">) {
    try {
      this.guest = kind;
      this.start(boot, past, "replaying");
      this.timeline.replayRun(run);
    } catch (error) {
      this.guest = undefined;
      throw error;
    }
    if (kind === "link") this.outbox.post({ type: "guest" });
  }

  // Starts or resumes a lesson. With `keepRunning`, does nothing if that lesson is already running.
  async startLesson(boot: Bytes, keepRunning: boolean) {
    if (keepRunning && this.guest === "lesson" && String(boot) === String(this.timeline.boot)) return;
    this.prepareSwitch();
    const stored = await progress.load();
    this.start(boot, []);
    this.guest = "lesson";
    this.lessons.resume(stored);
  }

  // Starts a lesson with a learner's inputs as its future, and moves to `position`. The user's progress is not touched.
  replay(boot: Bytes, log: Bytes, position: Position) {
    this.prepareSwitch();
    this.start(boot, [], "replaying");
    this.guest = "replay";
    this.timeline.replayRun(decodeLog(log).runs[0], position);
  }

  // Starts a draft from the exercise editor, and replays the inputs in `log`. Nothing of it is saved.
  preview(boot: Bytes, log?: Bytes) {
    this.prepareSwitch();
    this.start(boot, [], log ? "replaying" : "started");
    this.guest = "preview";
    if (log) this.timeline.replayRun(decodeLog(log).runs[0]);
    this.outbox.post({ type: "preview" });
  }

  // Returns to the user's own cluster.
  async leaveGuest() {
    this.outbox.post({ type: "switching" });
    if (this.guest === "lesson") await this.lessons.save().catch(ignore);
    this.startOwn(this.hasLock ? await storage.load().catch(ignore) : undefined);
    // Cleared last, so that the guest is never saved as the user's own cluster.
    this.guest = undefined;
    if (this.hasLock) await storage.forgetGuest().catch(ignore);
  }

  // Leaves the running lesson, and deletes all lesson progress.
  async clearProgress() {
    if (this.guest === "lesson") await this.leaveGuest();
    await this.lessons.clear();
  }

  // Starts a new cluster. The user's own is kept as a backup; resetting a guest leaves it untouched.
  async reset(boot: Bytes) {
    this.prepareSwitch();
    this.start(boot, []);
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
    this.startOwn(await storage.loadBackup().catch(ignore));
    this.saveAsOwn();
  }

  async importCluster(saved: Bytes) {
    this.prepareSwitch();
    this.start(bootWithSaved(this.newClusterBoot, saved), undefined);
    this.guest = undefined;
    // IndexedDB transactions run in order, so the backup precedes the save.
    const backup = this.hasLock && storage.moveToBackup().catch(ignore);
    this.saveAsOwn();
    if (this.hasLock) await storage.forgetGuest().catch(ignore);
    if (await backup) this.outbox.notice("cluster-replaced");
  }

  exportCluster() {
    // Serializing clears the engine's dirty flag.
    if (this.timeline.head.dirty) this.saver.markUnsaved();
    this.outbox.post({ type: "file", name: "world.etcdscope", bytes: this.timeline.engine.saved() });
  }

  switchTimeline() {
    if (!this.timeline.switchBranch()) return;
    this.saver.markUnsaved();
    this.saver.saveSoon();
  }

  // Replaces the running cluster. If the engine rejects the boot message, throws and changes nothing.
  private start(boot: Bytes, earlierRuns: Run[] | undefined, cause: Cause = "started") {
    this.timeline = new Timeline(this.module, this.outbox, boot, earlierRuns, cause);
    this.saver.start();
    this.runner.start();
  }

  // Announces another cluster, and saves the user's own or the lesson so that it can be returned to.
  private prepareSwitch() {
    this.outbox.post({ type: "switching" });
    if (!this.guest) this.guarded(() => this.saver.saveNow());
    if (this.guest === "lesson") this.lessons.save().catch(ignore);
  }

  private saveAsOwn() {
    this.saver.markUnsaved();
    this.guarded(() => this.saver.saveNow());
  }

  // Reports a panic and undoes the last input. If that fails too, restarts from the saved cluster.
  private recover(panic: EnginePanic) {
    const { event, mode, speed } = this.timeline.head;
    // Skip inputs without text, such as opening a terminal.
    const inputs = this.timeline.run().inputs.map((input) => printableText(input.bytes)).filter((text) => text.length > 2);
    this.outbox.notice("crashed", `seed ${seed(this.newClusterBoot)}, event ${event}: ${panic.message}; last inputs: ${inputs.slice(-3).join(" | ")}`);
    try {
      this.timeline.dropLastInput();
      if (mode === "real-time") this.runner.command(go(speed));
    } catch {
      void storage.load().then((saved) => this.startOwn(saved));
    }
  }
}
