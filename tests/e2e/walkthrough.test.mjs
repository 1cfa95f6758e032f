// The main user journey, by mouse and by keyboard: apply a manifest, step through the stages and back, find a field's bytes, enable
// encryption, find the field in the ciphertext, and reload.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { violations } from "./axe.mjs";
import { PATH, at, byStage, close, enter, hot, open, showView, soon, stepTo, terminal } from "./browser.mjs";

after(close);

const IMAGE = "registry.k8s.io/e2e-test-images/agnhost:2.39";
const clean = async (page, where) => assert.deepEqual(await violations(page), [], where);

// Checks that the stored Pod has key1's prefix and that the API server can read it.
async function everythingThere(page) {
  await enter(page, 1, "etcdctl get /registry/pods/default/dnsutils --print-value-only | head -c 23; echo; kubectl get pod dnsutils -o jsonpath='{.spec.containers[0].image}'; cat note.txt");
  const shown = await terminal(page, 1, /agnhost:2\.39.*kept/s);
  assert.match(shown, /k8s:enc:aescbc:v1:key1:/);
}

test("by mouse", async () => {
  const { page, context, errors } = await open({ motion: "no-preference", offline: true });
  await page.waitForFunction(() => document.querySelectorAll(".tbl tr").length > 3);
  const next = () => page.click("#primary");
  await byStage(page);
  await next();
  await at(page, "kubectl");

  // Step forward through the stages, then back.
  for (const stage of PATH.slice(1, 14)) await stepTo(page, stage, next);
  for (const stage of PATH.slice(8, 13).reverse()) {
    await page.click('.transport [data-do="back"]');
    await at(page, stage);
  }
  await soon(async () => assert.match(await page.textContent('[data-cell="now"] b'), /Looking back/));
  await clean(page, "looking back");
  await page.keyboard.press("End");
  await at(page, "transformer");

  // Hovering over a field highlights exactly its bytes.
  await page.click(".phase[data-phase=encode]");
  await page.waitForSelector(".payload[data-stage=codec] .hexbox");
  const image = page.locator(".cm-content [data-h]", { hasText: "agnhost" }).first();
  await image.hover();
  await page.waitForFunction(() => document.querySelector(".foot .mono")?.textContent === "spec.containers[0].image");
  await image.click();
  await soon(async () => assert.equal((await hot(page, "After")).text, IMAGE));
  await clean(page, "a field pinned");
  await page.keyboard.press("Escape");

  // Run to completion.
  await page.keyboard.press("Escape");
  await page.locator('.transport [data-do="run"]').click();
  await terminal(page, 1, /pod\/dnsutils created/);

  // Encryption on; the next write is ciphertext, and the field is found in it: whole blocks of 16 bytes.
  await showView(page, "encryption");
  await page.click('[data-do="encryption-on"]');
  await page.waitForSelector('.conf:has-text("aescbc")');
  await showView(page, "overview");
  await page.locator('.transport [data-do="pause"]').click();
  await enter(page, 2, "kubectl label pod dnsutils tier=debug");
  await page.waitForFunction(() => /Follow the command/.test(document.querySelector("#primary").textContent));
  await next();
  await at(page, "kubectl");
  await stepTo(page, "transformer", next);
  await page.waitForFunction(() => /encrypts [\d,]+ bytes to [\d,]+ with aescbc and key1$/.test(document.querySelector(".payload .result")?.textContent));
  await image.click();
  await soon(async () => {
    assert.equal((await hot(page, "Before")).text, IMAGE);
    const encrypted = await hot(page, "After");
    assert.equal(encrypted.count % 16, 0);
    assert.ok(encrypted.count >= IMAGE.length && !encrypted.text.includes("agnhost"));
  });
  await clean(page, "ciphertext");
  await page.keyboard.press("Escape");
  await page.locator('.transport [data-do="run"]').click();
  await terminal(page, 2, /pod\/dnsutils labeled/);

  // Disks, files, configuration and the editor's text survive a reload.
  await enter(page, 1, "echo kept > note.txt");
  await page.locator(".cm-content").click();
  await page.keyboard.press("Control+End");
  await page.keyboard.type("# mine");
  await everythingThere(page);
  const revision = Number(await page.evaluate(() => document.querySelector(".app").dataset.revision));
  await page.waitForFunction((r) => Number(document.querySelector(".app").dataset.saved) >= r, revision);
  await page.waitForTimeout(3000); // files are saved a second later
  await page.reload();
  await page.waitForSelector('.app[data-ready="true"]');
  await terminal(page, 1, /\$$/);
  await everythingThere(page);
  await page.waitForFunction(() => /# mine/.test(document.querySelector(".cm-content")?.textContent ?? ""));
  assert.deepEqual(errors, []);
  await context.close();
});

test("by keyboard", async () => {
  const { page, context, errors } = await open();
  const press = (key) => page.keyboard.press(key);
  // Tab (or an arrow) until the focus is on an element that matches.
  const until = async (selector, key = "Tab") => {
    for (let i = 0; i < 60; i++) {
      if (await page.evaluate((s) => document.activeElement?.matches(s), selector)) return;
      await press(key);
    }
    throw new Error(`${key} never reaches ${selector}`);
  };
  await page.waitForFunction(() => document.querySelectorAll(".tbl tr").length > 3);
  await until('[data-do="options"]');
  await press("Enter");
  await press("Tab");
  await press("ArrowRight");
  await press("Escape");
  await press("Control+Enter");
  await at(page, "kubectl");
  for (const stage of PATH.slice(1, 14)) await stepTo(page, stage, () => press("ArrowRight"));
  await press("ArrowLeft");
  await at(page, "codec");
  // The page shows a step before the cluster has moved to it, so wait for both.
  await page.waitForSelector(".app.past");
  await press("End");
  await page.waitForSelector(".app:not(.past)");
  await at(page, "transformer");
  await press("ArrowLeft");
  await at(page, "codec");
  await page.waitForSelector(".app.past");

  // F selects the image field: the footer names it and its bytes are highlighted.
  const field = () => page.evaluate(() => document.querySelector(".foot .mono")?.textContent);
  for (let i = 0; i < 60 && (await field()) !== "spec.containers[0].image"; i++) {
    const before = await field();
    await press("f");
    await soon(async () => assert.notEqual(await field(), before));
  }
  await soon(async () => assert.equal((await hot(page, "After")).text, IMAGE));
  await press("Escape");

  // The same bytes with the byte cursor: a grid is one tab stop, arrows move in it, Enter pins.
  await until(".payload .hexbox", "Shift+Tab");
  await press("ArrowRight");
  for (let i = 0; i < 12; i++) await press("ArrowRight");
  await soon(async () => assert.ok(await page.evaluate(() => document.activeElement.getAttribute("aria-activedescendant"))));
  await press("Escape");

  // Return to the present and resume, then enable encryption from the configuration panel.
  await press("F6");
  await until(".transport button", "F6");
  await press("End");
  await at(page, "transformer");
  await until('.transport [data-do="run"]');
  await press("Enter");
  await terminal(page, 1, /pod\/dnsutils created/);
  await press("6");
  await page.waitForSelector('[data-do="encryption-on"]');
  await until('[data-tab="detail"]', "F6");
  await until('[data-do="encryption-on"]');
  await press("Enter");
  await page.waitForSelector('.conf:has-text("aescbc")');
  await press("1");

  // Follow a command typed while paused to the ciphertext.
  await until(".transport button", "F6");
  await until('.transport [data-do="pause"]');
  await press("Enter");
  await press("`");
  await page.keyboard.type("kubectl label pod dnsutils tier=debug\n");
  await page.waitForFunction(() => /Follow the command/.test(document.querySelector("#primary").textContent));
  await press("Control+Enter");
  await at(page, "kubectl");
  await press("F6");
  await stepTo(page, "transformer", () => press("ArrowRight"));
  await press("f");
  await soon(async () => {
    const { count } = await hot(page, "After");
    assert.ok(count > 0 && count % 16 === 0, String(count));
  });
  await press("?");
  await page.waitForSelector(".keys");
  assert.deepEqual(errors, []);
  await context.close();
});

test("the second visit works offline", async () => {
  const { page, context } = await open({ offline: true });
  await page.evaluate(() => navigator.serviceWorker.ready);
  await context.setOffline(true);
  await page.reload();
  await page.waitForSelector('.app[data-ready="true"]');
  await terminal(page, 1, /\$$/);
  await context.close();
});
