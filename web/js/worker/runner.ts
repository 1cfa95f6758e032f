// Advances virtual time in short slices, executes the page's commands between them, and paces updates and checkpoints.
//
// Under the manual clock there are no slices. Time then moves only for a step, a command in a terminal or `advance`,
// and by the same amount on every machine.

import { type Bytes, CommandKind } from "../messages";
import type { Clock } from "./clock";
import { FOREVER } from "./engine";
import type { Outbox } from "./outbox";
import type { RunningCluster, Saver } from "./saver";

// Simulation time between checks for messages.
const SLICE_MS = 8;
// Minimum time between updates to the page, each of which is rendered, and the same while the engine is saturated.
const UPDATE_MS = 50;
const BUSY_UPDATE_MS = 125;
// The shortest sleep between slices, and the same while a real program may be waiting for its response.
const SLEEP_MS = 16;
const CONNECTED_SLEEP_MS = 2;
// How long after a command its effects, such as an election, are still shown at once.
const ATTENTION_MS = 3000;
const CHECKPOINT_MS = 250;
// If the simulation falls further behind the wall clock than this, the backlog is dropped.
const MAX_LAG_MS = 250;
// Real programs compare timestamps with the date, so a connected cluster makes up for longer stalls.
const CONNECTED_MAX_LAG_MS = 10_000;

// Under the manual clock, a command runs for at most this long (ns), or until its output has filled the engine's queue
// this many times: in a virtual second, `yes` prints 100 MB.
const COMMAND_NS = 1_000_000_000n;
const COMMAND_UPDATES = 256;
// Events per engine call under the manual clock.
const MANUAL_CHUNK = 64n;

export class Runner {
  // The wall-clock time (ms) and virtual time (ns) from which real-time mode counts.
  private origin = { wall: 0, virtual: 0n };
  // Events per engine call, adapted so that a call fits in a slice.
  private chunk = 256n;
  private updateCostMs = 0;
  private lastCheckpointAt = 0;
  private workSinceCheckpointMs = 0;
  private checkpointCostMs = 0;
  private lastResponseAt = 0;
  private lastCommandAt = 0;
  private sentRevision = 0n;
  // The next slice. A timer whose slice has been replaced does nothing.
  private scheduled: { delayMs: number } | undefined;
  // Whether the backlog is intended, and must not be dropped.
  private catchingUp = false;
  private readonly awaitingStep: (() => void)[] = [];
  // Under the manual clock: the virtual time reached, which can be after the last event, and that up to which the last
  // command may run.
  private demand = { reached: 0n, commandUntil: 0n };

  constructor(
    private readonly cluster: RunningCluster,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
    private readonly saver: Saver,
  ) {}

  private get head() {
    return this.cluster.timeline.head;
  }

  // Starts running a cluster that has just booted.
  start() {
    this.forgetDemand();
    this.resetOrigin();
    this.checkpoint();
    this.schedule();
  }

  command(command: Bytes) {
    const { timeline } = this.cluster;
    const { kind, isInput, isTerminalInput } = timeline.describe(command);
    this.saver.saveBeforeOutput();
    this.lastCommandAt = this.clock.now();
    const before = this.head;
    const response = timeline.execute(command);
    if (kind === CommandKind.LessonAction) this.saver.saveFirstTry();
    this.send(response);
    if (kind === CommandKind.Edited || (isTerminalInput && kind !== CommandKind.TerminalSetup)) {
      this.demand.commandUntil = this.reached() + COMMAND_NS;
    }
    if (this.head.mode !== before.mode || this.head.speed !== before.speed) {
      this.resetOrigin();
      // The start of a step is a likely rewind target.
      const [cost, { list }] = [this.checkpointCostMs, timeline.checkpoints];
      if (this.head.mode === "fast" && (this.workSinceCheckpointMs > cost || timeline.applied !== list.at(-1)?.inputs))
        this.checkpoint();
    }
    if (isInput && kind !== CommandKind.TerminalSetup) this.saver.markEdited();
    // Lesson answers change no disk, so the engine's dirty flag misses them.
    if (this.cluster.kind !== "own" && isInput) this.saver.markUnsaved();
    if (kind !== CommandKind.View && kind !== CommandKind.Follow) this.cluster.guarded(() => this.saver.saveSoon());
    this.schedule();
  }

