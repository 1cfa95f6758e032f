// The Watch cache view must agree with what commands in the terminal report.

import { RESTART_MS } from "./support/app";
import { JOURNEY, expect, test } from "./support/fixtures";

const PREDICTION = '[data-cell="prediction"]';

test("the figure stays on the user's write, and says who received it", async ({ app }) => {
  await app.run("kubectl apply -f web.yaml; sleep 5");
  await app.showView("cache");
  await app.expectText(".view-headline", /Your write has reached the cache\.\s+It was sent to 1 of 1 watcher\./);
  await app.expectText(".event-card.own-write", /ADDED\s+web/);
  await app.click(app.locator('[data-cell="ring"] .link', "newer"));
  await app.expectAbsent(".own-write");
  await app.run("kubectl label deployment web tier=front");
  await app.expectText(".event-card.own-write", /MODIFIED\s+web/);
});

test("a stale list and a 410 are predicted, and then happen", JOURNEY, async ({ open }) => {
  const app = await open({ view: "cache" });
  const send = async () => {
    await app.do("send");
    return app.finish();
  };
  await app.select(".watch-cache select.pick", "secrets");
  await app.enter("kubectl get secrets -w", 2);
  await app.run("kubectl create secret generic early; sleep 1");
  await app.do("hold-reflector");
  await app.run("kubectl create secret generic late");
  await app.expectText(".not-yet", /missing\s+late/);
  await app.expectText(PREDICTION, /1 object at revision \d+\. Missing: late\./);
  expect(await send()).toBe('["early"]');
  await app.expectAccessible(".main");
  await app.do("last-read");
  await app.expectText(".read-detail .facts", /state at revision \d+, which may be stale/);

  await app.do("hold-reflector");
  await app.advanceTo(".view-headline", /The cache of secrets has 2 objects/);
  await expect(app.locator(".watcher-row", "kubectl, terminal 2").locator(".tick")).toHaveCount(2);
  await app.press("t", ".cache-events");
  await app.expectText(".cache-events tr", /ADDED late\s+kubectl, terminal 2/);

  await app.tool("restart-server");
  await app.advance(RESTART_MS);
  await app.click('.tabbed-detail .segmented :text("Try a request")');
  await app.click('.try-request .segmented :text("Watch")');
  await app.press("ArrowRight", '.try-request .segmented :text-is("0")');
  const [, oldest] = (await app.text(PREDICTION)).match(/error 410\. The cache started at revision (\d+)/)!;
  expect(await send()).toBe(`["ERROR","too old resource version: ${Number(oldest) - 1} (${oldest})"]`);
});

test("Send opens another terminal while both are watching", async ({ open }) => {
  const app = await open({ view: "cache" });
  await app.select(".watch-cache select.pick", "secrets");
  for (const terminal of [1, 2]) await app.enter("kubectl get secrets -w", terminal);
  await app.do("send");
  await app.advanceTo('[data-do="last-read"]', /200/);
});

test("the arrow keys move through the resources", async ({ open }) => {
  const app = await open({ view: "cache" });
  await app.press("ArrowDown", ".watch-cache select.pick");
  await app.expectText('[data-cell="command"]', "/podtemplates?");
  await app.press("ArrowUp");
  await app.expectText('[data-cell="command"]', "/pods?");
  await expect(app.locator(".watch-cache select.pick")).toHaveValue("pods");
});
