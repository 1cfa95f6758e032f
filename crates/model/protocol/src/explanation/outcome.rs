//! What a request asks for, and what came of it.

use serde::{Deserialize, Serialize};

/// What a request asks for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Subject {
    /// An action on a Kubernetes object or collection.
    Object(ApiAction, Object),
    /// A call to etcd.
    Etcd {
        /// `put`, `get`, `del` or `watch` if it has a key, and otherwise the gRPC method, such as `MemberList`.
        command: String,
        /// The key, or the start of a range; empty if there is none.
        key: String,
    },
    /// A request that names no resource, or that no server has parsed: its method and path.
    Url(String),
}

impl Default for Subject {
    fn default() -> Subject {
        Subject::Url(String::new())
    }
}

/// The meaning of an API verb on a resource or subresource.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ApiAction {
    /// Creates an object.
    Create,
    /// Replaces or patches an object, or its status or scale.
    Update,
    /// Deletes an object.
    Delete,
    /// Deletes the objects that match a selector.
    DeleteCollection,
    /// Assigns a Pod to a node.
    Bind,
    /// Deletes a Pod if its disruption budget allows.
    Evict,
    /// Posts to another subresource, such as a ServiceAccount's `token`.
    Invoke,
    /// Reads an object.
    Get,
    /// Reads a collection.
    List,
    /// Streams changes.
    Watch,
}

/// An object or collection.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Object {
    /// Such as `Pod`; the resource's name if the trace does not show the kind.
    pub kind: String,
    /// Such as `Pods`.
    pub plural: String,
    /// Empty for a cluster-scoped resource, or for all namespaces.
    pub namespace: String,
    /// Empty for a collection, or until a name has been generated.
    pub name: String,
    /// Such as `status`; usually empty.
    pub subresource: String,
}

impl Object {
    /// Returns the kind and the qualified name, such as `Pod default/dnsutils`.
    pub fn title(&self) -> String {
        match (self.namespace.as_str(), self.name.as_str()) {
            (_, "") => self.kind.clone(),
            ("", name) => format!("{} {name}", self.kind),
            (namespace, name) => format!("{} {namespace}/{name}", self.kind),
        }
    }
}

/// What came of a request. It concerns the requested object, not what admission allocates for it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// The client is still waiting.
    #[default]
    InProgress,
    /// The write succeeded.
    Stored {
        /// What it did.
        change: Change,
        /// The revision of its last transaction.
        revision: i64,
        /// The number of its transactions that lost to another write.
        conflicts: u32,
    },
    /// The write was applied, but the client cannot tell.
    StoredDespiteFailure {
        /// The revision that holds it.
        revision: i64,
        /// What the client saw.
        failure: Failure,
    },
    /// The write was applied, but etcd has since continued from data that lacks it, as after a restore.
    Discarded {
        /// The revision that held it.
        revision: i64,
        /// What the client saw, unless it was a success.
        failure: Option<Failure>,
    },
    /// The write was applied, but some members of the cluster have since been restored from a snapshot that lacks it.
    PartlyLost {
        /// The revision that holds it.
        revision: i64,
        /// The running members that still have it.
        members: Vec<String>,
        /// What the client saw, unless it was a success.
        failure: Option<Failure>,
    },
    /// The write was applied, but etcd now runs on data whose past is unknown, and which may or may not include it.
    Untraceable {
        /// The revision that held it.
        revision: i64,
        /// What the client saw, unless it was a success.
        failure: Option<Failure>,
    },
    /// The write succeeded without creating a revision.
    NotWritten(NoWrite),
    /// The write was sent to etcd and has not been applied, so it may or may not take effect.
    Unknown {
        /// The members that have appended its entry.
        holders: Vec<String>,
    },
    /// The client could not know the outcome, and the entry at this index has since been replaced.
    Overwritten(u64),
    /// Like [`Outcome::Overwritten`], but the log that rules the entry out has not reached its index yet.
    Superseded(u64),
    /// The request's resourceVersion is not the object's.
    Conflict {
        /// The request's.
        given: u64,
        /// The object's.
        current: u64,
    },
    /// These fields failed validation.
    Invalid(Vec<String>),
    /// The request failed, and stored nothing.
    Failed(Failure),
    /// A read succeeded.
    Read {
        /// The number of objects or keys returned; `None` for a get of one object.
        count: Option<usize>,
        /// What served it.
        source: Source,
        /// The revision of the state that was read.
        revision: i64,
    },
    /// A watch was established.
    WatchOpened,
    /// A watch was established, and then reported an error: an HTTP status code, or 0 for etcd.
    WatchFailed(u16),
    /// The request succeeded without reading or writing a stored object. The status is an HTTP code, or 0 for gRPC.
    Responded(u16),
}

