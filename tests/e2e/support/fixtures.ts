// The fixtures of the browser tests. A test opens the page with the manual clock, and fails on any console error, page
// error, HTTP error or request to another origin that it has not declared.

import { pathToFileURL } from "node:url";
import { type Browser, type BrowserContext, test as base, expect } from "@playwright/test";
import { App } from "./app";
import { localFiles } from "./files";

export { expect };

/** Puts a test in the default tier. */
export const JOURNEY = { tag: "@journey" };
export const LAPTOP = { width: 1366, height: 650 };
export const PHONE = { width: 390, height: 844 };

export interface ProjectOptions {
  /** Whether `App.expectAccessible` scans the page. */
  axe: boolean;
}

export interface OpenOptions {
  /** A URL, relative to the page's. */
  path?: string;
  /** The view to select once the page has settled. */
  view?: string;
  width?: number;
  height?: number;
  dark?: boolean;
  locale?: string;
  /** Enables animations, which are off because software rendering competes with the engine for CPU. */
  motion?: boolean;
  /** Lets virtual time follow the wall clock, as it does for users. */
  realTime?: boolean;
  serviceWorker?: boolean;
  /** Opens a copy of etcdscope.html from the disk, with the network off. Only the full tier builds that file. */
  singleFile?: boolean;
  /** Delays each message to a worker by this many ms, as a slow machine does. LATENCY sets it for all tests. */
  latency?: number;
  /** Opens another tab of this context, which keeps its own size, theme and locale. */
  context?: BrowserContext;
  /** Runs in each worker, before the worker's own script. */
  inWorker?: () => void;
  /** The errors that the test provokes. */
  expectedErrors?: RegExp;
}

interface Fixtures {
  /** Creates a blank tab, in a new context unless one is given. `App.goto` then loads the page. */
  newTab(options?: OpenOptions): Promise<App>;
  /** Creates a tab, loads the page and waits until it has settled. */
  open(options?: OpenOptions): Promise<App>;
  /** Starts a whole browser, which unlike the headless shell keeps its sessions and history in a directory. */
  newProfile(): Promise<{ context: BrowserContext; directory: string }>;
  /** The page, opened with the default options. */
  app: App;
}

function delayMessages(ms: number) {
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (...args: unknown[]) {
    setTimeout(() => Reflect.apply(post, this, args), ms);
  };
}

/**
 * Replaces the print dialog with a counter. Chrome and Chromium, unlike the headless shell, open a preview that
 * Playwright cannot close, and refuse to create a PDF while it is open.
 */
function countPrintDialogs() {
  globalThis.printDialogs = 0;
  window.print = () => {
    globalThis.printDialogs++;
  };
}

/** Adds the tab's errors to `errors`, except the expected ones. */
function collectErrors({ page }: App, errors: string[], expected?: RegExp) {
  const report = (error: string) => expected?.test(error) || errors.push(error);
  let origin: string | undefined;
  page.on("pageerror", (error) => report(`page error: ${error.message}`));
  page.on("console", (entry) => entry.type() === "error" && report(`console: ${entry.text()} ${entry.location().url}`));
  page.on("response", (response) => response.status() >= 400 && report(`${response.status()} ${response.url()}`));
  page.on("request", (request) => {
    const url = new URL(request.url());
    origin ??= url.origin;
    if (url.origin !== origin && url.protocol !== "data:") report(`request to another origin: ${url}`);
  });
}

/** Downloads the single file into an empty directory, and returns its `file:` URL. */
async function saveSingleFile(site: string) {
  const response = await fetch(new URL("etcdscope.html", site));
  if (!response.ok) throw new Error("the site was built without --single-file");
  const [path] = localFiles({ "etcdscope (1).html": new Uint8Array(await response.arrayBuffer()) });
  return pathToFileURL(path).href;
}

export const test = base.extend<Fixtures & ProjectOptions>({
  axe: [false, { option: true }],

  newTab: async ({ browser, launchOptions, baseURL, axe }, use) => {
    const owned: (Browser | BrowserContext)[] = [];
    const errors: string[] = [];
    let fileUrl: Promise<string> | undefined;

    async function newContext({ width = 1440, height = 900, dark, locale, motion, serviceWorker }: OpenOptions) {
      // Chromium can crash when a context with a busy service worker closes, so that needs a browser of its own.
      const host = serviceWorker ? await browser.browserType().launch(launchOptions) : browser;
      const context = await host.newContext({
        baseURL,
        viewport: { width, height },
        locale: locale ?? "en-US",
        colorScheme: dark ? "dark" : "light",
        reducedMotion: motion ? "no-preference" : "reduce",
        serviceWorkers: serviceWorker ? "allow" : "block",
        permissions: ["clipboard-read", "clipboard-write"],
      });
      owned.push(serviceWorker ? host : context);
      return context;
    }

    await use(async (options = {}) => {
      const { realTime, inWorker, latency = Number(process.env.LATENCY ?? 0) } = options;
      const page = await (options.context ?? (await newContext(options))).newPage();
      if (!realTime) await page.addInitScript("globalThis.etcdscopeManualClock = true");
      await page.addInitScript(countPrintDialogs);
      if (latency > 0) await page.addInitScript(delayMessages, latency);
      if (inWorker) {
        await page.route(/\/worker-[^/]*\.js$/, async (route) => {
          const response = await route.fetch();
          await route.fulfill({ response, body: `(${inWorker})();\n${await response.text()}` });
        });
      }
      let url = baseURL!;
      if (options.singleFile) {
        await page.context().setOffline(true);
        fileUrl ??= saveSingleFile(url);
        url = await fileUrl;
      }
      const app = new App(page, axe, url);
      collectErrors(app, errors, options.expectedErrors);
      return app;
    });
    const unexpected = [...errors];
    await Promise.all(owned.map((it) => it.close()));
    expect(unexpected, "errors in the page").toEqual([]);
  },

  newProfile: async ({ playwright, launchOptions, baseURL }, use, testInfo) => {
    const directory = testInfo.outputPath("profile");
    let context: BrowserContext | undefined;
    await use(async () => {
      context = await playwright.chromium.launchPersistentContext(directory, {
        ...launchOptions,
        executablePath: process.env.WHOLE_CHROMIUM ?? "/usr/bin/chromium",
        baseURL,
        viewport: { width: 1440, height: 900 },
        locale: "en-US",
        reducedMotion: "reduce",
      });
      return { context, directory };
    });
    await context?.close();
  },

  open: ({ newTab }, use) =>
    use(async (options = {}) => {
      const app = await newTab(options);
      await app.goto(options.path ?? "");
      if (options.view) await app.showView(options.view);
      return app;
    }),

  app: async ({ open }, use) => use(await open()),
});
