// Generated from crates/app/protocol by `cargo xtask generate types`.

export type Bytes = Uint8Array<ArrayBuffer>;
export type Request = { "type": "command", bytes: Bytes, }
  | { "type": "retry-download" }
  | { "type": "rewind", event: number, }
  | { "type": "rewind-before-input", event: number, }
  | { "type": "rewind-to-revision", revision: number, }
  | { "type": "rewind-to-time", time: number, }
  | { "type": "undo", event: number, inputs: number, }
  | { "type": "undo-command" }
  | { "type": "catch-up", time: number, }
  | { "type": "take-over" }
  | { "type": "switch-timeline" }
  | { "type": "reset", boot: Bytes, }
  | { "type": "restore-backup" }
  | { "type": "restore-guest" }
  | { "type": "discard-guests" }
  | { "type": "import-cluster", bytes: Bytes, }
  | { "type": "export-cluster" }
  | { "type": "share", focus: Bytes, }
  | { "type": "start-lesson", boot: Bytes, keepRunning: boolean, }
  | { "type": "start-scenario", answer: string, text: string, keepEdited: boolean, }
  | { "type": "replay", boot: Bytes, log: Bytes, start: [number, number], }
  | { "type": "preview", boot: Bytes, log?: Bytes, }
  | { "type": "leave-guest" }
  | { "type": "export-result", learner: string, assignment: Array<Bytes>, }
  | { "type": "load-progress", boots: Array<Bytes>, }
  | { "type": "export-progress", learner: string, }
  | { "type": "clear-progress" }
  | { "type": "import-progress", bytes: Bytes, }
  | { "type": "export-unreadable" };
export type Message = { "type": "response" } & Response
  | { "type": "download-progress", percent: number, }
  | { "type": "download-failed", error: string, }
  | { "type": "restoring" }
  | { "type": "switching" }
  | { "type": "disconnected" }
  | { "type": "saved", revision: number, }
  | { "type": "loaded", revision: number, }
  | { "type": "forked", end: number, firstLine: string, }
  | { "type": "undone", end: number, line: string, }
  | { "type": "ownership", state: Ownership, }
  | { "type": "resolved", kind: NoticeKind, }
  | { "type": "file", name: string, bytes: Bytes, }
  | { "type": "share-link", payload: string, }
  | { "type": "share-lesson", boot: Bytes, }
  | { "type": "share-unavailable" }
  | { "type": "progress", lessons: Array<LessonProgress | null>, finished: Array<string>, running: RunningLesson | null, }
  | { "type": "progress-imported", count: number, }
  | { "type": "notice", kind: NoticeKind, detail: string, };
export type Response = {
/**
 * A header and events, as described in [`crate::host`].
 */
bytes: Bytes, cause: Cause,
/**
 * The furthest event reached.
 */
newest: number,
/**
 * The number of this response. After a rewind, that of the last response before the restored state.
 */
sequence: number,
/**
 * The original event of a response that a rewind replayed.
 */
replayedAt?: number,
/**
 * Set in a cluster's first response, whose cause is [`Cause::Started`] or [`Cause::Replaying`].
 */
start?: Start, };
export type Cause = "update"
  | "started"
  | "replaying"
  | "rewound";
export type Ownership = "this-tab"
  | "other-tab"
  | "vacant";
export type NoticeKind = "rejected"
  | "crashed"
  | "fatal"
  | "script-unavailable"
  | "save-failed"
  | "cluster-large"
  | "progress-unsaved"
  | "copy-saved"
  | "nothing-to-undo"
  | "saved-cluster-damaged"
  | "saved-progress-damaged"
  | "cluster-replaced"
  | "guest-replaced"
  | "revision-unavailable"
  | "link-damaged"
  | "link-incompatible"
  | "link-approximate"
  | "link-timeout"
  | "link-out-of-memory"
  | "lesson-restarted"
  | "progress-unreadable"
  | "relay-refused"
  | "relay-busy"
  | "relay-incompatible"
  | "relay-stopped"
  | "relay-left"
  | "relay-log-full"
  | "relay-reset"
  | "relay-private";
