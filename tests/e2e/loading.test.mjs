// The engine download: progress, caching, failures and Retry.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { createGzip } from "node:zlib";
import { violations } from "./axe.mjs";
import { close, enter, launchSeparate, soon, terminal } from "./browser.mjs";
import { files, startHost } from "./static-host.mjs";

after(close);

const [ENGINE, engine] = [...files].find(([name]) => name.startsWith("engine-"));
const HALF = Math.ceil(engine.length / 2);
const ready = (page) => page.waitForSelector('.app[data-ready="true"]');

// Opens the page. Requests for the engine stay pending in `responses` until the test completes them.
async function visit(t, locale = "en") {
  const responses = [];
  const host = await startHost((name, response) => (name === ENGINE ? responses.push(response) : response.end(files.get(name))));
  const browser = await launchSeparate();
  t.after(() => browser.close().finally(host.close));
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, reducedMotion: "reduce", locale });
  await page.goto(host.url);
  return { page, host, responses, nextResponse: () => soon(() => responses.shift() ?? assert.fail("the engine was not requested")) };
}

test("a compressed download shows its progress, happens once, and is available offline", async (t) => {
  const { page, host, responses, nextResponse } = await visit(t);
  const gzip = createGzip({ level: 1 });
  gzip.pipe((await nextResponse()).writeHead(200, { "Content-Encoding": "gzip", "Cache-Control": "no-store" }));
  gzip.write(engine.subarray(0, HALF));
  gzip.flush();
  const bar = page.getByRole("progressbar", { name: /engine/ });
  await soon(async () => assert.equal(await bar.evaluate((bar) => bar.position), 0.5));
  await page.waitForSelector(".cm-content");
  assert.deepEqual(await violations(page), []);
  gzip.end(engine.subarray(HALF));
  await ready(page);
  assert.equal(await bar.count(), 0);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  assert.equal(responses.length, 0);
  host.close();
  await page.reload();
  await ready(page);
});

test("an action taken during the download runs when the engine has started", async (t) => {
  const { page, nextResponse } = await visit(t);
  await page.locator(".cm-content").fill("# saved early");
  await page.click('[data-do="save"]');
  await page.click('[data-panel="cluster"]');
  await page.click('[data-do="export"]');
  const download = page.waitForEvent("download");
  // Some hosts do not know the media type of wasm.
  (await nextResponse()).writeHead(200, { "Content-Type": "application/octet-stream" }).end(engine);
  await download;
  await enter(page, 1, "cat dnsutils.yaml");
  await terminal(page, 1, /# saved early/);
});

const FAILURES = [
  ["a server error", "en", "Retry", (response) => response.writeHead(503).end()],
  ["a dropped connection", "ko", "다시 시도", (response) => response.write(engine.subarray(0, HALF), () => response.destroy())],
  // The first eight bytes are a valid, empty module, and the response is cacheable.
  ["a truncated file", "ja", "再試行", (response) => response.end(engine.subarray(0, 8))],
];
for (const [name, locale, retry, fail] of FAILURES) {
  test(`${name} shows an error, and Retry recovers (${locale})`, async (t) => {
    const { page, nextResponse } = await visit(t, locale);
    const button = page.getByRole("alert").getByRole("button", { name: retry });
    fail(await nextResponse());
    await button.waitFor();
    assert.equal(await page.getByRole("progressbar").count(), 0);
    assert.deepEqual(await violations(page, false, ".notices, .now"), []);
    await button.click();
    await page.getByRole("progressbar").waitFor();
    fail(await nextResponse());
    await button.click();
    (await nextResponse()).end(engine);
    await ready(page);
    assert.equal(await page.locator(".notice").count(), 0);
    await enter(page, 1, "etcdctl put /a b");
    await terminal(page, 1, /OK/);
    const cachedSize = await page.evaluate(async (url) => (await (await caches.match(url)).blob()).size, ENGINE);
    assert.equal(cachedSize, engine.length);
  });
}
