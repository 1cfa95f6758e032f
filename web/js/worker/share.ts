// Share links, which contain a cluster's configuration and every input.

import { type Run, decodeLog, encodeLog, pack, unpack } from "../input-log";
import { type Bytes, KINDS, Op } from "../messages";
import { Engine, MEMORY_LIMIT } from "./engine";
import type { Outbox } from "./outbox";
import type { RunningCluster } from "./saver";
import { type Origin, Timeline } from "./timeline";

// Builds the body of `Op.Link`.
function linkRequest(focus: Bytes, runs: Run[]): Uint8Array {
  const entries = runs.flatMap((run) => [...run.inputs, run]);
  const log = encodeLog(runs, []);
  const start = 8 + focus.length;
  const body = new Uint8Array(start + 9 * entries.length + log.length);
  const view = new DataView(body.buffer);
  view.setUint32(0, focus.length, true);
  body.set(focus, 4);
  view.setUint32(start - 4, 9 * entries.length, true);
  entries.forEach(({ moment }, i) => {
    view.setBigUint64(start + 9 * i, moment?.time ?? 0n, true);
    view.setUint8(start + 9 * i + 8, moment?.busy ? 1 : 0);
  });
  body.set(log, body.length - log.length);
  return body;
}

// Sends the page what it needs for a link to the running cluster or lesson.
export function share(outbox: Outbox, { timeline, kind }: RunningCluster, focus: Bytes) {
  const { sharing } = KINDS[kind];
  if (sharing === "exercise") return outbox.post({ type: "share-lesson", boot: timeline.origin.boot });
  if (sharing === "never") return outbox.notice("relay-private");
  if (!timeline.earlierRuns) return outbox.post({ type: "share-unavailable" });
  const text = timeline.engine.query(Op.Link, linkRequest(focus, [...timeline.earlierRuns, timeline.run()]));
  return pack(text).then((payload) => outbox.post({ type: "share-link", payload }));
}

// Decodes a link and replays all its runs but the last, each from the disks of the previous one. Returns the last run
// and its origin. Throws an `EngineError` if the engine cannot read the link, or `OutOfMemory`.
export async function openLink(module: WebAssembly.Module, outbox: Outbox, payload: string) {
  const response = new Engine(module, MEMORY_LIMIT).query(Op.OpenLink, await unpack(payload));
  const focus = response.slice(5, 5 + new DataView(response.buffer).getUint32(1, true));
  const link = decodeLog(response.subarray(5 + focus.length));
  const past: Run[] = [];
  let origin: Origin = { boot: link.boot, memoryLimit: MEMORY_LIMIT };
  for (const run of link.runs.slice(0, -1)) {
    const timeline = new Timeline(module, outbox, origin, undefined);
    origin = { ...origin, saved: timeline.savedStateAfter(run) };
    past.push(timeline.run());
  }
  return { origin, past, run: link.runs.at(-1)!, focus, exact: response[0] === 1 };
}
