// The engine download: progress, caching, failures and Retry. The page does not settle while the download is pending,
// so actions during it do not wait for that.

import { EventEmitter, on } from "node:events";
import type { ServerResponse } from "node:http";
import { createGzip } from "node:zlib";
import { test as base, expect } from "./support/fixtures";
import { readDist, startHost } from "./support/static-host";

/** A host whose responses for the engine stay pending until the test completes them. */
interface Host extends Awaited<ReturnType<typeof startHost>> {
  engineName: string;
  engine: Buffer;
  engineRequests(): number;
  nextResponse(): Promise<ServerResponse>;
}

const test = base.extend<{ host: Host }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern
  host: async ({}, use) => {
    const files = readDist();
    const [engineName, engine] = [...files].find(([name]) => name.startsWith("engine-"))!;
    const emitter = new EventEmitter();
    const pending = on(emitter, "engine");
    let count = 0;
    const host = await startHost((name, response) => {
      if (name === engineName) emitter.emit("engine", response, count++);
      else response.end(files.get(name));
    });
    const nextResponse = async () => (await pending.next()).value![0];
    await use({ ...host, engineName, engine, engineRequests: () => count, nextResponse });
    host.close();
  },
});

test("a compressed download shows its progress, happens once, and is available offline", async ({ newTab, host }) => {
  const app = await newTab({ serviceWorker: true });
  await app.page.goto(host.url);
  const half = Math.ceil(host.engine.length / 2);
  const gzip = createGzip({ level: 1 });
  gzip.pipe((await host.nextResponse()).writeHead(200, { "Content-Encoding": "gzip", "Cache-Control": "no-store" }));
  gzip.write(host.engine.subarray(0, half));
  gzip.flush();
  const bar = app.page.getByRole("progressbar", { name: /engine/ });
  await expect(bar).toHaveJSProperty("position", 0.5);
  await app.expectVisible(".cm-content");
  await app.expectAccessible();
  gzip.end(host.engine.subarray(half));
  await app.settled();
  await expect(bar).toHaveCount(0);
  await app.untilCached();
  expect(host.engineRequests()).toBe(1);
  host.close();
  await app.reload();
  await app.expectVisible('.app[data-ready="true"]');
  await app.goto(`${host.url}learn/ko/secrets-base64/`);
  await app.expectText(".learn .article h2", "시크릿");
});

test("an action taken during the download runs when the engine has started", async ({ newTab, host }) => {
  const app = await newTab();
  const { page } = app;
  await page.goto(host.url);
  await page.locator(".cm-content").fill("# saved early");
  for (const control of ['[data-do="save"]', ".status", 'text="Save and open"', '[data-do="export"]'])
    await page.click(control);
  const download = page.waitForEvent("download");
  // Some hosts do not know the media type of wasm.
  (await host.nextResponse()).writeHead(200, { "Content-Type": "application/octet-stream" }).end(host.engine);
  await app.act(download);
  expect(await app.run("cat dnsutils.yaml")).toBe("# saved early");
});

const FAILURES: [string, string, string, (response: ServerResponse, engine: Buffer) => void][] = [
  ["a server error", "en", "Retry", (response) => response.writeHead(503).end()],
  [
    "a dropped connection",
    "ko",
    "다시 시도",
    (response, engine) => response.write(engine.subarray(0, engine.length >> 1), () => response.destroy()),
  ],
  // The first eight bytes are a valid, empty module, and the response is cacheable.
  ["a truncated file", "ja", "再試行", (response, engine) => response.end(engine.subarray(0, 8))],
];
for (const [name, locale, label, fail] of FAILURES) {
  test(`${name} shows an error, and Retry recovers (${locale})`, async ({ newTab, host }) => {
    const app = await newTab({ locale, serviceWorker: true, expectedErrors: /\/engine-/ });
    const { page } = app;
    const retry = page.getByRole("alert").getByRole("button", { name: label });
    await page.goto(host.url);
    fail(await host.nextResponse(), host.engine);
    await app.settled();
    await app.expectVisible(retry);
    await expect(page.getByRole("progressbar")).toHaveCount(0);
    await app.expectAccessible(".notices, .now");
    await retry.click();
    await app.expectVisible(page.getByRole("progressbar"));
    fail(await host.nextResponse(), host.engine);
    await app.settled();
    await retry.click();
    (await host.nextResponse()).end(host.engine);
    await app.settled();
    await app.expectAbsent(".notice");
    expect(await app.run("etcdctl put /a b")).toBe("OK");
    const cached = await page.evaluate(async (url) => (await (await caches.match(url))?.blob())?.size, host.engineName);
    expect(cached).toBe(host.engine.length);
  });
}
