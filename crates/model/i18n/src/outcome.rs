//! Words the outcome of a request as one line.

use protocol::explanation::call::EtcdCall;
use protocol::explanation::{
    ApiAction, Change, Explanation, Failure, NoWrite, Outcome, Source, Subject, Summary,
};
use trace::Phase;

use crate::excerpt::{MAX_MESSAGE, shorten};
use crate::{Msg, T, msg, num, say, vars};

/// Names what a request is about: an object, a collection, a key, a command or a URL.
pub fn subject(subject: &Subject) -> String {
    shorten(&full_subject(subject))
}

fn full_subject(subject: &Subject) -> String {
    match subject {
        Subject::Object(ApiAction::List | ApiAction::Watch | ApiAction::DeleteCollection, object)
            if object.name.is_empty() =>
        {
            object.plural.clone()
        }
        Subject::Object(ApiAction::Update | ApiAction::Get | ApiAction::Invoke, object)
            if !object.subresource.is_empty() =>
        {
            format!("{} ({})", object.title(), object.subresource)
        }
        Subject::Object(_, object) => object.title(),
        Subject::Etcd { command, key } => if key.is_empty() { command } else { key }.clone(),
        Subject::Url(url) => url.clone(),
    }
}

/// Names what served a read.
pub(crate) fn source(t: T, source: &Source) -> String {
    match source {
        Source::Etcd(member) => say!(t, msg::OUTCOME_MEMBER, member),
        Source::WatchCache => t.s(msg::OUTCOME_CACHE).into(),
    }
}

/// Formats a status, such as `404 NotFound`, or `Unavailable` for gRPC.
pub fn status(code: u16, reason: &str) -> String {
    if code == 0 { reason.to_owned() } else { format!("{code} {reason}").trim_end().to_owned() }
}

/// Names the error that a client got; `None` if it got no response.
pub fn error_name(failure: &Failure) -> Option<String> {
    match failure {
        Failure::Status { code, reason, .. } => Some(status(*code, reason)),
        Failure::NoSpace(_) => Some("NOSPACE".to_owned()),
        Failure::Connection(_) | Failure::Cancelled | Failure::Unhandled | Failure::ServerLost => None,
    }
}

/// States a failure, with the start of its message if `with_message`.
pub fn failure(t: T, failure: &Failure, with_message: bool) -> String {
    let name = match failure {
        Failure::NoSpace(_) => return t.s(msg::OUTCOME_NO_SPACE).into(),
        Failure::Cancelled => return t.s(msg::OUTCOME_CANCELLED).into(),
        Failure::Unhandled => return t.s(msg::OUTCOME_UNHANDLED).into(),
        Failure::ServerLost => return t.s(msg::OUTCOME_LOST).into(),
        _ => error_name(failure).unwrap_or_else(|| t.s(msg::OUTCOME_NO_RESPONSE).into()),
    };
    let line = failure.message().filter(|_| with_message).map(|message| one_line(message, &name));
    let line = line.as_deref().filter(|line| !line.is_empty());
    let text = match line.map(|line| (line, line.char_indices().nth(MAX_MESSAGE))) {
        Some((line, Some((end, _)))) => return format!("{name}: {}…", &line[..end]),
        Some((line, None)) => format!("{name}: {}", line.trim_end_matches('.')),
        None if matches!(failure, Failure::Status { code: 0, .. }) => {
            return say!(t, msg::OUTCOME_GRPC_CODE, name);
        }
        None => name,
    };
    say!(t, msg::SENTENCE, text)
}

/// Joins the lines of a message, and drops a reason at its start that `name` already ends with.
fn one_line(message: &str, name: &str) -> String {
    // What precedes this can be the whole object.
    let message = message.rfind("strict decoding error: ").map_or(message, |start| &message[start..]);
    let (first, rest) = message.split_once(": ").unwrap_or((message, ""));
    let message = if name.rsplit(' ').next() == Some(first) { rest } else { message };
    message.lines().map(str::trim).collect::<Vec<_>>().join(" ")
}

