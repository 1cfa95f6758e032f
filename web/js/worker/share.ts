// Share links, which contain a cluster's configuration and every input.

import { type Run, decodeLog, encodeLog, pack, unpack } from "../input-log";
import { type Bytes, KINDS, type LinkRequest, Op, type OpenedLink } from "../messages";
import { Engine, MEMORY_LIMIT, jsonBody } from "./engine";
import type { Outbox } from "./outbox";
import type { RunningCluster } from "./saver";
import { type Origin, Timeline } from "./timeline";

// Builds the body of `Op.Link`.
function linkRequest(focus: Bytes, runs: Run[]): Uint8Array {
  const entries = runs.flatMap((run) => [...run.inputs, run]);
  const moments = entries.map(({ moment }) => ({ time: Number(moment?.time ?? 0), busy: moment?.busy ?? false }));
  return jsonBody<LinkRequest>({ focus: [...focus], moments }, encodeLog(runs, []));
}

// Sends the page what it needs for a link to the running cluster or lesson.
export function share(outbox: Outbox, { timeline, kind }: RunningCluster, focus: Bytes) {
  const { sharing } = KINDS[kind];
  if (sharing === "exercise") return outbox.post({ type: "share-lesson", boot: timeline.origin.boot });
  if (sharing === "never") return outbox.notice("cluster-private");
  if (!timeline.earlierRuns) return outbox.post({ type: "share-unavailable" });
  const text = timeline.engine.query(Op.Link, linkRequest(focus, [...timeline.earlierRuns, timeline.run()]));
  return pack(text).then((payload) => outbox.post({ type: "share-link", payload }));
}

// Decodes a link and replays all its runs but the last, each from the disks of the previous one. Returns the last run
// and its origin. Throws an `EngineError` if the engine cannot read the link, or `OutOfMemory`.
export async function openLink(module: WebAssembly.Module, outbox: Outbox, payload: string, id: string) {
  const engine = new Engine(module, MEMORY_LIMIT);
  const [{ focus, exact }, log] = engine.queryJson<OpenedLink>(Op.OpenLink, await unpack(payload));
  const link = decodeLog(log);
  const past: Run[] = [];
  let origin: Origin = { boot: link.boot, id };
  for (const run of link.runs.slice(0, -1)) {
    const timeline = new Timeline(module, outbox, MEMORY_LIMIT, origin, undefined);
    origin = { ...origin, saved: timeline.savedStateAfter(run) };
    past.push(timeline.run());
  }
  return { origin, past, run: link.runs.at(-1)!, focus: Uint8Array.from(focus), exact };
}
