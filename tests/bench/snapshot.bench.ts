// `cargo xtask bench snapshot`: works on the files in the directory SNAPSHOTS with the native program and in Chromium.
// Linux only.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser } from "@playwright/test";
import type { App } from "../e2e/support/app";
import { native } from "../e2e/support/files";
import { expect, test } from "../e2e/support/fixtures";
import { row, seconds } from "./report";

/** Returns the peak resident memory of a process in MB, or 0 once it has exited. */
function peak(id: number) {
  try {
    return Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"))![1]) / 1000;
  } catch {
    return 0;
  }
}

const path = (name: string) => join(process.env.SNAPSHOTS!, name);

/** Runs the program, reports its time and its peak memory with their targets, and returns its output. */
async function measure(name: string, targets: [number, number?], ...args: string[]) {
  const command = native(...args);
  // The status 1 is a result too: a verdict of damage, or a difference.
  const finished = command.catch((error) => (error.code === 1 ? error : Promise.reject(error)));
  let memory = 0;
  const sampler = setInterval(() => (memory = Math.max(memory, peak(command.child.pid!))), 20);
  row(`${name}, s`, await seconds(() => finished), targets[0]);
  clearInterval(sampler);
  row(`${name}, peak memory, MB`, memory, targets[1]);
  return (await finished).stdout as string;
}

/** Returns a function for the peak memory of the largest tab in MB. */
async function tabs(browser: Browser) {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
  return () => Math.max(...processInfo.filter(({ type }) => type === "renderer").map(({ id }) => peak(id)));
}

/** Chooses a file, and waits until it is open. The page settles only once it is checked, too. */
async function choose(app: App, name: string) {
  const item = await app.viewMenuItem("open-snapshot");
  const [chooser] = await Promise.all([app.page.waitForEvent("filechooser"), app.click(item)]);
  await chooser.setFiles(path(name));
  await app.locator(".snapshot-screen .rail").waitFor({ timeout: 0 });
}

/** Opens a view of a file without waiting for the check. */
async function show(app: App, view: string, selector: string, text: string) {
  await app.locator(`[data-view=${view}]`).click();
  await app.locator(selector, text).waitFor();
}

test("snapshot", async ({ browser, open }) => {
  const file = path("large.db");
  const summary = await measure("1 GB snapshot: status", [10, 500], "snapshot", "status", file, "-o", "json");
  const { keys, rows, checksum } = JSON.parse(summary);
  expect(checksum).toBe("valid");
  row("1 GB snapshot: rows", rows);
  // The recording that the file is made from has one damaged Pod.
  expect(await measure("1 GB snapshot: verify", [15, 500], "snapshot", "verify", file)).toContain("1 value cannot");

  const app = await open({ realTime: true, view: "storage" });
  const tabPeak = await tabs(browser);
  row("1 GB snapshot: peak memory of the tab before opening it, MB", tabPeak());
  const count = keys.toLocaleString("en-US");
  const summarize = () => choose(app, "large.db").then(() => show(app, "storage", '[data-cell="keys"]', count));
  row("1 GB snapshot: summary in Chromium, s", await seconds(summarize), 30);
  row("1 GB snapshot: Keys view in Chromium, s", await seconds(() => show(app, "keys", ".view-headline", count)));
  row("1 GB snapshot: the rest of the check in Chromium, s", await seconds(() => app.showView("overview")));
  await app.expectText('[data-cell="verdict"] h2', "This backup");
  row("1 GB snapshot: peak memory of the whole tab, MB", tabPeak(), 500);
});

test("snapshot: commands", async () => {
  const [monday, name] = [path("monday.db"), "300 MB live in 1 GB"];
  const list = await measure(
    `${name}: kubectl get ns`,
    [30, 1500],
    "run",
    "--snapshot",
    monday,
    "-c",
    "kubectl get ns",
  );
  expect(list).toContain("shop-1000 ");
  await measure(
    `${name}: export a namespace`,
    [10],
    "snapshot",
    "export",
    monday,
    "-n",
    "shop-7",
    "--dir",
    path("shop"),
  );
  const changes = await measure(`${name}: compare two`, [30, 700], "snapshot", "diff", monday, path("tuesday.db"));
  expect(changes).toContain("deleted    Namespace shop-100 ");
  await measure(`${name}: check every value`, [30], "snapshot", "usage", monday);
});

test("snapshot: kubectl in the page", async ({ browser, open }) => {
  const app = await open({ view: "storage" });
  const tabPeak = await tabs(browser);
  await app.act(choose(app, "small.db"));
  row("100 MB live: Open with kubectl in Chromium, s", await seconds(() => app.do("snapshot-kubectl")));
  row("100 MB live: kubectl get pods -n, s", await seconds(() => app.run("kubectl get pods -n shop-7")));
  expect(await app.terminal()).toContain("debug");
  row("100 MB live: peak memory of the whole tab, MB", tabPeak());

  await app.showView("storage");
  await app.act(choose(app, "monday.db"));
  await app.do("snapshot-kubectl");
  await app.expectText('[data-cell="snapshot-outcome"]', "etcdscope snapshot kubectl monday.db");
  await app.select("#one-namespace", "shop-7");
  row("300 MB live: one namespace with kubectl, s", await seconds(() => app.do("kubectl-namespace")));
  expect(await app.run("kubectl get pods -A")).toContain("shop-7");
});
