// Saving, resuming, exporting and merging lesson progress.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Op } from "../../web/js/messages";
import { Engine } from "../../web/js/worker/engine";
import { type Progress, type Result, add, parse, serialize } from "../../web/js/worker/progress";
import * as storage from "../../web/js/worker/storage";
import { Tab, answer, boot, clearStorage, go, line, openTerminal } from "./tab";

const lesson = (id: string, learner?: string) =>
  boot(
    `format: 1
id: ${id}
title: A lesson
world: {kube: false, members: 1}
steps:
- text: Put /a.
  predict: {question: Which?, options: [One, Two], right: 2, why: Because.}
  goals: [{text: It exists, cel: 'key("/a") != null'}]
- text: Read this.
${learner ? "variables: [{name: a, default: b}]" : ""}
`,
    learner,
  );
const boots = [lesson("first"), lesson("second")];
const HALF_DONE = [{ done: 1, steps: 2 }, null];

async function listed() {
  const tab = await new Tab().load();
  await tab.send({ type: "load-progress", boots });
  return tab;
}

async function start(tab: Tab) {
  await tab.send({ type: "start-lesson", boot: boots[0], keepRunning: false });
  await tab.send(openTerminal(), go());
  return tab;
}

// Completes the first step of the first lesson in a new browser, and returns the result file.
async function halfDone(): Promise<Result> {
  const tab = await start(await listed());
  await tab.send(answer(2), line("etcdctl put /a 1"));
  await tab.send({ type: "export-result", learner: "Ann", assignment: [] });
  assert.deepEqual([tab.last("file").name, tab.last("progress").lessons], ["first-Ann.json", HALF_DONE]);
  return parse(tab.last("file").bytes);
}

test("a lesson resumes after a reload and after leaving it, and does not touch the own cluster", async () => {
  await halfDone();
  const tab = await listed();
  assert.deepEqual([tab.last("progress").running?.index, await tab.keys()], [0, "/a"]);
  await tab.send({ type: "leave-guest" });
  await tab.send(openTerminal());
  assert.equal(await tab.keys(), "");
  assert.equal(await (await start(tab)).keys(), "/a");
  await tab.send({ type: "clear-progress" });
  assert.deepEqual((await listed()).last("progress").lessons, [null, null]);
});

test("imported progress resumes, and an older, damaged or newer file changes nothing", async () => {
  const result = await halfDone();
  clearStorage();
  const tab = await listed();
  const older = { ...result, inputs: [], claims: result.claims.map((claim) => ({ ...claim, done: false })) };
  const files = [
    serialize(result),
    serialize(older),
    serialize(result).slice(0, 99),
    serialize({ ...result, version: 99 }),
  ];
  for (const bytes of files) await tab.send({ type: "import-progress", bytes });
  assert.deepEqual(tab.notices, ["progress-unreadable", "progress-unreadable"]);
  assert.match(tab.last("notice").detail, /^format version 99: this program reads \d+$/);
  await tab.send({ type: "import-progress", bytes: serialize({ format: "etcdscope progress", version: 7 }) });
  assert.equal(tab.last("notice").detail, "format version 7: this program reads 1");
  assert.deepEqual([tab.last("progress").lessons, await (await start(tab)).keys()], [HALF_DONE, "/a"]);
});

test("a restart keeps the attempts that have other answers, up to twelve", () => {
  const guess = (value: number) => ({
    event: 1,
    input: { Lesson: { Enter: { step: 1, action: 1, value: `${value}` } } },
  });
  const claims = [{ answer: null, hints: 0, solution: false, goals: [false], done: false }];
  const blank = { lesson: { id: "a", digest: "", variant: "" }, earlier: [], claims } as unknown as Result;
  const earlier = (states: number[][]) => {
    const all: Progress = { entries: [], versions: {} };
    for (const values of states) add(all, { ...blank, inputs: values.map(guess) }, 1);
    return all.entries[0].result.earlier.map((attempt) => attempt.inputs);
  };
  assert.deepEqual(earlier([[1], [1, 2], [], [3], [3, 4]]), [[guess(1), guess(2)]]);
  assert.equal(earlier(Array.from({ length: 40 }, (_, n) => [n])).length, 12);
});

