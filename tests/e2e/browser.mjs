// Shared helpers for the browser tests.

import { chromium } from "playwright-core";

export const PAGE = process.env.PAGE ?? "http://127.0.0.1:8080/";
const FLAGS = "--no-sandbox --disable-gpu --disable-quic --no-first-run --disable-background-networking --disable-component-update --disable-sync";
// Test pages are short-lived, so optimize only their hottest code. Benchmarks use the browser's defaults.
const BRIEF = process.env.NODE_TEST_CONTEXT ? ["--js-flags=--wasm-tiering-budget=200000000"] : [];
const LATENCY = Number(process.env.LATENCY ?? 0);
let browser;
const started = [];

export async function launchSeparate() {
  const it = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium-headless-shell", args: [...FLAGS.split(" "), ...BRIEF] });
  started.push(it);
  return it;
}

export const launch = async () => (browser ??= await launchSeparate());

export async function close() {
  await Promise.all(started.splice(0).map((it) => it.close()));
  browser = undefined;
}

function delayMessages(ms) {
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (...args) {
    setTimeout(() => post.apply(this, args), ms);
  };
}

// Opens the page and collects its console and network errors in `errors`. Motion is reduced by default, because software rendering
// competes with the engine for CPU. `offline` enables the service worker. `latency` delays each message to the worker by that many ms, as a
// slow machine does; the environment variable LATENCY sets it for all tests, to expose races.
export async function open({ width = 1440, height = 900, dark = false, locale = "en-US", path = "", motion = "reduce", context, worker, offline = false, view, latency = LATENCY } = {}) {
  // Chromium can crash when a context with a busy service worker closes, so use a separate browser.
  const b = await (offline ? launchSeparate() : launch());
  context ??= await b.newContext({ viewport: { width, height }, colorScheme: dark ? "dark" : "light", reducedMotion: motion, locale, serviceWorkers: offline ? "allow" : "block", permissions: ["clipboard-read", "clipboard-write"] });
  const page = await context.newPage();
  if (latency > 0) await page.addInitScript(delayMessages, latency);
  const errors = [];
  // `worker` runs in the worker before the engine has loaded.
  if (worker) page.on("worker", (w) => void w.evaluate(worker));
  page.on("pageerror", (e) => errors.push(`pageerror: ${e.message}`));
  page.on("console", (m) => m.type() === "error" && errors.push(`console: ${m.text()}`));
  page.on("response", (r) => r.status() >= 400 && errors.push(`${r.status()} ${r.url()}`));
  page.on("request", (r) => !r.url().startsWith(PAGE) && !/^(data|blob):/.test(r.url()) && errors.push(`request to another host: ${r.url()}`));
  await page.goto(PAGE + path);
  await page.waitForSelector('.app[data-ready="true"]');
  if (view) await showView(page, view);
  return { page, context, errors };
}

// Selects a view in the top bar.
export const showView = (page, name) => (page.viewportSize().width < 860 ? page.selectOption(".view-select", name) : page.click(`[data-view=${name}]`));

// Chooses an item of the top bar's menu.
export async function menu(page, item) {
  await page.click('[data-menu="open"]');
  await page.click(`[data-menu="${item}"]`);
}

// Shows a tab of the dock: "editor", "detail" or "terminal-N".
export async function showTab(page, name) {
  const shown = page.locator(`.dock:not(.closed) [data-tab="${name}"][aria-selected="true"]`);
  if ((await shown.count()) === 0) await page.click(`[data-tab="${name}"]`);
  await shown.waitFor();
}

// Waits until the terminal's text matches.
export async function terminal(page, n, pattern, timeout = 30_000) {
  await page.waitForFunction(
    ([n, source, flags]) => new RegExp(source, flags).test(document.querySelector(`[data-term="${n}"]`)?.terminalText?.() ?? ""),
    [n, pattern.source, pattern.flags],
    { timeout, polling: 50 },
  );
  return page.evaluate((n) => document.querySelector(`[data-term="${n}"]`).terminalText(), n);
}

// Retries `check` until it succeeds, or rethrows its last error after the timeout.
export async function soon(check, timeout = 30_000) {
  for (const end = Date.now() + timeout; ; ) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > end) throw error;
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }
}

// Pastes a command into a terminal and enters it.
export async function enter(page, n, line) {
  await showTab(page, `terminal-${n}`);
  const field = page.locator(`[data-term="${n}"] textarea`);
  await field.focus();
  await field.evaluate((field, line) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", line);
    field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, line);
  await page.keyboard.press("Enter");
}

// Writes a file in a terminal, through a here-document.
export async function write(page, n, name, text) {
  await enter(page, n, `cat > ${name} <<'EOF'`);
  for (const line of text.trimEnd().split("\n")) await enter(page, n, line);
  await enter(page, n, "EOF");
}

// Waits until the current revision is saved.
export const saved = (page) =>
  page.waitForFunction(() => Number(document.querySelector(".app").dataset.saved) >= Number(document.querySelector(".app").dataset.revision));

// The stages of a write, up to the Raft proposal.
export const PATH = ["kubectl", "http", "authn", "authz", "decode", "default", "mutate", "strategy", "validate", "admit", "storage", "convert", "codec", "transformer", "client-txn", "propose"];

export const current = (page) => page.evaluate(() => document.querySelector(".overview")?.dataset.stage ?? null);

// Waits until the followed request is at a stage.
export const at = (page, stage) => page.waitForSelector(`.overview[data-stage="${stage}"]`, { timeout: 20_000 });

// Opens the stepping options for the duration of `work`.
export async function withOptions(page, work) {
  await page.click('[data-do="options"]');
  await work();
  await page.click('[data-do="options"]');
}

// Sets the speed of virtual time, in thousandths of real time.
export const speed = (page, value) => withOptions(page, () => page.selectOption("select.speed", value));

// Makes Next and Back move by one stage instead of one phase.
export const byStage = (page) => withOptions(page, () => page.locator(".popover .seg button").last().click());

// Returns the virtual time in seconds.
export const clock = (page) => page.evaluate(() => Number(document.querySelector(".app").dataset.now) / 1e9);

// Presses a control, and waits until the followed request is at another step and the cluster has paused.
export async function step(page, press = () => page.click("#primary")) {
  const before = await page.getAttribute(".overview", "data-step");
  await press();
  await page.waitForFunction(
    (before) => ![before, undefined].includes(document.querySelector(".overview").dataset.step) && document.querySelector("#primary").ariaDisabled === "false",
    before,
    { timeout: 20_000 },
  );
}

// Steps with `press` until the followed request is at a stage.
export async function stepTo(page, stage, press) {
  await stepUntil(page, async () => (await current(page)) === stage, press);
  if ((await current(page)) !== stage) throw new Error(`at ${await current(page)}, not at ${stage}`);
}

// Steps with `press` until the condition holds, at most 60 times.
export async function stepUntil(page, holds, press) {
  for (let i = 0; i < 60 && !(await holds()); i++) await step(page, press);
}

// Returns the highlighted bytes of a hex grid: their text without tag bytes, and their count with them.
export const hot = (page, label) =>
  page.evaluate((label) => {
    const grid = [...document.querySelectorAll(".payload .hexbox")].find((g) => g.getAttribute("aria-label").startsWith(label));
    const cells = [...(grid?.querySelectorAll(".b.hot") ?? [])];
    const own = cells.filter((c) => !c.classList.contains("t"));
    const bytes = (runs) => runs.flatMap((run) => run.textContent.split(" ")).map((hex) => parseInt(hex, 16));
    return { text: String.fromCharCode(...bytes(own)), count: bytes(cells).length };
  }, label);

