// Moves the cluster of a presentation from slide to slide (crates/model/protocol/src/slides.rs).
//
// The script is not the timeline's future. Its inputs are executed as each slide comes, so the page always shows the
// present, and whatever the teacher does besides is an ordinary input that the next move undoes.

import type { LoggedInput } from "../input-log";
import type { Clock } from "./clock";
import { FOREVER } from "./engine";
import type { Outbox } from "./outbox";
import type { Position, Timeline } from "./timeline";

// The time between two frames of a move that is shown, in ms.
const FRAME_MS = 50;

export class Presenter {
  // Whether the cluster is at a slide or on its way to one, and the teacher has not run it or entered anything since.
  isOnScript = true;
  // The move that is being shown, and what ends its request.
  private move: { target: Position; done: () => void } | undefined;

  constructor(
    private readonly timeline: Timeline,
    private readonly script: LoggedInput[],
    private readonly outbox: Outbox,
    private readonly clock: Clock,
    // Runs a frame, and reports a panic.
    private readonly guarded: (work: () => void) => void,
  ) {}

  // Moves to a position, which is at a virtual `time`, within `durationMs`. Resolves when the move has ended.
  seek(target: Position, time: bigint, durationMs: number): Promise<void> {
    this.cancel();
    this.isOnScript = true;
    this.rejoin(target);
    return new Promise((done) => {
      const move = { target, done };
      this.move = move;
      const [start, from] = [this.clock.now(), this.timeline.head.now];
      const frame = () => {
        if (this.move !== move) return;
        const elapsed = this.clock.now() - start;
        if (this.clock.manual || elapsed >= durationMs) return this.finish();
        this.advance(target, from + BigInt(Math.round((Number(time - from) * elapsed) / durationMs)));
        this.clock.after(FRAME_MS, () => this.outbox.batch(() => this.guarded(frame)));
      };
      frame();
    });
  }

  // Ends a move at once, because the teacher is about to do something else with the cluster.
  leave() {
    this.finish();
    this.isOnScript = false;
  }

  // Abandons the move that is being shown.
  cancel() {
    this.move?.done();
    this.move = undefined;
  }

  private finish() {
    const target = this.move?.target;
    this.cancel();
    if (!target) return;
    const { event } = this.timeline.head;
    this.advance(target, FOREVER);
    this.outbox.post({ type: "arrived" });
    // Back returns here.
    if (this.timeline.head.event > event) this.timeline.checkpoint();
  }

  // Undoes what is after `target`, and what is not the script's.
  private rejoin(target: Position) {
    const { timeline, script } = this;
    const { inputs } = timeline.wholeRun();
    let count = 0;
    while (count < Math.min(target.inputs, timeline.applied) && inputs[count].bytes === script[count].bytes) count++;
    const limits = [target.event, inputs[count]?.event, script[count]?.event];
    const event = limits.reduce((first, at) => (at !== undefined && at < first ? at : first), timeline.head.event);
    if (event < timeline.head.event || count < inputs.length || timeline.inPast)
      timeline.undo({ event, inputs: count });
  }

  // Plays the script towards `target`, but no event after the virtual time `until`, and sends the paused result.
  private advance(target: Position, until: bigint) {
    const { timeline } = this;
    for (;;) {
      const next = timeline.applied < target.inputs ? this.script[timeline.applied] : undefined;
      const { event } = timeline.head;
      if (next && next.event <= event) {
        timeline.send(timeline.execute(next.bytes));
        continue;
      }
      const events = (next ?? target).event - event;
      if (events > 0n) timeline.advance(events, until, { passStops: true, keepEvents: true });
      if (timeline.head.event === event) break;
    }
    timeline.send(timeline.engine.setSpeed(0));
  }
}
