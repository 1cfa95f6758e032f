//! The answers of the API server's phases.

use protocol::explanation::{
    Action, AdmissionSummary, CacheSummary, CipherSummary, CodecSummary, Earlier, Explanation, Failure,
    KeySummary, NoWrite, NotifySummary, Outcome, RequestSummary, RespondSummary, ResponseBody, RouteSummary,
    Subject, Summary, Verdict, WriteKind,
};
use protocol::query::Form;
use trace::{CachePart, Phase, ProviderResult, ReadSource, RouteReason};

use super::{Answer, format_name};
use crate::{Msg, T, msg, num, outcome, say, vars};

fn count(n: usize) -> String {
    num(n as u64)
}

pub(super) fn request(t: T, e: &Explanation, request: &RequestSummary) -> Answer {
    // The subject has the generated name, which the client could not know.
    if let (Subject::Object(_, object), Some(prefix)) = (&e.subject, &request.generate_name) {
        return Answer::new(
            say!(t, msg::ANSWER_REQUEST_GENERATE, method = request.method, kind = object.kind),
            say!(t, msg::ANSWER_REQUEST_GENERATE_REST, prefix = outcome::shorten(prefix)),
        );
    }
    let creates =
        matches!(e.summary(Phase::Admission), Some(Summary::Admission(a)) if a.kind == WriteKind::Create);
    let say = |key: Msg<vars::MethodObject>| {
        say!(t, key, method = request.method, object = outcome::subject(&e.subject))
    };
    let lead = match &e.subject {
        Subject::Object(Action::Update, _) if creates => say(msg::ANSWER_REQUEST_APPLY),
        Subject::Object(Action::Create, _) => say(msg::ANSWER_REQUEST_CREATE),
        Subject::Object(Action::Update, _) => say(msg::ANSWER_REQUEST_UPDATE),
        Subject::Object(Action::Delete | Action::DeleteCollection, _) => say(msg::ANSWER_REQUEST_DELETE),
        Subject::Object(Action::Bind, _) => say(msg::ANSWER_REQUEST_BIND),
        Subject::Object(Action::Evict, _) => say(msg::ANSWER_REQUEST_EVICT),
        Subject::Object(Action::Get | Action::List, _) => say(msg::ANSWER_REQUEST_READ),
        Subject::Object(Action::Watch, _) => say(msg::ANSWER_REQUEST_WATCH),
        Subject::Object(Action::Invoke, _) | Subject::Etcd { .. } | Subject::Url(_) => {
            say!(t, msg::ANSWER_REQUEST_OTHER, method = request.method, path = request.path)
        }
    };
    let rest = match request.found_first {
        Some(true) => t.s(msg::ANSWER_REQUEST_PRESENT),
        Some(false) => t.s(msg::ANSWER_REQUEST_ABSENT),
        None => "",
    };
    Answer::new(lead, rest)
}

