//! A trace together with its steps, which is what every part of an explanation reads.

use crate::{Context, ending, provenance, steps};
use inspect::provenance::Provenance;
use protocol::query::Steps;
use sim::{SpanId, SpanRecord, TraceRecord};
use std::cell::OnceCell;
use trace::{Phase, Stage};

pub(crate) struct Walk<'a> {
    pub context: Context<'a>,
    pub t: &'a TraceRecord,
    pub steps: Steps,
    origins: OnceCell<Provenance>,
}

impl<'a> Walk<'a> {
    pub fn new(context: Context<'a>, t: &'a TraceRecord) -> Walk<'a> {
        Walk { context, t, steps: steps::of(t, context.sim.now()), origins: OnceCell::new() }
    }

    /// Returns the spans of a phase's steps, in order.
    pub fn spans(&self, phase: Phase) -> impl DoubleEndedIterator<Item = &'a SpanRecord> {
        let t = self.t;
        let own = self.steps.passed.iter().filter(move |step| step.phase == phase);
        own.filter_map(move |step| t.span(SpanId(step.span)))
    }

    /// Returns the span of a phase's last step of one stage.
    pub fn last(&self, phase: Phase, stage: Stage) -> Option<&'a SpanRecord> {
        self.spans(phase).rfind(|span| span.stage == Some(stage))
    }

    /// Returns the index of that step.
    pub fn step(&self, phase: Phase, stage: Stage) -> Option<usize> {
        self.steps.passed.iter().rposition(|step| step.phase == phase && step.stage == stage)
    }

    /// Returns the index of a phase's last step, other than the backend commit.
    pub fn last_step(&self, phase: Phase) -> Option<usize> {
        self.steps.passed.iter().rposition(|step| step.phase == phase && step.stage != Stage::DbPage)
    }

    /// Returns the spans of one stage that the described proposal caused, on any member or server.
    pub fn caused(&self, stage: Stage) -> impl DoubleEndedIterator<Item = &'a SpanRecord> + use<'a> {
        let (t, proposal) = (self.t, self.last(Phase::Replicate, Stage::Propose).map(|span| span.id));
        t.spans_of(stage).filter(move |span| proposal.is_some() && steps::proposal_of(t, span) == proposal)
    }

    /// Returns the phase that made the request fail. Without a failing step, the response is what is missing.
    pub fn failing_phase(&self) -> Option<Phase> {
        let step = self.steps.failure.map(|step| self.steps.passed[step].phase);
        step.or_else(|| {
            ending::failure(self.t).or_else(|| ending::watch_failure(self.t)).map(|_| Phase::Respond)
        })
    }

    /// Returns the origin of each field of the request's object.
    pub fn origins(&self) -> &Provenance {
        self.origins.get_or_init(|| provenance::of_trace(self.t))
    }
}
