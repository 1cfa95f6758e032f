// One tab of the page. Every action returns once the page has settled, so the next line can assert its result.

import { readFile } from "node:fs/promises";
import { type Locator, type Page, expect } from "@playwright/test";
import { violations } from "./axe";

declare global {
  /** The part of the page's API (web/js/boot.ts) that tests use. */
  var etcdscope: {
    settled(): Promise<void>;
    advance(ms: number): Promise<void>;
    tick(seconds: number): void;
    sizing(plan: Uint8Array, memoryLimit: number, listener: unknown): unknown;
  };
  /** How often the page has called `window.print` (fixtures.ts). */
  var printDialogs: number;
}

/** An element: a locator, or the first match of a selector. */
export type Target = string | Locator;

/** The cluster's status in the top bar. */
export const STATUS = '[data-cell="status"]';
/** The current step in the view's footer, and the primary button beside it. */
export const POSITION = '[data-cell="now"]';
export const PRIMARY = "#primary";
/** Virtual time that is enough for an API server to restart. */
export const RESTART_MS = 3000;

const SECTIONS = ["status", "processes", "new", "file"] as const;
const PROMPT = /^\S+ \$( |$)/;
/** The virtual time within which `advanceUntil` must succeed. */
const LIMIT_MS = 180_000;

export class App {
  constructor(
    readonly page: Page,
    private readonly axe: boolean,
    /** The URL of the site or the single file. */
    readonly baseUrl: string,
  ) {}

  /** Waits until nothing is unanswered or unsaved, and the result is painted. */
  settled() {
    return this.page.evaluate(() => etcdscope.settled());
  }

  /** Advances virtual time, unless the cluster is paused. */
  advance(ms: number) {
    return this.page.evaluate((ms) => etcdscope.advance(ms), ms);
  }

  /** Advances virtual time in equal steps until the condition holds. */
  async advanceUntil(holds: () => Promise<boolean>, stepMs = 1000, limitMs = LIMIT_MS) {
    for (let elapsed = 0; !(await holds()); elapsed += stepMs) {
      if (await this.has(".app.paused")) throw new Error(`the cluster is paused, and this is false: ${holds}`);
      if (elapsed >= limitMs) throw new Error(`after ${elapsed} virtual ms, this is still false: ${holds}`);
      await this.advance(stepMs);
    }
  }

  /** Advances virtual time until an element matches the selector and, if a pattern is given, shows that text. */
  async advanceTo(selector: string, pattern = /(?:)/, stepMs = 1000) {
    const shown = async () => (await this.locator(selector).allInnerTexts()).some((text) => pattern.test(text));
    await this.advanceUntil(shown, stepMs).catch((cause) => {
      throw new Error(`${selector} does not show ${pattern}`, { cause });
    });
  }

  /** Loads the page again, even if only the URL's fragment differs. */
  async goto(url: string) {
    if (this.page.url() !== "about:blank") await this.page.goto("about:blank");
    await this.act(this.page.goto(new URL(url, this.baseUrl).href));
  }

  reload() {
    return this.act(this.page.reload());
  }

  /** Waits until the service worker has cached every file and controls the page. */
  untilCached() {
    return this.page.evaluate(async () => {
      const workers = navigator.serviceWorker;
      if (!workers.controller) await new Promise((done) => workers.addEventListener("controllerchange", done));
    });
  }

  /** Waits for any action, and then until the page has settled. */
  async act(action: Promise<unknown>) {
    await action;
    await this.settled();
  }

  locator(selector: string, hasText?: string | RegExp) {
    return this.page.locator(selector, { hasText });
  }

  element(target: Target) {
    return typeof target === "string" ? this.locator(target).first() : target;
  }

  click(target: Target) {
    return this.act(this.element(target).click());
  }

  /** Clicks the control with this `data-do` attribute. */
  do(action: string) {
    return this.click(`[data-do="${action}"]`);
  }

  hover(target: Target) {
    return this.act(this.element(target).hover());
  }

  fill(target: Target, value: string) {
    return this.act(this.element(target).fill(value));
  }

  select(target: Target, option: string | { label: string }) {
    return this.act(this.element(target).selectOption(option));
  }

  /** Presses a key on the target, or on the focused element. */
  press(key: string, target?: Target) {
    return this.act((target ? this.element(target) : this.page.keyboard).press(key));
  }

  type(text: string) {
    return this.act(this.page.keyboard.type(text));
  }

