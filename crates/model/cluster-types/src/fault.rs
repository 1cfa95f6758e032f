//! The failures that the user can inject.

use serde::{Deserialize, Serialize};

/// A fault to inject or clear. Processes are identified by name (`m1`, `kube-apiserver`), and held messages
/// by `protocol::query::raft::Message::id`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Fault {
    /// Kills a process. Unsynced writes are lost.
    Crash { process: String },
    /// Shuts a process down gracefully, like SIGTERM. A member drains its clients and hands over its leadership first.
    Stop { process: String },
    /// Restarts a crashed or stopped process from its disk. If its host is stopped, starts the host.
    Restart { process: String },
    /// Suspends a process, like SIGSTOP.
    Pause { process: String },
    /// Resumes a suspended process, like SIGCONT.
    Resume { process: String },
    /// Cuts the link from one member to another, in that direction only unless `both`.
    Cut { from: String, to: String, both: bool },
    /// Reverts a [`Fault::Cut`]. Lost messages are not redelivered.
    Heal { from: String, to: String, both: bool },
    /// Adds `delay` (ns, at most one minute) and `loss` (per thousand messages) to one direction of a link.
    Link { from: String, to: String, delay: u64, loss: u16 },
    /// Transfers leadership to a member, like `etcdctl move-leader`.
    Lead { process: String },
    /// Holds the messages of a `raftpb.MessageType` on a link. An empty `kind` matches all.
    HoldMessages { from: String, to: String, kind: String },
    /// Removes the [`Fault::HoldMessages`] with the same fields and delivers its messages.
    ReleaseMessages { from: String, to: String, kind: String },
    /// Delivers a held message.
    Deliver { message: u64 },
    /// Discards a held message.
    Drop { message: u64 },
    /// Delivers a copy of a held message and keeps holding it.
    Duplicate { message: u64 },
    /// Cuts the power of a [`crate::status::Host`], which crashes its processes.
    StopHost { host: String },
    /// Starts a stopped host and its processes.
    StartHost { host: String },
    /// Makes each fsync of a member's disk take `fsync` ns, at most one minute. A healthy disk takes 1 ms.
    SlowDisk { process: String, fsync: u64 },
}
