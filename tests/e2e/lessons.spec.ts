// Plays every step of every lesson in the page, and checks that what it is about can be seen. With LESSON_SHOTS set to
// a directory, it also saves a picture of each action and of each step's evidence.

import { parse } from "yaml";
import type { App } from "./support/app";
import { JOURNEY, LAPTOP, type OpenOptions, PHONE, expect, test } from "./support/fixtures";
import { CONFIRM, CONTINUE, CURRENT, Learner, PANEL_EXERCISE, expectStep, readExercises } from "./support/lessons";
import { select } from "./support/selections";
import { pack } from "./support/teaching";
import { earlyTerms } from "./support/vocabulary";

/** Returns what keeps a box from being seen whole. Its corners must be in the viewport, and show `region`. */
function obstacles(app: App, selector: string, region: string) {
  return app.element(selector).evaluate((element, region) => {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    const corners = [left + 8, right - 8].flatMap((x) => [top + 8, bottom - 8].map((y) => [x, y]));
    const covering = corners.map(([x, y]) => document.elementFromPoint(x, y));
    const foreign = covering.filter((found) => !found?.closest(region));
    const cut = element.hasAttribute("data-cut") ? ["it is cut off or under a header"] : [];
    return [...cut, ...foreign.map((found) => (found ? `it is under ${found.className}` : "it is off screen"))];
  }, region);
}

/** Returns a learner who checks every moment of a lesson. */
function observer(app: App, id: string, name: string, byKeyboard = false) {
  const shots = process.env.LESSON_SHOTS;
  async function observe(moment: string, isComplete: boolean) {
    if (isComplete) await app.settled();
    if (shots) await app.page.screenshot({ path: `${shots}/${name}/${moment}.png` });
    expect.soft(await app.text(".lesson-body"), `${moment}: a placeholder has no value`).not.toMatch(/(^|[\s=(])\?/);
    if (await app.has('html[lang="en"]')) {
      const unknown = await earlyTerms(app, id, Number.parseInt(moment, 10));
      expect.soft(unknown, `${moment}: the figure uses terms before the course has taught them`).toEqual([]);
    }
    if (!isComplete) {
      expect.soft(await app.has(".evidence"), `${moment}: the evidence is shown early`).toBe(false);
      // A challenge has no current action.
      if (await app.has(".lesson.challenge")) return;
      return expect.soft(await obstacles(app, CURRENT, CURRENT), `${moment}: the action`).toEqual([]);
    }
    const isOutlined = await app.locator(".evidence").isVisible();
    const evidence = isOutlined ? await obstacles(app, ".evidence", ".main, .dock") : ["nothing is outlined"];
    expect.soft(evidence, `${moment}: the evidence`).toEqual([]);
  }
  return new Learner(app, id, { byKeyboard, observe });
}

function play(id: string, variant: string, options: OpenOptions) {
  test(`lesson ${id}, ${variant}`, async ({ open }) => {
    await observer(await open({ ...options, path: `#lesson=${id}` }), id, `${id}-${variant}`).solveAll();
  });
}

for (const text of readExercises("lessons").values()) {
  play(parse(text).id, "laptop", LAPTOP);
  play(parse(text).id, "phone", PHONE);
}

for (const id of ["tour", "apply", "deployment", "partitioned-leader", "key-rotation-challenge"]) {
  play(id, "ko", { ...LAPTOP, locale: "ko-KR" });
  play(id, "ja", { ...LAPTOP, locale: "ja-JP", dark: true });
}
play("tour", "large", { width: 1920, height: 1080, dark: true });

test("the tour starts from the start screen, and can be taken by keyboard", JOURNEY, async ({ open }) => {
  const app = await open(LAPTOP);
  await app.press("Enter", '[data-do="start-lesson"]');
  await observer(app, "tour", "tour-keyboard", true).solveAll();
  await app.expectAccessible(".lesson");
  await app.do("next");
  await expect(app.page).toHaveURL(/lesson=apply/);
});

test("on a phone, the tour takes taps, explains two crashes, and undoes them", async ({ open }) => {
  const app = await open({ ...PHONE, path: "#lesson=tour" });
  await app.click(app.locator('[data-offer="tap"]', "green"));
  await app.advanceTo(".picture-card.newest", /color: green/);
  await app.click(CONTINUE);
  await new Learner(app, "tour").solve(2);
  for (const member of ["m2", "m1"]) await app.do(`crash-${member}`);
  await app.advanceTo(".lesson .advice", /only while two of its three members run/);
  await app.expectText(".picture-title", "stuck until 2 of 3 run");
  await app.do("restart-m1");
  await app.advanceTo(".picture-title", /2 of 3 run, which is enough/);
  await app.expectAccessible();
});

test("an exercise hides the tools that its step does not use, until the learner asks for them", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: pack(PANEL_EXERCISE) });
  await app.showView("overview");
  await app.run("kubectl create configmap other");
  await app.click('button[data-phase="replicate"]');
  const tools = () => app.locator('[data-do="commands"], [data-do="stages"]').count();
  expect(await tools()).toBe(0);
  await app.showAllControls();
  expect(await tools()).toBe(2);
});

