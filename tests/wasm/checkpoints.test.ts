// The worker's checkpoints restore memory exactly, even after thinning.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { Checkpoints } from "../../web/js/worker/checkpoints";
import type { Head } from "../../web/js/worker/engine";

const digest = (memory: WebAssembly.Memory) => createHash("sha256").update(new Uint8Array(memory.buffer)).digest("hex");

test("memory that changes and grows is restored exactly", () => {
  const [memory, points, was] = [new WebAssembly.Memory({ initial: 16 }), new Checkpoints(), [] as string[]];
  for (let event = 0; event < 60; event++) {
    if (event % 7 === 0) memory.grow(1);
    const bytes = new Uint8Array(memory.buffer);
    for (let at = event; at < bytes.length; at += 61 + event) bytes[at] += event;
    points.take(memory, { event: BigInt(event), now: 0n } as Head, 0, 0);
    was.push(digest(memory));
  }
  const kept = points.list.map((point) => point.event);
  assert.ok(kept.length > 3 && kept.length < 30 && kept[1] - kept[0] > 1n && kept.includes(58n), String(kept));
  for (const event of kept.toReversed()) {
    const fresh = new WebAssembly.Memory({ initial: 1 });
    points.cut(event, 0);
    points.load(fresh);
    assert.equal(digest(fresh), was[Number(event)], `event ${event}`);
  }
});
