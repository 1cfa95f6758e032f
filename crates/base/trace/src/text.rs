//! The text form of the trace, shown on the page and exported by `etcdscope run --trace`.
//!
//! No behaviour depends on this wording, but external tools that read the export may.

use crate::{
    AdmissionResult, Attribute, Attributes, AuthMethod, MvccResult, PatchType, ProviderResult, RangeRead,
    ReadSource, Request, RouteReason, Stage, StorageOp, StorageResult, StrategyStep,
};
use core::fmt::{self, Display};

impl Stage {
    /// Returns the display name, which is also the exported span name. It is not translated.
    pub fn name(self) -> &'static str {
        match self {
            Stage::Http => "HTTP",
            Stage::CacheWait => "cache wait",
            Stage::CacheRead => "cache read",
            Stage::ReadIndex => "read index",
            Stage::ClientTxn => "client txn",
            Stage::DbPage => "db page",
            Stage::TxnResponse => "txn response",
            Stage::EtcdWatch => "etcd watch",
            Stage::WatchCache => "watch cache",
            other => other.id(),
        }
    }
}

/// The values that a span has for one attribute key.
#[derive(Debug)]
pub struct AttributeRow {
    /// The exported attribute key.
    pub key: &'static str,
    /// At least one value, in recording order.
    pub values: Vec<String>,
    /// Whether the page omits the row because the stage's summary has the same information.
    pub export_only: bool,
}

impl Attributes {
    /// Formats the attributes, with keys in order of first appearance.
    pub fn rows(&self) -> Vec<AttributeRow> {
        let mut rows = Rows(Vec::new());
        for attribute in &self.0 {
            rows.attribute(attribute);
        }
        rows.0
    }
}

struct Rows(Vec<AttributeRow>);

impl Rows {
    fn push(&mut self, key: &'static str, value: &dyn Display, export_only: bool) -> &mut Rows {
        match self.0.iter_mut().find(|row| row.key == key) {
            Some(row) => row.values.push(value.to_string()),
            None => self.0.push(AttributeRow { key, values: vec![value.to_string()], export_only }),
        }
        self
    }

    fn add(&mut self, key: &'static str, value: &dyn Display) -> &mut Rows {
        self.push(key, value, false)
    }

    fn export(&mut self, key: &'static str, value: &dyn Display) -> &mut Rows {
        self.push(key, value, true)
    }

    fn optional(&mut self, key: &'static str, value: Option<impl Display>) -> &mut Rows {
        if let Some(value) = value { self.add(key, &value) } else { self }
    }

    fn non_empty(&mut self, key: &'static str, value: &str) -> &mut Rows {
        if value.is_empty() { self } else { self.add(key, &value) }
    }

