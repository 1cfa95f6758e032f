// Shows the illustrated article while the application loads (web/site/templates/reader.eta). It covers the page and
// belongs to no part of it, so the application can take over beneath it without moving a line.
//
// It is an entry in the browser's history, whose state is a `Place`. Back and a reload therefore return to it.

import { ILLUSTRATED } from "./learn/catalog";
import type { Loading } from "./loading";
import { param } from "./params";

// Where the user was in the article.
interface Place {
  scrollTop: number;
  run?: string;
}

const place = (): Place | undefined => history.state?.reader;
const opensElsewhere = (click: MouseEvent) => click.ctrlKey || click.metaKey || click.shiftKey;

export class Reader {
  private loading: Loading = { state: "loading" };
  private element: HTMLElement | undefined;
  // What had the focus before.
  private opener: Element | null = null;
  // Where the user left it.
  private last: Place = { scrollTop: 0 };

  constructor(
    private readonly app: HTMLElement,
    // Called when a link of the article has changed the URL.
    private readonly onNavigate: () => void,
  ) {
    // Once the application is ready, its Learn shows the article.
    const open = (click: MouseEvent) => {
      const link = (click.target as Element).closest(
        `[data-to-learn="${ILLUSTRATED}"], [href="#learn=${ILLUSTRATED}"]`,
      );
      if (!link || opensElsewhere(click) || this.loading.state === "ready") return;
      click.preventDefault();
      click.stopPropagation();
      history.pushState({ reader: this.last }, "");
      this.followHistory();
    };
    app.addEventListener("click", open, { capture: true });
    addEventListener("popstate", () => this.followHistory());
    this.followHistory();
  }

  update(loading: Loading) {
    this.loading = loading;
    if (!this.element) return;
    for (const part of this.element.querySelectorAll<HTMLElement>("[data-when]"))
      part.hidden = part.dataset.when !== loading.state;
    if (loading.state === "loading" && loading.percent !== undefined)
      this.find<HTMLProgressElement>("progress").value = loading.percent;
  }

  private find<T extends HTMLElement>(selector: string) {
    return this.element!.querySelector<T>(selector)!;
  }

  private currentPlace(): Place {
    return { scrollTop: this.find("main").scrollTop, run: this.find<HTMLInputElement>("input:checked")?.value };
  }

  private followHistory() {
    if (!!place() === !!this.element) return;
    this.app.inert = !!place();
    if (place()) return this.show();
    this.last = this.currentPlace();
    this.element!.remove();
    this.element = undefined;
    (this.opener as HTMLElement | null)?.focus();
  }

  private show() {
    const template = document.getElementById(`reader-${document.documentElement.lang}`) as HTMLTemplateElement;
    this.opener = document.activeElement;
    this.element = document.body.appendChild(
      document.importNode(template.content.firstElementChild as HTMLElement, true),
    );
    this.element.onclick = (click) => this.click(click);
    // The application's shortcuts must not take the keys that scroll.
    this.element.onkeydown = (key) => key.stopPropagation();
    this.update(this.loading);
    this.find("main").focus();
    void this.fetchArticle();
  }

  private async fetchArticle() {
    const [main, waiting, failed] = ["main", "[data-article=loading]", "[data-article=failed]"].map((s) =>
      this.find(s),
    );
    [waiting.hidden, failed.hidden] = [false, true];
    const response = await fetch(this.element!.dataset.url!, { priority: "high" }).catch(() => undefined);
    const html = response?.ok && (await response.text().catch(() => undefined));
    [waiting.hidden, failed.hidden] = [true, !!html];
    if (!html) return;
    main.firstElementChild!.innerHTML = html;
    // The user may have come from a section of the article's own page.
    const link = main.querySelector<HTMLElement>(`[data-to-answer="${CSS.escape(param("answer") ?? "")}"]`);
    const run = place()?.run ?? link?.dataset.run;
    for (const input of main.querySelectorAll("input")) input.checked ||= input.value === run;
    if (place()?.run) main.scrollTop = place()!.scrollTop;
    else link?.scrollIntoView({ block: "end" });
  }

  private click(click: MouseEvent) {
    const target = (click.target as Element).closest<HTMLElement>("[data-reader], a");
    if (!target || opensElsewhere(click)) return;
    const action = target.dataset.reader;
    if (action === "fetch") return void this.fetchArticle();
    history.replaceState({ reader: this.currentPlace() }, "");
    if (action === "retry") return void this.retry();
    // A running application gets this click next, and one that starts later reads the URL. Neither loads a page.
    click.preventDefault();
    history.pushState(null, "", target instanceof HTMLAnchorElement ? withSettings(target.hash) : location.href);
    this.followHistory();
    this.onNavigate();
  }

  private async retry() {
    if (this.loading.state !== "failed") return;
    // The button is about to be hidden.
    this.find("main").focus();
    if (this.loading.retry) return this.loading.retry();
    // Without a connection, a reload would replace the article with the browser's error page.
    this.update({ state: "loading" });
    const response = await fetch(location.href, { method: "HEAD", cache: "no-store" }).catch(() => undefined);
    if (response?.ok) location.reload();
    else this.update({ state: "failed" });
  }
}

// Adds the language and the theme of the current URL to a fragment.
function withSettings(hash: string): string {
  const settings = location.hash.slice(1).split("&");
  return [hash, ...settings.filter((pair) => /^(lang|theme)=/.test(pair))].join("&");
}
