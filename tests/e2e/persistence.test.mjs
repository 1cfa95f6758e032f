// Saved state and editor drafts survive failed downloads, second tabs, updates and reloads.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { close, enter, launch, menu, open, saved, soon, terminal } from "./browser.mjs";

after(close);

const notice = (page, pattern) => soon(async () => assert.match(await page.textContent(".notice", { timeout: 1000 }), pattern));

test("the saved cluster survives a failed engine download", async () => {
  const context = await (await launch()).newContext({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" });
  const { page } = await open({ context });
  await enter(page, 1, "etcdctl put /kept yes");
  await terminal(page, 1, /OK/);
  await saved(page);
  await context.route(/\/engine-/, (route) => route.abort());
  await page.reload();
  await notice(page, /could not be downloaded.*saved data is unchanged/);
  await context.unroute(/\/engine-/);
  await page.click('[data-do="retry"]');
  // Terminal contents and history are restored too.
  await terminal(page, 1, /\$ etcdctl put \/kept yes\nOK\n~ \$$/);
  assert.equal(await page.locator(".notice").count(), 0);
  await page.locator('[data-term="1"] textarea').press("ArrowUp");
  await terminal(page, 1, /\nOK\n~ \$ etcdctl put \/kept yes$/);
  await page.keyboard.press("Control+u");
  await enter(page, 1, "etcdctl get /kept --print-value-only");
  await terminal(page, 1, /\nyes/);
  await context.close();
});

test("a second tab runs without saving", async () => {
  const first = await open();
  await enter(first.page, 1, "etcdctl put /mine yes");
  await terminal(first.page, 1, /OK/);
  await saved(first.page);
  // Simulate Chromium ignoring the abort of the lock request.
  const forgetful = () => {
    const request = navigator.locks.request.bind(navigator.locks);
    navigator.locks.request = (name, _, work) => request(name, work);
  };
  const second = await open({ context: first.context, path: "#world=AAAA", worker: forgetful });
  await notice(second.page, /Another tab is using the saved cluster/);
  assert.match(await second.page.textContent(".notice + .notice"), /This link is damaged/);
  await enter(second.page, 1, "etcdctl put /other yes");
  await terminal(second.page, 1, /OK/);
  assert.equal(await second.page.locator(".app").getAttribute("data-saved"), null);
  await second.page.close();
  // A reload terminates background jobs, and the terminal reports it.
  await enter(first.page, 1, "sleep 1000 &");
  await terminal(first.page, 1, /\[1\] \d+\n/);
  await first.page.reload();
  await terminal(first.page, 1, /ended these commands: sleep 1000[^]*\$$/);
  await enter(first.page, 1, "etcdctl get / --prefix --keys-only | grep -v registry; echo all");
  await soon(async () => assert.match(await terminal(first.page, 1, /\nall/), /\n\/mine\n[^/]*\nall/));
  assert.deepEqual(first.errors, []);
  await first.context.close();
});

test("after an update the page opens without a network", async () => {
  const { page, context } = await open({ offline: true });
  // Simulate an update: a service worker with a new URL finds the previous build's page in the cache.
  await page.evaluate(async () => {
    await navigator.serviceWorker.ready;
    await (await caches.open("etcdscope")).put("./", new Response("the page before"));
    const worker = (await navigator.serviceWorker.register("./sw.js?next")).installing;
    await new Promise((done) => (worker.onstatechange = () => worker.state === "installed" && done()));
  });
  await context.setOffline(true);
  await page.reload();
  await page.waitForSelector('.app[data-ready="true"]');
  await context.close();
});

test("editor drafts survive a reload that opens another file", async () => {
  const { page, context, errors } = await open();
  const text = page.locator(".cm-content");
  const type = async (words) => {
    await text.click();
    await page.keyboard.press("Control+End");
    await page.keyboard.type(words);
    // Drafts are stored after rendering.
    await page.waitForFunction((words) => Object.values(localStorage).some((kept) => kept.includes(words)), words);
  };
  await type("# first");
  await menu(page, "files");
  await page.locator(".sheet button", { hasText: "web.yaml" }).first().click();
  await soon(async () => assert.match(await text.textContent(), /kind: Deployment/));
  await type("# second");
  await page.goto(new URL("?open=color.yaml", page.url()).href);
  await soon(async () => assert.match(await text.textContent(), /name: color/));
  for (const [name, typed] of [["web.yaml", /# second/], ["dnsutils.yaml", /# first/]]) {
    await menu(page, "files");
    await page.locator(".sheet button", { hasText: name }).first().click();
    await soon(async () => assert.match(await text.textContent(), typed));
  }
  assert.deepEqual(errors, []);
  await context.close();
});

test("input typed before the prompt is buffered", async () => {
  // Delay the terminal's script.
  const context = await (await launch()).newContext({ serviceWorkers: "block" });
  let come;
  const there = new Promise((resolve) => (come = resolve));
  await context.route(/\/term-[^/]*\.js/, (route) => there.then(() => route.continue()));
  const { page, errors } = await open({ context });
  const type = async (line) => {
    await page.keyboard.type(line);
    await page.keyboard.press("Enter");
  };
  await page.click('[data-term="1"]');
  await type("echo the $((1 + 0))st world");
  come();
  await terminal(page, 1, /^the 1st world/m);
  // Type while the cluster is being replaced.
  await page.click('[data-panel="cluster"]');
  await page.click('[data-do="reset"]');
  await page.locator('[data-term="1"] textarea').focus();
  await type("echo the $((1 + 1))nd world");
  await terminal(page, 1, /^the 2nd world/m);
  assert.deepEqual(errors, []);
  await context.close();
});

test("an acknowledged write and the lesson list survive an immediate reload", async () => {
  const { page, context, errors } = await open();
  await page.click('[data-panel="lessons"]');
  await page.waitForSelector("[data-lesson]");
  // The second write falls within the minimum interval between saves.
  await enter(page, 1, "etcdctl put /a 1 >/dev/null; sleep 0.05; etcdctl put /a kept");
  await terminal(page, 1, /OK/);
  await page.reload();
  await page.waitForSelector("[data-lesson]");
  await enter(page, 1, "etcdctl get /a --print-value-only");
  await terminal(page, 1, /\nkept/);
  assert.deepEqual(errors, []);
  await context.close();
});
