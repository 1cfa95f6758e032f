// Saving, replacing and restoring the user's cluster.

import assert from "node:assert/strict";
import { test } from "node:test";
import * as storage from "../../web/js/worker/storage";
import { FakeClock, Tab, boot, line, openTerminal, writeFile } from "./tab";

const keysAfterReload = async () => (await new Tab().load()).keys();

test("a write survives a reload, unless its tab lacks the lock", async () => {
  await (await new Tab().load()).send(line("etcdctl put /a 1"));
  const second = await new Tab({ hasLock: false }).load();
  await second.send(line("etcdctl put /b 1"));
  assert.deepEqual([second.notices, second.all("saved"), await keysAfterReload()], [["storage-locked"], [], "/a"]);
});

test("in real time, saves are throttled, but output waits for one", async () => {
  const clock = new FakeClock();
  clock.advance(1000);
  const tab = await new Tab({ clock }).load();
  const written = tab.send(writeFile("a", "1"));
  await new Promise(setImmediate);
  const before = tab.messages.length;
  clock.advance(250);
  await written;
  assert.deepEqual(
    tab.messages.slice(before).map(({ type }) => type),
    ["saved", "done"],
  );
  await tab.send(line("etcdctl put /a 1"));
  tab.outbox.acknowledge(tab.outbox.unacknowledged, 0);
  clock.advance(100);
  assert.doesNotMatch(tab.output(), /OK/);
  await tab.next(() => /OK/.test(tab.output()));
  assert.equal(await keysAfterReload(), "/a");
});

test("a failing save is reported once, and the cluster keeps running", async (t) => {
  t.mock.method(IDBObjectStore.prototype, "put", () => assert.fail("no room"));
  const tab = await new Tab().load();
  await tab.send(line("etcdctl put /a 1"));
  assert.deepEqual([await tab.keys(), tab.notices], ["/a", ["save-failed"]]);
});

test("a reset and an import keep the previous cluster as a backup", async () => {
  const tab = await new Tab().load();
  await tab.send(line("etcdctl put /a 1"));
  await tab.send({ type: "export-cluster" }, { type: "reset", boot: boot() });
  await tab.send(openTerminal());
  assert.equal(await tab.keys(), "");
  await tab.send(line("etcdctl put /b 1"));
  await tab.send({ type: "import-cluster", bytes: tab.last("file").bytes }, { type: "share" });
  assert.deepEqual([tab.notices, tab.all("share-unavailable").length], [["cluster-replaced", "cluster-replaced"], 1]);
  assert.equal(await keysAfterReload(), "/a");
  await tab.send({ type: "restore-backup" });
  assert.equal(await keysAfterReload(), "/b");
});

test("a cluster of another replay version keeps its disks but cannot be shared", async () => {
  await (await new Tab().load()).send(line("etcdctl put /a 1"));
  await storage.save({ ...(await storage.load())!, replayVersion: 0 });
  const tab = await new Tab().load();
  await tab.send({ type: "share" });
  assert.deepEqual([tab.all("share-unavailable").length, tab.notices, await tab.keys()], [1, [], "/a"]);
});

test("unreadable data is reported on every visit until it has been downloaded", async () => {
  await storage.update("saved", () => ({ blob: Uint8Array.of(1, 2) }));
  await storage.update("guest", () => ({ replayVersion: 0, run: { end: 7n, inputs: [Uint8Array.of(10)] } }));
  await storage.update("lessons", () => ({ old: true }));
  await (await new Tab().load()).send({ type: "load-progress", boots: [] });
  const tab = await new Tab().load();
  assert.deepEqual(tab.notices, ["saved-cluster-damaged", "saved-cluster-damaged", "saved-progress-damaged"]);
  await tab.send({ type: "export-unreadable" });
  assert.deepEqual(
    Object.fromEntries(tab.all("file").map(({ name, bytes }) => [name, Buffer.from(bytes).toString()])),
    {
      "unreadable-guest.json": '{"replayVersion":0,"run":{"end":"7","inputs":["0a"]}}',
      "unreadable.etcdscope": "\x01\x02",
      "unreadable-lessons.json": '{"old":true}',
    },
  );
  assert.deepEqual((await new Tab().load()).notices, []);
});

test("a download deletes only what that tab has downloaded", async () => {
  await storage.update("saved", () => ({ blob: Uint8Array.of(1, 2) }));
  await new Tab().load();
  await storage.update("lessons", () => ({ old: true }));
  const second = await new Tab({ hasLock: false }).load();
  await second.send({ type: "load-progress", boots: [] });
  await second.send({ type: "export-unreadable" });
  assert.deepEqual([second.all("file").length, (await new Tab().load()).notices], [1, ["saved-cluster-damaged"]]);
});