test("the first hour hides other controls and later goals, and advises only after a slip", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=tour" });
  await app.expectAbsent('[data-do="views"]');
  await app.expectHidden('[data-offer="tap"] >> nth=0');
  await app.expectAbsent(".lesson .advice");
  const learner = new Learner(app, "tour");
  await learner.edit("~/shop.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\ndata: {color: 123}\n");
  await app.run("kubectl apply -f shop.yaml");
  await app.expectText(".lesson .advice", "Put it in quotes");
  await learner.solve(1);
  await expect(app.locator(".step-actions > li")).toHaveCount(1);
  await app.do("all-controls");
  await app.expectVisible('[data-do="views"]');
  await app.do("fewer-controls");
  await app.expectHidden('[data-view="raft"]');
});

test("typing replaces the value to edit, and an error appears beside the file", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=tour" });
  for (const word of ["123", "pink"]) {
    await app.act(app.page.keyboard.type(word));
    await app.do("apply");
    await app.finish();
    await app.expectText(".cm-line:nth-child(6)", `color: ${word}`);
    await app.expectVisible(".editor-pane");
    if (word === "123") await app.do("again");
  }
  await app.expectText(".picture-card.newest", "color: pink");
});

test("the history picture reads every key at the chosen revision", async ({ open }) => {
  const app = await open({ ...PHONE, path: "#lesson=revisions-challenge" });
  await app.expectText(".picture-key.newest", "mug: 1, shirt: 2");
  await app.click(".picture-cursor button:nth-child(3)");
  await app.expectText(".picture-key.newest", "mug: 16, shirt: 27");
  await app.expectText(".picture-key.absent", /order-2\s*not created yet/);
  await app.expectAccessible();
});

test("at 200 % zoom, the task stays in sight beside the editor", async ({ open }) => {
  const app = await open({ width: 683, height: 384, path: "#lesson=tour" });
  for (const part of [".step-title", CURRENT, ".cm-line:nth-child(6)"]) {
    await expect(app.locator(part)).toBeInViewport({ ratio: 1 });
  }
});

test("a recap asks about an earlier lesson, and the first hour passes over the other lessons", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=apply-challenge" });
  await app.do("skip");
  await app.click(".review .option");
  await app.expectVisible(".review .lesson-result");
  await app.expectAccessible(".lesson");
  await app.do("next");
  await expect(app.page).toHaveURL(/lesson=revisions/);
});

test("a step says what is missing, survives a reload, and restarts", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: pack(PANEL_EXERCISE) });
  await app.expectAbsent(".transport");
  await app.run("kubectl aply -f hello.yaml");
  await app.expectText(`${CURRENT} .miss`, "Your last command was: kubectl aply -f hello.yaml");
  await app.click('[data-offer="run"]');
  await app.fill('[data-do="search-keys"]', "/registry/namespaces/default");
  await app.press("Home", '.key-tree [role="grid"]');
  await app.expectText('[data-cell="pending"]', "Selected: the key /registry/namespaces/default");
  await app.expectAbsent(`${CURRENT} .miss`);
  await app.click(CONFIRM);
  const miss = "Not that one. You selected the key /registry/namespaces/default.";
  await app.expectText(`${CURRENT} .miss`, miss);
  await app.expectAccessible(".lesson");
  await app.reload();
  await app.expectText(`${CURRENT} .miss`, miss);
  await app.do("again");
  await app.expectVisible('[data-offer="run"]');
  await app.expectAbsent(CONTINUE);
  await new Learner(app, "panel").solve(1);
  await expectStep(app, 2);
});

