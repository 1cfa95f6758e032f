// The revision slider rewinds the whole cluster, and a timeline abandoned by a fork can be reopened.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { close, enter, launch, open, soon, terminal } from "./browser.mjs";

after(close);

const revision = (page) => page.evaluate(() => Number(document.querySelector(".app").dataset.revision));

// Drags the slider to a revision and releases it.
const slide = (page, to) =>
  page.locator("#revision").evaluate((slider, to) => {
    slider.value = String(to);
    for (const kind of ["input", "change"]) slider.dispatchEvent(new Event(kind, { bubbles: true }));
  }, to);

test("every view shows the past, and an abandoned timeline can be reopened", async () => {
  const { page, context, errors } = await open({ view: "keys" });
  await terminal(page, 1, /\$/);
  const before = await revision(page);
  await enter(page, 1, "kubectl create cm first; kubectl create cm second");
  await terminal(page, 1, /configmap\/second created/);
  const now = await revision(page);
  await slide(page, before);
  await soon(async () => assert.equal(await revision(page), before));
  await soon(async () => assert.match(await page.textContent('[data-cell="now"] b'), /Looking back/));
  await soon(async () => assert.ok(Number(await page.getAttribute("#revision", "max")) >= now));
  await page.click("[data-view=raft]");
  await page.click('.mem[data-role="leader"] .disc');
  await soon(async () => assert.match(await page.locator('[data-cell="member-revision"]').innerText(), new RegExp(`\\b${before}\\b`)));
  await page.click("#primary");
  await soon(async () => assert.ok((await revision(page)) >= now));

  // Fork the timeline before the two writes.
  await page.click("[data-view=keys]");
  await slide(page, before);
  await soon(async () => assert.equal(await revision(page), before));
  await enter(page, 1, "kubectl create cm other");
  await page.click('.transport [data-do="run"]');
  await terminal(page, 1, /configmap\/other created/);
  assert.match(await page.innerText(".notice.left code"), /^kubectl create cm first;/);
  await page.click('[data-do="reopen"]');
  await terminal(page, 1, /configmap\/second created/);
  assert.equal(await page.innerText(".notice.left code"), "kubectl create cm other");
  assert.deepEqual(errors, []);
  await context.close();
});

test("a link opens a built-in or custom lesson", async () => {
  const { page, context } = await open({ path: "#lesson=revisions" });
  await page.waitForSelector(".lesson-foot");
  await page.click('[data-panel="cluster"]');
  await page.click('[data-do="share"]');
  const link = () => page.getAttribute("[data-link]", "data-link", { timeout: 1000 });
  await soon(async () => assert.match(await link(), /#lesson=revisions$/));
  const packed = await page.evaluate(async () => etcdscope.pack((await etcdscope.lessons()).find((text) => text.includes("\nid: revisions\n")).replace("id: revisions", "id: mine")));
  const place = page.url().split("#")[0];
  await page.goto("about:blank");
  await page.goto(`${place}#pack=${packed}`);
  await soon(async () => assert.match(page.url(), /lesson=mine/));
  await page.click('[data-panel="cluster"]');
  await page.click('[data-do="share"]');
  await soon(async () => assert.equal((await link()).split("#")[1], `pack=${packed}`));
  await context.close();
});

test("held messages and network links can be controlled by keyboard", async () => {
  const { page, context } = await open({ view: "raft" });
  await page.click('.raft .seg button:text("Sequence")');
  const cut = page.locator(".raft tr [data-do=link]").first();
  await cut.focus();
  await page.keyboard.press("k");
  await page.waitForSelector(".raft .tag.bad");
  // From the page to the first terminal, and on to the second.
  const focused = () => page.evaluate(() => document.activeElement.closest("[data-term]")?.dataset.term);
  await page.keyboard.press("Control+`");
  await soon(async () => assert.equal(await focused(), "1"));
  await page.keyboard.press("Control+`");
  await soon(async () => assert.equal(await focused(), "2"));
  await context.close();
});

test("a browser failure is reported once, with a remedy", async () => {
  const context = await (await launch()).newContext({ serviceWorkers: "block" });
  await context.route(/lessons-\w+\.json/, (route) => route.abort());
  const full = () => {
    IDBObjectStore.prototype.put = () => {
      throw new Error("no room");
    };
  };
  const { page } = await open({ context, worker: full });
  await page.click('.notice:has-text("no room") button:has-text("Save cluster file") ~ button');
  await enter(page, 1, "kubectl create cm more");
  await terminal(page, 1, /configmap\/more created/);
  assert.equal(await page.locator(".notice").count(), 0);
  await page.click('[data-panel="lessons"]');
  await page.waitForSelector('.notice button:has-text("Reload the page")');
  await context.close();
});
