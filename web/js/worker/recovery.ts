// Keeps a cluster that has frozen from doing so again by itself, and offers it to the user. Nothing of theirs is
// deleted: its record is marked as `frozen`.
//
//   what froze         what starts           what is offered
//   the user's own     a stand-in            to retry it, to download it, and the backup
//   a guest            the user's own        to open it paused, if it was stored
//   a lesson           the same              the same. Chosen from Learn, it begins at its first step

import { REPLAY_VERSION, type WatchedCluster } from "../messages";
import type { ClusterStore, Running } from "./cluster-store";
import type { Outbox } from "./outbox";
import { type Guest, ignore } from "./storage";
import type { Supervisor } from "./supervisor";

// Reports whether a stored guest has inputs that nothing else has. A lesson's are in its result too.
export const hasWork = (guest?: Guest): guest is Guest => guest?.kind === "link" && guest.edited === true;

export const otherVersion = ({ replayVersion }: Guest) =>
  new Error(`replay version ${replayVersion}: this program runs ${REPLAY_VERSION}`);

export class Recovery {
  // Opens what the last notice has offered.
  retryGuest: () => Promise<void> = async () => {};

  constructor(
    private readonly supervisor: Supervisor,
    private readonly outbox: Outbox,
    private readonly store: ClusterStore,
  ) {}

  // Marks the records that must not start by themselves after `cluster` was stopped, and returns them all.
  async mark({ kind, id }: WatchedCluster, { saved, guest }: Running): Promise<Running> {
    const marked: Running = {};
    // A cluster file can freeze before it has replaced the saved cluster.
    if (kind === "own" && saved && (saved.id ?? "") === id) marked.saved = { ...saved, frozen: true };
    if (guest) marked.guest = { ...guest, frozen: true };
    await this.store.write(marked).catch(ignore);
    if (kind === "lesson") await this.supervisor.lessons.markFrozen(id);
    return { saved, ...marked };
  }

  // Starts the user's own cluster, and offers the work in the stored guest instead of resuming it.
  async startOwn({ saved, guest }: Running) {
    if (guest && !hasWork(guest)) await this.store.forget("guest");
    await this.supervisor.startOwn(saved);
    if (hasWork(guest)) await this.offerWork(guest);
  }

  // Offers the work in a stored guest, or sets it aside if this version cannot replay it.
  async offerWork(guest: Guest) {
    if (guest.replayVersion === REPLAY_VERSION) return this.supervisor.offerGuest(guest);
    await this.supervisor.unreadable.setAside("guest", guest, otherVersion(guest));
    if (this.supervisor.kind !== "link") await this.store.forget("guest");
  }

  // Says why the cluster of the last visit or worker does not run. A stand-in has its own notice.
  report({ kind, id }: WatchedCluster, { saved, guest }: Running) {
    if (kind === "own" && saved?.frozen) return;
    const isStored = guest?.replayVersion === REPLAY_VERSION && guest.kind === kind && (guest.origin.id ?? "") === id;
    if (!isStored || hasWork(guest)) return this.outbox.notice("guest-stopped");
    this.retryGuest = () => this.supervisor.reopenGuest(guest);
    this.outbox.notice("guest-frozen");
  }

  // Returns to the user's own cluster, because the running one has reached its memory limit.
  async stopAtMemoryLimit(cluster: WatchedCluster) {
    await this.startOwn(await this.mark(cluster, await this.store.loadRunning()));
    this.outbox.notice("guest-out-of-memory");
  }

  async exportOwn() {
    const saved = await this.store.load("saved");
    if (saved) this.outbox.post({ type: "file", name: "world.etcdscope", bytes: saved.blob.slice() });
  }
}
