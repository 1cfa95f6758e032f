// Several tabs of one browser: drafts that more than one edits.

import { test } from "./support/fixtures";
import { SMALL_EXERCISE, openEditor, writeYaml } from "./support/teaching";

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
