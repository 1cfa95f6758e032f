//! The result of a run. Times are virtual nanoseconds since the start of the simulation.

use crate::Coverage;
use checker::history::{RecordedOp, RevisionError};
use checker::replicas::HashMismatch;
use checker::{RegisterInput, RegisterOutput};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// What a run did, and which guarantees held.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// A verdict for every guarantee.
    pub verdicts: BTreeMap<Guarantee, Verdict>,
    /// The clients' operations, in call order. [`Violation::operation`] is an index into it.
    pub history: Vec<Operation>,
    /// When each fault was in effect, in the order in which they ended.
    pub faults: Vec<InjectedFault>,
    /// The faults and recovery paths that were reached.
    pub coverage: Coverage,
    /// The time at which the run ended.
    pub end: u64,
    /// The number of simulation events.
    pub events: u64,
}

impl Report {
    /// Returns the first violation of each guarantee.
    pub fn violations(&self) -> impl Iterator<Item = &Violation> {
        self.verdicts.values().filter_map(|verdict| match verdict {
            Verdict::Violated(violation) => Some(violation),
            _ => None,
        })
    }
}

/// A property that a cluster must have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Guarantee {
    /// A term has one leader, which has every committed entry, and all members apply the same entries.
    RaftSafety,
    /// Every operation takes effect at one instant between its call and its response, or at most once if it fails.
    Linearizability,
    /// No acknowledged write is lost.
    Durability,
    /// Watch events are ordered, unique, reliable and atomic, also across a resumption.
    Watch,
    /// In the end, every member has the same hash, and the keys that the committed log produces.
    ReplicaEquality,
    /// No member exits by itself, and once the faults stop, every member and watcher catches up.
    Progress,
}

impl Guarantee {
    /// Every guarantee.
    pub const ALL: &[Guarantee] = &[
        Guarantee::RaftSafety,
        Guarantee::Linearizability,
        Guarantee::Durability,
        Guarantee::Watch,
        Guarantee::ReplicaEquality,
        Guarantee::Progress,
    ];
}

/// The result of checking a guarantee.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict<V = Violation> {
    /// The check was completed and found nothing.
    Passed,
    /// The first violation found.
    Violated(V),
    /// The check ran out of budget, or the cluster never reached the state that it needs.
    Unknown,
}

/// Evidence that a guarantee does not hold. Members are identified by name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[allow(missing_docs)]
pub enum Violation {
    #[error(transparent)]
    Raft(checker::raft::InvariantViolation),
    #[error("no order of the operations explains the response of operation {operation}")]
    NotLinearizable { operation: usize },
    #[error(transparent)]
    Revision(RevisionError),
    #[error("operation {operation} was applied at revisions {first} and {second}")]
    AppliedTwice { operation: usize, first: i64, second: i64 },
    #[error("operation {operation} was acknowledged at revision {revision}, and then lost")]
    WriteLost { operation: usize, revision: i64 },
    #[error("watch from revision {start}: {problem}")]
    Watch { start: i64, problem: checker::watch::InvariantViolation },
    #[error(transparent)]
    Hash(HashMismatch),
    #[error("the store of {member} differs from the result of the committed log")]
    StoreDiffers { member: String },
    #[error("{member} exited: {reason}")]
    MemberExited { member: String, reason: String },
    #[error("the cluster stopped serving requests")]
    Unavailable,
    #[error("{member} did not catch up after the faults ended")]
    MemberBehind { member: String },
    #[error("a watcher still waits for revision {revision}")]
    WatcherBehind { revision: i64 },
}

impl Violation {
    /// Returns the guarantee that is violated.
    pub fn guarantee(&self) -> Guarantee {
        use Violation::*;
        match self {
            Raft(_) => Guarantee::RaftSafety,
            NotLinearizable { .. } | Revision(_) | AppliedTwice { .. } => Guarantee::Linearizability,
            WriteLost { .. } => Guarantee::Durability,
            Watch { .. } => Guarantee::Watch,
            Hash(_) | StoreDiffers { .. } => Guarantee::ReplicaEquality,
            MemberExited { .. } | Unavailable | MemberBehind { .. } | WatcherBehind { .. } => {
                Guarantee::Progress
            }
        }
    }

    /// Returns the index in [`Report::history`] of the operation whose response is impossible, if there is one.
    pub fn operation(&self) -> Option<usize> {
        use Violation::*;
        match *self {
            NotLinearizable { operation }
            | AppliedTwice { operation, .. }
            | WriteLost { operation, .. }
            | Revision(RevisionError::Duplicate(_, operation, _))
            | Revision(RevisionError::OutOfOrder { later: operation, .. }) => Some(operation),
            _ => None,
        }
    }
}

/// The time during which a fault was in effect.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InjectedFault {
    /// The index in [`crate::Plan::faults`].
    pub fault: usize,
    /// The indexes of the members that it targeted, from 0 for m1.
    pub members: Vec<usize>,
    /// The time at which it started.
    pub start: u64,
    /// The time at which it ended.
    pub end: u64,
}

/// A client's operation on one key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Operation {
    /// The number of the client. The final reads have the highest.
    pub client: u32,
    /// The key.
    pub key: String,
    /// What the client requested.
    pub request: KvRequest,
    /// What the client received.
    pub outcome: Outcome,
    /// The revision in the response header, or 0 without a response.
    pub revision: i64,
    /// The time of the call.
    pub start: u64,
    /// The time of the response or the error.
    pub end: Option<u64>,
    /// The ID of the request's trace, if the workload is traced.
    pub trace: Option<u64>,
}

/// The request of an [`Operation`]. Every value is written only once in a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum KvRequest {
    Get,
    Put(String),
    Delete,
    /// Puts `new` if the value is `expected`, where `None` means that the key does not exist.
    CompareAndSwap {
        expected: Option<String>,
        new: String,
    },
}

/// The response to an [`Operation`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// The value that a get returned.
    Value(Option<String>),
    /// A put or delete succeeded.
    Done,
    /// Whether the comparison succeeded.
    Swapped(bool),
    /// An error with this message, or none if the run ended first. A write may still have been applied.
    Failed(Option<String>),
}

impl From<&RecordedOp> for Operation {
    fn from(recorded: &RecordedOp) -> Operation {
        let text = |bytes: &bytes::Bytes| String::from_utf8_lossy(bytes).into_owned();
        Operation {
            client: recorded.op.client,
            key: text(&recorded.key),
            request: match &recorded.op.input {
                RegisterInput::Read => KvRequest::Get,
                RegisterInput::Write(value) => KvRequest::Put(text(value)),
                RegisterInput::Delete => KvRequest::Delete,
                RegisterInput::Cas { expected, new } => {
                    KvRequest::CompareAndSwap { expected: expected.as_ref().map(text), new: text(new) }
                }
            },
            outcome: match &recorded.op.output {
                Some(RegisterOutput::Value(value)) => Outcome::Value(value.as_ref().map(text)),
                Some(RegisterOutput::Done) => Outcome::Done,
                Some(RegisterOutput::Swapped(swapped)) => Outcome::Swapped(*swapped),
                None => Outcome::Failed(recorded.error.as_ref().map(|status| status.message.clone())),
            },
            revision: recorded.revision,
            start: recorded.called.0,
            end: recorded.returned.map(|time| time.0),
            trace: recorded.trace.map(|id| id.0),
        }
    }
}
