// `cargo xtask bench load`: download size and load times over a simulated link. Prints `name<TAB>value<TAB>target`.
// The host does the throttling, so that the page, the worker and the service worker share one link.

import { setTimeout as sleep } from "node:timers/promises";
import { brotliCompressSync } from "node:zlib";
import { launchSeparate } from "./browser.mjs";
import { files, startHost } from "./static-host.mjs";

const BYTES_PER_MS = 20e6 / 8 / 1000;
const ROUND_TRIP_MS = 20;
const CHUNK = 32_768;
const RUNS = 3;

const row = (name, value, target = "") => console.log(`${name}\t${Math.round(value)}\t${target}`);
const compressed = new Map([...files].map(([name, data]) => [name, brotliCompressSync(data)]));

let transferred = 0;
let linkFreeAt = 0;
const host = await startHost(async (name, response) => {
  const body = compressed.get(name);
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

// Runs in the page. Records when the frame is painted, and when the main button and the prompt are ready.
function recordTimings() {
  const usable = () => document.querySelector("#primary:enabled") && document.querySelector("[data-term]").terminalText?.().includes("$");
  const timer = setInterval(() => {
    const [paint] = performance.getEntriesByName("first-contentful-paint");
    if (!paint || !usable()) return;
    window.timings = { frame: paint.startTime, usable: performance.now() };
    clearInterval(timer);
  }, 20);
}

async function visit(context) {
  transferred = 0;
  const page = await context.newPage();
  await page.addInitScript(recordTimings);
  await page.goto(host.url);
  // The service worker takes control once it has cached every file.
  const result = await page.waitForFunction(() => navigator.serviceWorker.controller && window.timings, null, { polling: 250, timeout: 300_000 });
  const timings = await result.jsonValue();
  await page.close();
  return { ...timings, transferred };
}

const [first, second] = [[], []];
for (let run = 0; run < RUNS; run++) {
  const browser = await launchSeparate();
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  first.push(await visit(context));
  second.push(await visit(context));
  await browser.close();
}
host.close();

const median = (visits, key) => visits.map((v) => v[key]).sort((a, b) => a - b)[RUNS >> 1];
row("everything a visitor downloads, brotli, bytes", median(first, "transferred"), 3_600_000);
for (const [name, { length }] of compressed) if (length > 20_000) row(`  ${name.replace(/-\w+\./, ".")}`, length);
row("first visit at 20 Mbit/s: frame visible, ms", median(first, "frame"), 1000);
row("first visit at 20 Mbit/s: usable, ms", median(first, "usable"), 4000);
row("second visit: usable, ms", median(second, "usable"), 1500);
