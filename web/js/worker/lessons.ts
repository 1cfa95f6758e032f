// Produces the running lesson's result file, and saves, resumes, exports and imports lesson progress.

import { decodeLog, encodeLog } from "../input-log";
import { type Bytes, errorMessage } from "../messages";
import { EngineError, OP } from "./engine";
import type { Outbox } from "./outbox";
import * as progress from "./progress";
import type { Timeline } from "./timeline";

function lengthPrefixed(text: string): number[] {
  const bytes = new TextEncoder().encode(text);
  return [...new Uint8Array(new Uint32Array([bytes.length]).buffer), ...bytes];
}

function resultFile(timeline: Timeline, learner: string, firstTries: unknown[] = []): Bytes {
  const head = [...lengthPrefixed(learner), ...lengthPrefixed(JSON.stringify(firstTries))];
  const inputs = encodeLog([], timeline.run().inputs);
  const body = new Uint8Array(head.length + inputs.length);
  body.set(head);
  body.set(inputs, head.length);
  return timeline.engine.query(OP.result, body);
}

const parse = (file: Bytes): progress.Result => JSON.parse(new TextDecoder().decode(file));
const report = (outbox: Outbox, all: progress.Progress) => outbox.post({ type: "progress", lessons: progress.summary(all) });

export function exportResult(outbox: Outbox, timeline: Timeline, learner: string) {
  const bytes = resultFile(timeline, learner);
  // Include the learner's name, because a teacher collects many files.
  const name = `${parse(bytes).lesson.id}-${learner}`.replace(/[^\p{L}\p{N}]+/gu, "-").replace(/-$/, "");
  outbox.post({ type: "file", name: `${name}.json`, bytes });
}

// Saves the running lesson's progress, if storage is available.
export async function saveProgress(outbox: Outbox, timeline: Timeline) {
  const all = await progress.merge([parse(resultFile(timeline, ""))], { replaceTies: true }).catch(() => undefined);
  if (all) report(outbox, all);
}

// Replays the stored progress of the lesson that has just started, unless it is finished or the lesson or engine has changed.
export function resumeLesson(outbox: Outbox, timeline: Timeline, all: progress.Progress) {
  const { lesson } = parse(resultFile(timeline, ""));
  const stored = all[lesson.id];
  if (!stored || progress.finished(stored)) return;
  if (stored.lesson.digest !== lesson.digest) return outbox.notice("lesson-restarted");
  try {
    timeline.replayRun(decodeLog(timeline.engine.query(OP.open, new TextEncoder().encode(JSON.stringify(stored)))).runs[0]);
  } catch (error) {
    if (!(error instanceof EngineError)) throw error;
    outbox.notice("lesson-restarted", error.message);
  }
}

export async function loadProgress(outbox: Outbox) {
  const all = await progress.load().catch(() => undefined);
  if (all) report(outbox, all);
}

export async function exportProgress(outbox: Outbox) {
  outbox.post({ type: "file", name: "etcdscope-lessons.json", bytes: progress.toFile(await progress.load()) });
}

export async function importProgress(outbox: Outbox, file: Bytes) {
  try {
    const results = progress.fromFile(file);
    report(outbox, await progress.merge(results));
    outbox.post({ type: "progress-imported", count: results.length });
  } catch (error) {
    outbox.notice("progress-unreadable", errorMessage(error));
  }
}
