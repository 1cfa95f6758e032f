// Entry point: exposes browser services to the page's Rust code as `globalThis.etcdscope`, then starts the page.
//
// Load order: the page and the terminal first, so that the frame appears quickly; then the engine and the editor; and
// once the engine runs, the glossary and the service worker.

import { assetUrl, embedded } from "./assets";
import type { PlotHooks } from "./chart";
import * as classFiles from "./class-files";
import * as clipboard from "./clipboard";
import { watchFileDrags } from "./drop-zones";
import type { Editor, EditorHooks } from "./editor";
import { ErrorNotice } from "./error-notice";
import { outline, outlineOutput } from "./evidence";
import * as files from "./files";
import "./fonts";
import { JobPool } from "./jobs";
import type { Lang } from "./learn/catalog";
import { loadCatalog, search } from "./learn/load";
import { LoadMonitor } from "./load-monitor";
import { type Message, type Request, type SizingMessage, type SnapshotMessage, errorMessage } from "./messages";
import { param, repairLanguage } from "./params";
import { nextFrame, setPending, settled, track, watchRenderer } from "./pending";
import { pref, setPref, watchFailures } from "./prefs";
import { startSizing } from "./sizing-run";
import { SnapshotFile } from "./snapshot-file";
import type { Term, TermHooks } from "./term";
import { takeToken } from "./token";
import { STORAGE_NAME, isEmbed, session } from "./web-storage";
import { useDatabase } from "./worker/storage";
import { WorkerClient } from "./worker-client";

// A test's init script selects the manual clock, under which virtual time moves only on demand (worker/runner.ts).
const manualClock = (globalThis as { etcdscopeManualClock?: boolean }).etcdscopeManualClock === true;

// The URL is not updated once the page has decided to reload it.
let reloading = false;
function reload() {
  // The user may decline to leave unsaved work.
  reloading = onbeforeunload === null;
  location.reload();
}

// Removes the view, the selection and any link from the URL, because they could repeat an error or a freeze.
function clearAddress(kept: Record<string, string>) {
  history.replaceState(null, "", `${location.pathname}#${new URLSearchParams(kept)}`);
}

// Reloads on the start screen, and does not resume a guest.
function reopen() {
  clearAddress({ reopened: "", lang: document.documentElement.lang });
  reload();
}

repairLanguage();

const database = isEmbed ? undefined : STORAGE_NAME;
useDatabase(database);
const token = takeToken();
const workerUrl = assetUrl("worker-js") ?? "parts/worker.js";
const worker = new WorkerClient(workerUrl, manualClock);
const followsFreeze = worker.freezes.last() !== undefined;
if (worker.freezes.beforeReload && !isEmbed) clearAddress(param("lang") ? { lang: param("lang")! } : {});
const errorNotice = new ErrorNotice((request) => worker.post(request), reopen);
const monitor = new LoadMonitor(() => worker.post({ type: "retry-download" }));
worker.intercept = (message) => {
  monitor.see(message);
  return errorNotice.intercept(message);
};
watchFailures((isFailing) => {
  const kind = "local-storage-failed";
  worker.receive(isFailing ? { type: "notice", kind, detail: "" } : { type: "resolved", kind });
});
const jobs = new JobPool(workerUrl, worker.engine);
const snapshot = new SnapshotFile(workerUrl, worker.engine, (file, copy) =>
  worker.post({ type: "start-backup", file, copy }),
);

// Reports a failed dynamic import. After a deployment the host may no longer have the file.
const lazy = <T>(part: Promise<T>): Promise<T> =>
  track(part).catch((why) => {
    worker.receive({ type: "notice", kind: "script-unavailable", detail: errorMessage(why) });
    throw why;
  });

const terms = lazy(import("./term"));
// A failure has its own notice, and can occur before the first terminal opens.
terms.catch(() => undefined);
// Nonessential downloads wait until a second after the engine has started.
const warmedUp = worker.started.then(() => track(new Promise((done) => setTimeout(done, manualClock ? 0 : 1000))));
// Only `cargo xtask build` emits this link and the service worker; Trunk does not.
const pageJs = assetUrl("page-js");
const offline = pageJs !== undefined && !embedded && !isEmbed && "serviceWorker" in navigator;

