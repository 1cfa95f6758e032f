// Lesson progress, stored as one result for each variant of an exercise. A result contains every input, so the exercise
// can be resumed from it.

import { RESULT_FORMAT, RESULT_VERSION, type AttemptLog, type ResultFile } from "../generated/result";
import { type Bytes, type FirstTry, REPLAY_VERSION } from "../messages";
import { ignore, update } from "./storage";
import type { Unreadable } from "./unreadable";

export type Result = ResultFile;

export interface Progress {
  // `attempt` identifies the run of the exercise that produced the result. If that was `frozen`, it is resumed only
  // on request.
  entries: { result: Result; attempt?: number; frozen?: boolean }[];
  // The version of each exercise seen so far, by a hash of its boot message.
  versions: Record<string, string>;
}

const FORMAT = "etcdscope progress";
const VERSION = 1;
// The page counts steps, options and hints in 16 bits.
const MAX_COUNT = 0xffff;
// Pruning leaves at most three earlier attempts for each step, or `MAX_RETRIED`, and takes quadratic time.
const MAX_EARLIER = 255;
// Beyond this many earlier attempts, none is kept only for its tries, because grading replays each.
const MAX_RETRIED = 12;

export const versionOf = ({ lesson }: Result) => `${lesson.id}@${lesson.digest}@${lesson.variant}`;
export const find = (all: Progress, version?: string) =>
  all.entries.find((entry) => versionOf(entry.result) === version);
export const completedSteps = (r: Result) => r.claims.filter((c) => c.done).length;
export const finished = (r: Result) => completedSteps(r) === r.claims.length;
const goalsMet = (r: Result) => r.claims.flatMap((c) => c.goals).filter(Boolean).length;
// Positive if `a` got further than `b`. Of two that can be resumed and meet as many goals, that with more inputs did.
const compare = (a: Result, b: Result) =>
  completedSteps(a) - completedSteps(b) ||
  goalsMet(a) - goalsMet(b) ||
  (canResume(a) && canResume(b) ? a.inputs.length - b.inputs.length : 0);
export const canResume = (r: Result) => !finished(r) && r.replay_version === REPLAY_VERSION;

// Returns the first answers and the most help of a result's attempts.
export function firstTries(result: Result): FirstTry[] {
  return result.claims.map((_, step) => {
    const tries = [...result.earlier, result].map((attempt) => attempt.claims[step]);
    return {
      answer: tries.find((t) => t?.answer)?.answer ?? null,
      hints: Math.max(...tries.map((t) => t?.hints ?? 0)),
      solution: tries.some((t) => t?.solution),
    };
  });
}

// Returns all attempts of a result, oldest first.
const attemptsOf = ({ earlier, replay_version, claims, end, duration, inputs }: Result): AttemptLog[] => [
  ...earlier,
  { replay_version, claims, end, duration, inputs },
];

// Returns the options that were chosen and the values that were entered. The inputs of an imported file are unchecked.
const answersOf = ({ inputs }: AttemptLog) =>
  (inputs as ({ input?: { Lesson?: { Answer?: unknown; Enter?: unknown } } } | null)[])
    .map((logged) => logged?.input?.Lesson)
    .filter((action) => action?.Answer || action?.Enter)
    .map((action) => JSON.stringify(action));

// Drops the earlier attempts that add nothing to the first tries or to the answers given, such as the last one's own
// earlier states.
function pruned(result: Result): Result {
  const tries = JSON.stringify(firstTries(result));
  const answers = new Map([result, ...result.earlier].map((attempt) => [attempt, answersOf(attempt)]));
  const count = ({ earlier }: Result) => new Set([result, ...earlier].flatMap((each) => answers.get(each)!)).size;
  const all = count(result);
  let kept = result;
  const drop = (canDoWith: (fewer: Result) => boolean) => {
    for (const attempt of kept.earlier) {
      const fewer = { ...kept, earlier: kept.earlier.filter((other) => other !== attempt) };
      if (JSON.stringify(firstTries(fewer)) === tries && canDoWith(fewer)) kept = fewer;
    }
  };
  drop((fewer) => count(fewer) === all);
  drop((fewer) => fewer.earlier.length >= MAX_RETRIED);
  return kept;
}