  /** Clicks a control and returns the file that it downloads. */
  async download(target: Target) {
    const [file] = await Promise.all([this.page.waitForEvent("download"), this.click(target)]);
    const bytes = await readFile(await file.path());
    return { name: file.suggestedFilename(), bytes, text: bytes.toString() };
  }

  /** Clicks a control and chooses a file in the dialog that it opens. */
  async upload(target: Target, name: string, contents: string | Buffer) {
    const [chooser] = await Promise.all([this.page.waitForEvent("filechooser"), this.click(target)]);
    await this.act(chooser.setFiles({ name, mimeType: "application/octet-stream", buffer: Buffer.from(contents) }));
  }

  /** Clicks a control that opens the print dialog, and returns the printed text and the number of pages. */
  async print(target: Target) {
    const dialogs = () => this.page.evaluate(() => printDialogs);
    const before = await dialogs();
    await this.click(target);
    expect(await dialogs(), "print dialogs").toBe(before + 1);
    await this.page.emulateMedia({ media: "print" });
    const [text, pdf] = [await this.text("body"), await this.page.pdf({ preferCSSPageSize: true })];
    await this.act(this.page.emulateMedia({ media: null }));
    return { text: text.replace(/\s+/g, " ").trim(), pages: pdf.toString().match(/\/Type \/Page\b/g)!.length };
  }

  /** Drops files from the disk on the middle of an element, as the operating system would. */
  async drop(target: Target, files: string[]) {
    await this.hover(target);
    const { x, y, width, height } = await this.box(target);
    const session = await this.page.context().newCDPSession(this.page);
    const event = { x: x + width / 2, y: y + height / 2, data: { items: [], files, dragOperationsMask: 1 } };
    // The protocol acknowledges a drop before the page has received it.
    const drop = await this.page.evaluateHandle(() => ({
      received: new Promise<void>((done) => addEventListener("drop", () => done(), { capture: true, once: true })),
    }));
    for (const type of ["dragEnter", "dragOver", "drop"] as const) {
      await session.send("Input.dispatchDragEvent", { type, ...event });
    }
    await this.act(drop.evaluate(({ received }) => received));
  }

  /** Shows a view through the rail, or where there is none through the list behind the view's name. */
  async showView(name: string) {
    if (await this.has(".snapshot-screen")) return this.click(`[data-view=${name}]`);
    if (await this.has(".app.focused")) await this.showAllControls();
    if (await this.has(".bottom-bar")) await this.click('[data-page="view"]');
    else if (await this.has(".app:is(.in-learn, [class*=teach-])")) await this.do("playground");
    if (!(await this.has(".rail"))) await this.do("views");
    await this.click(`[data-view=${name}]`);
  }

  /** Shows the controls that a step of the first hour hides. */
  async showAllControls() {
    await ((await this.has(".app.narrow")) ? this.menu("all-controls") : this.do("all-controls"));
  }

  /** Shows a tab of the dock, such as "editor", "detail" or "terminal-1". */
  async showTab(name: string) {
    const [tab, page] = [`[data-tab="${name}"]`, name.startsWith("terminal") ? "terminal" : "editor"];
    if (await this.has(`[data-page=${page}]:not([aria-current])`)) await this.click(`[data-page=${page}]`);
    if (!(await this.has(`.dock:not(.closed) ${tab}[aria-selected="true"]`))) await this.click(tab);
  }

  /** Shows a section of the panel that the cluster's status opens. */
  async clusterPanel(section: (typeof SECTIONS)[number] = "status") {
    if (await this.has('[data-panel="cluster"][aria-expanded="false"]')) await this.click('[data-panel="cluster"]');
    await this.click(this.locator(".sheet > .card-head .segmented button").nth(SECTIONS.indexOf(section)));
  }

  /** Presses a button at the top of that panel, and leaves the panel as it was. */
  async controlTime(action: "pause" | "run" | "undo") {
    const wasOpen = await this.has(".cluster-time");
    await this.clusterPanel();
    await this.click(`.cluster-time [data-do="${action}"]`);
    if (!wasOpen) await this.do("close-panel");
  }

  /** Chooses an item of the top bar's menu. */
  async menu(item: string) {
    await this.click('[data-do="menu"]');
    await this.click(`[data-menu="${item}"]`);
  }

  /** Opens the view's menu, and returns the selector of one of its items. */
  async viewMenuItem(name: string) {
    await this.do("tools");
    return `[data-menu="${name}"]`;
  }

