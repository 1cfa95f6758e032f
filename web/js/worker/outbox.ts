// Sends messages to the page in order, and tracks how far the page is behind.

import type { Bytes, Cause, Message, NoticeKind } from "../messages";

export class Outbox {
  // The number of the last response. The page uses these numbers to restore its terminals at a checkpoint.
  sequence = 0;
  // The number of responses that the page has not painted yet.
  unacknowledged = 0;
  // When the last response was sent, as `performance.now()`.
  lastResponseAt = 0;
  // The minimum time between background updates that the page requested, in ms.
  interval = 0;
  private batching = false;
  // The tail of the queue of delayed messages.
  private queue: Promise<unknown> | undefined;

  // Sends a message. Its `bytes` are transferred and must not be used afterwards.
  post(message: Message) {
    const send = () => postMessage(message, { transfer: "bytes" in message ? [message.bytes.buffer] : [] });
    if (this.queue) this.setQueue(this.queue.then(send));
    else send();
  }

  notice(kind: NoticeKind, detail = "") {
    this.post({ type: "notice", kind, detail });
  }

  // Sends an engine response. `newest` is the furthest event reached, and `replayedAt` the original event of a replayed response.
  response(bytes: Bytes, cause: Cause, newest: bigint, options: { sequence?: number; replayedAt?: number } = {}) {
    const { sequence = ++this.sequence, replayedAt } = options;
    this.lastResponseAt = performance.now();
    this.unacknowledged++;
    this.post({ type: "response", bytes, cause, newest: Number(newest), sequence, replayedAt, more: this.batching });
  }

  acknowledge(count: number, interval: number) {
    this.unacknowledged -= count;
    this.interval = interval;
  }

  // Runs `work`. With `more`, the page renders its responses together with the next one.
  batch(more: boolean, work: () => void) {
    this.batching = more;
    try {
      work();
    } finally {
      this.batching = false;
    }
  }

  // Delays all later messages until `promise` resolves.
  holdUntil(promise: Promise<unknown>) {
    this.setQueue(Promise.all([this.queue, promise]));
  }

  private setQueue(tail: Promise<unknown>) {
    this.queue = tail;
    void tail.finally(() => {
      if (this.queue === tail) this.queue = undefined;
    });
  }
}