export enum CommandKind { "Run" = 0, "View" = 1, "Follow" = 2, "TerminalSetup" = 3, "TerminalLine" = 4, "TerminalControl" = 5, "Edited" = 6, "LessonAction" = 7, "OtherInput" = 8, "External" = 9 }
export type Start = { kind: ClusterKind,
/**
 * The ID of the answer whose scenario it has played.
 */
answer?: string,
/**
 * That answer's encoded [`crate::lesson::Evidence`], unless the cluster was resumed.
 */
evidence?: Bytes,
/**
 * The encoded [`crate::view::Focus`] of the link that has opened it.
 */
focus?: Bytes,
/**
 * The relay through which real programs can reach it.
 */
relay?: RelayInfo, };
export type ClusterKind = "own"
  | "link"
  | "lesson"
  | "replay"
  | "preview"
  | "connected";
export type KindProperties = { saving: Saving, sharing: Sharing,
/**
 * Whether it runs an exercise.
 */
hasLesson: boolean, };
export type Saving = "disks"
  | "inputs"
  | "progress"
  | "never";
export type Sharing = "inputs"
  | "exercise"
  | "never";
export const KINDS: Record<ClusterKind, KindProperties> = {
  "own": {"saving":"disks","sharing":"inputs","hasLesson":false},
  "link": {"saving":"inputs","sharing":"inputs","hasLesson":false},
  "lesson": {"saving":"progress","sharing":"exercise","hasLesson":true},
  "replay": {"saving":"never","sharing":"inputs","hasLesson":true},
  "preview": {"saving":"never","sharing":"inputs","hasLesson":true},
  "connected": {"saving":"never","sharing":"never","hasLesson":false},
};
export type RunningLesson = {
/**
 * Its index in [`Request::LoadProgress`].
 */
index?: number,
/**
 * The number of its practice variant.
 */
practice?: number, firstTries: Array<FirstTry>,
/**
 * An earlier attempt got further, and remains the stored result.
 */
behind: boolean, };
export type LessonProgress = {
/**
 * The number of completed steps.
 */
done: number, steps: number, };
export type FirstTry = {
/**
 * The option chosen first, counted from 1.
 */
answer: number | null,
/**
 * The highest number of hints revealed.
 */
hints: number,
/**
 * Whether the solution was ever revealed.
 */
solution: boolean, };
export type Claim = {
/**
 * The chosen option, counted from 1.
 */
answer: number | null,
/**
 * Number of hints revealed.
 */
hints: number,
/**
 * Whether the solution was revealed.
 */
solution: boolean,
/**
 * Whether each goal was met. The unordered ones do not count while a keep condition is broken.
 */
goals: Array<boolean>,
/**
 * Whether the step was completed.
 */
done: boolean, };
export type JobOutcome = { "type": "done", bytes: Bytes, }
  | { "type": "timeout" }
  | { "type": "crashed", detail: string, };
export type SizingMessage = { "type": "updates", updates: Array<Bytes>, }
  | { "type": "out-of-memory", bytes: number, }
  | { "type": "failed", error: string, };
export type SnapshotMessage = { "type": "opening", name: string, }
  | { "type": "progress", percent: number, }
  | { "type": "reply", bytes: Bytes, }
  | { "type": "failed", error: string, };
export type Welcome = {
/**
 * The relay's [`crate::REPLAY_VERSION`], which decides how its inputs are encoded.
 */
replayVersion: number,
/**
 * An encoded [`crate::host::Boot`].
 */
boot: Array<number>, info: RelayInfo, };
export type RelayInfo = {
/**
 * A shell command that points the user's programs at the cluster.
 */
setup: string,
/**
 * The date at virtual time 0, in seconds since the Unix epoch.
 */
startDate: number, };
export enum Op {
  Boot = 0,
  Command = 1,
  Run = 2,
  Save = 3,
  Result = 4,
  Link = 5,
  Open = 6,
  Script = 7,
  Job = 8,
  SnapshotOpen = 9,
  SnapshotData = 10,
  SnapshotRequest = 11,
  SizingStart = 12,
  SizingAdvance = 13,
  Restore = 14,
  SetSpeed = 15,
  Describe = 16,
  Seed = 17,
  OpenLink = 18,
  LinesSinceCommand = 19,
  TakeReplies = 20,
  Scenario = 21,
}
export const REPLAY_VERSION = 11;
export const HEAD = 40;
export const PASS_STOPS = 1;
export const KEEP_EVENTS = 2;
export const SOCKET_PATH = "/connect";
export const OTHER_TAB = 4409;
export const RESET = "reset";
export const CLOSE_ALL = [0, 18, 0, 5];
