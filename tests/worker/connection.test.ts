// A cluster that real programs connect to, with the test in the place of the relay.

import assert from "node:assert/strict";
import { test } from "node:test";
import { OTHER_TAB, REPLAY_VERSION, RESET, type Welcome } from "../../web/js/messages";
import { LOG_LIMIT } from "../../web/js/worker/connection";
import type { Socket, SocketListener } from "../../web/js/worker/socket";
import * as storage from "../../web/js/worker/storage";
import { encode } from "../wasm/encode";
import { FakeClock, Tab, boot, go, line, pause, savedKeys, share } from "./tab";

const WELCOME: Welcome = { replayVersion: REPLAY_VERSION, boot: [...boot()], info: { setup: "", startDate: 0 } };
const welcome = (worker: SocketListener, changes = {}) => worker.message(JSON.stringify({ ...WELCOME, ...changes }));

class Relay implements Socket {
  worker!: SocketListener;
  received = "";
  isClosed = false;
  private calls = 0;

  constructor(private readonly greet: (worker: SocketListener) => void = welcome) {}

  open = (_token: string, worker: SocketListener) => {
    this.worker = worker;
    queueMicrotask(() => this.greet(worker));
    return this;
  };
  send = (data: string | Uint8Array) => {
    this.received += Buffer.from(data as Uint8Array).toString();
  };
  close = () => {
    this.isClosed = true;
  };

  // Writes a key through the first member's JSON gateway.
  put(key: string) {
    const body = [...Buffer.from(JSON.stringify({ key: btoa(key) }))];
    const Http = { server: { Member: 0 }, connection: 0, method: "POST", target: "/v3/kv/put", headers: [], body };
    this.worker.message(encode({ Input: { External: [++this.calls, { Http }] } }));
  }

  // The revisions in the responses so far.
  get revisions() {
    return [...this.received.matchAll(/"revision":"(\d+)"/g)].map((match) => Number(match[1]));
  }
}

// Connects, and writes /a at revision 2. `start` is an event before that write.
async function connect() {
  const [relay, clock] = [new Relay(), new FakeClock()];
  const tab = await new Tab({ clock, open: relay.open }).load({ token: "token" });
  clock.advance(500);
  await tab.send(go());
  const start = Number(tab.head.event);
  clock.advance(500);
  relay.put("/a");
  clock.advance(10);
  assert.deepEqual(relay.revisions, [2], "a response waits neither for a sleep nor for the page");
  return { relay, clock, tab, start };
}

test("a request waits while the cluster is paused or rewound, and no response is sent twice", async () => {
  const { relay, clock, tab, start } = await connect();
  await tab.send(pause());
  const end = Number(tab.head.event);
  relay.put("/b");
  clock.advance(1000);
  for (const event of [start, end, start]) await tab.send({ type: "rewind", event });
  assert.equal(tab.head.revision, 1n);
  await tab.send(go());
  clock.advance(200);
  assert.deepEqual(relay.revisions, [2]);
  clock.advance(1000);
  assert.deepEqual([relay.revisions, tab.notices], [[2, 3], []]);
});

test("changing the past closes the programs' connections, and drops their waiting requests", async () => {
  const { relay, clock, tab, start } = await connect();
  await tab.send({ type: "rewind", event: start });
  relay.put("/dropped");
  await tab.send(line("true"), go());
  assert.ok(relay.received.endsWith(RESET));
  relay.put("/b");
  clock.advance(1000);
  assert.deepEqual([relay.revisions, tab.notices], [[2, 2], ["relay-reset"]]);
  await tab.send({ type: "switch-timeline" });
  assert.ok(relay.received.endsWith(RESET));
});

test("a cluster catches up with the date from its past", async () => {
  const { relay, clock, tab, start } = await connect();
  await tab.send({ type: "rewind", event: start }, { type: "catch-up", time: 60.5e9 });
  relay.put("/b");
  clock.advance(2000);
  await tab.send(pause());
  assert.deepEqual([tab.head.now / 1_000_000_000n, relay.revisions], [62n, [2, 3]]);
});

test("a connected cluster is never saved, shared or exported, even after the relay has stopped", async () => {
  await (await new Tab().load()).send(line("etcdctl put /own 1"));
  const { relay, clock, tab } = await connect();
  relay.worker.closed(1006);
  await tab.send(line("etcdctl put /typed 1"), share(), { type: "export-cluster" });
  clock.advance(5000);
  await tab.send(pause());
  assert.deepEqual(tab.notices, ["relay-stopped", "cluster-private", "cluster-private"]);
  assert.deepEqual([...tab.all("saved"), ...tab.all("file"), ...tab.all("share-link")], []);
  assert.deepEqual([await savedKeys(), await storage.load("guest")], ["/own", undefined]);
});

test("another cluster ends the connection", async () => {
  const relay = new Relay();
  const tab = await new Tab({ open: relay.open }).load({ token: "token" });
  await tab.send({ type: "leave-guest" });
  assert.deepEqual([relay.isClosed, tab.notices, tab.all("forget-token").length], [true, ["relay-left"], 1]);
});

test("a full log ends the connection", async () => {
  const { relay, tab } = await connect();
  relay.worker.message(new Uint8Array(LOG_LIMIT));
  assert.deepEqual([relay.isClosed, tab.notices], [true, ["relay-log-full"]]);
});

test("after a refusal, the user's own cluster starts", async () => {
  await (await new Tab().load()).send(line("etcdctl put /own 1"));
  const refusals = {
    "relay-refused": new Relay((worker) => worker.closed(1006)),
    "relay-busy": new Relay((worker) => worker.closed(OTHER_TAB)),
    "relay-incompatible": new Relay((worker) => welcome(worker, { replayVersion: 0 })),
  };
  for (const [notice, { open }] of Object.entries(refusals)) {
    const tab = await new Tab({ open }).load({ token: "token" });
    assert.deepEqual([tab.notices, await tab.keys(), tab.all("forget-token").length], [[notice], "/own", 1]);
  }
});
