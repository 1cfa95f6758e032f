//! Summaries of a stage's result: one sentence, and a short label for its row.
//!
//! The span's attributes select a locale key, `say.STAGE` or `say.STAGE.VARIANT`. Upstream names are not translated.

use protocol::query::StageSpan;
use trace::{
    AdmissionResult, Attribute as A, AuthMethod, FieldValidation, MvccResult, Stage, StorageOp,
    StorageResult, StrategyStep, TxnKind, find,
};

use crate::i18n::{T, num};

/// Splits a stored value's prefix, such as `k8s:enc:aescbc:v1:key1:`, into provider and key name.
fn provider(prefix: &str) -> Option<(&str, &str)> {
    let mut parts = prefix.strip_prefix("k8s:enc:")?.split(':');
    let provider = parts.next()?;
    Some((provider, parts.nth(1).unwrap_or("")))
}

fn media_name(media_type: &str) -> &str {
    match media_type {
        "application/json" => "JSON",
        "application/yaml" => "YAML",
        "application/vnd.kubernetes.protobuf" => "protobuf",
        other => other,
    }
}

/// Formats a locale string with `values` and the values that every span has.
pub fn format(t: T, span: &StageSpan, key: &str, values: &[(&str, &dyn ToString)]) -> String {
    let mut all = vec![
        ("process", span.process.clone()),
        ("attempt", span.attributes.attempt().to_string()),
        ("before", num(span.before.unwrap_or(0))),
        ("after", num(span.after.unwrap_or(0))),
    ];
    all.extend(values.iter().map(|(name, value)| (*name, value.to_string())));
    t.f(key, &all)
}

