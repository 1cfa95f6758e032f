// Which of several tabs saves the cluster.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Tab, boot, go, line, openTerminal, savedKeys } from "./tab";

const put = (key: string) => line(`etcdctl put ${key} 1`);
const state = (tab: Tab) => tab.last("ownership").state;
const OWNER_CLOSED = { type: "tabs-changed", ownerIsOpen: false } as const;

// The first tab has written /a before the second opened, and /b afterwards.
async function twoTabs() {
  const first = await new Tab().load();
  await first.send(put("/a"));
  const second = await new Tab().load({ ownerIsOpen: true });
  await first.send(put("/b"));
  return [first, second];
}

test("a second tab runs a copy, which outlasts a guest and is not saved", async () => {
  const [, second] = await twoTabs();
  await second.send(put("/copy"));
  await second.send({ type: "preview", boot: boot() });
  await second.send({ type: "leave-guest" });
  await second.send(openTerminal());
  assert.deepEqual([state(second), await second.keys(), await savedKeys()], ["other-tab", "/a /copy", "/a /b"]);
  assert.deepEqual([second.all("saved"), second.last("at-risk").atRisk], [[], true]);
});

for (const request of [{ type: "take-over" } as const, OWNER_CLOSED]) {
  test(`after ${request.type}, an unchanged copy has the latest save, and the former owner cannot write`, async () => {
    const [first, second] = await twoTabs();
    await second.send(request);
    await second.send(openTerminal(), go(), put("/c"));
    // Nothing has notified the first tab.
    await first.send(put("/late"), { type: "reset", boot: boot() });
    assert.deepEqual([state(first), state(second), await savedKeys()], ["other-tab", "this-tab", "/a /b /c"]);
  });
}

test("a changed copy replaces the saved cluster only on request, and keeps it as the backup", async () => {
  const [, second] = await twoTabs();
  await second.send(put("/copy"));
  await second.send(OWNER_CLOSED);
  assert.deepEqual([state(second), await savedKeys()], ["vacant", "/a /b"]);
  await second.send({ type: "take-over" });
  assert.deepEqual([second.notices, second.last("at-risk").atRisk], [["copy-saved"], false]);
  assert.equal(await savedKeys(), "/a /copy");
  await second.send({ type: "open-backup" });
  assert.equal(await savedKeys(), "/a /b");
});

test("taking over from an open tab keeps a changed copy as the backup", async () => {
  const [, second] = await twoTabs();
  await second.send(put("/copy"));
  await second.send({ type: "take-over" });
  assert.deepEqual([second.notices, await savedKeys()], [["cluster-replaced"], "/a /b"]);
  await second.send({ type: "open-backup" });
  assert.equal(await savedKeys(), "/a /copy");
});

test("of two tabs that start at once, one saves", async () => {
  const tabs = await Promise.all([new Tab().load(), new Tab().load()]);
  await Promise.all(tabs.map((tab, i) => tab.send(put(`/${i}`))));
  assert.deepEqual([tabs.map(state), await savedKeys()], [["other-tab", "this-tab"], "/1"]);
});
