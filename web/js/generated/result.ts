// Generated from crates/app/lesson by `cargo xtask generate types`.

import type { Claim } from "./protocol";

export const RESULT_FORMAT = "etcdscope result";
export const RESULT_VERSION = 3;
export type AttemptLog = {
/**
 * The [`REPLAY_VERSION`] of the engine that ran the inputs.
 */
replay_version: number,
/**
 * The progress that the page showed, per step. Grading compares it with the replay, and never scores it.
 */
claims: Claim[],
/**
 * The event at which it was saved.
 */
end: number,
/**
 * The virtual time from the start of the lesson to `end`, in nanoseconds.
 */
duration: number,
/**
 * All inputs, in order.
 */
inputs: unknown[], };
export type ResultFile = {
/**
 * Always `etcdscope result`.
 */
format: string,
/**
 * The format version.
 */
version: number,
/**
 * The lesson attempted.
 */
lesson: LessonVersion,
/**
 * The name entered by the learner; may be empty.
 */
learner: string,
/**
 * The attempts before a rewind or restart that have another answer or used more help, oldest first.
 */
earlier: Array<AttemptLog>,
/**
 * The [`REPLAY_VERSION`] of the engine that ran the inputs.
 */
replay_version: number,
/**
 * The progress that the page showed, per step. Grading compares it with the replay, and never scores it.
 */
claims: Claim[],
/**
 * The event at which it was saved.
 */
end: number,
/**
 * The virtual time from the start of the lesson to `end`, in nanoseconds.
 */
duration: number,
/**
 * All inputs, in order.
 */
inputs: unknown[], };
export type LessonVersion = {
/**
 * The lesson's ID.
 */
id: string,
/**
 * See [`crate::Lesson::digest`].
 */
digest: string,
/**
 * The seed of the learner's variables; empty if there are none, or if they have their default values.
 */
variant: string,
/**
 * The number of the practice variant, whose seed does not depend on the learner's name.
 */
practice?: number, };
