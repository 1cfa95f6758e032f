// The history of one running cluster: its engine instance, input log and checkpoints.
//
// The simulation is deterministic, so a position (an event index and a number of applied inputs) identifies a state.
// Going back loads the nearest earlier checkpoint and replays the log from there. An input in the past forks the
// timeline; the abandoned branch is kept until the next fork.

import type { LoggedInput, Moment, Run } from "../input-log";
import { type Bytes, type Cause, CommandKind, HEAD, Op, type Start } from "../messages";
import { Checkpoints } from "./checkpoints";
import { type Description, Engine, FOREVER, OutOfMemory, eventOf } from "./engine";
import type { Outbox } from "./outbox";

export interface Position {
  event: bigint;
  inputs: number;
}

// What a cluster starts from: its saved state or the copy of a snapshot if there is one, and otherwise the boot
// message.
export interface Origin {
  boot: Bytes;
  saved?: Bytes;
  copy?: Bytes;
  // Tells the cluster from others of its kind after a reload. Records from before version 0.4.0 have none.
  id?: string;
  // The ID of the answer whose scenario its first inputs are.
  answer?: string;
}

// The real programs that are connected to a cluster.
export interface Peer {
  // Receives each result of `Op.TakeReplies` once, however often the events are replayed.
  reply(replies: Bytes): void;
  // Called when history that they may have seen is discarded.
  historyChanged(): void;
}

const ALL_INPUTS = Number.MAX_SAFE_INTEGER;
// The number of events that can be replayed within a frame or two.
const SHORT_REPLAY = 5000n;
// The number of actions that the page is told of.
const LISTED_ACTIONS = 20;
// One control can send several inputs. Those within this virtual time, in ns, are one action.
const ONE_ACTION = 100_000_000n;

const min = (a: bigint, b: bigint) => (a < b ? a : b);

export class Timeline {
  engine: Engine;
  readonly seed: string;
  readonly checkpoints = new Checkpoints();
  // The number of logged inputs that have been applied.
  applied = 0;
  // Incremented whenever history is discarded, which makes the saved state obsolete.
  truncations = 0;
  // Whether the user has added an input to those that were replayed.
  edited = false;
  peer: Peer | undefined;
  // The virtual time after booting.
  private readonly began: bigint;
  private log: LoggedInput[] = [];
  private readonly descriptions = new WeakMap<Bytes, Description>();
  // The inputs with which an action of the user starts, among those that have been applied at some time.
  private readonly actions = new WeakSet<LoggedInput>();
  // Whether the page's list of them is out of date.
  private actionsChanged = false;
  // The furthest event reached.
  private newest: bigint;
  // The last position of each revision created in this run.
  private revisions: (Position & { revision: bigint })[] = [];
  private abandoned: Run | undefined;
  // The last command that selected a request to follow. It is not an input, so a rewind has to repeat it.
  private lastFollow: (Position & { command: Bytes }) | undefined;

  // Boots a cluster, and sends its first response if `first` is given. Throws if the engine rejects the boot message.
  constructor(
    private readonly module: WebAssembly.Module,
    private readonly outbox: Outbox,
    // In bytes.
    private readonly memoryLimit: number | undefined,
    readonly origin: Origin,
    // The runs before the last page load; undefined if the cluster cannot be reproduced from its inputs.
    readonly earlierRuns: Run[] | undefined,
    first?: { cause: Cause; start: Start },
  ) {
    this.engine = new Engine(module, memoryLimit);
    const response = this.boot();
    this.seed = this.engine.status().seed;
    this.began = this.head.now;
    this.newest = this.head.event;
    this.recordRevision();
    if (first) outbox.response(response, first.cause, this.newest, { start: first.start });
  }

  get head() {
    return this.engine.head;
  }

  get inPast(): boolean {
    return this.head.event < this.newest;
  }

  // Whether an input would fork the timeline.
  get hasFuture(): boolean {
    return this.inPast || this.applied < this.log.length;
  }

  // Whether the user has entered anything.
  get hasUserInput(): boolean {
    return !this.log.every((input) => this.is(CommandKind.TerminalSetup, input.bytes));
  }

  // Describes a command. Throws an `EngineError` if it is malformed.
  describe(command: Bytes): Description {
    if (!this.descriptions.has(command)) this.descriptions.set(command, this.engine.describe(command));
    return this.descriptions.get(command)!;
  }

