// The learner's side of an assignment: first tries, the summary, saved results and errors.

import type { App } from "./support/app";
import { JOURNEY, expect, test } from "./support/fixtures";
import { CONTINUE, exit, expectStep, saveResult } from "./support/lessons";
import { pack } from "./support/teaching";

// These exercises share their ID with each other and with a built-in lesson.
const exercise = (key: string) => `format: 1
id: revisions
title: Put ${key}
world: {kube: false, members: 1}
steps:
- text: Put ${key}.
  predict: {question: Which?, options: [One, Two], right: 2, why: Because.}
  goals: [{text: It exists, cel: 'key("${key}") != null'}]
  hints: [Use etcdctl.]
- text: Read this.
`;

const download = async (app: App, action: string) => JSON.parse((await app.download(`[data-do="${action}"]`)).text);

async function answer(app: App, option: number) {
  await app.click(`.opt[data-option="${option}"]:enabled`);
  await app.expectVisible(".lesson .chosen");
}

test("an assignment keeps first tries and saves all results in one file", JOURNEY, async ({ open }) => {
  const app = await open({ path: pack(exercise("/a"), exercise("/b"), exercise("/c")) });
  await app.expectText('[data-do="assignment"]', "1 of 3");
  await answer(app, 1);
  await app.do("hint");
  await app.expectVisible(".lesson .hint");
  await app.run("etcdctl put /a 1");
  await app.expectVisible(CONTINUE);
  await app.do("again");
  await answer(app, 2);
  await app.run("etcdctl put /a 1");
  await app.click(CONTINUE);
  await expectStep(app, 2);
  await app.click(CONTINUE);
  await app.expectText(".lesson-summary", /Correct first answers\s+0 \/ 1\s+Hints used\s+1 \/ 1$/);
  await app.expectAccessible();

  await app.do("next");
  await app.expectText('[data-do="assignment"]', "2 of 3");
  await app.do("exit");
  await app.fill('[data-do="learner"]', "Ann");
  await app.press("Escape");
  await answer(app, 1);
  await expect(app.page).toHaveURL(/lesson=revisions/);
  await app.reload();
  await app.expectText('[data-do="assignment"]', "2 of 3");
  const { lessons } = JSON.parse((await saveResult(app)).text);
  await app.press("Escape");
  expect(lessons).toMatchObject([{ learner: "Ann" }, { learner: "Ann" }, { learner: "Ann" }]);
  expect([0, 1, 2].map((i) => lessons[i].claims[0].done)).toEqual([true, false, false]);
  const firstTries = [0, 1, 2].map((i) => lessons[i].first_tries[0]);
  expect(firstTries).toMatchObject([{ answer: 1, hints: 1 }, { answer: 1, hints: 0 }, undefined]);

  await app.do("assignment");
  await app.expectText('.assignment [data-cell="finished"]', /^1 of 3/);
  await app.expectText('.course [data-cell="finished"]', /^0 of/);
  expect(await app.text(".assignment")).not.toContain("min");
  await app.expectAccessible();
  await app.do("start-over");
  await app.do("start-over-confirm");
  await app.expectText('.assignment [data-cell="finished"]', /^0 of 3/);
  await expect(app.locator('[data-do="assignment-learner"]')).toHaveValue("");
  expect((await download(app, "progress")).lessons).toEqual([]);
});

test("a result from another version can still be saved", async ({ open }) => {
  const app = await open({ path: pack(exercise("/a")) });
  await answer(app, 2);
  // Saving asks for a name first.
  await app.do("exit");
  await app.do("result");
  await app.expectVisible('[data-do="learner"]:invalid:focus');
  await app.fill('[data-do="learner"]', "Ann");
  const result = await download(app, "result");
  result.replay_version = 0;
  Object.assign(result.claims[0], { goals: [true], done: true });
  await exit(app);
  await app.expectAbsent(".lesson");
  await app.upload('[data-do="progressed"]', "result.json", JSON.stringify(result));
  await app.expectVisible("[data-taken]");
  await app.click(".assignment [data-lesson]");
  await app.do("exit");
  await app.expectVisible('[data-cell="earlier-result"]');
  expect((await download(app, "result")).replay_version).toBe(0);
});

test("errors in a linked assignment are listed by line", async ({ open }) => {
  const app = await open({ path: pack(exercise("/a"), exercise("/b").replace("right: 2", "right: 7")) });
  await app.expectText(".notice .lines", /^line 18: steps\[0\]\.predict\.right/);
  await app.expectAbsent(".lesson");
});
