// The messages between the page and the worker. web/src/host/messages.rs declares the same types in Rust and documents them.

export type Bytes = Uint8Array<ArrayBuffer>;

// Sent by the page. boot.ts sets `more`, and is the only sender of `start` and `acknowledge`.
export type Request =
  // `more`: another command of the same batch follows.
  | { type: "command"; bytes: Bytes; more?: boolean }
  | { type: "retry-download" }
  | { type: "rewind"; event: number }
  | { type: "rewind-before-input"; event: number }
  | { type: "rewind-to-revision"; revision: number }
  | { type: "undo"; event: number; inputs: number }
  | { type: "switch-timeline" }
  | { type: "reset"; boot: Bytes }
  | { type: "restore-backup" }
  | { type: "import-cluster"; bytes: Bytes }
  | { type: "export-cluster" }
  | { type: "share" }
  | { type: "start-lesson"; boot: Bytes; keepRunning: boolean }
  | { type: "replay"; boot: Bytes; log: Bytes; start: [event: number, inputs: number] }
  | { type: "preview"; boot: Bytes; log?: Bytes }
  | { type: "leave-guest" }
  | { type: "export-result"; learner: string; assignment: Bytes[] }
  | { type: "load-progress"; boots: Bytes[] }
  | { type: "export-progress"; learner: string }
  | { type: "clear-progress" }
  | { type: "import-progress"; bytes: Bytes }
  | ({ type: "start" } & StartOptions)
  // The page has painted `count` responses and wants background updates at most every `interval` ms.
  | { type: "acknowledge"; count: number; interval: number };

export interface StartOptions {
  // The boot message of a new cluster.
  boot: Bytes;
  // Whether to load from and save to browser storage.
  persistent: boolean;
  // The payload of a share link.
  link?: string;
  // Whether a service worker will cache the page.
  offline: boolean;
}

// Sent to the page.
export type Message =
  // `more`: another response of the same batch follows, and they should be rendered together.
  | { type: "response"; bytes: Bytes; cause: Cause; newest: number; sequence: number; replayedAt?: number; more: boolean }
  | { type: "download-progress"; percent: number }
  | { type: "download-failed"; error: string }
  | { type: "restoring" }
  | { type: "switching" }
  | { type: "guest" }
  | { type: "preview" }
  | { type: "saved"; revision: number }
  | { type: "loaded"; revision: number }
  | { type: "forked"; end: number; firstLine: string }
  | { type: "file"; name: string; bytes: Bytes }
  | { type: "share-link"; payload: string }
  | { type: "share-lesson"; boot: Bytes }
  | { type: "share-unavailable" }
  | { type: "progress"; lessons: (LessonProgress | null)[]; running?: RunningLesson }
  | { type: "progress-imported"; count: number }
  | { type: "notice"; kind: NoticeKind; detail: string };

// Between jobs.ts and a worker of its pool. `bytes` are a postcard `Job` and `JobResult`.
export type JobRequest = { type: "job"; module: WebAssembly.Module; bytes: Bytes };
export type JobOutcome = { type: "done"; bytes: Bytes } | { type: "timeout" } | { type: "crashed"; detail: string };

// Between snapshot-file.ts and the worker of an open database file. `bytes` are a postcard `Request` and `Reply`.
export type SnapshotRequest = { type: "snapshot-open"; module: WebAssembly.Module; file: File } | { type: "snapshot-request"; bytes: Bytes };
// Declared in Rust in web/src/host/snapshot.rs.
export type SnapshotMessage =
  | { type: "opening"; name: string }
  | { type: "progress"; percent: number }
  | { type: "reply"; bytes: Bytes }
  | { type: "failed"; error: string };

// Between sizing-run.ts and the worker of a run. `plan` is a postcard `Plan`, and `memoryLimit` is in bytes.
export type SizingRequest = { type: "sizing"; module: WebAssembly.Module; plan: Uint8Array; memoryLimit: number };
// Declared in Rust in web/src/host/sizing.rs.
export type SizingMessage = { type: "updates"; updates: Bytes[] } | { type: "out-of-memory"; bytes: number } | { type: "failed"; error: string };

// Sent once by the cluster's worker. The page's JavaScript keeps the compiled engine for jobs.
export type Compiled = { type: "compiled"; module: WebAssembly.Module };

export type Cause = "update" | "started" | "replaying" | "rewound";

export interface RunningLesson {
  index?: number;
  firstTries: unknown[];
  behind: boolean;
}

export interface LessonProgress {
  done: number;
  steps: number;
}

export type NoticeKind =
  | "rejected"
  | "crashed"
  | "fatal"
  | "script-unavailable"
  | "storage-locked"
  | "save-failed"
  | "saved-cluster-damaged"
  | "cluster-replaced"
  | "revision-unavailable"
  | "link-damaged"
  | "link-incompatible"
  | "lesson-restarted"
  | "progress-unreadable";

export const errorMessage = (error: unknown) => (error instanceof Error ? error.message : String(error));
