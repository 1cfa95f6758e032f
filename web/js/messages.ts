// The transport between the page's JavaScript and its workers. What the page's Rust code sends and receives is
// defined in crates/model/protocol/src/worker, and generated from there.

import type { Bytes, ClusterKind, Message, Request } from "./generated/protocol";
import type { GuestInputs } from "./worker/storage";

export * from "./generated/protocol";

// Identifies a cluster that may freeze, also among the stored records.
export interface WatchedCluster {
  kind: ClusterKind;
  id: string;
}

export interface StartOptions {
  // The boot message of a new cluster.
  boot: Bytes;
  // The name of the IndexedDB database. Without one, nothing is loaded or saved.
  database?: string;
  // Whether the tab that saves the cluster is open, in which case this one runs a copy.
  ownerIsOpen?: boolean;
  // The cluster with which the last visit or worker ended, if that has stopped responding.
  frozen?: WatchedCluster;
  // The work that the last worker offered to return to.
  replacedGuests?: GuestInputs[];
  // Whether the user has reopened the page after an error, which resuming a guest could repeat.
  reopened?: boolean;
  // The payload of a share link.
  link?: string;
  // The token with which to connect to `etcdscope serve --page`.
  token?: string;
  // Whether a service worker will cache the page.
  offline: boolean;
  // The engine module of the single file. A worker of a local file cannot fetch the page's blob URLs in Chromium, or
  // read its blobs in WebKit. A worker that replaces another gets the compiled module.
  engine?: ArrayBuffer | WebAssembly.Module;
}

// `advance` moves the manual clock by `ms` virtual milliseconds. `tabs-changed` is from tabs.ts.
export type ClusterRequest =
  | Request
  | ({ type: "start" } & StartOptions)
  | { type: "advance"; ms: number }
  | { type: "tabs-changed"; ownerIsOpen: boolean };

// A request and its ID. `cluster` is the number of clusters whose start the page had seen when it made the request.
export interface Call {
  id: number;
  cluster: number;
  request: ClusterRequest;
}

// Sent to the cluster's worker.
export type ToWorker =
  // The requests made in one task. No virtual time passes between them. The first batch selects the clock.
  | { type: "batch"; calls: Call[]; manualClock: boolean }
  // From the watchdog.
  | { type: "ping" }
  // The page has painted `count` engine responses and wants background updates at this pace.
  | { type: "acknowledge"; count: number; pace: Pace };

// The least time between background updates, in ms: while a command runs or the revision changes, and otherwise.
export interface Pace {
  active: number;
  idle: number;
}

// Sent by the cluster's worker, in arrays that the page renders as a whole.
export type FromWorker =
  | Message
  // The one response to a request. It follows the messages, the step and the save that the request caused.
  | { type: "done"; id: number }
  // The cluster that the worker is about to start or to continue with.
  | { type: "watch"; cluster: WatchedCluster }
  // The work that is only in this worker's memory, for a worker that may have to replace it.
  | { type: "replaced-guests"; guests: GuestInputs[] }
  | { type: "pong" }
  // The cluster is not the connected one, so a reload must not connect.
  | { type: "forget-token" }
  // Whether leaving the page would lose the user's work, and whether replacing the worker would.
  | { type: "at-risk"; atRisk: boolean; hasUnstoredWork: boolean }
  // The compiled engine, which the page's JavaScript keeps for the other workers.
  | { type: "compiled"; module: WebAssembly.Module };

// From jobs.ts to a worker of its pool. `bytes` are a postcard `Job`.
export type JobRequest = { type: "job"; module: WebAssembly.Module; bytes: Bytes };

// From snapshot-file.ts to the worker of an open database file. `bytes` are a postcard `Request`.
export type SnapshotRequest =
  | { type: "snapshot-open"; module: WebAssembly.Module; file: File }
  | { type: "snapshot-open-other"; file: File }
  | { type: "snapshot-request"; bytes: Bytes }
  | { type: "snapshot-slice"; id: number; bytes: ArrayBuffer };

// From a worker that cannot read the file itself. The page answers with `snapshot-slice`.
export type SliceRequest = { type: "read"; id: number; file: number; start: number; end: number };

// From that worker: the copy that a cluster is to start on.
export type CopyMessage = { type: "copy"; bytes: Bytes };

// From sizing-run.ts to the worker of a run. `plan` is a postcard `Plan`, and `memoryLimit` is in bytes.
export type SizingRequest = { type: "sizing"; module: WebAssembly.Module; plan: Uint8Array; memoryLimit: number };

export const errorMessage = (error: unknown) => (error instanceof Error ? error.message : String(error));
