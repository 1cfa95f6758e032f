//! What a run of kubectl, etcdctl or curl has done, beyond what the traces of its requests show.
//!
//! `kubectl apply -f shop.yaml`, for an object that has not changed, leaves these notes:
//!
//! ```text
//!   Manifest(ConfigMap shop/settings, shop.yaml line 6)
//!   Request { trace: 41, GET /api/v1/namespaces/shop/configmaps/settings }
//!   Concerns { trace: 41, ConfigMap shop/settings }
//!   Auxiliary { trace: 41 }
//!   Result(ConfigMap shop/settings, Unchanged)
//! ```

use crate::Request;
use serde::{Deserialize, Serialize};

/// One fact about a run. The recorder notes each request, and the program notes the rest.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each variant documents its fields")]
pub enum Note {
    /// It sent a request, which has this trace.
    Request { trace: u64, request: Request },
    /// It sent that request for this object or collection.
    Concerns { trace: u64, object: ObjectRef },
    /// That request only prepares or waits, like the get before an apply.
    Auxiliary { trace: u64 },
    /// etcdctl sent that call for the sake of this endpoint, as it does with `--cluster`.
    ForEndpoint { trace: u64, endpoint: String },
    /// etcdctl found that an endpoint is healthy, or else reported this `error`.
    Health { endpoint: String, error: Option<String> },
    /// etcdctl or etcdutl has got this far. It replaces an earlier finding.
    Finding(Finding),
    /// It read an object from the document that starts at this line.
    Manifest(ObjectRef, FileLine),
    /// It could not use a document, and reported `message`. `name` is the kind and the name, if the document has them.
    InvalidInput { fault: InputFault, message: String, name: String, at: FileLine },
    /// It has finished with an object.
    Result(ObjectRef, ObjectResult),
    /// It changes nothing.
    DryRun(DryRun),
    /// It expanded this argument, such as `all`, to several resources.
    Category(String),
    /// Its exit status is a negative answer, and no failure.
    Negative(Negative),
    /// `kubectl auth can-i` found that the action is allowed.
    Allowed,
    /// It passed on this warning of the server.
    Warning(String),
    /// curl received a response with this status code.
    HttpStatus(u16),
    /// It reported this error as it exited.
    Error(String),
    /// It, or a server on its behalf, could not go on because of a limit of the simulation.
    NotModelled(Gap),
}

/// What a command needs, and the simulation lacks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Gap {
    /// A feature of upstream, in the words of the program's own report.
    Feature(String),
    /// This host, which is outside the simulated network.
    Host(String),
    /// A manifest on such a host.
    Download,
}

/// A result of etcdctl or etcdutl that none of its calls has. Files are named as typed, and sizes are in bytes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "each variant documents its fields")]
pub enum Finding {
    /// Its `key` is in the queue for the lock, or else the election, with this `name`.
    Queued { is_lock: bool, name: String, key: String, turn: Turn },
    /// It has stopped renewing a lease, which is gone or got no response in time.
    LeaseLost,
    /// It copies keys to this endpoint.
    Mirrors(String),
    /// It has saved a snapshot.
    Saved { file: String, bytes: u64 },
    /// It has made a data `directory` from a snapshot at `revision`. The new cluster has this number of `members`,
    /// and starts at `start`, which is later after a bump.
    Restored { file: String, revision: i64, directory: String, cluster_id: u64, members: usize, start: i64 },
    /// It has read a database file as of this revision.
    Inspected { file: String, revision: i64 },
    /// It has defragmented a database file.
    Defragmented { file: String, before: u64, after: u64 },
}

/// The state of a key in the queue of a lock or an election.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Turn {
    /// It waits for the deletion of this older key.
    Behind(String),
    /// It was the oldest when the client last looked.
    Held,
    /// It has been the oldest, and the client has deleted it.
    Released,
}

/// An object, or a collection, as a client names it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ObjectRef {
    /// The API group; empty for the core group.
    pub group: String,
    /// Such as `configmaps`.
    pub resource: String,
    /// Such as `ConfigMap`.
    pub kind: String,
    /// Empty for a cluster-scoped resource, or for all namespaces.
    pub namespace: String,
    /// Empty for a collection, or until a name has been generated.
    pub name: String,
}

/// A line of a manifest.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileLine {
    /// The absolute path; `None` if the text was not read from a file, as with standard input.
    pub path: Option<String>,
    /// Counted from 1.
    pub line: u32,
}

/// Why a client could not use a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum InputFault {
    /// It is neither YAML nor JSON.
    Syntax,
    /// It is not an object that can be sent: its kind is missing or unknown, for example.
    Object,
}

/// What kubectl reports for an object. In a dry run, it is what would have happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ObjectResult {
    /// It was created.
    Created,
    /// It was patched, replaced or applied.
    Updated,
    /// Its deletion was accepted.
    Deleted,
    /// Likewise, because `kubectl apply --prune` did not find it in the manifests.
    Pruned,
    /// It is already as requested.
    Unchanged,
    /// The condition of `kubectl wait` or `kubectl rollout status` holds.
    ConditionMet,
}

/// How far a dry run goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DryRun {
    /// The client sends no write.
    Client,
    /// The server checks each write, and stores none.
    Server,
}

/// A command that worked, and whose answer is no.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Negative {
    /// `kubectl diff` found differences.
    Differences,
    /// `kubectl auth can-i` found that the action is not allowed.
    NotAllowed,
}
