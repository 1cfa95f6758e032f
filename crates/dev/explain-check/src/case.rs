//! One explanation, and the evidence about its request.

use crate::history::{History, Write};
use apimachinery::json::Json;
use bytes::Bytes;
use explain::Context;
use mvcc::Row;
use protocol::explanation::{Explanation, Failure, Summary};
use protocol::query::Steps;
use sim::{SpanRecord, TraceRecord};
use trace::{Attribute, Stage, find};
use wire::Message;
use wire::etcdserverpb::CompactionResponse;

/// The resources that the API server writes on behalf of another object.
const ALLOCATED: [&str; 5] =
    ["/ipaddresses", "/ranges", "/endpoints/", "/poddisruptionbudgets", "/resourcequotas"];

pub struct Case<'a> {
    pub context: Context<'a>,
    pub history: &'a History,
    pub t: &'a TraceRecord,
    pub e: &'a Explanation,
    pub steps: Steps,
    /// The revisions that hold the request's own changes, on every member.
    pub writes: Vec<&'a Write>,
    /// Whether the history covers the members that served the request. It lacks an etcd that a script starts itself.
    pub observed: bool,
    /// The body of an HTTP response, if it is an object.
    pub body: Option<Json>,
}

impl<'a> Case<'a> {
    pub fn new(
        context: Context<'a>,
        history: &'a History,
        t: &'a TraceRecord,
        e: &'a Explanation,
    ) -> Case<'a> {
        let is_direct = t.request.is_direct();
        let is_allocation = |row: &Row| {
            let key = String::from_utf8_lossy(&row.kv.key);
            !is_direct
                && ALLOCATED
                    .iter()
                    .any(|name| key.contains(name) && !t.request.path().contains(name.trim_end_matches('/')))
        };
        let is_own = |write: &&Write| {
            write.cause.is_some_and(|cause| cause.trace == t.id) && !write.rows.iter().all(is_allocation)
        };
        let is_member = |span: &SpanRecord| {
            (0..context.etcd.len()).any(|slot| *context.etcd.process(slot).name() == *span.process)
        };
        let response = t.spans_of(Stage::Response).next_back().and_then(SpanRecord::output);
        Case {
            context,
            history,
            t,
            e,
            steps: explain::steps::of(t, context.sim.now()),
            writes: history.writes.iter().filter(is_own).collect(),
            observed: t.spans_of(Stage::Propose).chain(t.spans_of(Stage::Range)).all(is_member),
            body: response.filter(|_| !is_direct).and_then(|body| inspect::object_json(body).ok()?),
        }
    }

    pub fn summaries(&self) -> impl Iterator<Item = &'a Summary> + use<'a> {
        self.e.phases.iter().filter_map(|report| report.summary.as_ref())
    }

    /// Returns the request's last write, on the first member that applied it.
    pub fn last_write(&self) -> Option<&'a Write> {
        self.writes.iter().copied().rev().max_by_key(|write| write.revision)
    }

    /// Returns the span that holds the response.
    pub fn response(&self) -> Option<&'a SpanRecord> {
        self.t.spans_of(Stage::Response).rfind(|span| span.passed)
    }

    /// Reports whether the explanation lets the client receive a response.
    pub fn is_delivered(&self) -> bool {
        let mut failures = self.e.phases.iter().filter_map(|report| report.failure.as_ref());
        failures.all(|failure| matches!(failure, Failure::Status { .. } | Failure::NoSpace(_)))
    }

    /// Returns the HTTP status with which the handler returned.
    pub fn status(&self) -> Option<u16> {
        find!(self.t.spans_of(Stage::Http).next()?.attributes, Attribute::Handled(code) => *code)
    }

    /// Returns the revision in the header of a gRPC response.
    pub fn header_revision(&self) -> Option<i64> {
        let response = self.response().filter(|_| self.steps.pipeline.is_direct())?.output()?;
        // This message has only the header, with which every response starts.
        Some(CompactionResponse::decode(response.clone()).ok()?.header?.revision)
    }

    /// Returns the data of the entries that the request proposed.
    pub fn proposals(&self) -> Vec<&'a Bytes> {
        self.t.spans_of(Stage::Propose).filter_map(SpanRecord::output).collect()
    }
}
