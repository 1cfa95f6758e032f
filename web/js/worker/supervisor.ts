// Owns the running cluster: replaces it on request and recovers it after a panic.

import { type Run, decodeLog } from "../input-log";
import {
  type Bytes,
  type Cause,
  type ClusterKind,
  CommandKind,
  KINDS,
  Op,
  type PlayedScenario,
  REPLAY_VERSION,
  type Start,
  type Welcome,
  errorMessage,
} from "../messages";
import type { Clock } from "./clock";
import type { ClusterStore } from "./cluster-store";
import type { Connection } from "./connection";
import { Engine, EngineError, EnginePanic, MEMORY_LIMIT, OutOfMemory } from "./engine";
import { Lessons, hash } from "./lessons";
import type { Outbox } from "./outbox";
import { Presenter } from "./presenter";
import * as progress from "./progress";
import { Recovery } from "./recovery";
import { Runner } from "./runner";
import { type RunningCluster, Saver } from "./saver";
import { type GuestInputs, type Saved, ignore } from "./storage";
import { type Origin, type Position, Timeline } from "./timeline";
import { Unreadable } from "./unreadable";

// Returns the `id` of a new cluster's origin.
export const newId = () => String(Math.random());

export class Supervisor implements RunningCluster {
  // Set by the first successful start.
  timeline!: Timeline;
  kind: ClusterKind = "own";
  connection: Connection | undefined;
  // Set while the cluster is that of a presentation.
  presenter: Presenter | undefined;
  readonly runner: Runner;
  readonly lessons: Lessons;
  readonly unreadable: Unreadable;
  readonly recovery: Recovery;
  private readonly saver: Saver;
  // The user's work in the clusters of answers and links that they have left, the next to return to last. Not stored.
  private readonly replacedGuests: GuestInputs[] = [];
  // Whether an input of the running cluster has been undone to stay within its memory limit.
  private hasRunOutOfMemory = false;
  private takingOver: Promise<void> | undefined;
  // Set while the engine is unusable and the saved cluster is being loaded.
  private restarting: Promise<void> | undefined;

  constructor(
    private readonly module: WebAssembly.Module,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
    // The boot message of a new cluster.
    private newClusterBoot: Bytes,
    private readonly store: ClusterStore,
  ) {
    this.unreadable = new Unreadable(outbox);
    this.lessons = new Lessons(module, outbox, this, new progress.Store(this.unreadable, store.persistent));
    this.recovery = new Recovery(this, outbox, store);
    this.saver = new Saver(this, outbox, clock, store);
    this.runner = new Runner(this, outbox, clock, this.saver);
  }

