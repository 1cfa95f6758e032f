// Several tabs of one browser: which of them saves the cluster, and drafts that more than one edits.

import type { App } from "./support/app";
import { expect, test } from "./support/fixtures";
import { SMALL_EXERCISE, openEditor, writeYaml } from "./support/teaching";

const ASKS = "Your cluster is open in another tab";
const keys = (app: App) => app.run("etcdctl get /tab --prefix --keys-only | xargs");
const choose = (app: App, label: string) => app.click(app.locator(".notice button", label));

/** Waits for the effect of another tab's signal, of which `settled` knows nothing until it has arrived. */
async function expectOwner(app: App, isOwner: boolean) {
  await app.act(app.locator(isOwner ? ".app[data-saved]" : ".app:not([data-saved])").waitFor());
}

for (const singleFile of [false, true]) {
  test(`a second tab takes over, and hands back when it closes${singleFile ? ", from a file" : ""}`, async ({
    open,
  }) => {
    const first = await open({ singleFile });
    await first.run("etcdctl put /tab1 a");
    const second = await open({ singleFile, context: first.page.context() });
    await second.expectText(".notice", ASKS);
    await second.expectAccessible();
    await first.run("etcdctl put /tab2 a");
    await choose(second, "Take over");
    await second.expectAbsent(".notice");
    await second.run("etcdctl put /tab3 a");
    await second.click(".cm-content");
    await second.type("# unsaved");
    await expectOwner(first, false);
    await first.expectText(".notice", ASKS);

    await second.page.close({ runBeforeUnload: true });
    await expectOwner(first, true);
    await first.expectAbsent(".notice");
    expect(await keys(first)).toBe("/tab1 /tab2 /tab3");
    await first.expectText(".cm-content", "# unsaved");
  });
}

test("a second tab continues on a copy, and a reload of the first does not ask", async ({ app, open }) => {
  await app.run("etcdctl put /tab1 a");
  const second = await open({ context: app.page.context() });
  await choose(second, "Continue on a copy");
  await second.run("etcdctl put /tab2 a");
  await second.expectAbsent(".notice");
  await app.reload();
  await app.expectAbsent(".notice");
  expect(await keys(app)).toBe("/tab1");

  await app.page.close({ runBeforeUnload: true });
  await choose(second, "Keep this copy");
  await second.reload();
  await second.expectAbsent(".notice");
  expect(await keys(second)).toBe("/tab1 /tab2");
});

test("a draft follows its edits in another tab", async ({ app, open }) => {
  await openEditor(app);
  const second = await open({ context: app.page.context() });
  await openEditor(second);
  await writeYaml(app, `# first\n${SMALL_EXERCISE}`);
  await second.act(second.locator(".exercise-yaml", "# first").waitFor());
  await second.fill('[data-field="title"]', "Second");
  await app.reload();
  await app.expectText(".exercise-yaml", /# first.*title: Second/s);
});