  // Returns this run up to the current position.
  run(): Run {
    return { inputs: this.log.slice(0, this.applied), end: this.head.event, moment: this.moment() };
  }

  // Returns this run with its future, if an earlier moment is shown.
  wholeRun(): Run {
    return { inputs: [...this.log], end: this.newest };
  }

  send(response: Bytes) {
    this.outbox.response(response, "update", this.newest);
    this.sendActions();
  }

  // Executes a command and returns the response. An input is logged, and forks the timeline if the cluster is in the
  // past.
  execute(command: Bytes): Bytes {
    const { isInput } = this.describe(command);
    if (isInput) {
      const hasLaterInputs = this.applied < this.log.length;
      if (this.hasFuture) {
        const hasLaterRevisions = this.head.revision < (this.revisions.at(-1)?.revision ?? 0n);
        if (hasLaterInputs || (this.is(CommandKind.TerminalLine, command) && hasLaterRevisions))
          this.abandon(this.applied);
        this.truncate();
      }
      this.applied = this.log.push({ event: this.head.event, bytes: command, moment: this.moment() });
      this.edited ||= !this.is(CommandKind.TerminalSetup, command);
      this.recordRevision();
    }
    const response = isInput ? this.applyLast() : this.engine.call(Op.Command, command);
    if (this.is(CommandKind.Follow, command))
      this.lastFollow = { command, event: this.head.event, inputs: this.applied };
    return response;
  }

  // Applies the next logged input if it is due. Otherwise runs at most `max` events, none later than virtual time
  // `until`.
  advance(max: bigint, until: bigint, flags: { passStops?: boolean; keepEvents?: boolean }): Bytes {
    const next = this.log[this.applied];
    if (next && next.event <= this.head.event) {
      next.moment = this.moment();
      this.applied++;
      this.recordRevision();
      return this.applyLast();
    }
    if (next) max = min(max, next.event - this.head.event);
    else if (this.inPast) max = min(max, this.newest - this.head.event);
    const response = this.engine.run(max, until, flags);
    // A run ends at `newest`, so its events are either all replayed or all new.
    const replies = this.peer && this.engine.query(Op.TakeReplies);
    if (replies?.length && this.head.event > this.newest) this.peer?.reply(replies);
    if (this.head.event > this.newest) this.newest = this.head.event;
    this.recordRevision();
    return response;
  }

  // Does nothing for the copy of a snapshot, which can fill the memory by itself. Going back then starts it again.
  checkpoint() {
    if (this.origin.copy) return;
    this.checkpoints.take(this.engine.memory, this.head, this.applied, this.outbox.sequence);
  }

  // Moves to an event, after the inputs that entered at it, and pauses.
  rewind(event: bigint) {
    this.moveTo({ event, inputs: ALL_INPUTS });
  }

  // Moves to an event, before the last input that entered at it, and pauses.
  rewindBeforeInput(event: bigint) {
    const last = this.log.findLastIndex((input) => input.event === event);
    this.moveTo({ event, inputs: last < 0 ? ALL_INPUTS : last });
  }

  // Moves to the last position at which `revision` was current. Only revisions created during this run have one.
  rewindToRevision(revision: bigint) {
    const next = this.revisions.findIndex((r) => r.revision > revision);
    const position = next < 0 ? this.revisions.at(-1) : this.revisions[next - 1];
    if (position) this.moveTo(position, { revision });
    else this.outbox.notice("revision-unavailable");
  }

  // Moves to a position and discards what followed.
  undo(position: Position, { newInstance = false } = {}) {
    this.moveTo(position, { newInstance });
    this.truncate();
    this.send(this.engine.run(0n, 0n, { passStops: true }));
  }

  // Moves to before the user's last action, and abandons what followed. Returns false if there is none.
  undoAction(): boolean {
    const { inputs } = this.run();
    const first = inputs.findLast((input) => this.actions.has(input));
    if (!first) return false;
    const index = inputs.indexOf(first);
    this.abandoned = this.wholeRun();
    this.outbox.post({ type: "undone", end: Number(this.newest), line: this.describe(first.bytes).text });
    // Memory never shrinks, and the command may have taken a lot.
    this.undo({ event: first.event, inputs: index }, { newInstance: true });
    // The page still has the terminals that were opened since.
    for (const { bytes } of inputs.slice(index))
      if (this.is(CommandKind.TerminalSetup, bytes)) this.send(this.execute(bytes));
    return true;
  }