test("a terminal that shrinks beside a second one stays at its prompt", async ({ newTab }) => {
  const app = await newTab(LAPTOP);
  // A busy browser has no idle time, and tells xterm.js late that a terminal is back on screen.
  await app.page.addInitScript(() => {
    window.requestIdleCallback = () => 0;
    const later = (frames: number, work: () => void) =>
      requestAnimationFrame(() => (frames > 0 ? later(frames - 1, work) : work()));
    window.IntersectionObserver = class extends IntersectionObserver {
      constructor(report: IntersectionObserverCallback, options?: IntersectionObserverInit) {
        super((...args) => later(3, () => report(...args)), options);
      }
    };
  });
  const long = "{text: A, actions: [{run: seq 40}]}";
  const beside = "{text: B, actions: [{run: seq 3, terminal: 2}, {run: seq 30}]}";
  await app.goto(pack(`{format: 1, id: beside, title: Beside, steps: [${long}, ${beside}]}`));
  for (const button of ['[data-offer="run"]', CONTINUE, '[data-offer="run"]', '[data-offer="run"]']) {
    await app.advanceTo(button);
    await app.click(button);
  }
  await app.advanceTo(CONTINUE);
  await app.expectText('[data-term="1"] .xterm-rows > div:last-child', "~ $");
});

test("the bytes stay where the learner has scrolled after a wrong selection", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: pack(PANEL_EXERCISE) });
  await new Learner(app, "panel").solve(1);
  await app.showAllControls();
  await app.click('.by .segmented button:text("Hex")');
  await select(app, { Bytes: { from: 8 } });
  const grid = app.element('.blocks [role="grid"]');
  await app.act(grid.evaluate((element) => element.scrollTo(0, 200)));
  // Lease renewals move the value to another page of the database.
  await app.advance(15_000);
  expect(await grid.evaluate((element) => element.scrollTop)).toBe(200);
});

test("an earlier step says what restarting it undoes", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=apply" });
  const learner = new Learner(app, "apply");
  for (const step of [1, 2]) await learner.solve(step);
  await app.click('.lesson .option[data-option="1"]');
  await app.expectVisible('.step-actions > [data-status="answered"]');
  await app.do("before");
  await app.expectVisible('[data-cell="undoes-later"]');
});

test("a challenge names a loss, goes back, and offers another variant", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=key-rotation-challenge" });
  await app.expectAbsent(".lesson [data-offer]");
  await app.run("kubectl -n shop delete secret api-token");
  await app.run("kubectl get secrets -A");
  const loss = /shop\/api-token\s*Since: kubectl -n shop delete secret api-token/;
  await app.expectText('[data-cell="loss"]', loss);
  await app.expectAccessible(".lesson");
  await app.reload();
  await app.expectText('[data-cell="loss"]', loss);
  await app.do("go-back");
  await app.expectVisible('.keep [data-status="holds"]');
  expect(await app.run("kubectl -n shop get secrets")).toContain("api-token");
  await new Learner(app, "key-rotation-challenge").solveAll();
  await app.expectText(".lesson .done", "Solved without a hint");
  await app.expectAccessible(".lesson");
  await app.do("variant");
  await app.expectText(".lesson-body", "The encryption key spring");
  await app.reload();
  await app.expectText(".lesson-body", "The encryption key spring");
  await app.do("skip");
  await app.expectText(".lesson .recap", "The first key writes");
  // The next lesson builds on the one that this learner has skipped.
  await app.do("finish");
  await app.expectVisible(".learn [data-lesson]");
});

test("a step about a command's writes offers the way back to them", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: pack(PANEL_EXERCISE) });
  const learner = new Learner(app, "panel");
  for (const step of [1, 2]) await learner.solve(step);
  await app.click('[data-offer="run"]');
  await app.advance(2000);
  await app.run("kubectl create configmap other");
  await app.expectText('[data-cell="elsewhere"]', "This step is about an earlier command.");
  await app.do("show");
  await app.expectText(".write-panel h2", "Deployment web");
  await app.expectAbsent('[data-cell="elsewhere"]');
});

