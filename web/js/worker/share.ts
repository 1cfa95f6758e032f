// Share links, which contain a cluster's configuration and every input.

import { decodeLog, encodeLog, pack, unpack } from "../input-log";
import { Op } from "../messages";
import { Engine } from "./engine";
import type { Outbox } from "./outbox";
import type { RunningCluster } from "./saver";
import { type Origin, Timeline } from "./timeline";

// Sends the page what it needs for a link to the running cluster or lesson.
export function share(outbox: Outbox, { timeline, guest }: RunningCluster) {
  if (guest === "lesson") return outbox.post({ type: "share-lesson", boot: timeline.origin.boot });
  if (!timeline.earlierRuns) return outbox.post({ type: "share-unavailable" });
  const text = timeline.engine.query(Op.Link, encodeLog(timeline.earlierRuns, timeline.run().inputs));
  return pack(text).then((payload) => outbox.post({ type: "share-link", payload }));
}

// Decodes a link and replays all its runs but the last, each from the disks of the previous one. Returns the last run
// and its origin. Throws an `EngineError` if the link is from another replay version.
export async function openLink(module: WebAssembly.Module, outbox: Outbox, payload: string) {
  const link = decodeLog(new Engine(module).query(Op.Open, await unpack(payload)));
  const past = link.runs.slice(0, -1);
  let origin: Origin = { boot: link.boot };
  for (const run of past)
    origin = { ...origin, saved: new Timeline(module, outbox, origin, undefined).savedStateAfter(run) };
  return { origin, past, run: link.runs.at(-1)! };
}
