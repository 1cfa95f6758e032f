//! The little that a command's explanation needs of each request. A command can have thousands, so it is cached.

use crate::request_trace::{self, info};
use crate::walk::Walk;
use cluster::World;
use indexmap::IndexMap;
use protocol::explanation::{Explanation, Outcome};
use sim::{TraceId, TraceRecord};
use std::cell::RefCell;
use std::rc::Rc;
use trace::{Attribute, find};

/// Beyond this many requests, the cache starts again.
const MAX_CACHED: usize = 30_000;

pub(super) struct RequestSummary {
    /// Has only the summaries that the outcome depends on.
    pub explanation: Explanation,
    /// See [`protocol::explanation::command::SentRequest::status`].
    pub status: String,
    pub has_steps: bool,
    pub is_write: bool,
    pub has_merge: bool,
    /// The group and the resource in its URL; `None` if no server has parsed it, or if it is a call to etcd.
    pub resource: Option<(String, String)>,
}

/// What a summary depends on: the spans of its trace, and the starts and stops of members, which can undo a write.
#[derive(Clone, Copy, PartialEq)]
struct Version {
    spans: usize,
    members: (u32, usize),
}

/// The summaries of requests that have ended.
#[derive(Default)]
pub struct SummaryCache(RefCell<IndexMap<TraceId, (Version, Rc<RequestSummary>)>>);

impl SummaryCache {
    /// Returns a function that describes a request, or returns `None` if its trace has been evicted.
    pub(super) fn reader<'a>(&'a self, world: &'a World) -> impl Fn(u64) -> Option<Rc<RequestSummary>> + 'a {
        let slots = world.slots();
        let starts = slots.iter().map(|slot| slot.etcd.process(slot.index).starts()).sum();
        let members = (starts, slots.iter().filter(|slot| slot.is_running()).count());
        move |trace| {
            let (id, recorder) = (TraceId(trace), world.sim().trace());
            let (spans, is_open) = recorder.inspect(id, |t| (t.spans.len(), t.is_open()))?;
            let (version, mut cached) = (Version { spans, members }, self.0.borrow_mut());
            if let Some((_, summary)) = cached.get(&id).filter(|(at, _)| *at == version) {
                return Some(summary.clone());
            }
            let summary = Rc::new(recorder.inspect(id, |t| of(world, t))?);
            if cached.len() >= MAX_CACHED {
                cached.clear();
            }
            if !is_open
                && !matches!(summary.explanation.outcome, Outcome::InProgress | Outcome::Unknown { .. })
            {
                cached.insert(id, (version, summary.clone()));
            }
            Some(summary)
        }
    }
}

fn of(world: &World, t: &TraceRecord) -> RequestSummary {
    let walk = Walk::new(world.into(), t);
    let status = request_trace::outcome(t).map(|s| if s.code == 0 { s.reason } else { s.code.to_string() });
    let merges = |span: &sim::SpanRecord| find!(span.attributes, Attribute::ThreeWayMerge(_) => ()).is_some();
    RequestSummary {
        explanation: crate::explanation::explain_outcome(&walk),
        status: status.or_else(|| crate::ending::handled(t).map(|code| code.to_string())).unwrap_or_default(),
        has_steps: !walk.steps.passed.is_empty(),
        is_write: t.modifies.is_write(),
        has_merge: t.spans.iter().any(merges),
        resource: info(t).map(|info| (info.group.clone(), info.resource.clone())),
    }
}