// Defined by `cargo xtask`: the file that holds every lesson in static/lessons.
declare const LESSONS_FILE: string;
let lessons: Promise<string[]> | undefined;

// Downloads the built-in lessons once. After a failure, the next call tries again.
const loadLessons = () =>
  (lessons ??= fetch(assetUrl("lessons-json") ?? new URL(LESSONS_FILE, import.meta.url))
    .then((response) => response.json() as Promise<string[]>)
    .catch((why) => {
      lessons = undefined;
      throw why;
    }));

const api = {
  settled,
  setPending,
  watchRenderer,
  // Runs the cluster for `ms` virtual milliseconds, unless it is paused, and resolves when the page has settled.
  async advance(ms: number) {
    if (!manualClock) throw new Error("advance() needs the manual clock");
    if (!Number.isFinite(ms) || ms < 0) throw new RangeError(`cannot advance by ${ms} ms`);
    await settled();
    worker.post({ type: "advance", ms });
    await settled();
  },
  // Lets seconds pass for the watchdog, which does not count them under the manual clock.
  tick(seconds: number) {
    for (let n = 0; n < seconds; n++) worker.watchdog.tick();
  },
  stop: () => worker.stop(),
  // Messages from and to worker.ts.
  listen: (listener: (messages: Message[]) => void) => worker.listen(listener),
  post: (request: Request) => worker.post(request),
  job: (bytes: Uint8Array, timeoutMs: number) => jobs.run(bytes.slice(), timeoutMs),
  sizing: (plan: Uint8Array, memoryLimit: number, listener: (message: SizingMessage) => void) =>
    startSizing(workerUrl, worker.engine, plan.slice(), memoryLimit, listener),
  snapshot: {
    listen: (listener: (message: SnapshotMessage) => void) => snapshot.listen(listener),
    open: (file: File) => void snapshot.open(file),
    openOther: (file: File) => snapshot.openOther(file),
    request: (slot: number, bytes: Uint8Array) => snapshot.request(slot, bytes.slice()),
    close: () => snapshot.close(),
  },
  start(boot: Uint8Array) {
    // Until now, the first screen or the single file reports a failure.
    errorNotice.watch();
    const [link, reopened] = [param("world") ?? undefined, param("reopened") !== null];
    void track(worker.start({ boot: boot.slice(), database, link, token, reopened, offline }));
    setPending(api, false);
  },
  param,
  place: () => `${location.protocol}//${location.host}${location.pathname}`,
  hasLinks: () => !embedded,
  followsFreeze: () => followsFreeze,
  assetUrl,
  linkTo(payload: string): string {
    const params = new URLSearchParams(location.hash.slice(1));
    for (const name of ["panel", "word", "teach", "lesson", "step", "pack", "learn", "answer"]) params.delete(name);
    params.set("world", payload);
    return `${api.place()}#${params}`;
  },
  address(pairs: [string, string][]) {
    const params = new URLSearchParams(pairs);
    // Updating the history takes about a frame, so paint first.
    void track(nextFrame()).then(() => {
      if (reloading) return;
      // Only another view or page of Learn adds a history entry. From an answer's cluster, Back leads to the answer.
      const from = new URLSearchParams(location.hash.slice(1));
      const differs = (name: string) => from.get(name) !== params.get(name);
      const isNewView = params.has("file") ? differs("file") : differs("view") && !params.has("answer");
      const isNewEntry = from.has("view") && (differs("learn") || isNewView);
      // The state is that of reader.ts.
      if (isNewEntry && !history.state) history.pushState(null, "", `#${params}`);
      else history.replaceState(history.state, "", `#${params}`);
    });
  },
  glossary(lang: string): Promise<unknown> {
    const all = {
      en: () => import("../../static/glossary/en.json"),
      ko: () => import("../../static/glossary/ko.json"),
      ja: () => import("../../static/glossary/ja.json"),
    };
    return warmedUp.then(() => lazy((all[lang as keyof typeof all] ?? all.en)())).then((m) => m.default);
  },
  term(host: HTMLElement, hooks: TermHooks): Promise<Term> {
    // Buffer keyboard input until xterm.js has loaded.
    const [label, input] = [document.createElement("label"), document.createElement("input")];
    let typed = "";
    label.className = "early";
    Object.assign(input, { ariaLabel: hooks.label, autocomplete: "off", spellcheck: false });
    input.addEventListener("keydown", (e) => {
      if (e.key !== "Enter" || e.isComposing) return;
      typed += `${input.value}\n`;
      input.value = "";
    });
    label.append(input);
    host.append(label);
    return terms.then((m) => {
      const focused = document.activeElement === input;
      typed += input.value;
      label.remove();
      const term = m.open(host, hooks);
      if (typed) term.type(typed);
      if (focused) term.focus();
      return term;
    });
  },
  editor(host: HTMLElement, text: string, hooks: EditorHooks): Promise<Editor> {
    return lazy(import("./editor")).then((m) => m.open(host, text, hooks));
  },
  plotter: () =>
    lazy(import("./chart")).then((m) => ({ open: (host: HTMLElement, hooks: PlotHooks) => new m.Plot(host, hooks) })),
  lessons: () => lazy(loadLessons()),
  catalog: (lang: Lang) => lazy(loadCatalog(lang)),
  search: (lang: Lang, query: string) => lazy(search(lang, query)),
  outline,
  outlineOutput,
  exerciseTools: () => lazy(import("./exercise")).then((m) => m.tools),
  // Resolves to the reason if the view cannot be drawn.
  savePicture: (name: string) =>
    lazy(import("./picture")).then((m) => track(m.drawView().then((png) => files.download(name, png), errorMessage))),
  // Compression of text for URLs.
  pack: (text: string) => lazy(import("./input-log")).then((m) => track(m.pack(new TextEncoder().encode(text)))),
  unpack: (packed: string) =>
    lazy(import("./input-log"))
      .then((m) => track(m.unpack(packed)))
      .then((bytes) => new TextDecoder().decode(bytes))
      .catch(() => null),
  requestFullscreen: () => void document.documentElement.requestFullscreen?.().catch(() => undefined),
  reload: () => location.reload(),
  ...files,
  ...classFiles,
  pasted: (event: ClipboardEvent) => new TextEncoder().encode(event.clipboardData?.getData("text")),
  random(count: number): string {
    return btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(count))));
  },
  ...clipboard,
  // A page that is served over plain HTTP has no `navigator.storage`.
  persistStorage: () => void navigator.storage?.persist?.().catch(() => undefined),
  reportPanic: (message: string) => errorNotice.show(message),
  pref,
  setPref,
  tabValue: (key: string) => session.get(key),
  setTabValue: (key: string, value: string) => session.set(key, value),
};