/// Returns the sentence for an attribute, or `None` if the attribute is only a detail.
fn attribute_sentence(t: T, span: &StageSpan, attribute: &A) -> Option<String> {
    let say = |key: &str, values: &[(&str, &dyn ToString)]| Some(format(t, span, key, values));
    let retry = span.attributes.attempt() > 1;
    match attribute {
        A::Http(info) if info.resource.is_empty() => say("say.http.path", &[]),
        A::Http(info) => {
            let key = if info.namespace.is_empty() { "say.http" } else { "say.http.namespaced" };
            let object = format!("{} {}", info.resource, info.name);
            say(key, &[("verb", &info.verb), ("object", &object.trim_end()), ("namespace", &info.namespace)])
        }
        A::Authn { method: AuthMethod::Anonymous, .. } => say("say.authn.anonymous", &[]),
        A::Authn { method, user, .. } => say("say.authn", &[("user", user), ("by", method)]),
        A::Authz { allowed: true, reason } => say("say.authz", &[("reason", reason)]),
        A::Authz { allowed: false, .. } => say("say.authz.no", &[]),
        A::Decode { content_type, field_validation } => {
            let kind = find!(span.attributes, A::Decoded { group, version, kind } => format!("{group}/{version} {kind}"))?;
            let strict = *field_validation == FieldValidation::Strict;
            let key = if strict { "say.decode.strict" } else { "say.decode" };
            say(key, &[("media", &media_name(content_type)), ("kind", &kind.trim_start_matches('/'))])
        }
        A::Patch(_) if span.attributes.error().is_some() => None,
        A::Patch(patch) if retry => say("say.decode.again", &[("patch", patch)]),
        A::Patch(patch) => say("say.decode.patch", &[("patch", patch)]),
        A::Strategy(StrategyStep::Conflict { .. }) => say("say.strategy.conflict", &[]),
        A::Validate { errors: 0 } => say("say.validate", &[]),
        A::Storage(op) => match op {
            StorageOp::Create { key } => say("say.storage.create", &[("key", key)]),
            StorageOp::GuaranteedUpdate { expected_revision, .. } => {
                let key = if retry { "say.storage.again" } else { "say.storage.update" };
                say(key, &[("expected", expected_revision)])
            }
            StorageOp::Delete { expected_revision, .. } => {
                say("say.storage.delete", &[("expected", expected_revision)])
            }
            StorageOp::Get | StorageOp::GetList | StorageOp::Watch { .. } => {
                say("say.storage", &[("operation", op)])
            }
        },
        A::StorageResult(result) => match result {
            StorageResult::Conflict => say("say.storage.conflict", &[]),
            StorageResult::Unchanged => say("say.storage.same", &[]),
            StorageResult::KeyExists => say("say.storage.exists", &[]),
            StorageResult::Written { .. } | StorageResult::StaleCache => None,
        },
        A::Served { source, .. } => say("say.storage.read", &[("by", source)]),
        A::Convert { storage_version, converted } => {
            say(if *converted { "say.convert" } else { "say.convert.same" }, &[("version", storage_version)])
        }
        A::Codec { media_type, .. } => say("say.codec", &[("media", &media_name(media_type))]),
        A::Transformer { prefix, .. } => match provider(prefix) {
            Some((provider, key)) => say("say.transformer.sealed", &[("provider", &provider), ("key", &key)]),
            None => say("say.transformer", &[]),
        },
        A::ClientTxn(kind) => {
            match (kind, find!(span.attributes, A::TxnResult { succeeded, .. } => *succeeded)) {
                (TxnKind::Create, Some(false)) => say("say.client-txn.exists", &[]),
                (TxnKind::Update | TxnKind::Delete, Some(false)) => say("say.client-txn.conflict", &[]),
                (TxnKind::Create, _) => say("say.client-txn.create", &[]),
                (TxnKind::Update, _) => say("say.client-txn", &[]),
                (TxnKind::Delete, _) => say("say.client-txn.delete", &[]),
            }
        }
        A::Propose { leader, .. } => say(if *leader { "say.propose.leader" } else { "say.propose" }, &[]),
        A::Append { leader: true, index, .. } => say("say.append.leader", &[("index", index)]),
        A::Append { leader: false, index, .. } => say("say.append", &[("index", index)]),
        A::Quorum { size } => say("say.quorum", &[("index", &entry_index(span)?), ("n", size)]),
        A::Commit { index } => say("say.commit", &[("index", index)]),
        A::Apply { .. } => say("say.apply", &[]),
        A::Mvcc { revision, result } => match result {
            MvccResult::Read { .. } => say("say.mvcc.read", &[]),
            MvccResult::Unchanged => say("say.mvcc.none", &[]),
            MvccResult::Txn { .. } | MvccResult::Written => say("say.mvcc", &[("revision", revision)]),
            MvccResult::Failed(_) => None,
        },
        A::DbPage { .. } => say("say.db-page", &[]),
        A::TxnResponse { .. } => say("say.txn-response", &[]),
        A::Response { code, .. } | A::ErrorResponse { code, .. } => say("say.response", &[("status", code)]),
        A::EtcdWatchSent { revision, .. } | A::EtcdWatchReceived { revision, .. } => {
            say("say.etcd-watch", &[("revision", revision)])
        }
        A::Reflector { resource_prefix } => {
            say("say.reflector", &[("resource", &resource_prefix.rsplit('/').next()?)])
        }
        A::WatchCache { resource_version, .. } => say("say.watch-cache", &[("revision", resource_version)]),
        A::Watcher { event_type, client } => say("say.watcher", &[("client", client), ("type", event_type)]),
        A::Attempt(_) | A::Rejected(_) | A::Failed(_) | A::Warning(_) | A::WatchFailed { .. } => None,
        A::Decoded { .. } | A::Admission { .. } | A::Strategy(_) | A::Validate { .. } => None,
        A::EtcdRevision(_) | A::CacheRevision(_) | A::CacheWait(_) | A::TxnResult { .. } => None,
        A::WalWritten { .. } | A::QuorumReached { .. } | A::ResponseSize(_) => None,
    }
}

