// The Watch cache view must agree with what commands in the terminal report.

import { RESTART_MS } from "./support/app";
import { JOURNEY, expect, test } from "./support/fixtures";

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
  await app.expectText(".not-yet .event-card", /ADDED\s+late/);
  await app.expectText(".prediction", /1 object at revision \d+\. Missing: late\./);
  expect(await send()).toBe('["early"]');
  await app.expectAccessible(".main");
  await app.do("last-read");
  await app.expectText(".read-detail .facts", /state at revision \d+, which may be stale/);

  await app.do("hold-reflector");
  await app.advanceTo(".event-grid tbody tr", /kubectl, terminal 2.*✓\s+✓/s);
  await app.press("t", ".cache-events");
  await app.expectText(".cache-events tr", /ADDED late\s+kubectl, terminal 2/);

  await app.do("restart-server");
  await app.advance(RESTART_MS);
  await app.click('.cache-panel .segmented :text("Try a request")');
  await app.click('.try-request .segmented :text("Watch")');
  await app.press("ArrowRight", '.try-request .segmented :text-is("0")');
  const [, oldest] = (await app.text(".prediction")).match(/error 410\. The cache started at revision (\d+)/)!;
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
  await app.expectText(".try-request code", "/podtemplates?");
  await app.press("ArrowUp");
  await app.expectText(".try-request code", "/pods?");
  await expect(app.locator(".watch-cache select.pick")).toHaveValue("pods");
});
