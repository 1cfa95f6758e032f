// Saving, resuming, exporting and merging lesson progress.

import type { App } from "./support/app";
import { JOURNEY, LAPTOP, expect, test } from "./support/fixtures";
import { CONTINUE, Learner, expectStep } from "./support/lessons";

const REVISIONS = '[data-lesson="revisions"]';

async function completeFirstStep(app: App) {
  await app.click('.lesson .opt[data-option="2"]');
  await app.run("for key in piyo piyo2 piyo3 piyo; do etcdctl put /test/$key $((n += 1)); done");
}

test("a lesson resumes in the same and in another browser", JOURNEY, async ({ app, open }) => {
  await new Learner(app, "revisions").begin();
  await completeFirstStep(app);
  await app.click(CONTINUE);
  await expectStep(app, 2);
  await app.do("leave");
  await app.expectText(REVISIONS, /resume at step 2 of \d/);
  const { text } = await app.download('[data-do="progress"]');

  const other = await open();
  const importProgress = (contents: string) => other.upload('[data-do="progressed"]', "lessons.json", contents);
  await other.press("l", "body");
  await importProgress(text.slice(0, text.length >> 1));
  await other.expectText(".notice", "not a lesson progress file that this version can read");
  await importProgress(text);
  await other.expectVisible('[data-taken="1"]');
  await other.expectText(REVISIONS, /resume at step 2 of \d/);

  // Importing older progress changes nothing.
  const older = JSON.parse(text);
  for (const claim of older.lessons[0].claims) claim.done = false;
  await importProgress(JSON.stringify(older));
  await other.expectText(REVISIONS, /resume at step 2 of \d/);

  // The cluster's state is restored.
  await other.click(REVISIONS);
  await expectStep(other, 2);
  expect(await other.run("etcdctl get /test/piyo --print-value-only")).toBe("4");
});

test("an answer given while controllers run survives leaving and resuming", async ({ app }) => {
  const option = '.lesson .opt[data-option="2"]';
  await new Learner(app, "conflict").begin();
  await app.run("kubectl apply -f cm.yaml && kubectl get cm cm -o yaml | tee a.yaml > b.yaml");
  await app.click(CONTINUE);
  await app.click(option);
  await app.expectVisible(`${option}[aria-pressed="true"]`);
  await app.do("leave");
  await app.click('[data-lesson="conflict"]');
  await app.expectVisible(`${option}[aria-pressed="true"]`);
  await expectStep(app, 2);
});

test("a reload stays at a completed step until the learner continues", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=revisions" });
  await completeFirstStep(app);
  await app.expectVisible(CONTINUE);
  await app.reload();
  await expectStep(app, 1);
  await app.click(CONTINUE);
  await expectStep(app, 2);
});
