// Lesson progress, stored as one result file per lesson. A result contains every input, so the lesson can be resumed from it.

import type { Bytes, LessonProgress } from "../messages";
import { update } from "./storage";

// As crates/app/lesson/src/result.rs writes it.
export interface Result {
  format: string;
  engine: string;
  lesson: { id: string; digest: string };
  claims: { done: boolean }[];
  end: number;
  inputs: unknown[];
}

// By the lesson's id.
export type Progress = Record<string, Result>;

const FORMAT = "etcdscope progress";
const VERSION = 1;
const KEY = "lessons";
// The page counts steps in 16 bits.
const MAX_STEPS = 0xffff;

const completedSteps = (r?: Result) => (r ? r.claims.filter((c) => c.done).length : -1);
export const finished = (r: Result) => completedSteps(r) === r.claims.length;

// Stores results that have more completed steps than the stored ones, and returns all progress.
export const merge = (results: Result[], { replaceTies = false } = {}): Promise<Progress> =>
  update<Progress>(KEY, (all = {}) => {
    const further = results.filter((r) => completedSteps(r) + (replaceTies ? 1 : 0) > completedSteps(all[r.lesson.id]));
    return { ...all, ...Object.fromEntries(further.map((r) => [r.lesson.id, r])) };
  });

export const load = () => merge([]);

export const summary = (all: Progress): LessonProgress[] =>
  Object.entries(all).map(([id, r]) => ({ id, done: completedSteps(r), steps: r.claims.length }));

export const toFile = (all: Progress): Bytes =>
  new TextEncoder().encode(JSON.stringify({ format: FORMAT, version: VERSION, lessons: Object.values(all) }, undefined, 1) + "\n");

// Parses a progress file or a single result. Throws if it is malformed.
export function fromFile(bytes: Uint8Array): Result[] {
  const file = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes));
  const lessons: Result[] = file?.format === FORMAT && file.version === VERSION ? file.lessons : [file];
  const isValid = (r?: Result) =>
    r?.format === "etcdscope result" &&
    /^[a-z0-9-]+$/.test(r.lesson?.id) &&
    typeof r.lesson.digest === "string" &&
    Number.isSafeInteger(r.end) &&
    Array.isArray(r.inputs) &&
    Array.isArray(r.claims) &&
    r.claims.length > 0 &&
    r.claims.length <= MAX_STEPS &&
    r.claims.every((c) => typeof c?.done === "boolean");
  if (!Array.isArray(lessons) || !lessons.every(isValid)) throw new Error(String(file?.format ?? ""));
  return lessons;
}
