// Speeds of the page in Chromium, as rows of `cargo xtask bench`: `name<TAB>value<TAB>goal`. Times are by the page's own clock, with
// motion, as most people have it. ONLY=start,load takes chosen parts.

import { readFileSync } from "node:fs";
import { at, close, enter, launch, open, stepTo, terminal } from "./browser.mjs";

const row = (name, value, goal = "") => console.log(`${name}\t${Number(value.toPrecision(3))}\t${goal}`);
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];
const browser = await launch();

// A page at which everything has arrived.
async function settled() {
  const { page } = await open({ view: null, motion: "no-preference" });
  await page.waitForSelector(".cm-content");
  await terminal(page, 2, /\$/);
  return page;
}

let commands = 0;
async function run(page, line) {
  await enter(page, 2, `${line}; echo end-${++commands}`);
  await terminal(page, 2, new RegExp(`^end-${commands}`, "m"), 600_000);
}

// The tasks of the page's thread during `work`, from Chromium's trace. Their time on the processor is the page's doing; by the wall
// clock they also wait while the engine and the browser have all cores.
async function tasks(page, when, work) {
  await browser.startTracing(page, { categories: ["disabled-by-default-devtools.timeline"] });
  await work();
  const { traceEvents } = JSON.parse(await browser.stopTracing());
  const threads = traceEvents.filter((e) => e.args?.name === "CrRendererMain").map((e) => e.tid);
  const all = traceEvents.filter((e) => e.name === "RunTask" && e.tdur && threads.includes(e.tid));
  if (all.length === 0) throw new Error("the trace has no tasks");
  // A thread's clock is coarse: it may give a task more than it lasted.
  const longest = (clock) => all.reduce((most, e) => Math.max(most, Math.min(e[clock], e.dur)), 0) / 1000;
  row(`longest task ${when}, ms`, longest("tdur"), 16);
  row(`  ${when}, with its waits for a core, ms`, longest("dur"));
}

// From an event to the end of the frame in which every one of `wanted` is there, ms. The browser keeps moves of the pointer for the
// next frame: they count from when the page gets them.
async function shown(page, type, wanted, act) {
  await page.evaluate(
    ([type, wanted]) => {
      window.shown = new Promise((resolve, reject) => {
        setTimeout(reject, 10_000, new Error(`${wanted} is not shown`));
        const begin = (e) => {
          const start = type === "mouseover" ? performance.now() : e.timeStamp;
          const drawn = () => scheduler.postTask(() => resolve(performance.now() - start), { priority: "user-blocking" });
          const look = () => requestAnimationFrame(() => (wanted.every((w) => document.querySelector(w)) ? drawn() : look()));
          look();
        };
        addEventListener(type, begin, { capture: true, once: true });
      });
    },
    [type, wanted],
  );
  await act();
  return page.evaluate(() => window.shown);
}

async function middle(locator) {
  const { x, y, width, height } = await locator.evaluate((e) => (e.scrollIntoView({ block: "nearest" }), e.getClientRects()[0].toJSON()));
  return [x + width / 2, y + height / 2];
}

// What the engine has to send before a view is whole.
const VIEWS = { bytes: ".blocks .b", keyspace: ".kr[role=row]", consensus: ".cons .le", cache: ".wc svg", encryption: ".enc table", metrics: ".wc svg", system: ".scache", pipeline: ".hexbox .b" };

// Views and linked fields, with most to draw: an encrypted Pod.
async function looking() {
  const page = await settled();
  await page.click('.rail [data-panel="configuration"]');
  await page.click('[data-do="encrypt"]');
  await page.waitForSelector(".side .facts:has-text('aescbc')");
  await page.click(".side .ph button");
  await run(page, "until kubectl get ns default; do sleep 1; done");
  await page.click("[data-view=pipeline]");
  await page.click("#primary");
  await at(page, "kubectl");
  await stepTo(page, "transformer", () => page.click("#primary"));

  async function point(view, fields, beside) {
    const times = [];
    for (const field of await page.locator(fields).all()) {
      await page.mouse.move(0, 0);
      const place = await middle(field);
      await page.waitForTimeout(100);
      // The second time its bytes are in sight.
      for (const wanted of [[".foot .hot"], [".foot .hot", beside, ".b.hot"]]) {
        times.push(await shown(page, "mouseover", wanted, () => page.mouse.move(...place)));
        await page.waitForTimeout(300);
        await page.mouse.move(0, 0);
        await page.waitForTimeout(50);
      }
    }
    row(`${view}: from pointing at a field to its marks in all panes, median, ms`, median(times), 16);
    row(`  ${view}: the slowest of ${times.length}, ms`, Math.max(...times));
  }
  await point("Pipeline", ".cm-content .u", ".tr.hot");
  await page.click("[data-view=bytes]");
  await page.locator(".by > .ph .seg button").nth(1).click();
  await page.waitForSelector('.bytree [data-f$="containerPort"]');
  await point("Bytes", ".bytree .yl .u", ".yl.hot");

  await page.click("[data-view=pipeline]");
  const times = [];
  for (const [view, whole] of Object.entries(VIEWS)) {
    const place = await middle(page.locator(`[data-view=${view}]`));
    await page.waitForTimeout(300);
    times.push(await shown(page, "click", [`[data-view=${view}][aria-current]`, whole], () => page.mouse.click(...place)));
  }
  row("another view with its content, slowest of 8, ms", Math.max(...times), 100);
  await page.context().close();
}

