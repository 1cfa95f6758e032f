// A teacher writes an exercise, hands it out and grades the results, with only a browser.

import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { zipSync } from "fflate";
import { violations } from "./axe.mjs";
import { PAGE, close, enter, launch, open, soon, terminal } from "./browser.mjs";
import { cells, directory, download, drop, etcdscope, graded, solve } from "./results.mjs";
import { writeAndHandOut } from "./teach.mjs";

before(launch);
after(close);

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

// Opens the link in a fresh browser context, answers the question, enters the commands, and returns the result file.
async function learner(link, name, option, commands) {
  const { page, context } = await open({ path: link.slice(PAGE.length) });
  await page.click(`.lesson [data-option="${option}"]`);
  await page.waitForSelector('.lesson [data-option][aria-pressed="true"]');
  for (const [i, command] of commands.entries()) {
    await enter(page, 1, `${command}; echo end-${i}`);
    await terminal(page, 1, new RegExp(`^end-${i}`, "m"));
  }
  await page.fill('[data-do="learner"]', name);
  const result = await download(page, '[data-do="result"]');
  await context.close();
  return result;
}

test("an exercise goes from the editor to three learners, and their results to the table", async () => {
  const { page, context, errors } = await open();
  const link = await writeAndHandOut(page, EXERCISE);
  const results = {
    "ann.json": await learner(link, "Ann", 2, ["etcdctl put /a 1", "etcdctl put /b 2"]),
    "bo.json": await learner(link, "Bo", 2, ["etcdctl put /a x"]),
    "cy.json": await learner(link, "Cy", 1, ["etcdctl put /c 1"]),
  };
  await page.click('[data-teach="results"]');
  await drop(page, results);
  await graded(page, 3);
  assert.deepEqual(await cells(page, ".grades :is(tbody, tfoot) tr"), [
    ["Ann", "✓met", "✓met", "2 of 2", "✓ B", "Replay"],
    ["Bo", "✓met", "✕ not met", "1 of 2", "✓ B", "Replay"],
    ["Cy", "✕ not met", "not reached", "0 of 2", "✕ A", "Replay"],
    ["Class of 3", "2 met", "1 met", "", "2 correct", ""],
  ]);
  assert.match(await page.innerText(".most-missed"), /1 of 3 missed it/);
  const native = await etcdscope("grade", await directory(results), "--lessons", await directory({ "two-keys.yaml": EXERCISE }));
  assert.match(native, /^bo.json,Bo,two-keys,not done,,1,2,1,1,0,met,not met,B,0\r$/m);
  assert.equal(await download(page, '[data-do="export-csv"]'), `\ufeff${native}`);
  assert.deepEqual(errors, []);
  await context.close();
});

test("each bad file gets a row, and the others are graded", async () => {
  const { page, context } = await open({ path: "#teach=results" });
  const good = await solve(join(await directory({ "e.yaml": EXERCISE }), "e.yaml"), "<b>=Ann</b>");
  const text = (contents) => new TextEncoder().encode(contents);
  const archive = { "Ann_1/r.json": text(good), "Ann_2/r.json": text(good), "Bo/r.json": text(good.replace("put /b", "put /c")), "Cy/r.json": text(good.slice(0, 99)) };
  const bomb = { "big.json": new Uint8Array(65 << 20) };
  await drop(page, { "class.zip": zipSync({ ...archive, "__MACOSX/._r.json": text("x") }), "cut.zip": "PK", "large.zip": zipSync(bomb, { level: 1 }) });
  await graded(page, 6);
  assert.match(await page.innerText(".grades.refused"), /Drop your copy of the exercise/);
  await drop(page, { "two-keys.yaml": EXERCISE });
  await page.waitForSelector("[data-learner]");
  await graded(page, 6);

  // Shorten the time limit for one job.
  await page.evaluate(() => {
    const set = setTimeout;
    window.setTimeout = (work, ms) => (ms === 60_000 ? ((window.setTimeout = set), set(work, 1000)) : set(work, ms));
  });
  await drop(page, { "endless.json": good.replace(/"end":\d+/, '"end":199999999') });
  await graded(page, 7);
  assert.deepEqual((await cells(page, ".grades.refused tbody tr")).map(([file, , reason]) => `${file}: ${reason.split(/[:,]/)[0]}`), [
    "Ann_2/r.json: duplicate of Ann_1/r.json",
    "Bo/r.json: edited",
    "Cy/r.json: not a result file",
    "cut.zip: the file or archive could not be read",
    "endless.json: the replay took longer than 60 s",
    "large.zip: too large",
  ]);
  await page.click("[data-learner] th button");
  assert.equal(await page.innerText(".learner h2"), "<b>=Ann</b>");
  assert.deepEqual(await violations(page), []);
  await context.close();
});

test("a replay leaves the teacher's cluster and progress untouched", async () => {
  const { page, context, errors } = await open();
  await enter(page, 1, "etcdctl put /mine kept");
  await terminal(page, 1, /OK/);
  await page.click('[data-do="teach"]');
  await drop(page, { "e.yaml": EXERCISE, "ann.json": await solve(join(await directory({ "e.yaml": EXERCISE }), "e.yaml"), "Ann") });
  await page.click('[data-learner] [data-do="replay"]');
  await page.waitForSelector('.lesson [data-met="false"]');
  await page.click('[data-do="replay-end"]:enabled');
  await terminal(page, 1, /OK[^]*OK/);
  await page.waitForSelector('.lesson-progress[aria-valuenow="2"]');
  await page.click('[data-do="replay-back"]');
  await page.waitForSelector(".lesson", { state: "detached" });
  assert.equal(await page.locator("[data-learner]").count(), 1);
  await page.click('[data-view="overview"]');
  await enter(page, 1, "etcdctl get /mine --print-value-only; echo end-$?");
  await terminal(page, 1, /^kept\s+end-0/m);
  await page.click('[data-panel="lessons"]');
  await soon(async () => assert.deepEqual(JSON.parse(await download(page, '[data-do="progress"]')).lessons, []));
  assert.deepEqual(errors, []);
  await context.close();
});