impl Outcome {
    /// Reports whether the client saw a failure.
    pub fn is_failure(&self) -> bool {
        use Outcome::*;
        !matches!(
            self,
            InProgress
                | Stored { .. }
                | Discarded { failure: None, .. }
                | PartlyLost { failure: None, .. }
                | Untraceable { failure: None, .. }
                | NotWritten(_)
                | Read { .. }
                | WatchOpened
                | Responded(_)
        )
    }

    /// Reports whether a client's own transaction has run its failure branch.
    pub fn took_failure_branch(&self) -> bool {
        matches!(
            self,
            Outcome::Stored { change: Change::Txn(false), .. } | Outcome::NotWritten(NoWrite::Txn(false))
        )
    }

    /// Returns the revision that the request's write created, even if it has been discarded since.
    pub fn stored_at(&self) -> Option<i64> {
        match self {
            Outcome::Stored { revision, .. }
            | Outcome::StoredDespiteFailure { revision, .. }
            | Outcome::Discarded { revision, .. }
            | Outcome::PartlyLost { revision, .. }
            | Outcome::Untraceable { revision, .. } => Some(*revision),
            _ => None,
        }
    }
}

/// The effect of a successful write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Change {
    /// The object was created.
    Created,
    /// This many fields were changed; `None` if the payloads have been evicted.
    Updated(Option<u32>),
    /// The Pod was assigned to this node.
    Bound(String),
    /// The object's key was deleted.
    Deleted,
    /// The object was marked for deletion.
    Terminating {
        /// The finalizers that remain.
        finalizers: Vec<String>,
        /// The seconds in which its containers may stop.
        grace_seconds: i64,
    },
    /// A collection's objects were deleted, or marked for deletion, one by one.
    CollectionDeleted {
        /// The number of keys deleted.
        deleted: usize,
        /// The number of objects that remain, marked.
        marked: usize,
    },
    /// etcd stored a value.
    Put,
    /// etcd deleted this many keys.
    KeysDeleted(i64),
    /// etcd ran a transaction's success branch, or else its failure branch.
    Txn(bool),
    /// etcd revoked a lease, and deleted the keys that were attached to it.
    LeaseRevoked,
    /// The request created a revision, and its trace no longer shows how.
    Other,
}

/// Why a successful write created no revision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NoWrite {
    /// The new bytes equal the stored ones.
    Unchanged,
    /// The request was a dry run.
    DryRun,
    /// The object, or each that matched, was already marked for deletion.
    AlreadyTerminating,
    /// No key or object matched.
    NoMatch,
    /// The transaction's success branch, or else its failure branch, changed no key.
    Txn(bool),
    /// The history before this revision was compacted.
    Compacted(i64),
    /// The entry at this index concerns other state than keys, such as a lease, an alarm or the members.
    NoKeys(u64),
}

/// What served a read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Source {
    /// The named member.
    Etcd(String),
    /// The API server's watch cache.
    WatchCache,
}

/// How a request failed, as its client sees it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Failure {
    /// An error response.
    Status {
        /// The HTTP status code; 0 for gRPC.
        code: u16,
        /// The `Status` reason, or the name of the gRPC code.
        reason: String,
        /// The server's message.
        message: String,
    },
    /// etcd's quota error, with the message that the client got.
    NoSpace(String),
    /// The client got no response, and reported this error.
    Connection(String),
    /// The client stopped waiting.
    Cancelled,
    /// The client is done, but no API server has parsed the request. It may have sent plain HTTP to a TLS port.
    Unhandled,
    /// The server stopped before it responded.
    ServerLost,
}

impl Failure {
    /// Reports whether the API server refused the request itself, with a 4xx status.
    pub fn is_rejection(&self) -> bool {
        matches!(self, Failure::Status { code: 400..500, .. })
    }

    /// Reports whether the request was cut short, by its client or by the loss of its server.
    pub fn is_interruption(&self) -> bool {
        matches!(self, Failure::Cancelled | Failure::ServerLost)
    }

    /// Returns the error message, if there is one.
    pub fn message(&self) -> Option<&str> {
        match self {
            Failure::Status { message, .. } | Failure::NoSpace(message) | Failure::Connection(message) => {
                Some(message.as_str()).filter(|message| !message.is_empty())
            }
            Failure::Cancelled | Failure::Unhandled | Failure::ServerLost => None,
        }
    }
}