pub(super) fn admission(t: T, e: &Explanation, admission: &AdmissionSummary, failed: bool) -> Option<Answer> {
    let rejected = |lead| Some(Answer::new(lead, outcome::not_stored(t, e)));
    let valid = match &admission.verdict {
        Verdict::Invalid { count, .. } => {
            return rejected(say!(t, msg::ANSWER_ADMISSION_INVALID, n = count));
        }
        Verdict::Denied(plugin) => return rejected(say!(t, msg::ANSWER_ADMISSION_DENIED, plugin)),
        Verdict::Conflict { .. } => {
            return Some(Answer::new(
                t.s(msg::ANSWER_ADMISSION_CONFLICT),
                t.s(msg::ANSWER_ADMISSION_CONFLICT_REST),
            ));
        }
        Verdict::FieldConflict => {
            return Some(Answer::new(
                t.s(msg::ANSWER_ADMISSION_OWNED),
                t.s(msg::ANSWER_ADMISSION_OWNED_REST),
            ));
        }
        Verdict::ReadFailed => return rejected(t.s(msg::ANSWER_ADMISSION_UNREAD).into()),
        Verdict::Rejected if failed => return None,
        Verdict::Rejected => return rejected(t.s(msg::ANSWER_ADMISSION_REJECTED).into()),
        Verdict::Valid => t.s(msg::ANSWER_ADMISSION_VALID),
        Verdict::Unvalidated => "",
    };
    let action = if let Subject::Object(action, _) = e.subject { Some(action) } else { None };
    Some(match (&admission.kind, admission.changed_fields()) {
        (WriteKind::Delete, _) if action == Some(Action::Update) => {
            Answer::new(t.s(msg::ANSWER_ADMISSION_LAST), t.s(msg::ANSWER_ADMISSION_LAST_REST))
        }
        (WriteKind::Update, n) if action == Some(Action::Bind) => {
            let count = n.map(|n| say!(t, msg::ANSWER_ADMISSION_UPDATE, n = num(n)));
            Answer::new(t.s(msg::ANSWER_ADMISSION_BIND), count.unwrap_or_default())
        }
        (WriteKind::Delete, _) => {
            Answer::new(t.s(msg::ANSWER_ADMISSION_DELETE), t.s(msg::ANSWER_ADMISSION_DELETE_REST))
        }
        (WriteKind::Nothing, _) if e.outcome == Outcome::NotWritten(NoWrite::DryRun) => {
            Answer::new(t.s(msg::ANSWER_ADMISSION_ACCEPTED), t.s(msg::OUTCOME_DRY_RUN))
        }
        (WriteKind::Nothing, _) => Answer::new(t.s(msg::ANSWER_ADMISSION_NOTHING), ""),
        (WriteKind::MarkForDeletion { finalizers, .. }, _) if !finalizers.is_empty() => Answer::new(
            say!(
                t,
                if finalizers.len() == 1 {
                    msg::ANSWER_ADMISSION_FINALIZER
                } else {
                    msg::ANSWER_ADMISSION_FINALIZERS
                },
                names = t.list(finalizers)
            ),
            t.s(msg::ANSWER_ADMISSION_FINALIZER_REST),
        ),
        (WriteKind::MarkForDeletion { grace_seconds: 0, .. }, _) => {
            Answer::new(t.s(msg::ANSWER_ADMISSION_MARKED), "")
        }
        (WriteKind::MarkForDeletion { grace_seconds, .. }, _) => Answer::new(
            say!(t, msg::ANSWER_ADMISSION_GRACE, n = grace_seconds),
            t.s(msg::ANSWER_ADMISSION_GRACE_REST),
        ),
        (_, None) => {
            let rest = if admission.steps.is_none() { t.s(msg::ANSWER_EVICTED) } else { valid };
            Answer::new(t.s(msg::ANSWER_ADMISSION_ACCEPTED), rest)
        }
        (WriteKind::Create, Some(n)) => {
            let sent = num(admission.sent_fields);
            Answer::new(say!(t, msg::ANSWER_ADMISSION_CREATE, client = e.client, n = num(n), sent), valid)
        }
        (WriteKind::Update, Some(0)) if let names @ [_, ..] = &admission.folded_changes()[..] => {
            Answer::new(say!(t, msg::ANSWER_ADMISSION_FOLDED, names = t.list(names)), valid)
        }
        (WriteKind::Update, Some(0)) => Answer::new(t.s(msg::ANSWER_ADMISSION_SAME), valid),
        (WriteKind::Update, Some(n)) => Answer::new(say!(t, msg::ANSWER_ADMISSION_UPDATE, n = num(n)), valid),
    })
}

