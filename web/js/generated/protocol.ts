// Generated from crates/model/protocol by `cargo xtask generate types`.

export type Bytes = Uint8Array<ArrayBuffer>;
export type Request = { "type": "command", bytes: Bytes, }
  | { "type": "retry-download" }
  | { "type": "rewind", event: number, }
  | { "type": "rewind-before-input", event: number, }
  | { "type": "rewind-to-revision", revision: number, }
  | { "type": "undo", event: number, inputs: number, }
  | { "type": "undo-action" }
  | { "type": "catch-up", time: number, }
  | { "type": "take-over" }
  | { "type": "switch-timeline" }
  | { "type": "reset", boot: Bytes, }
  | { "type": "open-backup" }
  | { "type": "return-to-guest" }
  | { "type": "discard-guests" }
  | { "type": "retry-own" }
  | { "type": "export-own" }
  | { "type": "retry-guest" }
  | { "type": "import-cluster", bytes: Bytes, }
  | { "type": "export-cluster" }
  | { "type": "share", focus: Bytes, }
  | { "type": "start-lesson", boot: Bytes, keepRunning: boolean, }
  | { "type": "start-scenario", answer: string, text: string, keepEdited: boolean, }
  | { "type": "replay", boot: Bytes, log: Bytes, start: [number, number], }
  | { "type": "preview", boot: Bytes, log?: Bytes, }
  | { "type": "present", log: Bytes, }
  | { "type": "seek", event: number, inputs: number, time: number, duration: number, }
  | { "type": "start-backup", file: string, copy: Bytes, }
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
  | { "type": "reopening" }
  | { "type": "switching" }
  | { "type": "unresponsive", cluster: Unresponsive | null, }
  | { "type": "restarting" }
  | { "type": "disconnected" }
  | { "type": "saved", revision: number, }
  | { "type": "loaded", revision: number, }
  | { "type": "forked", end: number, firstLine: string, }
  | { "type": "undone", end: number, line: string, }
  | { "type": "actions", list: Array<UserAction>, }
  | { "type": "arrived" }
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
export type UserAction = {
/**
 * The event at which it entered.
 */
event: number,
/**
 * Its first input, as a postcard [`crate::Command`].
 */
command: Bytes, };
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
  | "local-storage-failed"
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
  | "guest-stopped"
  | "guest-frozen"
  | "guest-out-of-memory"
  | "attempt-frozen"
  | "own-frozen"
  | "own-frozen-with-backup"
  | "lesson-restarted"
  | "progress-unreadable"
  | "relay-refused"
  | "relay-busy"
  | "relay-incompatible"
  | "relay-stopped"
  | "relay-left"
  | "relay-log-full"
  | "relay-reset"
  | "cluster-private";
export enum CommandKind { "Run" = 0, "View" = 1, "Follow" = 2, "TerminalSetup" = 3, "TerminalLine" = 4, "TerminalControl" = 5, "Edited" = 6, "LessonAction" = 7, "OtherInput" = 8, "External" = 9, "Control" = 10 }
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
relay?: RelayInfo,
/**
 * The name of the snapshot that it runs on.
 */
file?: string,
/**
 * Set if it has frozen before, so that the user can interrupt or undo a command before it runs on.
 */
paused?: boolean, };
export type ClusterKind = "own"
  | "link"
  | "lesson"
  | "replay"
  | "preview"
  | "connected"
  | "presentation"
  | "backup"
  | "stand-in";
export type KindProperties = { saving: Saving, sharing: Sharing,
/**
 * Whether it runs an exercise, or is presented like one.
 */
hasLesson: boolean,
/**
 * Set if someone else can have written its commands.
 */
limits: Limits | null, };
export type Limits = {
/**
 * How long its worker may fail to respond, as it does during a whole set-up or replay.
 */
seconds: number,
/**
 * The most memory that its engine may have, in bytes.
 */
memory: number, };
export type Saving = "disks"
  | "inputs"
  | "progress"
  | "never";
export type Sharing = "inputs"
  | "exercise"
  | "never";
