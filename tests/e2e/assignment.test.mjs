// The learner's side of an assignment: first tries, the summary, saved results and errors.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { deflateRawSync } from "node:zlib";
import { violations } from "./axe.mjs";
import { close, enter, open, soon, terminal } from "./browser.mjs";

after(close);

// These exercises share their ID with each other and with a built-in lesson.
const exercise = (key) => `format: 1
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
const link = (...exercises) => `#pack=${deflateRawSync(exercises.join("---\n")).toString("base64url")}`;
const text = (page, selector, pattern) => soon(async () => assert.match(await page.innerText(selector), pattern));

async function download(page, selector) {
  const [file] = await Promise.all([page.waitForEvent("download"), page.click(selector)]);
  return JSON.parse(await readFile(await file.path()));
}

async function answer(page, option) {
  await page.click(`.opt[data-option="${option}"]:enabled`);
  await page.waitForSelector(`.opt.on[data-option="${option}"]`);
}

test("an assignment keeps first tries and saves all results in one file", async () => {
  const { page, context, errors } = await open({ path: link(exercise("/a"), exercise("/b"), exercise("/c")) });
  await text(page, '[data-do="assignment"]', /1 of 3/);
  await terminal(page, 1, /\$/);
  await answer(page, 1);
  await page.click('[data-do="hint"]');
  await page.waitForSelector(".hints li");
  await enter(page, 1, "etcdctl put /a 1");
  await page.waitForSelector('[data-do="on"]:enabled');
  await page.click('[data-do="again"]');
  await answer(page, 2);
  await enter(page, 1, "etcdctl put /a 1");
  await page.click('[data-do="on"]:enabled');
  await page.waitForSelector('.lesson-progress[aria-valuenow="2"]');
  await page.click('[data-do="on"]:enabled');
  await text(page, ".lesson-summary", /Goals met\s+1 \/ 1\s+Correct first answers\s+0 \/ 1\s+Hints used\s+1 \/ 1$/);
  assert.deepEqual(await violations(page), []);

  await page.click('[data-do="next"]');
  await text(page, '[data-do="assignment"]', /2 of 3/);
  await page.fill('[data-do="learner"]', "Ann");
  await answer(page, 1);
  await soon(() => assert.match(page.url(), /lesson=revisions/));
  await page.reload();
  await text(page, '[data-do="assignment"]', /2 of 3/);
  const { lessons } = await download(page, '[data-do="result"]');
  assert.deepEqual(
    lessons.map((r) => [r.learner, r.claims[0].done, r.first_tries[0]?.answer, r.first_tries[0]?.hints]),
    [["Ann", true, 1, 1], ["Ann", false, 1, 0], ["Ann", false, undefined, undefined]],
  );

  await page.click('[data-do="assignment"]');
  await text(page, '.assignment [data-cell="finished"]', /^1 of 3/);
  await text(page, '.course [data-cell="finished"]', /^0 of/);
  assert.doesNotMatch(await page.innerText(".assignment"), /min/);
  assert.deepEqual(await violations(page), []);
  await page.click('[data-do="start-over"]');
  await page.click('[data-do="start-over-confirm"]');
  await text(page, '.assignment [data-cell="finished"]', /^0 of 3/);
  assert.equal(await page.inputValue('[data-do="assignment-learner"]'), "");
  assert.deepEqual((await download(page, '[data-do="progress"]')).lessons, []);
  assert.deepEqual(errors, []);
  await context.close();
});

test("a result from another build can still be saved", async () => {
  const { page, context, errors } = await open({ path: link(exercise("/a")) });
  await answer(page, 2);
  // Saving asks for a name first.
  await page.click('[data-do="result"]');
  await page.waitForSelector('[data-do="learner"]:invalid:focus');
  await page.fill('[data-do="learner"]', "Ann");
  const result = await download(page, '[data-do="result"]');
  result.replay_version = 0;
  Object.assign(result.claims[0], { goals: [true], done: true });
  await page.click('[data-do="leave"]');
  await page.waitForSelector(".lesson", { state: "detached" });
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.click('[data-do="progressed"]')]);
  await chooser.setFiles({ name: "result.json", mimeType: "application/json", buffer: Buffer.from(JSON.stringify(result)) });
  await page.waitForSelector("[data-taken]");
  await page.click(".assignment [data-lesson]");
  await page.waitForSelector('[data-cell="earlier-result"]');
  assert.equal((await download(page, '[data-do="result"]')).replay_version, 0);
  assert.deepEqual(errors, []);
  await context.close();
});

test("errors in a linked assignment are listed by line", async () => {
  const { page, context } = await open({ path: link(exercise("/a"), exercise("/b").replace("right: 2", "right: 7")) });
  await text(page, ".notice .lines", /^line 18: steps\[0\]\.predict\.right/);
  assert.equal(await page.locator(".lesson").count(), 0);
  await context.close();
});
