//! The trace recorder: the spans, attributes and payloads of each request, and cluster events.
//!
//! Memory is bounded. Over budget, the recorder evicts the payloads of the oldest traces and then the traces
//! themselves, so the most recent requests stay complete during a bulk load. Before that, it evicts the components'
//! requests that are not effects of the latest commands, and then the later effects of each.
//!
//! Stepping and breakpoints stop when a stage is *passed*, normally at the end of its span. At that point its
//! attributes and output are recorded and the next stage has not run.

mod breakpoint;
mod payload;
mod record;
mod span;

pub use breakpoint::{Breakpoint, Hold};
pub use payload::Payload;
pub use record::{Ctx, SpanId, SpanRecord, TraceId, TraceRecord};
pub use span::Span;

use crate::Sim;
use indexmap::IndexMap;
use std::collections::VecDeque;
use trace::{Attribute, Attributes, Client, ClusterEvent, ClusterEventKind, Modifies, Request, Stage};

/// The memory budget for records and payloads, in bytes.
const BUDGET: usize = 48 << 20;
/// The number of recent traces that are never evicted.
const MIN_TRACES: usize = 8;
/// The number of recent traces that are not evicted in favour of older ones.
const RECENT_TRACES: u64 = 512;
/// The number of a command's first effects that are preferred to its later ones.
const FIRST_EFFECTS: usize = 100;
/// The estimated size of a trace or span record without its attributes and payloads.
const RECORD_COST: usize = 256;
/// The estimated size of an attribute and its strings.
const ATTRIBUTE_COST: usize = 96;
const MAX_LINKS: usize = 4096;
const MAX_CLUSTER_EVENTS: usize = 1024;

/// The level of detail that is recorded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Detail {
    /// Spans with attributes and payloads.
    #[default]
    Full,
    /// Spans with attributes only.
    Summary,
    /// No spans.
    Off,
}

/// A stage that a request has passed.
#[derive(Clone, Copy, Debug)]
pub struct Completion {
    /// The request.
    pub trace: TraceId,
    /// The stage's span.
    pub span: SpanId,
    /// The stage.
    pub stage: Stage,
}

#[derive(Default)]
pub(crate) struct TraceState {
    detail: Detail,
    /// Disables [`BUDGET`].
    unbounded: bool,
    /// The ID of the oldest command whose effects are preferred.
    oldest_kept: u64,
    last_trace_id: u64,
    last_span_id: u64,
    /// Sorted by ID.
    traces: VecDeque<TraceRecord>,
    cost: usize,
    last_completion: Option<Completion>,
    completions: u64,
    /// The process whose tasks a crash is dropping.
    crashing: Option<Box<str>>,
    breakpoints: Vec<Breakpoint>,
    holds: Vec<Hold>,
    waiting: Vec<breakpoint::Waiter>,
    links: IndexMap<u64, Ctx>,
    /// The keys of `links`, oldest first. An ID's value says nothing about its age: it starts with the member's.
    link_order: VecDeque<u64>,
    cluster_events: VecDeque<ClusterEvent>,
}

/// A handle to the simulation's recorder.
#[derive(Clone)]
pub struct Trace(pub(crate) Sim);

impl Trace {
    fn with<T>(&self, f: impl FnOnce(&mut TraceState) -> T) -> T {
        f(&mut self.0.0.trace.borrow_mut())
    }

    /// Returns the level of detail.
    pub fn detail(&self) -> Detail {
        self.with(|t| t.detail)
    }

    /// Sets the level of detail for future records.
    pub fn set_detail(&self, detail: Detail) {
        self.with(|t| t.detail = detail);
    }

    /// Disables the memory budget, and the limits of the journal and of the list of commands.
    pub fn keep_all(&self) {
        self.with(|t| t.unbounded = true);
        self.0.0.journal.borrow_mut().unbounded = true;
        self.0.0.client_commands.borrow_mut().unbounded = true;
    }

    /// Marks a trace as an effect of `command`, and prefers the effects of the commands from `oldest` on.
    pub(crate) fn keep(&self, id: TraceId, command: u64, oldest: u64) {
        self.with(|t| {
            t.oldest_kept = oldest;
            t.get_mut(id).into_iter().for_each(|record| record.effect_of = Some(command));
        });
    }

    /// Starts a trace and returns its root context.
    pub fn begin(&self, request: Request, client: Client) -> Ctx {
        let (start, crate::Attribution { writer, cause, run }) = (self.0.now(), self.0.attribution());
        // A server can send requests of its own while it serves a command.
        let (command, run) = if client.is_user() { (cause.command().cloned(), run) } else { (None, None) };
        let modifies =
            if request.is_direct() { Modifies::Nothing } else { Modifies::of_http(request.verb()) };
        self.0.journal().list_command(modifies);
        if let Some(run) = &run {
            run.has_sent_request.set(true);
            run.tried_to_write.update(|tried| tried || modifies.is_write());
            self.0.note(trace::Note::Request { trace: self.newest().0 + 1, request: request.clone() });
        }
        self.with(|t| {
            t.last_trace_id += 1;
            let id = TraceId(t.last_trace_id);
            if t.detail != Detail::Off {
                let (cost, spans) = (RECORD_COST + request.target().len(), Vec::new());
                let record = TraceRecord {
                    id,
                    request,
                    modifies,
                    client,
                    command,
                    run,
                    writer,
                    effect_of: None,
                    start,
                    spans,
                    open_spans: 0,
                    last_end: start,
                    cost,
                };
                t.traces.push_back(record);
                t.cost += cost;
                t.enforce_budget();
            }
            Ctx { trace: id, span: SpanId(0) }
        })
    }

