//! Typed span attributes.
//!
//! Strings here are data (keys, names, upstream's error messages). Every decision is a variant, a flag or a number.

#![allow(missing_docs, reason = "fields and plain variants have upstream's names")]

use core::time::Duration;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;

/// A constant in the recording component; it is allocated only when deserialized.
type Name = Cow<'static, str>;

/// Something that a stage did or decided. A stage records the variant with its name and, if its result is known only
/// later, the variants that follow it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Attribute {
    /// Any stage: the iteration of the `GuaranteedUpdate` retry loop, from 1.
    Attempt(u32),
    /// Any stage: the request was rejected with this message.
    Rejected(String),
    /// Any stage: the operation failed with this message.
    Failed(String),

    Http(Box<RequestInfo>),
    /// `subject_header` names the header that replaces a TLS client certificate.
    Authn {
        method: AuthMethod,
        user: String,
        groups: Vec<String>,
        subject_header: Name,
    },
    Authz {
        allowed: bool,
        reason: String,
    },
    Decode {
        content_type: Name,
        field_validation: FieldValidation,
    },
    Decoded {
        group: String,
        version: String,
        kind: String,
    },
    /// The decode stage applies a patch to the current object.
    Patch(PatchType),
    /// One plugin of the mutate or admit stage ran.
    Admission {
        plugin: Name,
        result: AdmissionResult,
    },
    Strategy(StrategyStep),
    Validate {
        errors: usize,
    },
    Warning(String),

    Storage(StorageOp),
    StorageResult(StorageResult),
    /// A read was served. Only a list has `items`; a watch has no `resource_version`.
    Served {
        source: ReadSource,
        items: Option<usize>,
        resource_version: Option<u64>,
    },
    /// The revision that etcd reported for a consistent read from the watch cache.
    EtcdRevision(u64),
    /// The watch cache's revision before the read waited for it to catch up.
    CacheRevision(u64),
    CacheWait(Duration),
    /// The watch cache could not start a watch.
    WatchFailed {
        code: u16,
        message: String,
    },
    Convert {
        storage_version: String,
        converted: bool,
    },
    Codec {
        media_type: Name,
        bytes: usize,
    },
    /// `prefix` starts the stored value (`k8s:enc:aescbc:v1:key1:`) and is empty for plaintext. `key` is the etcd key.
    Transformer {
        prefix: String,
        key: String,
    },
    ClientTxn(TxnKind),
    /// `succeeded` is the result of the transaction's comparison.
    TxnResult {
        succeeded: bool,
        revision: i64,
    },

    Propose {
        request_id: u64,
        leader: bool,
    },
    Append {
        leader: bool,
        term: u64,
        index: u64,
    },
    WalWritten {
        file: String,
    },
    Quorum {
        size: usize,
    },
    QuorumReached {
        index: u64,
    },
    /// `index` is the new commit index, which can be beyond the request's entry.
    Commit {
        index: u64,
    },
    Apply {
        index: u64,
    },
    /// `revision` is the store's revision after the request.
    Mvcc {
        revision: i64,
        result: MvccResult,
    },
    DbPage {
        file: Name,
        consistent_index: u64,
    },
    /// `method` is the gRPC method's path.
    TxnResponse {
        method: String,
    },

    Response {
        code: u16,
        content_type: Option<Name>,
    },
    /// The length of a list response's body in bytes.
    ResponseSize(usize),
    /// The response is a failure `Status`.
    ErrorResponse {
        code: u16,
        reason: Name,
        message: String,
    },

    EtcdWatchSent {
        watch_id: i64,
        revision: i64,
    },
    EtcdWatchReceived {
        revision: i64,
        key: String,
    },
    Reflector {
        resource_prefix: String,
    },
    WatchCache {
        resource_version: u64,
        watchers: usize,
    },
    /// `event_type` is as on the wire: `ADDED`, `MODIFIED`, `DELETED` or `BOOKMARK`.
    Watcher {
        event_type: Name,
        client: String,
    },
}

/// The parsed URL of a request (upstream's `request.RequestInfo`). Fields that do not apply are empty.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RequestInfo {
    /// The API verb, as in RBAC rules: `get`, `list`, `watch`, `create` and so on.
    pub verb: String,
    pub query: String,
    pub group: String,
    pub version: String,
    pub namespace: String,
    pub resource: String,
    pub subresource: String,
    pub name: String,
    /// The filters of upstream's handler chain that have no effect here, for display.
    pub skipped_filters: Name,
}

