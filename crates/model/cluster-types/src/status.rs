//! The states of hosts, processes and members, which the cluster decides and the page shows.

use serde::{Deserialize, Serialize};

/// A machine, whose processes fail together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Host {
    /// `cp1`, `cp2`, … for a control plane host, and `etcd1`, `etcd2`, … for a host of external etcd.
    pub name: String,
    /// False from [`crate::Fault::StopHost`] until it is started.
    pub running: bool,
    /// The names of its API server, its etcd member and its other static Pods.
    pub processes: Vec<String>,
    /// The name of its kubelet's process.
    pub kubelet: String,
}

/// The reason for an outage of a process.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum OutageCause {
    /// The file at the path `manifest` has been moved or removed.
    ManifestMissing { manifest: String },
    /// The manifest is invalid or the program exited. `error` is also in the file at the path `log`.
    Failed { error: String, log: String },
    /// The program needs the file or socket `path`, which no volume provides.
    NotMounted { path: String },
    /// No volume provides the data directory `path`, so the member has started with an empty one.
    DataNotMounted { path: String },
    /// A watch cache of this API server has data from before a restore, which its watch will not correct.
    MissedRestore,
    /// The running members form several clusters. Each one's ID is listed with the names of its members.
    /// `is_forced` if that is due to `--force-new-cluster` rather than a restore.
    ClusterIdMismatch { clusters: Vec<(u64, Vec<String>)>, is_forced: bool },
}

/// A member's place in the Raft configuration, whether or not it is running.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Standing {
    /// It counts in a quorum.
    #[default]
    Voter,
    /// It receives the log, and has no vote.
    Learner,
    /// It was a member. Its ID cannot join again.
    Removed,
    /// It has not been added, or belongs to another cluster.
    Outsider,
}

/// A member's Raft state (`StateType` in `go.etcd.io/raft/v3`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum RaftRole {
    #[default]
    Follower,
    Leader,
    Candidate,
    /// Runs a pre-vote, without incrementing its term.
    PreCandidate,
    /// Replicates the log but does not vote.
    Learner,
    /// The process is down.
    Stopped,
}

/// A version, an image or a flag that an upgrade has replaced.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replacement {
    /// What the cluster had.
    pub old: String,
    /// What it has now; empty if that has been removed.
    pub new: String,
    /// The files outside the manifest directories in which it was replaced, such as a backup of a manifest.
    pub copies: Vec<String>,
}
