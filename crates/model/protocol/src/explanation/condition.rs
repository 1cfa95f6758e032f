//! The processes as they were during a request, and which of them it waited for in vain.

use serde::{Deserialize, Serialize};

/// The name of the KMS plugin's process.
pub const KMS_PLUGIN: &str = "kms-plugin";

/// The state of a process at one moment. The first that applies counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Condition {
    /// The simulation no longer has its record.
    Unknown,
    /// A fault or a signal has killed it.
    Crashed,
    /// It has exited, or has not been started.
    Stopped,
    /// It has been suspended, as by SIGSTOP.
    Suspended,
    /// It runs, and has no role: it is no member, or is still starting.
    Running,
    /// Its links to the leader, or to too many of the other members, are cut.
    CutOff,
    /// It has yet to learn that another member leads a later term.
    OldLeader,
    /// It leads.
    Leader,
    /// It asks for votes or pre-votes.
    Candidate,
    /// It follows, or is a learner.
    Follower,
}

impl Condition {
    /// Reports whether the process does nothing at all.
    pub fn is_down(self) -> bool {
        matches!(self, Condition::Crashed | Condition::Stopped | Condition::Suspended)
    }
}

/// The conditions of a member, an API server or the KMS plugin.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProcessHistory {
    /// Its name.
    pub process: String,
    /// Each of its conditions during the request, with the step from which that holds. The first step is 0.
    pub then: Vec<(usize, Condition)>,
    /// Its present condition.
    pub now: Condition,
}

impl ProcessHistory {
    /// Returns the condition at a step.
    pub fn at(&self, step: usize) -> Condition {
        self.then.iter().rfind(|(from, _)| *from <= step).map_or(self.now, |(_, condition)| *condition)
    }
}

/// What a request was waiting for when it failed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Stall {
    /// The API server, which was suspended.
    ApiServer,
    /// The KMS plugin, which was down.
    KmsPlugin(Condition),
    /// The named member, which was down or cut off.
    Member(String, Condition),
    /// A connection to any member, all of which were down.
    Unconnected,
    /// A member that was in order itself, and waited for the confirmation of a quorum.
    Quorum,
}

impl Stall {
    /// Reports whether it is etcd that did not respond.
    pub fn is_in_etcd(&self) -> bool {
        !matches!(self, Stall::ApiServer | Stall::KmsPlugin(_))
    }
}