export type Api = typeof api;
(globalThis as unknown as { etcdscope: Api }).etcdscope = api;
// The page's module is pending until it calls `start`.
setPending(api, true);

watchFileDrags();

// A linked lesson downloads alongside the engine.
if (param("lesson")) loadLessons().catch(() => undefined);

// End a save in progress promptly, because the next page waits for its transaction. In its back/forward cache, Firefox
// would freeze the worker with the transaction open. A page that returns from that cache therefore starts again.
addEventListener("pagehide", () => worker.terminate());
addEventListener("pageshow", (e) => {
  if (!e.persisted) return;
  window.onbeforeunload = null;
  reload();
});

// Reload when a link to a cluster or a lesson is pasted into the address bar. The page's own URLs name a view.
addEventListener("hashchange", () => {
  const params = new URLSearchParams(location.hash.slice(1));
  const isLink = ["world", "pack", "connect"].some((name) => params.has(name));
  if (!isLink && !((params.has("lesson") || params.has("answer")) && !params.has("view"))) return;
  worker.freezes.update({ hasNewLink: true });
  reload();
});

if (offline) {
  void warmedUp.then(() => navigator.serviceWorker.register("./sw.js")).catch(() => undefined);
}

// Trunk starts the page's module itself; our own build leaves it to us.
if (pageJs) {
  try {
    const page = await import(pageJs);
    await page.default({ module_or_path: monitor.fetchPage(assetUrl("page-wasm")!) });
  } finally {
    setPending(api, false);
  }
}
