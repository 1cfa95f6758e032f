// `cargo xtask bench page`: responsiveness in Chromium, on the real clock and with animations on.

import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import type { App } from "../e2e/support/app";
import { test as base } from "../e2e/support/fixtures";
import { readExercises } from "../e2e/support/lessons";
import { CAPTION, HALL, figureShare, presentToEnd, wordCount } from "../e2e/support/presenting";
import { follow, setSpeed, showStages, showSummary, step } from "../e2e/support/stepping";
import { addCopy, grade, solve } from "../e2e/support/teaching";
import { median, row, seconds } from "./report";
import { timeLoading } from "./timings";

const test = base.extend({
  app: async ({ open }, use) => use(await open({ realTime: true, motion: true })),
  page: ({ app }, use) => use(app.page),
});

declare const scheduler: { postTask(work: () => void, options: { priority: string }): void };
type TraceEvent = { name: string; tid: number; dur: number; tdur: number; args?: { name: string } };

let commands = 0;
async function run(app: App, line: string) {
  await app.paste(`${line}; echo end-$((${++commands}))\n`, 2);
  await app.untilPrinted(`end-${commands}`, 2);
}

/** Pauses or resumes the cluster, in the panel of its status. */
async function setClock(page: Page, action: "pause" | "run") {
  for (const control of [".status", `.sheet [data-do=${action}]`, "[data-do=close-panel]"]) await page.click(control);
}

/** Reports the longest main-thread task during `work`, in CPU time and in wall time (with waiting for a core). */
async function tasks(page: Page, when: string, work: () => Promise<unknown>) {
  const browser = page.context().browser()!;
  await browser.startTracing(page, { categories: ["disabled-by-default-devtools.timeline"] });
  await work();
  const traceEvents: TraceEvent[] = JSON.parse(String(await browser.stopTracing())).traceEvents;
  const threads = traceEvents.filter((e) => e.args?.name === "CrRendererMain").map((e) => e.tid);
  const all = traceEvents.filter((e) => e.name === "RunTask" && e.tdur && threads.includes(e.tid));
  if (all.length === 0) throw new Error("the trace has no tasks");
  // The thread clock is coarse and can exceed the task's duration.
  const longest = (clock: "dur" | "tdur") =>
    all.reduce((most, e) => Math.max(most, Math.min(e[clock], e.dur)), 0) / 1000;
  row(`longest task ${when}, ms`, longest("tdur"), 16);
  row(`  ${when}, in wall time, ms`, longest("dur"));
}

/**
 * Measures ms from an event to the end of the first frame that matches all `wanted` selectors. The browser defers
 * pointer moves to the next frame, so they are timed from delivery.
 */
async function shown(page: Page, type: string, wanted: string[], act: () => Promise<void>) {
  const measurement = await page.evaluateHandle(
    ({ type, wanted }) => ({
      ms: new Promise<number>((resolve, reject) => {
        setTimeout(reject, 10_000, new Error(`${wanted} is not shown`));
        const begin = (e: Event) => {
          const start = type === "mouseover" ? performance.now() : e.timeStamp;
          const drawn = () =>
            scheduler.postTask(() => resolve(performance.now() - start), { priority: "user-blocking" });
          const look = () =>
            requestAnimationFrame(() => (wanted.every((w) => document.querySelector(w)) ? drawn() : look()));
          look();
        };
        addEventListener(type, begin, { capture: true, once: true });
      }),
    }),
    { type, wanted },
  );
  await act();
  return measurement.evaluate(({ ms }) => ms);
}

function middle(locator: Locator) {
  return locator.evaluate((e): [number, number] => {
    e.scrollIntoView({ block: "nearest" });
    const { x, y, width, height } = e.getClientRects()[0];
    return [x + width / 2, y + height / 2];
  });
}

// For each view, a selector that matches once its data has arrived.
const VIEWS = {
  bytes: ".byte-row code",
  keys: ".key-row[role=row]",
  raft: ".raft .log-entry",
  cache: ".event-card",
  encryption: ".disk-lines code",
  metrics: ".metric canvas",
  overview: ".summary-body .value-parts",
};

