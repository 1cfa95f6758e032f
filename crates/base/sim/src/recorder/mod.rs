//! The trace: what every request did at every stage, with the payloads before and after.
//!
//! Payloads are shared slices, never copies. The budget is bounded: when it is used up, the payloads of the oldest traces
//! go first, then the traces themselves, so a bulk load keeps summaries and the last requests keep everything.
//!
//! A stage's event (what stepping stops at, what a breakpoint waits for) is the *end* of its span: by then its decision
//! and its payload after it can be seen, and the next stage has not begun.

mod payload;
mod span;
mod stage;

use payload::Payload;
pub use span::Span;
pub use stage::Stage;

use crate::{Latency, Sim, Time};
use bytes::Bytes;
use core::task::{Poll, Waker};
use std::borrow::Cow;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// Number of a trace: one request from its client to its answer, and what it caused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
pub struct TraceId(pub u64);

/// Number of a span, unique in a world.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
pub struct SpanId(pub u64);

/// Where in a trace something happens; handed down every call and beside every frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ctx {
    /// The request that all of it belongs to.
    pub trace: TraceId,
    /// The span that caused what comes next.
    pub span: SpanId,
}

/// How much is recorded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Detail {
    /// Spans with attributes and payloads.
    #[default]
    Full,
    /// Spans without payloads.
    Summary,
    /// Nothing.
    Off,
}

/// One stay of a request at a stage, or another named piece of work.
#[derive(Clone, Debug)]
pub struct SpanRecord {
    /// Its number.
    pub id: SpanId,
    /// The span that caused it.
    pub parent: Option<SpanId>,
    /// The stage's name, or the name of the work.
    pub name: &'static str,
    /// The stage, if it is one.
    pub stage: Option<Stage>,
    /// Name of the process that did it.
    pub process: Rc<str>,
    /// When it began.
    pub start: Time,
    /// When it ended; `None` while it runs.
    pub end: Option<Time>,
    /// Index of the event in which the stage was passed: in which the span ended, or [`Span::pass`] was called.
    pub end_event: u64,
    /// Whether the stage was passed. A span may go on after that, while it waits for what comes back.
    pub passed: bool,
    /// What it decided, as name and value, in the order noted.
    pub attributes: Vec<(&'static str, Cow<'static, str>)>,
    before: Option<Payload>,
    after: Option<Payload>,
}

impl SpanRecord {
    /// What came in.
    pub fn before(&self) -> Option<&Bytes> {
        self.before.as_deref()
    }

    /// What went out.
    pub fn after(&self) -> Option<&Bytes> {
        self.after.as_deref()
    }
}

/// A request with all its spans, in the order in which they began.
#[derive(Clone, Debug)]
pub struct TraceRecord {
    /// Its number.
    pub id: TraceId,
    /// What it is (`POST /api/v1/namespaces/default/pods`).
    pub title: String,
    /// Name of the process that sent it.
    pub client: Rc<str>,
    /// When it began.
    pub start: Time,
    /// In the order in which they began, those without a stage included.
    pub spans: Vec<SpanRecord>,
    /// How many of them have not ended.
    open: u32,
    /// When the last one of the others ended.
    ended: Time,
    cost: usize,
}

impl TraceRecord {
    /// Whether something of it is still under way.
    pub fn is_open(&self) -> bool {
        self.open > 0
    }

    /// When its last span ended; `None` while one runs.
    pub fn end(&self) -> Option<Time> {
        (self.open == 0).then_some(self.ended)
    }

    fn span(&mut self, id: SpanId) -> Option<&mut SpanRecord> {
        let i = self.spans.binary_search_by_key(&id, |s| s.id).ok()?;
        self.spans.get_mut(i)
    }
}

/// A stage that was just passed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passing {
    /// Index of the event in which that was.
    pub event: u64,
    /// The request.
    pub trace: TraceId,
    /// The span that passed it.
    pub span: SpanId,
    /// Where that was.
    pub stage: Stage,
}

