// Opening share links: from this and other replay versions, damaged, and over their budgets.

import assert from "node:assert/strict";
import { test } from "node:test";
import { pack, unpack } from "../../web/js/input-log";
import { Op } from "../../web/js/messages";
import { Engine, EnginePanic } from "../../web/js/worker/engine";
import { FOCUS, Tab, boot, go, line, openTerminal, savedKeys, share } from "./tab";

const DOUBLING = "a=x; while true; do a=$a$a; done";

// Returns a link with two visits that leave /a and /c. The saved cluster also has /own.
async function shared() {
  await (await new Tab().load()).send(line("for k in a b c; do etcdctl put /$k 1; done"));
  const own = await new Tab().load();
  await own.send({ type: "advance", ms: 5000 }, line("etcdctl del /b"), { type: "advance", ms: 500 }, share());
  await own.send(line("etcdctl put /own 1"));
  return own.last("share-link").payload;
}

const textOf = async (link: string) => Buffer.from(await unpack(link)).toString();
const altered = async (link: string, from: string | RegExp, to: string) =>
  pack(Buffer.from((await textOf(link)).replace(from, to)));

// Asserts that the tab has the user's own cluster, and that so has the next visit.
async function assertStopped(tab: Tab, reason: string) {
  assert.deepEqual([tab.notices, await tab.keys(), tab.watched.kind], [[reason], "/a /c /own", "own"]);
  const reloaded = await new Tab().load();
  assert.deepEqual([reloaded.notices, await reloaded.keys()], [[], "/a /c /own"]);
}

test("a link replays every visit as a guest, which survives a reload and leaves the own cluster alone", async () => {
  const guest = await new Tab().load({ link: await shared() });
  assert.deepEqual([guest.notices, guest.starts[0].focus], [[], FOCUS]);
  await guest.send(line("etcdctl put /guest 1"));
  assert.equal(await (await new Tab().load({ link: "AAAA" })).keys(), "/a /c /own");
  const reloaded = await new Tab().load();
  assert.deepEqual([reloaded.starts[0].kind, await reloaded.keys()], ["link", "/a /c /guest"]);
  await reloaded.send({ type: "leave-guest" });
  assert.equal(await (await new Tab().load()).keys(), "/a /c /own");
});

const EXERCISE = { format: 1, id: "a", title: "A", world: { kube: false }, steps: [{ text: "B" }] };

for (const request of [
  { type: "leave-guest" },
  { type: "reset", boot: boot() },
  { type: "start-lesson", boot: boot(JSON.stringify(EXERCISE)), keepRunning: false },
] as const) {
  test(`work in a link's cluster can be restored after ${request.type}, also what was rewound`, async () => {
    const link = await shared();
    const unchanged = await new Tab().load({ link });
    await unchanged.send(request);
    assert.deepEqual(unchanged.notices, []);

    const tab = await new Tab().load({ link });
    const event = Number(tab.head.event);
    await tab.send({ type: "advance", ms: 500 }, line("etcdctl put /guest 1"));
    await tab.send({ type: "rewind", event });
    // A double click sends it twice.
    await tab.send(request);
    await tab.send(request);
    assert.deepEqual(tab.notices, ["guest-replaced"]);
    await tab.send({ type: "return-to-guest" });
    assert.equal(await (await new Tab().load()).keys(), "/a /c /guest");
    assert.equal(await savedKeys(), "/a /c /own");
  });
}

test("the work in several guests is restored in turn, until it is discarded", async () => {
  const tab = await new Tab().load({ link: await shared() });
  for (const key of ["/x", "/y", "/z"]) {
    await tab.send({ type: "reset", boot: boot() });
    await tab.send(openTerminal(), go(), line(`etcdctl put ${key} 1`));
  }
  for (const key of ["/y", "/x", "/z", "/y"]) {
    await tab.send({ type: "return-to-guest" });
    assert.equal(await tab.keys(), key);
  }
  assert.deepEqual(tab.all("resolved"), []);
  await tab.send({ type: "discard-guests" }, { type: "return-to-guest" });
  assert.deepEqual([tab.last("resolved").kind, await tab.keys()], ["guest-replaced", "/y"]);
});

for (const type of ["return-to-guest", "discard-guests"] as const) {
  test(`work in a guest that was left guards the tab until ${type}`, async () => {
    const tab = await new Tab().load({ link: await shared() });
    await tab.send(line("etcdctl put /guest 1"));
    assert.deepEqual(tab.all("at-risk"), []);
    await tab.send({ type: "leave-guest" });
    assert.equal(tab.last("at-risk").atRisk, true);
    await tab.send({ type });
    assert.equal(tab.last("at-risk").atRisk, false);
  });
}

