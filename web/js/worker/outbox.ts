// Sends messages to the page in order, and tracks how far the page is behind.

import type { Bytes, Cause, FromWorker, NoticeKind, Pace, Response } from "../messages";

type ResponseOptions = Partial<Pick<Response, "sequence" | "replayedAt" | "start">>;

export class Outbox {
  // The number of the last response. The page uses these numbers to restore its terminals at a checkpoint.
  sequence = 0;
  // The number of responses that the page has not painted yet.
  unacknowledged = 0;
  // The number of clusters that have started.
  clusters = 0;
  // How often the page wants background updates.
  pace: Pace = { active: 0, idle: 0 };
  // The messages of the batch in progress.
  private batched: FromWorker[] | undefined;
  // The tail of the queue of delayed messages.
  private queue: Promise<unknown> | undefined;

  constructor(private readonly send: (messages: FromWorker[]) => void) {}

  // Sends a message. Its `bytes` are transferred and must not be used afterwards.
  post(message: FromWorker) {
    if (this.batched) this.batched.push(message);
    else this.enqueue([message]);
  }

  // Sends a message ahead of those that wait, because the worker may never get to send those.
  postNow(message: FromWorker) {
    this.send([message]);
  }

  // Announces another cluster at once, because starting it takes a while.
  announceSwitch() {
    this.enqueue([...(this.batched?.splice(0) ?? []), { type: "switching" }]);
  }

  notice(kind: NoticeKind, detail = "") {
    this.post({ type: "notice", kind, detail });
  }

  // Sends an engine response. `newest` is the furthest event reached, and `replayedAt` the original event of a replayed
  // response.
  response(bytes: Bytes, cause: Cause, newest: bigint, options: ResponseOptions = {}) {
    const { sequence = ++this.sequence, replayedAt, start } = options;
    if (start) this.clusters++;
    this.unacknowledged++;
    this.post({ type: "response", bytes, cause, newest: Number(newest), sequence, replayedAt, start });
  }

  acknowledge(count: number, pace: Pace) {
    this.unacknowledged -= count;
    this.pace = pace;
  }

  // Runs `work`, and sends its messages together, so that the page never acts on a state that it only passes through.
  batch<T>(work: () => T): T {
    const messages: FromWorker[] = [];
    this.batched = messages;
    try {
      return work();
    } finally {
      this.batched = undefined;
      if (messages.length > 0) this.enqueue(messages);
    }
  }

  // Delays all later messages until `promise` resolves.
  holdUntil(promise: Promise<unknown>) {
    this.setQueue(Promise.all([this.queue, promise]));
  }

  private enqueue(messages: FromWorker[]) {
    if (this.queue) this.setQueue(this.queue.then(() => this.send(messages)));
    else this.send(messages);
  }

  private setQueue(tail: Promise<unknown>) {
    this.queue = tail;
    void tail.finally(() => {
      if (this.queue === tail) this.queue = undefined;
    });
  }
}
