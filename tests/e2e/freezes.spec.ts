// A cluster that stops responding, and the visit after it.

import type { App } from "./support/app";
import { expect, test } from "./support/fixtures";
import { addCopy, grade, openEditor, pack, solve, writeYaml } from "./support/teaching";

const ENDLESS = "jq -n 'last(range(infinite))'";
const INSERT_LINES = String.raw`printf '\e[2147483647La\e]8;;https://example.org\e\\b\n'`;
const UNRESPONSIVE = '[data-cell="unresponsive"]';
const STOPPED = '.notice:has-text("so it was closed")';

const exercise = (id: string, more: object = {}) =>
  `${JSON.stringify({ format: 1, id, title: id, world: { kube: false }, steps: [{ text: "Read." }], ...more })}\n`;

const tick = (app: App, seconds: number) => app.page.evaluate((seconds) => etcdscope.tick(seconds), seconds);

/** Performs an action, and waits until the page has recorded that another cluster is starting. */
async function untilStarting({ page }: App, action: () => Promise<void>) {
  const record = await page.evaluateHandle(() => ({
    written: new Promise((done) => {
      const { setItem } = Storage.prototype;
      Storage.prototype.setItem = function (key, value) {
        if (key.endsWith(".running")) done(value);
        setItem.call(this, key, value);
      };
    }),
  }));
  await action();
  await record.evaluate(({ written }) => written);
}

/** Enters a command that never ends. */
async function hang(app: App) {
  await app.paste(ENDLESS);
  await app.page.keyboard.press("Enter");
}

async function withOwnKey(app: App) {
  await app.run("etcdctl put /mine yes");
  return async (tab = app) => expect(await tab.run("etcdctl get /mine --print-value-only")).toBe("yes");
}

test("escape sequences in a link, a result and a presentation have no effect", async ({ app, open }) => {
  const expectOwn = await withOwnKey(app);
  const author = await open();
  await author.run(INSERT_LINES);
  await author.do("share");
  await app.goto(await author.attribute("[data-link]", "data-link"));
  expect(await app.terminal()).toContain("\nab\n");
  await app.reload();
  await app.do("own");
  await app.press("ArrowUp", '[data-term="1"] textarea');
  expect(await app.terminal()).toMatch(/\$ etcdctl put \/mine yes$/);
  await app.press("Control+C");

  const steps = [{ text: "Print.", goals: [{ text: "Done", cel: 'key("/a") != null' }] }];
  const printing = exercise("printing", { steps, solution: [[INSERT_LINES, "etcdctl put /a 1"]] });
  await app.goto(`${pack(printing)}&present`);
  for (const _ of [1, 2, 3]) await app.press("PageDown");
  expect(await app.terminal()).toContain("\nab\n");
  await app.goto("#teach=results");
  await addCopy(app, printing);
  await grade(app, { "ann.json": await solve(printing, "Ann") }, 1);
  await app.click(app.locator(".grades button", "Replay"));
  await app.resume();
  await app.advance(5000);
  expect(await app.terminal()).toContain("\nab\n");
  await app.goto("./");
  await expectOwn();
});

test("an exercise that freezes later is stopped, and the next visit does not resume it", async ({ app, open }) => {
  const expectOwn = await withOwnKey(app);
  await app.goto(pack(exercise("quiz", { setup: [`(sleep 15; ${ENDLESS}) &`] })));
  await app.page.evaluate('etcdscope.post({ type: "advance", ms: 20000 })');
  await tick(app, 10);
  await app.expectText(UNRESPONSIVE, /not responding.*returns to your own cluster.*after 60 seconds/);
  await app.expectAccessible(UNRESPONSIVE);
  await app.element('[data-do="wait"]').click();
  await app.expectAbsent(UNRESPONSIVE);
  await app.act(tick(app, 50));
  await app.expectText(STOPPED, "Open it again");
  await expectOwn();
  await app.do("learn");
  await app.expectText(".assignment", "quiz");
  await app.page.close();
  const next = await open({ context: app.page.context() });
  await next.expectAbsent(".notice, .lesson");
  await expectOwn(next);
});

test("a reload during a freeze opens the user's cluster, and offers the lesson paused", async ({ app }) => {
  const expectOwn = await withOwnKey(app);
  await app.goto("#lesson=revisions");
  await app.run("echo before");
  await app.reload();
  await app.expectAbsent(STOPPED);
  await hang(app);
  await tick(app, 10);
  await app.reload();
  await expectOwn();
  await app.click(`${STOPPED} .button:not(.quiet)`);
  await app.expectVisible(".app.paused .lesson");
  expect(await app.terminal()).toContain("before");
});

