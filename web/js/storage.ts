// What survives a reload: the blob the engine saves (every member's disk, the shell's files, the configuration) and what was
// given to the world, in one IndexedDB transaction.

import type { Run } from "./input-log";

export interface Saved {
  blob: Uint8Array;
  revision: string;
  // In the words of one build; unknown for a world that came as a file.
  build: string;
  runs?: Run[];
}

// One tab at a time keeps the saved world; another one runs, but is not saved. A reload waits for the page before it, however long
// that takes to go: only a living tab says that it holds the world.
export function hold(): Promise<boolean> {
  // Browsers have no locks for pages that came without encryption from another machine.
  if (!navigator.locks) return Promise.resolve(true);
  const tabs = new BroadcastChannel("etcdscope");
  const waiting = new AbortController();
  return new Promise((resolve) => {
    // Chromium forgets an abort that comes while it is still looking at the request: nothing would ever answer.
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

function run<T>(mode: IDBTransactionMode, work: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> {
  return open().then(
    (db) =>
      new Promise<T>((resolve, reject) => {
        const tx = db.transaction(STORE, mode, { durability: "relaxed" });
        const request = work(tx.objectStore(STORE));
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
export async function update<T>(key: string, change: (old?: T) => T): Promise<T> {
  let next: T;
  await run("readwrite", (store) => {
    const old = store.get(key);
    old.onsuccess = () => store.put((next = change(old.result)), key);
    return old;
  });
  return next!;
}

export const load = (): Promise<Saved | undefined> => run("readonly", (s) => s.get("saved"));
export const save = (saved: Saved): Promise<unknown> => run("readwrite", (s) => s.put(saved, "saved"));
// Another world begins: the one before is kept beside it.
export const replace = (): Promise<unknown> =>
  run("readwrite", (s) => {
    const old = s.get("saved");
    old.onsuccess = () => (old.result && s.put(old.result, "before"), s.delete("saved"));
    return old;
  });
export const before = (): Promise<Saved | undefined> => run("readonly", (s) => s.get("before"));

// A guest's world under way: a lesson's or a link's, where it began, and what was given to it.
export interface Guest {
  build: string;
  kind: "lesson" | "link";
  boot: Uint8Array;
  past?: Run[];
  run: Run;
}
export const loadGuest = (): Promise<Guest | undefined> => run("readonly", (s) => s.get("guest"));
export const saveGuest = (guest: Guest): Promise<unknown> => run("readwrite", (s) => s.put(guest, "guest"));
export const forgetGuest = (): Promise<unknown> => run("readwrite", (s) => s.delete("guest"));
// A world that could not be read is set aside, never thrown away.
export const setAside = (saved: Saved): Promise<unknown> => run("readwrite", (s) => s.put(saved, "damaged"));