// Switches views and hovers over fields in the most expensive case, an encrypted Pod.
test("interaction", async ({ app, page }) => {
  await page.click("[data-view=encryption]");
  await page.click('[data-do="encryption-on"]');
  await page.waitForSelector('.view-headline:has-text("Encryption is on")');
  await run(app, "until kubectl get ns default; do sleep 1; done");
  await page.click("[data-view=overview]");
  await follow(app, "kubectl apply -f dnsutils.yaml");
  const steps = [];
  const pictures = { admission: ".yaml-diff", key: ".key-parts", encode: ".encoded-field", encrypt: ".cipher" };
  for (const [phase, picture] of Object.entries(pictures)) {
    const place = await middle(page.locator("#primary"));
    await page.waitForTimeout(300);
    steps.push(
      await shown(page, "click", [`.detail-panel[data-screen=${phase}] ${picture}`], () => page.mouse.click(...place)),
    );
  }
  row("Overview: one phase forward, median, ms", median(steps), 100);

  async function point(view: string, fields: string, linked: string[]) {
    const times = [];
    for (const field of await page.locator(fields).all()) {
      await page.mouse.move(0, 0);
      const place = await middle(field);
      await page.waitForTimeout(100);
      // On the second hover the bytes are already scrolled into view.
      for (const wanted of [[".foot .mono"], [".foot .mono", ...linked]]) {
        times.push(await shown(page, "mouseover", wanted, () => page.mouse.move(...place)));
        await page.waitForTimeout(300);
        await page.mouse.move(0, 0);
        await page.waitForTimeout(50);
      }
    }
    row(`${view}: hover to highlight in all panes, median, ms`, median(times), 16);
    row(`  ${view}: the slowest of ${times.length}, ms`, Math.max(...times));
  }
  await app.showTab("editor");
  await point("Summary", ".cm-content [data-f]", [".cm-content .highlighted"]);
  await showStages(app);
  await point("Stages", ".cm-content [data-f]", [".cm-content .highlighted", ".byte.highlighted"]);
  await showSummary(app);
  await page.click("[data-view=bytes]");
  await page.click('.by .segmented button:text("Hex")');
  await page.click("[data-tab=detail]");
  await page.waitForSelector('.inspector [data-f$="containerPort"]');
  const ports = '.inspector .yaml-line [data-f^="spec.containers[0].ports"]';
  await point("Bytes", ports, [".yaml-line .highlighted", ".byte.highlighted"]);
  await page.click('.by .segmented button:text("Explained")');

  await page.click("[data-view=overview]");
  const times = [];
  for (const [view, whole] of Object.entries(VIEWS)) {
    const place = await middle(page.locator(`[data-view=${view}]`));
    await page.waitForTimeout(300);
    times.push(
      await shown(page, "click", [`[data-view=${view}][aria-current]`, whole], () => page.mouse.click(...place)),
    );
  }
  row("switching views, slowest of 7, ms", Math.max(...times), 100);
});

/** Measures ms until a view that is opened from Overview shows the `wanted` element. */
async function reopen(page: Page, view: string, wanted: string) {
  await page.click("[data-view=overview]");
  await page.waitForTimeout(2000);
  const place = await middle(page.locator(`[data-view=${view}]`));
  return shown(page, "click", [wanted], () => page.mouse.click(...place));
}

test("large subjects", async ({ open }) => {
  const app = await open();
  const { page } = app;
  async function moveCursor() {
    // A key's history marks the cursor only in the past.
    await app.do("cursor-left");
    const times = [];
    for (let i = 0; i < 4; i++) {
      const previous = await app.attribute('.column:has(+ [aria-pressed="true"])', "title");
      await page.focus('[data-do="cursor-left"]');
      times.push(
        await shown(page, "keydown", [`.column[title="${previous}"][aria-pressed="true"]`], () =>
          app.press("ArrowLeft"),
        ),
      );
    }
    return median(times);
  }
  await app.run("kubectl apply -f dnsutils.yaml; sleep 5");
  await app.showView("keys");
  row("Keys: the cursor moves over a Pod, median, ms", await moveCursor(), 50);
  await app.do("latest");
  await app.run("for i in $(seq 5000); do etcdctl put /v/a $i; done >/dev/null");
  row("Keys opens on a key with 5,000 versions, ms", await reopen(page, "keys", ".key-diff li"), 300);
  row("  the cursor moves over it, median, ms", await moveCursor(), 50);
  await app.do("latest");
  await app.run("yes etcdscope | head -c 1000000 >big; kubectl create configmap big --from-file=big");
  row("Keys opens on a 1 MB value, ms", await reopen(page, "keys", ".key-diff li"), 300);
  row("Bytes opens on a 1 MB value, ms", await reopen(page, "bytes", '.byte-row[data-f="data.big"]'), 300);
  await app.run("for i in $(seq 1000); do kubectl get --raw '/api/v1/pods?watch=1' >/dev/null & done; sleep 5");
  row("Watch cache opens on 1,000 watchers, ms", await reopen(page, "cache", ".watcher"), 300);
  await app.expectText('[data-cell="watches"]', /1,0\d\d watches/);
});

