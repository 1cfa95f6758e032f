//! Counts the faults and recovery paths that a run reached, from their effects.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

macro_rules! reached {
    ($($name:ident $text:literal,)*) => {
        /// The effect of a fault, or a step of recovery.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        pub enum Reached {
            $(#[doc = $text] $name,)*
        }

        impl Reached {
            /// Every variant: first the faults, then the recovery paths.
            pub const ALL: &[Reached] = &[$(Reached::$name,)*];

            /// Returns what is counted, in English.
            pub fn description(self) -> &'static str {
                match self {
                    $(Reached::$name => $text,)*
                }
            }
        }
    };
}

reached! {
    Crash "running members killed",
    GracefulStop "graceful shutdowns finished",
    Handover "leaders that handed over before they exited",
    LostWrite "files that lost their unsynced writes",
    TornWrite "files that kept part of their unsynced writes",
    Pause "tasks delayed by a pause",
    OneWayPartition "messages dropped by a one-way partition",
    TwoWayPartition "messages dropped by a two-way partition",
    Loss "messages lost at random",
    Duplication "messages duplicated",
    Reordering "messages delayed out of order",
    SlowFsync "slow fsyncs",
    LeaderTransfer "leader transfers",
    MemberAdded "members added",
    LearnerPromoted "learners promoted",
    MemberRemoved "members removed",
    SnapshotCatchUp "snapshots installed",
    Compaction "compactions finished by a member",
    Defragmentation "defragmentations",
    Election "terms that committed an entry",
    Restart "restarts from disk",
    TornWalRepaired "restarts that repaired a torn WAL",
    BackendAhead "restarts with the backend ahead of the WAL",
    CompactionResumed "restarts that resumed a compaction",
    LogOverwritten "uncommitted log suffixes replaced",
    WalSegmentCut "WAL segments filled",
    FailedWriteApplied "writes applied although the client saw an error",
    WatchResumed "watches resumed",
    WatchCompacted "watches canceled by a compaction",
}

/// How often each fault and recovery path was reached.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Coverage(BTreeMap<Reached, u64>);

impl Coverage {
    /// Returns how often `reached` happened.
    pub fn count(&self, reached: Reached) -> u64 {
        self.0.get(&reached).copied().unwrap_or(0)
    }

    pub(crate) fn add(&mut self, reached: Reached, count: u64) {
        *self.0.entry(reached).or_default() += count;
    }
}
