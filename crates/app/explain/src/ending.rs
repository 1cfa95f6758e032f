//! How a request ended for its client.

use crate::request_trace::is_auxiliary;
use crate::spans::is_open;
use protocol::explanation::Failure;
use sim::{RunStatus, SpanRecord, Time, TraceRecord};
use trace::{Attribute, Modifies, Note, ObjectRef, Stage, find};
use wire::rpc::errors::NO_SPACE;

/// Returns the span in which kubectl or etcdctl waits for the response. Other clients have none.
fn client(t: &TraceRecord) -> Option<&SpanRecord> {
    t.spans.first().filter(|span| matches!(span.stage, Some(Stage::Kubectl | Stage::Etcdctl)))
}

/// Returns the response stage, once it has passed.
pub(crate) fn response(t: &TraceRecord) -> Option<&SpanRecord> {
    t.spans_of(Stage::Response).rfind(|span| span.passed)
}

/// Returns when the response began or the client gave up; `None` while it waits.
pub(crate) fn end_of_wait(t: &TraceRecord) -> Option<Time> {
    // Other clients' waits last as long as the server's work, including a crash that has ended that.
    let after_work = || t.spans.iter().filter_map(|span| span.end).max().map(|end| Time(end.0 + 1));
    let left = client(t).map_or_else(|| after_work().filter(|_| !is_open(t)), |span| span.end);
    response(t).map(|span| span.start).into_iter().chain(left).min()
}

/// Returns the status code with which the API server's handler returned.
pub(crate) fn handled(t: &TraceRecord) -> Option<u16> {
    find!(t.spans_of(Stage::Http).next()?.attributes, Attribute::Handled(code) => *code)
}

/// Reports whether the API server gave up because the client had gone.
pub(crate) fn is_disconnected(t: &TraceRecord) -> bool {
    t.spans_of(Stage::Http).any(|span| span.attributes.0.contains(&Attribute::Disconnected))
}

/// Returns a `Status` reason, or the code's reason phrase if it has none, as an error from etcd does.
pub(crate) fn reason_or_phrase(code: u16, reason: &str) -> String {
    if reason.is_empty() { wire::http::reason(code) } else { reason }.to_owned()
}

/// Returns how a request failed; `None` if it succeeded or is in progress.
pub(crate) fn failure(t: &TraceRecord) -> Option<Failure> {
    let (client, response) = (client(t), response(t));
    if let Some(error) = client.and_then(|span| span.attributes.error()) {
        let lost = t.spans_of(Stage::Http).next().is_some() && handled(t).is_none();
        return Some(if lost { Failure::ServerLost } else { Failure::Connection(error.to_owned()) });
    }
    if is_disconnected(t) {
        return Some(Failure::Cancelled);
    }
    let left = client.and_then(|span| span.end);
    let status = |code, reason: &str, message: &str| match message.contains(NO_SPACE.text) {
        true => Failure::NoSpace(message.to_owned()),
        false => {
            Failure::Status { code, reason: reason_or_phrase(code, reason), message: message.to_owned() }
        }
    };
    let by_code = |code: u16| (code >= 400).then(|| status(code, "", ""));
    match (response, handled(t)) {
        (Some(response), _) if left.is_some_and(|left| Some(left) < response.end) => Some(Failure::Cancelled),
        (Some(response), _) => find!(response.attributes,
            Attribute::Response { code, .. } => by_code(*code),
            Attribute::ErrorResponse { code, reason, message } => Some(status(*code, reason, message)),
            Attribute::EtcdResponse { code, message, .. } => (code != "OK").then(|| status(0, code, message)),
        )?,
        (None, Some(code)) => by_code(code),
        (None, None) if left.is_some() && t.spans.iter().all(|span| span.stage == Some(Stage::Kubectl)) => {
            Some(Failure::Unhandled)
        }
        (None, None) if left.is_some() => Some(Failure::Cancelled),
        (None, None) => (!t.spans.is_empty() && !is_open(t)).then_some(Failure::ServerLost),
    }
}

/// Reports whether a request got a 404 that is no failure for its command: that has succeeded all the same, or the
/// request only looked for an object, and the command went on with that.
pub(crate) fn is_expected(t: &TraceRecord) -> bool {
    let Some(run) = t.run.as_ref().filter(|_| matches!(failure(t), Some(Failure::Status { code: 404, .. })))
    else {
        return false;
    };
    let notes = run.notes();
    let concerned = notes.iter().enumerate().find_map(|(index, note)| match note {
        Note::Concerns { trace, object } if *trace == t.id.0 => Some((&notes[index + 1..], object)),
        _ => None,
    });
    let goes_on = |(later, own): (&[Note], &ObjectRef)| {
        later.iter().any(|note| match note {
            Note::Concerns { object, .. } | Note::Result(object, _) => object == own,
            _ => false,
        })
    };
    let is_later_write = |note: &Note| match note {
        Note::Request { trace, request } => *trace > t.id.0 && Modifies::of_http(request.verb()).is_write(),
        _ => false,
    };
    match run.status.get() {
        RunStatus::Exited(_) => !run.has_failed() || is_auxiliary(t) && concerned.is_some_and(goes_on),
        RunStatus::Running | RunStatus::Killed => is_auxiliary(t),
        RunStatus::External => !t.modifies.is_write() && notes.iter().any(is_later_write),
    }
}

/// Reports whether a response has reached the client, or still can.
pub(crate) fn is_delivered(t: &TraceRecord) -> bool {
    matches!(failure(t), None | Some(Failure::Status { .. } | Failure::NoSpace(_)))
}

/// Returns the error that a watch sent after its successful response.
pub(crate) fn watch_failure(t: &TraceRecord) -> Option<Failure> {
    t.spans.iter().find_map(|span| {
        find!(span.attributes, Attribute::WatchFailed { code, message } => {
            Failure::Status { code: *code, reason: String::new(), message: message.clone() }
        })
    })
}
