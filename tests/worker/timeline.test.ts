// Rewinding, forking and undoing a cluster's history.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Tab, cut, go, line, openTerminal, savedKeys } from "./tab";

// Returns a tab that has written /a, /b and /c at revisions 2 to 4, and the event after each write.
async function written() {
  const tab = await new Tab().load();
  const events: number[] = [];
  for (const key of "abc") {
    await tab.send(line(`etcdctl put /${key} 1`), { type: "advance", ms: 500 });
    events.push(Number(tab.head.event));
  }
  return { tab, events };
}

test("a rewind pauses in the past, and running on replays the same future", async () => {
  const { tab, events } = await written();
  const { now } = tab.head;
  await tab.send({ type: "rewind", event: events[0] - 1 });
  assert.deepEqual([tab.head.mode, tab.head.revision, tab.last("response").newest], ["paused", 2n, events[2]]);
  const output = await tab.send(go(), { type: "advance", ms: Number(now - tab.head.now) / 1e6 });
  assert.match(output, /put \/b 1.*OK.*put \/c 1.*OK/s);
  assert.deepEqual([Number(tab.head.event), tab.head.now, tab.all("forked")], [events[2], now, []]);
});

test("a rewind reaches each revision of this run", async () => {
  const { tab } = await written();
  for (const revision of [3, 1, 4, 2]) {
    await tab.send({ type: "rewind-to-revision", revision });
    assert.equal(tab.head.revision, BigInt(revision));
  }
  // The terminal was opened at the first event, and must still be open.
  await tab.send({ type: "rewind-to-revision", revision: 1 });
  assert.equal(await tab.keys(), "");
  await tab.send({ type: "switch-timeline" });
  const reloaded = await new Tab().load();
  await reloaded.send({ type: "rewind-to-revision", revision: 2 });
  assert.deepEqual(reloaded.notices, ["revision-unavailable"]);
});

test("an input in the past forks the timeline, and the other branch can be reopened and is then saved", async () => {
  const { tab, events } = await written();
  await tab.send({ type: "rewind-before-input", event: events[0] });
  assert.equal(await tab.keys(), "/a");
  assert.deepEqual(tab.last("forked"), { type: "forked", end: events[2], firstLine: "etcdctl put /b 1" });
  assert.equal(await savedKeys(), "/a");
  await tab.send({ type: "switch-timeline" });
  assert.deepEqual([Number(tab.head.event), tab.head.revision], [events[2], 4n]);
  assert.match(tab.last("forked").firstLine, /^echo keys=/);
  assert.equal(await savedKeys(), "/a /b /c");
});

test("undo discards what followed", async () => {
  const { tab, events } = await written();
  await tab.send({ type: "undo", event: events[1], inputs: 3 });
  assert.deepEqual([tab.last("response").newest, await tab.keys(), tab.all("forked")], [events[1], "/a /b", []]);
});

test("undoing a command takes back all its lines, is saved, and can be reversed", async () => {
  const { tab } = await written();
  for (const text of ["etcdctl put /d <<END", "1", "END", "", "read k; etcdctl put $k 1", "/e"])
    await tab.send(line(text));
  await tab.send(openTerminal(2));
  const undo = async () => {
    await tab.send({ type: "undo-action" });
    return [tab.last("undone").line, await savedKeys()];
  };
  assert.deepEqual(await undo(), ["read k; etcdctl put $k 1", "/a /b /c /d"]);
  assert.deepEqual(await undo(), ["etcdctl put /d <<END", "/a /b /c"]);
  assert.match(await tab.send(line("echo $((600 + 54))", 2)), /654/);
  await tab.send({ type: "switch-timeline" });
  const reloaded = await new Tab().load();
  await reloaded.send({ type: "undo-action" });
  assert.deepEqual([reloaded.notices, await reloaded.keys()], [["nothing-to-undo"], "/a /b /c /d"]);
});

test("a fault is an action too, however many inputs its control sends", async () => {
  const { tab } = await written();
  const listed = () => tab.last("actions").list.length;
  assert.equal(listed(), 3);
  for (const to of ["m2", "m3"]) await tab.send(cut("m1", to));
  assert.equal(listed(), 4);
  await tab.send({ type: "undo-action" });
  assert.deepEqual([listed(), tab.last("undone").line, await tab.keys()], [3, "", "/a /b /c"]);
  await tab.send({ type: "switch-timeline" });
  assert.equal(listed(), 4);
});
