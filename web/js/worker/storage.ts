// Persists the engine's saved state (disks, shell files, configuration) and the input log in IndexedDB.

import type { Run } from "../input-log";
import type { Bytes, ClusterKind } from "../messages";
import { SHARED_NAME } from "../site";
import type { Origin } from "./timeline";

// The records: the user's own cluster, its backup, a guest cluster and the lesson progress.
export type Key = "saved" | "before" | "guest" | "lessons" | "class";

// Storage may be disabled or full, and the cluster runs without it.
export const ignore = () => undefined;

export interface Saved {
  blob: Bytes;
  revision: number;
  replayVersion: number;
  // Valid only for `replayVersion`; absent for an imported cluster.
  runs?: Run[];
  // That of its `Origin`.
  id?: string;
  // Whether it has stopped responding, and so is started only on request.
  frozen?: boolean;
}

const STORE = "world";
// Set once the records under the shared name have been copied.
const COPIED = "copied";

let database: { name: string; prepared?: Promise<void> } | undefined;

// Selects the database of this page or worker. Without one, every access fails.
export function useDatabase(name: string | undefined) {
  database = name === undefined ? undefined : { name };
}

// Opens a database. Unless it `mayCreate` one, it fails if there is none.
function open(name: string, mayCreate: boolean): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(name, 1);
    request.onupgradeneeded = () =>
      mayCreate ? request.result.createObjectStore(STORE) : request.transaction!.abort();
    request.onsuccess = () => resolve(request.result);
    request.onerror = (event) => {
      // Firefox would also report it as an uncaught error.
      event.preventDefault();
      reject(request.error);
    };
  });
}

type First<T> = (store: IDBObjectStore) => IDBRequest<T>;
type Next<T> = (store: IDBObjectStore, result: T) => void;

// Runs one transaction, and closes the database. `next` continues it with the first request's result.
function transact<T>(db: IDBDatabase, mode: IDBTransactionMode, work: First<T>, next?: Next<T>): Promise<T> {
  return new Promise<T>((resolve, reject) => {
    const tx = db.transaction(STORE, mode, { durability: "relaxed" });
    const request = work(tx.objectStore(STORE));
    request.onsuccess = () => {
      // An exception in an event handler would be reported as a crash of the worker.
      try {
        next?.(tx.objectStore(STORE), request.result);
      } catch (error) {
        reject(error);
        tx.abort();
      }
    };
    tx.oncomplete = () => resolve(request.result);
    // A failed request aborts the transaction, which has no error until then.
    tx.onabort = () => reject(tx.error);
  }).finally(() => db.close());
}

// Gives a hosted copy the records that earlier versions have stored, once, and leaves those for the other copies.
async function copySharedRecords(name: string) {
  const isCopied: First<number> = (store) => store.count(COPIED);
  if (name === SHARED_NAME || (await transact(await open(name, true), "readonly", isCopied))) return;
  const records = new Map<IDBValidKey, unknown>([[COPIED, true]]);
  const read: Next<IDBCursorWithValue | null> = (_, cursor) => {
    if (cursor && cursor.key !== "owner") records.set(cursor.key, cursor.value);
    cursor?.continue();
  };
  const shared = await open(SHARED_NAME, false).catch(ignore);
  if (shared) await transact(shared, "readonly", (store) => store.openCursor(), read);
  await transact(await open(name, true), "readwrite", isCopied, (store, count) => {
    if (count === 0) for (const [key, value] of records) store.put(value, key);
  });
}

// Runs one transaction in the selected database. Transactions start in the order of the calls.
async function run<T>(mode: IDBTransactionMode, work: First<T>, next?: Next<T>): Promise<T> {
  const selected = database;
  if (!selected) throw new Error("an embedded view stores nothing");
  selected.prepared ??= copySharedRecords(selected.name).catch((error) => {
    selected.prepared = undefined;
    throw error;
  });
  await selected.prepared;
  return transact(await open(selected.name, true), mode, work, next);
}

// Reads and writes in one transaction, so that no tab undoes what another has just written.
export async function update<T>(key: Key | "unreadable", change: (old?: T) => T): Promise<T> {
  let next: T;
  await run(
    "readwrite",
    (s) => s.get(key),
    (s, old) => {
      next = change(old);
      return s.put(next, key);
    },
  );
  return next!;
}

// The records that only the tab whose token is stored under "owner" may write.
export interface Clusters {
  saved: Saved;
  before: Saved;
  guest: Guest;
}

export const load = <K extends keyof Clusters>(key: K): Promise<Clusters[K] | undefined> =>
  run("readonly", (s) => s.get(key));

// Calls `work` with the owner's token, in a transaction in which no other tab can change it.
export const withOwner = (work: (store: IDBObjectStore, owner: number | undefined) => void): Promise<unknown> =>
  run("readwrite", (s) => s.get("owner"), work);

// A running cluster of a lesson or share link: its origin and inputs.
export interface Guest {
  replayVersion: number;
  kind: ClusterKind;
  origin: Origin;
  past?: Run[];
  run: Run;
  // Whether the user has added inputs.
  edited?: boolean;
  // Whether it was stored when a cluster was stopped. It is then opened only on request, and paused.
  frozen?: boolean;
}

export type GuestInputs = Omit<Guest, "replayVersion">;

// A record that this version cannot read.
export interface SetAside {
  id: number;
  key: Key;
  value: unknown;
  reason: string;
}
export const loadSetAside = (): Promise<SetAside[] | undefined> => run("readonly", (s) => s.get("unreadable"));
export const setAside = (record: SetAside) => update<SetAside[]>("unreadable", (old = []) => [...old, record]);
export const forgetSetAside = (records: SetAside[]) =>
  update<SetAside[]>("unreadable", (old = []) => old.filter(({ id }) => !records.some((record) => record.id === id)));
