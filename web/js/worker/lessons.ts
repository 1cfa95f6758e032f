// Saves, resumes, reports, exports and imports the learner's results. A replay or a preview is never recorded.

import { type LoggedInput, decodeLog, encodeLog } from "../input-log";
import { type Bytes, type LessonProgress, Op, errorMessage } from "../messages";
import { Engine, EngineError, MEMORY_LIMIT } from "./engine";
import type { Outbox } from "./outbox";
import * as progress from "./progress";
import type { RunningCluster } from "./saver";
import type { Timeline } from "./timeline";

// Returns the engine's result. Earlier attempts are added when it is stored.
const resultOf = (engine: Engine, log: LoggedInput[]): progress.Result =>
  progress.parse(engine.query(Op.Result, encodeLog([], log)));

// Puts a name in a result. A variant that was drawn from a name keeps that.
const named = (result: progress.Result, learner: string) =>
  result.lesson.variant && !result.lesson.practice ? result : { ...result, learner };

// The length and the 32-bit FNV-1a hash of a boot message.
export const hash = (boot: Bytes) =>
  `${boot.length}-${boot.reduce((h, byte) => Math.imul(h ^ byte, 0x01000193), 0x811c9dc5) >>> 0}`;

// Reports whether the text of an exercise seems to declare the ID of a stored result.
function hasStoredId(all: progress.Progress, text: string) {
  const ids = new Set(Array.from(text.matchAll(/\bid["']?\s*:\s*["']?([a-z0-9-]+)/g), ([, id]) => id));
  return all.entries.some(({ result }) => ids.has(result.lesson.id));
}

export class Lessons {
  // The exercises whose progress the page shows.
  private listed: { boot: Bytes; hash: string; text: string }[] = [];
  private reported = "";
  private attempt: { timeline: Timeline; id: number; hash: string } | undefined;

  constructor(
    private readonly module: WebAssembly.Module,
    private readonly outbox: Outbox,
    private readonly cluster: RunningCluster,
    readonly store: progress.Store,
  ) {}

  // Stores the running lesson's state, unless an earlier moment is shown. Returns all progress.
  async save(): Promise<progress.Progress> {
    const running = this.running();
    if (!running || running.timeline.inPast) return this.store.load();
    const result = resultOf(running.timeline.engine, running.timeline.run().inputs);
    const all = await this.store.change((all) => {
      all.versions[running.hash] = progress.versionOf(result);
      progress.add(all, result, running.id);
    });
    this.report(all);
    return all;
  }

  // Reports whether another tab has got further in the running lesson, with an attempt that can be resumed.
  async isOvertaken(): Promise<boolean> {
    const all = await this.save();
    const running = this.running();
    const entry = running && progress.find(all, all.versions[running.hash]);
    return !!entry && entry.attempt !== running.id && !entry.frozen && progress.canResume(entry.result);
  }

  // Keeps the stored attempt at the exercise with this `hash` from being resumed by itself.
  async markFrozen(hash: string) {
    await this.store.change((all) => Object.assign(progress.find(all, all.versions[hash]) ?? {}, { frozen: true }));
  }

  // Returns the stored attempt at the lesson that has just started, unless it is finished.
  unfinished(all: progress.Progress) {
    const entry = progress.find(all, progress.versionOf(resultOf(this.cluster.timeline.engine, [])));
    return entry && !progress.finished(entry.result) ? entry : undefined;
  }

  // Replays a result in the lesson that has just started, unless it is from another version.
  resume(stored: progress.Result) {
    const { timeline } = this.cluster;
    try {
      timeline.replayRun(decodeLog(timeline.engine.query(Op.Open, progress.serialize(stored))).runs[0]);
    } catch (error) {
      if (!(error instanceof EngineError)) throw error;
      this.outbox.notice("lesson-restarted", error.message);
    }
  }

  // Reports the progress of these exercises, now and whenever it changes.
  async list(boots: Bytes[]) {
    const listed = boots.map((boot) => ({ boot, hash: hash(boot), text: new TextDecoder().decode(boot) }));
    this.listed = listed;
    this.reported = "";
    let all = await this.save();
    this.report(all);
    // An imported result, or one from before an exercise was reworded, is recognized by its digest.
    for (const { boot, hash, text } of listed) {
      if (hash in all.versions || !hasStoredId(all, text)) continue;
      const blank = this.blankResult(boot);
      all = await this.store.change((all) => (all.versions[hash] = blank ? progress.versionOf(blank) : ""));
      this.report(all);
    }
  }

  // Downloads the results of an assignment's exercises, started or not, or else that of the running lesson.
  async exportResult(learner: string, assignment: Bytes[]) {
    const boots = assignment.length > 0 ? assignment : [this.cluster.timeline.origin.boot];
    const all = await this.save();
    const results = boots.flatMap((boot) => {
      const found = progress.find(all, all.versions[hash(boot)])?.result ?? this.blankResult(boot);
      return found ? [named(progress.find(all, progress.versionOf(found))?.result ?? found, learner)] : [];
    });
    if (results.length === 0) return;
    const single = boots.length === 1;
    this.download(
      single ? results[0].lesson.id : "assignment",
      learner,
      single ? progress.serialize(results[0]) : progress.toFile(results),
    );
  }

  async exportProgress(learner: string) {
    const { entries } = await this.save();
    this.download("etcdscope-lessons", learner, progress.toFile(entries.map(({ result }) => named(result, learner))));
  }

  async importProgress(file: Bytes) {
    let results: progress.Result[];
    try {
      results = progress.fromFile(file);
    } catch (error) {
      return this.outbox.notice("progress-unreadable", errorMessage(error));
    }
    await this.store.change((all) => {
      for (const result of results) progress.add(all, result);
    });
    await this.list(this.listed.map(({ boot }) => boot));
    this.outbox.post({ type: "progress-imported", count: results.length });
  }

  // Deletes every result. No lesson may be running.
  async clear() {
    this.report(await this.store.change((all) => (all.entries = [])));
  }

  private running() {
    const { timeline, kind } = this.cluster;
    if (kind !== "lesson") return undefined;
    if (this.attempt?.timeline !== timeline)
      this.attempt = { timeline, id: Math.random(), hash: hash(timeline.origin.boot) };
    return this.attempt;
  }

  // Returns the result of an exercise that was never started, if it is valid. Nothing of the exercise runs.
  private blankResult(boot: Bytes): progress.Result | undefined {
    try {
      return progress.parse(new Engine(this.module, MEMORY_LIMIT).query(Op.BlankResult, boot));
    } catch {
      return undefined;
    }
  }

  // The file's name includes the learner's, because a teacher collects many files.
  private download(title: string, learner: string, bytes: Bytes) {
    const name = `${title}-${learner}`.replace(/[^\p{L}\p{N}]+/gu, "-").replace(/-$/, "");
    this.outbox.post({ type: "file", name: `${name}.json`, bytes });
  }

  private report(all: progress.Progress) {
    const attempt = this.running();
    const lessons = this.listed.map(({ hash }): LessonProgress | null => {
      const result = progress.find(all, all.versions[hash])?.result;
      return result ? { done: progress.completedSteps(result), steps: result.claims.length } : null;
    });
    const entry = attempt && progress.find(all, all.versions[attempt.hash]);
    const index = this.listed.findIndex(({ hash }) => hash === attempt?.hash);
    const running = entry
      ? {
          index: index < 0 ? undefined : index,
          practice: entry.result.lesson.practice,
          firstTries: progress.firstTries(entry.result),
          behind: entry.attempt !== attempt.id,
        }
      : null;
    const isListed = (result: progress.Result) =>
      this.listed.some(({ hash }) => all.versions[hash] === progress.versionOf(result));
    const others = all.entries.map(({ result }) => result).filter((result) => !isListed(result));
    const finished = others.filter(progress.finished).map(({ lesson }) => lesson.id);
    const text = JSON.stringify([lessons, finished, running, attempt?.id]);
    if (text !== this.reported) this.outbox.post({ type: "progress", lessons, finished, running });
    this.reported = text;
  }
}
