//! The answers of the API server's phases.

use protocol::explanation::{
    Action, AdmissionSummary, CacheSummary, CipherSummary, CodecSummary, Earlier, Explanation, Failure,
    KeySummary, NoWrite, NotifySummary, Outcome, RequestSummary, RespondSummary, ResponseBody, RouteSummary,
    Subject, Summary, Verdict, WriteKind,
};
use protocol::query::Form;
use trace::{CachePart, Phase, ProviderResult, ReadSource, RouteReason};

use super::{Answer, format_name};
use crate::{T, num, outcome};

fn count(n: usize) -> String {
    num(n as u64)
}

pub(super) fn request(t: T, e: &Explanation, request: &RequestSummary) -> Answer {
    // The subject has the generated name, which the client could not know.
    if let (Subject::Object(_, object), Some(prefix)) = (&e.subject, &request.generate_name) {
        return Answer::new(
            t.say("answer.request.generate", &[("method", &request.method), ("kind", &object.kind)]),
            t.say("answer.request.generate.rest", &[("prefix", &outcome::shorten(prefix))]),
        );
    }
    let creates =
        matches!(e.summary(Phase::Admission), Some(Summary::Admission(a)) if a.kind == WriteKind::Create);
    let key = match &e.subject {
        Subject::Object(Action::Update, _) if creates => "answer.request.apply",
        Subject::Object(Action::Create, _) => "answer.request.create",
        Subject::Object(Action::Update, _) => "answer.request.update",
        Subject::Object(Action::Delete | Action::DeleteCollection, _) => "answer.request.delete",
        Subject::Object(Action::Bind, _) => "answer.request.bind",
        Subject::Object(Action::Evict, _) => "answer.request.evict",
        Subject::Object(Action::Get | Action::List, _) => "answer.request.read",
        Subject::Object(Action::Watch, _) => "answer.request.watch",
        Subject::Object(Action::Invoke, _) | Subject::Etcd { .. } | Subject::Url(_) => "answer.request.other",
    };
    let object = outcome::subject(&e.subject);
    let rest = match request.found_first {
        Some(true) => t.s("answer.request.present"),
        Some(false) => t.s("answer.request.absent"),
        None => "",
    };
    Answer::new(
        t.say(key, &[("method", &request.method), ("object", &object), ("path", &request.path)]),
        rest,
    )
}

