//! Explains in one sentence what a stage did.
//!
//! The span's attributes select a locale key, `say.STAGE` or `say.STAGE.VARIANT`. Upstream names are not translated.

use protocol::query::{Path, StageSpan};
use trace::{
    AdmissionResult, Attribute as A, AuthMethod, CachePart, MvccResult, PatchType, Phase, ProviderResult,
    RangeRead, RouteReason, Safeguard, Stage, StorageOp, StorageResult, StrategyStep, TxnKind, find,
};

use crate::{T, duration, msg, num, say, terms};

/// Returns the name of a step's phase. The backend commit is part of Store, but follows Notify, so it has its own.
pub fn phase_name(t: T, stage: Stage, phase: Phase) -> String {
    t.s(if stage == Stage::DbPage { msg::PHASE_DISK } else { terms::phase(phase) }).into()
}

/// Describes what a stage does in general.
pub fn about(t: T, stage: Stage) -> String {
    t.s(terms::stage_about(stage)).into()
}

pub fn media_name(media_type: &str) -> &str {
    match media_type {
        "application/json" => "JSON",
        "application/yaml" => "YAML",
        "application/cbor" => "CBOR",
        "application/vnd.kubernetes.protobuf" => "protobuf",
        other => other,
    }
}

/// Formats the sentences of one span.
struct Sentences<'a> {
    t: T,
    path: &'a Path,
    span: &'a StageSpan,
}