/// Describes the stage's result. A stage that has recorded none yet is described by what it will do.
pub fn sentence(t: T, span: &StageSpan) -> String {
    let attributes = &span.attributes.0;
    if let Some(sentence) = attributes.iter().rev().find_map(|a| attribute_sentence(t, span, a)) {
        return sentence;
    }
    let say = |key: &str, values: &[(&str, &dyn ToString)]| format(t, span, key, values);
    if let Some(request) = &span.request {
        return say("say.kubectl", &[("verb", &request.verb()), ("target", &request.path())]);
    }
    let plugins = |wanted: AdmissionResult| -> Vec<&str> {
        let names = attributes.iter().filter_map(|attribute| match attribute {
            A::Admission { plugin, result } if *result == wanted => Some(&**plugin),
            _ => None,
        });
        names.collect()
    };
    let (passed, mutated) = (plugins(AdmissionResult::Passed), plugins(AdmissionResult::Mutated));
    match (span.stage, span.changed_fields) {
        _ if span.attributes.error().is_some() => say("say.refused", &[]),
        (Stage::Default, 0) => say("say.default.none", &[]),
        (Stage::Default, n) => say("say.default", &[("n", &num(n))]),
        (Stage::Strategy, 0) => say("say.strategy.none", &[]),
        (Stage::Strategy, n) => say("say.strategy", &[("n", &num(n))]),
        (Stage::Mutate, _) if mutated.is_empty() => say("say.mutate.none", &[("n", &passed.len())]),
        (Stage::Mutate, _) => say("say.mutate", &[("n", &mutated.len()), ("plugins", &mutated.join(", "))]),
        (Stage::Admit, _) => say("say.admit", &[("n", &passed.len())]),
        (stage, _) => crate::sentence::next(t, stage),
    }
}

/// Returns the index of the request's Raft entry, if the span recorded it.
pub fn entry_index(span: &StageSpan) -> Option<u64> {
    find!(span.attributes, A::Append { index, .. } | A::QuorumReached { index } | A::Apply { index } => *index)
}

