// Works out how far the application has loaded, from its two large downloads and the worker's messages.

import { type Loading, reportLoading } from "./loading";
import type { Message } from "./messages";
import { measure } from "./progress";

export class LoadMonitor {
  // The sizes of the two modules, and how much of each has arrived, in bytes after decompression.
  private readonly sizes: { page: number; engine: number };
  private readonly received = { page: 0, engine: 0 };
  private state: Loading["state"] = "loading";

  constructor(private readonly retryEngine: () => void) {
    // Only the site's index.html has this link, and only there can the user wait in the reader.
    const { pageBytes, engineBytes } = document.getElementById("page-wasm")?.dataset ?? {};
    this.sizes = { page: Number(pageBytes), engine: Number(engineBytes) };
  }

  // Requests the page's module, and follows its download.
  async fetchPage(url: string): Promise<Response> {
    const response = await fetch(url);
    const onProgress = (bytes: number) => this.state === "loading" && this.progress("page", bytes);
    // Compiling it reports a failure.
    measure(response.clone(), onProgress).then(onProgress, () => undefined);
    return response;
  }

  see(message: Message) {
    const isFatal = message.type === "notice" && ["fatal", "script-unavailable"].includes(message.kind);
    if (this.state === "ready") return;
    if (message.type === "response") this.report({ state: "ready" });
    else if (message.type === "download-progress") this.progress("engine", (this.sizes.engine * message.percent) / 100);
    else if (message.type === "download-failed") this.report({ state: "failed", retry: this.retryEngine });
    else if (isFatal) this.report({ state: "failed" });
  }

  private progress(module: "page" | "engine", bytes: number) {
    const { received, sizes } = this;
    received[module] = bytes;
    this.report({ state: "loading", percent: (100 * (received.page + received.engine)) / (sizes.page + sizes.engine) });
  }

  private report(loading: Loading) {
    this.state = loading.state;
    reportLoading(loading);
  }
}
