// The first script: gives the page's Rust code its hands (`globalThis.etcdscope`), then starts it.
//
// The worker is started at once: it loads the engine while the page's own module is still being fetched. The terminal comes
// beside them; the editor when the engine has answered, until then its text stands in a text area.

import type { Editor, EditorHooks } from "./editor";
import type { Term, TermHooks } from "./term";

type Href = HTMLLinkElement | null;
const link = (id: string, fallback: string): string =>
  (document.getElementById(id) as Href)?.href ?? new URL(fallback, document.baseURI).href;

let worker: Worker | undefined;
type Message = [kind: string, bytes: Uint8Array, text: string];
let onMessage: ((...message: Message) => void) | undefined;
let messages: Message[] = [];
let drawing = false;

// The page draws at most once a frame: what comes meanwhile is handed on together. When answers stand on the screen the worker
// hears of it, so that news never queue up before what a person does. A page that nobody sees has no frames.
function hand() {
  if (drawing || !onMessage || messages.length === 0) return;
  const now = messages;
  messages = [];
  drawing = true;
  for (const message of now) onMessage(...message);
  const answers = now.filter(([kind]) => ["began", "again", "restored", "events"].includes(kind)).length;
  const drawn = () => {
    drawing = false;
    if (answers > 0) worker!.postMessage({ kind: "seen", number: answers, text: String(pace()) });
    hand();
  };
  document.hidden ? setTimeout(drawn) : afterFrame(drawn);
}
// Milliseconds between two pictures of a world that runs by itself: who wants no motion gets a clock that ticks and a strip that steps.
const calm = matchMedia("(prefers-reduced-motion: reduce)");
const pace = () => (document.hidden ? 1000 : calm.matches ? 250 : 0);
const afterFrame = (work: () => void) => requestAnimationFrame(() => setTimeout(work));

// What the page asks at once, as the windows of a new view, is drawn at once: a command says whether another follows.
const batch: { kind: string; bytes: ArrayBuffer; number: number }[] = [];
const send = () => batch.splice(0).forEach((m, i, all) => worker!.postMessage({ ...m, more: all[i + 1]?.kind === "command" }, [m.bytes]));

function startWorker(): Worker {
  const w = new Worker(link("worker-js", "parts/worker.js"), { type: "module" });
  w.onmessage = (e: MessageEvent) => {
    const { kind, bytes, text, more } = e.data as { kind: string; bytes?: ArrayBuffer; text?: string; more?: boolean };
    messages.push([kind, new Uint8Array(bytes ?? new ArrayBuffer(0)), text ?? ""]);
    if (kind === "began" || kind === "again") engineStarted();
    if (!more) hand();
  };
  w.onerror = (e) => {
    // An event without a message means that the worker's script did not load.
    messages.push([e.message ? "broken" : "outdated", new Uint8Array(), e.message ?? ""]);
    hand();
  };
  return w;
}

// A part of the page that is loaded when it is needed. After an update the server may have it no more.
const later = <T>(part: Promise<T>): Promise<T> =>
  part.catch((why) => {
    messages.push(["outdated", new Uint8Array(), why instanceof Error ? why.message : String(why)]);
    hand();
    throw why;
  });

const terms = later(import("./term"));
// What the first screen does not need waits until it stands and the engine has answered.
let engineStarted = () => {};
const settled = new Promise<void>((done) => (engineStarted = done)).then(() => new Promise((done) => setTimeout(done, 1000)));
// Only `cargo xtask build` emits this link and the service worker; Trunk does not.
const pageJs = document.getElementById("page-js") as Href;
const offline = pageJs !== null && "serviceWorker" in navigator;

