// Entry point of the worker, which owns the engine. It dispatches the page's requests to the modules in worker/.

import { type JobOutcome, type JobRequest, type Request, type SizingRequest, type SnapshotRequest, errorMessage } from "./messages";
import { isInput, isTerminalInput, isTerminalSetup } from "./worker/commands";
import { Engine, OP } from "./worker/engine";
import { Outbox } from "./worker/outbox";
import { share } from "./worker/share";
import { runSizing } from "./worker/sizing";
import { SnapshotReader } from "./worker/snapshot";
import { Startup } from "./worker/startup";
import type { Supervisor } from "./worker/supervisor";

const outbox = new Outbox();
const startup = new Startup(outbox);
const snapshot = new SnapshotReader((message) => postMessage(message));

onmessage = ({ data: request }: MessageEvent<Request | JobRequest | SizingRequest | SnapshotRequest>) => {
  switch (request.type) {
    case "job":
      return postMessage(runJob(request));
    case "sizing":
      return void runSizing(request, (message) => postMessage(message));
    case "snapshot-open":
    case "snapshot-request":
      return void snapshot.handle(request);
    case "start":
      return startup.start(request);
    case "retry-download":
      return startup.retryDownload();
    case "acknowledge":
      return outbox.acknowledge(request.count, request.interval);
    case "command": {
      // The page opens its terminals and subscribes again when the cluster starts, so only other inputs wait for it.
      const waits = isInput(request.bytes) && !isTerminalInput(request.bytes);
      if (!startup.supervisor && !waits) return;
    }
  }
  startup.whenStarted((supervisor) => dispatch(supervisor, request));
};

// A worker of the job pool receives only jobs, and never starts a cluster.
function runJob({ module, bytes }: JobRequest): JobOutcome {
  try {
    return { type: "done", bytes: new Engine(module).query(OP.job, bytes) };
  } catch (error) {
    return { type: "crashed", detail: errorMessage(error) };
  }
}

type ClusterRequest = Exclude<Request, { type: "start" | "retry-download" | "acknowledge" }>;

function dispatch(supervisor: Supervisor, request: ClusterRequest): void {
  const { timeline, runner, lessons } = supervisor;
  const guarded = (work: () => void) => supervisor.guarded(work);
  const switching = (work: Promise<unknown>) => void work.catch((error) => outbox.notice("rejected", errorMessage(error)));
  // Saving is throttled, and stops while an earlier moment is shown.
  if (supervisor.guest === "lesson" && ["rewind", "rewind-before-input", "rewind-to-revision", "undo"].includes(request.type)) switching(lessons.save());
  switch (request.type) {
    case "command":
      // Opening or resizing a terminal is an input, which would discard the rest of the learner's work.
      if (supervisor.guest === "replay" && isInput(request.bytes) && isTerminalSetup(request.bytes)) return outbox.batch(request.more ?? false, () => {});
      return outbox.batch(request.more ?? false, () => guarded(() => runner.command(request.bytes)));
    case "rewind":
      return guarded(() => timeline.rewind(BigInt(request.event)));
    case "rewind-before-input":
      return guarded(() => timeline.rewindBeforeInput(BigInt(request.event)));
    case "rewind-to-revision":
      return guarded(() => timeline.rewindToRevision(BigInt(request.revision)));
    case "undo":
      return guarded(() => timeline.undo({ event: BigInt(request.event), inputs: request.inputs }));
    case "switch-timeline":
      return guarded(() => supervisor.switchTimeline());
    case "reset":
      return switching(supervisor.reset(request.boot));
    case "restore-backup":
      return switching(supervisor.restoreBackup());
    case "import-cluster":
      return switching(supervisor.importCluster(request.bytes));
    case "start-lesson":
      return switching(supervisor.startLesson(request.boot, request.keepRunning));
    case "replay":
      return guarded(() => supervisor.replay(request.boot, request.log, { event: BigInt(request.start[0]), inputs: request.start[1] }));
    case "preview":
      return guarded(() => supervisor.preview(request.boot, request.log));
    case "leave-guest":
      return switching(supervisor.leaveGuest());
    case "export-cluster":
      return guarded(() => supervisor.exportCluster());
    case "export-result":
      return switching(lessons.exportResult(request.learner, request.assignment));
    case "load-progress":
      return switching(lessons.list(request.boots));
    case "export-progress":
      return switching(lessons.exportProgress(request.learner));
    case "import-progress":
      return switching(lessons.importProgress(request.bytes));
    case "clear-progress":
      return switching(supervisor.clearProgress());
    case "share":
      return guarded(() => share(outbox, supervisor));
    default:
      request satisfies never;
  }
}
