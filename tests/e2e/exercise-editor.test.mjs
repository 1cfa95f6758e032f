// Writes, records, checks and hands out exercises in the editor.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { inflateRawSync } from "node:zlib";
import { parse, parseAllDocuments } from "yaml";
import { violations } from "./axe.mjs";
import { PAGE, close, enter, launch, open, showView, soon, terminal } from "./browser.mjs";
import { SMALL_EXERCISE, openEditor, validated, writeAndHandOut, writeYaml } from "./teach.mjs";

before(launch);
after(close);

const SLOW = { timeout: 90_000 };
const press = (page, action) => page.click(`[data-do="${action}"]`, SLOW);
const field = (page, path) => page.locator(`[data-field="${path}"]`);
const unpack = (link) => parseAllDocuments(inflateRawSync(Buffer.from(link.split("#pack=")[1], "base64url")).toString()).map((doc) => doc.toJS());

async function download(page, action) {
  const [file] = await Promise.all([page.waitForEvent("download"), press(page, action)]);
  return readFile(await file.path(), "utf8");
}

// Runs a command, and waits for its output and the next prompt.
async function run(page, command, output) {
  await terminal(page, 1, /\$\s*$/);
  await enter(page, 1, command);
  await terminal(page, 1, new RegExp(`${output}[^]*\\$\\s*$`));
}

async function record(page, action, command, output) {
  await press(page, action);
  await page.waitForSelector("[data-recording]", SLOW);
  await run(page, command, output);
  await press(page, "stop-recording");
}

async function check(page, state) {
  await press(page, "check-exercise");
  await page.waitForSelector(`.exercise-problems[data-state="${state}"]`, SLOW);
  return page.innerText(".exercise-problems");
}

test("an exercise is written in the form, recorded, checked and handed out, and the teacher's cluster is untouched", async () => {
  const { page, errors } = await open({ width: 1366, height: 650 });
  await run(page, "kubectl create configmap mine", "mine created");
  await openEditor(page);
  await field(page, "title").fill("<b>Colors</b>");
  await page.waitForSelector('.lesson h2:text-is("<b>Colors</b>")', SLOW);
  assert.match(await check(page, "failed"), /Line 5 steps\[0\] Warning: this step has no solution/);

  await page.click('[data-cell="setup"] summary');
  await record(page, "record-setup", "kubectl create namespace shop", "shop created");
  await record(page, "record-solution", "kubectl create configmap demo --from-literal=color=red", "demo created");
  await page.waitForSelector('.exercise-goal[data-met="true"]');

  // Recording a later step starts from the solution of the earlier ones.
  await press(page, "add-step");
  await page.selectOption('[data-do="goal-kind"]', "field");
  await press(page, "add-goal");
  await page.waitForSelector('.exercise-goal[data-met="false"]');
  const patch = `kubectl patch configmap demo -p '{"data":{"color":"blue"}}'`;
  await record(page, "record-solution", patch, "demo patched");
  await page.waitForSelector('.exercise-goal[data-met="true"]');
  await press(page, "add-hint");
  await field(page, "steps.1.hints.0").fill("no");
  await check(page, "passed");
  assert.deepEqual(await violations(page), []);

  await press(page, "hand-out");
  await page.uncheck('[data-choose="with-hints"]');
  assert.deepEqual(await violations(page), []);
  await press(page, "create-handout");
  await page.waitForSelector('[data-cell="qr-code"]', SLOW);
  assert.deepEqual(await violations(page), []);
  const { solution, ...full } = parse(await download(page, "download-teachers-copy"), { version: "1.1" });
  assert.deepEqual([full.setup, solution[1], full.steps[1].hints], [["kubectl create namespace shop"], [patch], ["no"]]);
  delete full.steps[1].hints;
  assert.deepEqual(unpack(await page.inputValue('[data-cell="handout-link"]')), [full]);
  await press(page, "close-handout");

  await showView(page, "keys");
  await press(page, "own");
  await page.waitForSelector('[data-cell="preview"]', { state: "detached" });
  await run(page, "kubectl get configmaps -o name", "configmap/mine");
  assert.doesNotMatch(await terminal(page, 1, /./), /configmap\/demo/);
  await page.reload();
  await openEditor(page);
  assert.equal(await field(page, "title").inputValue(), "<b>Colors</b>");
  assert.deepEqual(errors, []);
});

test("the YAML and the form stay in step, and only valid assignments are handed out", async () => {
  const { page, errors } = await open();
  const link = await writeAndHandOut(page, SMALL_EXERCISE);
  assert.deepEqual(unpack(link), [parse(SMALL_EXERCISE)]);
  const learner = await open({ path: link.slice(PAGE.length) });
  await learner.page.waitForSelector('.lesson h2:text-is("Store a ConfigMap")', SLOW);
  await learner.context.close();

  await writeYaml(page, `# Week 1\n${SMALL_EXERCISE}minutes: 500\n`);
  await page.waitForSelector('.exercise-problems [data-line="10"]');
  await field(page, "id").fill("apply");
  assert.equal(await download(page, "download-draft"), `# Week 1\n${SMALL_EXERCISE.replace("first-key", "apply")}minutes: 500\n`);
  await press(page, "hand-out");
  await press(page, "create-handout");
  assert.match(await page.innerText(".handout [role=alert]", SLOW), /has errors.*line 10: minutes/);
  await press(page, "close-handout");

  await writeYaml(page, SMALL_EXERCISE.replace("first-key", "apply"));
  await page.selectOption('[data-do="draft-source"]', "apply");
  await press(page, "new-draft");
  await soon(async () => assert.equal(await field(page, "id").inputValue(), "apply-2"));
  await validated(page);
  await press(page, "hand-out");
  const [draft, builtIn] = await page.locator('[data-choose="apply"]').all();
  await draft.check();
  await builtIn.check();
  await press(page, "create-handout");
  assert.match(await page.innerText(".handout [role=alert]", SLOW), /Two exercises have the ID/);
  await draft.uncheck();
  await press(page, "create-handout");
  const [copy, original] = unpack(await page.inputValue('[data-cell="handout-link"]', SLOW));
  assert.deepEqual({ ...copy, id: "apply" }, original);
  assert.deepEqual([original.solution, original.also, original.refused], [undefined, undefined, undefined]);
  assert.deepEqual(errors, []);
});