const api = {
  // The worker. `kind` says which of its operations; see worker.ts.
  listen(f: (kind: string, bytes: Uint8Array, text: string) => void) {
    onMessage = f;
    hand();
  },
  post(kind: string, bytes: Uint8Array, number: number) {
    if (batch.push({ kind, bytes: bytes.slice().buffer, number }) === 1) queueMicrotask(send);
  },
  // A fresh world is neither read from this browser nor kept in it.
  start(config: Uint8Array, version: number, fresh: boolean) {
    const copy = config.slice();
    worker!.postMessage({ kind: "boot", bytes: copy.buffer, number: version, text: fresh ? "fresh" : "", other: api.param("world") ?? undefined, offline });
  },
  // The address: what was asked for in its query or fragment, and what is open now.
  param(name: string): string | null {
    return new URLSearchParams(location.hash.slice(1)).get(name) ?? new URLSearchParams(location.search).get(name);
  },
  place: () => location.origin + location.pathname,
  address(pairs: [string, string][]) {
    const said = new URLSearchParams(pairs);
    // The view stands on the screen first: browsers take a frame's time for this.
    afterFrame(() => {
      // The browser's Back leads to the view before.
      const from = new URLSearchParams(location.hash.slice(1)).get("view");
      const another = from !== null && from !== said.get("view");
      history[another ? "pushState" : "replaceState"](null, "", "#" + said);
    });
  },
  glossary(lang: string): Promise<unknown> {
    const all = { en: () => import("../../static/glossary/en.json"), ko: () => import("../../static/glossary/ko.json"), ja: () => import("../../static/glossary/ja.json") };
    return settled.then(() => later((all[lang as keyof typeof all] ?? all.en)())).then((m) => m.default);
  },
  // Terminals.
  term(host: HTMLElement, hooks: TermHooks): Promise<Term> {
    // What is typed before there is a terminal waits for it.
    const [label, input] = [document.createElement("label"), document.createElement("input")];
    let typed = "";
    label.className = "early";
    input.setAttribute("aria-label", hooks.label);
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
  // Editors.
  editor(host: HTMLElement, text: string, hooks: EditorHooks): Promise<Editor> {
    return later(import("./editor")).then((m) => m.open(host, text, hooks));
  },
  async lessons(): Promise<string[]> {
    const all = await later(Promise.all([
      import("../../static/lessons/1-apply.yaml"),
      import("../../static/lessons/2-bytes.yaml"),
      import("../../static/lessons/3-revisions.yaml"),
      import("../../static/lessons/4-conflict.yaml"),
      import("../../static/lessons/5-encryption.yaml"),
      import("../../static/lessons/6-cache.yaml"),
      import("../../static/lessons/7-leader.yaml"),
      import("../../static/lessons/8-custom-resource.yaml"),
    ]));
    return all.map((m) => m.default);
  },
  // A text for an address, and back.
  pack: (text: string) => later(import("./input-log")).then((m) => m.pack(new TextEncoder().encode(text))),
  unpack: (packed: string) =>
    later(import("./input-log"))
      .then((m) => m.unpack(packed))
      .then((bytes) => new TextDecoder().decode(bytes))
      .catch(() => null),
  reload: () => location.reload(),
  // Files.
  download(name: string, bytes: Uint8Array) {
    const url = URL.createObjectURL(new Blob([bytes.slice()], { type: "application/octet-stream" }));
    const a = Object.assign(document.createElement("a"), { href: url, download: name });
    a.click();
    setTimeout(() => URL.revokeObjectURL(url), 10_000);
  },
  pick(): Promise<Uint8Array | null> {
    return new Promise((resolve) => {
      const input = Object.assign(document.createElement("input"), { type: "file" });
      input.onchange = async () => {
        const file = input.files?.[0];
        resolve(file ? new Uint8Array(await file.arrayBuffer()) : null);
      };
      input.oncancel = () => resolve(null);
      input.click();
    });
  },
  async dropped(event: DragEvent): Promise<Uint8Array | null> {
    const file = event.dataTransfer?.files[0];
    return file ? new Uint8Array(await file.arrayBuffer()) : null;
  },
  pasted: (event: ClipboardEvent) => new TextEncoder().encode(event.clipboardData?.getData("text")),
  random(count: number): string {
    return btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(count))));
  },
  async copy(text: string): Promise<void> {
    await navigator.clipboard.writeText(text);
  },
  pref(key: string): string | null {
    try {
      return localStorage.getItem("etcdscope." + key);
    } catch {
      return null;
    }
  },
  setPref(key: string, value: string) {
    try {
      localStorage.setItem("etcdscope." + key, value);
    } catch {
      // Private windows may refuse; the choice then lasts as long as the page.
    }
  },
};

export type Api = typeof api;
(globalThis as unknown as { etcdscope: Api }).etcdscope = api;

worker = startWorker();

// The next page, if this is a reload, waits for the saved world.
addEventListener("pagehide", (e) => e.persisted || worker?.terminate());

// A link to a world or a lesson that is put into the address of an open page; what the page itself writes there names a view.
addEventListener("hashchange", () => {
  const said = new URLSearchParams(location.hash.slice(1));
  if (said.has("world") || said.has("pack") || (said.has("lesson") && !said.has("view"))) location.reload();
});

// Offline from the second visit on.
if (offline) {
  void settled.then(() => navigator.serviceWorker.register("./sw.js")).catch(() => undefined);
}

// Trunk starts the page's module itself; our own build leaves it to us.
if (pageJs) {
  const page = await import(pageJs.href);
  await page.default({ module_or_path: link("page-wasm", "page_bg.wasm") });
}
