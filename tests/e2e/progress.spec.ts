// Saving, resuming, exporting and merging lesson progress.

import { readFileSync } from "node:fs";
import { JOURNEY, LAPTOP, expect, test } from "./support/fixtures";
import { CONTINUE, Learner, expectStep } from "./support/lessons";

const TOUR = '[data-lesson="tour"]';

test("a lesson resumes in the same and in another browser", JOURNEY, async ({ app, open }) => {
  const learner = new Learner(app, "tour");
  await learner.begin();
  await learner.solve(1);
  await expectStep(app, 2);
  await learner.leave();
  await app.expectText(TOUR, /resume at step 2 of \d/);
  const { text } = await app.download('[data-do="progress"]');

  const other = await open();
  const importProgress = (contents: string) => other.upload('[data-do="progressed"]', "lessons.json", contents);
  await other.press("l", "body");
  await importProgress(text.slice(0, text.length >> 1));
  await other.expectText(".notice", "not a lesson progress file that this version can read");
  await importProgress(text);
  await other.expectVisible('[data-taken="1"]');
  await other.expectText(TOUR, /resume at step 2 of \d/);

  // Importing older progress changes nothing.
  const older = JSON.parse(text);
  for (const claim of older.lessons[0].claims) claim.done = false;
  await importProgress(JSON.stringify(older));
  await other.expectText(TOUR, /resume at step 2 of \d/);

  // The cluster's state is restored.
  await other.click(TOUR);
  await expectStep(other, 2);
  expect(await other.run("kubectl get configmap shop -o name")).toBe("configmap/shop");
});

test("an answer given while controllers run survives leaving and resuming", async ({ app }) => {
  const learner = new Learner(app, "tour");
  await learner.begin();
  for (const step of [1, 2, 3]) await learner.solve(step);
  await app.click('.lesson .option[data-option="1"]');
  await learner.leave();
  await app.click(TOUR);
  await app.expectText(".lesson .chosen", "One");
  await expectStep(app, 4);
});

test("a reload stays at a completed step until the learner continues", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=tour" });
  await app.do("apply");
  await app.advanceTo(CONTINUE);
  await app.reload();
  await expectStep(app, 1);
  await app.expectVisible(".evidence");
  await app.click(CONTINUE);
  await expectStep(app, 2);
});

test("essentials that were finished in another version stay so, and Learn suggests what to do next", async ({
  open,
}) => {
  const progress = JSON.parse(readFileSync("crates/app/lesson/tests/published/0.3.0/progress.json", "utf8"));
  const [lesson, challenge] = progress.lessons;
  const as = (result: typeof lesson, id: string) => ({ ...result, lesson: { ...result.lesson, id } });
  const essentials = ["apply", "revisions", "deployment", "encryption", "leader", "cache"];
  const lessons = [
    as(lesson, "tour"),
    ...essentials.flatMap((id) => [as(lesson, id), as(challenge, `${id}-challenge`)]),
  ];
  const app = await open({ ...LAPTOP, path: "#learn" });
  await app.upload('[data-do="progressed"]', "lessons.json", JSON.stringify({ ...progress, lessons }));
  await app.expectText(".suggestion >> nth=0", "Registry keys");
  await app.expectText(".suggestion >> nth=1", "Every write is slow");
  await app.expectAccessible();
  await app.do("next-lesson");
  await expect(app.page).toHaveURL(/lesson=registry-keys/);
});

test("a link to a former lesson opens its successor", async ({ open }) => {
  const app = await open({ path: "#lesson=stale-read" });
  await app.expectText(".lesson h2", "Linearizable reads");
});
