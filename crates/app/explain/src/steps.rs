//! Arranges the spans of a trace into [`Steps`], and predicts the next one.
//!
//! A trace is a tree, and its branches run concurrently. Stepping follows one path through it:
//!
//! ```text
//! client ─ … ─ propose ─ append ─ quorum ─ commit ─ apply ─ mvcc ─ txn response ─ response    1. the main line
//!                           └─ the followers' append, apply, mvcc   │                            (left out)
//!                                                                   ├─ etcd watch ─ … ─ watcher  2. one watch event
//!                                                                   └─ db page                   3. the backend commit
//! ```
//!
//! A stage's span opens in the event in which the previous stage of its process passes, so the next step is usually an
//! open span. It has to be predicted only while a request crosses the network. While a response does, it is unknown.

use crate::request_trace::{etcd_call, server};
use crate::spans::{PROPOSAL, has_failed, is_main, is_open, parent, proposal_of, stage_of, wrote};
use crate::{ending, phases};
use indexmap::IndexMap;
use protocol::explanation::Failure;
use protocol::query::{RequestStep, Steps};
use sim::{Duration, SpanId, SpanRecord, Time, TraceRecord};
use trace::{Attribute, MvccResult, Phase, Pipeline, RouteReason, Stage, find};
use wire::Message;
use wire::etcdserverpb::{MemberListRequest, RangeRequest, TxnRequest};

/// A message that has not arrived after this long is no longer expected.
const IN_TRANSIT: Duration = Duration::from_millis(100);

/// Returns the steps of a request at the virtual time `now`.
pub fn of(t: &TraceRecord, now: Time) -> Steps {
    let mut line = main_line(t);
    let open = is_open(t);
    let undecided = line.pop_if(|span| open && may_recover(span));
    let last = line.last().copied();
    let responded = last.is_some_and(|span| span.stage == Some(Stage::Response));
    let mut next = match responded {
        true => None,
        false => undecided.map(stage_of).or_else(|| next_on_main_line(t, last, open, now)),
    };
    // Only an error response says why the request failed, so it becomes known together with the step before it.
    next.take_if(|stage| *stage == Stage::Response && !t.request.is_direct() && !has_result(t, &line));
    let over = next.is_none() && last.is_some() && (responded || !open);
    if over && !responded && last.is_some_and(|last| !has_failed(last) || is_caller(last)) {
        line.extend(abandoned(t, None, last));
    }

    let pipeline = pipeline(t);
    let (phases, retries) = phases::assign(pipeline, &line, over);
    let mut steps = Steps { pipeline, retries, ..Steps::default() };
    for (i, (span, phase)) in line.iter().zip(&phases).enumerate() {
        let stage = stage_of(span);
        // A step that ends with a response to the API server includes its arrival, so that the next one is known.
        let arrival =
            || t.spans.iter().find(|s| s.start_event >= span.end_event && s.id > span.id && is_main(t, s));
        let event = match stage {
            _ if !span.passed => line.get(i + 1).map_or(span.start_event, |response| response.start_event),
            _ if may_recover(span) => line.get(i + 1).unwrap_or(span).end_event,
            Stage::Range | Stage::TxnResponse => arrival().map_or(span.end_event, |s| s.start_event),
            _ => span.end_event,
        };
        // A caller records the error of what it called.
        let relays = is_caller(span) && line.get(i + 1).is_some_and(|s| s.stage != Some(Stage::Response));
        let failed = has_failed(span) && !relays;
        steps.passed.push(RequestStep { span: span.id.0, stage, phase: *phase, event, failed });
    }
    steps.failure = failing_step(t, &line, &steps);
    steps.next = next.map(|stage| (stage, phases::of_next(pipeline, stage, &line, &phases)));
    if over {
        let proposal = line
            .iter()
            .zip(&phases)
            .rfind(|(span, phase)| span.stage == Some(Stage::Propose) && **phase == Phase::Replicate);
        (line, next) = after_response(t, proposal.map(|(span, _)| span.id), now);
        let phase = |stage| if stage == Stage::DbPage { Phase::Store } else { Phase::Notify };
        steps.passed.extend(line.iter().map(|span| {
            let stage = stage_of(span);
            RequestStep {
                span: span.id.0,
                stage,
                phase: phase(stage),
                event: span.end_event,
                failed: has_failed(span),
            }
        }));
        steps.next = next.map(|stage| (stage, phase(stage)));
        steps.finished = next.is_none();
    }
    steps
}

/// Reports whether the main line ends with what the client asked for: a written revision, or objects.
fn has_result(t: &TraceRecord, line: &[&SpanRecord]) -> bool {
    match line {
        [.., mvcc, last] if last.stage == Some(Stage::TxnResponse) => wrote(mvcc),
        [.., last] if !has_failed(last) && !t.modifies.is_write() => {
            find!(last.attributes, Attribute::Deserialize { .. } | Attribute::CacheRead { returned: 1.., .. } => ())
                .is_some()
        }
        _ => false,
    }
}

