//! The conclusions of the API server's phases.

use protocol::explanation::{
    AdmissionSummary, ApiAction, CacheSummary, CipherSummary, CodecSummary, Explanation, Failure, KeySummary,
    NoWrite, NotifySummary, Outcome, RequestSummary, RespondSummary, ResponseBody, RouteSummary, Subject,
    Summary, Verdict, WriteKind,
};
use protocol::query::Form;
use trace::{CachePart, Phase, ProviderResult, ReadSource, RouteReason};

use super::{Conclusion, format_name};
use crate::excerpt::shorten;
use crate::{Msg, T, msg, num, outcome, say, vars};

fn count(n: usize) -> String {
    num(n as u64)
}

pub(super) fn request(t: T, e: &Explanation, request: &RequestSummary) -> Conclusion {
    // The subject has the generated name, which the client could not know.
    if let (Subject::Object(_, object), Some(prefix)) = (&e.subject, &request.generate_name) {
        return Conclusion::new(
            say!(t, msg::CONCLUSION_REQUEST_GENERATE, method = request.method, kind = object.kind),
            say!(t, msg::CONCLUSION_REQUEST_GENERATE_REST, prefix = shorten(prefix)),
        );
    }
    let creates =
        matches!(e.summary(Phase::Admission), Some(Summary::Admission(a)) if a.kind == WriteKind::Create);
    let say = |key: Msg<vars::MethodObject>| {
        say!(t, key, method = request.method, object = outcome::subject(&e.subject))
    };
    let lead = match &e.subject {
        Subject::Object(ApiAction::Update, _) if creates => say(msg::CONCLUSION_REQUEST_APPLY),
        Subject::Object(ApiAction::Create, _) => say(msg::CONCLUSION_REQUEST_CREATE),
        Subject::Object(ApiAction::Update, _) => say(msg::CONCLUSION_REQUEST_UPDATE),
        Subject::Object(ApiAction::Delete | ApiAction::DeleteCollection, _) => {
            say(msg::CONCLUSION_REQUEST_DELETE)
        }
        Subject::Object(ApiAction::Bind, _) => say(msg::CONCLUSION_REQUEST_BIND),
        Subject::Object(ApiAction::Evict, _) => say(msg::CONCLUSION_REQUEST_EVICT),
        Subject::Object(ApiAction::Get | ApiAction::List, _) => say(msg::CONCLUSION_REQUEST_READ),
        Subject::Object(ApiAction::Watch, _) => say(msg::CONCLUSION_REQUEST_WATCH),
        Subject::Object(ApiAction::Invoke, _) | Subject::Etcd { .. } | Subject::Url(_) => {
            say!(t, msg::CONCLUSION_REQUEST_OTHER, method = request.method, path = request.path)
        }
    };
    Conclusion::new(lead, "")
}