/// Where requests stop or wait. Fields that are `None` match everything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hold {
    /// Only this request.
    pub trace: Option<TraceId>,
    /// Only before this stage.
    pub stage: Option<Stage>,
}

impl Hold {
    fn matches(&self, trace: TraceId, stage: Stage) -> bool {
        self.trace.is_none_or(|t| t == trace) && self.stage.is_none_or(|s| s == stage)
    }
}

/// Where the run stops: like [`Hold`], and only for requests whose title has every one of these words.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Breakpoint {
    /// Which request, and the stage at whose end it stops.
    pub at: Hold,
    /// Parts between blanks, slashes and question marks: `PUT`, `configmaps`.
    pub words: Vec<String>,
}

impl Breakpoint {
    fn matches(&self, trace: TraceId, title: &str, stage: Stage) -> bool {
        let named = |word: &String| title.split([' ', '/', '?']).any(|part| part == word);
        self.at.matches(trace, stage) && self.words.iter().all(named)
    }
}

/// Bytes of payload and records that a world's trace may hold.
const BUDGET: usize = 48 << 20;
/// Traces that are kept even when the budget is used up.
const KEPT: usize = 8;
/// What a record costs beside its payload, about.
const RECORD_COST: usize = 256;

#[derive(Default)]
pub(crate) struct TraceState {
    detail: Detail,
    /// Whether [`BUDGET`] does not count.
    unbounded: bool,
    next_trace: u64,
    next_span: u64,
    /// By their numbers.
    traces: VecDeque<TraceRecord>,
    cost: usize,
    last: Option<Passing>,
    /// The process that is crashing at this moment.
    dying: Option<Box<str>>,
    passings: u64,
    breakpoints: Vec<Breakpoint>,
    holds: Vec<Hold>,
    waiting: Vec<(TraceId, Stage, Waker)>,
    links: BTreeMap<u64, Ctx>,
}

/// A handle to the trace. Clones refer to the same trace.
#[derive(Clone)]
pub struct Trace(pub(crate) Sim);

impl Trace {
    fn with<T>(&self, f: impl FnOnce(&mut TraceState) -> T) -> T {
        f(&mut self.0.0.trace.borrow_mut())
    }

    /// How much is recorded.
    pub fn detail(&self) -> Detail {
        self.with(|t| t.detail)
    }

    /// Records more or less from now on.
    pub fn set_detail(&self, detail: Detail) {
        self.with(|t| t.detail = detail);
    }

    /// Keeps every trace whole, however much memory that takes.
    pub fn keep_all(&self) {
        self.with(|t| t.unbounded = true);
    }

    /// Begins a trace: a request called `title`, sent by `client`. Its context has no span yet.
    pub fn begin(&self, title: &str, client: &str) -> Ctx {
        let now = self.0.now();
        self.with(|t| {
            t.next_trace += 1;
            let id = TraceId(t.next_trace);
            if t.detail != Detail::Off {
                let cost = RECORD_COST + title.len();
                let record = TraceRecord {
                    id,
                    title: title.to_owned(),
                    client: client.into(),
                    start: now,
                    spans: Vec::new(),
                    open: 0,
                    ended: now,
                    cost,
                };
                t.traces.push_back(record);
                t.cost += cost;
                t.trim();
            }
            Ctx { trace: id, span: SpanId(0) }
        })
    }

