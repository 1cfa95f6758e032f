// A first visit needs only the files that `cargo xtask bench` counts: it is played while the others never arrive. What it does
// not need waits for them, and then nothing of the visit is lost.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { PATH, at, close, enter, launch, open, stepTo, terminal } from "./browser.mjs";

after(close);

test("a first visit does without what comes later", async () => {
  const browser = await launch();
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" });
  const held = [];
  await context.route(/\/(whole|editor|en|ko|ja|\d)-[^/]+$/, (route) => void held.push(route));
  const { page, errors } = await open({ context });
  await terminal(page, 1, /\$/);

  // Apply, step through the stations, look at the Pod in the terminal and in etcd.
  const next = () => page.click("#primary");
  await next();
  await at(page, "kubectl");
  for (const station of PATH.slice(1)) await stepTo(page, station, next);
  await page.locator(".rows .st[data-station=codec]").click();
  await page.waitForSelector(".station .hexbox");
  await page.keyboard.press("Escape");
  await page.locator('.transport [data-do="run"]').click();
  await terminal(page, 1, /pod\/dnsutils created/);
  await enter(page, 1, "kubectl get pods");
  await terminal(page, 1, /dnsutils +\d\/1/);
  await enter(page, 1, "etcdctl get /registry/pods/default/dnsutils --print-value-only | hexdump -C | head");
  await terminal(page, 1, /00000000 {2}6b 38 73 00/);
  assert.ok(held.length > 1, "engine and editor were asked for");

  // What a first visit does not need waits for the whole engine, which goes on with the same world.
  await enter(page, 1, "kubectl describe pod dnsutils | grep Image:");
  await page.waitForTimeout(500);
  for (const route of held) await route.continue();
  await terminal(page, 1, /Image: +registry.k8s.io\/e2e-test-images\/agnhost:2.39/, 60_000);
  await page.waitForSelector(".cm-content");
  assert.deepEqual(errors, []);
  await context.close();
});

test("a step that needs the whole engine is taken when it is there", async () => {
  const context = await (await launch()).newContext({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" });
  const held = [];
  await context.route(/\/(whole|editor)-[^/]+$/, (route) => void held.push(route));
  const { page, errors } = await open({ context });
  const area = page.locator("textarea[wrap]");
  await area.fill(`${(await area.inputValue()).trimEnd()}\n  tolerations:\n  - operator: Exists\n`);
  const next = () => page.click("#primary");
  await next();
  await at(page, "kubectl");
  for (const station of PATH.slice(1, PATH.indexOf("validate"))) await stepTo(page, station, next);
  // What validates tolerations is not there yet.
  await next();
  await page.waitForFunction(() => document.querySelector("#primary").textContent.startsWith("Loading"));
  for (const route of held) await route.continue();
  await at(page, "validate");
  await page.waitForFunction(() => document.querySelector("#primary").textContent.startsWith("Step to admit"));
  await stepTo(page, "admit", next);
  assert.deepEqual(errors, []);
  await context.close();
});
