// The notice of an uncaught error (web/site/templates/error-notice.eta).
//
// A panic, or an exception that passes through the page's wasm, stops Yew for good. The worker still has the user's
// work, so the notice requests the files from it directly. It is not modal, because the page survives other errors.

import markup from "catalogs/error-notice.json";
import { embedded } from "./assets";
import { download } from "./files";
import type { Lang } from "./learn/catalog";
import { KINDS, type Message, type Request } from "./messages";
import { pref } from "./prefs";
import { isEmbed } from "./web-storage";

// Reports whether a stack trace names a script or module of this build. Code that an extension or the browser has
// injected has another scheme, or the document's URL.
function isOwnCode(stack: string): boolean {
  if (stack.includes("wasm-function")) return true;
  if (embedded) return Object.values(embedded).some(({ url }) => stack.includes(url));
  return stack.split("\n").some((frame) => frame.includes(`${location.origin}/`) && frame.includes(".js"));
}

export class ErrorNotice {
  private element: HTMLElement | undefined;
  private readonly canSave = { cluster: false, progress: false };

  constructor(
    private readonly post: (request: Request) => void,
    private readonly reopen: () => void,
  ) {}

  // Shows the notice for uncaught errors from now on.
  watch() {
    addEventListener("error", ({ error, filename }) => {
      // Without an `error`, the event is a warning such as "ResizeObserver loop", or is from another origin.
      if (error && isOwnCode(`${filename}\n${error.stack}`)) this.show(String(error));
    });
    addEventListener("unhandledrejection", ({ reason }) => {
      // The browser's own functions reject without a stack trace.
      if (reason instanceof Error && (!reason.stack || isOwnCode(reason.stack))) this.show(String(reason));
    });
  }

  // Learns from a message of the worker what can be saved. Returns true if it has handled the message for the page.
  intercept(message: Message): boolean {
    if (message.type === "notice" && message.kind === "fatal") {
      this.show(message.detail);
      return true;
    }
    if (message.type === "file" && this.element) {
      download(message.name, message.bytes);
      return true;
    }
    if (message.type === "response" && message.start)
      this.canSave.cluster = KINDS[message.start.kind].sharing !== "never";
    if (message.type === "progress") this.canSave.progress = !!message.running || message.lessons.some(Boolean);
    if (this.element) this.offerSaving();
    return false;
  }

  // Shows the first error. Later ones are usually its consequences, and bring the notice back once it has been closed.
  show(detail: string) {
    if (this.element) return;
    document.body.insertAdjacentHTML("afterbegin", markup[document.documentElement.lang as Lang] ?? markup.en);
    this.element = document.getElementById("error-notice")!;
    this.part("detail").textContent = detail;
    this.part("cluster").onclick = () => this.post({ type: "export-cluster" });
    this.part("progress").onclick = () => this.post({ type: "export-progress", learner: pref("name") ?? "" });
    this.part("reopen").onclick = this.reopen;
    this.part("reload").onclick = () => location.reload();
    const focused = document.activeElement as HTMLElement | null;
    this.part("close").onclick = () => {
      this.element!.remove();
      this.element = undefined;
      focused?.focus();
    };
    // An embedded view has no start screen.
    this.part(isEmbed ? "reopen" : "reload").remove();
    this.offerSaving();
    // The page's shortcuts must not take keys from the buttons.
    this.element.onkeydown = (e) => e.stopPropagation();
    // A modal dialog would make the notice inert.
    for (const dialog of document.querySelectorAll("dialog")) dialog.close();
    this.element.focus();
  }

  private offerSaving() {
    const { cluster, progress } = this.canSave;
    this.part("cluster").hidden = !cluster;
    this.part("progress").hidden = !progress;
    this.part("advice").hidden = !cluster && !progress;
  }

  private part(name: string) {
    return this.element!.querySelector<HTMLElement>(`[data-error="${name}"]`)!;
  }
}
