// `cargo xtask bench load`: download size and load times over a simulated link. The host does the throttling, so that
// the page, the worker and the service worker share one link.

import { setTimeout as sleep } from "node:timers/promises";
import { brotliCompressSync, gzipSync } from "node:zlib";
import type { App } from "../e2e/support/app";
import { test } from "../e2e/support/fixtures";
import { layoutShift } from "../e2e/support/layout-shift";
import { readDist, startHost } from "../e2e/support/static-host";
import { median, row } from "./report";
import { timeLoading } from "./timings";

const FAST = { megabits: 20, roundTripMs: 20, encoding: "br", compress: (data: Buffer) => brotliCompressSync(data) };
const SLOW = { megabits: 1.6, roundTripMs: 150, encoding: "gzip", compress: (data: Buffer) => gzipSync(data) };
/** A response has the link for this long at a time. */
const SLICE_MS = 13;
const RUNS = 3;

/** Serves the site over a link, and counts the bytes of its bodies in `traffic`, and those of fonts also apart. */
async function startLink({ megabits, roundTripMs, encoding, compress }: typeof FAST) {
  const compressed = new Map([...readDist()].map(([name, data]) => [name, compress(data)]));
  const bytesPerMs = (megabits * 1000) / 8;
  const traffic = { bytes: 0, fonts: 0 };
  let linkFreeAt = 0;
  const host = await startHost(async (name, response) => {
    const body = compressed.get(name)!;
    await sleep(roundTripMs);
    response.writeHead(200, { "Content-Encoding": encoding, "Content-Length": body.length });
    linkFreeAt = Math.max(linkFreeAt, performance.now());
    for (let offset = 0; offset < body.length && !response.destroyed; offset += bytesPerMs * SLICE_MS) {
      const chunk = body.subarray(offset, offset + bytesPerMs * SLICE_MS);
      linkFreeAt += chunk.length / bytesPerMs;
      await sleep(Math.max(0, linkFreeAt - performance.now()));
      traffic.bytes += chunk.length;
      if (name.endsWith(".woff2")) traffic.fonts += chunk.length;
      response.write(chunk);
    }
    response.end();
  });
  return { host, compressed, traffic };
}

test("load", async ({ newTab }) => {
  const { host, compressed, traffic } = await startLink(FAST);

  async function visit(app: App) {
    traffic.bytes = 0;
    const times = await timeLoading(app.page, host.url);
    await app.untilCached();
    await app.page.close();
    return { ...times, transferred: traffic.bytes };
  }

  const first = [];
  const second = [];
  for (let run = 0; run < RUNS; run++) {
    const app = await newTab({ realTime: true, motion: true, serviceWorker: true });
    first.push(await visit(app));
    second.push(await visit(await newTab({ realTime: true, context: app.page.context() })));
  }
  host.close();

  row("everything a visitor downloads, brotli, bytes", median(first.map((v) => v.transferred)), 4_000_000);
  for (const [name, { length }] of compressed) if (length > 20_000) row(`  ${name.replace(/-\w+\./, ".")}`, length);
  row("first visit at 20 Mbit/s: frame visible, ms", median(first.map((v) => v.frame)), 1000);
  row("first visit at 20 Mbit/s: usable, ms", median(first.map((v) => v.usable)), 4000);
  row("second visit: usable, ms", median(second.map((v) => v.usable)), 1500);
});

test("the start screen on a slow link", async ({ newTab }) => {
  const { host } = await startLink(SLOW);
  const visits = [];
  for (let run = 0; run < RUNS; run++) {
    const { page } = await newTab({ realTime: true, motion: true });
    visits.push(await timeLoading(page, host.url));
    await page.close();
  }
  host.close();
  row("first visit at 1.6 Mbit/s: readable, ms", median(visits.map((v) => v.frame)), 1000);
  row("first visit at 1.6 Mbit/s: the cluster runs, ms", median(visits.map((v) => v.usable)));
});

test("the illustrated article on a slow link", async ({ newTab }) => {
  const { host, traffic } = await startLink(SLOW);
  const { page } = await newTab();
  await page.goto(`${host.url}learn/ja/one-write/`, { waitUntil: "networkidle" });
  row("the illustrated article with everything but the fonts, gzip, bytes", traffic.bytes - traffic.fonts, 80_000);
  row("the fonts, bytes", traffic.fonts, 100_000);
  const painted = await page.evaluate(() => performance.getEntriesByName("first-contentful-paint")[0].startTime);
  row("that article at 1.6 Mbit/s: readable, ms", painted, 1000);
  row("that article: layout shift", await layoutShift(page), 0.02);

  for (const [module, screen] of Object.entries({ page: ".first-screen", engine: ".app" })) {
    const { page } = await newTab({ realTime: true });
    await page.goto(host.url, { waitUntil: "commit" });
    await page.locator(screen).getByRole("link", { name: "One write" }).click();
    const start = performance.now();
    await page.locator(".reader .article").waitFor();
    row(`that article during the download of the ${module}: readable, ms`, performance.now() - start, 3000);
    await page.close();
  }
  host.close();
});

test("an answer on a slow link", async ({ newTab }) => {
  const { host, compressed, traffic } = await startLink(SLOW);
  const answers = [...compressed].filter(([name]) => /^learn\/\w+\/(?!one-write).+\//.test(name));
  const [[largest]] = answers.sort(([, a], [, b]) => b.length - a.length);
  const { page } = await newTab();
  await page.goto(host.url + largest, { waitUntil: "networkidle" });
  row("the largest answer with everything but the fonts, gzip, bytes", traffic.bytes - traffic.fonts, 50_000);
  const painted = await page.evaluate(() => performance.getEntriesByName("first-contentful-paint")[0].startTime);
  row("that answer at 1.6 Mbit/s: readable, ms", painted, 1000);
  row("that answer: layout shift", await layoutShift(page), 0.02);

  const search = (query: string) =>
    page.locator(".search-field").evaluate(async (field: HTMLInputElement, query) => {
      const status = document.querySelector(".search-results > p")!;
      const shown = new Promise((done) => new MutationObserver(done).observe(status, { childList: true }));
      field.value = query;
      const start = performance.now();
      field.dispatchEvent(new Event("input"));
      await shown;
      return performance.now() - start;
    }, query);
  row("the first search, with its download, ms", await search("base64"));
  row("a search, ms", await search("why does my etcd cluster need 3 members"), 50);
  row(
    "a search for 100 kB of log, ms",
    await search("watch of *v1.Pod ended: too old resource version ".repeat(2100)),
    50,
  );
  host.close();
});
