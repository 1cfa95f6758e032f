// Several API servers: selecting one, a lagging watch cache, and a key rotation in the wrong and in the right order.

import { type App, RESTART_MS } from "./support/app";
import { expect, test } from "./support/fixtures";

const SECOND = "kubectl --server https://127.0.0.2:6443";

const selectServer = (app: App, n: number) => app.click(`.api-servers .segmented button:nth-child(${n})`);

test.beforeEach(async ({ app }) => {
  await app.clusterPanel("new");
  await app.select('[data-do="apiservers"]', "2");
  await app.do("reset");
  if (await app.has('[data-do="close-panel"]:visible')) await app.do("close-panel");
});

test("Overview shows the server that a request went to", async ({ app }) => {
  await app.run(`${SECOND} create configmap a`);
  await app.expectText(".diagram .api-server", "kube-apiserver-2");
  await app.expectText(".api-servers code", "127.0.0.2");
  // A selection made in another view does not stay above this request.
  await app.showView("encryption");
  await selectServer(app, 1);
  await app.showView("overview");
  await app.expectText(".api-servers code", "127.0.0.2");
  await selectServer(app, 1);
  await app.expectAbsent(".diagram .api-server");
  await app.run("kubectl get cm a");
  await app.expectText(".diagram .api-server .label", /^kube-apiserver$/);
  await app.click('.api-servers [data-fault="crash"]');
  await app.expectVisible('.api-servers [data-fault="restart"]');
  expect(await app.run(`kubectl get cm a; ${SECOND} get cm a -o name`)).toMatch(/was refused.*configmap\/a$/s);
  await app.expectAccessible();
});

test("a stopped server is not shown as writing plaintext", async ({ app }) => {
  await app.showView("encryption");
  await selectServer(app, 2);
  await app.expectText(".api-servers code", "127.0.0.2");
  await app.click('.api-servers [data-fault="crash"]');
  await app.expectText('[data-cell="headline"]', /^The API server is not running/);
  await app.showView("cache");
  await app.expectText(".view", "kube-apiserver-2 is not running");
});

test("a lagging watch cache is flagged", async ({ app }) => {
  await app.showView("cache");
  await selectServer(app, 2);
  await app.expectText(".flow-cache", "in kube-apiserver-2");
  await app.do("hold-reflector");
  await app.run("kubectl create secret generic a");
  await app.advanceTo('[data-cell="cache-lags"]');
  await app.select(".watch-cache .pick", "secrets");
  await app.click('[data-cell="store"] button');
  await app.expectText(".cache-replicas", /kube-apiserver\s+1\s+\d+\s+kube-apiserver-2\s+0\s+behind/);
  await app.expectAccessible();
  await app.do("hold-reflector");
  await app.advance(1000);
  await app.expectAbsent('[data-cell="cache-lags"]');
});

test("a key that is promoted too early is flagged, and the assistant repairs it", async ({ app }) => {
  await app.showView("encryption");
  await app.enableEncryption();
  await app.tool("rotation");
  const rotate = async (step: string, server: number) => {
    const button = `[data-do="rotate.${step}"][data-server="${server - 1}"]:enabled`;
    await app.advanceTo(button);
    await app.click(button);
    await (step === "rewrite" ? app.finish() : app.advance(RESTART_MS));
  };
  await rotate("rewrite", 1);
  await rotate("add", 1);
  await app.expectVisible('[data-cell="premature"]');
  await rotate("promote", 1);
  await rotate("rewrite", 1);
  await app.expectText('[data-cell="server-unreadable"]', /kube-apiserver-2 cannot decrypt \d+ stored values/);
  await app.expectVisible('[data-cell="encryption-differs"]');
  await app.expectAccessible();
  await rotate("add", 2);
  await rotate("promote", 2);
  await app.expectAbsent('[data-cell="encryption-differs"], [data-cell="server-unreadable"]');
});