    /// Records what a call to etcd can change. An API server's calls add nothing to its request's HTTP method, so
    /// `modifies` is called only for a [direct](Request::is_direct) one.
    pub fn record_call(&self, id: TraceId, modifies: impl FnOnce() -> Modifies) {
        let recorded = self.with(|t| {
            let record = t.get_mut(id).filter(|record| record.request.is_direct())?;
            record.modifies = record.modifies.max(modifies());
            record
                .run
                .iter()
                .filter(|_| record.modifies.is_write())
                .for_each(|run| run.tried_to_write.set(true));
            Some(record.modifies)
        });
        recorded.into_iter().for_each(|modifies| self.0.journal().list_command(modifies));
    }

    /// Opens a span for an operation that is not a stage.
    pub fn span(&self, ctx: &Ctx, name: &'static str, process: &str) -> Span {
        self.open(ctx, name, None, process)
    }

    /// Opens a stage's span. Unlike [`Sim::stage`], this adds no latency and ignores holds.
    pub fn stage_span(&self, ctx: &Ctx, stage: Stage, process: &str) -> Span {
        self.open(ctx, stage.name(), Some(stage), process)
    }

    fn open(&self, ctx: &Ctx, name: &'static str, stage: Option<Stage>, process: &str) -> Span {
        let (start, start_event) = (self.0.now(), self.0.event());
        let id = self.with(|t| {
            t.last_span_id += 1;
            let id = SpanId(t.last_span_id);
            if let Some(record) = t.get_mut(ctx.trace) {
                // Share the process name with an earlier span to save an allocation.
                let earlier = record.spans.iter().rev().find(|s| &*s.process == process);
                let process = earlier.map_or_else(|| process.into(), |s| s.process.clone());
                record.spans.push(SpanRecord {
                    id,
                    parent: (ctx.span.0 != 0).then_some(ctx.span),
                    name,
                    stage,
                    process,
                    start,
                    end: None,
                    start_event,
                    end_event: 0,
                    passed: false,
                    attributes: Attributes::default(),
                    position: None,
                    input: None,
                    output: None,
                });
                record.open_spans += 1;
                record.cost += RECORD_COST;
                t.cost += RECORD_COST;
            }
            id
        });
        Span { trace: self.clone(), ctx: Ctx { trace: ctx.trace, span: id }, stage, entered: true }
    }

    /// Records an attribute on the span of `ctx`, if that span is retained.
    pub fn record(&self, ctx: Ctx, attribute: Attribute) {
        self.with(|t| {
            let Some(span) = t.charge(ctx, ATTRIBUTE_COST) else { return };
            // Most spans have one or two attributes; `push` alone would allocate four.
            if span.attributes.0.is_empty() {
                span.attributes.0.reserve_exact(2);
            }
            span.attributes.0.push(attribute);
        });
    }

    /// Like [`Trace::record`], unless the span has that attribute already.
    pub fn record_once(&self, ctx: Ctx, attribute: Attribute) {
        let has_it =
            |t: &TraceRecord| t.span(ctx.span).is_some_and(|span| span.attributes.0.contains(&attribute));
        if self.inspect(ctx.trace, has_it) == Some(false) {
            self.record(ctx, attribute);
        }
    }

    /// Records a cluster event at the current time.
    pub fn record_cluster_event(&self, process: &str, kind: ClusterEventKind, log_line: &str) {
        let event =
            ClusterEvent { time: self.0.now().0, process: process.into(), kind, log_line: log_line.into() };
        self.with(|t| {
            if t.cluster_events.len() == MAX_CLUSTER_EVENTS {
                t.cluster_events.pop_front();
            }
            t.cluster_events.push_back(event);
        });
    }

    /// Returns the retained cluster events that match `filter`, oldest first.
    pub fn cluster_events(&self, filter: impl Fn(&ClusterEvent) -> bool) -> Vec<ClusterEvent> {
        self.with(|t| t.cluster_events.iter().filter(|event| filter(event)).cloned().collect())
    }

    /// Associates a protocol-level ID, such as the request ID in a Raft entry, with a trace context.
    pub fn link(&self, id: u64, ctx: Ctx) {
        self.with(|t| {
            if t.links.insert(id, ctx).is_none() {
                t.link_order.push_back(id);
            }
            if t.links.len() > MAX_LINKS
                && let Some(oldest) = t.link_order.pop_front()
            {
                t.links.swap_remove(&oldest);
            }
        });
    }

    /// Returns the context that [`Trace::link`] associated with `id`.
    pub fn linked(&self, id: u64) -> Option<Ctx> {
        self.with(|t| t.links.get(&id).copied())
    }

