//! Switches that each disable one safeguard, to show what it prevents and that the checkers notice.

use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A mechanism that a guarantee depends on. Each is one branch in the code, on `Sim::has_safeguard`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Safeguard {
    /// A member syncs its WAL before it acknowledges entries or votes. Otherwise it syncs in the background.
    WalFsync,
    /// A linearizable read waits for ReadIndex. Otherwise the member reads its store at once.
    ReadIndex,
    /// A member votes only for a candidate whose log is at least as up to date as its own.
    VoteLogComparison,
    /// The API server updates a key only if its `mod_revision` is unchanged. Otherwise it puts the value regardless.
    ModRevisionComparison,
    /// A watch from a compacted revision is canceled. Otherwise it starts at the compact revision.
    WatchCompactionError,
}

impl Safeguard {
    /// Every safeguard.
    pub const ALL: &[Safeguard] = &[
        Safeguard::WalFsync,
        Safeguard::ReadIndex,
        Safeguard::VoteLogComparison,
        Safeguard::ModRevisionComparison,
        Safeguard::WatchCompactionError,
    ];

    /// Returns the name on command lines and in files.
    pub fn name(self) -> &'static str {
        match self {
            Safeguard::WalFsync => "wal-fsync",
            Safeguard::ReadIndex => "read-index",
            Safeguard::VoteLogComparison => "vote-log-comparison",
            Safeguard::ModRevisionComparison => "mod-revision-comparison",
            Safeguard::WatchCompactionError => "watch-compaction-error",
        }
    }
}

/// The state of all safeguards. By default, all are enabled.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Safeguards {
    /// The safeguards that are switched off.
    pub disabled: BTreeSet<Safeguard>,
}

impl Safeguards {
    /// Enables every safeguard except `disabled`.
    pub fn without(disabled: impl IntoIterator<Item = Safeguard>) -> Safeguards {
        Safeguards { disabled: disabled.into_iter().collect() }
    }
}
