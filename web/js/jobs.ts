// Runs the engine's jobs (crates/model/protocol/src/teach/mod.rs) in a pool of workers.
//
// A job gets a new engine instance, so it cannot disturb the running cluster or another job. One that takes too long is
// stopped by terminating its worker.

import type { Bytes, JobOutcome, JobRequest } from "./messages";
import { setPending } from "./pending";

// One core is left to the page, but there are at least two workers, so that a never-ending job does not block the
// others.
const SIZE = Math.min(4, Math.max(2, navigator.hardwareConcurrency - 1));
// An unused worker is terminated after this long, to free its memory.
const IDLE_MS = 30_000;

export class JobPool {
  private readonly idle = new Map<Worker, number>();
  private readonly waiting: (() => void)[] = [];
  private running = 0;

  constructor(
    private readonly url: string,
    private readonly module: Promise<WebAssembly.Module>,
  ) {}

  // Runs a job once a worker is free. The timeout starts then.
  async run(bytes: Bytes, timeoutMs: number): Promise<JobOutcome> {
    const request: JobRequest = { type: "job", module: await this.module, bytes };
    setPending(request, true);
    if (this.running < SIZE) this.running++;
    else await new Promise<void>((resolve) => this.waiting.push(resolve));
    const worker = this.take();
    const outcome = await new Promise<JobOutcome>((resolve) => {
      const timer = setTimeout(() => resolve({ type: "timeout" }), timeoutMs);
      const finish = (outcome: JobOutcome) => {
        clearTimeout(timer);
        resolve(outcome);
      };
      worker.onmessage = ({ data }) => finish(data);
      worker.onerror = (e) => finish({ type: "crashed", detail: e.message ?? "" });
      worker.postMessage(request, [bytes.buffer]);
    });
    if (outcome.type === "done")
      this.idle.set(
        worker,
        setTimeout(() => this.idle.delete(worker) && worker.terminate(), IDLE_MS),
      );
    else worker.terminate();
    const next = this.waiting.shift();
    if (next) next();
    else this.running--;
    setPending(request, false);
    return outcome;
  }

  private take(): Worker {
    for (const [worker, timer] of this.idle) {
      clearTimeout(timer);
      this.idle.delete(worker);
      return worker;
    }
    return new Worker(this.url);
  }
}
