//! Explains in one sentence what a stage did.
//!
//! The span's attributes select a locale key, `say.STAGE` or `say.STAGE.VARIANT`. Upstream names are not translated.

use protocol::query::{Path, StageSpan};
use trace::{
    AdmissionResult, Attribute as A, AuthMethod, CachePart, MvccResult, PatchType, Phase, ProviderResult,
    RangeRead, RouteReason, Safeguard, Stage, StorageOp, StorageResult, StrategyStep, TxnKind, find,
};

use crate::{T, duration, num};

/// Returns the name of a step's phase. The backend commit is part of Store, but follows Notify, so it has its own.
pub fn phase_name(t: T, stage: Stage, phase: Phase) -> String {
    t.f(&format!("phase.{}", if stage == Stage::DbPage { "disk" } else { phase.id() }), &[])
}

/// Describes what a stage does in general.
pub fn about(t: T, stage: Stage) -> String {
    t.f(&format!("about.{}", stage.id()), &[])
}

/// Splits a stored value's prefix, such as `k8s:enc:aescbc:v1:key1:`, into provider and key name.
pub fn provider(prefix: &str) -> Option<(&str, &str)> {
    let mut parts = prefix.strip_prefix("k8s:enc:")?.split(':');
    let provider = parts.next()?;
    Some((provider, parts.nth(1).unwrap_or("")))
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
    /// Formats a locale string with `values` and the values that every span has.
    fn say(&self, key: &str, values: &[(&str, &dyn ToString)]) -> Option<String> {
        let span = self.span;
        let mut all = vec![
            ("process", span.process.clone()),
            ("client", self.path.request.client.name().to_owned()),
            ("attempt", span.attributes.attempt().to_string()),
            ("before", num(span.before.unwrap_or(0))),
            ("after", num(span.after.unwrap_or(0))),
        ];
        all.extend(values.iter().map(|(name, value)| (*name, value.to_string())));
        Some(self.t.f(key, &all))
    }

    /// Returns the sentence for an attribute, or `None` if the attribute is only a detail.
    fn attribute(&self, attribute: &A) -> Option<String> {
        let say = |key: &str, values: &[(&str, &dyn ToString)]| self.say(key, values);
        let attributes = &self.span.attributes;
        let retry = attributes.attempt() > 1;
        let rpc = |method: &str| method.rsplit('/').next().unwrap_or_default().to_owned();
        match attribute {
            A::Etcdctl { method } => say("say.etcdctl", &[("method", &rpc(method))]),
            A::Http(info) if info.resource.is_empty() => say("say.http.path", &[]),
            A::Http(info) => {
                let key = if info.namespace.is_empty() { "say.http" } else { "say.http.namespaced" };
                let slash = if info.subresource.is_empty() { "" } else { "/" };
                let object = format!("{}{slash}{} {}", info.resource, info.subresource, info.name);
                say(
                    key,
                    &[("verb", &info.verb), ("object", &object.trim_end()), ("namespace", &info.namespace)],
                )
            }
            A::Authn { method: AuthMethod::Anonymous, .. } => say("say.authn.anonymous", &[]),
            A::Authn { method: AuthMethod::BearerToken, user, .. } => {
                say("say.authn.token", &[("user", user)])
            }
            A::Authn { method: AuthMethod::ClientCertificate, user, .. } => {
                say("say.authn.certificate", &[("user", user)])
            }
            A::Authz { allowed, .. } => say(if *allowed { "say.authz" } else { "say.authz.no" }, &[]),
            A::Decode { content_type, .. } => {
                let kind = find!(attributes, A::Decoded { group, version, kind } => {
                    format!("{group}/{version} {kind}")
                })?;
                say(
                    "say.decode",
                    &[("media", &media_name(content_type)), ("kind", &kind.trim_start_matches('/'))],
                )
            }
            A::Patch(PatchType::Apply) if !retry => say("say.decode.apply", &[]),
            A::Patch(patch) => {
                let patch = match patch {
                    PatchType::Json => "JSON",
                    PatchType::Merge => "JSON merge",
                    PatchType::Strategic => "strategic merge",
                    PatchType::Apply => "server-side apply",
                };
                say(if retry { "say.decode.again" } else { "say.decode.patch" }, &[("patch", &patch)])
            }
            A::Strategy(StrategyStep::Delete { .. }) => say("say.strategy.delete", &[]),
            A::Strategy(StrategyStep::Binding) => say("say.strategy.binding", &[]),
            A::Strategy(StrategyStep::Conflict { given, current }) => {
                say("say.strategy.conflict", &[("given", given), ("current", current)])
            }
            A::Validate { errors: 0 } => say("say.validate", &[]),
            A::Storage(StorageOp::Create { .. }) => say("say.storage.create", &[]),
            A::Storage(StorageOp::GuaranteedUpdate { expected_revision, .. }) => say(
                if retry { "say.storage.again" } else { "say.storage.update" },
                &[("expected", expected_revision)],
            ),
            A::Storage(StorageOp::Delete { expected_revision, .. }) => {
                say("say.storage.delete", &[("expected", expected_revision)])
            }
            A::StorageResult(StorageResult::Conflict) => say("say.storage.conflict", &[]),
            A::StorageResult(StorageResult::Unchanged) => say("say.storage.same", &[]),
            A::StorageResult(StorageResult::KeyExists) => say("say.storage.exists", &[]),
            A::Route(reason) => Some(route(self.t, *reason)),
            A::CacheWait { revision, required } => {
                match find!(attributes, A::CacheWaited(waited) => waited.as_nanos() as u64) {
                    Some(waited) => say(
                        "say.cache-wait",
                        &[("revision", revision), ("required", required), ("time", &duration(waited))],
                    ),
                    None if revision >= required => say("say.cache-wait.fresh", &[("required", required)]),
                    None => None,
                }
            }
            A::CacheRead { part, revision, returned, .. } => {
                let key = match part {
                    CachePart::Store => "say.cache-read",
                    CachePart::Snapshot => "say.cache-read.snapshot",
                    CachePart::RingBuffer => "say.cache-read.ring",
                };
                say(key, &[("n", returned), ("revision", revision)])
            }
            A::ReadIndex { quorum, .. } => {
                match find!(attributes, A::ReadIndexConfirmed { index } => index) {
                    Some(index) => say("say.read-index", &[("n", quorum), ("index", index)]),
                    None => self.failed().then(|| say("say.read-index.failed", &[("n", quorum)]))?,
                }
            }
            A::Range(range) => self.range(range),
            A::Decrypt { providers, .. } => {
                let found = |result| providers.iter().find(|attempt| attempt.result == result);
                match (
                    found(ProviderResult::Succeeded).map(|used| provider(&used.prefix)),
                    found(ProviderResult::Failed),
                ) {
                    (Some(Some(("kms", _))), _) => say("say.decrypt.kms", &[]),
                    (Some(Some((provider, key))), _) => {
                        say("say.decrypt", &[("provider", &provider), ("key", &key)])
                    }
                    (Some(None), _) => say("say.decrypt.plain", &[]),
                    (None, Some(failed)) if matches!(provider(&failed.prefix), Some(("kms", _))) => {
                        say("say.decrypt.kms.failed", &[])
                    }
                    (None, Some(_)) => say("say.decrypt.failed", &[]),
                    (None, None) => say("say.decrypt.unknown", &[]),
                }
            }
            A::Deserialize { values: 1, media_type, mod_revision } => {
                say("say.deserialize", &[("media", &media_name(media_type)), ("revision", mod_revision)])
            }
            A::Deserialize { values, media_type, .. } => {
                say("say.deserialize.many", &[("media", &media_name(media_type)), ("n", values)])
            }
            A::Convert { storage_version, converted } => say(
                if *converted { "say.convert" } else { "say.convert.same" },
                &[("version", storage_version)],
            ),
            A::Codec { media_type, .. } => say("say.codec", &[("media", &media_name(media_type))]),
            A::Transformer { prefix, .. } => match provider(prefix) {
                Some(("kms", _)) => say("say.transformer.kms", &[]),
                Some((provider, key)) => {
                    say("say.transformer.encrypted", &[("provider", &provider), ("key", &key)])
                }
                None => say("say.transformer", &[]),
            },
            A::ClientTxn(TxnKind::Create) => say("say.client-txn.create", &[]),
            A::ClientTxn(TxnKind::Update) => say("say.client-txn", &[]),
            A::ClientTxn(TxnKind::Delete) => say("say.client-txn.delete", &[]),
            A::TxnResult { revision, .. } if self.span.stage == Stage::Range => {
                say("say.range.txn", &[("revision", revision)])
            }
            A::Propose { leader, .. } => say(if *leader { "say.propose.leader" } else { "say.propose" }, &[]),
            A::Append { leader, index, .. } => {
                say(if *leader { "say.append.leader" } else { "say.append" }, &[("index", index)])
            }
            A::Quorum { size } if self.failed() => say("say.quorum.failed", &[("n", size)]),
            A::Quorum { size } => say("say.quorum", &[("index", &entry_index(self.span)?), ("n", size)]),
            A::LeadershipLost => say("say.quorum.lost", &[]),
            A::Commit { index } => say("say.commit", &[("index", index)]),
            A::Apply { .. } => say("say.apply", &[]),
            A::Mvcc { result: MvccResult::Unchanged, .. } => say("say.mvcc.none", &[]),
            A::Mvcc { revision, .. } => say("say.mvcc", &[("revision", revision)]),
            A::DbPage { .. } => match find!(self.span.attributes, A::DbRow(row) => row) {
                Some(row) => say("say.db-page.row", &[("revision", &row.revision), ("page", &row.page)]),
                None => say("say.db-page", &[]),
            },
            A::TxnResponse { .. } => say("say.txn-response", &[]),
            A::Response { code, .. } => say("say.response", &[("status", code)]),
            A::ErrorResponse { code, reason, .. } => {
                say("say.response", &[("status", &format!("{code} {reason}").trim_end())])
            }
            A::EtcdResponse { method, .. } if rpc(method) == "Watch" && !self.failed() => {
                say("say.response.watch", &[])
            }
            A::EtcdResponse { code, method, .. } => {
                say("say.response.etcd", &[("status", code), ("method", &rpc(method))])
            }
            A::EtcdWatchCreated { start_revision, .. } => {
                say("say.etcd-watch.created", &[("revision", start_revision)])
            }
            A::EtcdWatchSent { revision, .. } => say("say.etcd-watch", &[("revision", revision)]),
            A::EtcdWatchReceived { revision, .. } => {
                say("say.etcd-watch.received", &[("revision", revision)])
            }
            A::Reflector { .. } => say("say.reflector", &[]),
            A::WatchCache { resource_version, receivers, .. } => {
                say("say.watch-cache", &[("revision", resource_version), ("n", receivers)])
            }
            A::Watcher { event_type, client, .. } => {
                say("say.watcher", &[("watcher", client), ("type", event_type)])
            }
            A::Attempt(_)
            | A::Rejected(_)
            | A::Failed(_)
            | A::SafeguardDisabled(_)
            | A::Warning(_)
            | A::WatchFailed { .. }
            | A::Auxiliary => None,
            A::Decoded { .. }
            | A::Admission { .. }
            | A::Strategy(_)
            | A::Validate { .. }
            | A::KeyLayout { .. } => None,
            A::Storage(_)
            | A::Envelope(_)
            | A::StorageResult(_)
            | A::Served { .. }
            | A::EtcdRevision(_)
            | A::CacheWaited(_) => None,
            A::ReadIndexConfirmed { .. }
            | A::TxnResult { .. }
            | A::WalWritten { .. }
            | A::QuorumReached { .. } => None,
            A::Impersonated { .. }
            | A::MorePages
            | A::Rows(_)
            | A::DbRow(_)
            | A::ResponseSize(_)
            | A::Handled(_)
            | A::Disconnected
            | A::Leader { .. }
            | A::Acknowledged { .. } => None,
        }
    }

    fn failed(&self) -> bool {
        self.path.steps.passed.iter().any(|step| step.span == self.span.span && step.failed)
    }

    fn range(&self, range: &RangeRead) -> Option<String> {
        let chosen = range.index.as_ref().and_then(|index| index.chosen).unwrap_or_default();
        let key = match range.returned {
            0 if is_revision_probe(self.path, self.span) => "say.range.revision",
            0 if range.count == 0 => "say.range.none",
            1 if range.range_end.is_empty() => "say.range",
            _ => "say.range.many",
        };
        self.say(
            key,
            &[
                ("revision", &range.read_revision),
                ("chosen", &chosen),
                ("n", &range.count),
                ("returned", &range.returned),
            ],
        )
    }
}

