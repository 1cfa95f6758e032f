// The page in a browser of webdriver.ts. As in tests/e2e, the clock is manual and each action returns once the page has
// settled. It then fails if there has been an uncaught error, because a page that has stopped can also settle.

import { writeFile } from "node:fs/promises";
import { test as base, expect } from "@playwright/test";
import { readDist, startHost } from "../e2e/support/static-host";
import { type BrowserName, WebDriver } from "./webdriver";

/** WebDriver's codes of keys. A modifier is held until the end of the text. */
export const [ENTER, CONTROL] = ["\uE007", "\uE009"];

/** Runs before boot.ts. The host inserts it, because WebDriver cannot. */
function prepare() {
  const errors: string[] = [];
  Object.assign(globalThis, { etcdscopeManualClock: true, errors });
  addEventListener("error", ({ message }) => errors.push(message));
  addEventListener("unhandledrejection", ({ reason }) => errors.push(String(reason)));
  console.error = (...parts) => errors.push(parts.join(" "));
}

export class Tab {
  constructor(
    private readonly driver: WebDriver,
    private readonly baseUrl: string,
  ) {}

  evaluate<A extends unknown[], T>(script: (...args: A) => T, ...args: A) {
    return this.driver.send<Awaited<T>>("POST", "/execute/sync", { script: `return (${script})(...arguments)`, args });
  }

  private async act(path: string, body = {}) {
    await this.driver.send("POST", path, body);
    await this.evaluate(() => etcdscope.settled());
    const errors = await this.evaluate(() => (window as { errors?: string[] }).errors ?? []);
    expect([...errors, ...(await this.texts("#error-notice, .notice.err"))], "errors in the page").toEqual([]);
  }

  /** Returns the path for commands to the first element that matches. */
  private async find(selector: string) {
    const found = await this.driver.send<object>("POST", "/element", { using: "css selector", value: selector });
    return `/element/${Object.values(found)[0]}`;
  }

  /** Loads the page again, even if only the URL's fragment differs. */
  async goto(url: string) {
    await this.driver.send("POST", "/url", { url: "about:blank" });
    await this.act("/url", { url: new URL(url, this.baseUrl).href });
  }

  reload() {
    return this.act("/refresh");
  }

  /** Sets the window's outer size. */
  resize(width: number, height: number) {
    return this.act("/window/rect", { width, height });
  }

  async click(selector: string) {
    await this.act(`${await this.find(selector)}/click`);
  }

  async type(selector: string, text: string) {
    await this.act(`${await this.find(selector)}/value`, { text });
  }

  /** Clicks a button that opens the file chooser, and chooses a file. WebDriver needs its input in the document. */
  async upload(button: string, path: string) {
    await this.evaluate(() => {
      HTMLInputElement.prototype.click = function () {
        document.body.append(Object.assign(this, { id: "chooser" }));
        Reflect.set(window, "chosen", new Promise<void>((done) => this.addEventListener("change", () => done())));
      };
    });
    await this.click(button);
    await this.type("#chooser", path);
    await this.evaluate(() => Reflect.get(window, "chosen").then(() => etcdscope.settled()));
  }

  /** Types a command into the first terminal. */
  async enter(line: string) {
    if (!(await this.shows('[data-term="1"]'))) await this.click('[data-tab="terminal-1"]');
    await this.click('[data-term="1"]');
    const actions = [...line, ENTER].flatMap((value) => ["keyDown", "keyUp"].map((type) => ({ type, value })));
    await this.act("/actions", { actions: [{ type: "key", id: "keyboard", actions }] });
  }

  terminal() {
    type Host = HTMLElement & { terminalText(): string };
    return this.evaluate(() => document.querySelector<Host>('[data-term="1"]')!.terminalText());
  }

  /** Returns the text of each visible element that matches. */
  texts(selector: string) {
    const read = (selector: string) =>
      [...document.querySelectorAll(selector)].filter((e) => e.checkVisibility()).map((e) => e.textContent);
    return this.evaluate(read, selector);
  }

  async shows(selector: string) {
    return (await this.texts(selector)).length > 0;
  }

  async read(selector: string, kind: "attribute" | "property" | "css", name: string) {
    return this.driver.send<string>("GET", `${await this.find(selector)}/${kind}/${name}`);
  }

  /** Saves a screenshot under target/playwright. */
  async screenshot(name: string) {
    await writeFile(
      base.info().outputPath(`${name}.png`),
      await this.driver.send<string>("GET", "/screenshot"),
      "base64",
    );
  }
}

export const test = base.extend<{ engine: BrowserName; tab: Tab }>({
  engine: ["webkit", { option: true }],
  tab: async ({ engine }, use) => {
    const files = readDist();
    const host = await startHost((name, response) =>
      response.end(name.startsWith("boot-") ? `(${prepare})();${files.get(name)}` : files.get(name)),
    );
    const driver = new WebDriver();
    try {
      await driver.start(engine);
      const tab = new Tab(driver, host.url);
      await use(tab);
      await tab.screenshot("last");
    } finally {
      await driver.stop();
      host.close();
    }
  },
});
