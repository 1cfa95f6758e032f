// Entry point of every worker. The first message decides whether it runs the cluster, jobs, a sizing run or a file.

import {
  type JobOutcome,
  type JobRequest,
  Op,
  type SizingRequest,
  type SnapshotRequest,
  type ToWorker,
  errorMessage,
} from "./messages";
import { manualClock, systemClock } from "./worker/clock";
import { Dispatcher } from "./worker/dispatcher";
import { downloadEngine } from "./worker/download";
import { Engine, MEMORY_LIMIT } from "./worker/engine";
import { Outbox } from "./worker/outbox";
import { runSizing } from "./worker/sizing";
import { SnapshotReader } from "./worker/snapshot";
import { openSocket } from "./worker/socket";

const snapshot = new SnapshotReader((message) =>
  postMessage(message, { transfer: "bytes" in message ? [message.bytes.buffer] : [] }),
);
const outbox = new Outbox((messages) => {
  postMessage(messages, {
    transfer: messages.flatMap((message) => ("bytes" in message ? [message.bytes.buffer] : [])),
  });
});
let dispatcher: Dispatcher | undefined;

// Only an error reaches the page, which then offers to save the work.
self.onunhandledrejection = ({ reason }) => reportError(reason);

self.onmessage = ({ data: message }: MessageEvent<ToWorker | JobRequest | SizingRequest | SnapshotRequest>) => {
  switch (message.type) {
    case "job":
      return postMessage(runJob(message));
    case "sizing":
      return void runSizing(message, (update) => postMessage(update));
    case "snapshot-open":
    case "snapshot-open-other":
    case "snapshot-request":
    case "snapshot-slice":
      return void snapshot.handle(message);
    case "ping":
      return outbox.post({ type: "pong" });
    case "acknowledge":
      return outbox.acknowledge(message.count, message.pace);
    case "batch":
      dispatcher ??= new Dispatcher(outbox, message.manualClock ? manualClock : systemClock(), {
        downloadEngine,
        openSocket,
      });
      return dispatcher.receive(message.calls);
  }
};

// A worker of the job pool receives only jobs, and never starts a cluster.
function runJob({ module, bytes }: JobRequest): JobOutcome {
  try {
    return { type: "done", bytes: new Engine(module, MEMORY_LIMIT).query(Op.Job, bytes) };
  } catch (error) {
    return { type: "crashed", detail: errorMessage(error) };
  }
}
