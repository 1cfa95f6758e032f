// Executes the page's requests, and responds to each exactly once, whether it succeeded, failed or was dropped.

import { type Call, CommandKind, errorMessage } from "../messages";
import type { Clock } from "./clock";
import type { Outbox } from "./outbox";
import { share } from "./share";
import { type Platform, Startup } from "./startup";
import type { Supervisor } from "./supervisor";

export class Dispatcher {
  private readonly startup: Startup;
  // The last batch that had to wait for its turn.
  private queue: Promise<void> | undefined;

  constructor(
    private readonly outbox: Outbox,
    private readonly clock: Clock,
    platform: Platform,
  ) {
    this.startup = new Startup(outbox, clock, platform);
  }

  // Handles a batch. One that arrives before the first cluster runs waits for it. Under the manual clock, a batch also
  // waits until the previous one has its responses, so that the time of its arrival makes no difference.
  receive(calls: Call[]) {
    for (const { request } of calls) {
      if (request.type === "start") this.startup.start(request);
      if (request.type === "retry-download") this.startup.retryDownload();
    }
    const { supervisor, started } = this.startup;
    if (supervisor && !this.clock.manual) return void this.handle(supervisor, calls, false);
    const turn = this.clock.manual ? Promise.all([started, this.queue]).then(([first]) => first) : started;
    this.queue = turn.then((first) => this.handle(first, calls, !supervisor));
  }

  // There is no `supervisor` if no cluster could be started.
  private async handle(supervisor: Supervisor | undefined, calls: Call[], early: boolean) {
    const { outbox } = this;
    try {
      if (!supervisor) return;
      const finishing = outbox.batch(() => {
        const results = calls.map((call) => supervisor.guarded(() => this.dispatch(supervisor, call, early)));
        supervisor.guarded(() => supervisor.runner.runOnDemand());
        return results;
      });
      const reject = (error: unknown) => outbox.notice("rejected", errorMessage(error));
      await Promise.all(finishing.map((result) => result?.catch(reject)));
      await supervisor.settle();
    } catch (error) {
      outbox.notice("fatal", errorMessage(error));
    } finally {
      outbox.batch(() => {
        for (const { id } of calls) outbox.post({ type: "done", id });
      });
    }
  }

  // Executes a request, and returns the rest of its work if there is any. An `early` one arrived before the start.
  // biome-ignore lint/suspicious/noConfusingVoidType: the synchronous handlers return void, not undefined
  private dispatch(supervisor: Supervisor, { request, cluster }: Call, early: boolean): Promise<unknown> | void {
    const { timeline, runner, lessons, presenter } = supervisor;
    switch (request.type) {
      case "start":
      case "retry-download":
        return;
      case "command": {
        const { kind, isInput, isTerminalInput } = timeline.describe(request.bytes);
        // The page opens its terminals and subscribes again when a cluster starts, so only other inputs wait for it.
        if (early && (!isInput || isTerminalInput)) return;
        // In a replay, opening a terminal would discard the rest of the learner's work. A script opens its own.
        const isUnwanted = cluster !== this.outbox.clusters || supervisor.kind === "replay" || presenter?.isOnScript;
        if (kind === CommandKind.TerminalSetup && isUnwanted) return;
        // A request of the previous cluster does not exist in this one.
        if (kind === CommandKind.Follow && cluster !== this.outbox.clusters) return;
        if (presenter?.isOnScript && (isInput || kind === CommandKind.Run)) {
          presenter.leave();
          if (isInput) runner.resume(1000);
        }
        return runner.command(request.bytes);
      }
      case "advance":
        return runner.advance(request.ms);
      case "catch-up":
        return runner.catchUp(BigInt(request.time));
      case "rewind":
        return supervisor.move(() => timeline.rewind(BigInt(request.event)));
      case "rewind-before-input":
        return supervisor.move(() => timeline.rewindBeforeInput(BigInt(request.event)));
      case "rewind-to-revision":
        return supervisor.move(() => timeline.rewindToRevision(BigInt(request.revision)));
      case "undo":
        return supervisor.move(() => timeline.undo({ event: BigInt(request.event), inputs: request.inputs }));
      case "undo-action":
        return supervisor.undoAction();
      case "tabs-changed":
        return supervisor.tabsChanged(request.ownerIsOpen);
      case "take-over":
        return supervisor.takeOver();
      case "switch-timeline":
        return supervisor.switchTimeline();
      case "reset":
        return supervisor.reset(request.boot);
      case "open-backup":
        return supervisor.openBackup();
      case "return-to-guest":
        return supervisor.returnToGuest();
      case "discard-guests":
        return supervisor.discardGuests();
      case "retry-own":
        return supervisor.retryOwn();
      case "export-own":
        return supervisor.recovery.exportOwn();
      case "retry-guest":
        return supervisor.recovery.retryGuest();
      case "import-cluster":
        return supervisor.importCluster(request.bytes);
      case "start-lesson":
        return supervisor.startLesson(request.boot, request.keepRunning);
      case "start-scenario":
        return supervisor.startScenario(request.answer, request.text, request.keepEdited);
      case "replay":
        return supervisor.replay(request.boot, request.log, {
          event: BigInt(request.start[0]),
          inputs: request.start[1],
        });
      case "preview":
        return supervisor.preview(request.boot, request.log);
      case "present":
        return supervisor.present(request.log);
      case "seek": {
        const target = { event: BigInt(request.event), inputs: request.inputs };
        runner.forgetDemand();
        return presenter?.seek(target, BigInt(request.time), request.duration);
      }
      case "start-backup":
        return supervisor.startBackup(request.file, request.copy);
      case "leave-guest":
        return supervisor.leaveGuest();
      case "export-cluster":
        return supervisor.exportCluster();
      case "export-result":
        return lessons.exportResult(request.learner, request.assignment);
      case "load-progress":
        return lessons.list(request.boots);
      case "export-progress":
        return lessons.exportProgress(request.learner);
      case "import-progress":
        return lessons.importProgress(request.bytes);
      case "clear-progress":
        return supervisor.clearProgress();
      case "export-unreadable":
        return supervisor.unreadable.download();
      case "share":
        return share(this.outbox, supervisor, request.focus);
      default:
        request satisfies never;
    }
  }
}