test("commands", async ({ app, page }) => {
  const times = [];
  for (let n = 0; n < 7; n++) {
    await app.paste(`kubectl create configmap c${n}`, 1);
    await page.waitForTimeout(500);
    const wanted = [`[data-cell="outcome"][title^="Created ConfigMap default/c${n}"]`, '[data-cell="conclusion"]'];
    times.push(await shown(page, "keydown", wanted, () => page.keyboard.press("Enter")));
  }
  row("a command's summary follows Enter, median, ms", median(times));

  const manifest = "---\\n{apiVersion: v1, kind: ConfigMap, metadata: {name: m%s}}\\n";
  await run(app, `printf -- '${manifest}' $(seq 1000) | sed s/m777/_invalid/ >many.yaml`);
  await run(app, "kubectl apply -f many.yaml >/dev/null");
  await run(app, "kubectl get namespaces");
  await page.click('[data-do="commands"]');
  const place = await middle(page.locator(".command-list button", { hasText: "apply -f many.yaml" }));
  const wanted = ['[data-cell="objects"] tbody tr:first-child .bad'];
  row(
    "a command with 1,000 objects opens, ms",
    await shown(page, "click", wanted, () => page.mouse.click(...place)),
    300,
  );
});

// Opens Changes on the writes of a large rollout.
test("changes", async ({ open }) => {
  const app = await open();
  await app.run("kubectl create deployment web --image=nginx --replicas=1000");
  for (let i = 0; i < 15; i++) await app.advance(5000);
  const place = await middle(app.locator("[data-view=changes]"));
  const wanted = [".lanes .write", ".write-body .yaml-diff"];
  const time = await shown(app.page, "click", wanted, () => app.page.mouse.click(...place));
  row("Changes opens on a rollout of 1,000 replicas, ms", time, 300);
});

// Measures the CPU time of all of the browser's processes while nobody uses the page.
test("idle", async ({ app, page, browser }) => {
  const session = await browser.newBrowserCDPSession();
  const cpuSeconds = async () =>
    (await session.send("SystemInfo.getProcessInfo")).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  await run(app, "kubectl create configmap a");
  await page.waitForTimeout(5000);
  const before = await cpuSeconds();
  await page.waitForTimeout(20_000);
  row("an idle Overview, % of a core", (((await cpuSeconds()) - before) / 20) * 100, 5);
});

// Counts frames for five seconds, during Play and in the Raft view.
test("animation", async ({ app, page }) => {
  const rate = () =>
    page.evaluate(async () => {
      let frames = 0;
      for (const end = performance.now() + 5000; performance.now() < end; frames++)
        await new Promise(requestAnimationFrame);
      return frames / 5;
    });
  await step(app);
  await page.click('[data-do="play"]');
  row("Play, frames/s", await rate(), 60);
  await setClock(page, "run");
  await page.click("[data-view=raft]");
  row("Raft view, frames/s", await rate(), 60);
});

// Creates 5,000 objects at full speed, first undisturbed and then while typing.
test("load", async ({ app, page }) => {
  await setSpeed(app, 1_000_000);
  async function begin(name: string) {
    await run(
      app,
      String.raw`printf -- '---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}-%s}}\n' $(seq 5000) > many.yaml`,
    );
    // With `-f many.yaml`, the editor would open that file, and the keys below would edit its 10,000 lines.
    await app.paste("kubectl create -f - < many.yaml\n");
  }
  // Read only the visible rows; reading the whole buffer would itself be the longest task.
  const lastPrinted = () => document.querySelector(".xterm-rows")!.textContent.includes("a-5000");
  await begin("a");
  await tasks(page, "while 5,000 objects load", async () => {
    const time = await seconds(() => page.waitForFunction(lastPrinted, null, { polling: 100, timeout: 0 }));
    row("objects created by one kubectl, all traced, 1/s", 5000 / time);
  });
  await begin("b");
  await page.locator(".cm-content").focus();
  const times = [];
  for (const letter of "#abcdefghi") {
    await page.waitForTimeout(200);
    times.push(await shown(page, "keydown", [], () => page.keyboard.press(letter)));
  }
  row("key latency while 5,000 objects load, slowest of 10, ms", Math.max(...times), 50);
});

