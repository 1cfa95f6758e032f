// The editor: diagnostics, schema completion, and commands that open it.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { clock, close, enter, menu, open, soon, terminal, write } from "./browser.mjs";

after(close);

test("diagnostics appear at their line and fields are completed", async () => {
  const { page, context, errors } = await open();
  const line = page.locator(".cm-content .cm-line", { hasText: "namespace: default" });
  await line.click();
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await page.keyboard.type("annot");
  await page.waitForSelector(".cm-tooltip-autocomplete");
  await soon(async () => assert.match(await page.textContent(".cm-tooltip-autocomplete"), /annotations:/));
  await page.keyboard.press("Escape");
  await page.keyboard.type("s: x");
  // A diagnostic for the partial input "annots:" may appear first.
  await soon(async () => {
    assert.equal(await page.locator(".problems li").first().textContent({ timeout: 1000 }), 'Line 6: strict decoding error: unknown field "metadata.annots"');
    assert.equal(await page.locator(".cm-lintRange-error").first().textContent({ timeout: 1000 }), "  annots: x");
  });
  // Slow typing creates several undo steps.
  for (let i = 0; i < 20; i++) await page.keyboard.press("Control+z");
  await page.waitForFunction(() => !document.querySelector(".problems"));
  assert.deepEqual(errors, []);
  await context.close();
});

test("the editor shows what a command writes into its file", async () => {
  const { page, context, errors } = await open();
  await write(page, 1, "dnsutils.yaml", "kind: ConfigMap\nmetadata: {name: by-cat}");
  await page.locator(".cm-content", { hasText: "by-cat" }).waitFor();
  assert.deepEqual(errors, []);
  await context.close();
});

test("undo never restores another file's text", async () => {
  const { page, context, errors } = await open();
  const text = page.locator(".cm-content");
  await text.click();
  await page.keyboard.press("Control+End");
  await page.keyboard.type("# typed");
  await menu(page, "files");
  await page.locator(".sheet button", { hasText: "web.yaml" }).first().click();
  await soon(async () => assert.match(await text.textContent(), /kind: Deployment/));
  const shown = await text.textContent();
  await text.click();
  for (let i = 0; i < 5; i++) await page.keyboard.press("Control+z");
  assert.equal(await text.textContent(), shown);
  assert.deepEqual(errors, []);
  await context.close();
});

test("the simulation keeps running after invalid YAML and after a plain apply", async () => {
  const { page, context, errors } = await open();
  await terminal(page, 1, /\$$/);
  const runs = () => page.waitForSelector('.clock[data-do="pause"]');
  await page.locator(".cm-content").click();
  await page.keyboard.press("Control+a");
  await page.keyboard.type("kind: [");
  await page.keyboard.press("Control+Enter");
  await terminal(page, 1, /error[^]*\$$/);
  await runs();
  await menu(page, "files");
  await page.locator(".sheet button", { hasText: "color.yaml" }).first().click();
  await soon(async () => assert.match(await page.textContent(".cm-content"), /name: color/));
  await page.click('[data-do="apply"]');
  await terminal(page, 1, /configmap\/color created/);
  await runs();
  await soon(async () => assert.match(await page.textContent('[data-cell="now"]'), /request to create configmaps/));
  assert.deepEqual(errors, []);
  await context.close();
});

for (const [width, height] of [[1440, 900], [390, 844]]) {
  test(`vi opens the editor beside an open panel, ${width} px`, async () => {
    const { page, context, errors } = await open({ width, height, view: "bytes" });
    await page.locator("body").press("l");
    await page.waitForSelector("[data-lesson]");
    // On a phone the panel covers the dock.
    if (width < 720) await page.click('[data-do="close-panel"]');
    await enter(page, 1, "echo a: 1 > a.yaml; vi a.yaml; echo $? done");
    await page.locator(".cm").getByText("a: 1").click();
    await page.locator('[data-do="save"]').click();
    await page.locator('[data-term="1"]').waitFor();
    await terminal(page, 1, /0 done/);
    await soon(async () => assert.equal(await page.locator(".cm").isVisible(), false, "the previous tab is restored"));
    assert.deepEqual(errors, []);
    await context.close();
  });
}

test("a terminal handles a long line, input without key events, and endless output", async () => {
  const { page, context, errors } = await open();
  await terminal(page, 1, /\$/);
  await enter(page, 1, `echo ${"x".repeat(200_000)} | wc -c`);
  assert.equal((await terminal(page, 1, /200001/)).match(/echo/g).length, 1);
  await page.keyboard.type("echo Ab ");
  await page.keyboard.insertText("é");
  await page.keyboard.press("Enter");
  await terminal(page, 1, /\nAb é\n/);
  await enter(page, 1, "yes");
  await terminal(page, 1, /^y\n/);
  await page.keyboard.press("Control+c");
  await enter(page, 1, "cat /dev/zero > f; echo status $?; rm f");
  await terminal(page, 1, /status 153/);
  assert.deepEqual(errors, []);
  await context.close();
});
