// `cargo xtask bench snapshot`: opens the file SNAPSHOT with the native program and in Chromium. Linux only.

import { readFileSync } from "node:fs";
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

test("snapshot", async ({ browser, open }) => {
  const file = process.env.SNAPSHOT!;
  const command = native("inspect", file, "--format", "json");
  let memory = 0;
  const sampler = setInterval(() => (memory = Math.max(memory, peak(command.child.pid!))), 20);
  row("1 GB snapshot: etcdscope inspect, s", await seconds(() => command), 10);
  clearInterval(sampler);
  row("1 GB snapshot: etcdscope inspect, peak memory, MB", memory, 500);
  const { keys, rows, checksum } = JSON.parse((await command).stdout);
  expect(checksum).toBe("valid");
  row("1 GB snapshot: rows", rows);

  const app = await open({ realTime: true, view: "storage" });
  const { processInfo } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
  const tabPeak = () => Math.max(...processInfo.filter(({ type }) => type === "renderer").map(({ id }) => peak(id)));
  row("1 GB snapshot: peak memory of the tab before opening it, MB", tabPeak());
  const [chooser] = await Promise.all([app.page.waitForEvent("filechooser"), app.do("open-snapshot")]);
  row("1 GB snapshot: summary in Chromium, s", await seconds(() => app.act(chooser.setFiles(file))), 30);
  await app.expectText('[data-cell="keys"]', keys.toLocaleString("en-US"));
  row("1 GB snapshot: Keys view in Chromium, s", await seconds(() => app.showView("keys")));
  await app.expectText(".headline-bar", keys.toLocaleString("en-US"));
  row("1 GB snapshot: peak memory of the whole tab, MB", tabPeak(), 500);
});
