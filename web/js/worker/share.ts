// Share links, which contain a cluster's configuration and every input.

import { decodeLog, encodeLog, pack, unpack } from "../input-log";
import type { Bytes } from "../messages";
import { bootWithSaved } from "./commands";
import { Engine, OP } from "./engine";
import type { Outbox } from "./outbox";
import type { RunningCluster } from "./saver";
import { Timeline } from "./timeline";

// Sends the page what it needs for a link to the running cluster or lesson.
export function share(outbox: Outbox, { timeline, guest }: RunningCluster) {
  if (guest === "lesson") return outbox.post({ type: "share-lesson", boot: timeline.boot });
  if (!timeline.earlierRuns) return outbox.post({ type: "share-unavailable" });
  const text = timeline.engine.query(OP.link, encodeLog(timeline.earlierRuns, timeline.run().inputs));
  void pack(text).then((payload) => outbox.post({ type: "share-link", payload }));
}

// Decodes a link and replays all its runs but the last, each from the disks of the previous one. Returns the last run and its boot
// message. Throws an `EngineError` if the link is from another build.
export async function openLink(module: WebAssembly.Module, outbox: Outbox, newClusterBoot: Bytes, payload: string) {
  const link = decodeLog(new Engine(module).query(OP.open, await unpack(payload)));
  const past = link.runs.slice(0, -1);
  let { boot } = link;
  for (const run of past) boot = bootWithSaved(newClusterBoot, new Timeline(module, outbox, boot, undefined).savedStateAfter(run));
  return { boot, past, run: link.runs.at(-1)! };
}
