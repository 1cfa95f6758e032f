// Plays a sample of the lessons in the page, in every language; the native tests play them all. Each listed wrong
// answer is tried in one of the languages, refused and undone.

import { JOURNEY, LAPTOP, expect, test } from "./support/fixtures";
import { CONTINUE, Learner, expectStep } from "./support/lessons";

const LANGUAGES = ["en", "ko", "ja"];

for (const id of ["apply", "revisions", "cache", "encryption", "leader", "one-server-fails"]) {
  const byKeyboard = id === "apply" || id === "revisions";
  for (const [turn, language] of LANGUAGES.entries()) {
    const tier = id === "revisions" && language === "en" ? JOURNEY : {};
    test(`lesson ${id}${byKeyboard ? " by keyboard" : ""}, ${language}`, tier, async ({ app }) => {
      await app.select("select.lang", language);
      const learner = new Learner(app, id, byKeyboard);
      const { solution, refused } = learner.lesson;
      const wrongAnswers = (step: number) => refused.filter((wrong, n) => wrong.step === step && n % 3 === turn);
      await learner.begin();
      await learner.solve(1);
      for (let step = 2; step <= solution.length; step++) {
        for (const wrong of wrongAnswers(step)) {
          await learner.fail(wrong);
          await learner.undo();
        }
        await learner.solve(step);
      }
      await expect(app.locator(".lesson .done")).toHaveCount(1);
      await learner.leave();

      // The first step has no earlier state to return to, but a finished lesson restarts.
      for (const wrong of wrongAnswers(1)) {
        await learner.begin();
        await learner.fail(wrong);
        await learner.leave();
      }
    });
  }
}

test("a step without goals opens its stage and continues with one click", JOURNEY, async ({ open }) => {
  const app = await open({ path: "#lesson=apply" });
  await new Learner(app, "apply").solve(1);
  await expectStep(app, 2);
  await app.expectVisible('.payload-body[data-stage="http"]');
  await app.click(CONTINUE);
  await expectStep(app, 3);
});

test("a step that names a write's phase opens its summary, whatever has been read since", async ({ open }) => {
  const app = await open({ ...LAPTOP, path: "#lesson=bytes" });
  await new Learner(app, "bytes").solve(1);
  await expect(app.locator(".key-parts .part")).toHaveText(["/registry", "pods", "default", "dnsutils"]);
  await expect(app.element(".key-parts .part")).toBeInViewport();
});

test("Run it fills in the placeholders of the offered command", async ({ open }) => {
  const app = await open({ path: "#lesson=compaction" });
  await new Learner(app, "compaction").solve(1);
  await app.click('.lesson .opt[data-option="1"]');
  expect(await app.text(".lesson .command .cmd")).not.toContain("{revision}");
  await app.do("type");
  expect(await app.finish()).toMatch(/^compacted revision \d+$/);
  await app.advanceTo(CONTINUE);
});
