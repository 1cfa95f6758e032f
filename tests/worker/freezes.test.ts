// When a cluster counts as frozen, and what starts afterwards. A worker cannot hang here, so each test names the
// cluster that the page would report.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { ClusterKind } from "../../web/js/messages";
import { Watchdog } from "../../web/js/watchdog";
import { Tab, boot, go, line, openTerminal, savedKeys, share } from "./tab";

// Returns the seconds of silence at which the user is told, and at which the cluster is stopped.
function silence(kind: ClusterKind) {
  const events: string[] = [];
  let second = 0;
  const note = (what: string) => () => events.push(`${what} at ${second}`);
  const watchdog = new Watchdog({ ping() {}, report: note("notice"), expire: note("stop") });
  watchdog.watch({ kind, id: "" });
  while (++second < 70) watchdog.tick();
  return events;
}

test("only someone else's cluster is stopped without asking", () => {
  const notices = ["notice at 10", "notice at 40"];
  for (const kind of ["link", "lesson", "replay", "preview", "presentation"] as const)
    assert.deepEqual(silence(kind), [...notices, "stop at 60"]);
  for (const kind of ["own", "connected", "backup", "stand-in"] as const) assert.deepEqual(silence(kind), notices);
});

test("a response withdraws the notice, and restarts the count", () => {
  const reports: unknown[] = [];
  const watchdog = new Watchdog({
    ping() {},
    report: (cluster) => reports.push(cluster?.kind),
    expire: assert.fail as () => void,
  });
  watchdog.watch({ kind: "link", id: "" });
  for (const seconds of [9, 9, 39, 39]) {
    for (let n = 0; n < seconds; n++) watchdog.tick();
    watchdog.reset();
  }
  assert.deepEqual(reports, ["link", undefined, "link", undefined]);
});

// Returns a tab whose own cluster has /own, and a link to a cluster with /link.
async function ownAndLink() {
  const tab = await new Tab().load();
  await tab.send(line("etcdctl put /link 1"));
  await tab.send(share());
  await tab.send(line("etcdctl del /link; etcdctl put /own 1"));
  return { tab, link: tab.last("share-link").payload };
}

const after = (tab: Tab) => new Tab().load({ frozen: tab.watched });

// Sends a request that replaces the cluster, and returns the new one's kind and keys.
async function switchWith(tab: Tab, request: Parameters<Tab["send"]>[0]) {
  await tab.send(request);
  await tab.send(openTerminal());
  return [tab.starts.at(-1)!.kind, await tab.keys()];
}

test("a frozen link is not resumed, and can be opened paused", async () => {
  const { link } = await ownAndLink();
  const tab = await after(await new Tab().load({ link }));
  assert.deepEqual([tab.notices, await tab.keys()], [["guest-frozen"], "/own"]);
  assert.deepEqual((await new Tab().load({ ownerIsOpen: true })).notices, []);
  assert.deepEqual(await switchWith(tab, { type: "retry-guest" }), ["link", "/link"]);
  assert.equal(tab.starts.at(-1)!.paused, true);
});

test("the work in a frozen link is offered at every visit, until it is discarded", async () => {
  const guest = await new Tab().load({ link: (await ownAndLink()).link });
  await guest.send(line("etcdctl put /work 1"));
  assert.deepEqual((await after(guest)).notices, ["guest-replaced", "guest-stopped"]);
  const tab = await new Tab().load();
  assert.deepEqual([tab.notices, await tab.keys()], [["guest-replaced"], "/own"]);
  await tab.send({ type: "discard-guests" });
  assert.deepEqual((await new Tab().load()).notices, []);
});

test("the work that a frozen link has replaced reaches the next worker", async () => {
  const { link } = await ownAndLink();
  await (await new Tab().load({ link })).send(line("etcdctl put /work 1"));
  const frozen = await new Tab().load({ link });
  const tab = await new Tab().load({ frozen: frozen.watched, replacedGuests: frozen.last("replaced-guests").guests });
  assert.deepEqual(await switchWith(tab, { type: "return-to-guest" }), ["link", "/link /work"]);
});

test("a frozen lesson starts from its first step, and its attempt can be opened", async () => {
  const steps = [{ text: "B", goals: [{ text: "C", cel: "false" }] }];
  const lesson = boot(JSON.stringify({ format: 1, id: "a", title: "A", world: { kube: false }, steps }));
  const start = { type: "start-lesson", boot: lesson, keepRunning: true } as const;
  const frozen = await new Tab().load();
  await frozen.send(start);
  await frozen.send(openTerminal(), go());
  for (const key of ["/a", "/b", "/c"]) await frozen.send(line(`etcdctl put ${key} 1`));
  const tab = await after(frozen);
  assert.deepEqual(await switchWith(tab, start), ["lesson", ""]);
  assert.deepEqual(tab.notices, ["guest-frozen", "attempt-frozen"]);
  assert.deepEqual(await switchWith(tab, { type: "retry-guest" }), ["lesson", "/a /b /c"]);
  await tab.send({ type: "leave-guest" });
  assert.deepEqual(await switchWith(tab, start), ["lesson", "/a /b /c"]);
});

test("the user's frozen cluster stays saved behind a stand-in, until it is retried", async () => {
  const first = await after((await ownAndLink()).tab);
  await first.send(line("etcdctl put /temporary 1"));
  const tab = await new Tab().load();
  assert.deepEqual([tab.notices, tab.starts[0].kind, await tab.keys()], [["own-frozen"], "stand-in", ""]);
  await tab.send({ type: "preview", boot: boot() });
  assert.deepEqual(await switchWith(tab, { type: "leave-guest" }), ["stand-in", ""]);
  assert.deepEqual(await switchWith(tab, { type: "retry-own" }), ["own", "/own"]);
  assert.equal(await savedKeys(), "/own");
});

test("a frozen cluster can be downloaded, and is kept when the previous one returns", async () => {
  const { tab: frozen } = await ownAndLink();
  await switchWith(frozen, { type: "reset", boot: boot() });
  await frozen.send(line("etcdctl put /new 1"));
  const tab = await after(frozen);
  await tab.send({ type: "export-own" });
  assert.deepEqual(
    [tab.notices, Buffer.from(tab.last("file").bytes).includes("/new")],
    [["own-frozen-with-backup"], true],
  );
  for (const keys of ["/own", "/new"]) assert.deepEqual(await switchWith(tab, { type: "open-backup" }), ["own", keys]);
});

test("a cluster file that freezes before it is saved casts no suspicion on the saved cluster", async () => {
  await ownAndLink();
  const tab = await new Tab().load({ frozen: { kind: "own", id: "of the file" } });
  assert.deepEqual([tab.notices, await tab.keys()], [["guest-stopped"], "/own"]);
});