/// The credential that identified the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AuthMethod {
    ClientCertificate,
    BearerToken,
    Anonymous,
}

/// The value of the `fieldValidation` query parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FieldValidation {
    Ignore,
    Warn,
    Strict,
}

/// The format of a patch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PatchType {
    Json,
    Merge,
    Strategic,
    Apply,
}

/// The result of one admission plugin.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum AdmissionResult {
    Passed,
    Mutated,
    Denied(String),
}

/// A step of the strategy stage.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum StrategyStep {
    GeneratedName(String),
    ClusterIp(String),
    Create {
        uid: String,
        generation: i64,
    },
    Update {
        generation: i64,
    },
    Delete {
        finalizers: Vec<String>,
        grace_seconds: Option<i64>,
    },
    /// The update has no resourceVersion, so it overwrites the current object.
    UnconditionalUpdate,
    /// The update's resourceVersion is not the current one.
    Conflict {
        given: u64,
        current: u64,
    },
    /// A Pod binding bypasses the strategy and validation.
    Binding,
}

/// A call of `storage.Interface`. A write succeeds only if the key's mod_revision is still `expected_revision`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum StorageOp {
    Get,
    GetList,
    Watch { key: String },
    Create { key: String },
    GuaranteedUpdate { key: String, attempt: u32, expected_revision: i64 },
    Delete { key: String, expected_revision: i64 },
}

/// The result of one write attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StorageResult {
    Written {
        revision: i64,
    },
    KeyExists,
    /// The key was modified after it was read; the write is retried.
    Conflict,
    /// The new bytes equal the stored bytes, so no transaction is sent.
    Unchanged,
    /// The attempt started from an outdated cached object; the write is retried.
    StaleCache,
}

/// The component that served a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReadSource {
    WatchCache,
    Etcd,
}

/// The purpose of a transaction that the API server sends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TxnKind {
    Create,
    Update,
    Delete,
}

impl TxnKind {
    /// Returns the `operation` label of upstream's etcd request metrics.
    pub fn label(self) -> &'static str {
        match self {
            TxnKind::Create => "create",
            TxnKind::Update => "update",
            TxnKind::Delete => "delete",
        }
    }
}

/// The effect of a request on the MVCC store.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum MvccResult {
    /// A range request matched `count` keys.
    Read {
        count: i64,
    },
    /// The request created no revision.
    Unchanged,
    /// A transaction created a revision.
    Txn {
        succeeded: bool,
    },
    /// Another type of request created a revision.
    Written,
    Failed(String),
}

/// The attributes of a span, in recording order.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Attributes(pub Vec<Attribute>);

/// Evaluates to `Some(value)` for the most recent of the [`Attributes`] that matches one of the patterns.
#[macro_export]
macro_rules! find {
    ($attributes:expr, $($pattern:pat => $value:expr),+ $(,)?) => {
        $attributes.0.iter().rev().find_map(|attribute| match attribute {
            $($pattern => Some($value),)+
            _ => None,
        })
    };
}

impl Attributes {
    /// Returns the iteration of the `GuaranteedUpdate` retry loop; 1 outside of it.
    pub fn attempt(&self) -> u32 {
        use Attribute::{Attempt, Storage};
        find!(self, Attempt(n) | Storage(StorageOp::GuaranteedUpdate { attempt: n, .. }) => *n).unwrap_or(1)
    }

    /// Returns the message with which the stage failed or rejected the request.
    pub fn error(&self) -> Option<&str> {
        find!(self,
            Attribute::Rejected(message) | Attribute::Failed(message) => &**message,
            Attribute::WatchFailed { message, .. } => &**message,
            Attribute::Mvcc { result: MvccResult::Failed(message), .. } => &**message,
        )
    }

    /// Returns the key that the storage stage writes or watches.
    pub fn key(&self) -> Option<&str> {
        use StorageOp::{Create, Delete, Get, GetList, GuaranteedUpdate, Watch};
        match find!(self, Attribute::Storage(op) => op)? {
            Watch { key } | Create { key } | GuaranteedUpdate { key, .. } | Delete { key, .. } => Some(key),
            Get | GetList => None,
        }
    }

    /// Returns the client to which the watcher stage sent its event.
    pub fn watcher(&self) -> Option<&str> {
        find!(self, Attribute::Watcher { client, .. } => &**client)
    }
}
