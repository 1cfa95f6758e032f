// Downloads the engine and starts the first cluster.

import { REPLAY_VERSION, type StartOptions, errorMessage } from "../messages";
import type { Clock } from "./clock";
import type { DownloadOptions } from "./download";
import { EngineError } from "./engine";
import type { Outbox } from "./outbox";
import { openLink } from "./share";
import * as storage from "./storage";
import { ignore } from "./storage";
import { Supervisor } from "./supervisor";

// The services that only a browser has.
export interface Platform {
  downloadEngine(options: DownloadOptions): Promise<WebAssembly.Module>;
  acquireLock(): Promise<boolean>;
}

export class Startup {
  // Set once the first cluster runs.
  supervisor: Supervisor | undefined;
  // Resolves then, or without a supervisor if no cluster can be started.
  readonly started: Promise<Supervisor | undefined>;
  start!: (options: StartOptions) => void;
  retryDownload = () => {};

  constructor(
    private readonly outbox: Outbox,
    private readonly clock: Clock,
    private readonly platform: Platform,
  ) {
    this.started = new Promise<StartOptions>((resolve) => (this.start = resolve))
      .then(async (options) => (this.supervisor = await this.startFirstCluster(options)))
      .catch((error) => void outbox.notice("fatal", errorMessage(error)));
  }

  // Starts the first of these that works: the share link, an unfinished guest cluster, the saved cluster, a new
  // cluster.
  private async startFirstCluster({ boot, persistent, link, offline, engine }: StartOptions): Promise<Supervisor> {
    const { outbox } = this;
    const download = this.download(offline, engine);
    const hasLock = persistent && (await this.platform.acquireLock());
    if (persistent && !hasLock) outbox.notice("storage-locked");
    const [guest, saved] = hasLock
      ? await Promise.all([storage.loadGuest().catch(ignore), storage.load().catch(ignore)])
      : [];
    if (link || guest || saved) outbox.post({ type: "restoring" });
    const module = await download;
    const supervisor = new Supervisor(module, outbox, this.clock, boot, hasLock);
    if (hasLock) await supervisor.unreadable.load();
    if (link) {
      try {
        supervisor.startGuest({ kind: "link", ...(await openLink(module, outbox, link)) });
        return supervisor;
      } catch (error) {
        // A link that does not decompress was truncated or altered.
        if (error instanceof EngineError) outbox.notice("link-incompatible", error.message);
        else outbox.notice("link-damaged");
      }
    }
    if (guest) {
      try {
        if (guest.replayVersion !== REPLAY_VERSION) {
          throw new Error(`replay version ${guest.replayVersion}: this program runs ${REPLAY_VERSION}`);
        }
        supervisor.startGuest(guest);
        return supervisor;
      } catch (error) {
        // A lesson's inputs are also in its result, which is kept.
        if (guest.kind !== "lesson") await supervisor.unreadable.setAside("guest", guest, error);
        await storage.forget("guest").catch(ignore);
      }
    }
    await supervisor.startOwn(saved);
    return supervisor;
  }

  // Downloads the engine. After a failure, waits for the user to retry; saved data is not touched meanwhile.
  private async download(offline: boolean, engine?: Blob): Promise<WebAssembly.Module> {
    const onProgress = (percent: number) => this.outbox.post({ type: "download-progress", percent });
    for (let reload = false; ; reload = true) {
      try {
        const module = await this.platform.downloadEngine({ offline, reload, engine, onProgress });
        onProgress(100);
        this.outbox.post({ type: "compiled", module });
        return module;
      } catch (error) {
        this.outbox.post({ type: "download-failed", error: errorMessage(error) });
        await new Promise<void>((resolve) => (this.retryDownload = resolve));
        onProgress(0);
      }
    }
  }
}