pub(super) fn admission(
    t: T,
    e: &Explanation,
    admission: &AdmissionSummary,
    failed: bool,
) -> Option<Conclusion> {
    let rejected = |lead| Some(Conclusion::new(lead, outcome::not_stored(t, e)));
    let valid = match &admission.verdict {
        Verdict::Invalid { count, .. } => {
            return rejected(say!(t, msg::CONCLUSION_ADMISSION_INVALID, n = count));
        }
        Verdict::Denied(plugin) => return rejected(say!(t, msg::CONCLUSION_ADMISSION_DENIED, plugin)),
        Verdict::PatchRefused(_) => return rejected(t.s(msg::CONCLUSION_ADMISSION_PATCH).into()),
        Verdict::MutatedOnly => {
            let (lead, rest) = (msg::CONCLUSION_ADMISSION_MUTATED, msg::CONCLUSION_ADMISSION_MUTATED_REST);
            return Some(Conclusion::new(t.s(lead), t.s(rest)));
        }
        Verdict::FieldConflict => {
            return Some(Conclusion::new(
                t.s(msg::CONCLUSION_ADMISSION_OWNED),
                t.s(msg::CONCLUSION_ADMISSION_OWNED_REST),
            ));
        }
        Verdict::ReadFailed => return rejected(t.s(msg::CONCLUSION_ADMISSION_UNREAD).into()),
        Verdict::Rejected if failed => return None,
        Verdict::Rejected => return rejected(t.s(msg::CONCLUSION_ADMISSION_REJECTED).into()),
        Verdict::Valid => t.s(msg::CONCLUSION_ADMISSION_VALID),
        Verdict::Unvalidated => "",
    };
    let action = if let Subject::Object(action, _) = e.subject { Some(action) } else { None };
    Some(match (&admission.kind, admission.changed_fields()) {
        (WriteKind::Delete, _) if action == Some(ApiAction::Update) => {
            Conclusion::new(t.s(msg::CONCLUSION_ADMISSION_LAST), t.s(msg::CONCLUSION_ADMISSION_LAST_REST))
        }
        (WriteKind::Update, n) if action == Some(ApiAction::Bind) => {
            let count = n.map(|n| say!(t, msg::CONCLUSION_ADMISSION_UPDATE, n = num(n)));
            Conclusion::new(t.s(msg::CONCLUSION_ADMISSION_BIND), count.unwrap_or_default())
        }
        (WriteKind::Delete, _) => {
            Conclusion::new(t.s(msg::CONCLUSION_ADMISSION_DELETE), t.s(msg::CONCLUSION_ADMISSION_DELETE_REST))
        }
        (WriteKind::Nothing, _) if e.outcome == Outcome::NotWritten(NoWrite::DryRun) => {
            Conclusion::new(t.s(msg::CONCLUSION_ADMISSION_ACCEPTED), t.s(msg::OUTCOME_DRY_RUN))
        }
        (WriteKind::Nothing, _) => Conclusion::new(t.s(msg::CONCLUSION_ADMISSION_NOTHING), ""),
        (WriteKind::MarkForDeletion { finalizers, .. }, _) if !finalizers.is_empty() => Conclusion::new(
            say!(
                t,
                if finalizers.len() == 1 {
                    msg::CONCLUSION_ADMISSION_FINALIZER
                } else {
                    msg::CONCLUSION_ADMISSION_FINALIZERS
                },
                names = t.list(finalizers)
            ),
            t.s(msg::CONCLUSION_ADMISSION_FINALIZER_REST),
        ),
        (WriteKind::MarkForDeletion { grace_seconds: 0, .. }, _) => {
            Conclusion::new(t.s(msg::CONCLUSION_ADMISSION_MARKED), "")
        }
        (WriteKind::MarkForDeletion { grace_seconds, .. }, _) => Conclusion::new(
            say!(t, msg::CONCLUSION_ADMISSION_GRACE, n = grace_seconds),
            t.s(msg::CONCLUSION_ADMISSION_GRACE_REST),
        ),
        (_, None) => {
            let rest = if admission.steps.is_none() { t.s(msg::CONCLUSION_EVICTED) } else { valid };
            Conclusion::new(t.s(msg::CONCLUSION_ADMISSION_ACCEPTED), rest)
        }
        (WriteKind::Create, Some(n)) => {
            let sent = num(admission.sent_fields);
            Conclusion::new(
                say!(t, msg::CONCLUSION_ADMISSION_CREATE, client = e.client, n = num(n), sent),
                valid,
            )
        }
        (WriteKind::Update, Some(0)) if let names @ [_, ..] = &admission.folded_changes()[..] => {
            Conclusion::new(say!(t, msg::CONCLUSION_ADMISSION_FOLDED, names = t.list(names)), valid)
        }
        (WriteKind::Update, Some(0)) => Conclusion::new(t.s(msg::CONCLUSION_ADMISSION_SAME), valid),
        (WriteKind::Update, Some(n)) if admission.ownership.is_some() => Conclusion::new(
            say!(t, msg::CONCLUSION_ADMISSION_UPDATE, n = num(n)),
            t.s(msg::CONCLUSION_ADMISSION_OWNERS),
        ),
        (WriteKind::Update, Some(n)) => {
            Conclusion::new(say!(t, msg::CONCLUSION_ADMISSION_UPDATE, n = num(n)), valid)
        }
    })
}

