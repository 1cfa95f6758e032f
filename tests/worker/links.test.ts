// Opening share links: from this and other replay versions, damaged, and over their budgets.

import assert from "node:assert/strict";
import { test } from "node:test";
import { pack, unpack } from "../../web/js/input-log";
import { BUDGET_SECONDS, Watchdog } from "../../web/js/watchdog";
import { Tab, boot, line, openTerminal, share } from "./tab";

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
  assert.deepEqual([tab.notices, await tab.keys(), tab.last("watchdog").enabled], [[reason], "/a /c /own", false]);
  const reloaded = await new Tab().load();
  assert.deepEqual([reloaded.notices, await reloaded.keys()], [[], "/a /c /own"]);
}

test("a link replays every visit as a guest, which survives a reload and leaves the own cluster alone", async () => {
  const guest = await new Tab().load({ link: await shared() });
  assert.deepEqual([guest.notices, [...guest.last("link-opened").focus]], [[], [0, 0, 0, 1]]);
  await guest.send(line("etcdctl put /guest 1"));
  assert.equal(await (await new Tab().load({ link: "AAAA" })).keys(), "/a /c /own");
  const reloaded = await new Tab().load();
  assert.deepEqual([reloaded.all("guest").length, await reloaded.keys()], [1, "/a /c /guest"]);
  await reloaded.send({ type: "leave-guest" });
  assert.equal(await (await new Tab().load()).keys(), "/a /c /own");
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
  await assertStopped(await new Tab().load({ link }), "link-out-of-memory");
});

test("a link is stopped at its memory budget after it has opened", async () => {
  const tab = await new Tab().load({ link: await altered(await shared(), "etcdctl del /b", `sleep 2; ${DOUBLING}`) });
  assert.deepEqual(tab.notices, []);
  await tab.send({ type: "advance", ms: 3000 });
  await tab.send(openTerminal());
  await assertStopped(tab, "link-out-of-memory");
});

test("the set-up of a linked exercise has the same budgets", async () => {
  const tab = await new Tab().load();
  const exercise = {
    format: 1,
    id: "a",
    title: "A",
    world: { kube: false },
    setup: [DOUBLING],
    steps: [{ text: "B" }],
  };
  await tab.send({ type: "start-lesson", boot: boot(JSON.stringify(exercise)), keepRunning: true });
  const watched = tab.messages.flatMap((message) => (message.type === "watchdog" ? [message.enabled] : []));
  assert.deepEqual([tab.notices, watched.slice(-2), await tab.keys()], [["link-out-of-memory"], [true, false], ""]);
});

test("a link that the watchdog has stopped is not resumed", async () => {
  const link = await shared();
  for (const options of [{ link }, {}]) assert.ok((await new Tab().load(options)).last("watchdog").enabled);
  await assertStopped(await new Tab().load({ link, timedOut: true }), "link-timeout");
});

test("the watchdog expires only after the whole budget without a response", (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const expire = t.mock.fn();
  const watchdog = new Watchdog(() => {}, expire);
  watchdog.setEnabled(true);
  t.mock.timers.tick(5000);
  watchdog.reset();
  t.mock.timers.tick((BUDGET_SECONDS - 1) * 1000);
  assert.equal(expire.mock.callCount(), 0);
  t.mock.timers.tick(1000);
  assert.equal(expire.mock.callCount(), 1);
});