/// Summarizes the reads and attempts that are folded into Admission; empty if there are none.
pub fn earlier(t: T, earlier: &Earlier) -> String {
    let read = earlier.read.map(|(source, revision)| {
        let key =
            if source == ReadSource::Etcd { msg::ANSWER_EARLIER_ETCD } else { msg::ANSWER_EARLIER_CACHE };
        say!(t, key, revision)
    });
    let attempts =
        (earlier.conflicts > 0).then(|| say!(t, msg::ANSWER_EARLIER_ATTEMPTS, n = earlier.conflicts + 1));
    let writes = (earlier.writes > 0).then(|| say!(t, msg::ANSWER_EARLIER_WRITES, n = num(earlier.writes)));
    [read, attempts, writes].into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

pub(super) fn key(t: T, e: &Explanation, key: &KeySummary) -> Answer {
    let deletes =
        matches!(e.summary(Phase::Admission), Some(Summary::Admission(a)) if a.kind == WriteKind::Delete);
    Answer::new(
        say!(
            t,
            if deletes { msg::ANSWER_KEY_DELETE } else { msg::ANSWER_KEY },
            key = outcome::shorten(&key.key)
        ),
        say!(t, msg::ANSWER_KEY_REST, n = key.key.len()),
    )
}

pub(super) fn encode(t: T, codec: &CodecSummary) -> Answer {
    let format = format_name(codec.form);
    let lead = say!(t, msg::ANSWER_ENCODE, n = count(codec.bytes.unwrap_or(0)), format);
    if codec.unchanged {
        return Answer::new(lead, t.s(msg::ANSWER_ENCODE_UNCHANGED));
    }
    let names = t.s(if codec.form == Form::Protobuf {
        msg::ANSWER_ENCODE_PROTOBUF
    } else {
        msg::ANSWER_ENCODE_NAMES
    });
    let json = codec.json_bytes.map(|n| say!(t, msg::ANSWER_ENCODE_JSON, n = count(n)));
    Answer::new(lead, t.join(&[names, &json.unwrap_or_default()]))
}

pub(super) fn decode(t: T, codec: &CodecSummary) -> Answer {
    let format = format_name(codec.form);
    let lead = match codec.bytes {
        None => t.s(msg::ANSWER_EVICTED).into(),
        Some(_) if codec.values > 1 => say!(t, msg::ANSWER_DECODE_MANY, n = count(codec.values)),
        Some(n) => {
            say!(t, msg::ANSWER_DECODE, kind = codec.type_name, n = count(n), format)
        }
    };
    Answer::new(lead, say!(t, msg::ANSWER_DECODE_REST, revision = codec.mod_revision.unwrap_or(0)))
}

/// Names a provider with the sentence `key`, or with `kms` if it is a KMS provider.
fn provider(
    t: T,
    (provider, name): &(String, String),
    key: Msg<vars::KeyProvider>,
    kms: Msg<vars::Key>,
) -> String {
    if provider == "kms" { say!(t, kms, key = name) } else { say!(t, key, provider, key = name) }
}

pub(super) fn encrypt(t: T, cipher: &CipherSummary) -> Answer {
    let Some(used) = &cipher.provider else {
        return Answer::new(t.s(msg::ANSWER_ENCRYPT_PLAIN), t.s(msg::ANSWER_ENCRYPT_PLAIN_REST));
    };
    let sizes = cipher.plain_bytes.zip(cipher.stored_bytes).map(|(before, after)| {
        say!(t, msg::ANSWER_ENCRYPT_REST, before = count(before), after = count(after))
    });
    Answer::new(provider(t, used, msg::ANSWER_ENCRYPT, msg::ANSWER_ENCRYPT_KMS), sizes.unwrap_or_default())
}

pub(super) fn decrypt(t: T, cipher: &CipherSummary, failed: bool) -> Option<Answer> {
    let read = cipher.attempts.iter().any(|attempt| attempt.result == ProviderResult::Succeeded);
    let failure = match (&cipher.provider, read) {
        (_, true) if failed => return None,
        (None, true) => return Some(Answer::new(t.s(msg::ANSWER_DECRYPT_PLAIN), "")),
        (Some(used), true) => {
            let lead = provider(t, used, msg::ANSWER_DECRYPT, msg::ANSWER_DECRYPT_KMS);
            return Some(Answer::new(lead, t.s(msg::ANSWER_DECRYPT_REST)));
        }
        (Some((provider, _)), false) if provider == "kms" => t.s(msg::SAY_DECRYPT_KMS_FAILED),
        (Some(_), false) => t.s(msg::SAY_DECRYPT_FAILED),
        (None, false) => t.s(msg::SAY_DECRYPT_UNKNOWN),
    };
    Some(Answer::new(say!(t, msg::SENTENCE, text = failure), ""))
}

pub(super) fn respond(
    t: T,
    e: &Explanation,
    respond: &RespondSummary,
    failure: Option<&Failure>,
) -> Option<Answer> {
    let status = outcome::status(respond.code, &respond.reason);
    let say = |key: Msg<vars::NStatus>, n: usize| say!(t, key, status, n = count(n));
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
                    say!(t, msg::ANSWER_RESPOND_STORED, revision)
                }
                Outcome::Unknown { .. } | Outcome::Overwritten(_) | Outcome::Superseded(_) => {
                    t.s(msg::ANSWER_RESPOND_UNKNOWN).into()
                }
                _ => String::new(),
            };
            let full = e.phases.iter().any(|report| matches!(report.failure, Some(Failure::NoSpace(_))));
            let lead = match respond.reason.as_str() {
                _ if full => msg::ANSWER_RESPOND_NO_SPACE,
                // etcdctl reports this itself.
                "DeadlineExceeded" => msg::ANSWER_RESPOND_DEADLINE,
                _ => msg::ANSWER_RESPOND_ERROR,
            };
            Answer::new(say!(t, lead, status), rest)
        }
        _ if let Outcome::WatchFailed(code @ 1..) = e.outcome => {
            Answer::new(say!(t, msg::ANSWER_RESPOND_EXPIRED, status, code), "")
        }
        _ if failure.is_some() => Answer::new(outcome::sentence(t, e), ""),
        ResponseBody::Object { sent, metadata_only: true, .. } => Answer::new(
            say!(t, msg::ANSWER_RESPOND_METADATA, status, format = format_name(sent.form)),
            t.s(msg::ANSWER_RESPOND_METADATA_REST),
        ),
        ResponseBody::Object { sent, stored, .. } => Answer::new(
            say!(t, msg::ANSWER_RESPOND_OBJECT, status, format = format_name(sent.form)),
            if stored.is_some() { t.s(msg::ANSWER_RESPOND_OBJECT_REST) } else { "" },
        ),
        ResponseBody::List(n) => Answer::new(say(msg::ANSWER_RESPOND_LIST, *n), outcome::more_pages(t, e)),
        ResponseBody::Table(n) => {
            Answer::new(say(msg::ANSWER_RESPOND_TABLE, *n), t.s(msg::ANSWER_RESPOND_TABLE_REST))
        }
        ResponseBody::Stream => Answer::new(say!(t, msg::ANSWER_RESPOND_STREAM, status), ""),
        ResponseBody::Rpc(_) | ResponseBody::Other => Answer::new(say!(t, msg::ANSWER_RESPOND, status), ""),
    })
}

