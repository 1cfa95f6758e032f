// Every request gets one response, and virtual time follows the clock.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Op } from "../../web/js/messages";
import { Engine, EnginePanic } from "../../web/js/worker/engine";
import {
  FakeClock,
  Tab,
  boot,
  breakAtEtcdctl,
  clearStorage,
  engine,
  follow,
  go,
  line,
  openTerminal,
  pause,
  share,
  untilIdle,
  writeFile,
} from "./tab";

const advance = (ms: number) => ({ type: "advance", ms }) as const;
const elapsedMs = (tab: Tab, since: bigint) => Number(tab.head.now - since) / 1e6;

test("requests wait for a retried download, and only inputs outside the terminals are kept", async () => {
  const downloads = [() => Promise.reject(new Error("offline")), async () => engine];
  const tab = new Tab({ downloadEngine: () => downloads.shift()!() });
  const early = tab.send(writeFile("a", "kept"), openTerminal(), line("echo dropped >> a"));
  const loaded = tab.load();
  await tab.next(({ type }) => type === "download-failed");
  assert.deepEqual(tab.all("done"), []);
  await Promise.all([tab.send({ type: "retry-download" }), early, loaded]);
  assert.match(await tab.send(line("cat a | tr a-z A-Z")), /KEPT(?!DROPPED)/);
});

const GARBAGE = Uint8Array.of(255);

test("rejected requests are answered, also if no cluster starts", async () => {
  const tab = await new Tab().load();
  await tab.send(
    { type: "command", bytes: GARBAGE },
    { type: "reset", boot: GARBAGE },
    { type: "import-cluster", bytes: boot() },
  );
  assert.deepEqual(tab.notices, ["rejected", "rejected", "rejected"]);
  clearStorage();
  const broken = new Tab();
  await broken.send({ type: "start", boot: GARBAGE, offline: false }, go());
  await broken.send(share());
  assert.deepEqual(broken.notices, ["fatal"]);
});

test("a panic is reported, and its input is undone", async (t) => {
  const { call } = Engine.prototype;
  t.mock.method(Engine.prototype, "call", function (this: Engine, op: Op, body = new Uint8Array()) {
    const response = call.call(this, op, body);
    if (op === Op.Command && Buffer.from(body).includes("/offending")) throw new EnginePanic("unreachable");
    return response;
  });
  const tab = await new Tab().load();
  await tab.send(line("etcdctl put /a 1"));
  await tab.send(line("etcdctl put /offending 1"));
  const report = /^seed 1, event \d+: unreachable; last inputs: etcdctl put \/a 1 \| etcdctl put \/offending 1$/;
  assert.match(tab.last("notice").detail, report);
  assert.deepEqual([tab.notices, tab.head.mode, await tab.keys()], [["crashed"], "real-time", "/a"]);
});

test("a terminal opened for the previous cluster is not opened in the next", async () => {
  const tab = await new Tab().load();
  const [, output] = await Promise.all([tab.send({ type: "reset", boot: boot() }), tab.send(openTerminal())]);
  assert.doesNotMatch(output, /\$/);
});

test("a request of the previous cluster is not followed in the next", async (t) => {
  const tab = await new Tab().load();
  const { mock } = t.mock.method(Engine.prototype, "call");
  const commands = () => mock.calls.filter(({ arguments: [op] }) => op === Op.Command).length;
  await Promise.all([tab.send({ type: "reset", boot: boot() }), tab.send(follow(7))]);
  assert.equal(commands(), 0);
  await tab.send(follow(7));
  assert.equal(commands(), 1);
});

test("under the manual clock, a command runs until it ends or for one second", async () => {
  const tab = await new Tab().load();
  const start = tab.head.now;
  assert.match(await tab.send(line("sleep 0.3; echo $((1 + 1))nd")), /2nd/);
  assert.equal(Math.round(elapsedMs(tab, start) / 10), 30);
  assert.doesNotMatch(await tab.send(line("sleep 5; echo $((1 + 2))rd")), /3rd/);
  assert.doesNotMatch(await tab.send(advance(3950)), /3rd/);
  assert.match(await tab.send(advance(100)), /3rd/);
});

test("under the manual clock, neither a watch in another terminal nor endless output holds a command up", async () => {
  const tab = await new Tab().load();
  await tab.send(openTerminal(2), line("etcdctl watch /a", 2));
  const start = tab.head.now;
  assert.match(await tab.send(line("etcdctl put /a $((6 * 7))")), /OK/);
  assert.ok(elapsedMs(tab, start) < 200);
  assert.match(await tab.send(line("seq 30000")), /\n30000\n/);
  assert.ok((await tab.send(line("yes"))).length < 2e6);
});

test("under the manual clock, neither the speed nor the arrival of requests changes the outcome", async () => {
  const [one, other] = [await new Tab().load({ ownerIsOpen: true }), await new Tab().load({ ownerIsOpen: true })];
  for (const request of [line("etcdctl put /a 1"), advance(700), line("etcdctl put /b 1")]) await one.send(request);
  const steps = Array.from({ length: 100 }, () => advance(7));
  await Promise.all([go(1), line("etcdctl put /a 1"), ...steps, line("etcdctl put /b 1")].map((r) => other.send(r)));
  assert.deepEqual([other.head.event, other.head.now], [one.head.event, one.head.now]);
});

test("under the manual clock, a paused cluster moves only for a step, and a breakpoint pauses it", async () => {
  const tab = await new Tab().load();
  const { event } = tab.head;
  await tab.send(pause(), line("etcdctl put /a 1"), advance(1000));
  assert.equal(tab.head.event, event);
  assert.match(await tab.send(untilIdle()), /OK/);
  await tab.send(breakAtEtcdctl(), go(), line("sleep 2; etcdctl put /b 1"));
  assert.doesNotMatch(await tab.send(advance(5000)), /OK/);
  assert.equal(tab.head.mode, "paused");
});

test("in real time, the cluster follows the clock at its speed, and an update waits for the page", async () => {
  const clock = new FakeClock();
  const tab = await new Tab({ clock }).load({ ownerIsOpen: true });
  await tab.send(go(2000));
  const [start, count] = [tab.head.now, tab.all("response").length];
  clock.advance(1000);
  assert.equal(tab.all("response").length, count);
  tab.outbox.acknowledge(count, tab.outbox.pace);
  clock.advance(50);
  assert.equal(tab.all("response").length, count + 1);
  assert.ok(Math.abs(elapsedMs(tab, start) - 2000) <= 100, String(elapsedMs(tab, start)));
  const step = tab.send(line("etcdctl put /a 1"), untilIdle());
  // Without waiting for the step, the response would be sent in the meantime.
  await new Promise(setImmediate);
  clock.advance(50);
  assert.deepEqual([/OK/.test(await step), tab.messages.at(-1)!.type], [true, "done"]);
});

test("a hidden page gets no updates, and an idle one two a second", async () => {
  const clock = new FakeClock();
  const tab = await new Tab({ clock }).load({ ownerIsOpen: true });
  await tab.send(go());
  const updates = (active: number, idle: number) => {
    const before = tab.all("response").length;
    for (let ms = 0; ms < 4000; ms += 20) {
      tab.outbox.acknowledge(tab.outbox.unacknowledged, { active, idle });
      clock.advance(20);
    }
    return tab.all("response").length - before;
  };
  assert.equal(updates(Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY), 0);
  assert.equal(updates(0, 500), 8);
});
