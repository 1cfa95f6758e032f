// Rewinding, forking and sharing a cluster's history.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Tab, go, line } from "./tab";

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
  assert.equal(await (await new Tab().load()).keys(), "/a");
  await tab.send({ type: "switch-timeline" });
  assert.deepEqual([Number(tab.head.event), tab.head.revision], [events[2], 4n]);
  assert.match(tab.last("forked").firstLine, /^echo keys=/);
  assert.equal(await (await new Tab().load()).keys(), "/a /b /c");
});

test("undo discards what followed", async () => {
  const { tab, events } = await written();
  await tab.send({ type: "undo", event: events[1], inputs: 3 });
  assert.deepEqual([tab.last("response").newest, await tab.keys(), tab.all("forked")], [events[1], "/a /b", []]);
});

test("a link replays every visit as a guest, which survives a reload and leaves the own cluster alone", async () => {
  await written();
  const own = await new Tab().load();
  await own.send(line("etcdctl del /b"), { type: "advance", ms: 500 }, { type: "share" });
  await own.send(line("etcdctl put /own 1"));
  const guest = await new Tab().load(own.last("share-link").payload);
  await guest.send(line("etcdctl put /guest 1"));
  const reloaded = await new Tab().load();
  assert.deepEqual([reloaded.all("guest").length, await reloaded.keys()], [1, "/a /c /guest"]);
  await reloaded.send({ type: "leave-guest" });
  assert.equal(await (await new Tab().load()).keys(), "/a /c /own");
  assert.deepEqual((await new Tab().load("AAAA")).notices, ["link-damaged"]);
});