test("an imported result with a very long ID does not break the list", async () => {
  const result = await halfDone();
  const bytes = serialize({ ...result, lesson: { ...result.lesson, id: "a".repeat(200_000) } });
  await (await listed()).send({ type: "import-progress", bytes });
  const tab = await new Tab().load();
  await tab.send({ type: "load-progress", boots: [...boots, lesson("third")] });
  assert.deepEqual([tab.notices, tab.last("progress").lessons], [[], [...HALF_DONE, null]]);
});

test("a result with thousands of earlier attempts is refused", async () => {
  const result = await halfDone();
  const earlier = Array(25_000).fill({ end: 0, inputs: [], claims: result.claims });
  const tab = await listed();
  await tab.send({ type: "import-progress", bytes: serialize({ ...result, earlier }) });
  assert.deepEqual(tab.notices, ["progress-unreadable"]);
});

test("a result of another replay version is kept while the lesson restarts", async () => {
  const result = await halfDone();
  clearStorage();
  const tab = await listed();
  await tab.send({ type: "import-progress", bytes: serialize({ ...result, replay_version: 0 }) });
  await (await start(tab)).send({ type: "export-progress", learner: "" });
  assert.deepEqual([tab.notices, tab.last("progress").running?.behind], [["lesson-restarted"], true]);
  assert.equal(parse(tab.last("file").bytes).lessons[0].replay_version, 0);
});

test("a running lesson of another replay version is not reported as an unreadable cluster", async () => {
  await halfDone();
  await storage.update<storage.Guest>("guest", (guest) => ({ ...guest!, replayVersion: 0 }));
  const tab = await listed();
  assert.deepEqual([tab.notices, tab.last("progress").lessons, await tab.keys()], [[], HALF_DONE, ""]);
});

test("a stored result of another format is set aside as a progress file, and the others stay", async () => {
  const old = { ...(await halfDone()), version: 0 };
  await storage.update<Progress>("lessons", (all) => ({ ...all!, entries: [...all!.entries, { result: old }] }));
  const tab = await listed();
  await tab.send({ type: "export-unreadable" });
  assert.deepEqual([tab.notices, tab.last("progress").lessons], [["saved-progress-damaged"], HALF_DONE]);
  assert.deepEqual(parse(tab.last("file").bytes), { format: "etcdscope progress", version: 1, lessons: [old] });
});

test("a progress file of version 0.3.0 still finishes its lessons", async () => {
  const course = ["04-revisions", "13-leader"].map((name) => boot(readFileSync(`static/lessons/${name}.yaml`, "utf8")));
  const tab = await new Tab().load();
  await tab.send({ type: "load-progress", boots: course });
  await tab.send({
    type: "import-progress",
    bytes: readFileSync("crates/app/lesson/tests/published/0.3.0/progress.json"),
  });
  // The second was half done, and has been rewritten since.
  assert.deepEqual(tab.last("progress").lessons, [{ done: 4, steps: 4 }, null]);
});

test("an assignment's file has every exercise, and the first answer even if it was undone", async () => {
  const tab = await start(await listed());
  await tab.send(answer(1));
  await tab.send({ type: "undo", event: Number(tab.head.event), inputs: 1 });
  await tab.send(answer(2), { type: "export-result", learner: "Ann", assignment: boots });
  const results: Result[] = parse(tab.last("file").bytes).lessons;
  const rows = results.map((r) => [r.lesson.id, r.learner, r.claims[0].answer, r.earlier[0]?.claims[0].answer]);
  assert.deepEqual(rows, [
    ["first", "Ann", 2, 1],
    ["second", "Ann", null, undefined],
  ]);
});

