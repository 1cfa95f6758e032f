// A teacher writes an exercise, hands it out and grades the results, with only a browser.

import { strToU8, zipSync } from "fflate";
import type { App } from "./support/app";
import { localDirectory, native } from "./support/files";
import { JOURNEY, expect, test } from "./support/fixtures";
import { expectStep, saveResult } from "./support/lessons";
import { addCopy, enterName, grade, openEditor, pack, solve, writeAndHandOut } from "./support/teaching";

const EXERCISE = `format: 1
id: two-keys
title: Store two keys
world: {kube: false, members: 1}
steps:
- text: Store /a.
  predict: {question: What is its first version?, options: [0, 1], right: 2}
  goals:
  - {text: /a exists, cel: 'key("/a") != null'}
  hints: [Use etcdctl put.]
- text: Store /b.
  goals:
  - {text: /b exists, cel: 'key("/b") != null'}
solution: [[etcdctl put /a 1], [etcdctl put /b 2]]
`;

test("an exercise goes from the editor to three learners, and on to the results", JOURNEY, async ({ app, open }) => {
  const link = await writeAndHandOut(app, EXERCISE);
  const resultOf = async (name: string, option: number, commands: string[]) => {
    const learner = await open({ path: link });
    await learner.click(`.lesson [data-option="${option}"]`);
    for (const command of commands) await learner.run(command);
    return (await saveResult(learner, name)).text;
  };
  const results = {
    "ann.json": await resultOf("Ann", 2, ["etcdctl put /a 1", "etcdctl put /b 2"]),
    "bo.json": await resultOf("Bo", 2, ["etcdctl put /a x"]),
    "cy.json": await resultOf("Cy", 1, ["etcdctl put /c 1"]),
  };
  await app.click('[data-teach="results"]');
  await grade(app, results, 3);
  expect(await app.cells(".grades :is(tbody, tfoot) tr")).toEqual([
    ["Ann", "2 of 2", "✓met", "✓met", "✓ B", "Replay"],
    ["Bo", "1 of 2", "✓met", "✕ not met", "✓ B", "Replay"],
    ["Cy", "0 of 2", "✕ not met", "not reached", "✕ A", "Replay"],
    ["Class of 3", "", "2 met", "1 met", "2 correct", ""],
  ]);
  await app.expectText(".most-missed", "1 of 3 missed it");
  const lessons = localDirectory({ "two-keys.yaml": EXERCISE });
  const { stdout } = await native("grade", localDirectory(results), "--lessons", lessons);
  expect(stdout).toMatch(/^bo.json,Bo,two-keys,#\w{6},not done,,1,2,1,1,0,met,not met,B,0\r$/m);
  expect((await app.download('[data-do="export-csv"]')).text).toBe(`\ufeff${stdout}`);
});

test("each bad file gets a row, and the others are graded", async ({ open }) => {
  const app = await open({ path: "#teach=results" });
  const good = await solve(EXERCISE, "<b>=Ann</b>");
  const archive = zipSync({
    "Ann_1/r.json": strToU8(good),
    "Ann_2/r.json": strToU8(good),
    "Bo/r.json": strToU8(good.replace("put /b", "put /c")),
    "Cy/r.json": strToU8(good.slice(0, 99)),
    "__MACOSX/._r.json": strToU8("x"),
  });
  const bomb = zipSync({ "big.json": new Uint8Array(65 << 20) }, { level: 1 });
  await grade(app, { "class.zip": archive, "cut.zip": "PK", "large.zip": bomb }, 6);
  await app.expectText(".grades.refused", "add your own copy");
  await grade(app, { "two-keys.yaml": EXERCISE }, 7);
  await app.expectAbsent("[data-learner]");
  await addCopy(app, "id: two-keys");
  await app.expectText(".notice", "line 1: format: is missing");
  await addCopy(app, EXERCISE);
  await expect(app.locator("[data-learner]").nth(1)).toContainText("not counted");

  // The time limit of the next job expires at once.
  await app.page.evaluate(() => {
    const real = window.setTimeout;
    const expire = (work: () => void) => {
      window.setTimeout = real;
      return real(work);
    };
    Object.assign(window, {
      setTimeout: (work: () => void, ms: number) => (ms === 60_000 ? expire(work) : real(work, ms)),
    });
  });
  await grade(app, { "endless.json": good.replace(/"event":\d+/, '"event":199999999') }, 8);
  const refused = await app.cells(".grades.refused tbody tr");
  expect(refused.map(([file, , reason]) => `${file}: ${reason.split(/[:,]/)[0]}`)).toEqual([
    "Cy/r.json: not a result file",
    "big.json: too large",
    "cut.zip: the file or archive could not be read",
    "endless.json: the replay took longer than 60 s",
    "two-keys.yaml: not a result file",
  ]);
  await app.click("[data-learner] th button");
  expect(await app.text(".learner h2")).toBe("<b>=Ann</b>");
  await app.expectAccessible();
});

test("a replay leaves the teacher's cluster and progress untouched", async ({ app }) => {
  await app.run("etcdctl put /mine kept");
  await app.do("teach");
  await addCopy(app, EXERCISE);
  await grade(app, { "ann.json": await solve(EXERCISE, "Ann") }, 1);
  await app.click('[data-learner] [data-do="replay"]');
  await app.expectVisible('.lesson [data-status="current"]');
  await app.do("replay-end");
  expect(await app.terminal()).toMatch(/OK.*OK/s);
  await expectStep(app, 2);
  await app.do("replay-back");
  await app.expectAbsent(".lesson");
  await expect(app.locator("[data-learner]")).toHaveCount(1);
  await app.showView("overview");
  expect(await app.run("etcdctl get /mine --print-value-only")).toBe("kept");
  await app.do("learn");
  expect(JSON.parse((await app.download('[data-do="progress"]')).text).lessons).toEqual([]);
});

test("a forged result shows its status and scores nothing, and results and their acceptance outlast a reload", async ({
  open,
}) => {
  const app = await open({ path: "#teach=results" });
  const learner = "Mallory ".repeat(20).trim();
  const forged = { ...JSON.parse(await solve(EXERCISE, learner)), replay_version: 0, inputs: [] };
  await addCopy(app, EXERCISE);
  await grade(app, { "forged.json": JSON.stringify(forged) }, 1);
  await app.reload();
  expect(await app.cells(".grades :is(tbody, tfoot) tr")).toEqual([
    [learner, "unverified", "0 of 2", "✕ not met", "not reached", "–not answered", "Replay"],
    ["Class of 1", "", "", "0 met", "0 met", "0 correct", ""],
  ]);
  await expect(app.locator(".grade-status b")).toBeInViewport({ ratio: 1 });
  await app.expectAccessible();

  const total = async () => {
    await app.click(".results-main .segmented button:first-child");
    const { text } = await app.download('[data-do="export-csv"]');
    return [await app.locator(".gradebook .sum").textContent(), text.split("\r\n")[1].split(",")[2]];
  };
  expect(await total()).toEqual(["", ""]);
  await app.do("accept");
  await app.expectAccessible();
  await app.reload();
  expect(await total()).toEqual(["0", "0"]);
  await app.do("clear-results");
  await app.reload();
  await app.expectAbsent(".grades");
});

test("a worksheet, its answer key and forty results print whole", async ({ app }) => {
  await writeAndHandOut(app, EXERCISE);
  for (const action of ["hand-out", "create-handout"]) await app.do(action);
  const steps = "1. Store /a. What is its first version? A. 0 B. 1 /a exists 2. Store /b. /b exists";
  expect(await app.print('[data-do="print-worksheet"]')).toEqual({
    text: `Store two keys Your name ${steps}`,
    pages: 1,
  });
  const key = await app.print('[data-do="print-key"]');
  expect(key.text).toMatch(/^Store two keys Answer key .* \/a exists etcdctl put \/a 1 2\./);
  await app.do("close-handout");

  await app.click('[data-teach="results"]');
  const result = await solve(EXERCISE, "Ann");
  const files = Array.from({ length: 40 }, (_, i) => [`${i}.json`, result.replace("Ann", `Learner ${i}`)]);
  await grade(app, Object.fromEntries(files), 40);
  const { text, pages } = await app.print('[data-do="print-results"]');
  expect([pages, text.includes("Class of 40"), text.includes("Export CSV")]).toEqual([2, true, false]);
});

test("a class works from the single file, and a renamed copy fails the goal with a variable", async ({ open }) => {
  const app = await open({ singleFile: true });
  const field = (path: string) => `[data-field="${path}"]`;
  await openEditor(app);
  await app.click('[data-cell="variables"] summary');
  await app.do("add-variable");
  await app.fill(field("steps.0.text"), "Create a ConfigMap named `<<name>>`.");
  await app.fill(field("steps.0.goals.0.cel"), 'keys("/registry/configmaps/default/").size() > 1');
  await app.select('[data-do="goal-kind"]', "key");
  await app.do("add-goal");
  await app.fill(field("steps.0.goals.1.form.key"), "/registry/configmaps/default/<<name>>");
  await app.do("record-solution");
  await app.run("kubectl create configmap demo");
  await app.do("stop-recording");
  await expect(app.locator(field("steps.0.solution.0"))).toHaveValue("kubectl create configmap <<name>>");
  await app.do("check-exercise");
  await app.expectVisible('.exercise-problems[data-state="passed"]');
  await app.expectAccessible();
  await app.do("hand-out");
  await app.do("create-handout");
  await app.expectAbsent('[data-cell="handout-link"], [data-cell="qr-code"]');
  const handout = await app.download('[data-do="download-handout"]');
  await app.do("close-handout");

  const resultOf = async (name: string) => {
    const learner = await open({ singleFile: true });
    await learner.do("learn");
    await learner.upload('[data-do="pick"]', handout.name, handout.text);
    await enterName(learner, name);
    await learner.run(`kubectl create configmap ${await learner.text(".lesson-body p code")}`);
    return (await saveResult(learner)).text;
  };
  const [ann, bo] = [await resultOf("Ann"), await resultOf("Bo")];
  await app.click('[data-teach="results"]');
  await grade(app, { "ann.json": ann, "bo.json": bo, "cy.json": ann.replace('"Ann"', '"Cy"') }, 3);
  expect(await app.cells(".grades tbody tr")).toEqual([
    ["Ann", "", "2 of 2", "✓met", "✓met", "Replay"],
    ["Bo", "", "2 of 2", "✓met", "✓met", "Replay"],
    ["Cy", "unverifiedrenamed copy", "1 of 2", "✓met", "✕ not met", "Replay"],
  ]);
  await app.click('[data-learner="Bo"] [data-do="replay"]');
  await app.do("replay-end");
  await app.expectVisible(".lesson .done");
});

test("an assignment has a gradebook, which the command gives too, and a score opens its work", async ({ open }) => {
  const second = EXERCISE.replace("two-keys", "again").replace("Store two keys", "=Again");
  const link = pack(EXERCISE, second);
  const resultOf = async (name: string, work: (learner: App) => Promise<unknown>) => {
    const learner = await open({ path: link });
    await learner.click('.lesson [data-option="2"]');
    await work(learner);
    return (await saveResult(learner, name)).text;
  };
  const results = {
    "ann.json": await resultOf("Ann", (learner) => learner.run("etcdctl put /a 1; etcdctl put /b 2")),
    "cy.json": await resultOf("ann", async (learner) => {
      await learner.do("solution");
      await learner.run("etcdctl put /a 1");
    }),
  };
  const app = await open({ path: "#teach=results" });
  await addCopy(app, `${EXERCISE}---\n${second}`);
  await grade(app, results, 2);
  expect(await app.cells(".gradebook tr")).toEqual([
    ["Learner", "Store two keys (2)", "=Again (2)", "Total (4)", "Look at"],
    ["Ann", "2", "not started", "2", "The name resembles “ann”"],
    ["ann", "0 and 1 shown", "not started", "0", "Saw a solution · The name resembles “Ann”"],
  ]);
  await app.expectAccessible();
  const lessons = localDirectory({ "a.yaml": EXERCISE, "b.yaml": second });
  const { stdout } = await native("grade", localDirectory(results), "--lessons", lessons, "--format", "gradebook");
  expect(stdout).toMatch(/^Learner,Store two keys \(2\),'=Again \(2\),Total \(4\),.*\nAnn,2,,2,0,/s);
  expect((await app.download('[data-do="export-csv"]')).text).toBe(`\ufeff${stdout}`);
  await app.click(".gradebook tbody tr:last-child button");
  await app.expectText(".learner h2", /^ann$/);
});