/// Returns the pipeline of a request.
pub fn pipeline(t: &TraceRecord) -> Pipeline {
    if !t.request.is_direct() {
        let changes_pod =
            ["/binding", "/bindings", "/eviction"].iter().any(|end| t.request.path().ends_with(end));
        return match t.request.verb() {
            _ if !t.modifies.is_write() => Pipeline::Read,
            "POST" if !changes_pod => Pipeline::Write,
            _ => Pipeline::Update,
        };
    }
    match first_etcd_stage(t) {
        _ if t.spans_of(Stage::Propose).next().is_some() => Pipeline::EtcdWrite,
        Some(Stage::Propose) => Pipeline::EtcdWrite,
        Some(Stage::EtcdWatch) => Pipeline::EtcdWatch,
        None if t.modifies.is_write() => Pipeline::EtcdWrite,
        _ => Pipeline::EtcdRead,
    }
}

/// Reports whether a stage failed in a way that the request can survive: the client retries a ReadIndex, and the
/// next leader can commit an entry. Such a stage becomes a step together with the one after it, which cannot be
/// predicted.
fn may_recover(span: &SpanRecord) -> bool {
    matches!(span.stage, Some(Stage::ReadIndex | Stage::Quorum)) && has_failed(span)
}

/// Returns the passed stages up to the response, in the order in which they passed. An entry that is committed after
/// the client has given up still comes before the response.
fn main_line(t: &TraceRecord) -> Vec<&SpanRecord> {
    let mut passed: Vec<_> = t.spans.iter().filter(|span| span.passed && is_main(t, span)).collect();
    let response = passed.iter().rfind(|span| span.stage == Some(Stage::Response)).copied();
    if let Some(response) = response {
        passed.retain(|span| span.end_event <= response.end_event || PROPOSAL.contains(&stage_of(span)));
    }
    passed.sort_by_key(|span| (response.is_some_and(|response| response.id == span.id), span.end_event));
    let mut line: Vec<&SpanRecord> = Vec::new();
    // The furthest stage of each proposal. Whichever member gets further first provides the step.
    let mut progress: IndexMap<Option<SpanId>, Stage> = IndexMap::new();
    for span in passed {
        let (stage, previous) = (stage_of(span), line.last().copied());
        if PROPOSAL.contains(&stage) {
            let proposal = proposal_of(t, span);
            if progress.get(&proposal).is_some_and(|furthest| *furthest >= stage) {
                continue;
            }
            if !has_failed(span) {
                progress.insert(proposal, stage);
            }
        }
        // The client retries a failed ReadIndex until its deadline.
        if has_failed(span) && previous.is_some_and(|p| p.stage == span.stage && has_failed(p)) {
            continue;
        }
        if stage == Stage::Response
            && previous.is_some_and(|previous| !has_failed(previous) || is_caller(previous))
        {
            line.extend(abandoned(t, Some(span), previous));
        }
        line.push(span);
    }
    line
}

/// Reports whether a span stays open while it waits for another process.
fn is_caller(span: &SpanRecord) -> bool {
    matches!(span.stage, Some(Stage::Kubectl | Stage::Etcdctl | Stage::ClientTxn | Stage::Route))
}

/// Returns the stage after `last` that was still waiting, or had been interrupted, when the server gave up or
/// stopped.
fn abandoned<'a>(
    t: &'a TraceRecord,
    response: Option<&SpanRecord>,
    last: Option<&SpanRecord>,
) -> Option<&'a SpanRecord> {
    if let Some(response) = response {
        find!(response.attributes, Attribute::ErrorResponse { .. } => (), Attribute::EtcdResponse { .. } => ())?;
    }
    let last = last?;
    let expected = PROPOSAL.iter().skip_while(|stage| Some(**stage) != last.stage).nth(1);
    let follows = |span: &SpanRecord| match expected {
        Some(stage) => span.stage == Some(*stage) && proposal_of(t, span) == proposal_of(t, last),
        None => span.id > last.id && !PROPOSAL.contains(&stage_of(span)),
    };
    let earlier = t.spans.iter().take_while(|span| response.is_none_or(|response| span.id < response.id));
    // A member ends its wait for ReadIndex only after the client has given up.
    let outlasts = |span: &SpanRecord| {
        span.stage == Some(Stage::ReadIndex)
            && has_failed(span)
            && response.is_some_and(|response| span.end_event > response.end_event)
    };
    earlier.filter(|span| (!span.passed || outlasts(span)) && is_main(t, span)).find(|span| follows(span))
}