impl Sentences<'_> {
    /// Returns the sentence for an attribute, or `None` if the attribute is only a detail.
    fn attribute(&self, attribute: &A) -> Option<String> {
        let (t, span, client) = (self.t, self.span, self.path.request.client.name());
        let (attributes, process, attempt) = (&span.attributes, &span.process, span.attributes.attempt());
        let [before, after] = [span.before, span.after].map(|bytes| num(bytes.unwrap_or(0)));
        let retry = attempt > 1;
        let rpc = |method: &str| method.rsplit('/').next().unwrap_or_default().to_owned();
        Some(match attribute {
            A::Etcdctl { method } => say!(t, msg::SAY_ETCDCTL, client, method = rpc(method)),
            A::Http(info) if info.resource.is_empty() => t.s(msg::SAY_HTTP_PATH).into(),
            A::Http(info) => {
                let slash = if info.subresource.is_empty() { "" } else { "/" };
                let object = format!("{}{slash}{} {}", info.resource, info.subresource, info.name);
                if info.namespace.is_empty() {
                    say!(t, msg::SAY_HTTP, object = object.trim_end(), verb = info.verb)
                } else {
                    say!(
                        t,
                        msg::SAY_HTTP_NAMESPACED,
                        namespace = info.namespace,
                        object = object.trim_end(),
                        verb = info.verb
                    )
                }
            }
            A::Authn { method: AuthMethod::Anonymous, .. } => t.s(msg::SAY_AUTHN_ANONYMOUS).into(),
            A::Authn { method: AuthMethod::BearerToken, user, .. } => {
                say!(t, msg::SAY_AUTHN_TOKEN, user)
            }
            A::Authn { method: AuthMethod::ClientCertificate, user, .. } => {
                say!(t, msg::SAY_AUTHN_CERTIFICATE, user)
            }
            A::Authz { allowed, .. } => t.s(if *allowed { msg::SAY_AUTHZ } else { msg::SAY_AUTHZ_NO }).into(),
            A::Decode { content_type, .. } => {
                let kind = find!(attributes, A::Decoded { group, version, kind } => {
                    format!("{group}/{version} {kind}")
                })?;
                say!(
                    t,
                    msg::SAY_DECODE,
                    kind = kind.trim_start_matches('/'),
                    media = media_name(content_type)
                )
            }
            A::Patch(PatchType::Apply) if !retry => t.s(msg::SAY_DECODE_APPLY).into(),
            A::Patch(patch) => {
                let patch = match patch {
                    PatchType::Json => "JSON",
                    PatchType::Merge => "JSON merge",
                    PatchType::Strategic => "strategic merge",
                    PatchType::Apply => "server-side apply",
                };
                if retry {
                    say!(t, msg::SAY_DECODE_AGAIN, attempt, patch)
                } else {
                    say!(t, msg::SAY_DECODE_PATCH, patch)
                }
            }
            A::Strategy(StrategyStep::Delete { .. }) => t.s(msg::SAY_STRATEGY_DELETE).into(),
            A::Strategy(StrategyStep::Binding) => t.s(msg::SAY_STRATEGY_BINDING).into(),
            A::Strategy(StrategyStep::Conflict { given, current }) => {
                say!(t, msg::SAY_STRATEGY_CONFLICT, current, given)
            }
            A::Validate { errors: 0 } => t.s(msg::SAY_VALIDATE).into(),
            A::Storage(StorageOp::Create { .. }) => t.s(msg::SAY_STORAGE_CREATE).into(),
            A::Storage(StorageOp::GuaranteedUpdate { expected_revision, .. }) => {
                if retry {
                    say!(t, msg::SAY_STORAGE_AGAIN, attempt, expected = expected_revision)
                } else {
                    say!(t, msg::SAY_STORAGE_UPDATE, expected = expected_revision)
                }
            }
            A::Storage(StorageOp::Delete { expected_revision, .. }) => {
                say!(t, msg::SAY_STORAGE_DELETE, expected = expected_revision)
            }
            A::StorageResult(StorageResult::Conflict) => say!(t, msg::SAY_STORAGE_CONFLICT, attempt),
            A::StorageResult(StorageResult::Unchanged) => t.s(msg::SAY_STORAGE_SAME).into(),
            A::StorageResult(StorageResult::KeyExists) => t.s(msg::SAY_STORAGE_EXISTS).into(),
            A::Route(reason) => route(t, *reason),
            A::CacheWait { revision, required } => {
                match find!(attributes, A::CacheWaited(waited) => waited.as_nanos() as u64) {
                    Some(waited) => say!(t, msg::SAY_CACHE_WAIT, required, revision, time = duration(waited)),
                    None if revision >= required => say!(t, msg::SAY_CACHE_WAIT_FRESH, required),
                    None => return None,
                }
            }
            A::CacheRead { part, revision, returned, .. } => {
                let key = match part {
                    CachePart::Store => msg::SAY_CACHE_READ,
                    CachePart::Snapshot => msg::SAY_CACHE_READ_SNAPSHOT,
                    CachePart::RingBuffer => msg::SAY_CACHE_READ_RING,
                };
                say!(t, key, n = returned, revision)
            }
            A::ReadIndex { quorum, .. } => {
                match find!(attributes, A::ReadIndexConfirmed { index } => index) {
                    Some(index) => say!(t, msg::SAY_READ_INDEX, index, n = quorum, process),
                    None if self.failed() => say!(t, msg::SAY_READ_INDEX_FAILED, n = quorum, process),
                    None => return None,
                }
            }
            A::Range(range) => self.range(range),
            A::Decrypt { providers, .. } => {
                let found = |result| providers.iter().find(|attempt| attempt.result == result);
                match (
                    found(ProviderResult::Succeeded).map(|used| trace::provider_and_key(&used.prefix)),
                    found(ProviderResult::Failed),
                ) {
                    (Some(Some(("kms", _))), _) => t.s(msg::SAY_DECRYPT_KMS).into(),
                    (Some(Some((provider, key))), _) => {
                        say!(t, msg::SAY_DECRYPT, key, provider)
                    }
                    (Some(None), _) => t.s(msg::SAY_DECRYPT_PLAIN).into(),
                    (None, Some(failed))
                        if matches!(trace::provider_and_key(&failed.prefix), Some(("kms", _))) =>
                    {
                        t.s(msg::SAY_DECRYPT_KMS_FAILED).into()
                    }
                    (None, Some(_)) => t.s(msg::SAY_DECRYPT_FAILED).into(),
                    (None, None) => t.s(msg::SAY_DECRYPT_UNKNOWN).into(),
                }
            }
            A::Deserialize { values: 1, media_type, mod_revision, .. } => {
                say!(t, msg::SAY_DESERIALIZE, media = media_name(media_type), revision = mod_revision)
            }
            A::Deserialize { values, media_type, .. } => {
                say!(t, msg::SAY_DESERIALIZE_MANY, media = media_name(media_type), n = values)
            }
            A::Convert { storage_version, converted } => say!(
                t,
                if *converted { msg::SAY_CONVERT } else { msg::SAY_CONVERT_SAME },
                version = storage_version
            ),
            A::Codec { media_type, .. } => say!(t, msg::SAY_CODEC, after, media = media_name(media_type)),
            A::Transformer { prefix, .. } => match trace::provider_and_key(prefix) {
                Some(("kms", _)) => say!(t, msg::SAY_TRANSFORMER_KMS, after, before),
                Some((provider, key)) => {
                    say!(t, msg::SAY_TRANSFORMER_ENCRYPTED, after, before, key, provider)
                }
                None => t.s(msg::SAY_TRANSFORMER).into(),
            },
            A::ClientTxn(TxnKind::Create) => t.s(msg::SAY_CLIENT_TXN_CREATE).into(),
            A::ClientTxn(TxnKind::Update) => t.s(msg::SAY_CLIENT_TXN).into(),
            A::ClientTxn(TxnKind::Delete) => t.s(msg::SAY_CLIENT_TXN_DELETE).into(),
            A::TxnResult { revision, .. } if self.span.stage == Stage::Range => {
                say!(t, msg::SAY_RANGE_TXN, revision)
            }
            A::Propose { leader, .. } => {
                say!(t, if *leader { msg::SAY_PROPOSE_LEADER } else { msg::SAY_PROPOSE }, process)
            }
            A::Append { leader, index, .. } => {
                say!(t, if *leader { msg::SAY_APPEND_LEADER } else { msg::SAY_APPEND }, index, process)
            }
            A::Quorum { size } if self.failed() => say!(t, msg::SAY_QUORUM_FAILED, n = size, process),
            A::Quorum { size } => say!(t, msg::SAY_QUORUM, index = entry_index(self.span)?, n = size),
            A::LeadershipLost => say!(t, msg::SAY_QUORUM_LOST, process),
            A::Commit { index } => say!(t, msg::SAY_COMMIT, index),
            A::Apply { .. } => say!(t, msg::SAY_APPLY, process),
            A::Mvcc { result: MvccResult::Unchanged, .. } => t.s(msg::SAY_MVCC_NONE).into(),
            A::Mvcc { revision, .. } => say!(t, msg::SAY_MVCC, process, revision),
            A::DbPage { .. } => match find!(self.span.attributes, A::DbRow(row) => row) {
                Some(row) => say!(t, msg::SAY_DB_PAGE_ROW, page = row.page, process, revision = row.revision),
                None => say!(t, msg::SAY_DB_PAGE, process),
            },
            A::TxnResponse { .. } => say!(t, msg::SAY_TXN_RESPONSE, process),
            A::Response { code, .. } => say!(t, msg::SAY_RESPONSE, status = code),
            A::ErrorResponse { code, reason, .. } => {
                say!(t, msg::SAY_RESPONSE, status = format!("{code} {reason}").trim_end())
            }
            A::EtcdResponse { method, .. } if rpc(method) == "Watch" && !self.failed() => {
                t.s(msg::SAY_RESPONSE_WATCH).into()
            }
            A::EtcdResponse { code, method, .. } => {
                say!(t, msg::SAY_RESPONSE_ETCD, client, method = rpc(method), status = code)
            }
            A::EtcdWatchCreated { start_revision, .. } => {
                say!(t, msg::SAY_ETCD_WATCH_CREATED, process, revision = start_revision)
            }
            A::EtcdWatchSent { revision, .. } => say!(t, msg::SAY_ETCD_WATCH, process, revision),
            A::EtcdWatchReceived { revision, .. } => {
                say!(t, msg::SAY_ETCD_WATCH_RECEIVED, revision)
            }
            A::Reflector { .. } => t.s(msg::SAY_REFLECTOR).into(),
            A::WatchCache { resource_version, receivers, .. } => {
                say!(t, msg::SAY_WATCH_CACHE, n = receivers, revision = resource_version)
            }
            A::Watcher { event_type, client, .. } => {
                say!(t, msg::SAY_WATCHER, event = event_type, watcher = client)
            }
            A::Attempt(_)
            | A::Rejected(_)
            | A::Failed(_)
            | A::SafeguardDisabled(_)
            | A::Warning(_)
            | A::PatchRefused(_)
            | A::WatchFailed { .. }
            | A::ThreeWayMerge(_)
            | A::FieldManager { .. }
            | A::Endpoints(_)
            | A::SentTo(_)
            | A::Instant
            | A::Defragmented { .. }
            | A::SnapshotAt(_)
            | A::Auxiliary => return None,
            A::Decoded { .. }
            | A::Admission { .. }
            | A::Strategy(_)
            | A::Validate { .. }
            | A::KeyLayout { .. } => return None,
            A::Storage(_)
            | A::Envelope(_)
            | A::StorageResult(_)
            | A::Served { .. }
            | A::EtcdRevision(_)
            | A::CacheWaited(_) => return None,
            A::ReadIndexConfirmed { .. }
            | A::TxnResult { .. }
            | A::WalWritten { .. }
            | A::QuorumReached { .. } => return None,
            A::Impersonated { .. }
            | A::MorePages
            | A::Rows(_)
            | A::DbRow(_)
            | A::ResponseSize(_)
            | A::Handled(_)
            | A::Disconnected
            | A::Unread(_)
            | A::Unconnected
            | A::Leader { .. }
            | A::Acknowledged { .. } => return None,
        })
    }

    fn failed(&self) -> bool {
        self.path.steps.passed.iter().any(|step| step.span == self.span.span && step.failed)
    }

    fn range(&self, range: &RangeRead) -> String {
        let (t, revision) = (self.t, range.read_revision);
        let chosen = range.index.as_ref().and_then(|index| index.chosen).unwrap_or_default();
        match range.returned {
            0 if is_revision_probe(self.path, self.span) => say!(t, msg::SAY_RANGE_REVISION, revision),
            0 if range.count == 0 => say!(t, msg::SAY_RANGE_NONE, revision),
            1 if range.range_end.is_empty() => say!(t, msg::SAY_RANGE, chosen, revision),
            returned if range.chunks > 0 => {
                say!(t, msg::SAY_RANGE_STREAM, n = range.count, returned, revision, chunks = range.chunks)
            }
            returned => say!(t, msg::SAY_RANGE_MANY, n = range.count, returned, revision),
        }
    }
}