test("an election waits for Play, and can be replayed", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=partitioned-leader" });
  const learner = new Learner(app, "partitioned-leader");
  for (const step of [1, 2]) await learner.solve(step);
  const elected = '.step-actions > li:first-child[data-status="met"]';
  await app.advance(90_000);
  await app.expectAbsent(elected);
  await app.click('[data-offer="play"]');
  await app.advanceTo(elected);
  await app.do("replay");
  await app.expectAbsent(elected);
  await app.advanceTo(elected);
});

test("a lesson that replaces another closes the list and makes its own selection", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=tour" });
  // On a slow machine, the new cluster and its lesson reach the page in one render.
  const devtools = await app.page.context().newCDPSession(app.page);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: 6 });
  for (const [id, key] of Object.entries({ conflict: "shirt", deletion: "report", bytes: "mug" })) {
    await new Learner(app, id).begin();
    await app.expectAbsent(".learn");
    await app.expectText(".main", key);
  }
});

test("Changes follows the next command after a solution was selected", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=deletion" });
  const learner = new Learner(app, "deletion");
  for (const step of [1, 2]) await learner.solve(step);
  await app.click(".lesson .option");
  await app.run("kubectl delete pod solo");
  await app.advanceTo(CONFIRM);
  for (const action of ["solution", "select-solution", "on"]) await app.do(action);
  await app.run("kubectl delete deployment web");
  await app.expectText(".write-panel h2", "Deployment web");
});

test("restarting a completed step shows its own view, and not its evidence", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=sizing", latency: 100 });
  const learner = new Learner(app, "sizing");
  for (const step of [1, 2]) await learner.solve(step);
  await app.do("before");
  await app.expectText(".view-headline", "would reach its");
  await app.do("again");
  await app.expectVisible(".lesson .option:enabled");
  await app.expectAbsent(".sizing-charts, .evidence");
});

test("the evidence returns into view when a search is cleared", async ({ open }) => {
  const key = "/registry/leases/kube-node-lease/node-1";
  const step = `{text: A, stage: {view: keys}, actions: [{run: sleep 40}, {find: {key: ${key}}, text: B}], evidence: {key: ${key}, part: history}}`;
  const app = await open({ ...PHONE, path: pack(`format: 1\nid: a\ntitle: A\nworld: {nodes: 1}\nsteps: [${step}]\n`) });
  await app.click('[data-offer="run"]');
  await app.advanceTo('[data-do="solution"]');
  for (const action of ["solution", "select-solution"]) await app.do(action);
  // The matches push the history down, and the pane scrolls to it.
  await app.fill('[data-do="search-keys"]', "node-1");
  await app.act(app.element(".key-tree").evaluate((pane) => pane.scrollTo(0, 20)));
  await app.fill('[data-do="search-keys"]', "");
  expect(await obstacles(app, ".evidence", ".main")).toEqual([]);
});

test("Continue stays inside the narrowest panel, beside Previous", async ({ open }) => {
  const app = await open({ width: 1280, height: 720, path: "#lesson=tour" });
  await new Learner(app, "tour").solve(1);
  const [foot, button] = [await app.box(".lesson-foot"), await app.box(".lesson-foot .primary")];
  expect(button.x + button.width).toBeLessThan(foot.x + foot.width);
});

test("on a phone, a step's title stays whole while its text scrolls", async ({ open }) => {
  const app = await open({ ...PHONE, path: "#lesson=dead-member" });
  await expect(app.locator(".more-below")).toBeInViewport();
  await app.do("hint");
  expect(await app.element(".lesson-body").evaluate((body) => body.scrollTop)).toBeGreaterThan(0);
  await expect(app.locator(".step-title")).toBeInViewport({ ratio: 1 });
});

test("each command of a hint is on a line of its own", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=dead-member" });
  while (await app.has('[data-do="hint"]')) await app.do("hint");
  const lines = (await app.locator(".lesson .hint").last().innerText()).split("\n").filter((line) => line);
  expect(lines.map((line) => line.split(" ")[0])).toEqual(["Start", "rm", "sed", "etcdctl"]);
});