    /// Opens a span that is not a stage (or one whose waiting and latency the caller does itself).
    pub fn span(&self, ctx: &Ctx, name: &'static str, stage: Option<Stage>, process: &str) -> Span {
        let now = self.0.now();
        let id = self.with(|t| {
            t.next_span += 1;
            let id = SpanId(t.next_span);
            if let Some(record) = t.get_mut(ctx.trace) {
                // The same few processes come again and again.
                let known = record.spans.iter().rev().find(|s| &*s.process == process);
                let process = known.map_or_else(|| process.into(), |s| s.process.clone());
                record.spans.push(SpanRecord {
                    id,
                    parent: (ctx.span.0 != 0).then_some(ctx.span),
                    name,
                    stage,
                    process,
                    start: now,
                    end: None,
                    end_event: 0,
                    passed: false,
                    attributes: Vec::new(),
                    before: None,
                    after: None,
                });
                record.open += 1;
                record.cost += RECORD_COST;
                t.cost += RECORD_COST;
            }
            id
        });
        Span::new(self.clone(), Ctx { trace: ctx.trace, span: id }, stage)
    }

    /// Remembers which request an identifier of a protocol belongs to (etcd: the id in a request's Raft entry).
    pub fn link(&self, id: u64, ctx: Ctx) {
        self.with(|t| {
            t.links.insert(id, ctx);
            while t.links.len() > 4096 {
                t.links.pop_first();
            }
        });
    }

    /// The request that [`Trace::link`] remembered for `id`.
    pub fn linked(&self, id: u64) -> Option<Ctx> {
        self.with(|t| t.links.get(&id).copied())
    }

    /// Notes something on the span that `ctx` names; see [`Span::set`].
    pub fn note(&self, ctx: Ctx, name: &'static str, value: impl Into<String>) {
        self.attribute(ctx, name, value.into().into());
    }

    fn attribute(&self, ctx: Ctx, name: &'static str, value: Cow<'static, str>) {
        self.with(|t| {
            let cost = value.len() + 32;
            let Some(trace) = t.get_mut(ctx.trace) else { return };
            let Some(r) = trace.span(ctx.span) else { return };
            r.attributes.push((name, value));
            trace.cost += cost;
            t.cost += cost;
        });
    }

    /// Number of the trace that began last; 0 if none has.
    pub fn newest(&self) -> TraceId {
        self.with(|t| TraceId(t.next_trace))
    }

    /// A trace, if it is still held.
    pub fn get(&self, id: TraceId) -> Option<TraceRecord> {
        self.with(|t| t.get(id).cloned())
    }

    /// Looks at every trace held, oldest first, without copying.
    pub fn for_each(&self, f: impl FnMut(&TraceRecord)) {
        self.look(TraceId(0), |all| all.for_each(f));
    }

    /// Looks at the traces held that began after one, oldest first, without copying.
    pub fn look<T>(
        &self,
        after: TraceId,
        f: impl FnOnce(&mut dyn DoubleEndedIterator<Item = &TraceRecord>) -> T,
    ) -> T {
        self.with(|t| f(&mut t.traces.range(t.traces.partition_point(|r| r.id <= after)..)))
    }

    /// Lets go of the traces that are not worth keeping any longer.
    pub fn forget(&self, spent: &dyn Fn(&TraceRecord) -> bool) {
        self.with(|t| {
            t.traces.retain(|record| !spent(record));
            t.cost = t.traces.iter().map(|record| record.cost).sum();
        });
    }

    /// While a process crashes, its spans end without having passed their stages.
    pub(crate) fn crashing(&self, process: Option<&str>) {
        self.with(|t| t.dying = process.map(Into::into));
    }

    /// The stage passed last.
    pub fn last_passing(&self) -> Option<Passing> {
        self.with(|t| t.last.clone())
    }

    /// How many stages were passed so far, by all requests.
    pub fn passings(&self) -> u64 {
        self.with(|t| t.passings)
    }

    /// Stops the run after a stage that matches was passed.
    pub fn set_breakpoints(&self, points: Vec<Hold>) {
        self.break_at(points.into_iter().map(|at| Breakpoint { at, words: Vec::new() }).collect());
    }

    /// [`Trace::set_breakpoints`] for chosen requests.
    pub fn break_at(&self, points: Vec<Breakpoint>) {
        self.with(|t| t.breakpoints = points);
    }