/// Explains why a read goes where it does.
pub fn route(t: T, reason: RouteReason) -> String {
    match reason {
        RouteReason::AnyVersion => t.s(msg::SAY_ROUTE_ANY).into(),
        RouteReason::NotOlderThan(revision) => say!(t, msg::SAY_ROUTE_NOT_OLDER, revision),
        RouteReason::ConsistentList => t.s(msg::SAY_ROUTE_LIST).into(),
        RouteReason::Snapshot(revision) => say!(t, msg::SAY_ROUTE_SNAPSHOT, revision),
        RouteReason::Watch => t.s(msg::SAY_ROUTE_WATCH).into(),
        RouteReason::CachedObject => t.s(msg::SAY_ROUTE_CACHED).into(),
        RouteReason::ConsistentGet => t.s(msg::SAY_ROUTE_GET).into(),
        RouteReason::NoCache => t.s(msg::SAY_ROUTE_NO_CACHE).into(),
        RouteReason::CacheNotReady => t.s(msg::SAY_ROUTE_NOT_READY).into(),
        RouteReason::CacheTimeout => t.s(msg::SAY_ROUTE_TIMEOUT).into(),
        RouteReason::NoSnapshot(revision) => say!(t, msg::SAY_ROUTE_NO_SNAPSHOT, revision),
        RouteReason::CurrentObject => t.s(msg::SAY_ROUTE_CURRENT).into(),
        RouteReason::ConfirmCached => t.s(msg::SAY_ROUTE_CONFIRM).into(),
        RouteReason::UnsafeDeletion => t.s(msg::SAY_ROUTE_UNSAFE).into(),
    }
}