/// Returns the short label for the row of a stage, given all of its spans.
pub fn outcome(t: T, spans: &[&StageSpan]) -> String {
    let Some(span) = spans.last() else { return String::new() };
    let attributes = &span.attributes;
    if let Some(error) = attributes.error() {
        let short: String = error.chars().take(24).collect();
        return if short.len() < error.len() { format!("✕ {short}…") } else { format!("✕ {short}") };
    }
    let count = |key: &str, n: &dyn ToString| t.f(key, &[("n", n.to_string())]);
    if attributes.attempt() > 1 {
        return count("path.attempt", &attributes.attempt());
    }
    let size = |n: Option<u32>| n.map(|n| format!("{}\u{a0}B", num(n)));
    let members: std::collections::BTreeSet<&str> =
        spans.iter().filter(|s| s.passed).map(|s| s.process.as_str()).collect();
    let label = match span.stage {
        Stage::Kubectl => span.request.as_ref().map(|request| match request.path().rsplit('/').next() {
            None | Some("") => request.verb().to_owned(),
            Some(last) => format!("{} …/{last}", request.verb()),
        }),
        Stage::Http => find!(attributes, A::Http(info) => format!("{} {}", info.verb, info.resource)),
        Stage::Authn => find!(attributes, A::Authn { user, .. } => user.clone()),
        Stage::Authz => find!(attributes, A::Authz { allowed: true, .. } => t.s("out.allowed").into()),
        Stage::Decode => find!(attributes,
            A::Patch(patch) => format!("{patch} patch"),
            A::Decode { content_type, .. } => media_name(content_type).into(),
        ),
        Stage::Default | Stage::Mutate | Stage::Strategy => match span.changed_fields {
            0 => Some(t.s("out.same").into()),
            n => Some(count("out.fields", &n)),
        },
        Stage::Validate => Some(t.s("out.valid").into()),
        Stage::Admit => Some(t.s("out.passed").into()),
        Stage::Storage => find!(attributes, A::Storage(op) => op.to_string()),
        Stage::Convert => {
            find!(attributes, A::Convert { storage_version, .. } => format!("→ {storage_version}"))
        }
        Stage::Transformer => match find!(attributes, A::Transformer { prefix, .. } => prefix.is_empty()) {
            Some(false) => size(span.after),
            Some(true) | None => Some(t.s("out.plain").into()),
        },
        Stage::ClientTxn => size(span.before),
        Stage::Append | Stage::Apply if members.len() > 1 => Some(count("path.members", &members.len())),
        Stage::Append | Stage::Quorum => {
            Some(entry_index(span).map_or_else(|| span.process.clone(), |index| count("out.entry", &index)))
        }
        Stage::Commit => find!(attributes, A::Commit { index } => count("out.entry", index)),
        Stage::Apply => Some(span.process.clone()),
        Stage::Mvcc => find!(attributes,
            A::Mvcc { result: MvccResult::Unchanged, .. } => t.s("out.same").into(),
            A::Mvcc { revision, .. } => count("out.revision", revision),
        ),
        Stage::Response => {
            find!(attributes, A::Response { code, .. } | A::ErrorResponse { code, .. } => code.to_string())
        }
        Stage::Codec | Stage::Propose | Stage::DbPage | Stage::TxnResponse => size(span.after),
        Stage::EtcdWatch | Stage::Reflector | Stage::WatchCache | Stage::Watcher => size(span.after),
    };
    label.unwrap_or_default()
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
    use crate::i18n::Lang;
    use AdmissionResult::{Mutated, Passed};

    const EN: T = T(Lang::En);

    fn span(stage: Stage, attributes: &[A]) -> StageSpan {
        let (process, attributes) = ("m1".into(), trace::Attributes(attributes.to_vec()));
        StageSpan {
            stage,
            process,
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
        let say = |stage, attributes: &[A]| sentence(EN, &span(stage, attributes));
        let encrypt = |prefix: &str| {
            say(Stage::Transformer, &[A::Transformer { prefix: prefix.into(), key: "k".into() }])
        };
        assert_eq!(encrypt("k8s:enc:aescbc:v1:key1:"), "aescbc with key1 turns 1,773 bytes into 1,815");
        assert_eq!(encrypt(""), "No provider encrypts this resource: the bytes stay as they are");
        let defaulted = StageSpan { changed_fields: 10, ..span(Stage::Default, &[]) };
        assert_eq!(sentence(EN, &defaulted), "Defaults fill 10 fields that were left out");
        assert_eq!(say(Stage::Mutate, &[plugin("A", Passed), plugin("B", Mutated)]), "B changes the object");
        let decode = [
            A::Decode { content_type: "application/json".into(), field_validation: FieldValidation::Warn },
            A::Decoded { group: String::new(), version: "v1".into(), kind: "Pod".into() },
        ];
        assert_eq!(say(Stage::Decode, &decode), "The JSON becomes a v1 Pod object");
        let written = A::Mvcc { revision: 220, result: MvccResult::Written };
        assert_eq!(say(Stage::Mvcc, &[written]), "m1 gives the key revision 220");
        let conflict = [
            A::Storage(StorageOp::GuaranteedUpdate { key: "k".into(), attempt: 2, expected_revision: 7 }),
            A::StorageResult(StorageResult::Conflict),
        ];
        assert_eq!(say(Stage::Storage, &conflict), "Attempt 2 failed: another write came first");
    }

    #[test]
    fn every_sentence_exists_in_every_language() {
        let literals = include_str!("decision.rs").split('"');
        for key in literals.filter(|s| s.strip_prefix("say.").is_some_and(|rest| !rest.is_empty())) {
            assert!(Lang::ALL.into_iter().all(|lang| T(lang).get(key).is_some()), "{key}");
        }
    }

    #[test]
    fn row_labels() {
        let label = |stage, attributes: &[A]| outcome(EN, &[&span(stage, attributes)]);
        assert_eq!(label(Stage::Codec, &[]), "1,815\u{a0}B");
        assert_eq!(label(Stage::Validate, &[A::Rejected("422 Invalid".into())]), "✕ 422 Invalid");
        let (method, user) = (AuthMethod::BearerToken, "admin".into());
        let authn = A::Authn { method, user, groups: vec![], subject_header: "".into() };
        assert_eq!(label(Stage::Authn, &[authn]), "admin");
        let request = Some(trace::Request::http("POST", "/api/v1/namespaces/default/pods?x=y"));
        assert_eq!(outcome(EN, &[&StageSpan { request, ..span(Stage::Kubectl, &[]) }]), "POST …/pods");
    }

    #[test]
    fn values_of_one_key_share_a_row() {
        let attributes = [plugin("A", Passed), plugin("B", Passed), plugin("A", Passed), A::Attempt(1)];
        assert_eq!(details(&span(Stage::Admit, &attributes)), [("passed", "A, B".to_string())]);
    }
}
