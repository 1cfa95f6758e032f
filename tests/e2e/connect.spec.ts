// A real program connects to the cluster in the tab. It needs the real clock.

import { finished } from "node:stream/promises";
import { PRIMARY } from "./support/app";
import { expect } from "./support/fixtures";
import { test } from "./support/relay";
import { expectRequest } from "./support/stepping";

const CONFIGMAPS = "/api/v1/namespaces/default/configmaps";
const GREETING = { metadata: { name: "greeting" } };

test("a real request appears in Overview and Changes, and stepping does not disturb it", async ({ open, relay }) => {
  const app = await open({ path: relay.page, realTime: true });
  expect(app.page.url()).not.toContain("connect");
  await app.expectText(".start", /export KUBECONFIG=.*kubectl create/s);
  await expect(app.locator("[data-do=start-lesson]")).toHaveCount(0);
  await app.click(".connection .setup button");
  const copied = await app.page.evaluate(() => navigator.clipboard.readText());
  expect(copied).toContain(`export KUBECONFIG='${relay.kubeconfig}'`);

  expect((await relay.send("POST", CONFIGMAPS, GREETING)).statusCode).toBe(201);
  await expectRequest(app, /^POST configmaps · my-operator · 201$/);
  await app.click(PRIMARY);
  await app.do("back");
  expect((await relay.send("GET", `${CONFIGMAPS}?watch=1`)).statusCode).toBe(200);
  await app.click(app.locator(".delays label", "my-operator"));
  await app.expectVisible(".delays :checked");
  await app.showView("changes");
  await app.expectText(".changes", "my-operator created ConfigMap greeting");
  await app.expectText(".changes", "A real program sent it");

  await app.showView("overview");
  await app.enter("kubectl create cm late");
  await expectRequest(app, /^POST configmaps · kubectl · 201$/);
  await app.click(app.locator(".phase", "Notify"));
  await app.expectText(".fan-out li", /my-operator: ADDED\s+While its watches are delayed/);

  await app.pause();
  await app.expectText(".connection", "your programs wait");
  await app.expectAccessible();
  const waiting = relay.send("POST", CONFIGMAPS, GREETING);
  await app.do("catch-up");
  expect((await waiting).statusCode).toBe(409);
});

test("one tab is connected, and nothing of its cluster outlasts a reload", async ({ open, relay }) => {
  const app = await open({ path: relay.page, realTime: true });
  const second = await open({ path: relay.page });
  await second.expectText(".notice", "connected to another tab");

  await relay.send("POST", CONFIGMAPS, GREETING);
  await app.enter("kubectl get cm -o name");
  await app.untilPrinted("configmap/greeting");
  const watch = await relay.send("GET", `${CONFIGMAPS}?watch=1`);
  await Promise.all([expect(finished(watch.resume())).rejects.toThrow("aborted"), app.reload()]);
  expect((await relay.send("GET", `${CONFIGMAPS}/greeting`)).statusCode).toBe(404);
  expect(await app.page.evaluate(() => JSON.stringify(localStorage))).not.toContain("greeting");

  await app.enter("echo top-secret");
  await app.showTab("editor");
  await app.fill(".cm-content", "# top-secret");
  relay.stop();
  await app.expectText(".connection", "Disconnected");
  await app.do("own");
  await app.expectAbsent(".notice");
  await app.expectText(".cm-content", "kind: Pod");
  // Leaving saves the terminals. There is no server left to reload from.
  await app.page.evaluate(() => dispatchEvent(new Event("pagehide")));
  const stored = await app.page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
  expect(stored).toContain("etcdscope:/.terminals");
  expect(stored).not.toMatch(/secret|connect/);
});