/// Reports whether a range request only fetched etcd's revision, for a read that the watch cache serves.
fn is_revision_probe(path: &Path, range: &StageSpan) -> bool {
    let mut earlier = path.spans.iter().rev().filter(|span| span.span < range.span);
    let source = earlier.find_map(|span| find!(span.attributes, A::Route(reason) => reason.source()));
    source == Some(trace::ReadSource::WatchCache)
}

/// Describes the result of a stage, or what it does in general if it has none yet.
pub fn sentence(t: T, path: &Path, span: &StageSpan) -> String {
    let (sentences, attributes) = (Sentences { t, path, span }, &span.attributes.0);
    // These explain their own failure, or stay open and record that of a later stage.
    let explains_error = matches!(span.stage, Stage::Authz | Stage::Decrypt | Stage::ReadIndex)
        || span.stage == Stage::ClientTxn && !sentences.failed()
        || find!(span.attributes, A::Strategy(StrategyStep::Conflict { .. }) => ()).is_some();
    if let Some(error) = span.attributes.error().filter(|_| !explains_error) {
        return format!("{}: {error}", span.stage.name());
    }
    let without = find!(span.attributes,
        A::SafeguardDisabled(Safeguard::ReadIndex) => say!(t, msg::SAY_WITHOUT_READ_INDEX, process = span.process),
        A::SafeguardDisabled(Safeguard::WalFsync) => say!(t, msg::SAY_WITHOUT_WAL_FSYNC, process = span.process),
        A::SafeguardDisabled(Safeguard::ModRevisionComparison) => t.s(msg::SAY_WITHOUT_MOD_REVISION_COMPARISON).into(),
    );
    if let Some(sentence) = without {
        return sentence;
    }
    let plugins = |wanted: AdmissionResult| -> Vec<&str> {
        let names = attributes.iter().filter_map(|attribute| match attribute {
            A::Admission { plugin, result } if *result == wanted => Some(&**plugin),
            _ => None,
        });
        names.collect()
    };
    let by_stage = || {
        let (passed, mutated) = (plugins(AdmissionResult::Passed), plugins(AdmissionResult::Mutated));
        Some(match (span.stage, span.changed_fields) {
            _ if !span.passed => return None,
            (Stage::Kubectl, _) => say!(
                t,
                msg::SAY_KUBECTL,
                target = span.request.as_ref()?.path(),
                verb = span.request.as_ref()?.verb()
            ),
            (Stage::Default, 0) => t.s(msg::SAY_DEFAULT_NONE).into(),
            (Stage::Default, n) => say!(t, msg::SAY_DEFAULT, n = num(n)),
            (Stage::Strategy, n) => say!(t, msg::SAY_STRATEGY, n = num(n)),
            (Stage::Mutate, _) if mutated.is_empty() => t.s(msg::SAY_MUTATE_NONE).into(),
            (Stage::Mutate, _) => say!(t, msg::SAY_MUTATE, plugins = mutated.join(", ")),
            (Stage::Admit, _) => say!(t, msg::SAY_ADMIT, n = passed.len()),
            _ => return None,
        })
    };
    let sentence = attributes.iter().rev().find_map(|attribute| sentences.attribute(attribute));
    sentence.or_else(by_stage).unwrap_or_else(|| about(t, span.stage))
}