/// Explains why a read goes where it does.
pub fn route(t: T, reason: RouteReason) -> String {
    let (key, revision) = match reason {
        RouteReason::AnyVersion => ("say.route.any", 0),
        RouteReason::NotOlderThan(revision) => ("say.route.not-older", revision),
        RouteReason::ConsistentList => ("say.route.list", 0),
        RouteReason::Snapshot(revision) => ("say.route.snapshot", revision),
        RouteReason::Watch => ("say.route.watch", 0),
        RouteReason::CachedObject => ("say.route.cached", 0),
        RouteReason::ConsistentGet => ("say.route.get", 0),
        RouteReason::NoCache => ("say.route.no-cache", 0),
        RouteReason::CacheNotReady => ("say.route.not-ready", 0),
        RouteReason::CacheTimeout => ("say.route.timeout", 0),
        RouteReason::NoSnapshot(revision) => ("say.route.no-snapshot", revision),
        RouteReason::CurrentObject => ("say.route.current", 0),
        RouteReason::ConfirmCached => ("say.route.confirm", 0),
    };
    t.say(key, &[("revision", &revision)])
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
    let say = |key: &str, values: &[(&str, &dyn ToString)]| sentences.say(key, values);
    // These explain their own failure, or stay open and record that of a later stage.
    let explains_error = matches!(span.stage, Stage::Authz | Stage::Decrypt | Stage::ReadIndex)
        || span.stage == Stage::ClientTxn && !sentences.failed()
        || find!(span.attributes, A::Strategy(StrategyStep::Conflict { .. }) => ()).is_some();
    if let Some(error) = span.attributes.error().filter(|_| !explains_error) {
        return format!("{}: {error}", span.stage.name());
    }
    let without = find!(span.attributes,
        A::SafeguardDisabled(Safeguard::ReadIndex) => "say.without.read-index",
        A::SafeguardDisabled(Safeguard::WalFsync) => "say.without.wal-fsync",
        A::SafeguardDisabled(Safeguard::ModRevisionComparison) => "say.without.mod-revision-comparison",
    );
    if let Some(sentence) = without.and_then(|key| say(key, &[])) {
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
        match (span.stage, span.changed_fields) {
            _ if !span.passed => None,
            (Stage::Kubectl, _) => say(
                "say.kubectl",
                &[("verb", &span.request.as_ref()?.verb()), ("target", &span.request.as_ref()?.path())],
            ),
            (Stage::Default, 0) => say("say.default.none", &[]),
            (Stage::Default, n) => say("say.default", &[("n", &num(n))]),
            (Stage::Strategy, n) => say("say.strategy", &[("n", &num(n))]),
            (Stage::Mutate, _) if mutated.is_empty() => say("say.mutate.none", &[]),
            (Stage::Mutate, _) => say("say.mutate", &[("plugins", &mutated.join(", "))]),
            (Stage::Admit, _) => say("say.admit", &[("n", &passed.len())]),
            _ => None,
        }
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
            "Attempt 2 failed: the key was modified after it was read"
        );
        assert_eq!(
            say(Stage::Range, &[A::Range(Box::default()), A::Failed("compacted".into())]),
            "range: compacted"
        );
    }

    #[test]
    fn every_stage_and_sentence_has_its_text() {
        let t = T(Lang::En);
        let literals = include_str!("explain.rs").split('"');
        for key in literals.filter(|s| s.strip_prefix("say.").is_some_and(|rest| !rest.is_empty())) {
            assert!(t.get(key).is_some(), "{key}");
        }
        for stage in Stage::ALL {
            assert!(t.get(&format!("about.{}", stage.id())).is_some(), "{stage:?}");
        }
    }

    #[test]
    fn values_of_one_key_share_a_row() {
        let attributes = [plugin("A", Passed), plugin("B", Passed), plugin("A", Passed), A::Attempt(1)];
        assert_eq!(details(&span(Stage::Admit, &attributes)), [("passed", "A, B".to_string())]);
    }
}