  // Swaps the current and the abandoned branch, and moves to the end of the latter. Returns false if there is none.
  switchBranch(): boolean {
    if (!this.abandoned) return false;
    const { inputs, end } = this.abandoned;
    const differs = this.log.findIndex((input, i) => input !== inputs[i]);
    const shared = differs < 0 ? this.log.length : differs;
    const fork = min(this.log[shared]?.event ?? this.newest, inputs[shared]?.event ?? end);
    this.abandon(shared);
    this.forgetAfter({ event: fork, inputs: shared });
    [this.log, this.newest] = [inputs, end];
    this.moveTo({ event: end, inputs: ALL_INPUTS }, { newInstance: true });
    this.peer?.historyChanged();
    return true;
  }

  // Replays a run in a cluster that has just booted, by default to its end, and sends its output to the page.
  replayRun(run: Run, position: Position = { event: run.end, inputs: ALL_INPUTS }) {
    [this.log, this.newest] = [run.inputs, run.end];
    this.moveTo(position);
  }

  // Replays a run in a cluster that has just booted, without output, and returns the saved state at its end.
  savedStateAfter(run: Run): Bytes {
    [this.log, this.newest] = [run.inputs, run.end];
    this.replay({ event: run.end, inputs: ALL_INPUTS }, []);
    return this.engine.saved();
  }

  // Recovers from a panic: returns to before the last input or, if there is none, to the last checkpoint.
  dropLastInput() {
    const inputs = Math.max(0, this.applied - 1);
    const event = this.log[inputs]?.event ?? this.checkpoints.list.at(-1)?.event ?? 0n;
    this.log.length = this.applied = inputs;
    // A trap leaves the instance's stack pointer invalid.
    this.moveTo({ event, inputs }, { newInstance: true });
    this.truncate();
  }

  private boot(): Bytes {
    const { boot, saved, copy } = this.origin;
    if (copy) return this.engine.call(Op.BootCopy, copy);
    return saved ? this.engine.call(Op.Load, saved) : this.engine.call(Op.Boot, boot);
  }

  // Passes the input that `applied` has just counted to the engine, and notes whether it starts an action.
  private applyLast(): Bytes {
    const [previous, input] = [this.log[this.applied - 2], this.log[this.applied - 1]];
    const response = this.engine.call(Op.Command, input.bytes);
    const continuesControl =
      previous?.moment &&
      this.is(CommandKind.Control, previous.bytes) &&
      this.moment().time - previous.moment.time < ONE_ACTION;
    const startsAction = this.is(CommandKind.TerminalLine, input.bytes)
      ? this.engine.status().linesSinceCommand === 1
      : this.is(CommandKind.Control, input.bytes) && !continuesControl;
    if (startsAction) this.actions.add(input);
    this.actionsChanged ||= startsAction;
    return response;
  }

  private sendActions() {
    if (!this.actionsChanged) return;
    this.actionsChanged = false;
    const latest = this.log.filter((input) => this.actions.has(input)).slice(-LISTED_ACTIONS);
    const list = latest.map(({ event, bytes }) => ({ event: Number(event), command: bytes }));
    this.outbox.post({ type: "actions", list });
  }

  private moment(): Moment {
    return { time: this.head.now - this.began, busy: this.head.commandRunning };
  }

  private is(kind: CommandKind, command: Bytes): boolean {
    return this.describe(command).kind === kind;
  }

  // Records the last position at which the current revision is the newest, before any input that leads to the next one.
  private recordRevision() {
    const { event, revision } = this.head;
    const last = this.revisions.at(-1);
    if (last && (event < last.event || (event === last.event && this.applied <= last.inputs))) return;
    if (last?.revision !== revision) this.revisions.push({ revision, event, inputs: this.applied });
    else if (
      this.log.slice(last.inputs, this.applied).every((input) => this.is(CommandKind.TerminalSetup, input.bytes))
    ) {
      [last.event, last.inputs] = [event, this.applied];
    }
  }

  // Discards the history after the current position.
  private truncate() {
    this.truncations++;
    this.peer?.historyChanged();
    this.log.length = this.applied;
    this.newest = this.head.event;
    this.forgetAfter({ event: this.newest, inputs: this.applied });
  }