test("a result keeps the attempt with the first answer, and no attempt that adds nothing", async () => {
  const tab = await start(await listed());
  for (const option of [1, 2, 2]) {
    await tab.send(answer(option));
    await tab.send({ type: "undo", event: Number(tab.head.event), inputs: 1 });
  }
  await tab.send(go(), answer(2), line("etcdctl put /a 1"));
  await tab.send({ type: "export-result", learner: "Ann", assignment: [] });
  const { earlier, claims }: Result = parse(tab.last("file").bytes);
  assert.deepEqual([earlier.length, claims[0].done], [1, true]);
  assert.match(JSON.stringify(earlier[0].inputs), /"Answer":{"step":1,"option":1}/);
});

test("another name restarts a variant, and the work stays under the first", async () => {
  const tab = await listed();
  const startAs = async (learner: string) => {
    await tab.send({ type: "start-lesson", boot: lesson("first", learner), keepRunning: true });
    await tab.send(openTerminal(), go());
    return tab.keys();
  };
  await startAs("Ann");
  await tab.send(line("etcdctl put /a 1"));
  assert.deepEqual([await startAs("Bo"), await startAs("ann")], ["", "/a"]);
  await tab.send({ type: "export-progress", learner: "Cy" });
  assert.deepEqual(
    parse(tab.last("file").bytes).lessons.map((result: Result) => result.learner),
    ["ann", "Bo"],
  );
});

test("the furthest attempt of two tabs is resumed, whichever was saved last", async () => {
  // Only the first key meets a goal.
  for (const key of ["/a", "/b"]) {
    clearStorage();
    const [owner, other] = [await start(await listed()), await start(await new Tab().load({ ownerIsOpen: true }))];
    for (const value of [1, 2, 3]) await other.send(line(`etcdctl put ${key} ${value}`));
    await owner.send(line("ls"));
    assert.equal(owner.last("progress").running?.behind, true);
    const next = await listed();
    await next.send({ type: "start-lesson", boot: boots[0], keepRunning: true });
    assert.equal(await next.keys(), key);
  }
});

test("progress that cannot be stored is reported, and guards the tab until it can", async (t) => {
  const tab = await listed();
  const put = t.mock.method(IDBObjectStore.prototype, "put", () => assert.fail("full"));
  await (await start(tab)).send(answer(2), line("etcdctl put /a 1"));
  assert.deepEqual([tab.notices, tab.last("at-risk").atRisk], [["progress-unsaved"], true]);
  put.mock.restore();
  await tab.send({ type: "advance", ms: 1000 });
  assert.deepEqual([tab.last("resolved").kind, tab.last("at-risk").atRisk], ["progress-unsaved", false]);
  assert.deepEqual((await listed()).last("progress").lessons, HALF_DONE);
});

test("a preview is never saved", async () => {
  const tab = await listed();
  await tab.send({ type: "preview", boot: boots[0] });
  await tab.send(openTerminal(), go(), answer(2), line("etcdctl put /a 1"));
  const reloaded = await listed();
  assert.deepEqual([reloaded.last("progress").lessons, await reloaded.keys()], [[null, null], ""]);
});

test("a lesson that was finished in another version is reported as finished", async () => {
  const old = await halfDone();
  const claims = old.claims.map((claim) => ({ ...claim, done: true }));
  const tab = await listed();
  assert.deepEqual(tab.last("progress").finished, []);
  const bytes = serialize({ ...old, claims, lesson: { ...old.lesson, digest: "earlier" } });
  await tab.send({ type: "import-progress", bytes });
  assert.deepEqual([tab.last("progress").finished, tab.last("progress").lessons], [["first"], HALF_DONE]);
});

test("listing and exporting an exercise that was never opened does not run its set-up", async (t) => {
  await halfDone();
  const tab = await listed();
  const call = t.mock.method(Engine.prototype, "call");
  // Its ID is that of a stored result, so its digest is needed.
  const other = boot("{format: 1, id: first, title: A, setup: [echo], steps: [{text: B}]}");
  await tab.send({ type: "load-progress", boots: [other] });
  await tab.send({ type: "export-result", learner: "Ann", assignment: [other] });
  const { claims, end }: Result = parse(tab.last("file").bytes);
  assert.deepEqual([claims.length, end, tab.last("progress").lessons], [1, 0, [null]]);
  assert.ok(call.mock.calls.every(({ arguments: [op] }) => op !== Op.Boot));
});
