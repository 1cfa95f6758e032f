// What depends on the wall clock: the pace of virtual time, saving while it runs, and Play.

import { PRIMARY } from "./support/app";
import { JOURNEY, expect, test } from "./support/fixtures";
import { nextMessage, setSpeed, withOptions } from "./support/stepping";

test("time passes, and an acknowledged write survives an immediate reload", JOURNEY, async ({ open }) => {
  const app = await open({ realTime: true });
  await app.menu("glossary");
  // The second write falls within the minimum interval between saves. Nothing here waits for the page to settle.
  await app.paste("sleep 2; etcdctl put /a 1 >/dev/null; sleep 0.05; etcdctl put /a kept\n");
  await app.untilPrinted("OK");
  await app.reload();
  await app.expectVisible(".sheet");
  await app.enter("etcdctl get /a -w fields | grep Value");
  await app.untilPrinted('"Value" : "kept"');
});

test("the speed can be set, and a breakpoint stops only matching requests", async ({ open }) => {
  // With this latency, the page decides to follow the command while the breakpoint's request is still being fetched.
  const app = await open({ realTime: true, latency: 150 });
  await withOptions(app, async () => {
    await app.select(app.locator(".breakpoints select").nth(0), "codec");
    await app.select(app.locator(".breakpoints select").nth(1), "POST");
    await app.fill(".breakpoints input", "configmaps");
    await app.do("break");
  });
  // At the initial speed this would outlast the assertion's timeout.
  await setSpeed(app, 10_000);
  await app.enter("sleep 40; kubectl create ns other");
  await app.untilPrinted("namespace/other created");
  // In slow motion the page follows the request from its first step before it reaches the breakpoint.
  await setSpeed(app, 10);
  await app.enter("kubectl create cm held");
  await app.act(app.expectVisible(".app.paused"));
  await app.expectVisible('.overview[data-stage="codec"]');
});

test("Play stops at the stage that fails, and in the Raft view moves on from an earlier message", async ({ app }) => {
  await app.run("etcdctl get /none --rev=99999");
  await app.click(".phase[data-phase=request]");
  await app.expectText(PRIMARY, "Next: ReadIndex");
  await app.do("play");
  await app.expectText('.detail-panel.failed[data-screen="range"] .err', "future revision");
  await app.expectText('[data-do="play"]', "Play");

  await app.showView("raft");
  await nextMessage(app);
  const earlier = await app.state("event");
  await nextMessage(app);
  const furthest = await app.state("event");
  await app.do("back");
  expect(await app.state("event")).toBe(earlier);
  await app.do("play");
  await app.expectVisible(`.app:not(.past, [data-event="${furthest}"])`);
  expect(await app.state("event")).toBeGreaterThan(furthest);
});
