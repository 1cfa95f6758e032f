// This tab's access to the saved cluster, its backup and the guest.
//
// One tab owns them: the one whose token is stored. Every write checks the token in its own transaction, so no timing
// lets two tabs write. What a tab may not or cannot store stays in its memory, where a later load finds it.

import type { Ownership } from "../messages";
import type { Outbox } from "./outbox";
import * as storage from "./storage";
import { type Clusters, type Saved, ignore } from "./storage";

// The most bytes of disks that are stored for a guest. A link could otherwise leave no room for the user's own cluster.
export const GUEST_BUDGET = 64e6;

export type Running = Partial<Pick<Clusters, "saved" | "guest">>;

export class ClusterStore {
  private state: Ownership = "other-tab";
  private readonly token = Math.random();
  // The token that a failed claim was to replace. The first successful write does so instead.
  private predecessor: number | undefined;
  // A key whose value is undefined has been deleted.
  private unstored: Partial<Clusters> = {};
  // Why the saved cluster could not be loaded. Only a reset or an import may then overwrite it.
  private loadError: unknown;

  constructor(
    private readonly outbox: Outbox,
    // False for an embedded view, which never uses the browser's storage.
    readonly persistent: boolean,
  ) {}

  get isOwner() {
    return this.state === "this-tab";
  }

  get isVacant() {
    return this.state === "vacant";
  }

  // Stores this tab's token, after which no other tab can write. This one writes once its state is "this-tab".
  async claim() {
    const claimed = storage.withOwner((store, owner) => {
      this.predecessor = owner;
      store.put(this.token, "owner");
    });
    await claimed.then(() => (this.predecessor = undefined), ignore);
  }

  setState(state: Ownership) {
    this.state = state;
    this.outbox.post({ type: "ownership", state });
  }

  // Finds out whether another tab has taken over, and reports the state.
  async verify() {
    if (await this.transact(() => {}).catch(ignore)) this.setState(this.state);
  }

  async load<K extends keyof Clusters>(key: K): Promise<Clusters[K] | undefined> {
    return key in this.unstored || !this.persistent ? (this.unstored as Clusters)[key] : this.loadStored(key);
  }

  // Like `load`, but ignores what is only in memory.
  loadStored<K extends keyof Clusters>(key: K): Promise<Clusters[K] | undefined> {
    if (key === "saved") this.loadError = undefined;
    return storage.load(key).catch((error) => {
      if (key === "saved") this.loadError = error;
      return undefined;
    });
  }

  // Forgets what is only in memory, and returns the user's cluster from it.
  takeUnstored(): Saved | undefined {
    const { saved } = this.unstored;
    this.unstored = {};
    return saved;
  }

  // Writes or deletes records in one transaction. Returns false if this tab is not the owner, and throws if the browser
  // refuses.
  async write(changes: Partial<Clusters>): Promise<boolean> {
    Object.assign(this.unstored, changes);
    const keys = Object.keys(changes) as (keyof Clusters)[];
    const written = await this.transact((store) => {
      if (changes.saved && this.loadError) throw this.loadError;
      if ((changes.guest?.origin.saved?.length ?? 0) > GUEST_BUDGET) throw new Error("a link's disks exceed 64 MB");
      for (const key of keys) changes[key] ? store.put(changes[key], key) : store.delete(key);
    });
    for (const key of keys) if (written && this.unstored[key] === changes[key]) delete this.unstored[key];
    return written;
  }

  async forget(key: keyof Clusters) {
    await this.write({ [key]: undefined }).catch(ignore);
  }

  // Lets a reset or an import replace a saved cluster that could not be loaded.
  allowReplacing() {
    this.loadError = undefined;
  }

  // Returns the user's own cluster, and the guest if this tab may resume it.
  async loadRunning(): Promise<Running> {
    const [guest, saved] = await Promise.all([this.isOwner ? this.load("guest") : undefined, this.load("saved")]);
    return { guest, saved };
  }

  private async transact(work: (store: IDBObjectStore) => void): Promise<boolean> {
    if (!this.isOwner) return false;
    let allowed = false;
    await storage.withOwner((store, owner) => {
      // There is no token after the user has cleared the site's data.
      allowed = [this.token, this.predecessor, undefined].includes(owner);
      if (!allowed) return;
      if (owner !== this.token) store.put(this.token, "owner");
      work(store);
    });
    this.predecessor = undefined;
    if (!allowed && this.isOwner) this.setState("other-tab");
    return allowed;
  }
}
