// Every view, in both themes on desktop and phone, has no axe violations and makes no cross-origin requests.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { violations } from "./axe.mjs";
import { close, open } from "./browser.mjs";

after(close);

// The two themes share their markup.
for (const dark of [false, true]) {
  test(`desktop, ${dark ? "dark" : "light"}`, async () => {
    const { page, context, errors } = await open({ dark });
    const found = [];
    await page.waitForSelector(".kr, .tbl td");
    found.push(...(await violations(page, dark)).map((v) => `${"first visit"}: ${v}`));
    await page.click("#primary");
    await page.waitForSelector(".st.cur");
    // Step through an etcd write up to its revision.
    for (let i = 0; i < 40 && (await page.locator('.st.cur[data-stage="mvcc"]').count()) === 0; i++) {
      const before = await page.getAttribute(".app", "data-event");
      await page.click("#primary");
      await page.waitForFunction((e) => document.querySelector(".app").dataset.event !== e, before);
      await page.waitForFunction(() => !document.querySelector("#primary").disabled);
    }
    await page.keyboard.press("f");
    found.push(...(await violations(page, dark)).map((v) => `${"pipeline at a stage"}: ${v}`));
    await page.locator(".lowerhead .seg button").nth(1).click();
    found.push(...(await violations(page, dark)).map((v) => `${"bytes in the inspector"}: ${v}`));
    await page.locator("[data-view=keyspace]").click();
    await page.fill(".prefix", "/registry/pods/default/");
    await page.locator(".kr[role=row]").first().click();
    await page.waitForSelector(".hist");
    found.push(...(await violations(page, dark)).map((v) => `${"keyspace"}: ${v}`));
    await page.locator("[data-view=consensus]").click();
    found.push(...(await violations(page, dark)).map((v) => `${"consensus"}: ${v}`));
    for (const view of ["system", "bytes", "cache", "encryption", "metrics"]) {
      await page.click(`[data-view=${view}]`);
      await page.waitForTimeout(300);
      found.push(...(await violations(page, dark, "#region-stage")).map((v) => `${view}: ${v}`));
      await page.keyboard.press("t");
      found.push(...(await violations(page, dark, "#region-stage")).map((v) => `${view} as a table: ${v}`));
      await page.keyboard.press("t");
    }
    for (const panel of ["lesson", "files", "configuration", "world"]) {
      await page.click(`.rail [data-panel="${panel}"]`);
      if (panel === "lesson") await page.waitForSelector("[data-lesson]");
      found.push(...(await violations(page, dark, ".side")).map((v) => `panel ${panel}: ${v}`));
    }
    await page.keyboard.press("?");
    found.push(...(await violations(page, dark, ".side")).map((v) => `help: ${v}`));
    assert.deepEqual(found, []);
    assert.deepEqual(errors, []);
    await context.close();
  });
}

test("phone", async () => {
  const { page, context, errors } = await open({ width: 390, height: 844 });
  const found = [];
  found.push(...(await violations(page)).map((v) => `${"first visit"}: ${v}`));
  for (const i of [1, 2, 3, 4]) {
    await page.locator(".tabs button").nth(i).click();
    found.push(...(await violations(page)).map((v) => `${`tab ${i}`}: ${v}`));
  }
  assert.deepEqual(found, []);
  // Nothing is wider than the screen.
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  assert.deepEqual(errors, []);
  await context.close();
});

test("a window at a zoom of 200 %", async () => {
  // Japanese has the widest names.
  const { page, context, errors } = await open({ width: 720, height: 450, locale: "ja-JP", view: "" });
  const cut = () =>
    page.evaluate(() =>
      [...document.querySelectorAll(".top *, .now *")].filter((e) => e.offsetParent && e.getBoundingClientRect().right > innerWidth).map((e) => e.outerHTML.slice(0, 80)),
    );
  assert.deepEqual(await cut(), []);
  await page.locator("#primary").waitFor();
  await page.click('[data-do="inspector"]');
  await page.locator(".cm").waitFor();
  assert.deepEqual(await violations(page), []);
  await page.click('[data-do="terminals"]');
  await page.locator('[data-term="1"]').waitFor();
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(errors, []);
  await context.close();
});