// Types into the Sizing view's form while a medium cluster is measured.
test("sizing", async ({ page }) => {
  await page.click("[data-view=sizing]");
  await page.click('[data-tier="medium"]');
  await page.click('[data-do="sizing-parameters"]');
  await page.fill('.sizing-form [name="duration-minutes"]', "30");
  await page.click('[data-do="sizing-run"]');
  await page.waitForSelector('.view-headline:has-text("measures")', { timeout: 300_000 });
  await page.click('[data-do="sizing-parameters"]');
  await page.focus('.sizing-form [name="watchers"]');
  const times = [];
  for (let i = 0; i < 20; i++) {
    await page.waitForTimeout(130);
    times.push(await shown(page, "keydown", [], () => page.keyboard.press(i % 2 ? "Backspace" : "1")));
  }
  row("key latency during a sizing run, slowest of 20, ms", Math.max(...times), 50);
  row("  during a sizing run, median, ms", median(times));
  // This fails if the run had already finished.
  await page.click('[data-do="sizing-cancel"]');
});

// Scrolls through 50,000 keys, one page per frame.
test("scrolling", async ({ app, page }) => {
  await setSpeed(app, 1_000_000);
  await run(
    app,
    String.raw`for i in $(seq 391); do printf "\n$(printf "put /k/$i-%s v\n" $(seq 128))\n\n\n" | etcdctl txn >/dev/null; done`,
  );
  await setSpeed(app, 1000);
  await page.click("[data-view=keys]");
  await page.fill('[data-do="search-keys"]', "/k/");
  const grid = await page.waitForSelector('.key-tree [role=grid][aria-rowcount="50048"]');
  const scroll = async (grid: Element) => {
    for (let top = 0, high = grid.clientHeight; top < 200 * high; top += high) {
      await new Promise(requestAnimationFrame);
      grid.scrollTop = top;
    }
  };
  await tasks(page, "while 50,000 keys scroll", () => grid.evaluate(scroll));
  await page.fill('[data-do="search-keys"]', "");
  row("Keys opens on a folder of 50,000 keys, ms", await reopen(page, "keys", ".version-row"), 300);
});

// Measures the renderer's resident memory, including the engine. Linux only.
test("memory", async ({ app, page, browser }) => {
  test.skip(process.platform !== "linux");
  await setSpeed(app, 1_000_000);
  const after = async (duration: number) => {
    await run(app, `sleep ${duration}`);
    await setClock(page, "pause");
    const session = await browser.newBrowserCDPSession();
    // Collect garbage in the page and the worker.
    for (const { targetId } of (await session.send("Target.getTargets")).targetInfos) {
      const { sessionId } = await session.send("Target.attachToTarget", { targetId });
      await session.send("Target.sendMessageToTarget", {
        sessionId,
        message: JSON.stringify({ id: 1, method: "HeapProfiler.collectGarbage" }),
      });
    }
    await page.waitForTimeout(5000);
    const { processInfo } = await session.send("SystemInfo.getProcessInfo");
    const resident = ({ id }: { id: number }) =>
      Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"))![1]) / 1000;
    return Math.max(...processInfo.filter((p) => p.type === "renderer").map(resident));
  };
  const before = await after(600);
  row("memory of the page after ten virtual minutes, MB", before);
  await setClock(page, "run");
  row("the same after another virtual hour, ×", (await after(3600)) / before, 1.1);
});

test("teaching", async ({ app, page }) => {
  await page.click('[data-do="learn"]');
  await page.waitForSelector("[data-lesson]");
  const times: number[] = [];
  for (const button of await page.locator("[data-lesson]").all()) {
    await button.scrollIntoViewIfNeeded();
    const start = performance.now();
    await button.click();
    await page.waitForFunction(() => document.querySelector(".lesson"));
    times.push(performance.now() - start);
    await page.click('[data-do="exit"]');
    await page.click('[data-do="leave"]');
    await page.waitForSelector(".lesson", { state: "detached" });
  }
  times.sort((a, b) => a - b);
  row("a lesson opens, median, ms", times[times.length >> 1], 1000);
  row("the slowest lesson opens, ms", times.at(-1)!, 1000);

  await app.goto("#lesson=key-rotation-challenge");
  await app.expectVisible(".lesson.challenge");
  await app.paste("kubectl delete secret db");
  const entered = performance.now();
  await page.keyboard.press("Enter");
  await page.waitForFunction(() => document.querySelector('.lesson [data-status="broken"]'));
  row("a challenge's checklist follows a command, ms", performance.now() - entered, 200);
  await page.click('[data-do="exit"]');
  await page.click('[data-do="leave"]');
  await page.waitForSelector(".lesson", { state: "detached" });

  const [lessons, results] = [[...readExercises("lessons").values()], {} as Record<string, string>];
  for (let i = 0; i < 40; i++) {
    // Each learner waits ten minutes before the first input. A result of another version is replayed by its times.
    const later = (key: string, value: number) => (["time", "duration"].includes(key) ? value + 600e9 : value);
    const result = JSON.parse(await solve(lessons[i % lessons.length], `${i}`), later);
    results[`${i}.json`] = JSON.stringify({ ...result, replay_version: 0 });
  }
  await app.do("teach");
  await tasks(page, "while grading", async () => {
    row("40 results with ten idle minutes each graded, s", await seconds(() => grade(app, results, 40)), 30);
  });
  await app.expectAbsent(".grades.refused");
});

