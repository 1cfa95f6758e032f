// `cargo xtask bench snapshot`: opens the snapshot named by the argument with ETCDSCOPE and in Chromium. Prints `name<TAB>value<TAB>target`.
// Linux only.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { promisify } from "node:util";
import { close, launch, open, showView } from "./browser.mjs";

const file = process.argv[2];
const row = (name, value, goal = "") => console.log(`${name}\t${Number(value.toPrecision(3))}\t${goal}`);
// Returns the peak resident memory of a process in MB, or 0 once it has exited.
function peak(id) {
  try {
    return Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"))[1]) / 1000;
  } catch {
    return 0;
  }
}
async function seconds(work) {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1000;
}

const command = promisify(execFile)(process.env.ETCDSCOPE, ["inspect", file, "--format", "json"]);
let memory = 0;
const sampler = setInterval(() => (memory = Math.max(memory, peak(command.child.pid))), 20);
row("1 GB snapshot: etcdscope inspect, s", await seconds(() => command), 10);
clearInterval(sampler);
row("1 GB snapshot: etcdscope inspect, peak memory, MB", memory, 500);
const { keys, rows, checksum } = JSON.parse((await command).stdout);
assert.equal(checksum, "valid");
row("1 GB snapshot: rows", rows);

const { page } = await open({ view: "storage" });
const { processInfo } = await (await (await launch()).newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
const tabPeak = () => Math.max(...processInfo.filter(({ type }) => type === "renderer").map(({ id }) => peak(id)));
row("1 GB snapshot: peak memory of the tab before opening it, MB", tabPeak());
const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.click('[data-do="open-snapshot"]')]);
const shows = (selector) => page.locator(selector, { hasText: keys.toLocaleString("en-US") }).waitFor({ timeout: 300_000 });
row("1 GB snapshot: summary in Chromium, s", await seconds(() => chooser.setFiles(file).then(() => shows('[data-cell="keys"]'))), 30);
row("1 GB snapshot: Keys view in Chromium, s", await seconds(() => showView(page, "keys").then(() => shows(".ks .ph"))));
row("1 GB snapshot: peak memory of the whole tab, MB", tabPeak(), 500);
await close();
