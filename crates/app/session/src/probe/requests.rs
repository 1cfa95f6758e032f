//! Summarizes traced requests for lesson goals.

use super::Probe;
use apimachinery::errors::qualified;
use explain::request_trace::{etcd_call, full_target, info, is_auxiliary, outcome, server};
use prost::Message;
use sim::{RunStatus, TraceRecord};
use std::collections::{BTreeMap, BTreeSet};
use trace::{Attribute, Client, Modifies, Note, Pipeline, ReadSource, Stage, find};
use wire::etcdserverpb::{RangeRequest, RangeResponse};

/// A request and its progress. All calls of an etcdctl command count as one, which has the ID of the first and the
/// response of the last. Its logins and streams, other than that of `etcdctl watch`, add nothing.
#[derive(Clone, Debug)]
pub struct RequestSummary {
    /// The trace ID; later requests have higher ones.
    pub trace: u64,
    /// The sender.
    pub client: Client,
    /// The process of the API server that received it, or empty.
    pub server: String,
    /// The HTTP method or the etcdctl command.
    pub verb: String,
    /// The path and query, or the etcdctl operands.
    pub target: String,
    /// The qualified resource, such as `deployments.apps`; empty for a non-resource URL.
    pub resource: String,
    /// The object name in the URL, if there is one.
    pub name: String,
    /// The HTTP status code; 0 until there is a response.
    pub code: u16,
    /// The reason of a failure `Status`, or the HTTP reason phrase on success.
    pub reason: String,
    /// The stages passed so far, in start order.
    pub stages: Vec<Stage>,
    /// The component that served a read.
    pub source: Option<ReadSource>,
    /// The error message of the response, or the error with which the client gave up; empty otherwise.
    pub message: String,
    /// The sequence of phases that it takes.
    pub pipeline: Pipeline,
    /// What it can change.
    pub modifies: Modifies,
    /// The command line of the program that sent it; empty for a component.
    pub command: String,
    /// The ID of the command that sent it; later commands have higher ones.
    pub command_id: Option<u64>,
    /// For etcdctl: its last Range call.
    pub range: Option<RangeSummary>,
    /// Whether it can have no more stages.
    pub ended: bool,
}

/// A Range call of etcdctl.
#[derive(Clone, Debug)]
pub struct RangeSummary {
    /// What it requested.
    pub request: RangeRequest,
    /// What it received; `None` until then, and after an error.
    pub response: Option<RangeResponse>,
}

fn range(t: &TraceRecord) -> Option<RangeSummary> {
    let (call, _) = etcd_call(t).filter(|(_, method)| *method == "Range")?;
    let response = t.spans_of(Stage::Response).next_back().and_then(|span| span.output());
    Some(RangeSummary {
        request: RangeRequest::decode(call.output()?.clone()).ok()?,
        response: response.and_then(|bytes| RangeResponse::decode(bytes.clone()).ok()),
    })
}

fn summarize(t: &TraceRecord) -> RequestSummary {
    let (info, outcome) = (info(t), outcome(t).unwrap_or_default());
    let mut routes = t.spans_of(Stage::Route).rev();
    let may_call =
        t.request.is_direct() && t.run.as_ref().is_some_and(|run| run.status.get() == RunStatus::Running);
    RequestSummary {
        trace: first_trace(t),
        client: t.client.clone(),
        server: server(t).unwrap_or_default().to_owned(),
        verb: t.request.verb().to_owned(),
        target: full_target(t),
        resource: info.map(|info| qualified(&info.group, &info.resource)).unwrap_or_default(),
        name: info.map(|info| info.name.clone()).unwrap_or_default(),
        code: outcome.code,
        reason: outcome.reason,
        stages: t.spans.iter().filter(|span| span.passed).filter_map(|span| span.stage).collect(),
        source: routes.find_map(|span| find!(span.attributes, Attribute::Served { source, .. } => *source)),
        message: outcome.message,
        pipeline: explain::steps::pipeline(t),
        modifies: t.modifies,
        command: t.run.as_ref().map(|run| shell::command_line(&run.args)).unwrap_or_default(),
        command_id: t.command.as_ref().map(|command| command.id),
        range: range(t),
        ended: !t.is_open() && !may_call,
    }
}