export type Unresponsive = {
/**
 * It can be that of a cluster which has not finished starting.
 */
kind: ClusterKind,
/**
 * Its worker has work of the user's that could not be stored.
 */
hasUnstoredWork: boolean, };
export const KINDS: Record<ClusterKind, KindProperties> = {
  "own": {"saving":"disks","sharing":"inputs","hasLesson":false,"limits":null},
  "link": {"saving":"inputs","sharing":"inputs","hasLesson":false,"limits":{"seconds":60,"memory":1073741824}},
  "lesson": {"saving":"progress","sharing":"exercise","hasLesson":true,"limits":{"seconds":60,"memory":1073741824}},
  "replay": {"saving":"never","sharing":"inputs","hasLesson":true,"limits":{"seconds":60,"memory":1073741824}},
  "preview": {"saving":"never","sharing":"inputs","hasLesson":true,"limits":{"seconds":60,"memory":1073741824}},
  "connected": {"saving":"never","sharing":"never","hasLesson":false,"limits":null},
  "presentation": {"saving":"never","sharing":"inputs","hasLesson":true,"limits":{"seconds":60,"memory":1073741824}},
  "backup": {"saving":"never","sharing":"never","hasLesson":false,"limits":null},
  "stand-in": {"saving":"never","sharing":"inputs","hasLesson":false,"limits":null},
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
  | { "type": "opening-other", name: string, }
  | { "type": "other-failed", error: string, }
  | { "type": "copied" }
  | { "type": "progress", percent: number, }
  | { "type": "reply", bytes: Bytes, }
  | { "type": "damaged", error: string, }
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
export type Status = {
/**
 * The cluster's seed, in decimal. It can exceed JavaScript's integers.
 */
seed: string,
/**
 * The number of terminal lines since the last command began, including its own.
 */
linesSinceCommand: number, };
export type LinkRequest = {
/**
 * An encoded [`Focus`].
 */
focus: Array<number>,
/**
 * One for each input and for the end of each run, in order.
 */
moments: Array<Moment>, };
export type Moment = {
/**
 * The virtual time since the run began, in ns.
 */
time: number,
/**
 * See [`crate::RunProgress::command_running`].
 */
busy: boolean, };
export type OpenedLink = {
/**
 * Whether the link has this replay version.
 */
exact: boolean,
/**
 * An encoded [`Focus`].
 */
focus: Array<number>, };
export type PlayedScenario = {
/**
 * An encoded [`crate::lesson::Evidence`].
 */
evidence: Array<number>, };
export type ScriptRequest = { config: Config, script: string, };
export type ScriptResult = {
/**
 * Standard output and standard error, in the order written.
 */
output: string,
/**
 * What `etcdscope run --trace` writes.
 */
traces: string, };
export type PlainMessage = { "Boot": Boot }
  | { "Focus": Focus }
  | { "Input": Input }
  | { "Run": Run }
  | { "Follow": Follow }
  | { "Breakpoints": Array<Breakpoint> };
export type Transcript = {
/**
 * The output of all terminals.
 */
output: string,
/**
 * The number of their prompts.
 */
prompts: number, };
export type Boot = {
/**
 * Ignored if `lesson` or `saved` is set.
 */
config: Config,
/**
 * The text of a lesson file, which configures the cluster.
 */
lesson: string | null,
/**
 * The output of [`Op::Save`].
 */
saved: Array<number> | null,
/**
 * The values of the lesson's variables.
 */
variant: Variant, };
export type Config = {
/**
 * Seed for all randomness. The same seed and inputs produce the same bytes.
 */
seed: number,
/**
 * etcd members: 1 to [`MAX_MEMBERS`].
 */
members: number,
/**
 * Number of nodes, each with a kubelet: 0 to [`MAX_NODES`].
 */
nodes: number,
/**
 * Whether kubelets are hollow, like kubemark's: Pods start immediately and no events are emitted.
 */
hollow: boolean,
/**
 * Whether the scheduler and the controllers run; without them Pods stay Pending.
 */
controllers: boolean,
/**
 * Whether Kubernetes runs. If false, there is only an empty etcd cluster at revision 1.
 */
kube: boolean,
/**
 * The text of an EncryptionConfiguration to start with.
 */
encryption: string | null,
/**
 * Additional command-line flags for kube-apiserver.
 */
apiserver_flags: string,
/**
 * Additional command-line flags for every etcd member.
 */
etcd_flags: string,
/**
 * Whether to write the [`crate::samples`] to the home directory.
 */
samples: boolean,
/**
 * API servers: 1 to [`MAX_APISERVERS`].
 */
apiservers: number,
/**
 * How etcd is installed.
 */
profile: Profile,
/**
 * Which processes share a host. See [`Config::effective_topology`] for the default.
 */
topology: Topology | null,
/**
 * The date at which the cluster starts, in seconds since the Unix epoch. The default is 2026-01-01.
 */
start_date: number | null,
/**
 * Whether the scheduler and the controller manager are static Pods that hold Leases. See
 * [`Config::elects_leaders`]. The clusters and links of version 0.1.0 lack this field.
 */
leader_elect: boolean, };
export type Profile = "basic"
  | "kubeadm";
export type Topology = "stacked"
  | "external";
export type Variant = "Default"
  | { "Learner": string }
  | { "Practice": number };
export type Focus = {
/**
 * The followed request.
 */
request: number | null,
/**
 * The phase of it that was shown.
 */
phase: string | null,
/**
 * The stage, if one was shown instead of the whole phase.
 */
stage: string | null,
/**
 * Whether the cluster was paused.
 */
paused: boolean, };
export type Follow = "Nothing"
  | { "Trace": number }
  | { "NextCommand": number };
export type Input = { "TermOpen": { term: number, cols: number, rows: number, } }
  | { "TermResize": { term: number, cols: number, rows: number, } }
  | { "TermLine": { term: number, line: string, } }
  | { "TermInterrupt": { term: number, } }
  | { "TermEof": { term: number, } }
  | { "TermClose": { term: number, } }
  | { "WriteFile": { path: string, data: Array<number>, } }
  | { "Edited": { effect: number, text: string | null, } }
  | { "Encryption": { config: string | null, server: number | null, } }
  | { "Fault": Fault }
  | { "Hold": { trace: number | null, stage: string,
/**
 * Limits the hold to one process.
 */
process: string | null, } }
  | { "Release": { trace: number | null, stage: string, process: string | null, } }
  | { "Lesson": LessonAction }
  | { "RemoveFile": { path: string, } }
  | { "RenameFile": { from: string, to: string, } }
  | { "Tamper": Tamper }
  | { "Safeguard": { safeguard: string, enabled: boolean, } }
  | { "Workload": WorkloadAction }
  | { "External": [number, ExternalMessage] }
  | { "DelayWatches": { program: string, delay: number, } };
export type Fault = { "Crash": { process: string, } }
  | { "Stop": { process: string, } }
  | { "Restart": { process: string, } }
  | { "Pause": { process: string, } }
  | { "Resume": { process: string, } }
  | { "Cut": { from: string, to: string, both: boolean, } }
  | { "Heal": { from: string, to: string, both: boolean, } }
  | { "Link": { from: string, to: string, delay: number, loss: number, } }
  | { "Lead": { process: string, } }
  | { "HoldMessages": { from: string, to: string, kind: string, } }
  | { "ReleaseMessages": { from: string, to: string, kind: string, } }
  | { "Deliver": { message: number, } }
  | { "Drop": { message: number, } }
  | { "Duplicate": { message: number, } }
  | { "StopHost": { host: string, } }
  | { "StartHost": { host: string, } }
  | { "SlowDisk": { process: string, fsync: number, } };
export type Tamper = { "Flip": { key: Array<number>, offset: number, } }
  | { "Swap": { key: Array<number>, other: Array<number>, } }
  | "Restore";
export type WorkloadAction = "Start"
  | "StartWithFaults"
  | "Stop";
export type LessonAction = { "Answer": { step: number, option: number, } }
  | { "Continue": { step: number, } }
  | "Hint"
  | "Solution"
  | { "Select": { step: number, selection: Selection, } }
  | { "Enter": { step: number, action: number, value: string, } }
  | { "Play": { step: number, } };
export type Selection = { "Phase": string }
  | { "Write": number }
  | { "Key": string }
  | { "Revision": { key: string, revision: number, } }
  | { "Field": string }
  | { "Bytes": { from: number, to: number, } }
  | { "Member": string }
  | { "Page": PageRef }
  | { "Metric": string };
export type PageRef = { "Id": number }
  | { "Row": { key: Array<number>, revision: number | null, } };
export type Run = "Pause"
  | { "Go": { speed: number, } }
  | "Fast"
  | "StepEvent"
  | "StepStage"
  | { "UntilStage": { stage: string, } }
  | { "UntilIdle": { limit: number, } }
  | { "UntilStep": { index: number, stride: Stride, } }
  | "StepMessage"
  | { "StepCommand": { term: number, stride: Stride, } };
export type Stride = "Phase"
  | "Stage";
export type Breakpoint = { stage: string,
/**
 * Only this request.
 */
trace: number | null,
/**
 * A verb such as `PUT`. Empty matches any.
 */
verb: string,
/**
 * A resource such as `configmaps`. Empty matches any.
 */
resource: string, };
export type ExternalMessage = { "Connect": Server }
  | { "Http": { server: Server,
/**
 * The [`Message::Connect`] of the real connection that carried it.
 */
connection: number, method: string, target: string, headers: Array<[string, string]>, body: number[], } }
  | { "GrpcOpen": { member: number, path: string, headers: Array<[string, string]>, } }
  | { "GrpcData": { data: number[], end: boolean, } }
  | "Close"
  | "CloseAll";
export type Server = { "ApiServer": number }
  | { "Member": number };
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
  Load = 14,
  SetSpeed = 15,
  Describe = 16,
  Status = 17,
  OpenLink = 18,
  Encode = 19,
  TakeReplies = 20,
  Scenario = 21,
  Transcript = 22,
  BootCopy = 23,
  BlankResult = 24,
}
export const REPLAY_VERSION = 17;
export const KUBERNETES = "1.37";
export const ETCD = "3.7";
export const DEFAULT_CONFIG: Config = {"seed":1,"members":3,"nodes":1,"hollow":false,"controllers":true,"kube":true,"encryption":null,"apiserver_flags":"","etcd_flags":"","samples":false,"apiservers":1,"profile":"basic","topology":null,"start_date":null,"leader_elect":false};
export const HEAD = 40;
export const PASS_STOPS = 1;
export const KEEP_EVENTS = 2;
export const SOCKET_PATH = "/connect";
export const OTHER_TAB = 4409;
export const RESET = "reset";
export const CLOSE_ALL = [0, 18, 0, 5];
