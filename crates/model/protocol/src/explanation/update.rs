//! How an update reads the stored object, and compares it again when it writes (upstream's `GuaranteedUpdate`).
//!
//! ```text
//!   Read: revision 303 ─▶ Admission ─▶ … ─▶ Store: is the key still at 303? ── yes ─▶ revision 304
//!     ▲                                        │ no
//!     └───────── the object that etcd has ─────┘
//! ```

use serde::{Deserialize, Serialize};

use super::KeySummary;

/// The stored object that one attempt starts from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReadSummary {
    /// Its key, or the prefix of a collection.
    pub key: Option<KeySummary>,
    /// The reads of that key, in order. The attempt continues with the last.
    pub reads: Vec<ObjectRead>,
    /// Whether the request has already stored a write, as a forced deletion does before it removes the key.
    pub follows_write: bool,
    /// What follows from them.
    pub verdict: ReadVerdict,
}

impl ReadSummary {
    /// Returns the last read that found the object, and its mod_revision.
    pub fn found(&self) -> Option<(&ReadFrom, i64)> {
        self.reads.iter().rev().find_map(|read| match read.found {
            Found::Revision(revision) => Some((&read.from, revision)),
            Found::Absent | Found::Unknown => None,
        })
    }
}

/// One read of an object.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ObjectRead {
    /// Where it went.
    pub from: ReadFrom,
    /// Its result.
    pub found: Found,
    /// Whether it checks a cached object, because that led to an error or to no change.
    pub confirms: bool,
    /// The step from which it is shown.
    pub step: usize,
}

/// The origin of the object that an attempt starts from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReadFrom {
    /// The API server's watch cache.
    WatchCache,
    /// A range request, with the member that received it, if one has.
    Etcd(Option<String>),
    /// The response to the previous attempt's transaction.
    Response,
}

/// The result of an [`ObjectRead`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Found {
    /// The object, with this mod_revision.
    Revision(i64),
    /// There is no such key.
    Absent,
    /// There is no result, or the payload that shows it has been evicted.
    Unknown,
}

/// The result of the Read phase.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReadVerdict {
    /// The reads say it all.
    Plain,
    /// The request's resourceVersion is not the object's.
    Stale {
        /// The request's.
        given: u64,
        /// The object's.
        current: u64,
        /// The latest writes in between, oldest first, as far as the journal has them.
        writes: Vec<(i64, Author)>,
        /// The number of earlier ones.
        omitted: usize,
    },
    /// The stored value cannot be decrypted or decoded.
    Unreadable,
    /// An unsafe deletion has examined the stored value.
    UnsafeDeletion {
        /// Whether it could be decoded, in which case the deletion is rejected.
        is_readable: bool,
    },
    /// The Pod to be evicted is covered by a PodDisruptionBudget that allows no disruption.
    DisruptionBudget,
    /// No leader confirmed the member's read.
    Unconfirmed {
        /// The member.
        member: String,
        /// The number of members that make a quorum.
        quorum: usize,
    },
}

/// Who made a write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Author {
    /// The program or controller.
    pub name: String,
    /// The terminal in which the user ran it.
    pub terminal: Option<u32>,
}

/// One transaction of an update.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attempt {
    /// From 1.
    pub number: usize,
    /// Where its object came from.
    pub from: Option<ReadFrom>,
    /// The mod_revision that it requires.
    pub expected: i64,
    /// What etcd did.
    pub result: AttemptResult,
}

impl Attempt {
    /// Reports whether its comparison has failed.
    pub fn has_lost(&self) -> bool {
        matches!(self.result, AttemptResult::Lost { .. })
    }
}

/// The result of an [`Attempt`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AttemptResult {
    /// The comparison held, and the write has this revision.
    Stored(i64),
    /// Another write came first.
    Lost {
        /// The key's mod_revision, or 0 if it has been deleted; `None` until etcd has responded.
        current: Option<i64>,
        /// Who wrote that, while the journal has the write.
        winner: Option<Winner>,
    },
}

/// The source of the write that made a comparison fail.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Winner {
    /// The same request, in an earlier transaction that the watch cache had not yet received.
    SameRequest,
    /// Another request.
    Other(Author),
}