    fn attribute(&mut self, attribute: &Attribute) -> &mut Rows {
        use Attribute as A;
        match attribute {
            A::Attempt(attempt) => self.export("attempt", attempt),
            A::Rejected(message) => self.export("refused", message),
            A::Failed(message) => self.export("error", message),
            A::SafeguardDisabled(safeguard) => self.add("disabled", &safeguard.name()),
            A::Auxiliary => self.export("auxiliary", &true),
            A::ThreeWayMerge(kind) => self.attribute(&A::Patch(*kind)),
            A::FieldManager { name, force } => self.add("manager", name).add("force", force),
            A::Etcdctl { method } => self.add("method", method),
            A::Endpoints(addresses) => self.add("endpoints", &addresses.join(",")),
            A::SentTo(member) => self.add("member", member),
            A::Instant => self,
            A::Defragmented { before, after } => self.add("size before", before).add("size after", after),
            A::SnapshotAt(revision) => self.add("revision", revision),
            A::Http(info) => self
                .add("verb", &info.verb)
                .non_empty("query", &info.query)
                .non_empty("group", &info.group)
                .non_empty("version", &info.version)
                .non_empty("namespace", &info.namespace)
                .non_empty("resource", &info.resource)
                .non_empty("subresource", &info.subresource)
                .non_empty("name", &info.name)
                .add("passed through", &info.skipped_filters),
            A::Authn { method, user, groups } => {
                self.add("by", method).add("user", user).add("groups", &groups.join(","))
            }
            A::Impersonated { user, groups } => self.add("as", user).add("as groups", &groups.join(", ")),
            A::Authz { allowed, reason } => self.export("allowed", allowed).non_empty("reason", reason),
            A::Decode { content_type, field_validation } => self
                .add("content type", content_type)
                .add("fieldValidation", &format_args!("{field_validation:?}")),
            A::Decoded { group, version, kind } => {
                self.add("kind", &format_args!("{group}/{version}, Kind={kind}"))
            }
            A::Patch(patch) => self.add("patch", patch),
            A::Admission { plugin, result } => match result {
                AdmissionResult::Passed => self.add("passed", plugin),
                AdmissionResult::Mutated => self.add("changed by", plugin),
                AdmissionResult::Denied(message) => {
                    self.add("refused by", &format_args!("{plugin}: {message}"))
                }
            },
            A::Strategy(step) => self.strategy(step),
            A::Validate { errors } => self.export("errors", errors),
            A::Warning(warning) => self.add("warning", warning),
            A::PatchRefused(reason) => self.add("patch_error", reason),
            A::Storage(op) => self.storage(op),
            A::KeyLayout { .. } => self,
            A::Route(reason) => self.add("route", &reason.source()).export("reason", reason),
            A::StorageResult(result) => match result {
                StorageResult::Written { revision } => self.add("resourceVersion", revision),
                StorageResult::KeyExists => self.add("result", &"the key exists"),
                StorageResult::Conflict => self.add("result", &"another write came first"),
                StorageResult::Unchanged => self.add("result", &"nothing to write"),
                StorageResult::StaleCache => self.add("result", &"the cached object was behind"),
            },
            A::Served { source, items, resource_version } => self
                .add("served by", source)
                .optional("items", *items)
                .optional("resourceVersion", *resource_version),
            A::MorePages => self.add("continue", &true),
            A::EtcdRevision(revision) => self.add("etcd revision", revision),
            A::CacheWait { revision, required } => {
                self.add("cache revision", revision).add("required revision", required)
            }
            A::CacheWaited(duration) => self.add("waited", &format_args!("{duration:?}")),
            A::CacheRead { part, revision, examined, returned } => self
                .add("from", &format_args!("{part:?}"))
                .add("revision", revision)
                .add("examined", examined)
                .add("returned", returned),
            A::Handled(code) => self.export("handled", code),
            A::Disconnected => self.export("disconnected", &true),
            A::Unread(receiver) => self.export("unreadBy", receiver),
            A::Unconnected => self.export("unconnected", &true),
            A::ReadIndex { leader, quorum } => {
                self.add("role", &if *leader { "leader" } else { "follower" }).add("quorum", quorum)
            }
            A::ReadIndexConfirmed { index } => self.add("index", index),
            A::Range(range) => self.range(range),
            A::Decrypt { values, stale, key, providers } => {
                let used = providers.iter().find(|p| p.result == ProviderResult::Succeeded);
                let used = used.map(|p| if p.prefix.is_empty() { "identity" } else { &p.prefix });
                self.add("key", key).optional("transformer", used).add("values", values).add("stale", stale)
            }
            A::Deserialize { values, key, media_type, mod_revision } => self
                .add("mediaType", media_type)
                .add("mod_revision", mod_revision)
                .add("values", values)
                .add("key", key),
            A::WatchFailed { code, message } => {
                self.optional("status", (*code != 0).then_some(code)).export("error", message)
            }
            A::Convert { storage_version, converted } => self
                .add("storageVersion", storage_version)
                .add("conversion", &if *converted { "other version" } else { "same version" }),
            A::Codec { media_type, bytes } => self.add("mediaType", media_type).export("bytes", bytes),
            A::Transformer { prefix, key } => {
                self.add("transformer", if prefix.is_empty() { &"identity" } else { prefix }).add("key", key)
            }
            A::Envelope(keys) => self
                .optional("keyID", Some(&keys.key_id).filter(|id| !id.is_empty()))
                .add("kms calls", &keys.plugin_calls),
            A::ClientTxn(kind) => self.add("operation", &kind.label()),
            A::TxnResult { succeeded, revision } => {
                self.add("succeeded", succeeded).add("revision", revision)
            }
            A::Propose { request_id, leader } => self
                .add("request id", &format_args!("{request_id:x}"))
                .optional("role", leader.then_some("leader")),
            A::Append { leader, term, index } => self
                .add("role", &if *leader { "leader" } else { "follower" })
                .add("term", term)
                .add("index", index),
            A::WalWritten { file } => self.add("file", file),
            A::Quorum { size } => self.add("needs", size),
            A::QuorumReached { index } | A::Apply { index } => self.add("index", index),
            A::Leader { name, term } => self.add("leader", name).add("leader term", term),
            A::Acknowledged { members, .. } => self.add("acknowledged by", &members.join(", ")),
            A::LeadershipLost => self.export("error", &"leadership lost"),
            A::Commit { index } => self.add("commit", index),
            A::Mvcc { revision, result } => self.mvcc(revision, result),
            A::Rows(rows) => self.add("rows", rows),
            A::DbPage { file, consistent_index, commit } => self
                .add("file", file)
                .add("consistent index", consistent_index)
                .add("txid", &commit.txid)
                .add("pages written", &commit.written)
                .add("pages freed", &commit.freed),
            A::DbRow(row) => self.export("page", &row.page).export("offset", &row.value.start),
            A::TxnResponse { method } => self.add("method", method),
            A::Response { code, content_type } => {
                self.add("status", code).optional("content type", content_type.as_deref())
            }
            A::ResponseSize(bytes) => self.export("bytes", bytes),
            A::ErrorResponse { code, reason, message } => {
                self.add("status", code).add("reason", reason).export("message", message)
            }
            A::EtcdResponse { method, code, message } => {
                self.add("method", method).add("status", code).non_empty("message", message)
            }
            A::EtcdWatchCreated { key, range_end, start_revision } => {
                self.add("key", key).non_empty("range_end", range_end).add("start revision", start_revision)
            }
            A::EtcdWatchSent { watch_id, revision, .. } => {
                self.add("watch id", watch_id).add("revision", revision)
            }
            A::EtcdWatchReceived { revision, key } => self.add("revision", revision).add("key", key),
            A::Reflector { resource_prefix } => {
                self.add("reflector", &format_args!("storage/cacher.go:{resource_prefix}"))
            }
            A::WatchCache { resource_version, watchers, receivers } => self
                .add("resourceVersion", resource_version)
                .add("watchers", watchers)
                .add("receivers", receivers),
            A::Watcher { event_type, client, .. } => self.add("type", event_type).add("client", client),
        }
    }

