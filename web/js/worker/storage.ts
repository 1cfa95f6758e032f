// Persists the engine's saved state (disks, shell files, configuration) and the input log in IndexedDB.

import type { Run } from "../input-log";
import type { Bytes } from "../messages";
import type { Origin } from "./timeline";

// The records: the user's own cluster, its backup, a guest cluster and the lesson progress.
export type Key = "saved" | "before" | "guest" | "lessons";

// Storage may be disabled or full, and the cluster runs without it.
export const ignore = () => undefined;

export interface Saved {
  blob: Bytes;
  revision: number;
  replayVersion: number;
  // Valid only for `replayVersion`; absent for an imported cluster.
  runs?: Run[];
}

// Acquires the lock on the saved cluster; resolves to false if another tab holds it. Only a live tab reports that it
// holds the lock, so a reloaded page waits for its predecessor to exit.
export function acquireLock(): Promise<boolean> {
  // Web Locks are available only in secure contexts.
  if (!navigator.locks) return Promise.resolve(true);
  const tabs = new BroadcastChannel("etcdscope");
  const waiting = new AbortController();
  return new Promise((resolve) => {
    // Resolve explicitly: Chromium ignores an abort that arrives while it is still processing the request.
    const leave = () => {
      waiting.abort();
      resolve(false);
    };
    tabs.onmessage = (m) => m.data === "held" && leave();
    navigator.locks
      .request("etcdscope", { signal: waiting.signal }, () => {
        if (waiting.signal.aborted) return;
        tabs.onmessage = (m) => m.data === "whose" && tabs.postMessage("held");
        resolve(true);
        // Held for as long as this worker lives.
        return new Promise(() => {});
      })
      .catch(leave);
    tabs.postMessage("whose");
    setTimeout(leave, 10_000);
  });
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
        tx.onerror = tx.onabort = () => {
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
    (s, old) => s.put((next = change(old)), key),
  );
  return next!;
}

export const load = (): Promise<Saved | undefined> => run("readonly", (s) => s.get("saved"));
export const save = (saved: Saved): Promise<unknown> => run("readwrite", (s) => s.put(saved, "saved"));
// Moves the saved cluster to a backup slot.
export const moveToBackup = (): Promise<unknown> =>
  run(
    "readwrite",
    (s) => s.get("saved"),
    (s, old) => (old && s.put(old, "before"), s.delete("saved")),
  );
export const loadBackup = (): Promise<Saved | undefined> => run("readonly", (s) => s.get("before"));

// A "replay" shows a learner's work to the teacher. It is never saved.
export type GuestKind = "lesson" | "link" | "replay" | "preview";

// A running cluster of a lesson or share link: its origin and inputs.
export interface Guest {
  replayVersion: number;
  kind: GuestKind;
  origin: Origin;
  past?: Run[];
  run: Run;
}
export const loadGuest = (): Promise<Guest | undefined> => run("readonly", (s) => s.get("guest"));
export const saveGuest = (guest: Guest): Promise<unknown> => run("readwrite", (s) => s.put(guest, "guest"));
export const forget = (key: Key): Promise<unknown> => run("readwrite", (s) => s.delete(key));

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