// 5,000 objects by one kubectl, which prints a line for each, as fast as the machine can: left alone, then with a person who types.
async function load() {
  const page = await settled();
  await page.selectOption("select.speed", "1000000");
  async function begin(name) {
    await run(page, String.raw`printf -- '---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}-%s}}\n' $(seq 5000) > many.yaml`);
    await enter(page, 1, "kubectl create -f many.yaml");
  }
  // Only the rows in sight: to read all that a terminal has would be the longest task.
  const ended = (name) =>
    page.evaluate((last) => new Promise((done) => setInterval(() => document.querySelector(".xterm-rows").textContent.includes(last) && done(), 100)), `${name}-5000`);
  await begin("a");
  await tasks(page, "while 5,000 objects load", async () => {
    const start = Date.now();
    await ended("a");
    row("objects created by one kubectl, all traced, 1/s", 5_000_000 / (Date.now() - start));
  });
  await begin("b");
  await page.locator(".cm-content").focus();
  const times = [];
  for (const letter of "#abcdefghi") {
    await page.waitForTimeout(200);
    times.push(await shown(page, "keydown", [], () => page.keyboard.press(letter)));
  }
  row("a key answered while 5,000 objects load, slowest of 10, ms", Math.max(...times), 50);
  await page.context().close();
}

// 50,000 keys, a page further with every frame.
async function scrolling() {
  const page = await settled();
  await page.selectOption("select.speed", "1000000");
  await run(page, String.raw`for i in $(seq 391); do printf "\n$(printf "put /k/$i-%s v\n" $(seq 128))\n\n\n" | etcdctl txn >/dev/null; done`);
  await page.selectOption("select.speed", "1000");
  await page.click("[data-view=keyspace]");
  await page.fill("input.prefix", "/k/");
  const grid = await page.waitForSelector('.ks [role=grid][aria-rowcount="50048"]');
  const scroll = async (grid) => {
    for (let top = 0, high = grid.clientHeight; top < 200 * high; top += high) {
      await new Promise(requestAnimationFrame);
      grid.scrollTop = top;
    }
  };
  await tasks(page, "while 50,000 keys scroll", () => grid.evaluate(scroll));
  await page.context().close();
}

// All memory of the page's process, the engine's included. Only Linux tells it so.
async function memory() {
  if (process.platform !== "linux") return;
  const page = await settled();
  await page.selectOption("select.speed", "1000000");
  const after = async (seconds) => {
    await run(page, `sleep ${seconds}`);
    await page.click('.transport [data-do="pause"]');
    const session = await browser.newBrowserCDPSession();
    // Without the garbage of the page's thread and of the engine's.
    for (const { targetId } of (await session.send("Target.getTargets")).targetInfos) {
      const { sessionId } = await session.send("Target.attachToTarget", { targetId });
      await session.send("Target.sendMessageToTarget", { sessionId, message: JSON.stringify({ id: 1, method: "HeapProfiler.collectGarbage" }) });
    }
    await page.waitForTimeout(5000);
    const { processInfo } = await session.send("SystemInfo.getProcessInfo");
    const resident = ({ id }) => Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"))[1]) / 1000;
    return Math.max(...processInfo.filter((p) => p.type === "renderer").map(resident));
  };
  const before = await after(600);
  row("memory of the page after ten virtual minutes, MB", before);
  await page.click('.transport [data-do="run"]');
  row("the same after another virtual hour, ×", (await after(3600)) / before, 1.1);
  await page.context().close();
}

for (const part of [looking, load, scrolling, memory]) {
  if (process.env.ONLY?.split(",").includes(part.name) ?? true) await part();
}
await close();