  guarded<T>(work: () => T): T | undefined {
    if (this.restarting) return;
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

  // Tells the page which cluster is to blame if the worker stops responding from now on.
  watch(kind: ClusterKind, id = "") {
    this.outbox.postNow({ type: "watch", cluster: { kind, id } });
  }

  // Starts the user's cluster from its saved disks, or a new one if there are none or they cannot be read. The input
  // log is kept only if it has this replay version.
  async startOwn(saved: Saved | undefined, key: "saved" | "before" = "saved") {
    if (saved?.frozen) {
      const hasBackup = (await this.store.load("before")) !== undefined;
      this.start({ kind: "stand-in" }, { boot: this.newClusterBoot }, []);
      return this.outbox.notice(hasBackup ? "own-frozen-with-backup" : "own-frozen");
    }
    try {
      if (saved) {
        if (!(saved.blob instanceof Uint8Array)) throw new Error("not a saved cluster");
        const runs = saved.replayVersion === REPLAY_VERSION ? saved.runs : undefined;
        this.start({ kind: "own" }, { boot: this.newClusterBoot, saved: saved.blob, id: saved.id }, runs);
        return this.outbox.post({ type: "loaded", revision: Number(saved.revision) || 0 });
      }
    } catch (error) {
      await this.unreadable.setAside(key, saved, error);
      await this.store.forget(key);
    }
    this.start({ kind: "own" }, { boot: this.newClusterBoot, id: newId() }, []);
  }

  // Starts the user's cluster, although it has frozen before.
  async retryOwn() {
    await this.prepareSwitch();
    const saved = await this.store.load("saved");
    await this.startOwn(saved && { ...saved, frozen: false });
    this.saver.markUnsaved();
    this.guarded(() => this.saver.saveNow());
  }

  // Moves to another point of the timeline.
  move(rewind: () => void) {
    this.presenter?.leave();
    // Saving is throttled, and stops while an earlier moment is shown.
    this.saver.saveLesson();
    this.saver.keepCopy();
    this.runner.forgetDemand();
    rewind();
  }

  // Undoes the last command. A cluster that was running continues from there.
  undoAction() {
    const { mode, speed } = this.timeline.head;
    this.move(() => {
      if (this.kind === "replay" || !this.timeline.undoAction()) return this.outbox.notice("nothing-to-undo");
      this.saver.markEdited();
      if (mode === "real-time") this.runner.resume(speed);
    });
  }

  // Handles news of the other tabs. Once the owner has closed, a copy without changes gives way to the saved cluster.
  async tabsChanged(ownerIsOpen: boolean) {
    await this.takingOver;
    this.saver.dropEmptyEdits();
    await this.store.verify();
    if (this.store.isOwner) return;
    if (ownerIsOpen) this.store.setState("other-tab");
    else if (this.saver.hasUnstoredEdits) this.store.setState("vacant");
    else await this.takeOver();
  }

  // Makes this tab the one that saves. It continues with the saved cluster, and a changed copy becomes the backup. Once
  // the other tab has closed, the user is offered the reverse.
  async takeOver() {
    if (!this.store.isOwner) this.takingOver ??= this.becomeOwner().finally(() => (this.takingOver = undefined));
    await this.takingOver;
  }

  private async becomeOwner() {
    const { store, saver } = this;
    await store.claim();
    const [latest, guest] = await Promise.all([store.loadStored("saved"), store.loadStored("guest")]);
    this.guarded(() => saver.keepCopy());
    const unstored = store.takeUnstored();
    const copy = saver.hasUnstoredEdits ? unstored : undefined;
    const keepsCopy = copy && (store.isVacant || !latest);
    if (!keepsCopy && this.kind === "own") {
      this.outbox.announceSwitch();
      await this.startOwn(latest);
    }
    store.setState("this-tab");
    const [saved, before] = keepsCopy ? [copy, latest] : [latest, copy];
    if (copy && saved) saver.write({ saved, before }, saved.revision);
    if (before) this.outbox.notice(keepsCopy ? "copy-saved" : "cluster-replaced");
    saver.markUnsaved();
    // A reload must not lead to the other tab's guest, unless nothing else has the work that was done in it.
    if (guest && !(guest.kind === "link" && guest.edited)) await store.forget("guest");
  }

  // Starts a guest cluster and replays its last run.
  startGuest(
    { kind, origin, past, run, edited = false, frozen }: GuestInputs,
    shown: Pick<Start, "evidence" | "focus"> = {},
  ) {
    this.start({ kind, answer: origin.answer, paused: frozen, ...shown }, origin, past, "replaying");
    this.timeline.replayRun(run);
    this.timeline.edited = edited;
  }

  reopenGuest(guest: GuestInputs) {
    return this.switchCluster(() => this.startGuest(guest));
  }

  // Plays the scenario of an answer to get its inputs. They then start a guest, as those of a share link do.
  async startScenario(answer: string, text: string, keepEdited: boolean) {
    if (keepEdited && this.timeline.origin.answer === answer && this.timeline.edited) return;
    await this.switchCluster(() => {
      const [id, engine] = [newId(), new Engine(this.module, MEMORY_LIMIT)];
      this.watch("link", id);
      const [played, log] = engine.queryJson<PlayedScenario>(Op.Scenario, new TextEncoder().encode(text));
      const [{ boot, runs }, evidence] = [decodeLog(log), Uint8Array.from(played.evidence)];
      this.startGuest({ kind: "link", origin: { boot, answer, id }, past: [], run: runs[0] }, { evidence });
    });
  }

  // Starts or resumes a lesson. With `keepRunning`, does nothing if its furthest attempt is already running. An attempt
  // that has frozen is resumed only if this `isRetry`.
  async startLesson(boot: Bytes, keepRunning: boolean, isRetry = false) {
    const isRunning = this.kind === "lesson" && String(boot) === String(this.timeline.origin.boot);
    if (keepRunning && isRunning && !(await this.lessons.isOvertaken())) return;
    await this.prepareSwitch();
    const all = await this.lessons.store.load();
    this.tryToStart(() => {
      this.start({ kind: "lesson", paused: isRetry || undefined }, { boot, id: hash(boot) }, []);
      const stored = this.lessons.unfinished(all);
      if (stored?.frozen && !isRetry) {
        this.recovery.retryGuest = () => this.startLesson(boot, false, true);
        this.outbox.notice("attempt-frozen");
      } else if (stored) this.lessons.resume(stored.result);
      this.saver.saveLesson();
    });
  }

  // Starts a lesson with a learner's inputs as its future, and moves to `position`. The user's progress is not touched.
  replay(boot: Bytes, log: Bytes, position: Position) {
    return this.switchCluster(() => {
      this.start({ kind: "replay" }, { boot }, [], "replaying");
      this.timeline.replayRun(decodeLog(log).runs[0], position);
    });
  }

  // Starts a draft from the exercise editor, and replays the inputs in `log`. Nothing of it is saved.
  preview(boot: Bytes, log?: Bytes) {
    return this.switchCluster(() => {
      this.start({ kind: "preview" }, { boot }, [], log ? "replaying" : "started");
      if (log) this.timeline.replayRun(decodeLog(log).runs[0]);
    });
  }

  // Starts the cluster of a presentation, whose boot message and inputs are in `log`. Nothing of it is saved.
  present(log: Bytes) {
    const { boot, runs } = decodeLog(log);
    return this.switchCluster(() => {
      this.start({ kind: "presentation" }, { boot }, []);
      const guarded = (work: () => void) => this.guarded(work);
      this.presenter = new Presenter(this.timeline, runs[0].inputs, this.outbox, this.clock, guarded);
    });
  }

  // Starts a cluster for real programs. It can receive their secrets, so it is never saved, shared or exported.
  startConnected(connection: Connection, { boot, info }: Welcome) {
    this.start({ kind: "connected", relay: info }, { boot: Uint8Array.from(boot) }, undefined);
    this.connection = this.timeline.peer = connection;
    connection.onMessage = () => this.runner.hurry();
    this.runner.resume(1000);
  }

  // Starts a cluster on a copy of a snapshot. It has real secrets, so it is never saved, shared or exported.
  startBackup(file: string, copy: Bytes) {
    return this.switchCluster(() =>
      this.start({ kind: "backup", file }, { boot: this.newClusterBoot, copy }, undefined),
    );
  }

  // Returns to the user's own cluster.
  async leaveGuest() {
    this.outbox.announceSwitch();
    if (this.kind === "lesson") await this.lessons.save().catch(ignore);
    await this.startOwn(await this.store.load("saved"));
    await this.store.forget("guest");
  }

  // Leaves the running lesson, and deletes all lesson progress.
  async clearProgress() {
    if (this.kind === "lesson") await this.leaveGuest();
    await this.lessons.clear();
  }

  // Starts a new cluster. The user's own is kept as a backup; resetting a guest leaves it untouched.
  async reset(boot: Bytes) {
    const origin = { boot, id: newId() };
    if (this.kind === "own" || this.kind === "stand-in") await this.replaceOwn(origin, []);
    else await this.switchCluster(() => this.start({ kind: "link" }, origin, []));
  }

  importCluster(saved: Bytes) {
    return this.replaceOwn({ boot: this.newClusterBoot, saved, id: newId() }, undefined);
  }

  // Exchanges the user's cluster and its backup. No switch is announced, because the page saved the backup's terminal
  // contents when it was replaced.
  async openBackup() {
    await this.saver.saveBeforeSwitch();
    const [before, replaced] = await Promise.all([this.store.load("before"), this.store.load("saved")]);
    await this.startOwn(before && { ...before, frozen: false }, "before");
    this.guarded(() => this.saver.saveAsOwn(replaced));
  }

  get hasReplacedGuests() {
    return this.replacedGuests.length > 0;
  }

  // Keeps the user's work in a cluster that is no longer running, and offers to return to it.
  offerGuest(work: GuestInputs) {
    // After a freeze, it can be both stored and among the last worker's.
    if (this.replacedGuests.some(({ origin }) => origin.id !== undefined && origin.id === work.origin.id)) return;
    this.replacedGuests.push(work);
    this.outbox.notice("guest-replaced");
    this.reportGuests();
  }

  // Returns to the user's work in the cluster of an answer or a link.
  async returnToGuest() {
    const guest = this.replacedGuests.pop();
    if (!guest) return;
    const others = this.replacedGuests.length;
    if (others === 0) this.outbox.post({ type: "resolved", kind: "guest-replaced" });
    await this.reopenGuest(guest);
    // Work that this has replaced waits behind the others, or two clusters would alternate and hide a third.
    this.replacedGuests.unshift(...this.replacedGuests.splice(others));
    this.reportGuests();
  }

  async discardGuests() {
    this.replacedGuests.length = 0;
    this.reportGuests();
    this.outbox.post({ type: "resolved", kind: "guest-replaced" });
    if (this.kind !== "link" && this.kind !== "lesson") await this.store.forget("guest");
  }

  private reportGuests() {
    this.outbox.postNow({ type: "replaced-guests", guests: [...this.replacedGuests] });
    this.saver.reportRisk();
  }

  exportCluster() {
    if (KINDS[this.kind].sharing === "never") return this.outbox.notice("cluster-private");
    // Serializing clears the engine's dirty flag.
    if (this.timeline.head.dirty) this.saver.markUnsaved();
    this.outbox.post({ type: "file", name: "world.etcdscope", bytes: this.timeline.engine.saved() });
  }

  switchTimeline() {
    this.saver.saveLesson();
    if (!this.timeline.switchBranch()) return;
    this.runner.forgetDemand();
    this.saver.markEdited();
    this.saver.markUnsaved();
    this.saver.saveSoon();
  }

  // Replaces the running cluster. If the engine rejects the boot message, throws and changes nothing.
  private start(start: Start, origin: Origin, earlierRuns: Run[] | undefined, cause: Cause = "started") {
    const work = this.guestWork();
    const memoryLimit = KINDS[start.kind].limits?.memory;
    this.watch(start.kind, origin.id);
    this.timeline = new Timeline(this.module, this.outbox, memoryLimit, origin, earlierRuns, { cause, start });
    this.kind = start.kind;
    this.hasRunOutOfMemory = false;
    this.presenter?.cancel();
    this.presenter = undefined;
    if (work) this.offerGuest(work);
    if (this.connection) this.outbox.post({ type: "forget-token" });
    this.connection?.close("relay-left");
    this.connection = undefined;
    this.saver.start();
    this.runner.start();
  }

  // Returns the running cluster if it is an answer's or a link's, has inputs of the user's, and has not crashed.
  private guestWork(): GuestInputs | undefined {
    if (KINDS[this.kind].saving !== "inputs" || !this.timeline.edited || this.restarting) return;
    const { origin, earlierRuns } = this.timeline;
    return { kind: this.kind, origin, past: earlierRuns, run: this.timeline.wholeRun(), edited: true };
  }

  // Announces another cluster, and saves the running one so that it can be returned to.
  private prepareSwitch() {
    this.outbox.announceSwitch();
    return this.saver.saveBeforeSwitch();
  }

  // Runs `work`, which replaces the cluster. If the new one does not boot, the running one continues as it is.
  private tryToStart(work: () => void) {
    const { timeline, kind } = this;
    this.outbox.batch(() => {
      try {
        work();
      } catch (error) {
        if (this.timeline !== timeline && error instanceof EnginePanic) return this.recover(error);
        if (this.timeline === timeline) this.watch(kind, timeline.origin.id);
        if (error instanceof OutOfMemory) this.outbox.notice("guest-out-of-memory");
        else this.outbox.notice("rejected", errorMessage(error));
      }
    });
  }

  private async switchCluster(work: () => void) {
    await this.prepareSwitch();
    this.tryToStart(work);
  }

  // Starts a cluster as the user's own, and keeps the previous one as the backup.
  private async replaceOwn(origin: Origin, earlierRuns: Run[] | undefined) {
    await this.prepareSwitch();
    const before = await this.store.load("saved");
    this.tryToStart(() => {
      this.start({ kind: "own" }, origin, earlierRuns);
      this.newClusterBoot = origin.boot;
      this.saver.saveAsOwn(before);
      if (before) this.outbox.notice("cluster-replaced");
    });
  }

  // Reports a panic and undoes the last input. If that fails too, restarts from the saved cluster.
  private recover(panic: EnginePanic) {
    const { timeline, kind } = this;
    if (panic instanceof OutOfMemory) {
      // The user's last input is given up only once, because a job of the link or the exercise may be the cause.
      if (!timeline.edited || this.hasRunOutOfMemory)
        return this.restart(() => this.recovery.stopAtMemoryLimit({ kind, id: timeline.origin.id ?? "" }));
      this.hasRunOutOfMemory = true;
    }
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
      this.restart(async () => this.startOwn(await this.store.load("saved")));
    }
  }

  private restart(startOwn: () => Promise<void>) {
    this.restarting = startOwn()
      .catch((error) => this.outbox.notice("fatal", errorMessage(error)))
      .finally(() => (this.restarting = undefined));
  }
}