test("an endless set-up runs only when its exercise is opened", async ({ app }) => {
  // The second one has the ID of the first in its text.
  await app.goto(pack(exercise("one"), exercise("two", { files: { "~/a": "id: one" }, setup: [ENDLESS] })));
  await app.goto("#learn");
  await app.fill(".assignment .learner-name", "Ann");
  expect((await app.download('[data-do="assignment-result"]')).text).toContain('"id": "two"');
  await untilStarting(app, () => app.element('[data-lesson="two"]').click());
  await tick(app, 10);
  await app.do("stop-cluster");
  await app.expectVisible(STOPPED);
  await app.goto("#lesson=tour");
  await app.expectVisible(".lesson");
});

test("text that takes minutes to draw is not drawn in the editor, in Learn or from the address", async ({ app }) => {
  const marks = `a${"\u0301".repeat(200_000)}`;
  await app.run(String.raw`jq -nj '"a" + "\u0301" * 200000' > dnsutils.yaml`);
  await app.reload();
  await app.expectText(".cm-content", /^a•$/);
  expect(await app.page.evaluate(() => localStorage.getItem("etcdscope:/.texts"))).toBe(
    '[["~/dnsutils.yaml",null,false]]',
  );
  await app.goto(pack(exercise("one"), exercise("two", { question: marks })));
  await app.goto(`#learn&key=${marks}`);
  await app.expectText('.entry:has([data-lesson="two"]) > p', /^.{500}…/);
  expect(app.page.url()).not.toContain("key=");
});

test("stopping a preview keeps its draft, which can then be corrected", async ({ app }) => {
  await openEditor(app);
  await app.click(".exercise-yaml .cm-content");
  await app.press("ControlOrMeta+a");
  await untilStarting(app, () => app.page.keyboard.insertText(exercise("draft", { setup: [ENDLESS] })));
  await tick(app, 10);
  await app.expectText(UNRESPONSIVE, "discards everything");
  await app.do("stop-cluster");
  await app.expectText(".exercise-yaml", "infinite");
  await writeYaml(app, exercise("draft"));
  await app.expectText(".lesson", "Read.");
});

test("the user's cluster is stopped only on request, and is not started again until it is retried", async ({ app }) => {
  const expectOwn = await withOwnKey(app);
  await hang(app);
  await tick(app, 600);
  await app.expectText(UNRESPONSIVE, "since it was last saved");
  await app.do("stop-cluster");
  await app.reload();
  await app.expectText(".notice", "It is still saved");
  await app.expectAccessible(".notices");
  expect(await app.run("etcdctl get /mine")).toBe("");
  expect((await app.download(app.locator(".notice .button:not(.quiet)", "Download"))).text).toMatch(
    /^etcdscope world\n.*\/mine/s,
  );
  await app.click(app.locator(".notice .button:not(.quiet)", "Retry"));
  await app.expectAbsent(".notice");
  await app.reload();
  await expectOwn();
});

test("a tab that has crashed in a guest is not resumed, and a second tab is no freeze", async ({ app, open }) => {
  const [expectOwn, context] = [await withOwnKey(app), app.page.context()];
  await app.goto("#lesson=tour");
  const second = await open({ context });
  await second.expectAbsent(STOPPED);
  await second.page.close();
  // The next tab would otherwise wait for this one's answer.
  await app.page.evaluate(() => localStorage.removeItem("etcdscope:/.owner"));
  await Promise.all([app.page.waitForEvent("crash"), app.page.goto("chrome://crash").catch(() => undefined)]);
  const next = await open({ context });
  await next.expectVisible(STOPPED);
  await expectOwn(next);
});

test("after a freeze, the editor does not show a link's file again", async ({ app, open }) => {
  const author = await open();
  await author.run("echo 'from: a-link' > theirs.yaml");
  await author.do("share");
  await app.goto(`${await author.attribute("[data-link]", "data-link")}&open=theirs.yaml`);
  await app.expectText(".cm-content", "a-link");
  await hang(app);
  await tick(app, 10);
  await app.reload();
  await app.expectText(".cm-content", "kind: Pod");
});

test("the notice clears by itself", async ({ app }) => {
  await tick(app, 10);
  await app.run("echo");
  await app.expectAbsent(UNRESPONSIVE);
});

test("on the real clock, a freeze is noticed", async ({ open }) => {
  const app = await open({ realTime: true });
  await hang(app);
  await app.expectVisible(UNRESPONSIVE);
});
