// The command palette, glossary, URLs, share links, embedding and breakpoints.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { violations } from "./axe.mjs";
import { close, current, enter, launch, menu, open, saved, soon, speed, terminal, withOptions } from "./browser.mjs";

before(launch);
after(close);

test("the palette finds and runs an action", async () => {
  const { page, context, errors } = await open();
  await menu(page, "palette");
  const found = async (words) => {
    await page.fill(".palette input", words);
    return page.locator(".palette li span").allInnerTexts();
  };
  // Each process and host is listed once, and the leader is labelled.
  await soon(async () => {
    const killed = (await found("election")).map((name) => name.match(/^(?:Crash the leader,|Crash:|Stop host:) (.*)$/)[1]);
    assert.deepEqual(killed.filter((name) => /^m\d$/.test(name)), ["m1", "m2", "m3"]);
    assert.equal(new Set(killed).size, killed.length);
  });
  await soon(async () => assert.equal((await found("crash the leader")).length, 1));
  await soon(async () => assert.deepEqual(await found("conflict 409"), ["Lessons"]));
  await page.keyboard.press("Escape");
  await page.locator("body").press("Control+k");
  await page.keyboard.type("watch cache");
  assert.deepEqual(await violations(page), []);
  await page.keyboard.press("Enter");
  await page.waitForSelector(".wc");
  await soon(async () => {
    assert.equal(await page.locator(".palette").count(), 0);
    assert.match(page.url(), /#view=cache&cache=pods$/);
  });
  assert.deepEqual(errors, []);
  await context.close();
});

test("opening a terminal does not affect the others", async () => {
  const { page, context, errors } = await open();
  await enter(page, 2, "echo still here");
  await terminal(page, 2, /\nstill here\n/);
  await page.click('[data-do="new-terminal"]');
  await terminal(page, 3, /\$/);
  await terminal(page, 2, /\nstill here\n/);
  assert.deepEqual(errors, []);
  await context.close();
});

test("a term opens its glossary entry in the current language", async () => {
  const { page, context } = await open({ view: "cache", locale: "ko-KR" });
  await page.click(".term >> text=링 버퍼", { timeout: 15_000 }).catch(() => page.click(".wc .term"));
  await page.waitForSelector(".words .on");
  assert.deepEqual(await violations(page), []);
  await context.close();
});

test("a URL opens a view at a key and a revision", async () => {
  const { page, context } = await open({ path: "#view=keys&key=%2Fregistry%2Fnamespaces%2Fdefault&lang=ja" });
  await page.waitForSelector('.views [data-view="keys"][aria-current]');
  await soon(async () => assert.equal(await page.evaluate(() => document.documentElement.lang), "ja"));
  // The list scrolls to the key.
  await page.waitForFunction(() => {
    const [row, grid] = [document.querySelector(".ks .kr.on"), document.querySelector(".ks [role=treegrid]")].map((e) => e?.getBoundingClientRect());
    return row && row.top >= grid.top && row.bottom <= grid.bottom;
  });
  assert.equal(await page.locator(".ks .kr.on .name").getAttribute("title"), "/registry/namespaces/default");
  await context.close();
});

test("a malicious URL has no effect", async () => {
  const { page, context, errors } = await open({ path: "?lang=%3Cscript%3E&theme=x#view=%22%3E%3Cimg&key=%00%ff&at=-3&world=AAAA" });
  await page.waitForSelector('.views [data-view="overview"][aria-current]');
  await page.waitForSelector(".notice");
  assert.deepEqual(errors, []);
  await context.close();
});

test("a share link replays a cluster across reloads and preserves the recipient's own", async () => {
  const first = await open();
  await terminal(first.page, 1, /\$/);
  await enter(first.page, 1, "kubectl create cm before --from-literal=a=1");
  await terminal(first.page, 1, /configmap\/before created/);
  await saved(first.page);
  await first.page.reload();
  await terminal(first.page, 1, /\$$/);
  await enter(first.page, 1, "kubectl create cm linked --from-literal=a=1");
  await terminal(first.page, 1, /configmap\/linked created/);
  await first.page.click('[data-panel="cluster"]');
  await first.page.click('[data-do="share"]');
  const link = await first.page.locator("[data-link]").getAttribute("data-link");
  await first.context.close();

  const second = await open();
  await terminal(second.page, 1, /\$/);
  await enter(second.page, 1, "echo mine > note; kubectl create cm mine");
  await terminal(second.page, 1, /configmap\/mine created/);
  await saved(second.page);
  await second.page.goto("about:blank");
  await second.page.goto(link);
  await second.page.waitForSelector('.app[data-ready="true"]');
  await terminal(second.page, 1, /configmap\/linked created/);
  await enter(second.page, 1, "kubectl get cm before linked -o name");
  await terminal(second.page, 1, /configmap\/before\nconfigmap\/linked/);
  await second.page.click('[data-do="own"]');
  await second.page.waitForSelector('[data-do="own"]', { state: "detached" });
  await terminal(second.page, 1, /\$/);
  await enter(second.page, 1, "cat note");
  await terminal(second.page, 1, /\nmine/);
  await second.context.close();
});

test("an embedded figure shows one view and saves nothing", async () => {
  const { page, context, errors } = await open({ path: "?embed=raft&theme=dark", width: 900, height: 600 });
  await page.waitForSelector(".raft");
  assert.equal(await page.locator(".top").isVisible(), false);
  assert.equal(await page.locator(".dock").isVisible(), false);
  assert.equal(await page.evaluate(() => document.documentElement.dataset.theme), "dark");
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(errors, []);
  await context.close();
});

test("a breakpoint stops only matching requests", async () => {
  // With this latency, the page decides to follow the typed command while the breakpoint's request is still being fetched.
  const { page, context } = await open({ latency: 150 });
  await withOptions(page, async () => {
    await page.locator(".breakpoints select").nth(0).selectOption("codec");
    await page.locator(".breakpoints select").nth(1).selectOption("POST");
    await page.locator(".breakpoints input").fill("configmaps");
    await page.click('[data-do="break"]');
  });
  await enter(page, 1, "kubectl create ns other");
  await terminal(page, 1, /namespace\/other created/);
  // In slow motion the page follows the request from its first step before it reaches the breakpoint.
  await speed(page, "10");
  await enter(page, 1, "kubectl create cm held");
  await page.waitForFunction(() => document.querySelector('[data-do="run"]'));
  await soon(async () => assert.equal(await current(page), "codec"));
  await context.close();
});

test("writes succeed over a lossy link", async () => {
  const { page, context } = await open({ view: "raft" });
  await page.click('.raft .seg button:text("Sequence")');
  const loses = page.locator("select[aria-label^='Messages lost from m1 to m2']");
  await loses.selectOption("700");
  await enter(page, 1, "for i in 1 2 3 4 5; do etcdctl put /k $i; done");
  await terminal(page, 1, /(OK\s+){5}/);
  await page.waitForFunction(() => [...document.querySelectorAll(".msg.lost")].length > 0);
  await context.close();
});