    /// Returns the ID of the most recent trace; 0 if there is none.
    pub fn newest(&self) -> TraceId {
        self.with(|t| TraceId(t.last_trace_id))
    }

    /// Returns a copy of a trace, unless it has been evicted.
    pub fn get(&self, id: TraceId) -> Option<TraceRecord> {
        self.with(|t| t.get(id).cloned())
    }

    /// Calls `f` with a trace, unless it has been evicted. `f` must not use the recorder.
    pub fn inspect<T>(&self, id: TraceId, f: impl FnOnce(&TraceRecord) -> T) -> Option<T> {
        self.with(|t| t.get(id).map(f))
    }

    /// Calls `f` with each retained trace, oldest first. `f` must not use the recorder.
    pub fn for_each(&self, f: impl FnMut(&TraceRecord)) {
        self.scan(TraceId(0), |all| all.for_each(f));
    }

    /// Calls `f` with the retained traces newer than `after`, oldest first. `f` must not use the recorder.
    pub fn scan<T>(
        &self,
        after: TraceId,
        f: impl FnOnce(&mut dyn DoubleEndedIterator<Item = &TraceRecord>) -> T,
    ) -> T {
        self.with(|t| f(&mut t.traces.range(t.traces.partition_point(|r| r.id <= after)..)))
    }

    /// Evicts the traces that match `filter`.
    pub fn evict(&self, filter: &dyn Fn(&TraceRecord) -> bool) {
        self.with(|t| {
            t.traces.retain(|record| !filter(record));
            t.cost = t.traces.iter().map(|record| record.cost).sum();
        });
    }

    /// Sets the process that is crashing. Its spans end without passing their stages.
    pub(crate) fn crashing(&self, process: Option<&str>) {
        self.with(|t| t.crashing = process.map(Into::into));
    }

    /// Returns the stage that was passed most recently, by any request.
    pub fn last_completion(&self) -> Option<Completion> {
        self.with(|t| t.last_completion)
    }

    /// Returns the number of stages that all requests have passed.
    pub fn completions(&self) -> u64 {
        self.with(|t| t.completions)
    }
}

impl TraceState {
    /// If over budget, evicts old payloads and then old traces until a quarter of the budget is free.
    fn enforce_budget(&mut self) {
        if self.unbounded || self.cost <= BUDGET {
            return;
        }
        let (recent, oldest_kept) = (self.last_trace_id.saturating_sub(RECENT_TRACES), self.oldest_kept);
        for kept_effects in [usize::MAX, FIRST_EFFECTS] {
            let mut seen = IndexMap::<u64, usize>::new();
            self.traces.retain(|record| {
                let is_kept = match record.effect_of.filter(|command| *command >= oldest_kept) {
                    Some(command) => *seen.entry(command).and_modify(|n| *n += 1).or_default() < kept_effects,
                    None => record.client.is_user(),
                };
                let is_recent = record.id.0 >= recent || record.is_open();
                let evicts = self.cost > BUDGET / 4 * 3 && !is_recent && !is_kept;
                self.cost -= if evicts { record.cost.min(self.cost) } else { 0 };
                !evicts
            });
            if self.cost <= BUDGET / 4 * 3 {
                return;
            }
        }
        let evictable = self.traces.len().saturating_sub(MIN_TRACES);
        for record in self.traces.iter_mut().take(evictable) {
            let mut freed = 0;
            for s in &mut record.spans {
                freed += s.input.take().map_or(0, |p| p.cost()) + s.output.take().map_or(0, |p| p.cost());
            }
            record.cost -= freed.min(record.cost);
            self.cost -= freed.min(self.cost);
            if self.cost <= BUDGET / 4 * 3 {
                return;
            }
        }
        while self.cost > BUDGET / 4 * 3 && self.traces.len() > MIN_TRACES {
            let Some(evicted) = self.traces.pop_front() else { break };
            self.cost -= evicted.cost.min(self.cost);
        }
    }

    /// Adds `cost` to the budget of the trace of `ctx` and returns its span.
    fn charge(&mut self, ctx: Ctx, cost: usize) -> Option<&mut SpanRecord> {
        let i = self.position(ctx.trace)?;
        self.cost += cost;
        self.traces[i].cost += cost;
        self.traces[i].span_mut(ctx.span)
    }

    fn position(&self, id: TraceId) -> Option<usize> {
        // Recent IDs are consecutive, so try the offset from the end before searching.
        let offset = self.traces.back()?.id.0.checked_sub(id.0)?;
        let i = (self.traces.len() as u64 - 1).saturating_sub(offset) as usize;
        if self.traces[i].id == id { Some(i) } else { self.traces.binary_search_by_key(&id, |r| r.id).ok() }
    }

    fn get(&self, id: TraceId) -> Option<&TraceRecord> {
        self.traces.get(self.position(id)?)
    }

    fn get_mut(&mut self, id: TraceId) -> Option<&mut TraceRecord> {
        let i = self.position(id)?;
        self.traces.get_mut(i)
    }
}