/// Says that a failed create or update stored nothing; empty for other requests.
pub(crate) fn not_stored(t: T, e: &Explanation) -> &'static str {
    match (&e.subject, &e.outcome) {
        (_, Outcome::Failed(Failure::NoSpace(_) | Failure::Unhandled)) => "",
        (Subject::Object(ApiAction::Create, _), Outcome::Failed(_) | Outcome::Invalid(_)) => {
            t.s(msg::OUTCOME_NOT_STORED)
        }
        (Subject::Object(ApiAction::Update, _), Outcome::Failed(_) | Outcome::Invalid(_)) => {
            t.s(msg::OUTCOME_NOT_CHANGED)
        }
        _ => "",
    }
}

/// Returns the sentence for a read that has failed at a stored value.
fn unreadable(e: &Explanation) -> Option<Msg<vars::Status>> {
    let has_failed = |phase| e.phase(phase).is_some_and(|report| report.failure.is_some());
    let causes = [(Phase::Decrypt, msg::OUTCOME_UNDECRYPTABLE), (Phase::Decode, msg::OUTCOME_UNDECODABLE)];
    causes.into_iter().find(|(phase, _)| has_failed(*phase)).map(|(_, cause)| cause)
}

/// Returns what came of a request, or what it is doing.
pub fn sentence(t: T, e: &Explanation) -> String {
    let object = subject(&e.subject);
    match &e.outcome {
        _ if let Some(call) = e.call.as_ref().filter(|call| is_told_by_members(call, &e.outcome)) => {
            crate::call::sentences(t, std::slice::from_ref(call))
        }
        Outcome::InProgress => say!(t, progress(&e.subject), client = e.client, object),
        Outcome::Stored { change: Change::Updated(Some(0)), revision, .. }
            if let Some(Summary::Admission(admission)) = e.summary(Phase::Admission)
                && let names @ [_, ..] = &admission.folded_changes()[..] =>
        {
            say!(t, msg::OUTCOME_FOLDED, object, revision, names = t.list(names))
        }
        Outcome::Stored { change, revision, conflicts } => stored(t, &object, change, *revision, *conflicts),
        Outcome::StoredDespiteFailure { revision, failure } => match error_name(failure) {
            Some(status) => say!(t, msg::OUTCOME_DESPITE, revision, status),
            None if *failure == Failure::Cancelled => {
                say!(t, msg::OUTCOME_DESPITE_CANCELLED, revision)
            }
            None => say!(t, msg::OUTCOME_DESPITE_SILENT, revision),
        },
        Outcome::NotWritten(reason) => match reason {
            NoWrite::Unchanged => t.s(msg::OUTCOME_UNCHANGED).into(),
            NoWrite::DryRun => t.s(msg::OUTCOME_DRY_RUN).into(),
            NoWrite::AlreadyTerminating
                if matches!(e.subject, Subject::Object(ApiAction::DeleteCollection, _)) =>
            {
                t.s(msg::OUTCOME_ALREADY_ALL).into()
            }
            NoWrite::AlreadyTerminating => say!(t, msg::OUTCOME_ALREADY, object),
            NoWrite::NoMatch => t.s(msg::OUTCOME_NO_MATCH).into(),
            NoWrite::Txn(succeeded) => t.join(&[branch(t, *succeeded), t.s(msg::OUTCOME_NO_CHANGE)]),
            NoWrite::Compacted(revision) => say!(t, msg::OUTCOME_COMPACTED, revision),
            NoWrite::NoKeys(_) => t.s(msg::OUTCOME_NO_CHANGE).into(),
        },
        Outcome::Unknown { holders } => match holders.len() {
            0 => t.s(msg::OUTCOME_UNKNOWN).into(),
            1 => say!(t, msg::OUTCOME_UNKNOWN_ONE, names = holders[0]),
            _ => say!(t, msg::OUTCOME_UNKNOWN_MANY, names = t.list(holders)),
        },
        Outcome::Discarded { revision, .. } => say!(t, msg::OUTCOME_DISCARDED, revision),
        Outcome::PartlyLost { revision, members, .. } => {
            say!(t, msg::OUTCOME_PARTLY_LOST, revision, members = t.list(members))
        }
        Outcome::Untraceable { revision, .. } => say!(t, msg::OUTCOME_UNTRACEABLE, revision),
        Outcome::Superseded(index) => say!(t, msg::OUTCOME_SUPERSEDED, index),
        Outcome::Overwritten(index) => say!(t, msg::OUTCOME_OVERWRITTEN, index),
        Outcome::Conflict { given, current } => {
            say!(t, msg::OUTCOME_CONFLICT, given, current)
        }
        Outcome::Invalid(fields) => {
            t.join(&[&say!(t, msg::OUTCOME_INVALID, names = t.list(fields)), not_stored(t, e)])
        }
        // The quota is checked before the proposal, and the alarm when the entry is applied.
        Outcome::Failed(Failure::NoSpace(_))
            if e.phase(Phase::Store).is_some_and(|store| store.failure.is_some()) =>
        {
            t.s(msg::OUTCOME_ALARM).into()
        }
        // The message names the key and the code, and only then the cause.
        Outcome::Failed(Failure::Status { code: 500, reason, .. }) if let Some(cause) = unreadable(e) => {
            say!(t, cause, status = status(500, reason))
        }
        Outcome::Failed(Failure::Status { code: 404, message, .. }) if message.is_empty() => {
            t.s(msg::OUTCOME_NO_PATH).into()
        }
        Outcome::Failed(cause) => t.join(&[&failure(t, cause, true), not_stored(t, e)]),
        Outcome::Read { count, source, revision } => {
            let source = self::source(t, source);
            let n = num(count.unwrap_or(1) as u64);
            let listed = |object: &str| say!(t, msg::OUTCOME_LISTED, n, object, revision, source);
            let read = match (&e.subject, count) {
                (Subject::Object(_, object), Some(1)) => listed(&object.kind),
                (Subject::Object(_, object), Some(_)) => listed(&object.plural),
                (Subject::Object(_, pod), None) if ["log", "exec"].contains(&pod.subresource.as_str()) => {
                    return say!(t, msg::OUTCOME_KUBELET, object = shorten(&pod.title()), source);
                }
                (_, Some(_)) => say!(t, msg::OUTCOME_FOUND, n, revision, source),
                (_, None) => say!(t, msg::OUTCOME_READ, object, revision, source),
            };
            t.join(&[
                &read,
                missed_restore(t, e),
                more_pages(t, e),
                &fewer_returned(t, e).unwrap_or_default(),
            ])
        }
        Outcome::WatchOpened => say!(t, msg::OUTCOME_WATCH, object),
        Outcome::WatchFailed(0) => t.s(msg::OUTCOME_WATCH_COMPACTED).into(),
        Outcome::WatchFailed(code) => say!(t, msg::OUTCOME_WATCH_FAILED, code),
        Outcome::Responded(_) => say!(t, msg::OUTCOME_GENERATED, object),
    }
}