  // Continues in real time after a recovery.
  resume(speed: number) {
    this.send(this.cluster.timeline.engine.setSpeed(speed));
    this.resetOrigin();
    this.schedule();
  }

  // Runs as fast as possible up to a virtual time, and from there in real time.
  catchUp(time: bigint) {
    this.resume(1000);
    if (time > this.head.now) this.origin.virtual = time;
    this.catchingUp = true;
  }

  // Ends the sleep between slices, because a real program has sent a message.
  hurry() {
    if (this.scheduled?.delayMs) this.scheduled = undefined;
    this.schedule();
  }

  // Resolves once no step is in progress.
  async stepEnded() {
    if (this.isStepping() && !this.clock.manual) await new Promise<void>((resolve) => this.awaitingStep.push(resolve));
  }

  // Under the manual clock, finishes the step or the command in progress.
  runOnDemand() {
    if (!this.clock.manual) return;
    if (this.isStepping()) return this.runUntil(FOREVER, MANUAL_CHUNK, () => true);
    const { commandUntil } = this.demand;
    if (!this.head.commandRunning || commandUntil <= this.reached()) return;
    this.runUntil(commandUntil, 1n, (updates) => this.head.commandRunning && updates < COMMAND_UPDATES);
    if (this.head.mode !== "paused") this.demand.commandUntil = 0n;
  }

  // Runs for `ms` virtual milliseconds, unless the cluster is paused or reaches a breakpoint.
  advance(ms: number) {
    this.runUntil(this.reached() + BigInt(Math.round(ms * 1e6)), MANUAL_CHUNK, () => true);
  }

  // Forgets the virtual times of the manual clock, because the cluster has moved to another point.
  forgetDemand() {
    this.demand = { reached: 0n, commandUntil: 0n };
  }

  private reached(): bigint {
    // biome-ignore lint/complexity/useMathMinMax: Math.max throws for a bigint
    return this.demand.reached > this.head.now ? this.demand.reached : this.head.now;
  }

  // Runs up to virtual time `until`, while the cluster is not paused and `proceed` allows it, and sends the result.
  private runUntil(until: bigint, chunk: bigint, proceed: (updates: number) => boolean) {
    const start = this.head.event;
    for (let updates = 0; this.head.mode !== "paused" && proceed(updates); ) {
      if (this.head.next === undefined || this.head.next > until) {
        if (until !== FOREVER) this.demand.reached = until;
        break;
      }
      if (this.runChunk(chunk, until)) continue;
      // The engine waits until its output has been taken.
      this.sendUpdate();
      updates++;
    }
    if (this.head.event === start) return;
    this.sendUpdate();
    this.checkpoint();
  }

  // Applies a logged input that is due, or runs at most `max` events. Returns whether either happened.
  private runChunk(max: bigint, until: bigint): boolean {
    const { timeline } = this.cluster;
    const [event, applied] = [this.head.event, timeline.applied];
    const response = timeline.advance(max, until, { keepEvents: true });
    if (timeline.applied > applied) this.send(response);
    return timeline.applied > applied || this.head.event > event;
  }

  private isStepping(): boolean {
    return this.head.mode === "fast" && this.head.next !== undefined;
  }

  private send(response: Bytes) {
    this.lastResponseAt = this.clock.now();
    this.sentRevision = this.head.revision;
    this.cluster.timeline.send(response);
  }

  private schedule(delayMs = 0) {
    if (this.scheduled) return;
    const slice = { delayMs };
    this.scheduled = slice;
    this.clock.after(delayMs, () => this.scheduled === slice && this.wake());
  }

  private wake() {
    this.scheduled = undefined;
    try {
      if (this.head.mode !== "paused") this.cluster.guarded(() => this.slice());
    } finally {
      // Without another slice, a step that has failed would never end.
      if (!this.isStepping() || !this.scheduled) for (const resolve of this.awaitingStep.splice(0)) resolve();
    }
  }

  private resetOrigin() {
    this.origin = { wall: this.clock.now(), virtual: this.head.now };
    this.catchingUp = false;
  }