/// Returns [`RequestSummary::trace`].
fn first_trace(t: &TraceRecord) -> u64 {
    let of_request = |note: &Note| if let Note::Request { trace, .. } = note { Some(*trace) } else { None };
    let run = t.run.as_ref().filter(|_| t.client == Client::Etcdctl);
    run.and_then(|run| run.notes().iter().find_map(of_request)).unwrap_or(t.id.0)
}

fn is_instant(t: &TraceRecord) -> bool {
    t.spans.first().is_some_and(|span| span.attributes.0.contains(&Attribute::Instant))
}

/// Adds a trace to `all`, as a request of its own or as a later call of an etcdctl command.
fn add(all: &mut BTreeMap<u64, RequestSummary>, t: &TraceRecord) {
    let mut request = summarize(t);
    if is_instant(t) {
        (request.reason, request.message, request.stages) = Default::default();
    }
    if let Some(mut earlier) = all.remove(&request.trace) {
        earlier.stages.append(&mut request.stages);
        let (stages, modifies) =
            (std::mem::take(&mut earlier.stages), earlier.modifies.max(request.modifies));
        let ended = earlier.ended && request.ended;
        request = RequestSummary { stages, modifies, ended, ..if is_instant(t) { earlier } else { request } };
    }
    all.insert(request.trace, request);
}

/// Returns the body of an HTTP request, or the message of a call to etcd.
fn payload(t: &TraceRecord) -> Vec<u8> {
    let http = t.spans_of(Stage::Http).next().and_then(|span| span.input());
    let body = http.and_then(|all| Some(&all[all.windows(4).position(|end| end == b"\r\n\r\n")? + 4..]));
    let call = etcd_call(t).filter(|_| !is_instant(t)).and_then(|(call, _)| call.output());
    body.or(call.map(|message| &message[..])).unwrap_or_default().to_vec()
}

impl Probe<'_> {
    /// Lists the first `limit` requests of the command with this ID, each with its payload. Those with which kubectl
    /// only prepares its command are left out.
    pub fn requests_of(&self, command: u64, limit: usize) -> Vec<(RequestSummary, Vec<u8>)> {
        let (mut all, mut payloads) = (BTreeMap::new(), BTreeMap::<_, Vec<u8>>::new());
        self.world.sim().trace().for_each(|t| {
            let is_own = t.client.is_user() && t.command.as_ref().is_some_and(|own| own.id == command);
            let counts = t.client == Client::Etcdctl || !is_auxiliary(t);
            if is_own && counts && (all.len() < limit || all.contains_key(&first_trace(t))) {
                add(&mut all, t);
                payloads.entry(first_trace(t)).or_default().extend(payload(t));
            }
        });
        all.into_values().zip(payloads.into_values()).collect()
    }

    /// Explains the user's latest write, if there is one.
    pub fn last_write(&self) -> Option<protocol::explanation::Explanation> {
        let is_write = |t: &&TraceRecord| t.client.is_user() && t.modifies.is_write();
        let t = self.world.sim().trace().scan(sim::TraceId(0), |all| all.rev().find(is_write).cloned())?;
        Some(explain::request(self.world, &t))
    }

    /// Returns the phase in which the user's latest write failed, if it did.
    pub fn last_failed_phase(&self) -> Option<trace::Phase> {
        self.last_write()?.phases.iter().find(|report| report.failure.is_some()).map(|report| report.phase)
    }

    /// Lists the requests of the `wanted` clients that are newer than trace `after` or in `open`, oldest first.
    pub fn requests(
        &self,
        after: u64,
        open: &BTreeSet<u64>,
        wanted: fn(&Client) -> bool,
    ) -> Vec<RequestSummary> {
        let mut all = BTreeMap::new();
        self.world.sim().trace().for_each(|t| {
            let first = first_trace(t);
            if (first > after || open.contains(&first)) && wanted(&t.client) {
                add(&mut all, t);
            }
        });
        all.into_values().collect()
    }
}
