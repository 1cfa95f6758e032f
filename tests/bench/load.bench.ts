// `cargo xtask bench load`: download size and load times over a simulated link. The host does the throttling, so that
// the page, the worker and the service worker share one link.

import { setTimeout as sleep } from "node:timers/promises";
import { brotliCompressSync } from "node:zlib";
import type { App } from "../e2e/support/app";
import { test } from "../e2e/support/fixtures";
import { readDist, startHost } from "../e2e/support/static-host";
import { median, row } from "./report";
import { timeLoading } from "./timings";

const BYTES_PER_MS = 20e6 / 8 / 1000;
const ROUND_TRIP_MS = 20;
const CHUNK = 32_768;
const RUNS = 3;

test("load", async ({ newTab }) => {
  const compressed = new Map([...readDist()].map(([name, data]) => [name, brotliCompressSync(data)]));
  let transferred = 0;
  let linkFreeAt = 0;
  const host = await startHost(async (name, response) => {
    const body = compressed.get(name)!;
    await sleep(ROUND_TRIP_MS);
    response.writeHead(200, { "Content-Encoding": "br", "Content-Length": body.length });
    linkFreeAt = Math.max(linkFreeAt, performance.now());
    for (let offset = 0; offset < body.length; offset += CHUNK) {
      const chunk = body.subarray(offset, offset + CHUNK);
      linkFreeAt += chunk.length / BYTES_PER_MS;
      await sleep(Math.max(0, linkFreeAt - performance.now()));
      transferred += chunk.length;
      response.write(chunk);
    }
    response.end();
  });

  async function visit(app: App) {
    transferred = 0;
    const times = await timeLoading(app.page, host.url);
    await app.untilCached();
    await app.page.close();
    return { ...times, transferred };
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