    fn strategy(&mut self, step: &StrategyStep) -> &mut Rows {
        match step {
            StrategyStep::GeneratedName(name) => self.add("generated name", name),
            StrategyStep::ClusterIp(ip) => self.add("cluster IP", ip),
            StrategyStep::Create { uid, generation } => self.add("uid", uid).add("generation", generation),
            StrategyStep::Update { generation } => self.add("generation", generation),
            StrategyStep::Delete { finalizers, grace_seconds } => self
                .add("finalizers", &finalizers.join(","))
                .add("grace", if let Some(seconds) = grace_seconds { seconds } else { &"none" }),
            StrategyStep::UnconditionalUpdate => {
                self.add("resourceVersion", &"none given: the latest is overwritten")
            }
            StrategyStep::Conflict { given, current } => {
                self.add("resourceVersion", &format_args!("{given} given, {current} present: conflict"))
            }
            StrategyStep::Binding => self.add("passed", &"a binding skips strategy and validation"),
        }
    }

    fn storage(&mut self, op: &StorageOp) -> &mut Rows {
        self.add("operation", op);
        match op {
            StorageOp::Get { key } | StorageOp::GetList { key } => self.add("key", key),
            StorageOp::Watch { key } | StorageOp::Create { key } => self.add("key", key),
            StorageOp::GuaranteedUpdate { key, attempt, expected_revision } => self
                .add("key", key)
                .export("attempt", attempt)
                .add("expected mod_revision", expected_revision),
            StorageOp::Delete { key, expected_revision } => {
                self.add("key", key).add("expected mod_revision", expected_revision)
            }
        }
    }

    fn range(&mut self, range: &RangeRead) -> &mut Rows {
        self.add("key", &range.key)
            .non_empty("range_end", &range.range_end)
            .add("consistency", &if range.serializable { "serializable" } else { "linearizable" })
            .add("revision", &range.read_revision)
            .add("count", &range.count)
            .add("returned", &range.returned)
            .optional("mod_revision", range.index.as_ref().and_then(|index| index.chosen))
    }

    fn mvcc(&mut self, revision: &i64, result: &MvccResult) -> &mut Rows {
        match result {
            MvccResult::Unchanged => self.add("revision", revision).add("changed", &"nothing"),
            MvccResult::Txn { succeeded } => self.add("revision", revision).add("succeeded", succeeded),
            MvccResult::Written => self.add("revision", revision),
            MvccResult::Failed(message) => self.add("revision", revision).export("error", message),
        }
    }
}

impl Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Request::Http { method, target } => write!(f, "{method} {target}"),
            Request::Etcdctl { command, operands } if operands.is_empty() => write!(f, "etcdctl {command}"),
            Request::Etcdctl { command, operands } => write!(f, "etcdctl {command} {operands}"),
            Request::Grpc { method, key } => f.write_str(format!("{method} {key}").trim_end()),
        }
    }
}

impl Display for AuthMethod {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            AuthMethod::ClientCertificate => "client certificate",
            AuthMethod::BearerToken => "bearer token",
            AuthMethod::Anonymous => "anonymous",
        })
    }
}

impl Display for PatchType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

impl Display for ReadSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            ReadSource::WatchCache => "watch cache",
            ReadSource::Etcd => "etcd",
        })
    }
}

impl Display for RouteReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

impl Display for StorageOp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            StorageOp::Get { .. } => "Get",
            StorageOp::GetList { .. } => "GetList",
            StorageOp::Watch { .. } => "Watch",
            StorageOp::Create { .. } => "Create",
            StorageOp::GuaranteedUpdate { .. } => "GuaranteedUpdate",
            StorageOp::Delete { .. } => "Delete",
        })
    }
}
