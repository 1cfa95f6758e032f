// Downloads the engine and starts the first cluster.

import { type Compiled, type StartOptions, errorMessage } from "../messages";
import { BUILD, downloadEngine } from "./download";
import { EngineError } from "./engine";
import type { Outbox } from "./outbox";
import { openLink } from "./share";
import * as storage from "./storage";
import { Supervisor, ignore } from "./supervisor";

export class Startup {
  // Set once the first cluster runs.
  supervisor: Supervisor | undefined;
  retryDownload = () => {};
  private readonly waiting: ((supervisor: Supervisor) => void)[] = [];

  constructor(private readonly outbox: Outbox) {}

  async start(options: StartOptions) {
    try {
      this.supervisor = await this.startFirstCluster(options);
    } catch (error) {
      return this.outbox.notice("fatal", errorMessage(error));
    }
    for (const work of this.waiting.splice(0)) work(this.supervisor);
  }

  // Runs `work` now, or as soon as the first cluster runs.
  whenStarted(work: (supervisor: Supervisor) => void) {
    if (this.supervisor) work(this.supervisor);
    else this.waiting.push(work);
  }

  // Starts the first of these that works: the share link, an unfinished guest cluster, the saved cluster, a new cluster.
  private async startFirstCluster({ boot, persistent, link, offline }: StartOptions): Promise<Supervisor> {
    const { outbox } = this;
    const download = this.download(offline);
    const hasLock = persistent && (await storage.acquireLock());
    if (persistent && !hasLock) outbox.notice("storage-locked");
    const [guest, saved] = hasLock ? await Promise.all([storage.loadGuest().catch(ignore), storage.load().catch(ignore)]) : [];
    if (link || guest || saved) outbox.post({ type: "restoring" });
    const module = await download;
    const supervisor = new Supervisor(module, outbox, boot, hasLock);
    if (link) {
      try {
        supervisor.startGuest({ kind: "link", ...(await openLink(module, outbox, boot, link)) });
        return supervisor;
      } catch (error) {
        // A link that does not decompress was truncated or altered.
        if (error instanceof EngineError) outbox.notice("link-incompatible", error.message);
        else outbox.notice("link-damaged");
      }
    }
    if (guest?.build === BUILD) {
      try {
        supervisor.startGuest(guest);
        return supervisor;
      } catch {
        await storage.forgetGuest().catch(ignore);
      }
    }
    if (saved) {
      try {
        supervisor.startOwn(saved);
        return supervisor;
      } catch (error) {
        await storage.setAside(saved).catch(ignore);
        outbox.notice("saved-cluster-damaged", errorMessage(error));
      }
    }
    supervisor.startOwn();
    return supervisor;
  }

  // Downloads the engine. After a failure, waits for the user to retry; saved data is not touched meanwhile.
  private async download(offline: boolean): Promise<WebAssembly.Module> {
    const onProgress = (percent: number) => this.outbox.post({ type: "download-progress", percent });
    for (let reload = false; ; reload = true) {
      try {
        const module = await downloadEngine({ offline, reload, onProgress });
        onProgress(100);
        postMessage({ type: "compiled", module } satisfies Compiled);
        return module;
      } catch (error) {
        this.outbox.post({ type: "download-failed", error: errorMessage(error) });
        await new Promise<void>((resolve) => (this.retryDownload = resolve));
        onProgress(0);
      }
    }
  }
}