pub(super) fn admission(t: T, e: &Explanation, admission: &AdmissionSummary, failed: bool) -> Option<Answer> {
    let rejected = |lead| Some(Answer::new(lead, outcome::not_stored(t, e)));
    let valid = match &admission.verdict {
        Verdict::Invalid { count, .. } => {
            return rejected(t.say("answer.admission.invalid", &[("n", count)]));
        }
        Verdict::Denied(plugin) => return rejected(t.say("answer.admission.denied", &[("plugin", plugin)])),
        Verdict::Conflict { .. } => {
            return Some(Answer::new(
                t.s("answer.admission.conflict"),
                t.s("answer.admission.conflict.rest"),
            ));
        }
        Verdict::FieldConflict => {
            return Some(Answer::new(t.s("answer.admission.owned"), t.s("answer.admission.owned.rest")));
        }
        Verdict::ReadFailed => return rejected(t.s("answer.admission.unread").into()),
        Verdict::Rejected if failed => return None,
        Verdict::Rejected => return rejected(t.s("answer.admission.rejected").into()),
        Verdict::Valid => t.s("answer.admission.valid"),
        Verdict::Unvalidated => "",
    };
    let action = if let Subject::Object(action, _) = e.subject { Some(action) } else { None };
    Some(match (&admission.kind, admission.changed_fields()) {
        (WriteKind::Delete, _) if action == Some(Action::Update) => {
            Answer::new(t.s("answer.admission.last"), t.s("answer.admission.last.rest"))
        }
        (WriteKind::Update, n) if action == Some(Action::Bind) => {
            let count = n.map(|n| t.say("answer.admission.update", &[("n", &num(n))]));
            Answer::new(t.s("answer.admission.bind"), count.unwrap_or_default())
        }
        (WriteKind::Delete, _) => {
            Answer::new(t.s("answer.admission.delete"), t.s("answer.admission.delete.rest"))
        }
        (WriteKind::Nothing, _) if e.outcome == Outcome::NotWritten(NoWrite::DryRun) => {
            Answer::new(t.s("answer.admission.accepted"), t.s("outcome.dry-run"))
        }
        (WriteKind::Nothing, _) => Answer::new(t.s("answer.admission.nothing"), ""),
        (WriteKind::MarkForDeletion { finalizers, .. }, _) if !finalizers.is_empty() => Answer::new(
            t.say(
                if finalizers.len() == 1 {
                    "answer.admission.finalizer"
                } else {
                    "answer.admission.finalizers"
                },
                &[("names", &t.list(finalizers))],
            ),
            t.s("answer.admission.finalizer.rest"),
        ),
        (WriteKind::MarkForDeletion { grace_seconds: 0, .. }, _) => {
            Answer::new(t.s("answer.admission.marked"), "")
        }
        (WriteKind::MarkForDeletion { grace_seconds, .. }, _) => Answer::new(
            t.say("answer.admission.grace", &[("n", grace_seconds)]),
            t.s("answer.admission.grace.rest"),
        ),
        (_, None) => {
            let rest = if admission.steps.is_none() { t.s("answer.evicted") } else { valid };
            Answer::new(t.s("answer.admission.accepted"), rest)
        }
        (WriteKind::Create, Some(n)) => {
            let sent = num(admission.sent_fields);
            let values: [(_, &dyn ToString); 3] = [("client", &e.client), ("sent", &sent), ("n", &num(n))];
            Answer::new(t.say("answer.admission.create", &values), valid)
        }
        (WriteKind::Update, Some(0)) if let names @ [_, ..] = &admission.folded_changes()[..] => {
            Answer::new(t.say("answer.admission.folded", &[("names", &t.list(names))]), valid)
        }
        (WriteKind::Update, Some(0)) => Answer::new(t.s("answer.admission.same"), valid),
        (WriteKind::Update, Some(n)) => {
            Answer::new(t.say("answer.admission.update", &[("n", &num(n))]), valid)
        }
    })
}

