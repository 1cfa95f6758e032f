// The editor: diagnostics, schema completion, and commands that open it.

import { JOURNEY, PHONE, expect, test } from "./support/fixtures";
import { expectRequest } from "./support/stepping";

test("diagnostics appear at their line and fields are completed", JOURNEY, async ({ app }) => {
  await app.click(app.locator(".cm-content .cm-line", "namespace: default"));
  await app.press("End");
  await app.type("\nannot");
  await app.expectText(".cm-tooltip-autocomplete", "annotations:");
  await app.press("Escape");
  await app.type("s: x");
  expect(await app.text(".problems li")).toBe('Line 6: strict decoding error: unknown field "metadata.annots"');
  expect(await app.element(".cm-lintRange-error").textContent()).toBe("  annots: x");
  // Each of the 10 keystrokes can be an undo step of its own.
  for (let i = 0; i < 10; i++) await app.press("Control+z");
  await app.expectAbsent(".problems");
});

test("the editor shows what a command writes into its file", async ({ app }) => {
  await app.writeFile("dnsutils.yaml", "kind: ConfigMap\nmetadata: {name: by-cat}");
  await app.expectText(".cm-content", "by-cat");
});

test("undo never restores another file's text", async ({ app }) => {
  await app.click(".cm-content");
  await app.press("Control+End");
  await app.type("# typed");
  await app.openFile("web.yaml");
  const shown = await app.text(".cm-content");
  expect(shown).toContain("kind: Deployment");
  await app.click(".cm-content");
  for (let i = 0; i < 5; i++) await app.press("Control+z");
  expect(await app.text(".cm-content")).toBe(shown);
});

test("the simulation keeps running after invalid YAML and after a plain apply", async ({ app }) => {
  await app.click(".cm-content");
  await app.press("Control+a");
  await app.type("kind: [");
  await app.press("Control+Enter");
  expect(await app.finish()).toContain("error");
  await app.expectAbsent(".app.paused");
  await app.openFile("color.yaml");
  await app.expectText(".cm-content", "name: color");
  await app.do("apply");
  expect(await app.finish()).toBe("configmap/color created");
  await app.expectAbsent(".app.paused");
  await expectRequest(app, /POST configmaps/);
});

for (const size of [{ width: 1440 }, PHONE]) {
  test(`vi opens the editor beside an open panel, ${size.width} px`, async ({ open }) => {
    const app = await open({ ...size, view: "raft" });
    await app.menu("glossary");
    await app.expectVisible(".sheet");
    // On a phone the panel covers the dock.
    if (size === PHONE) await app.do("close-panel");
    await app.enter("echo a: 1 > a.yaml; vi a.yaml; echo $? done");
    await app.click(app.locator(".code-editor").getByText("a: 1"));
    await app.do("save");
    expect(await app.finish()).toContain("0 done");
    await app.expectVisible('[data-term="1"]');
    await app.expectAbsent(".bar.asked");
  });
}

test("Enter after a key without a value indents the next line", async ({ app }) => {
  await app.press("Control+a", ".cm-content");
  await app.type("spec:\nports:\n- tls:\na: 1\nb: 2");
  const lines = ["spec:", "  ports:", "    - tls:", "        a: 1", "        b: 2"];
  expect(await app.locator(".cm-line").allTextContents()).toEqual(lines);
});