/// Predicts the stage after `last`. `open` is whether any stage of the main line is still open.
fn next_on_main_line(t: &TraceRecord, last: Option<&SpanRecord>, open: bool, now: Time) -> Option<Stage> {
    let is_next = |span: &&SpanRecord| {
        let replicating = span.stage.is_some_and(|stage| PROPOSAL[1..].contains(&stage));
        !span.passed
            && span.end.is_none()
            && last.is_none_or(|last| span.id > last.id)
            && !replicating
            && is_main(t, span)
    };
    if let Some(span) = t.spans.iter().rfind(is_next) {
        return span.stage;
    }
    let last = last?;
    let waiting = last.end.is_none();
    match stage_of(last) {
        Stage::Kubectl if waiting => Some(Stage::Http),
        Stage::Etcdctl if waiting => first_etcd_stage(t),
        Stage::Route if waiting => Some(Stage::ReadIndex),
        // The transaction is on its way, even if the server has given up since.
        Stage::ClientTxn if is_recent(last, now) => Some(Stage::Propose),
        _ if may_recover(last) => None,
        Stage::Mvcc => {
            let caller = t.span(proposal_of(t, last)?).and_then(|propose| parent(t, propose));
            let waiting = caller.is_none_or(|caller| caller.end.is_none()) && !has_failed(last);
            waiting.then_some(Stage::TxnResponse)
        }
        stage if open || is_recent(last, now) => PROPOSAL.into_iter().skip_while(|s| *s != stage).nth(1),
        _ => None,
    }
}

fn is_recent(span: &SpanRecord, now: Time) -> bool {
    span.end.is_none_or(|end| now < end + IN_TRANSIT)
}

/// Returns the first stage that etcd runs for etcdctl's request.
fn first_etcd_stage(t: &TraceRecord) -> Option<Stage> {
    let (etcdctl, method) = etcd_call(t)?;
    let request = etcdctl.output().cloned().unwrap_or_default();
    let read = |serializable| if serializable { Stage::Range } else { Stage::ReadIndex };
    Some(match method {
        "Range" | "RangeStream" => read(RangeRequest::decode(request).ok()?.serializable),
        "Txn" => match TxnRequest::decode(request).ok()? {
            txn if mvcc::txn::is_readonly(&txn) => read(mvcc::txn::is_serializable(&txn)),
            _ => Stage::Propose,
        },
        "Put" | "DeleteRange" | "Compact" | "LeaseGrant" | "LeaseRevoke" | "Alarm" => Stage::Propose,
        "MemberAdd" | "MemberRemove" | "MemberUpdate" | "MemberPromote" => Stage::Propose,
        "MemberList" if MemberListRequest::decode(request).ok()?.linearizable => Stage::ReadIndex,
        "Watch" => Stage::EtcdWatch,
        _ if etcdctl.attributes.0.contains(&Attribute::Instant) => Stage::Response,
        _ => Stage::TxnResponse,
    })
}

/// Returns the position of the step that explains why a request failed.
fn failing_step(t: &TraceRecord, line: &[&SpanRecord], all: &Steps) -> Option<usize> {
    let (steps, first) = (&all.passed, all.retries.last().copied().unwrap_or(0));
    let Some(failure) = ending::failure(t) else {
        // A watch reports its failure in the stream, after a successful response.
        return line
            .iter()
            .position(|span| find!(span.attributes, Attribute::WatchFailed { .. } => ()).is_some());
    };
    let response = steps.iter().rposition(|step| step.stage == Stage::Response);
    let stored = |i: usize| steps[i].phase == Phase::Store && wrote(line[i]);
    if (first..line.len()).any(stored) {
        return response;
    }
    let (code, reason) = match &failure {
        Failure::Status { code, reason, .. } => (*code, reason.as_str()),
        _ => (0, ""),
    };
    // The last step before the response. Only if that is in the same phase does an earlier failure still count.
    let last = steps.iter().rposition(|step| step.stage != Stage::Response)?;
    let last = before_confirmation(&line[..=last]).unwrap_or(last);
    // etcd carries on without the client, so only the response is missing.
    if failure.is_interruption()
        && steps[first..=last].iter().any(|step| step.phase == Phase::Replicate && !step.failed)
    {
        return response;
    }
    let explains = |i: &usize| {
        let by_code = find!(line[*i].attributes,
            Attribute::Range(range) => range.returned == 0 && code == 404,
            Attribute::CacheRead { returned, .. } => *returned == 0 && code == 404,
            Attribute::Mvcc { result, .. } => {
                *result == MvccResult::Unchanged && (reason == "AlreadyExists" || code == 404 || code == 409)
            },
        );
        steps[*i].phase == steps[last].phase && (steps[*i].failed || by_code == Some(true))
    };
    // Between its stages, the server also rejects options, preconditions and unknown resources.
    let decides = match steps[last].phase {
        // The server stops its work when it notices the disconnect.
        _ if failure == Failure::Cancelled => {
            ending::is_disconnected(t) && line.iter().all(|span| span.passed)
        }
        Phase::Request | Phase::Read | Phase::Admission | Phase::Route => true,
        Phase::Replicate => true,
        _ => false,
    };
    (first..=last).rfind(explains).or(decides.then_some(last)).or(response)
}

