// Lesson progress, stored as one result for each version of an exercise. A result contains every input, so the exercise
// can be resumed from it.

import { RESULT_FORMAT, RESULT_VERSION, type ResultFile } from "../generated/result";
import type { Bytes, FirstTry } from "../messages";
import { update } from "./storage";
import type { Unreadable } from "./unreadable";

export type Result = ResultFile;

export interface Progress {
  // `attempt` identifies the run of the exercise that produced the result.
  entries: { result: Result; attempt?: number }[];
  // The version of each exercise seen so far, by a hash of its boot message.
  versions: Record<string, string>;
}

const FORMAT = "etcdscope progress";
const VERSION = 1;
// The page counts steps, options and hints in 16 bits.
const MAX_COUNT = 0xffff;

export const versionOf = ({ lesson }: Result) => `${lesson.id}@${lesson.digest}`;
export const find = (all: Progress, version?: string) =>
  all.entries.find((entry) => versionOf(entry.result) === version);
export const completedSteps = (r: Result) => r.claims.filter((c) => c.done).length;
export const finished = (r: Result) => completedSteps(r) === r.claims.length;
const goalsMet = (r: Result) => r.claims.flatMap((c) => c.goals).filter(Boolean).length;
// Positive if `a` got further than `b`.
const compare = (a: Result, b: Result) => completedSteps(a) - completedSteps(b) || goalsMet(a) - goalsMet(b);

// Returns the first answers and the most help of these results, oldest first.
function firstTries(results: Result[]): FirstTry[] {
  return results.at(-1)!.claims.map((_, step) => {
    const tries = results.flatMap((r) => [r.first_tries[step], r.claims[step]]);
    return {
      answer: tries.find((t) => t?.answer)?.answer ?? null,
      hints: Math.max(...tries.map((t) => t?.hints ?? 0)),
      solution: tries.some((t) => t?.solution),
    };
  });
}

// Adds a result; an imported one has no `attempt`. An attempt's latest state replaces its earlier ones, unless one of
// them was finished. Another attempt has to catch up first, so that an idle tab or a restart after an update discards
// nothing. First tries are always merged.
export function add(all: Progress, result: Result, attempt?: number) {
  const old = find(all, versionOf(result));
  const first_tries = firstTries(old ? [old.result, result] : [result]);
  if (!old) return void all.entries.push({ result: { ...result, first_tries }, attempt });
  const lead = compare(result, old.result);
  const replaces = attempt === undefined ? lead > 0 : lead >= 0 || (attempt === old.attempt && !finished(old.result));
  if (replaces) Object.assign(old, { result, attempt });
  old.result = { ...old.result, first_tries };
}

const isCount = (n: number) => Number.isInteger(n) && n >= 0 && n <= MAX_COUNT;
const isTry = (t?: FirstTry) => isCount(t?.answer ?? 0) && isCount(t?.hints ?? 0);
const isValid = (r?: Result) =>
  r?.format === RESULT_FORMAT &&
  r.version === RESULT_VERSION &&
  /^[a-z0-9-]+$/.test(r.lesson?.id) &&
  typeof r.lesson?.digest === "string" &&
  Number.isSafeInteger(r.end) &&
  Array.isArray(r.inputs) &&
  Array.isArray(r.claims) &&
  r.claims.length > 0 &&
  isCount(r.claims.length) &&
  r.claims.every((c) => typeof c?.done === "boolean" && Array.isArray(c.goals) && isTry(c)) &&
  Array.isArray(r.first_tries) &&
  r.first_tries.every(isTry);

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

  constructor(private readonly unreadable: Unreadable) {}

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
    this.unsaved = await update<Progress>("lessons", apply).then(
      () => false,
      () => true,
    );
    if (!edited) edit(this.memory);
    await setAside;
    return this.memory;
  }
}

// A seed can exceed the precision of a JavaScript number, so a long one is held as a string.
export const parse = (bytes: Uint8Array) =>
  JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes).replace(/("seed":\s*)(\d{16,})/g, '$1"$2"'));
export const serialize = (file: object): Bytes =>
  new TextEncoder().encode(JSON.stringify(file, undefined, 1).replace(/("seed": )"(\d+)"/g, "$1$2") + "\n");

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
