//! Injected faults and elections.

use serde::{Deserialize, Serialize};

/// An event that affects the cluster rather than one request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterEvent {
    /// Virtual time in nanoseconds.
    pub time: u64,
    /// The affected process, such as `m1` or `kube-apiserver`.
    pub process: String,
    /// The type of event.
    pub kind: ClusterEventKind,
    /// The line that the process logged, for display; empty for an injected fault.
    pub log_line: String,
}

/// The type of a [`ClusterEvent`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ClusterEventKind {
    /// The process crashed and lost its unsynced writes.
    Crashed,
    /// The member began a graceful [`Shutdown`].
    ShuttingDown,
    /// The process restarted from its disk.
    Restarted,
    /// The process was suspended, as by SIGSTOP.
    Paused,
    /// The process continued, as by SIGCONT.
    Resumed,
    /// The link to the named member was cut.
    LinkCut(String),
    /// The link to the named member was restored.
    LinkHealed(String),
    /// The member started an election for this term.
    BecameCandidate(u64),
    /// The member won the election for this term.
    BecameLeader(u64),
    /// The process exited, or its host was stopped.
    Stopped,
}

/// Whether a process runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Activity {
    /// It does.
    #[default]
    Running,
    /// It has been suspended, as by SIGSTOP.
    Suspended,
    /// It has exited, or has not been started.
    Stopped,
    /// A fault or a signal has killed it.
    Crashed,
}

/// How far an etcd member has come in a graceful shutdown. Members are given by their IDs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Shutdown {
    /// It refuses new clients, and waits for open calls to finish.
    Draining,
    /// It was the leader, and waits for another member to take over.
    HandingOver {
        /// The member that it has asked to.
        to: u64,
    },
    /// It has exited.
    Finished {
        /// The member that took over its leadership, if one did.
        successor: Option<u64>,
    },
}
