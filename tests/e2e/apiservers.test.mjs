// Several API servers: selecting one, a lagging watch cache, and a key rotation in the wrong and in the right order.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { violations } from "./axe.mjs";
import { close, enter, launch, open, showView, soon, terminal } from "./browser.mjs";

before(launch);
after(close);

const SECOND = "kubectl --server https://127.0.0.2:6443";

async function twoServers() {
  const opened = await open();
  const { page } = opened;
  await page.click('[data-panel="cluster"]');
  await page.selectOption('[data-do="apiservers"]', "2");
  await page.click('[data-do="reset"]');
  await page.waitForSelector(".api-servers");
  if (await page.isVisible('[data-do="close-panel"]')) await page.click('[data-do="close-panel"]');
  return opened;
}

const select = (page, n) => page.locator(".api-servers .seg button").nth(n - 1).click();
const text = (page, selector, pattern) => soon(async () => assert.match(await page.innerText(selector), pattern));

test("Overview shows the server that a request went to", async () => {
  const { page, context, errors } = await twoServers();
  await enter(page, 1, `${SECOND} create configmap a`);
  await text(page, ".diagram .api-server", /kube-apiserver-2/);
  await text(page, ".api-servers code", /127.0.0.2/);
  await select(page, 1);
  await text(page, ".diagram .api-server", /^kube-apiserver\s+Host cp1$/);
  await page.click('.api-servers [data-fault="crash"]');
  await text(page, ".diagram .api-server", /stopped/);
  await enter(page, 1, `kubectl get cm a; ${SECOND} get cm a -o name`);
  await terminal(page, 1, /was refused[^]*configmap\/a\s/);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(errors, []);
  await context.close();
});

test("a stopped server is not shown as writing plaintext", async () => {
  const { page, context } = await twoServers();
  await showView(page, "encryption");
  await select(page, 2);
  await text(page, ".api-servers code", /127.0.0.2/);
  await page.click('.api-servers [data-fault="crash"]');
  await text(page, ".enc .summary", /^kube-apiserver-2 is not running$/);
  await showView(page, "cache");
  await text(page, ".view", /kube-apiserver-2 is stopped/);
  await context.close();
});

test("a lagging watch cache is flagged", async () => {
  const { page, context } = await twoServers();
  await showView(page, "cache");
  await select(page, 2);
  await text(page, '[data-do="restart-server"]', /kube-apiserver-2/);
  await page.click('[data-do="hold-reflector"]');
  await enter(page, 1, "kubectl create secret generic a");
  await page.waitForSelector('[data-cell="cache-lags"]');
  await page.selectOption(".wc .pick", "secrets");
  await text(page, ".cache-replicas", /kube-apiserver\s+1\s+\d+\s+kube-apiserver-2\s+0\s+behind/);
  assert.deepEqual(await violations(page), []);
  await page.click('[data-do="hold-reflector"]');
  await page.waitForSelector('[data-cell="cache-lags"]', { state: "detached" });
  await context.close();
});

test("a key that is promoted too early is flagged, and the assistant repairs it", async () => {
  const { page, context } = await twoServers();
  await showView(page, "encryption");
  await page.click('.configuration [data-do="encryption-on"]');
  await page.click('.enc .seg button:text("Key rotation")');
  const step = (name, server) => page.click(`[data-do="rotate.${name}"][data-server="${server - 1}"]:enabled`);
  await step("rewrite", 1);
  await step("add", 1);
  await page.waitForSelector('[data-cell="premature"]');
  await step("promote", 1);
  await step("rewrite", 1);
  await text(page, '[data-cell="server-unreadable"]', /kube-apiserver-2 cannot decrypt \d+ stored values/);
  await page.waitForSelector('[data-cell="encryption-differs"]');
  assert.deepEqual(await violations(page), []);
  await step("add", 2);
  await step("promote", 2);
  await page.waitForSelector('[data-cell="encryption-differs"]', { state: "detached" });
  await soon(async () => assert.equal(await page.locator('[data-cell="server-unreadable"]').count(), 0));
  await context.close();
});