/// Says that the cache which served a read cannot be trusted; empty if it can.
fn missed_restore(t: T, e: &Explanation) -> &'static str {
    let has_missed = matches!(e.summary(Phase::Cache), Some(Summary::Cache(cache)) if cache.missed_restore);
    if has_missed { t.s(msg::OUTCOME_MISSED_RESTORE) } else { "" }
}

/// Reports whether what the members have replied says more than the outcome of a call.
fn is_told_by_members(call: &EtcdCall, outcome: &Outcome) -> bool {
    match outcome {
        _ if call.reply.is_some() => outcome.stored_at().is_none(),
        Outcome::Failed(Failure::Connection(_)) | Outcome::Responded(_) => true,
        Outcome::Failed(Failure::Status { reason, .. }) if reason == "DeadlineExceeded" => true,
        Outcome::Failed(Failure::Status { .. }) | Outcome::NotWritten(_) => !call.is_about_keys,
        _ => false,
    }
}

/// Says that a list continues; empty if it does not.
pub(crate) fn more_pages(t: T, e: &Explanation) -> &'static str {
    let more = matches!(e.summary(Phase::Route), Some(Summary::Route(route)) if route.more_pages);
    if more { t.s(msg::OUTCOME_MORE) } else { "" }
}

/// Says how many keys etcdctl got, if a limit or a filter made them fewer than etcd counted.
fn fewer_returned(t: T, e: &Explanation) -> Option<String> {
    let (Subject::Etcd { .. }, Summary::Range(range)) = (&e.subject, e.summary(Phase::Range)?) else {
        return None;
    };
    let read = range.read.as_ref().filter(|read| read.returned as i64 != read.count)?;
    Some(say!(t, msg::OUTCOME_RETURNED, n = num(read.returned as u64)))
}