  /** Chooses an item of the view's menu. */
  async tool(name: string) {
    await this.click(await this.viewMenuItem(name));
  }

  /** Opens a file of the cluster in the editor. */
  async openFile(name: string) {
    await this.menu("files");
    await this.click(this.locator(".sheet button", name).first());
  }

  /** Turns on the suggested encryption in the Encryption view, and lets the API server restart. */
  async enableEncryption() {
    await this.do("encryption-on");
    await this.advance(RESTART_MS);
  }

  pause() {
    return this.controlTime("pause");
  }

  resume() {
    return this.controlTime("run");
  }

  /** Focuses terminal `n` and pastes text into it. */
  async paste(text: string, n = 1) {
    await this.showTab(`terminal-${n}`);
    await this.locator(`[data-term="${n}"] textarea`).evaluate((field, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", text);
      field.focus();
      field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
    }, text);
  }

  /** Enters a command. It may still be running afterwards, as the page gives it one virtual second. */
  async enter(line: string, n = 1) {
    await this.paste(line, n);
    await this.press("Enter");
  }

  /** Advances virtual time until terminal `n` shows its prompt. Returns the output of its last command. */
  async finish(n = 1) {
    await this.advanceUntil(async () => /(^|\n)\S+ \$$/.test(await this.terminal(n)));
    const lines = (await this.terminal(n)).split("\n").slice(0, -1);
    const start = lines.findLastIndex((line) => PROMPT.test(line)) + 1;
    return lines.slice(start).join("\n").trim();
  }

  /** Runs a command to its end and returns its output. A phone then shows the view again, if it did before. */
  async run(line: string, n = 1) {
    const showedView = await this.has('[data-page="view"][aria-current]');
    await this.enter(line, n);
    const output = await this.finish(n);
    if (showedView) await this.click('[data-page="view"]');
    return output;
  }

  /** Writes a file with a here-document. */
  async writeFile(name: string, text: string) {
    for (const line of [`cat > ${name} <<'EOF'`, ...text.trimEnd().split("\n"), "EOF"]) await this.enter(line);
  }

  /** Returns all text of terminal `n`, including its scrollback. */
  terminal(n = 1) {
    return this.locator(`[data-term="${n}"]`).evaluate((host: HTMLElement & { terminalText(): string }) =>
      host.terminalText(),
    );
  }

  /** Waits until terminal `n` shows this text on screen. Only the real clock needs this. */
  untilPrinted(text: string | RegExp, n = 1) {
    return expect(this.locator(`[data-term="${n}"] .xterm-rows`)).toContainText(text);
  }

  /** Returns the number of the current event, the virtual time in ns, the revision, or the saved revision. */
  async state(name: "event" | "now" | "revision" | "saved") {
    return Number(await this.attribute(".app", `data-${name}`));
  }

  async has(selector: string) {
    return (await this.locator(selector).count()) > 0;
  }

  text(target: Target) {
    return this.element(target).innerText();
  }

  async attribute(target: Target, name: string) {
    return (await this.element(target).getAttribute(name)) ?? missing(`${target} has no ${name}`);
  }

  async box(target: Target) {
    return (await this.element(target).boundingBox()) ?? missing(`${target} is not visible`);
  }

  /** Returns the text of each cell of the matching table rows. */
  cells(rows: string) {
    return this.locator(rows).evaluateAll((all: HTMLTableRowElement[]) =>
      all.map((row) => Array.from(row.cells, (cell) => cell.textContent.trim())),
    );
  }

  expectVisible(target: Target) {
    return expect(this.element(target)).toBeVisible();
  }

  expectHidden(selector: string) {
    return expect(this.locator(selector)).toBeHidden();
  }

  expectAbsent(selector: string) {
    return expect(this.locator(selector)).toHaveCount(0);
  }

  /** Asserts that one of the matching elements shows this text. */
  expectText(selector: string, text: string | RegExp) {
    return expect(this.locator(selector)).toContainText([text], { useInnerText: true });
  }

  /** Asserts that axe finds no violation under `selector`. Only the full tier scans. */
  async expectAccessible(selector = "html", { contrastOnly = false } = {}) {
    if (this.axe) expect.soft(await violations(this.page, selector, contrastOnly)).toEqual([]);
  }
}

function missing(message: string): never {
  throw new Error(message);
}