    /// The breakpoints in force.
    pub fn breakpoints(&self) -> Vec<Breakpoint> {
        self.with(|t| t.breakpoints.clone())
    }

    /// Requests that match wait before the stage while the world goes on.
    pub fn hold(&self, hold: Hold) {
        self.with(|t| t.holds.push(hold));
    }

    /// Ends a hold; what waited goes on.
    pub fn release(&self, hold: &Hold) {
        let wakers: Vec<Waker> = self.with(|t| {
            t.holds.retain(|h| h != hold);
            let holds = t.holds.clone();
            let (stay, go): (Vec<_>, Vec<_>) = core::mem::take(&mut t.waiting)
                .into_iter()
                .partition(|(trace, stage, _)| holds.iter().any(|h| h.matches(*trace, *stage)));
            t.waiting = stay;
            go.into_iter().map(|(_, _, w)| w).collect()
        });
        wakers.into_iter().for_each(Waker::wake);
    }

    /// The holds in force.
    pub fn holds(&self) -> Vec<Hold> {
        self.with(|t| t.holds.clone())
    }

    /// Requests that wait at a hold, with the stage before which they wait.
    pub fn waiting(&self) -> Vec<(TraceId, Stage)> {
        self.with(|t| t.waiting.iter().map(|(t, s, _)| (*t, *s)).collect())
    }
}

impl TraceState {
    /// Keeps within the budget: payloads of old traces first, then the traces.
    fn trim(&mut self) {
        if self.unbounded || self.cost <= BUDGET {
            return;
        }
        let last = self.traces.len().saturating_sub(KEPT);
        for record in self.traces.iter_mut().take(last) {
            let mut freed = 0;
            for s in &mut record.spans {
                freed += s.before.take().map_or(0, |b| b.cost()) + s.after.take().map_or(0, |b| b.cost());
            }
            record.cost -= freed.min(record.cost);
            self.cost -= freed.min(self.cost);
            if self.cost <= BUDGET / 4 * 3 {
                return;
            }
        }
        while self.cost > BUDGET / 4 * 3 && self.traces.len() > KEPT {
            let Some(gone) = self.traces.pop_front() else { break };
            self.cost -= gone.cost.min(self.cost);
        }
    }

    fn place(&self, id: TraceId) -> Option<usize> {
        // One number follows the other, at least among the newest.
        let later = self.traces.back()?.id.0.checked_sub(id.0)?;
        let i = (self.traces.len() as u64 - 1).saturating_sub(later) as usize;
        let there = self.traces.get(i).is_some_and(|r| r.id == id);
        if there { Some(i) } else { self.traces.binary_search_by_key(&id, |r| r.id).ok() }
    }

    fn get(&self, id: TraceId) -> Option<&TraceRecord> {
        self.traces.get(self.place(id)?)
    }

    fn get_mut(&mut self, id: TraceId) -> Option<&mut TraceRecord> {
        let i = self.place(id)?;
        self.traces.get_mut(i)
    }
}

impl Sim {
    /// Arrives at a stage: opens its span, takes the stage's virtual time, and waits if the request is held there,
    /// before any of the stage's work is done. The span's end is the stage's event.
    pub async fn stage(&self, ctx: &Ctx, stage: Stage, process: &str) -> Span {
        let trace = self.trace();
        let span = trace.span(ctx, stage.name(), Some(stage), process);
        let took = self.with_latencies(|l| l.of(Latency::Stage(stage)));
        self.sleep(took).await;
        core::future::poll_fn(|cx| {
            trace.with(|t| {
                if !t.holds.iter().any(|h| h.matches(ctx.trace, stage)) {
                    return Poll::Ready(());
                }
                t.waiting.retain(|(id, s, _)| (*id, *s) != (ctx.trace, stage));
                t.waiting.push((ctx.trace, stage, cx.waker().clone()));
                Poll::Pending
            })
        })
        .await;
        span
    }
}
