// Saving, replacing and reopening the user's cluster.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Engine } from "../../web/js/worker/engine";
import { WARNING_BYTES } from "../../web/js/worker/saver";
import * as storage from "../../web/js/worker/storage";
import { FakeClock, Tab, boot, line, openTerminal, savedKeys, share, writeFile } from "./tab";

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
  tab.outbox.acknowledge(tab.outbox.unacknowledged, tab.outbox.pace);
  clock.advance(100);
  assert.doesNotMatch(tab.output(), /OK/);
  await tab.next(() => /OK/.test(tab.output()));
  assert.equal(await savedKeys(), "/a");
});

test("full storage is reported once, loses nothing in the tab, and saving resumes", async (t) => {
  await (await new Tab().load()).send(line("etcdctl put /a 1"));
  const put = t.mock.method(IDBObjectStore.prototype, "put", () => assert.fail("no room"));
  const tab = await new Tab().load();
  await tab.send(line("etcdctl put /b 1"));
  await tab.send({ type: "preview", boot: boot() });
  await tab.send({ type: "leave-guest" });
  await tab.send(openTerminal());
  assert.deepEqual([await tab.keys(), tab.notices, tab.last("at-risk").atRisk], ["/a /b", ["save-failed"], true]);
  put.mock.restore();
  await tab.send(line("etcdctl put /c 1"));
  assert.deepEqual([tab.last("resolved").kind, tab.last("at-risk").atRisk], ["save-failed", false]);
  assert.equal(await savedKeys(), "/a /b /c");
});

test("denied storage is reported, a file has the work, and what could not be loaded is not overwritten", async (t) => {
  await (await new Tab().load()).send(line("etcdctl put /a 1"));
  const open = t.mock.method(indexedDB, "open", () => assert.fail("denied"));
  const tab = await new Tab().load();
  assert.deepEqual(tab.all("notice"), [{ type: "notice", kind: "save-failed", detail: "denied" }]);
  open.mock.restore();
  await tab.send(line("etcdctl put /b 1"));
  await tab.send({ type: "export-cluster" });
  assert.equal(await savedKeys(), "/a");
  await (await new Tab().load()).send({ type: "import-cluster", bytes: tab.last("file").bytes });
  assert.equal(await savedKeys(), "/b");
});

test("a large cluster gets a warning while it is still saved, until the command is undone", async (t) => {
  const { saved } = Engine.prototype;
  t.mock.method(Engine.prototype, "saved", function (this: Engine) {
    const blob = saved.call(this);
    return this.head.revision > 1n ? new Uint8Array(WARNING_BYTES + 1) : blob;
  });
  const tab = await new Tab().load();
  await tab.send(line("etcdctl put /large 1"));
  assert.deepEqual([tab.notices, tab.last("saved").revision], [["cluster-large"], 2]);
  await tab.send({ type: "undo-action" });
  assert.deepEqual([tab.last("resolved").kind, await savedKeys()], ["cluster-large", ""]);
});

test("a reset and an import keep the previous cluster as a backup", async () => {
  const tab = await new Tab().load();
  await tab.send(line("etcdctl put /a 1"));
  await tab.send({ type: "export-cluster" }, { type: "reset", boot: boot() });
  await tab.send(openTerminal());
  assert.equal(await tab.keys(), "");
  await tab.send(line("etcdctl put /b 1"));
  await tab.send({ type: "import-cluster", bytes: tab.last("file").bytes });
  await tab.send(share());
  assert.deepEqual([tab.notices, tab.all("share-unavailable").length], [["cluster-replaced", "cluster-replaced"], 1]);
  assert.equal(await savedKeys(), "/a");
  await tab.send({ type: "open-backup" });
  assert.equal(await savedKeys(), "/b");
});

test("a cluster of another replay version keeps its disks but cannot be shared", async () => {
  await (await new Tab().load()).send(line("etcdctl put /a 1"));
  await storage.update<object>("saved", (saved) => ({ ...saved, replayVersion: 0 }));
  const tab = await new Tab().load();
  await tab.send(share());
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
  const second = await new Tab().load({ ownerIsOpen: true });
  await second.send({ type: "load-progress", boots: [] });
  await second.send({ type: "export-unreadable" });
  assert.deepEqual([second.all("file").length, (await new Tab().load()).notices], [1, ["saved-cluster-damaged"]]);
});

test("each hosted copy starts with the records under the shared name, and changes only its own", async () => {
  const put = async (database: string, key: string) => {
    const tab = await new Tab().load({ database });
    await tab.send(line(`etcdctl put ${key} 1`));
    return tab.keys();
  };
  assert.equal(await put("etcdscope", "/old"), "/old");
  assert.equal(await put("etcdscope:/a/", "/a"), "/a /old");
  assert.equal(await put("etcdscope", "/file"), "/file /old");
  assert.equal(await put("etcdscope:/a/", "/again"), "/a /again /old");
});

test("an embedded view creates no database, even for a lesson", async () => {
  const tab = await new Tab().load({ database: undefined });
  const lesson = boot("{format: 1, id: a, title: A, world: {kube: false}, steps: [{text: B}]}");
  await tab.send(
    { type: "start-lesson", boot: lesson, keepRunning: false },
    { type: "load-progress", boots: [lesson] },
  );
  await tab.send(openTerminal(), line("etcdctl put /a 1"));
  assert.deepEqual([tab.notices, tab.last("progress").lessons.length, await indexedDB.databases()], [[], 1, []]);
});
