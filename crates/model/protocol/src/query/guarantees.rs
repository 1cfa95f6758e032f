//! A run of the workload on the cluster, and the checkers' verdicts on it. Times are virtual nanoseconds.

use serde::{Deserialize, Serialize};

use crate::TraceId;

/// A run that [`crate::Input::Workload`] started.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WorkloadRun {
    pub phase: RunPhase,
    /// Whether it draws its own faults.
    pub random_faults: bool,
    /// Whether a safeguard was off at any time during it.
    pub lacked_safeguard: bool,
    /// The index of the event after which it was started.
    pub start_event: u64,
    pub start: u64,
    /// The present time, or the end of a run that has ended.
    pub end: u64,
    /// The time at which it stops by itself.
    pub deadline: u64,
    /// The numbers of recorded operations that have succeeded and that have failed.
    pub succeeded: u32,
    pub failed: u32,
    /// The faults that each member has had, in the order in which they began.
    pub faults: Vec<MemberFault>,
    /// One for each guarantee once the run has finished; empty before.
    pub checks: Vec<Check>,
}

/// How far a run is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum RunPhase {
    /// The clients send requests.
    #[default]
    Running,
    /// The faults have been cleared, and the members and watchers are catching up.
    Recovering,
    Finished,
    /// The run could not begin, because of this error from etcd.
    Failed(String),
}

impl RunPhase {
    /// Reports whether the run has yet to end.
    pub fn is_active(&self) -> bool {
        matches!(self, RunPhase::Running | RunPhase::Recovering)
    }
}

/// A period during which a member had a fault, whatever caused it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemberFault {
    pub member: String,
    pub condition: Condition,
    pub start: u64,
    /// `None` while it lasts.
    pub end: Option<u64>,
}

/// The effect of a fault on a member. Of several, the first in this order counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Condition {
    Stopped,
    Paused,
    /// Its links are cut so that it has no quorum in both directions.
    Partitioned,
    /// Its fsyncs take longer than usual.
    SlowDisk,
    /// A link from it is cut, or holds, delays or loses messages.
    BadLink,
}

impl Condition {
    /// Returns the name in style sheets.
    pub fn name(self) -> &'static str {
        match self {
            Condition::Stopped => "stopped",
            Condition::Paused => "paused",
            Condition::Partitioned => "partitioned",
            Condition::SlowDisk => "slow-disk",
            Condition::BadLink => "bad-link",
        }
    }
}

/// A property that the checkers test; see docs/TESTING.md.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Guarantee {
    Linearizability,
    Durability,
    Watch,
    RaftSafety,
    ReplicaEquality,
    Progress,
}

impl Guarantee {
    /// Every guarantee, starting with those that clients observe.
    pub const ALL: [Guarantee; 6] = [
        Guarantee::Linearizability,
        Guarantee::Durability,
        Guarantee::Watch,
        Guarantee::RaftSafety,
        Guarantee::ReplicaEquality,
        Guarantee::Progress,
    ];

    /// Returns the name in lesson goals.
    pub fn name(self) -> &'static str {
        match self {
            Guarantee::Linearizability => "linearizability",
            Guarantee::Durability => "durability",
            Guarantee::Watch => "watch",
            Guarantee::RaftSafety => "raft-safety",
            Guarantee::ReplicaEquality => "replica-equality",
            Guarantee::Progress => "progress",
        }
    }
}

/// The result of checking one guarantee.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Check {
    pub guarantee: Guarantee,
    pub verdict: Verdict,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    Passed,
    Unknown(UnknownReason),
    Violated {
        /// The checker's message about the first violation.
        message: String,
        /// The operation that shows the violation and its neighbours on the same key, in call order. Empty if no
        /// single operation shows it.
        timeline: Vec<Operation>,
    },
}

impl Verdict {
    /// Returns the name in lesson goals.
    pub fn name(&self) -> &'static str {
        match self {
            Verdict::Passed => "passed",
            Verdict::Unknown(_) => "unknown",
            Verdict::Violated { .. } => "violated",
        }
    }
}

/// Why a check has no result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum UnknownReason {
    /// It ran out of budget, or the cluster never reached the state that it needs.
    Incomplete,
    /// A command in a terminal changed one of the clients' keys.
    OtherWriter,
    /// An alarm was raised or authentication was enabled.
    Restricted,
    /// A voting member could not be started, so the faults never ended.
    MemberDown,
}

/// A client's request and its response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Operation {
    /// Its position in the history, by which the checker's message refers to it.
    pub number: u32,
    pub client: u32,
    pub key: String,
    pub request: Request,
    pub response: Response,
    /// The revision in the response, or 0.
    pub revision: i64,
    /// The API server and the member that received the request, as far as there were any.
    pub servers: Vec<String>,
    pub start: u64,
    /// The time of the response or the error, or else the end of the run.
    pub end: u64,
    pub trace: Option<TraceId>,
    /// Whether this is the operation that shows the violation.
    pub marked: bool,
}

/// What a client requested. Every value is written only once in a run, and `None` is a key that does not exist.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    Get,
    Put(String),
    Delete,
    CompareAndSwap { expected: Option<String>, new: String },
}

/// What a client received.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Response {
    Value(Option<String>),
    /// The write was acknowledged.
    Done,
    /// The comparison failed.
    Conflict,
    /// An error or no response. A write may still have been applied.
    Failed,
}