pub(super) fn notify(t: T, notify: &NotifySummary) -> Answer {
    let direct = say!(t, msg::ANSWER_NOTIFY_DIRECT, n = notify.direct);
    match (notify.clients().as_slice(), notify.caches, notify.direct) {
        ([], 0, 0) => Answer::new(
            say!(t, msg::ANSWER_NOTIFY_SENT, revision = notify.revision),
            if notify.unreadable { t.s(msg::ANSWER_NOTIFY_UNREADABLE) } else { "" },
        ),
        ([], _, 0) => Answer::new(t.s(msg::ANSWER_NOTIFY_CACHE), t.s(msg::ANSWER_NOTIFY_CACHE_REST)),
        ([], ..) => Answer::new(direct, ""),
        (clients, caches, _) => Answer::new(
            say!(t, msg::ANSWER_NOTIFY_CLIENTS, names = t.list(clients)),
            t.s(if caches == 0 { msg::ANSWER_NOTIFY_UNCACHED } else { msg::ANSWER_NOTIFY_REST }),
        ),
    }
}

pub(super) fn route(t: T, route: &RouteSummary) -> Answer {
    let lead = if route.reason.source() == ReadSource::Etcd {
        msg::ANSWER_ROUTE_ETCD
    } else {
        msg::ANSWER_ROUTE_CACHE
    };
    let rest = match route.reason {
        RouteReason::AnyVersion => t.s(msg::ANSWER_ROUTE_ANY).into(),
        RouteReason::NotOlderThan(revision) => say!(t, msg::ANSWER_ROUTE_NOT_OLDER, revision),
        RouteReason::ConsistentList => t.s(msg::ANSWER_ROUTE_LIST).into(),
        RouteReason::Snapshot(revision) => say!(t, msg::ANSWER_ROUTE_SNAPSHOT, revision),
        RouteReason::Watch => t.s(msg::ANSWER_ROUTE_WATCH).into(),
        RouteReason::ConsistentGet => t.s(msg::ANSWER_ROUTE_GET).into(),
        RouteReason::NoCache => t.s(msg::ANSWER_ROUTE_NO_CACHE).into(),
        RouteReason::CacheNotReady => t.s(msg::ANSWER_ROUTE_NOT_READY).into(),
        RouteReason::CacheTimeout => t.s(msg::ANSWER_ROUTE_TIMEOUT).into(),
        RouteReason::NoSnapshot(revision) => say!(t, msg::ANSWER_ROUTE_NO_SNAPSHOT, revision),
        RouteReason::CachedObject | RouteReason::CurrentObject | RouteReason::ConfirmCached => String::new(),
    };
    Answer::new(t.s(lead), rest)
}

pub(super) fn cache(t: T, e: &Explanation, cache: &CacheSummary, failed: bool) -> Option<Answer> {
    let say = |key: Msg<vars::NRevision>, revision: u64| say!(t, key, n = count(cache.returned), revision);
    Some(match (cache.read, cache.wait) {
        _ if failed
            && matches!(e.outcome, Outcome::WatchFailed(_))
            && cache.wait.is_none_or(|(at, to)| at >= to) =>
        {
            return None;
        }
        (Some((CachePart::RingBuffer, _)), _) if cache.returned == 0 => {
            Answer::new(say!(t, msg::ANSWER_CACHE_NO_EVENTS, n = 0), "")
        }
        (Some((CachePart::RingBuffer, revision)), _) => {
            Answer::new(say(msg::ANSWER_CACHE_EVENTS, revision), "")
        }
        (Some((_, revision)), _) => Answer::new(
            say(msg::ANSWER_CACHE, revision),
            t.join(&[
                match cache.returned {
                    0 => "",
                    1 => t.s(msg::ANSWER_CACHE_REST),
                    _ => t.s(msg::ANSWER_CACHE_REST_MANY),
                },
                outcome::more_pages(t, e),
            ]),
        ),
        (None, Some((revision, required))) if revision < required => {
            Answer::new(say!(t, msg::ANSWER_CACHE_BEHIND, revision, required), "")
        }
        (None, _) => return None,
    })
}
