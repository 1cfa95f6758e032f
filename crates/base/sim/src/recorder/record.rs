//! Recorded traces and spans.

use super::Payload;
use crate::Time;
use bytes::Bytes;
use std::rc::Rc;
use trace::{Attributes, Client, Modifies, Request, Stage};

/// Identifies a trace. IDs increase from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TraceId(pub u64);

/// Identifies a span among all traces. IDs increase from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SpanId(pub u64);

/// The trace context, propagated through calls and alongside network frames.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ctx {
    /// The request's trace.
    pub trace: TraceId,
    /// The parent of spans opened in this context; 0 for none.
    pub span: SpanId,
}

/// One execution of a stage, or of another named operation.
#[derive(Clone, Debug)]
pub struct SpanRecord {
    /// The span's ID.
    pub id: SpanId,
    /// The span that caused this one.
    pub parent: Option<SpanId>,
    /// The name of the stage or operation, for display.
    pub name: &'static str,
    /// `None` for an operation that is not a stage.
    pub stage: Option<Stage>,
    /// The process that did the work.
    pub process: Rc<str>,
    /// The start time.
    pub start: Time,
    /// The end time; `None` while the span is open.
    pub end: Option<Time>,
    /// The index of the simulation event in which the span was opened.
    pub start_event: u64,
    /// The index of the simulation event in which the stage was passed; 0 until then.
    pub end_event: u64,
    /// Set by [`super::Span::pass`], or when the span ends, unless by a crash or before its work has begun.
    pub passed: bool,
    /// The stage's decisions and results.
    pub attributes: Attributes,
    /// For a stage that has applied a log entry, the position of the store afterwards.
    pub position: Option<crate::history::Position>,
    pub(super) input: Option<Payload>,
    pub(super) output: Option<Payload>,
}

impl SpanRecord {
    /// Returns the input payload, unless it was not recorded or has been evicted.
    pub fn input(&self) -> Option<&Bytes> {
        self.input.as_deref()
    }

    /// Returns the output payload, unless it was not recorded or has been evicted.
    pub fn output(&self) -> Option<&Bytes> {
        self.output.as_deref()
    }

    /// Reports whether the span has an input or an output, without encoding either.
    pub fn has_payload(&self) -> bool {
        self.input.is_some() || self.output.is_some()
    }

    /// Marks the stage as passed in `event`. Returns false if it had been passed before.
    pub(super) fn pass(&mut self, event: u64) -> bool {
        if self.passed {
            return false;
        }
        (self.passed, self.end_event) = (true, event);
        true
    }
}

/// A request and all spans that it caused, including those of watch events.
#[derive(Clone, Debug)]
pub struct TraceRecord {
    /// The trace's ID.
    pub id: TraceId,
    /// The request.
    pub request: Request,
    /// What it can change. For a client of etcd, that is known once it has made its call.
    pub modifies: Modifies,
    /// The request's sender.
    pub client: Client,
    /// The command that sent it, which names its terminal. `None` for a component.
    pub command: Option<Rc<crate::Command>>,
    /// The run of the program that sent it, if a shell started that.
    pub run: Option<Rc<crate::ProgramRun>>,
    /// The controller or program that sent it.
    pub writer: Option<Rc<crate::Writer>>,
    /// If it wrote, the ID of the newest command that its causes lead back to.
    pub effect_of: Option<u64>,
    /// The start time.
    pub start: Time,
    /// The spans in start order.
    pub spans: Vec<SpanRecord>,
    pub(super) open_spans: u32,
    pub(super) last_end: Time,
    /// Bytes charged to the recorder's budget.
    pub(super) cost: usize,
}

impl TraceRecord {
    /// Reports whether `command` sent it.
    pub fn is_from(&self, command: &crate::Command) -> bool {
        self.command.as_ref().is_some_and(|own| own.id == command.id)
    }

    /// Reports whether any span is open.
    pub fn is_open(&self) -> bool {
        self.open_spans > 0
    }

    /// Returns the time at which the last span ended, or `None` while a span is open.
    pub fn end(&self) -> Option<Time> {
        (!self.is_open()).then_some(self.last_end)
    }

    /// Returns the spans of one stage in start order.
    pub fn spans_of(&self, stage: Stage) -> impl DoubleEndedIterator<Item = &SpanRecord> {
        self.spans.iter().filter(move |span| span.stage == Some(stage))
    }

    /// Returns a span of this trace.
    pub fn span(&self, id: SpanId) -> Option<&SpanRecord> {
        self.spans.get(self.spans.binary_search_by_key(&id, |span| span.id).ok()?)
    }

    pub(super) fn span_mut(&mut self, id: SpanId) -> Option<&mut SpanRecord> {
        let i = self.spans.binary_search_by_key(&id, |span| span.id).ok()?;
        self.spans.get_mut(i)
    }
}
