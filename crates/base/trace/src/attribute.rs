//! Typed span attributes.
//!
//! Strings here are data (keys, names, upstream's error messages). Every decision is a variant, a flag or a number.

#![allow(missing_docs, reason = "fields and plain variants have upstream's names")]

use crate::{BackendCommit, CachePart, ProviderAttempt, RangeRead, ReadSource, RouteReason, RowLocation};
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
    /// Any stage: it did its work without this safeguard.
    SafeguardDisabled(crate::Safeguard),
    /// Any stage: its message has had to wait, because this receiver was suspended or the link to it was cut.
    Unread(String),
    /// Any stage: its call to etcd has had to wait, because no member was connected.
    Unconnected,

    /// The client's stage: the request only supports the command, like discovery or the get before an apply.
    Auxiliary,
    /// `method` is the gRPC method's path.
    Etcdctl {
        method: Name,
    },
    /// The etcdctl stage: the addresses that the call can be sent to.
    Endpoints(Vec<String>),
    /// The etcdctl stage: an attempt was sent to this process.
    SentTo(String),
    /// The etcdctl stage of a login or a stream: its stages take no time, and cannot be held.
    Instant,
    /// The etcdctl stage: the member has defragmented its database file. The sizes are in bytes.
    Defragmented {
        before: u64,
        after: u64,
    },
    /// The etcdctl stage: the member sends its database as it is at this revision.
    SnapshotAt(i64),
    Http(Box<RequestInfo>),
    /// The HTTP stage: the handler returned this status code. Endpoints without objects have no response stage.
    Handled(u16),
    /// The HTTP stage: the client closed the connection before the handler returned.
    Disconnected,
    Authn {
        method: AuthMethod,
        user: String,
        groups: Vec<String>,
    },
    /// The authz stage: the request acts as this user, instead of the one who was authenticated.
    Impersonated {
        user: String,
        groups: Vec<String>,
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
    /// A span that is no stage: kubectl has compared the object that it got with a manifest. Its input is the manifest,
    /// and its output the patch.
    ThreeWayMerge(PatchType),
    /// A span below the decode stage of a server-side apply. Its input is the manifest's field set as `FieldsV1`, and
    /// its output a JSON list of the paths that conflict.
    FieldManager {
        name: String,
        force: bool,
    },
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
    /// Why a JSON patch could not be applied. The response does not say that.
    PatchRefused(String),

    Storage(StorageOp),
    /// The lengths in bytes of the first two parts of the key; see [`Attributes::key_parts`].
    KeyLayout {
        path_prefix: usize,
        resource_prefix: usize,
    },
    StorageResult(StorageResult),

    Route(RouteReason),
    /// A read was served. Only a list has `items`; a watch has no `resource_version`.
    Served {
        source: ReadSource,
        items: Option<usize>,
        resource_version: Option<u64>,
    },
    /// The revision that etcd reported for a consistent read from the watch cache.
    EtcdRevision(u64),
    /// The route stage: the list has a continue token.
    MorePages,
    /// The cache was at `revision` when the read started to wait for `required`.
    CacheWait {
        revision: u64,
        required: u64,
    },
    CacheWaited(Duration),
    /// `examined` objects or events were tested against the selectors, and `returned` matched.
    CacheRead {
        part: CachePart,
        revision: u64,
        examined: usize,
        returned: usize,
    },
    /// `quorum` members, including the leader, must acknowledge a heartbeat.
    ReadIndex {
        leader: bool,
        quorum: usize,
    },
    /// The leader confirmed this commit index, and the member has applied it.
    ReadIndexConfirmed {
        index: u64,
    },
    Range(Box<RangeRead>),
    /// `values` were read, of which `stale` were not written by the first provider and key. `key` and `providers`
    /// describe the sample: the value that failed, or else the first.
    Decrypt {
        values: usize,
        stale: usize,
        key: String,
        providers: Vec<ProviderAttempt>,
    },
    /// `values` were decoded. The other fields describe the sample: the value that failed, or else the first.
    Deserialize {
        values: usize,
        key: String,
        media_type: Name,
        mod_revision: i64,
    },
    /// A watch could not start or continue. `code` is an HTTP status code, or 0 for an etcd watch.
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
    /// The keys of a KMS provider, for the value that was encrypted or for the sample that was decrypted.
    Envelope(Box<crate::EnvelopeKeys>),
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
    /// The leader that the member knew of when it proposed, appended or read, and that leader's term.
    Leader {
        name: String,
        term: u64,
    },
    /// The `members` that had acknowledged an entry or a heartbeat when the leader found a quorum of its `voters`.
    /// Both lists can include the leader.
    Acknowledged {
        members: Vec<String>,
        voters: Vec<String>,
    },
    /// The leader stepped down before a quorum had appended the entry.
    LeadershipLost,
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
    /// The MVCC stage: the revision has this many rows. It is recorded only for more than one.
    Rows(usize),
    DbPage {
        file: Name,
        consistent_index: u64,
        commit: Box<BackendCommit>,
    },
    /// Where the commit put the first row of the request's revision.
    DbRow(Box<RowLocation>),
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
    /// etcdctl received a response. `code` is the name of the gRPC status code; `message` is empty on success.
    EtcdResponse {
        method: Name,
        code: Name,
        message: String,
    },

    /// The watcher receives the changes from `start_revision` on.
    EtcdWatchCreated {
        key: String,
        range_end: String,
        start_revision: i64,
    },
    /// `watch_trace` is the trace that created the watcher; `None` for the API server's watches.
    EtcdWatchSent {
        watch_id: i64,
        revision: i64,
        watch_trace: Option<u64>,
    },
    EtcdWatchReceived {
        revision: i64,
        key: String,
    },
    Reflector {
        resource_prefix: String,
    },
    /// `receivers` of the cache's `watchers` select the event.
    WatchCache {
        resource_version: u64,
        watchers: usize,
        receivers: usize,
    },
    /// `event_type` is as on the wire: `ADDED`, `MODIFIED`, `DELETED` or `BOOKMARK`. `watch_trace` is the trace of
    /// the watch request.
    Watcher {
        event_type: Name,
        client: String,
        watch_trace: Option<u64>,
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
    Get { key: String },
    GetList { key: String },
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

    /// Returns the key or key prefix of a storage or route stage.
    pub fn key(&self) -> Option<&str> {
        use StorageOp::{Create, Delete, Get, GetList, GuaranteedUpdate, Watch};
        match find!(self, Attribute::Storage(op) => op)? {
            Get { key } | GetList { key } | Watch { key } | Create { key } => Some(key),
            GuaranteedUpdate { key, .. } | Delete { key, .. } => Some(key),
        }
    }

    /// Returns the client to which the watcher stage sent its event.
    pub fn watcher(&self) -> Option<&str> {
        find!(self, Attribute::Watcher { client, .. } => &**client)
    }
}
