//! Whose data the views show, and how far it can be trusted.

use serde::{Deserialize, Serialize};

/// The member whose store the queries read. They send no request, so they also work without a quorum.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DataSource {
    /// The copy has every write that its cluster has acknowledged.
    Current(StoreCopy),
    /// The copy may lack acknowledged writes. Advice that depends on all stored values is withheld.
    Stale(StoreCopy, Staleness),
    /// No member is running, so the queries that read a store end in [`super::Missing::Unavailable`].
    Unavailable {
        /// Whether a member's data directory is still there.
        on_disk: bool,
    },
}

impl Default for DataSource {
    fn default() -> DataSource {
        DataSource::Unavailable { on_disk: false }
    }
}

impl DataSource {
    /// Returns the copy that is shown, if there is one.
    pub fn copy(&self) -> Option<&StoreCopy> {
        match self {
            DataSource::Current(copy) | DataSource::Stale(copy, _) => Some(copy),
            DataSource::Unavailable { .. } => None,
        }
    }

    /// Reports whether the copy can be called the latest.
    pub fn is_current(&self) -> bool {
        matches!(self, DataSource::Current(_))
    }
}

/// The store of one running member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoreCopy {
    /// The member's name.
    pub member: String,
    /// Its newest revision.
    pub revision: u64,
}

/// Why a member's copy may be out of date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Staleness {
    /// It follows no leader that has a quorum.
    NoLeader,
    /// It has not applied an entry of its new leader yet.
    NewLeader,
    /// Another member has reached this revision.
    Behind(u64),
    /// The members form several clusters, each with its own data.
    SeparateClusters,
}
