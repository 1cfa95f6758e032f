//! The progress of replication: the terms in each log, the user's latest write, and the newest messages.

use serde::{Deserialize, Serialize};
use trace::Client;

use super::{Exchange, Message, MessageStatus};
use crate::TraceId;
use crate::query::{Entry, ResponseStatus};

/// What the Raft view needs in addition to [`crate::query::Cluster`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Replication {
    /// Virtual time, ns.
    pub now: u64,
    /// In the order of [`crate::query::Cluster::members`].
    pub members: Vec<Replica>,
    /// The latest write from a terminal; `None` while the members form separate clusters.
    pub write: Option<UserWrite>,
    /// The recent writes from a terminal that a leader appended and that no log has any more, oldest first.
    pub overwritten: Vec<UserWrite>,
    /// The newest message in each direction of each link, including heartbeats, oldest first.
    pub messages: Vec<Message>,
    /// The exchange that the newest message belongs to.
    pub newest: Exchange,
    /// Each member's latest campaign, the latest snapshot, and the appends at the index of `write`, oldest first.
    pub notable: Vec<Exchange>,
}

impl Replication {
    /// Returns the log of the member with this name.
    pub fn replica(&self, name: &str) -> Option<&Replica> {
        self.members.iter().find(|replica| replica.name == name)
    }

    /// Returns the messages that are in flight and arrive by `later`, in virtual nanoseconds.
    pub fn arrivals(&self, later: u64) -> Vec<Message> {
        let arrives =
            |m: &&Message| matches!(m.delivery, MessageStatus::Arrives(at) if self.now < at && at <= later);
        self.messages.iter().filter(arrives).cloned().collect()
    }
}

/// One member's copy of the log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replica {
    /// The member's name.
    pub name: String,
    /// Whether it is stopped, and its log is that of another cluster, after a restore or `--force-new-cluster`.
    /// Such a log cannot be compared with the others, so the other fields are empty.
    pub is_foreign: bool,
    /// The whole log except compacted entries, oldest first.
    pub terms: Vec<TermRange>,
    /// The highest commit index that the member has had. A crash can leave it with a lower one, because a change of
    /// the commit index alone is not synced to the WAL.
    pub highest_commit: u64,
    /// Its entry at the index of [`Replication::write`]. Not available for a stopped member.
    pub entry_at_write: Option<Entry>,
    /// For a leader, the nanoseconds until CheckQuorum makes it step down if no majority responds from now on.
    pub steps_down_in: Option<u64>,
    /// `None` unless it is running, and would campaign.
    pub election_timer: Option<Timer>,
    /// For a candidate or a pre-candidate, the votes that it has so far, with its own.
    pub votes: usize,
}

/// An election timer. Times are whole ticks, in nanoseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timer {
    /// The time until it runs out.
    pub left: u64,
    /// The election timeout, which is randomized for each term.
    pub timeout: u64,
    /// The time for which the member still ignores candidates, because it has heard from a leader.
    pub lease: u64,
}

impl Replica {
    /// Returns the term of the entry at `index`, if the log has one.
    pub fn term_at(&self, index: u64) -> Option<u64> {
        self.terms.iter().find(|range| (range.first..=range.last).contains(&index)).map(|range| range.term)
    }
}

/// The consecutive entries of one term, from index `first` to `last` inclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TermRange {
    pub term: u64,
    pub first: u64,
    pub last: u64,
}

/// A write request and the log entry that it became.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct UserWrite {
    pub trace: TraceId,
    pub client: Client,
    /// The member that received the request from the client or the API server; empty if none has.
    pub proposer: String,
    /// The leader that appended the entry, once one has.
    pub leader: Option<String>,
    /// The entry. Its index and term are 0 until a leader appends it, and after the logs have been replaced.
    pub entry: Entry,
    pub state: WriteState,
    /// Whether it was applied without changing a key, although it was meant to or its client got an error.
    pub changed_no_key: bool,
    /// Whether it is the user's own transaction, and its comparison failed.
    pub took_failure_branch: bool,
    /// Whether the user has proposed nothing since, so that all later entries are background activity.
    pub is_last: bool,
    /// The voters and learners that have the entry, or have compacted their log after applying it.
    pub holders: Vec<String>,
    /// The response, or the error with which the client gave up.
    pub outcome: Option<ResponseStatus>,
}

/// How far a write has come in Raft.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum WriteState {
    /// No member has proposed it. The request's outcome says why.
    #[default]
    NotProposed,
    /// The API server has served it without a write to etcd, as it does a review or a dry run.
    Unneeded,
    /// No leader has appended the entry.
    NotAppended,
    /// The entry may still be committed or overwritten.
    Uncommitted,
    /// No election can undo it.
    Committed,
    /// Some members have the entry, but a conflicting entry of this term is committed.
    Superseded(u64),
    /// An entry of this term is committed in its place, and no member has it any more.
    Overwritten(u64),
    /// The cluster has other logs now, as after a restore. The request's outcome says whether it was stored.
    LogReplaced,
    /// It was applied, and the cluster's present data lacks it.
    Discarded,
}
