// Downloads the engine and starts the first cluster.

import { REPLAY_VERSION, type StartOptions, errorMessage } from "../messages";
import type { Clock } from "./clock";
import { ClusterStore } from "./cluster-store";
import { Connection } from "./connection";
import type { DownloadOptions } from "./download";
import { EngineError, EnginePanic, OutOfMemory } from "./engine";
import type { Outbox } from "./outbox";
import { hasWork, otherVersion } from "./recovery";
import { openLink } from "./share";
import type { openSocket } from "./socket";
import { type Guest, type Saved, useDatabase } from "./storage";
import { Supervisor, newId } from "./supervisor";

// The services that only a browser has.
export interface Platform {
  downloadEngine(options: DownloadOptions): Promise<WebAssembly.Module>;
  openSocket: typeof openSocket;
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

  // Starts the first that there is of a share link, a connected cluster, an unfinished guest and the user's own.
  private async startFirstCluster(options: StartOptions): Promise<Supervisor> {
    const { boot, database, ownerIsOpen, link, token, frozen, reopened, offline, engine } = options;
    const { outbox } = this;
    const download = this.download(offline, engine);
    const persistent = database !== undefined;
    useDatabase(database);
    const store = new ClusterStore(outbox, persistent);
    if (persistent && !ownerIsOpen) await store.claim();
    if (persistent) store.setState(ownerIsOpen ? "other-tab" : "this-tab");
    let stored = await store.loadRunning();
    if (link || stored.guest || stored.saved) outbox.post({ type: "reopening" });
    const module = await download;
    const supervisor = new Supervisor(module, outbox, this.clock, boot, store);
    const { recovery } = supervisor;
    if (store.isOwner) await supervisor.unreadable.load();
    if (frozen) stored = await recovery.mark(frozen, stored);
    const { guest, saved } = stored;
    if (token && !link && (await this.connect(supervisor, token))) return supervisor;
    if (token) outbox.post({ type: "forget-token" });
    if (link) {
      // A link that fails must not cost the user their work in the previous one.
      if (guest && !hasWork(guest)) await store.forget("guest");
      if ((await this.startLink(supervisor, module, link, saved)) && hasWork(guest)) await recovery.offerWork(guest);
    } else if (!guest || guest.frozen || reopened) {
      await recovery.startOwn(stored);
      for (const work of options.replacedGuests ?? []) supervisor.offerGuest(work);
      if (frozen) recovery.report(frozen, stored);
    } else if (!(await this.resumeGuest(supervisor, guest))) {
      await store.forget("guest");
      await supervisor.startOwn(saved);
    }
    return supervisor;
  }

  // Starts the cluster that the relay describes. If that refuses, reports why and returns false.
  private async connect(supervisor: Supervisor, token: string) {
    const connection = new Connection(this.platform.openSocket, token, this.outbox);
    const welcome = await connection.welcome;
    if (welcome) this.outbox.batch(() => supervisor.startConnected(connection, welcome));
    return welcome !== undefined;
  }

  // Starts the cluster of a link. If that fails, starts the user's own, reports why and returns false.
  private async startLink(supervisor: Supervisor, module: WebAssembly.Module, payload: string, saved?: Saved) {
    const { outbox } = this;
    const id = newId();
    supervisor.watch("link", id);
    try {
      const { focus, exact, ...guest } = await openLink(module, outbox, payload, id);
      outbox.batch(() => {
        supervisor.startGuest({ kind: "link", ...guest }, { focus });
        if (!exact) outbox.notice("link-approximate");
      });
      return true;
    } catch (error) {
      await supervisor.startOwn(saved);
      if (error instanceof OutOfMemory) outbox.notice("guest-out-of-memory");
      else if (error instanceof EngineError || error instanceof EnginePanic)
        outbox.notice("link-incompatible", error.message);
      // A link that does not decompress was truncated or altered.
      else outbox.notice("link-damaged");
      return false;
    }
  }

  // Replays a stored guest. If that fails, sets it aside and returns false.
  private async resumeGuest(supervisor: Supervisor, guest: Guest) {
    try {
      if (guest.replayVersion !== REPLAY_VERSION) throw otherVersion(guest);
      this.outbox.batch(() => supervisor.startGuest(guest));
      return true;
    } catch (error) {
      // A lesson's inputs are also in its result, and those of an unedited link in the link.
      if (guest.kind !== "lesson" && guest.edited !== false)
        await supervisor.unreadable.setAside("guest", guest, error);
      return false;
    }
  }

  // Downloads the engine. After a failure, waits for the user to retry; saved data is not touched meanwhile.
  private async download(offline: boolean, engine: StartOptions["engine"]): Promise<WebAssembly.Module> {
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