  private forgetAfter({ event, inputs }: Position) {
    this.actionsChanged = true;
    this.revisions = this.revisions.filter((r) => r.event <= event);
    this.checkpoints.cut(event, inputs);
    if (this.lastFollow && this.lastFollow.event > event) this.lastFollow = undefined;
  }

  // Keeps the current branch as the abandoned one. Its first `shared` inputs are common to both.
  private abandon(shared: number) {
    this.abandoned = this.wholeRun();
    const line = this.log.slice(shared).find((input) => this.is(CommandKind.TerminalLine, input.bytes));
    this.outbox.post({
      type: "forked",
      end: Number(this.newest),
      firstLine: line ? this.describe(line.bytes).text : "",
    });
  }

  // Moves to a position, then on until `revision` exists, and pauses. Sends the new state, followed by
  // the replayed responses.
  private moveTo(target: Position, { newInstance = false, revision = 0n } = {}) {
    const responses: Bytes[] = [];
    const backwards = newInstance || target.event < this.head.event || target.inputs < this.applied;
    const sequence = backwards ? this.rewindBefore(target, newInstance, responses) : this.outbox.sequence;
    const follow = this.lastFollow;
    if (
      follow &&
      follow.event <= target.event &&
      follow.inputs <= target.inputs &&
      (follow.event > this.head.event || follow.inputs > this.applied)
    ) {
      this.replayWithCheckpoint(follow, responses);
      responses.push(this.engine.call(Op.Command, follow.command));
    }
    this.replayWithCheckpoint(target, responses);
    while (this.head.revision < revision && this.inPast) {
      const applied = this.applied;
      const response = this.advance(1n, FOREVER, { passStops: true, keepEvents: true });
      if (this.applied > applied) responses.push(response);
    }
    responses.push(this.engine.setSpeed(0));
    const state = this.engine.run(0n, 0n, { passStops: true });
    // Give every replayed response the final header, so that the page shows only the final position.
    const header = state.slice(0, HEAD);
    this.outbox.response(state, "rewound", this.newest, { sequence });
    for (const response of responses) {
      const replayedAt = Number(eventOf(response));
      response.set(header);
      this.outbox.response(response, "update", this.newest, { replayedAt });
    }
    this.sendActions();
  }

  // Loads the last checkpoint up to `target`, or boots again. Returns the number of the last response sent before
  // that state.
  private rewindBefore(target: Position, newInstance: boolean, responses: Bytes[]): number {
    this.checkpoints.cut(target.event, target.inputs);
    const checkpoint = this.checkpoints.list.at(-1);
    if (!checkpoint || newInstance) this.engine = new Engine(this.module, this.memoryLimit);
    this.applied = checkpoint?.inputs ?? 0;
    if (!checkpoint) {
      responses.push(this.boot());
      return 0;
    }
    this.checkpoints.load(this.engine.memory);
    // Read the loaded header.
    this.engine.run(0n, 0n, { passStops: true, keepEvents: true });
    return checkpoint.seq;
  }

  // During a long replay, takes a checkpoint just before the target, because the user is likely to step around it.
  private replayWithCheckpoint(target: Position, responses: Bytes[]) {
    if (target.event - this.head.event > 4n * SHORT_REPLAY) {
      this.replay({ event: target.event - SHORT_REPLAY, inputs: target.inputs }, responses);
      this.checkpoints.take(this.engine.memory, this.head, this.applied, this.outbox.sequence + responses.length);
    }
    this.replay(target, responses);
  }

  // Replays the log up to `target` and appends the engine's responses.
  private replay(target: Position, responses: Bytes[]) {
    // The page gets copies of the responses, so they may take only a part of the memory budget.
    for (let spare = (this.memoryLimit ?? Infinity) / 4; ; ) {
      const [event, applied] = [this.head.event, this.applied];
      const inputIsDue =
        applied < target.inputs && applied < this.log.length && this.log[applied].event <= target.event;
      if (event >= target.event && !inputIsDue) return;
      // Real programs send thousands of inputs, and the page needs no update for each.
      const keepEvents = this.peer && inputIsDue && this.is(CommandKind.External, this.log[applied].bytes);
      const response = this.advance(target.event - event, FOREVER, { passStops: true, keepEvents });
      if (!keepEvents) responses.push(response);
      spare -= response.length;
      if (spare < 0) throw new OutOfMemory("too much output");
      if (this.head.event === event && this.applied === applied) return;
    }
  }
}
