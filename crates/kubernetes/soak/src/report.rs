//! The result of a run. Times are virtual nanoseconds since the start of the simulation.

use crate::{Data, Reached, Secret};
use etcd_soak::InjectedFault;
use std::collections::BTreeMap;

/// What a run did, and which guarantees held.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// A verdict for every guarantee.
    pub verdicts: BTreeMap<Guarantee, Verdict>,
    /// The clients' operations, in call order. [`Violation::operation`] is an index into it.
    pub history: Vec<Operation>,
    /// When each fault that has ended was in effect.
    pub faults: Vec<InjectedFault>,
    /// How often each fault and recovery path was reached. It has every key of [`Reached::all`].
    pub coverage: BTreeMap<Reached, u64>,
    /// The time at which the run ended.
    pub end: u64,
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

/// The result of checking a guarantee.
pub type Verdict = etcd_soak::Verdict<Violation>;

/// A property that a control plane must have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Guarantee {
    /// A guarantee of etcd. Where it concerns clients, they are those of the API servers.
    Storage(etcd_soak::Guarantee),
    /// A list has the stored objects at its resourceVersion, and in the end every watch cache equals storage.
    WatchCache,
    /// Every Secret is stored encrypted, and can be decrypted.
    Encryption,
}

impl Guarantee {
    /// Returns every guarantee.
    pub fn all() -> impl Iterator<Item = Guarantee> {
        let storage = etcd_soak::Guarantee::ALL.iter().copied().map(Guarantee::Storage);
        storage.chain([Guarantee::WatchCache, Guarantee::Encryption])
    }
}

/// Evidence that a guarantee does not hold. API servers are numbered from 0.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs)]
pub enum Violation {
    #[error(transparent)]
    Storage(#[from] etcd_soak::Violation),
    #[error("no order of the operations on Secret {name} explains the response of operation {operation}")]
    NotLinearizable { name: String, operation: usize },
    #[error("operation {operation} deleted a Secret more often than the committed log did")]
    DeletionLost { operation: usize },
    #[error("the watch from resourceVersion {start} skipped the change at revision {revision}")]
    EventMissed { start: i64, revision: i64 },
    #[error("the watch from resourceVersion {start} got a repeated or wrong event at revision {revision}")]
    EventUnexpected { start: i64, revision: i64 },
    #[error("the list of operation {operation} differs from the stored Secrets at its resourceVersion")]
    ListDiffers { operation: usize },
    #[error("the watch cache of {resource} in API server {server} differs from storage")]
    CacheDiffers { server: u32, resource: String },
    #[error("Secret {name} is stored as plaintext at revision {revision}")]
    Plaintext { name: String, revision: i64 },
    #[error("Secret {name} cannot be read at revision {revision}: {error}")]
    Unreadable { name: String, revision: i64, error: String },
    #[error("API server {server} did not become ready: {}", checks.join(", "))]
    NotReady { server: u32, checks: Vec<String> },
    #[error("API server {server} did not start to use the new keys")]
    KeysOutdated { server: u32 },
}

impl Violation {
    /// Returns the guarantee that is violated.
    pub fn guarantee(&self) -> Guarantee {
        use Violation::*;
        use etcd_soak::Guarantee::{Durability, Linearizability, Progress, Watch};
        match self {
            Storage(violation) => Guarantee::Storage(violation.guarantee()),
            NotLinearizable { .. } => Guarantee::Storage(Linearizability),
            DeletionLost { .. } => Guarantee::Storage(Durability),
            EventMissed { .. } | EventUnexpected { .. } => Guarantee::Storage(Watch),
            ListDiffers { .. } | CacheDiffers { .. } => Guarantee::WatchCache,
            Plaintext { .. } | Unreadable { .. } => Guarantee::Encryption,
            NotReady { .. } | KeysOutdated { .. } => Guarantee::Storage(Progress),
        }
    }

    /// Returns the index in [`Report::history`] of the operation whose response is impossible, if there is one.
    pub fn operation(&self) -> Option<usize> {
        match self {
            Violation::Storage(violation) => violation.operation(),
            Violation::NotLinearizable { operation, .. }
            | Violation::DeletionLost { operation }
            | Violation::ListDiffers { operation } => Some(*operation),
            _ => None,
        }
    }
}

/// A request of a client, and its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The name of the client's process.
    pub client: String,
    /// The API server that it was sent to.
    pub server: u32,
    /// The name of the Secret; empty for a list.
    pub name: String,
    /// What the client requested.
    pub request: Request,
    /// What the client received.
    pub outcome: Outcome,
    /// The time of the call.
    pub start: u64,
    /// The time of the response or the error.
    pub end: Option<u64>,
}

/// The request of an [`Operation`]. Every value is introduced by only one request of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// A get without a resourceVersion.
    Get,
    /// Creates the Secret.
    Create(Data),
    /// Replaces the data, if the resourceVersion is still that of this Secret.
    Update(Secret),
    /// A merge patch that sets these entries and keeps the others.
    Patch(Data),
    /// Deletes the Secret, with or without a resourceVersion as the precondition.
    Delete(Option<i64>),
    /// A consistent list, in pages of this size, or in one response for 0.
    List(u32),
    /// A list with `resourceVersion=0`, which may be outdated.
    ListCached,
}

/// The response to an [`Operation`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The Secret that was read or written.
    Secret(Secret),
    /// The Secret was deleted.
    Deleted,
    /// The resourceVersion of a list, and its Secrets by name.
    List(i64, BTreeMap<String, Secret>),
    /// 404.
    NotFound,
    /// 409 for a create.
    AlreadyExists,
    /// 409 for an outdated resourceVersion.
    Conflict,
    /// Any other error, or no response. A write may still have been applied.
    Failed(String),
}
