// Advances virtual time in short slices, executes the page's commands between them, and paces updates and checkpoints.

import type { Bytes } from "../messages";
import { isInput, isLessonAction, isView } from "./commands";
import { FOREVER } from "./engine";
import type { Outbox } from "./outbox";
import type { RunningCluster, Saver } from "./saver";

// Simulation time between checks for messages.
const SLICE_MS = 8;
// Minimum time between updates to the page, each of which is rendered, and the same while the engine is saturated.
const UPDATE_MS = 50;
const BUSY_UPDATE_MS = 125;
const CHECKPOINT_MS = 250;
// If the simulation falls further behind the wall clock than this, the backlog is dropped.
const MAX_LAG_MS = 250;

export class Runner {
  // The wall-clock time (ms) and virtual time (ns) from which real-time mode counts.
  private origin = { wall: 0, virtual: 0n };
  // Events per engine call, adapted so that a call fits in a slice.
  private chunk = 256n;
  private updateCostMs = 0;
  private lastCheckpointAt = 0;
  private workSinceCheckpointMs = 0;
  private scheduled = false;
  // Unlike a timer, a message to ourselves has no minimum delay.
  private readonly channel = new MessageChannel();

  constructor(
    private readonly cluster: RunningCluster,
    private readonly outbox: Outbox,
    private readonly saver: Saver,
  ) {
    this.channel.port1.onmessage = () => this.wake();
  }

  private get head() {
    return this.cluster.timeline.head;
  }

  // Starts running a cluster that has just booted.
  start() {
    this.resetOrigin();
    this.checkpoint();
    this.schedule();
  }

  command(command: Bytes) {
    const { timeline } = this.cluster;
    this.saver.saveBeforeOutput();
    const before = this.head;
    const response = timeline.execute(command);
    if (isLessonAction(command)) this.saver.saveFirstTry();
    timeline.send(response);
    if (this.head.mode !== before.mode || this.head.speed !== before.speed) {
      this.resetOrigin();
      // The start of a step is a likely rewind target.
      const { cost, list } = timeline.checkpoints;
      if (this.head.mode === "fast" && (this.workSinceCheckpointMs > cost || timeline.applied !== list.at(-1)?.inputs)) this.checkpoint();
    }
    // Lesson answers change no disk, so the engine's dirty flag misses them.
    if (this.cluster.guest && isInput(command)) this.saver.markUnsaved();
    if (!isView(command)) this.cluster.guarded(() => this.saver.saveSoon());
    this.schedule();
  }

  private schedule(delayMs = 0) {
    if (this.scheduled) return;
    this.scheduled = true;
    if (delayMs > 0) setTimeout(() => this.wake(), delayMs);
    else this.channel.port2.postMessage(0);
  }

  private wake() {
    this.scheduled = false;
    if (this.head.mode !== "paused") this.cluster.guarded(() => this.slice());
  }

  private resetOrigin() {
    this.origin = { wall: performance.now(), virtual: this.head.now };
  }

  // Returns the virtual time that the simulation should have reached.
  private deadline(): bigint {
    if (this.head.mode !== "real-time") return FOREVER;
    const elapsed = (performance.now() - this.origin.wall) * 1000 * this.head.speed;
    return this.origin.virtual + BigInt(Math.max(0, Math.round(elapsed)));
  }

  // Converts a virtual duration in ns to wall-clock ms at the current speed.
  private wallMs(duration: bigint): number {
    return Number(duration) / 1e6 / (this.head.speed / 1000 || 1);
  }

  private hasDueEvent(): boolean {
    return this.head.next !== undefined && this.head.next <= this.deadline();
  }

  private slice() {
    const spentMs = this.simulate();
    this.workSinceCheckpointMs += spentMs;
    const { mode, now, next } = this.head;
    if (mode === "real-time" && this.hasDueEvent() && this.wallMs(this.deadline() - now) > MAX_LAG_MS) this.resetOrigin();
    if (mode === "paused" || next === undefined || this.isUpdateDue(spentMs > SLICE_MS)) this.sendUpdate();
    if (this.isCheckpointDue()) this.checkpoint();
    this.saver.saveSoon();
    if (mode === "real-time") {
      const waitMs = next === undefined ? UPDATE_MS : this.wallMs(next - this.deadline());
      this.schedule(Math.min(UPDATE_MS, Math.max(waitMs, spentMs > SLICE_MS / 2 ? 0 : 16)));
    } else if (mode === "fast" && next !== undefined) this.schedule();
  }

  // Runs the events that are due, for one slice at most. Returns the time spent, in ms.
  private simulate(): number {
    const { timeline } = this.cluster;
    const start = performance.now();
    for (;;) {
      const [callStart, event, applied] = [performance.now(), this.head.event, timeline.applied];
      const response = timeline.advance(this.chunk, this.deadline(), { keepEvents: true });
      if (timeline.applied > applied) timeline.send(response);
      const [callMs, events] = [performance.now() - callStart, this.head.event - event];
      if (callMs > SLICE_MS) this.chunk = this.chunk > 16n ? this.chunk / 2n : 16n;
      else if (callMs < SLICE_MS / 4 && events === this.chunk && this.chunk < 1_000_000n) this.chunk *= 2n;
      const spentMs = performance.now() - start;
      if (events === 0n || !this.hasDueEvent() || this.head.mode === "paused" || spentMs > SLICE_MS) return spentMs;
    }
  }

  // An update waits until the page has painted the previous one. Updates take at most 20% of the time.
  private isUpdateDue(busy: boolean): boolean {
    const { unacknowledged, lastResponseAt, interval } = this.outbox;
    const minimumMs = Math.max(busy ? BUSY_UPDATE_MS : UPDATE_MS, this.head.pendingOutput ? 0 : interval, 4 * this.updateCostMs);
    return unacknowledged <= 0 && performance.now() - lastResponseAt >= minimumMs;
  }

  private sendUpdate() {
    const { timeline } = this.cluster;
    const start = performance.now();
    this.saver.saveBeforeOutput();
    const response = timeline.engine.run(0n, 0n, {});
    this.updateCostMs = performance.now() - start;
    timeline.send(response);
  }

  // Checkpoints take at most 5% of the simulation time.
  private isCheckpointDue(): boolean {
    const { cost } = this.cluster.timeline.checkpoints;
    return this.workSinceCheckpointMs >= 20 * cost && performance.now() - this.lastCheckpointAt >= CHECKPOINT_MS;
  }

  private checkpoint() {
    if (this.cluster.timeline.inPast) return;
    this.lastCheckpointAt = performance.now();
    this.workSinceCheckpointMs = 0;
    this.cluster.timeline.checkpoint();
  }
}
