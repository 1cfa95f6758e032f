// Generated from crates/app/lesson by `UPDATE_TYPES=1 cargo test -p etcdscope-lesson typescript`.

import type { Claim, FirstTry } from "./protocol";

export const RESULT_FORMAT = "etcdscope result";
export const RESULT_VERSION = 2;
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
 * The [`REPLAY_VERSION`] of the engine that ran the inputs.
 */
replay_version: number,
/**
 * The lesson attempted.
 */
lesson: LessonVersion,
/**
 * The name entered by the learner; may be empty.
 */
learner: string,
/**
 * The initial cluster configuration.
 */
config: unknown,
/**
 * The progress that the page showed, per step.
 */
claims: Claim[],
/**
 * The first answers and the hints, per step, including tries that were rewound.
 */
first_tries: FirstTry[],
/**
 * The event at which the file was created.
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
digest: string, };