/// Summarizes the reads and attempts that are folded into Admission; empty if there are none.
pub fn earlier(t: T, earlier: &Earlier) -> String {
    let read = earlier.read.map(|(source, revision)| {
        let key = if source == ReadSource::Etcd { "answer.earlier.etcd" } else { "answer.earlier.cache" };
        t.say(key, &[("revision", &revision)])
    });
    let attempts =
        (earlier.conflicts > 0).then(|| t.say("answer.earlier.attempts", &[("n", &(earlier.conflicts + 1))]));
    let writes = (earlier.writes > 0).then(|| t.say("answer.earlier.writes", &[("n", &num(earlier.writes))]));
    [read, attempts, writes].into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

pub(super) fn key(t: T, e: &Explanation, key: &KeySummary) -> Answer {
    let deletes =
        matches!(e.summary(Phase::Admission), Some(Summary::Admission(a)) if a.kind == WriteKind::Delete);
    Answer::new(
        t.say(
            if deletes { "answer.key.delete" } else { "answer.key" },
            &[("key", &outcome::shorten(&key.key))],
        ),
        t.say("answer.key.rest", &[("n", &key.key.len())]),
    )
}

pub(super) fn encode(t: T, codec: &CodecSummary) -> Answer {
    let format = format_name(codec.form);
    let lead = t.say("answer.encode", &[("n", &count(codec.bytes.unwrap_or(0))), ("format", &format)]);
    if codec.unchanged {
        return Answer::new(lead, t.s("answer.encode.unchanged"));
    }
    let names =
        t.s(if codec.form == Form::Protobuf { "answer.encode.protobuf" } else { "answer.encode.names" });
    let json = codec.json_bytes.map(|n| t.say("answer.encode.json", &[("n", &count(n))]));
    Answer::new(lead, t.join(&[names, &json.unwrap_or_default()]))
}

pub(super) fn decode(t: T, codec: &CodecSummary) -> Answer {
    let format = format_name(codec.form);
    let lead = match codec.bytes {
        None => t.s("answer.evicted").into(),
        Some(_) if codec.values > 1 => t.say("answer.decode.many", &[("n", &count(codec.values))]),
        Some(n) => {
            t.say("answer.decode", &[("type", &codec.type_name), ("n", &count(n)), ("format", &format)])
        }
    };
    Answer::new(lead, t.say("answer.decode.rest", &[("revision", &codec.mod_revision.unwrap_or(0))]))
}

/// Names a provider with the sentence `key`, or with `kms` if it is a KMS provider.
fn provider(t: T, (provider, name): &(String, String), key: &str, kms: &str) -> String {
    t.say(if provider == "kms" { kms } else { key }, &[("provider", provider), ("key", name)])
}

pub(super) fn encrypt(t: T, cipher: &CipherSummary) -> Answer {
    let Some(used) = &cipher.provider else {
        return Answer::new(t.s("answer.encrypt.plain"), t.s("answer.encrypt.plain.rest"));
    };
    let sizes = cipher.plain_bytes.zip(cipher.stored_bytes).map(|(before, after)| {
        t.say("answer.encrypt.rest", &[("before", &count(before)), ("after", &count(after))])
    });
    Answer::new(provider(t, used, "answer.encrypt", "answer.encrypt.kms"), sizes.unwrap_or_default())
}

pub(super) fn decrypt(t: T, cipher: &CipherSummary, failed: bool) -> Option<Answer> {
    let read = cipher.attempts.iter().any(|attempt| attempt.result == ProviderResult::Succeeded);
    let failure = match (&cipher.provider, read) {
        (_, true) if failed => return None,
        (None, true) => return Some(Answer::new(t.s("answer.decrypt.plain"), "")),
        (Some(used), true) => {
            let lead = provider(t, used, "answer.decrypt", "answer.decrypt.kms");
            return Some(Answer::new(lead, t.s("answer.decrypt.rest")));
        }
        (Some(used), false) => provider(t, used, "say.decrypt.failed", "say.decrypt.kms.failed"),
        (None, false) => t.s("say.decrypt.unknown").into(),
    };
    Some(Answer::new(t.say("sentence", &[("text", &failure)]), ""))
}

pub(super) fn respond(
    t: T,
    e: &Explanation,
    respond: &RespondSummary,
    failure: Option<&Failure>,
) -> Option<Answer> {
    let status = outcome::status(respond.code, &respond.reason);
    let say = |key, n: usize| t.say(key, &[("status", &status), ("n", &count(n))]);
    let delivered = e
        .phases
        .iter()
        .filter_map(|report| report.failure.as_ref())
        .all(|failure| outcome::error_name(failure).is_some());
    Some(match &respond.body {
        _ if !delivered => return None,
        ResponseBody::Error(_) => {
            let rest = match &e.outcome {
                Outcome::StoredDespiteFailure { revision, .. } => {
                    t.say("answer.respond.stored", &[("revision", revision)])
                }
                Outcome::Unknown { .. } | Outcome::Overwritten(_) => t.s("answer.respond.unknown").into(),
                _ => String::new(),
            };
            let full = e.phases.iter().any(|report| matches!(report.failure, Some(Failure::NoSpace(_))));
            let lead = match respond.reason.as_str() {
                _ if full => "answer.respond.no-space",
                // etcdctl reports this itself.
                "DeadlineExceeded" => "answer.respond.deadline",
                _ => "answer.respond.error",
            };
            Answer::new(say(lead, 0), rest)
        }
        _ if let Outcome::WatchFailed(code @ 1..) = e.outcome => {
            Answer::new(t.say("answer.respond.expired", &[("status", &status), ("code", &code)]), "")
        }
        _ if failure.is_some() => Answer::new(outcome::sentence(t, e), ""),
        ResponseBody::Object { sent, metadata_only: true, .. } => Answer::new(
            t.say("answer.respond.metadata", &[("status", &status), ("format", &format_name(sent.form))]),
            t.s("answer.respond.metadata.rest"),
        ),
        ResponseBody::Object { sent, stored, .. } => Answer::new(
            t.say("answer.respond.object", &[("status", &status), ("format", &format_name(sent.form))]),
            if stored.is_some() { t.s("answer.respond.object.rest") } else { "" },
        ),
        ResponseBody::List(n) => Answer::new(say("answer.respond.list", *n), outcome::more_pages(t, e)),
        ResponseBody::Table(n) => {
            Answer::new(say("answer.respond.table", *n), t.s("answer.respond.table.rest"))
        }
        ResponseBody::Stream => Answer::new(say("answer.respond.stream", 0), ""),
        ResponseBody::Rpc(_) | ResponseBody::Other => Answer::new(say("answer.respond", 0), ""),
    })
}

pub(super) fn notify(t: T, notify: &NotifySummary) -> Answer {
    let direct = t.say("answer.notify.direct", &[("n", &notify.direct)]);
    match (notify.clients().as_slice(), notify.caches, notify.direct) {
        ([], 0, 0) => Answer::new(
            t.say("answer.notify.sent", &[("revision", &notify.revision)]),
            if notify.unreadable { t.s("answer.notify.unreadable") } else { "" },
        ),
        ([], _, 0) => Answer::new(t.s("answer.notify.cache"), t.s("answer.notify.cache.rest")),
        ([], ..) => Answer::new(direct, ""),
        (clients, caches, _) => Answer::new(
            t.say("answer.notify.clients", &[("names", &t.list(clients))]),
            t.s(if caches == 0 { "answer.notify.uncached" } else { "answer.notify.rest" }),
        ),
    }
}

pub(super) fn route(t: T, route: &RouteSummary) -> Answer {
    let lead =
        if route.reason.source() == ReadSource::Etcd { "answer.route.etcd" } else { "answer.route.cache" };
    let (rest, revision) = match route.reason {
        RouteReason::AnyVersion => ("answer.route.any", 0),
        RouteReason::NotOlderThan(revision) => ("answer.route.not-older", revision),
        RouteReason::ConsistentList => ("answer.route.list", 0),
        RouteReason::Snapshot(revision) => ("answer.route.snapshot", revision),
        RouteReason::Watch => ("answer.route.watch", 0),
        RouteReason::ConsistentGet => ("answer.route.get", 0),
        RouteReason::NoCache => ("answer.route.no-cache", 0),
        RouteReason::CacheNotReady => ("answer.route.not-ready", 0),
        RouteReason::CacheTimeout => ("answer.route.timeout", 0),
        RouteReason::NoSnapshot(revision) => ("answer.route.no-snapshot", revision),
        RouteReason::CachedObject | RouteReason::CurrentObject | RouteReason::ConfirmCached => {
            return Answer::new(t.s(lead), "");
        }
    };
    Answer::new(t.s(lead), t.say(rest, &[("revision", &revision)]))
}

pub(super) fn cache(t: T, e: &Explanation, cache: &CacheSummary, failed: bool) -> Option<Answer> {
    let say = |key, revision: u64| t.say(key, &[("n", &count(cache.returned)), ("revision", &revision)]);
    Some(match (cache.read, cache.wait) {
        _ if failed
            && matches!(e.outcome, Outcome::WatchFailed(_))
            && cache.wait.is_none_or(|(at, to)| at >= to) =>
        {
            return None;
        }
        (Some((CachePart::RingBuffer, _)), _) if cache.returned == 0 => {
            Answer::new(say("answer.cache.no-events", 0), "")
        }
        (Some((CachePart::RingBuffer, revision)), _) => Answer::new(say("answer.cache.events", revision), ""),
        (Some((_, revision)), _) => Answer::new(
            say("answer.cache", revision),
            t.join(&[
                match cache.returned {
                    0 => "",
                    1 => t.s("answer.cache.rest"),
                    _ => t.s("answer.cache.rest.many"),
                },
                outcome::more_pages(t, e),
            ]),
        ),
        (None, Some((revision, required))) if revision < required => {
            Answer::new(t.say("answer.cache.behind", &[("revision", &revision), ("required", &required)]), "")
        }
        (None, _) => return None,
    })
}