pub(super) fn key(t: T, key: &KeySummary) -> Conclusion {
    Conclusion::new(
        say!(t, msg::CONCLUSION_KEY, key = shorten(&key.key)),
        say!(t, msg::CONCLUSION_KEY_REST, n = key.key.len()),
    )
}

pub(super) fn encode(t: T, codec: &CodecSummary) -> Conclusion {
    let format = format_name(codec.form);
    let lead = say!(t, msg::CONCLUSION_ENCODE, n = count(codec.bytes.unwrap_or(0)), format);
    if codec.unchanged {
        return Conclusion::new(lead, t.s(msg::CONCLUSION_ENCODE_UNCHANGED));
    }
    let names = t.s(if codec.form == Form::Protobuf {
        msg::CONCLUSION_ENCODE_PROTOBUF
    } else {
        msg::CONCLUSION_ENCODE_NAMES
    });
    let json = codec.json_bytes.map(|n| say!(t, msg::CONCLUSION_ENCODE_JSON, n = count(n)));
    Conclusion::new(lead, t.join(&[names, &json.unwrap_or_default()]))
}

pub(super) fn decode(t: T, e: &Explanation, codec: &CodecSummary) -> Conclusion {
    // A page can end before the last value that was decoded for it.
    if let Outcome::Read { count: Some(kept), .. } = e.outcome
        && kept < codec.values
        && outcome::more_pages(t, e).is_empty()
    {
        let lead = say!(t, msg::CONCLUSION_DECODE_FILTERED, all = count(codec.values), n = count(kept));
        return Conclusion::new(lead, t.s(msg::CONCLUSION_DECODE_FILTERED_REST));
    }
    let format = format_name(codec.form);
    let lead = match codec.bytes {
        None => t.s(msg::CONCLUSION_EVICTED).into(),
        Some(_) if codec.values > 1 => say!(t, msg::CONCLUSION_DECODE_MANY, n = count(codec.values)),
        Some(n) => {
            // A value without a type is decoded as the kind of its resource.
            let kind = match (&e.subject, codec.type_name.trim()) {
                (Subject::Object(_, object), "") => &object.kind,
                (_, kind) => kind,
            };
            say!(t, msg::CONCLUSION_DECODE, kind, n = count(n), format)
        }
    };
    Conclusion::new(lead, say!(t, msg::CONCLUSION_DECODE_REST, revision = codec.mod_revision.unwrap_or(0)))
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

pub(super) fn encrypt(t: T, cipher: &CipherSummary) -> Conclusion {
    let Some(used) = &cipher.provider else {
        return Conclusion::new(t.s(msg::CONCLUSION_ENCRYPT_PLAIN), t.s(msg::CONCLUSION_ENCRYPT_PLAIN_REST));
    };
    let sizes = cipher.plain_bytes.zip(cipher.stored_bytes).map(|(before, after)| {
        say!(t, msg::CONCLUSION_ENCRYPT_REST, before = count(before), after = count(after))
    });
    Conclusion::new(
        provider(t, used, msg::CONCLUSION_ENCRYPT, msg::CONCLUSION_ENCRYPT_KMS),
        sizes.unwrap_or_default(),
    )
}

pub(super) fn decrypt(t: T, cipher: &CipherSummary, failed: bool) -> Option<Conclusion> {
    let read = cipher.attempts.iter().any(|attempt| attempt.result == ProviderResult::Succeeded);
    let failure = match (&cipher.provider, read) {
        (_, true) if failed => return None,
        (None, true) => return Some(Conclusion::new(t.s(msg::CONCLUSION_DECRYPT_PLAIN), "")),
        (Some(used), true) => {
            let lead = provider(t, used, msg::CONCLUSION_DECRYPT, msg::CONCLUSION_DECRYPT_KMS);
            return Some(Conclusion::new(lead, t.s(msg::CONCLUSION_DECRYPT_REST)));
        }
        (Some((provider, _)), false) if provider == "kms" => t.s(msg::SAY_DECRYPT_KMS_FAILED),
        (Some(_), false) => t.s(msg::SAY_DECRYPT_FAILED),
        (None, false) => t.s(msg::SAY_DECRYPT_UNKNOWN),
    };
    Some(Conclusion::new(say!(t, msg::SENTENCE, text = failure), ""))
}

pub(super) fn respond(
    t: T,
    e: &Explanation,
    respond: &RespondSummary,
    failure: Option<&Failure>,
) -> Option<Conclusion> {
    let status = outcome::status(respond.code, &respond.reason);
    let say = |key: Msg<vars::NStatus>, n: usize| say!(t, key, status, n = count(n));
    let delivered = e
        .phases
        .iter()
        .filter_map(|report| report.failure.as_ref())
        .all(|failure| outcome::error_name(failure).is_some());
    Some(match &respond.body {
        _ if !delivered => return None,
        ResponseBody::Error(_) if e.is_expected() => {
            Conclusion::new(say!(t, msg::SENTENCE, text = status), t.s(msg::CONCLUSION_RESPOND_EXPECTED))
        }
        ResponseBody::Error(_) => {
            let rest = match &e.outcome {
                Outcome::StoredDespiteFailure { revision, .. } => {
                    say!(t, msg::CONCLUSION_RESPOND_STORED, revision)
                }
                Outcome::Unknown { .. } | Outcome::Overwritten(_) | Outcome::Superseded(_) => {
                    t.s(msg::CONCLUSION_RESPOND_UNKNOWN).into()
                }
                _ => String::new(),
            };
            let full = e.phases.iter().any(|report| matches!(report.failure, Some(Failure::NoSpace(_))));
            let lead = match respond.reason.as_str() {
                _ if full => msg::CONCLUSION_RESPOND_NO_SPACE,
                // etcdctl reports this itself.
                "DeadlineExceeded" => msg::CONCLUSION_RESPOND_DEADLINE,
                _ => msg::CONCLUSION_RESPOND_ERROR,
            };
            Conclusion::new(say!(t, lead, status), rest)
        }
        _ if let Outcome::WatchFailed(code @ 1..) = e.outcome => {
            Conclusion::new(say!(t, msg::CONCLUSION_RESPOND_EXPIRED, status, code), "")
        }
        _ if failure.is_some() => Conclusion::new(outcome::sentence(t, e), ""),
        ResponseBody::Object { sent, metadata_only: true, .. } => Conclusion::new(
            say!(t, msg::CONCLUSION_RESPOND_METADATA, status, format = format_name(sent.form)),
            t.s(msg::CONCLUSION_RESPOND_METADATA_REST),
        ),
        ResponseBody::Object { sent, stored, .. } => Conclusion::new(
            say!(t, msg::CONCLUSION_RESPOND_OBJECT, status, format = format_name(sent.form)),
            if stored.is_some() { t.s(msg::CONCLUSION_RESPOND_OBJECT_REST) } else { "" },
        ),
        ResponseBody::List(n) => {
            Conclusion::new(say(msg::CONCLUSION_RESPOND_LIST, *n), outcome::more_pages(t, e))
        }
        ResponseBody::Table(n) => {
            Conclusion::new(say(msg::CONCLUSION_RESPOND_TABLE, *n), t.s(msg::CONCLUSION_RESPOND_TABLE_REST))
        }
        ResponseBody::Stream => Conclusion::new(say!(t, msg::CONCLUSION_RESPOND_STREAM, status), ""),
        ResponseBody::OtherKind(kind) => {
            Conclusion::new(say!(t, msg::CONCLUSION_RESPOND_KIND, status, kind), "")
        }
        ResponseBody::Rpc(_) | ResponseBody::Other => {
            Conclusion::new(say!(t, msg::CONCLUSION_RESPOND, status), "")
        }
    })
}

pub(super) fn notify(t: T, notify: &NotifySummary) -> Conclusion {
    let direct = say!(t, msg::CONCLUSION_NOTIFY_DIRECT, n = notify.direct);
    match (notify.clients().as_slice(), notify.caches, notify.direct) {
        ([], 0, 0) => Conclusion::new(
            say!(t, msg::CONCLUSION_NOTIFY_SENT, revision = notify.revision),
            match notify.unreadable_revision {
                Some(revision) => say!(t, msg::CONCLUSION_NOTIFY_UNDECODABLE, revision),
                None if notify.unreadable => t.s(msg::CONCLUSION_NOTIFY_UNREADABLE).into(),
                None => String::new(),
            },
        ),
        ([], _, 0) => {
            Conclusion::new(t.s(msg::CONCLUSION_NOTIFY_CACHE), t.s(msg::CONCLUSION_NOTIFY_CACHE_REST))
        }
        ([], ..) => Conclusion::new(direct, ""),
        (clients, caches, _) => Conclusion::new(
            say!(t, msg::CONCLUSION_NOTIFY_CLIENTS, names = t.list(clients)),
            t.s(if caches == 0 { msg::CONCLUSION_NOTIFY_UNCACHED } else { msg::CONCLUSION_NOTIFY_REST }),
        ),
    }
}

pub(super) fn route(t: T, route: &RouteSummary) -> Conclusion {
    let lead = if route.reason.source() == ReadSource::Etcd {
        msg::CONCLUSION_ROUTE_ETCD
    } else {
        msg::CONCLUSION_ROUTE_CACHE
    };
    let rest = match route.reason {
        RouteReason::AnyVersion => t.s(msg::CONCLUSION_ROUTE_ANY).into(),
        RouteReason::NotOlderThan(revision) => say!(t, msg::CONCLUSION_ROUTE_NOT_OLDER, revision),
        RouteReason::ConsistentList => t.s(msg::CONCLUSION_ROUTE_LIST).into(),
        RouteReason::Snapshot(revision) => say!(t, msg::CONCLUSION_ROUTE_SNAPSHOT, revision),
        RouteReason::Watch => t.s(msg::CONCLUSION_ROUTE_WATCH).into(),
        RouteReason::ConsistentGet => t.s(msg::CONCLUSION_ROUTE_GET).into(),
        RouteReason::NoCache => t.s(msg::CONCLUSION_ROUTE_NO_CACHE).into(),
        RouteReason::CacheNotReady => t.s(msg::CONCLUSION_ROUTE_NOT_READY).into(),
        RouteReason::CacheTimeout => t.s(msg::CONCLUSION_ROUTE_TIMEOUT).into(),
        RouteReason::NoSnapshot(revision) => say!(t, msg::CONCLUSION_ROUTE_NO_SNAPSHOT, revision),
        RouteReason::CachedObject
        | RouteReason::CurrentObject
        | RouteReason::ConfirmCached
        | RouteReason::UnsafeDeletion => String::new(),
    };
    Conclusion::new(t.s(lead), rest)
}

pub(super) fn cache(t: T, e: &Explanation, cache: &CacheSummary, failed: bool) -> Option<Conclusion> {
    let say = |key: Msg<vars::NRevision>, revision: u64| say!(t, key, n = count(cache.returned), revision);
    Some(match (cache.read, cache.wait) {
        _ if failed
            && matches!(e.outcome, Outcome::WatchFailed(_))
            && cache.wait.is_none_or(|(at, to)| at >= to) =>
        {
            return None;
        }
        (Some((CachePart::RingBuffer, _)), _) if cache.returned == 0 => {
            Conclusion::new(say!(t, msg::CONCLUSION_CACHE_NO_EVENTS, n = 0), "")
        }
        (Some((CachePart::RingBuffer, revision)), _) => {
            Conclusion::new(say(msg::CONCLUSION_CACHE_EVENTS, revision), "")
        }
        (Some((_, revision)), _) => Conclusion::new(
            say(msg::CONCLUSION_CACHE, revision),
            t.join(&[
                match cache.returned {
                    _ if cache.missed_restore => t.s(msg::OUTCOME_MISSED_RESTORE),
                    0 => "",
                    1 => t.s(msg::CONCLUSION_CACHE_REST),
                    _ => t.s(msg::CONCLUSION_CACHE_REST_MANY),
                },
                outcome::more_pages(t, e),
            ]),
        ),
        (None, Some((revision, required))) if revision < required => {
            Conclusion::new(say!(t, msg::CONCLUSION_CACHE_BEHIND, revision, required), "")
        }
        (None, _) => return None,
    })
}
