//! Why a member exits by itself.

use crate::wal::WalError;
use crate::{ConfigError, InitialClusterError};
use wire::etcdserverpb::Metadata;

const INVALID_DOWNGRADE: &str = "invalid downgrade; server version is lower than determined cluster version";
const MEMBER_UNKNOWN: &str = "failed to update; member unknown";

/// The reason that a member did not start, or stopped without being told to. The messages are etcd's.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ExitReason {
    /// The command line is invalid.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// A static Pod manifest cannot be run.
    #[error("{0}")]
    Manifest(String),
    /// `--initial-cluster` is invalid.
    #[error(transparent)]
    InitialCluster(#[from] InitialClusterError),
    /// Another process listens on this address.
    #[error("listen tcp {0}: bind: address already in use")]
    AddressInUse(String),
    /// A certificate or key is missing or invalid.
    #[error("{0}")]
    Tls(String),
    /// The data directory cannot be created.
    #[error("cannot access data directory: {0}")]
    DataDir(String),
    /// A running member has this database file open.
    #[error("db file is flocked by another process, or taking too long: {0}")]
    DataDirLocked(String),
    /// The WAL is corrupt.
    #[error(transparent)]
    Wal(#[from] WalError),
    /// The database file is corrupt.
    #[error("{0}")]
    Backend(String),
    /// The database is missing, or older than the snapshot that the WAL is replayed from.
    #[error("failed to find database snapshot file (snap: snapshot file doesn't exist)")]
    DatabaseMissing,
    /// `--force-new-cluster` finds that the database has applied entries which the WAL lacks.
    #[error("adjusted commit index {commit} exceeds the last WAL entry index {last_index}")]
    CommitBeyondWal {
        /// The database's consistent index.
        commit: u64,
        /// The index of the WAL's last entry.
        last_index: u64,
    },
    /// The database has the storage version of a later etcd.
    #[error("version {0:?} is not supported")]
    StorageVersion(String),
    /// The database has the cluster version of a later etcd.
    #[error("{INVALID_DOWNGRADE}")]
    InvalidDowngrade,
    /// The log publishes a member that the database does not have, so the two belong to different clusters.
    #[error("{MEMBER_UNKNOWN}")]
    MemberUnknown(u64),
    /// The log removes the last voter, as `--force-new-cluster` does on a learner.
    #[error("removed all voters")]
    RemovedAllVoters,
    /// The member has no WAL, but its peers know that it has run before.
    #[error("member {0:x} has already been bootstrapped")]
    AlreadyBootstrapped(u64),
    /// No member of `--initial-cluster` responded.
    #[error(
        "cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs"
    )]
    CannotFetchCluster,
    /// `--initial-cluster` differs from the membership of the running cluster.
    #[error("error validating peerURLs {cluster}: {problem}")]
    PeerUrlMismatch {
        /// The running cluster.
        cluster: String,
        /// The first difference.
        problem: String,
    },
    /// The cluster has more learners than this member's `--max-learners`.
    #[error("membership: too many learner members in cluster")]
    TooManyLearners,
    /// The initial corruption check found a peer with another hash at the same revision.
    #[error("{0:x} found data inconsistency with peers")]
    Inconsistent(u64),
    /// The member no longer has entries that it acknowledged.
    #[error(
        "tocommit({commit}) is out of range [lastIndex({last_index})]. Was the raft log corrupted, truncated, or lost?"
    )]
    LogLost {
        /// The commit index that the leader sent.
        commit: u64,
        /// The index of the member's last entry.
        last_index: u64,
    },
    /// The leader has another entry at the member's commit index, which takes a disabled safeguard or a changed disk.
    ///
    /// This is the Raft library's message for a conflict among appended entries. For the entry that precedes them,
    /// upstream instead rejects the leader's appends without end.
    #[error("entry {0} conflict with committed entry [committed({0})]")]
    CommittedEntryConflict(u64),
    /// The member was removed from the cluster.
    #[error("the member has been permanently removed from the cluster")]
    Removed,
}

impl ExitReason {
    /// Returns the exit status of the process. A Go panic exits with 2.
    pub fn status(&self) -> i32 {
        match self {
            ExitReason::Removed => 0,
            ExitReason::Config(error) if error.is_usage_error() => 2,
            _ if self.is_panic() => 2,
            _ => 1,
        }
    }

    pub(crate) fn is_panic(&self) -> bool {
        self.log_heading().0 == "panic"
    }

    /// Returns the fields that the member with these `ids` logs with [`ExitReason::log_heading`].
    pub(crate) fn log_fields(&self, ids: Metadata) -> Vec<(&'static str, String)> {
        match self {
            ExitReason::MemberUnknown(id) => vec![
                ("cluster-id", format!("{:x}", ids.cluster_id)),
                ("local-member-id", format!("{:x}", ids.node_id)),
                ("unknown-remote-peer-id", format!("{id:x}")),
            ],
            ExitReason::InvalidDowngrade => Vec::new(),
            _ => vec![("error", self.to_string())],
        }
    }

    /// Returns the level and message of the log line that reports this reason.
    pub(crate) fn log_heading(&self) -> (&'static str, &'static str) {
        match self {
            ExitReason::Config(_) => ("warn", "failed to verify flags"),
            ExitReason::DataDirLocked(_) => ("warn", "failed to lock the database"),
            ExitReason::Manifest(_) => ("fatal", "failed to start"),
            ExitReason::Backend(_) => ("panic", "failed to open database"),
            ExitReason::DatabaseMissing => ("panic", "failed to recover v3 backend from snapshot"),
            ExitReason::Wal(WalError::NoMetadata) => ("panic", "failed to start Raft"),
            ExitReason::Wal(WalError::MetadataConflict) => {
                ("fatal", "failed to read WAL, cannot be repaired")
            }
            ExitReason::InvalidDowngrade => ("panic", INVALID_DOWNGRADE),
            ExitReason::MemberUnknown(_) => ("panic", MEMBER_UNKNOWN),
            ExitReason::RemovedAllVoters => ("panic", "failed to apply a configuration change"),
            ExitReason::LogLost { .. } => ("panic", "failed to commit"),
            ExitReason::CommittedEntryConflict(_) => ("panic", "failed to append"),
            ExitReason::Removed => ("warn", "server error"),
            _ => ("fatal", "discovery failed"),
        }
    }
}