  // Returns the virtual time that the simulation should have reached.
  private deadline(): bigint {
    if (this.head.mode !== "real-time") return FOREVER;
    const elapsed = (this.clock.now() - this.origin.wall) * 1000 * this.head.speed;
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
    const { connection, timeline } = this.cluster;
    // While the cluster catches up, a new request would get an old timestamp.
    if (!this.catchingUp) connection?.admit(timeline);
    const spentMs = this.simulate();
    this.workSinceCheckpointMs += spentMs;
    const { mode, now, next } = this.head;
    const lagMs = mode === "real-time" && this.hasDueEvent() ? this.wallMs(this.deadline() - now) : 0;
    this.catchingUp &&= lagMs > MAX_LAG_MS;
    if (!this.catchingUp && lagMs > (connection ? CONNECTED_MAX_LAG_MS : MAX_LAG_MS)) this.resetOrigin();
    if (mode === "paused" || next === undefined || this.isUpdateDue(spentMs > SLICE_MS)) this.sendUpdate();
    if (this.isCheckpointDue()) this.checkpoint();
    this.saver.saveAfterSlice();
    if (mode === "real-time") {
      const waitMs = next === undefined ? UPDATE_MS : this.wallMs(next - this.deadline());
      const sleepMs = connection ? CONNECTED_SLEEP_MS : SLEEP_MS;
      this.schedule(Math.min(UPDATE_MS, Math.max(waitMs, spentMs > SLICE_MS / 2 ? 0 : sleepMs)));
    } else if (mode === "fast" && next !== undefined) this.schedule();
  }

  // Runs the events that are due, for one slice at most. Returns the time spent, in ms.
  private simulate(): number {
    const start = this.clock.now();
    for (;;) {
      const [callStart, event] = [this.clock.now(), this.head.event];
      const progressed = this.runChunk(this.chunk, this.deadline());
      const [callMs, events] = [this.clock.now() - callStart, this.head.event - event];
      if (callMs > SLICE_MS) this.chunk = this.chunk > 16n ? this.chunk / 2n : 16n;
      else if (callMs < SLICE_MS / 4 && events === this.chunk && this.chunk < 1_000_000n) this.chunk *= 2n;
      const spentMs = this.clock.now() - start;
      if (!progressed || !this.hasDueEvent() || this.head.mode === "paused" || spentMs > SLICE_MS) return spentMs;
    }
  }

  // An update waits until the page has painted the previous one. Updates take at most 20% of the time.
  private isUpdateDue(busy: boolean): boolean {
    const { unacknowledged, pace } = this.outbox;
    const interval = this.isIdle() ? pace.idle : pace.active;
    const minimumMs = Math.max(
      busy ? BUSY_UPDATE_MS : UPDATE_MS,
      this.head.pendingOutput ? 0 : interval,
      4 * this.updateCostMs,
    );
    return unacknowledged <= 0 && this.clock.now() - this.lastResponseAt >= minimumMs;
  }

  // Reports whether little but the clock can have changed since the last update.
  private isIdle(): boolean {
    const { mode, commandRunning, revision } = this.head;
    const isUnattended = this.clock.now() - this.lastCommandAt > ATTENTION_MS;
    return mode === "real-time" && !commandRunning && revision === this.sentRevision && isUnattended;
  }

  private sendUpdate() {
    const { timeline } = this.cluster;
    const start = this.clock.now();
    this.saver.saveBeforeOutput();
    const response = timeline.engine.run(0n, 0n, {});
    this.updateCostMs = this.clock.now() - start;
    this.send(response);
  }

  // Checkpoints take at most 5% of the simulation time.
  private isCheckpointDue(): boolean {
    return (
      this.workSinceCheckpointMs >= 20 * this.checkpointCostMs &&
      this.clock.now() - this.lastCheckpointAt >= CHECKPOINT_MS
    );
  }

  private checkpoint() {
    if (this.cluster.timeline.inPast) return;
    this.lastCheckpointAt = this.clock.now();
    this.workSinceCheckpointMs = 0;
    this.cluster.timeline.checkpoint();
    this.checkpointCostMs = this.clock.now() - this.lastCheckpointAt;
  }
}