fn progress(subject: &Subject) -> Msg<vars::ClientObject> {
    match subject {
        Subject::Object(ApiAction::Create, _) => msg::PROGRESS_CREATE,
        Subject::Object(ApiAction::Update, _) => msg::PROGRESS_UPDATE,
        Subject::Object(ApiAction::Delete | ApiAction::DeleteCollection | ApiAction::Evict, _) => {
            msg::PROGRESS_DELETE
        }
        Subject::Object(ApiAction::Bind, _) => msg::PROGRESS_BIND,
        Subject::Object(ApiAction::Get | ApiAction::List, _) => msg::PROGRESS_READ,
        Subject::Object(ApiAction::Watch, _) => msg::PROGRESS_WATCH,
        Subject::Etcd { command, key } if !key.is_empty() => match command.as_str() {
            "put" => msg::PROGRESS_PUT,
            "del" => msg::PROGRESS_DEL,
            "get" => msg::PROGRESS_GET,
            _ => msg::PROGRESS_WATCH,
        },
        Subject::Object(ApiAction::Invoke, _) | Subject::Etcd { .. } | Subject::Url(_) => msg::PROGRESS_OTHER,
    }
}

fn branch(t: T, succeeded: bool) -> &'static str {
    t.s(if succeeded { msg::OUTCOME_TXN_SUCCESS } else { msg::OUTCOME_TXN_FAILURE })
}

fn stored(t: T, object: &str, change: &Change, revision: i64, conflicts: u32) -> String {
    match change {
        Change::Created => say!(t, msg::OUTCOME_CREATED, object, revision),
        Change::Updated(_) if conflicts == 1 => say!(t, msg::OUTCOME_SECOND, revision),
        Change::Updated(_) if conflicts > 1 => say!(t, msg::OUTCOME_RETRIED, n = conflicts + 1, revision),
        Change::Updated(Some(fields @ 1..)) => {
            say!(t, msg::OUTCOME_UPDATED, n = num(*fields), object, revision)
        }
        Change::Updated(Some(0)) => say!(t, msg::OUTCOME_REWRITTEN, object, revision),
        Change::Updated(None) => say!(t, msg::OUTCOME_UPDATED_PLAIN, object, revision),
        Change::Bound(node) => say!(t, msg::OUTCOME_BOUND, node, object, revision),
        Change::Deleted => say!(t, msg::OUTCOME_DELETED, object, revision),
        Change::Terminating { finalizers, grace_seconds } => {
            let reason = match (finalizers.len(), grace_seconds) {
                (0, 0) => String::new(),
                (0, _) => say!(t, msg::OUTCOME_GRACE, n = grace_seconds),
                (1, _) => say!(t, msg::OUTCOME_FINALIZER, names = t.list(finalizers)),
                _ => say!(t, msg::OUTCOME_FINALIZERS, names = t.list(finalizers)),
            };
            t.join(&[&say!(t, msg::OUTCOME_MARKED, object, revision), &reason])
        }
        Change::CollectionDeleted { deleted, marked } => match (deleted, marked) {
            (_, 0) => say!(t, msg::OUTCOME_COLLECTION_ALL, n = num(*deleted as u64), object, revision),
            (0, _) => say!(t, msg::OUTCOME_COLLECTION_MARKED, marked = num(*marked as u64), object, revision),
            _ => say!(
                t,
                msg::OUTCOME_COLLECTION,
                marked = num(*marked as u64),
                n = num(*deleted as u64),
                object,
                revision
            ),
        },
        Change::Put => say!(t, msg::OUTCOME_PUT, object, revision),
        Change::KeysDeleted(count) => say!(t, msg::OUTCOME_KEYS, n = num(count.unsigned_abs()), revision),
        Change::Txn(succeeded) => t.join(&[branch(t, *succeeded), &say!(t, msg::OUTCOME_STORED, revision)]),
        Change::LeaseRevoked => say!(t, msg::OUTCOME_REVOKED, revision),
        Change::Other => say!(t, msg::OUTCOME_STORED, revision),
    }
}
