// The learner's side of an assignment: first tries, the recap, saved results and errors.

import type { App } from "./support/app";
import { JOURNEY, expect, test } from "./support/fixtures";
import { CONTINUE, exit, expectStep, saveResult } from "./support/lessons";
import { enterName, pack } from "./support/teaching";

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
recap: {points: [A put creates a key.]}
`;

const download = async (app: App, action: string) => JSON.parse((await app.download(`[data-do="${action}"]`)).text);

async function answer(app: App, option: number) {
  await app.click(`.option[data-option="${option}"]:enabled`);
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
  await app.expectText(".lesson .recap", "A put creates a key.");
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
  expect(lessons).toMatchObject([{ earlier: [{ claims: [{ answer: 1, hints: 1 }, {}] }] }, { earlier: [] }, {}]);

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
  await app.expectText(".notice .lines", /^line 19: steps\[0\]\.predict\.right/);
  await app.expectAbsent(".lesson");
});

test("a second assignment leaves the first in the list, also after a reload", async ({ open }) => {
  const app = await open({ path: pack(exercise("/a")) });
  await answer(app, 2);
  await app.goto(pack(exercise("/b")));
  await app.reload();
  await app.do("learn");
  await expect(app.locator(".assignment [data-lesson] b")).toHaveText(["Put /b", "Put /a"]);
  await app.click(app.locator(".assignment [data-lesson]", "Put /a"));
  await app.expectText(".lesson .chosen", "Two");
});

test("an exercise with a variable asks for the name first, and restarts when it changes", async ({ open }) => {
  const text = exercise("/<<key>>").replace(/title.*/, "title: Put\nvariables: [{name: key, default: demo}]");
  const app = await open({ path: pack(text) });
  const key = async () => (await app.text(".lesson-body")).match(/\/demo-\w{5}/)![0];
  await app.expectAbsent(".lesson");
  await app.expectAccessible();
  await app.press("Escape");
  await app.do("learn");
  await app.click(".assignment [data-lesson]");
  await enterName(app, "Ann");
  const first = await key();
  await answer(app, 2);
  await app.reload();
  await app.expectVisible(".lesson .chosen");
  expect(await key()).toBe(first);
  await app.do("exit");
  await app.do("rename");
  await enterName(app, "Bo");
  await app.expectAbsent(".lesson .chosen");
  expect(await key()).not.toBe(first);
  expect((await saveResult(app)).name).toBe("revisions-Bo.json");
});

test("only an assignment requests persistent storage, and starts although that fails", async ({ newTab }) => {
  const app = await newTab();
  await app.page.addInitScript(() => {
    if (!navigator.storage) return;
    navigator.storage.persist = async () => {
      document.body.dataset.requested = "";
      throw new TypeError("storage is disabled");
    };
  });
  await app.goto("#lesson=tour");
  await app.expectAbsent("[data-requested]");
  await app.goto(pack(exercise("/a")));
  await app.expectVisible("[data-requested] .lesson");
  await app.page.addInitScript("delete Navigator.prototype.storage");
  await app.goto(pack(exercise("/b")));
  await app.expectText(".lesson", "Put /b");
});