/// Returns the index of the request's Raft entry, if the span recorded it.
pub fn entry_index(span: &StageSpan) -> Option<u64> {
    find!(span.attributes, A::Append { index, .. } | A::QuorumReached { index } | A::Apply { index } => *index)
}

/// Returns the attribute table of the stage panel. The distinct values of a key share a row.
pub fn details(span: &StageSpan) -> Vec<(&'static str, String)> {
    let mut out = Vec::new();
    for mut row in span.attributes.rows() {
        let mut seen = std::collections::BTreeSet::new();
        row.values.retain(|value| !value.is_empty() && seen.insert(value.clone()));
        if !row.export_only && !row.values.is_empty() {
            out.push((row.key, row.values.join(", ")));
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Lang;
    use AdmissionResult::{Mutated, Passed};

    fn span(stage: Stage, attributes: &[A]) -> StageSpan {
        let (process, attributes) = ("m1".into(), trace::Attributes(attributes.to_vec()));
        StageSpan {
            stage,
            process,
            passed: true,
            before: Some(1773),
            after: Some(1815),
            attributes,
            ..StageSpan::default()
        }
    }

    fn plugin(name: &'static str, result: AdmissionResult) -> A {
        A::Admission { plugin: name.into(), result }
    }

    #[test]
    fn attributes_select_the_sentence() {
        let say = |stage, attributes: &[A]| sentence(T(Lang::En), &Path::default(), &span(stage, attributes));
        let encrypt = |prefix: &str| {
            say(Stage::Transformer, &[A::Transformer { prefix: prefix.into(), key: "k".into() }])
        };
        assert_eq!(
            encrypt("k8s:enc:aescbc:v1:key1:"),
            "kube-apiserver encrypts 1,773 bytes to 1,815 with aescbc and key1"
        );
        assert_eq!(encrypt(""), "No provider encrypts this resource, so it is stored as plaintext");
        assert_eq!(
            say(Stage::Mutate, &[plugin("A", Passed), plugin("B", Mutated)]),
            "Admission plugins changed the object: B"
        );
        assert_eq!(
            say(Stage::Mvcc, &[A::Mvcc { revision: 220, result: MvccResult::Written }]),
            "m1 stores the change as revision 220"
        );
        assert_eq!(
            say(Stage::Decode, &[A::Patch(PatchType::Strategic)]),
            "The strategic merge patch is applied to the current object"
        );
        assert_eq!(
            say(Stage::Strategy, &[A::Strategy(StrategyStep::Binding)]),
            "The Binding changes the Pod directly, so the Pod's strategy and validation are skipped"
        );
        let read = A::CacheRead { part: CachePart::Store, revision: 301, examined: 1, returned: 1 };
        assert_eq!(
            say(Stage::CacheRead, &[read]),
            "The watch cache is at revision 301, and returns 1 object without reading objects from etcd"
        );
        let conflict = [
            A::Storage(StorageOp::GuaranteedUpdate { key: "k".into(), attempt: 2, expected_revision: 7 }),
            A::StorageResult(StorageResult::Conflict),
        ];
        assert_eq!(
            say(Stage::Storage, &conflict),
            "Attempt 2 failed: the copy that it started from was outdated"
        );
        assert_eq!(
            say(Stage::Range, &[A::Range(Box::default()), A::Failed("compacted".into())]),
            "range: compacted"
        );
    }

    #[test]
    fn values_of_one_key_share_a_row() {
        let attributes = [plugin("A", Passed), plugin("B", Passed), plugin("A", Passed), A::Attempt(1)];
        assert_eq!(details(&span(Stage::Admit, &attributes)), [("passed", "A, B".to_string())]);
    }
}