test("presenting", async ({ app, page }) => {
  const times: Record<string, number[]> = { PageDown: [], PageUp: [] };
  for (const id of ["tour", "apply", "leader"]) {
    await app.goto(`#lesson=${id}&present`);
    const press = async (key: string, index: number) => {
      const slide = `${CAPTION}[data-slide="${index}"]`;
      times[key].push(await shown(page, "keydown", [slide], () => page.keyboard.press(key)));
      await page.waitForSelector(`${slide}[aria-busy="false"]`);
      await app.settled();
    };
    let index = 0;
    while (!(await app.has(`${CAPTION}[data-last]`))) await press("PageDown", ++index);
    while (index > 0) await press("PageUp", --index);
  }
  for (const [name, key] of Object.entries({ forward: "PageDown", back: "PageUp" })) {
    row(`a press ${name}, median, ms`, median(times[key]), 200);
    row(`the slowest press ${name}, ms`, Math.max(...times[key]), 200);
  }
});

test("slides", async ({ open }) => {
  const [words, shares]: number[][] = [[], []];
  for (const id of ["tour", "apply", "revisions", "deployment", "encryption", "leader", "cache"]) {
    const app = await open({ ...HALL, path: `#lesson=${id}&present` });
    // The pointer starts on the bar, which would keep that in view.
    await app.page.mouse.move(0, HALL.height / 2);
    await presentToEnd(app, async () => {
      words.push(await wordCount(app));
      // A recap has no figure.
      if (!(await app.has(".points"))) shares.push(100 * (await figureShare(app)));
    });
    await app.page.close();
  }
  row(`words on a slide, median of ${words.length}`, median(words));
  row("the most words on a slide", Math.max(...words), 60);
  row("slides with more than 60 words", words.filter((n) => n > 60).length);
  row("the screen that a slide's figure fills, median, %", median(shares));
  row("the screen that the smallest figure leaves, %", 100 - Math.min(...shares), 50);
});

test("gradebook", async ({ app, page }) => {
  const solution = "solution: [etcdctl put /a 1]";
  const steps = `[{text: A, goals: [{text: B, cel: 'readable("/a")'}], ${solution}}]`;
  const exercise = (n: number) => `format: 1\nid: e${n}\ntitle: E${n}\nworld: {kube: false}\nsteps: ${steps}\n`;
  const [exercises, results] = [Array.from({ length: 10 }, (_, n) => exercise(n)), {} as Record<string, string>];
  for (const [n, text] of exercises.entries()) {
    const result = JSON.parse(await solve(text, "A"));
    for (let i = 0; i < 200; i++) results[`${i}-${n}.json`] = JSON.stringify({ ...result, learner: `Learner ${i}` });
  }
  await app.do("teach");
  await addCopy(app, exercises.join("---\n"));
  await grade(app, results, 2000);
  await app.click(".results-main .segmented button:last-child");
  const open = () => page.click(".results-main .segmented button:first-child");
  const ms = await shown(page, "click", [".gradebook tbody tr:nth-child(200)"], open);
  row("the gradebook of 200 learners and 10 exercises opens, ms", ms, 300);
});

test("single file", async ({ newTab }) => {
  const times = [];
  for (let run = 0; run < 3; run++) {
    const { page, baseUrl } = await newTab({ singleFile: true, realTime: true, motion: true });
    if (run === 0) row("the single file, bytes", readFileSync(new URL(baseUrl)).length, 11_000_000);
    times.push((await timeLoading(page, baseUrl)).usable);
    await page.close();
  }
  row("the single file: usable, ms", median(times), 5000);
});