test("opening a link offers the work in the guest that it replaces, and guards the tab", async () => {
  const link = await shared();
  await (await new Tab().load({ link })).send(line("etcdctl put /guest 1"));
  const tab = await new Tab().load({ link });
  assert.deepEqual([await tab.keys(), tab.notices, tab.last("at-risk").atRisk], ["/a /c", ["guest-replaced"], true]);
  await tab.send({ type: "return-to-guest" });
  assert.equal(await (await new Tab().load()).keys(), "/a /c /guest");
});

test("reopening after an error starts the user's own cluster, and offers the work in the guest", async () => {
  await (await new Tab().load({ link: await shared() })).send(line("etcdctl put /guest 1"));
  const tab = await new Tab().load({ reopened: true });
  assert.deepEqual([await tab.keys(), tab.notices], ["/a /c /own", ["guest-replaced"]]);
  await tab.send({ type: "return-to-guest" });
  assert.equal(await (await new Tab().load()).keys(), "/a /c /guest");
});

test("a guest whose replay panics is not saved as the user's own cluster", async (t) => {
  const tab = await new Tab().load({ link: await shared() });
  await tab.send(line("etcdctl put /offending 1"));
  await tab.send({ type: "leave-guest" });
  const { call } = Engine.prototype;
  t.mock.method(Engine.prototype, "call", function (this: Engine, op: Op, body = new Uint8Array()) {
    if (op === Op.Command && Buffer.from(body).includes("/offending")) throw new EnginePanic("unreachable");
    return call.call(this, op, body);
  });
  await tab.send({ type: "return-to-guest" });
  assert.deepEqual([tab.notices, await savedKeys()], [["guest-replaced", "crashed"], "/a /c /own"]);
  assert.equal(tab.starts.at(-1)!.kind, "link");
});

test("a link from another replay version is replayed by virtual time, also when it is shared again", async () => {
  const exact = await new Tab().load({ link: await shared() });
  await exact.send(share());
  const link = await altered(exact.last("share-link").payload, /"(replay_version|event|end)":\d+/g, '"$1":0');
  const tab = await new Tab().load({ link });
  assert.ok(Math.abs(Number(tab.head.now - exact.head.now)) < 1e8);
  assert.deepEqual([tab.notices, await tab.keys()], [["link-approximate"], "/a /c"]);
});

test("a truncated link does not lead to the previous link's cluster", async () => {
  const link = await shared();
  await new Tab().load({ link });
  await assertStopped(await new Tab().load({ link: link.slice(0, -40) }), "link-damaged");
});

test("a link is stopped at its memory budget while it is replayed", async () => {
  const link = await altered(await shared(), "etcdctl del /b", DOUBLING);
  await assertStopped(await new Tab().load({ link }), "guest-out-of-memory");
});

test("a link is stopped at its memory budget after it has opened", async () => {
  const tab = await new Tab().load({ link: await altered(await shared(), "etcdctl del /b", `sleep 2; ${DOUBLING}`) });
  assert.deepEqual(tab.notices, []);
  await tab.send({ type: "advance", ms: 3000 });
  await tab.send(openTerminal());
  await assertStopped(tab, "guest-out-of-memory");
});

for (const type of ["start-lesson", "preview"] as const) {
  test(`a set-up at the memory limit leaves the running cluster as it is after ${type}`, async () => {
    const tab = await new Tab().load();
    await tab.send(line("etcdctl put /own 1"));
    await tab.send({ type, boot: boot(JSON.stringify({ ...EXERCISE, setup: [DOUBLING] })), keepRunning: true });
    const watched = tab.all("watch").map(({ cluster }) => cluster.kind);
    assert.deepEqual(watched, ["own", type === "preview" ? type : "lesson", "own"]);
    assert.deepEqual([tab.notices, tab.starts.length, await tab.keys()], [["guest-out-of-memory"], 1, "/own"]);
  });
}

test("a job at the memory limit costs the learner one input, and then stops the lesson", async () => {
  const tab = await new Tab().load();
  const setup = [`(sleep 5; ${DOUBLING}) &`];
  await tab.send({ type: "start-lesson", boot: boot(JSON.stringify({ ...EXERCISE, setup })), keepRunning: true });
  await tab.send(openTerminal(), go(), line("etcdctl put /a 1"), line("etcdctl put /b 1"));
  for (const _ of [1, 2]) await tab.send({ type: "advance", ms: 6000 });
  assert.deepEqual([tab.notices, tab.starts.at(-1)!.kind], [["crashed", "guest-out-of-memory"], "own"]);
});
