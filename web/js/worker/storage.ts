// Persists the engine's saved state (disks, shell files, configuration) and the input log in IndexedDB.

import type { Run } from "../input-log";
import type { Bytes, ClusterKind } from "../messages";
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
}

const NAME = "etcdscope";
const STORE = "world";

function open(): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(NAME, 1);
    request.onupgradeneeded = () => request.result.createObjectStore(STORE);
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

// Runs one transaction. `next` continues it with the first request's result.
function run<T>(
  mode: IDBTransactionMode,
  work: (store: IDBObjectStore) => IDBRequest<T>,
  next?: (store: IDBObjectStore, result: T) => void,
): Promise<T> {
  return open().then(
    (db) =>
      new Promise<T>((resolve, reject) => {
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
        tx.oncomplete = () => {
          db.close();
          resolve(request.result);
        };
        // A failed request aborts the transaction, which has no error until then.
        tx.onabort = () => {
          db.close();
          reject(tx.error);
        };
      }),
  );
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
}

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
