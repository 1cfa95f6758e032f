// Every view, in both themes on desktop and phone, has no axe violations and makes no cross-origin requests.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { violations } from "./axe.mjs";
import { close, menu, open, showTab, showView, stepTo, withOptions } from "./browser.mjs";

after(close);

// The two themes share their markup.
for (const dark of [false, true]) {
  test(`desktop, ${dark ? "dark" : "light"}`, async () => {
    const { page, context, errors } = await open({ dark });
    const found = [];
    await page.waitForSelector(".kr, .tbl td");
    found.push(...(await violations(page, dark)).map((v) => `${"first visit"}: ${v}`));
    await stepTo(page, "storage");
    found.push(...(await violations(page, dark, ".main")).map((v) => `key: ${v}`));
    await stepTo(page, "mvcc");
    await page.click('.phase[data-phase="store"]');
    await withOptions(page, async () => found.push(...(await violations(page, dark, ".transport")).map((v) => `options: ${v}`)));
    await page.keyboard.press("f");
    found.push(...(await violations(page, dark)).map((v) => `stage: ${v}`));
    await showTab(page, "detail");
    found.push(...(await violations(page, dark, ".dock")).map((v) => `fields: ${v}`));
    await page.locator(".inspector .seg button").last().click();
    await page.click('[data-do="timeline"]');
    found.push(...(await violations(page, dark)).map((v) => `${"bytes in the inspector"}: ${v}`));
    await page.locator("[data-view=keys]").click();
    await page.waitForSelector('.kr.on:has-text("dnsutils")');
    found.push(...(await violations(page, dark, ".main")).map((v) => `key tree: ${v}`));
    await page.fill(".prefix", "/registry/pods/default/");
    await page.locator(".kr[role=row]").first().click();
    await page.waitForSelector(".hist");
    found.push(...(await violations(page, dark)).map((v) => `keys: ${v}`));
    await page.locator("[data-view=raft]").click();
    found.push(...(await violations(page, dark)).map((v) => `raft: ${v}`));
    for (const view of ["bytes", "cache", "encryption", "storage", "sizing", "metrics"]) {
      await page.click(`[data-view=${view}]`);
      await page.waitForTimeout(300);
      found.push(...(await violations(page, dark, ".main, .dock, .timeline")).map((v) => `${view}: ${v}`));
      await page.keyboard.press("t");
      found.push(...(await violations(page, dark, ".main, .dock, .timeline")).map((v) => `${view} as a table: ${v}`));
      await page.keyboard.press("t");
    }
    for (const panel of ["lessons", "cluster"]) {
      await page.click(`[data-panel="${panel}"]`);
      if (panel === "lessons") await page.waitForSelector("[data-lesson]");
      found.push(...(await violations(page, dark, ".sheet")).map((v) => `panel ${panel}: ${v}`));
    }
    for (const panel of ["files", "help"]) {
      await menu(page, panel);
      found.push(...(await violations(page, dark, ".sheet")).map((v) => `panel ${panel}: ${v}`));
    }
    await page.click('[data-menu="open"]');
    found.push(...(await violations(page, dark, ".top")).map((v) => `menu: ${v}`));
    assert.deepEqual(found, []);
    assert.deepEqual(errors, []);
    await context.close();
  });
}

test("phone", async () => {
  const { page, context, errors } = await open({ width: 390, height: 844 });
  const found = [];
  found.push(...(await violations(page)).map((v) => `${"first visit"}: ${v}`));
  for (const view of ["sizing", "bytes", "keys"]) {
    await showView(page, view);
    found.push(...(await violations(page)).map((v) => `${view}: ${v}`));
  }
  for (const tab of ["terminal-1", "editor", "detail"]) {
    await showTab(page, tab);
    found.push(...(await violations(page)).map((v) => `${tab}: ${v}`));
  }
  assert.deepEqual(found, []);
  // Nothing is wider than the screen.
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  assert.deepEqual(errors, []);
  await context.close();
});

test("a window at a zoom of 200 %", async () => {
  // Japanese has the widest names.
  const { page, context, errors } = await open({ width: 720, height: 450, locale: "ja-JP" });
  const cut = () =>
    page.evaluate(() =>
      [...document.querySelectorAll(".top *, .transport-slot *")].filter((e) => e.offsetParent && e.getBoundingClientRect().right > innerWidth).map((e) => e.outerHTML.slice(0, 80)),
    );
  assert.deepEqual(await cut(), []);
  await page.locator("#primary").waitFor();
  await showTab(page, "editor");
  await page.locator(".cm").waitFor();
  assert.deepEqual(await violations(page), []);
  await showTab(page, "terminal-1");
  await page.locator('[data-term="1"]').waitFor();
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(errors, []);
  await context.close();
});