/// Returns the step before a line's last read, if that has only confirmed the cached object. The error arose there.
fn before_confirmation(line: &[&SpanRecord]) -> Option<usize> {
    line.last().filter(|last| last.stage == Some(Stage::Deserialize) && !has_failed(last))?;
    let route = line.iter().rposition(|span| span.stage == Some(Stage::Route))?;
    line[route].attributes.0.contains(&Attribute::Route(RouteReason::ConfirmCached)).then(|| route - 1)
}

/// Returns the steps that follow the response to a proposal, and the stage that is still expected.
fn after_response(t: &TraceRecord, proposal: Option<SpanId>, now: Time) -> (Vec<&SpanRecord>, Option<Stage>) {
    let caused =
        |stage| t.spans_of(stage).filter(move |span| proposal.is_some() && proposal_of(t, span) == proposal);
    if !caused(Stage::Mvcc).any(wrote) {
        return (Vec::new(), None);
    }
    let (mut line, next) = watch_event(t, caused(Stage::EtcdWatch).collect(), now);
    if next.is_some() {
        return (line, next);
    }
    // The span of a member that stops before its commit ends without a result.
    let has_commit =
        |span: &&SpanRecord| span.passed && find!(span.attributes, Attribute::DbPage { .. } => ()).is_some();
    let committed = caused(Stage::DbPage).filter(has_commit).min_by_key(|span| span.end_event);
    line.extend(committed);
    let pending = committed.is_none() && caused(Stage::DbPage).any(|span| span.end.is_none());
    (line, pending.then_some(Stage::DbPage))
}

/// Follows a write's event from etcd to its clients, through an API server if one watches the key: by
/// preference the one that received the write.
fn watch_event<'a>(
    t: &'a TraceRecord,
    spans: Vec<&'a SpanRecord>,
    now: Time,
) -> (Vec<&'a SpanRecord>, Option<Stage>) {
    let to_api_server = |span: &SpanRecord| {
        find!(span.attributes, Attribute::EtcdWatchSent { watch_trace, .. } => {
            watch_trace.is_none()
        })
    };
    // Whether another server has received the event; `None` while it is in transit.
    let elsewhere = |sent: &SpanRecord| {
        let received = t.spans.iter().find(|span| span.parent == Some(sent.id))?;
        Some(server(t).is_some_and(|server| server != &*received.process))
    };
    let sent = spans
        .iter()
        .filter(|span| to_api_server(span) == Some(true))
        .min_by_key(|span| elsewhere(span).map_or(1, |elsewhere| if elsewhere { 2 } else { 0 }));
    if sent.is_some_and(|sent| elsewhere(sent) == Some(true) && is_recent(sent, now)) {
        return (Vec::new(), Some(Stage::EtcdWatch));
    }
    let Some(&sent) = sent.or(spans.iter().find(|span| to_api_server(span).is_some())) else {
        return (Vec::new(), spans.iter().any(|span| span.end.is_none()).then_some(Stage::EtcdWatch));
    };
    let mut line = vec![sent];
    for stage in [Stage::Decrypt, Stage::Deserialize, Stage::Reflector, Stage::WatchCache, Stage::Watcher] {
        let mut spans = t.spans_of(stage).filter(|span| span.parent == Some(sent.id)).peekable();
        let pending = spans.peek().is_some_and(|span| span.end.is_none());
        let passed: Vec<_> = spans.filter(|span| span.passed).collect();
        let last = line[line.len() - 1];
        // The step is the delivery to the last watcher, so that all of them are known.
        let receivers = find!(last.attributes, Attribute::WatchCache { receivers, .. } => *receivers);
        let complete = receivers.is_none_or(|receivers| passed.len() >= receivers) || !is_recent(last, now);
        if let Some(span) = passed.into_iter().max_by_key(|span| span.end_event).filter(|_| complete) {
            line.push(span);
            continue;
        }
        let in_transit = match stage {
            Stage::Decrypt => to_api_server(sent) == Some(true),
            Stage::Watcher => {
                find!(last.attributes, Attribute::WatchCache { receivers: 1.., .. } => ()).is_some()
            }
            _ => false,
        };
        if pending || in_transit && is_recent(last, now) {
            return (line, Some(stage));
        }
    }
    (line, None)
}