// Adds a result; an imported one has no `attempt`. An attempt's latest state replaces its earlier ones, unless one of
// them was finished. Another attempt has to catch up first, so that an idle tab or a restart after an update discards
// nothing. Whichever of the two does not count stays in the result if it has a try of its own.
export function add(all: Progress, result: Result, attempt?: number) {
  const old = find(all, versionOf(result));
  if (!old) return void all.entries.push({ result, attempt });
  const earlier = [old.result, result].flatMap(attemptsOf);
  const lead = compare(result, old.result);
  const replaces = attempt === undefined ? lead > 0 : lead >= 0 || (attempt === old.attempt && !finished(old.result));
  if (replaces) Object.assign(old, { result, attempt, frozen: false });
  old.result = pruned({ ...old.result, earlier });
}

const isCount = (n: number) => Number.isInteger(n) && n >= 0 && n <= MAX_COUNT;
const isTry = (t?: FirstTry) => isCount(t?.answer ?? 0) && isCount(t?.hints ?? 0);
const isAttempt = (a?: AttemptLog) =>
  Array.isArray(a?.inputs) &&
  Number.isSafeInteger(a.end) &&
  Array.isArray(a.claims) &&
  a.claims.length > 0 &&
  isCount(a.claims.length) &&
  a.claims.every((c) => typeof c?.done === "boolean" && Array.isArray(c.goals) && isTry(c));
const isValid = (r?: Result) =>
  r?.format === RESULT_FORMAT &&
  r.version === RESULT_VERSION &&
  /^[a-z0-9-]+$/.test(r.lesson?.id) &&
  [r.lesson?.digest, r.lesson?.variant, r.learner].every((text) => typeof text === "string") &&
  isCount(r.lesson.practice ?? 0) &&
  Array.isArray(r.earlier) &&
  [...r.earlier, r].every(isAttempt) &&
  r.earlier.length <= MAX_EARLIER &&
  isCount(r.earlier.length * r.claims.length);

// Separates what this version cannot read. Results become a progress file, which their own version can import.
function separate(stored: Progress = { entries: [], versions: {} }): { readable: Progress; unreadable?: unknown } {
  if (!(stored?.versions instanceof Object && Array.isArray(stored.entries)))
    return { readable: { entries: [], versions: {} }, unreadable: stored };
  const others = stored.entries.map((entry) => entry?.result).filter((result) => !isValid(result));
  const readable = { ...stored, entries: stored.entries.filter((entry) => isValid(entry?.result)) };
  return { readable, unreadable: others.length > 0 ? { blob: toFile(others) } : undefined };
}

// The stored progress. If storage is disabled or full, it lasts until the page is closed.
export class Store {
  private memory: Progress = { entries: [], versions: {} };
  unsaved = false;

  constructor(
    private readonly unreadable: Unreadable,
    // False for an embedded view, whose progress is only in memory.
    private readonly persistent: boolean,
  ) {}

  load(): Promise<Progress> {
    return this.change(() => {});
  }

  // Changes the progress in one transaction, and returns it. Progress that cannot be read is set aside.
  async change(edit: (all: Progress) => void): Promise<Progress> {
    let edited = false;
    let setAside: Promise<void> | undefined;
    const apply = (stored?: Progress) => {
      const { readable, unreadable } = separate(stored);
      if (unreadable !== undefined) setAside = this.unreadable.setAside("lessons", unreadable, "");
      if (!this.unsaved) this.memory = readable;
      edit(this.memory);
      edited = true;
      return this.memory;
    };
    if (this.persistent) this.unsaved = !(await update<Progress>("lessons", apply).catch(ignore));
    if (!edited) edit(this.memory);
    await setAside;
    return this.memory;
  }
}

export const parse = (bytes: Uint8Array) => JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes));
export const serialize = (file: object): Bytes => new TextEncoder().encode(`${JSON.stringify(file, undefined, 1)}\n`);

export const toFile = (lessons: Result[]) => serialize({ format: FORMAT, version: VERSION, lessons });

// Parses a progress file or a single result. Throws if it is malformed or of another version.
export function fromFile(bytes: Uint8Array): Result[] {
  const file = parse(bytes);
  const otherVersion = (found: number, own: number) => `format version ${found}: this program reads ${own}`;
  if (file?.format === FORMAT && file.version !== VERSION) throw new Error(otherVersion(file.version, VERSION));
  const lessons: Result[] = file?.format === FORMAT ? file.lessons : [file];
  if (Array.isArray(lessons) && lessons.every(isValid)) return lessons;
  const other = [lessons].flat().find((r) => r?.format === RESULT_FORMAT && r.version !== RESULT_VERSION);
  throw new Error(other ? otherVersion(other.version, RESULT_VERSION) : "");
}
