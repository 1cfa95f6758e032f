//! A trace together with its steps, which is what every part of an explanation reads.

use crate::spans::proposal_of;
use crate::{Context, ending, provenance, steps};
use inspect::provenance::Provenance;
use protocol::explanation::Failure;
use protocol::query::{RequestStep, Steps};
use sim::{Duration, SpanId, SpanRecord, TraceRecord};
use std::cell::OnceCell;
use std::ops::Range;
use std::rc::Rc;
use trace::{Attribute, Phase, Pipeline, Stage, find};

/// A member that gets an entry this long after its commit took no part in the request, but has caught up since.
const STRAGGLER: Duration = Duration::from_millis(100);

/// One attempt of a request. Only an update can have several.
#[derive(Clone)]
pub(crate) struct Walk<'a> {
    pub context: Context<'a>,
    pub t: &'a TraceRecord,
    pub steps: Rc<Steps>,
    /// The indexes of its steps. Those of Request, Respond and Notify belong to every attempt.
    pub attempt: Range<usize>,
    origins: Rc<OnceCell<Provenance>>,
    /// Keeps the path of the followed field once it has been chosen.
    pub followed: Rc<OnceCell<Option<String>>>,
}

impl<'a> Walk<'a> {
    /// Returns the last attempt.
    pub fn new(context: Context<'a>, t: &'a TraceRecord) -> Walk<'a> {
        let steps = Rc::new(steps::of(t, context.sim.now()));
        Walk {
            context,
            t,
            attempt: steps.attempt(usize::MAX),
            steps,
            origins: Rc::default(),
            followed: Rc::default(),
        }
    }

    /// Returns the attempt that includes a step.
    pub fn attempt_of(&self, step: usize) -> Walk<'a> {
        Walk { attempt: self.steps.attempt(step), ..self.clone() }
    }

    /// Reports whether another attempt follows.
    pub fn is_earlier(&self) -> bool {
        self.attempt.end != usize::MAX
    }

    /// Returns the attempt's steps, with their indexes.
    pub fn attempt_steps(&self) -> impl DoubleEndedIterator<Item = (usize, &RequestStep)> {
        self.steps.passed.iter().enumerate().filter(|(i, step)| {
            self.attempt.contains(i) || matches!(step.phase, Phase::Request | Phase::Respond | Phase::Notify)
        })
    }

    /// Returns the span of a step.
    pub fn span(&self, step: &RequestStep) -> &'a SpanRecord {
        self.t.span(SpanId(step.span)).expect("a step is a span of its trace")
    }

    /// Returns the spans of the steps up to the attempt's end, without those that only precede the response.
    pub fn spans_so_far(&self) -> impl DoubleEndedIterator<Item = &'a SpanRecord> {
        let steps = &self.steps.passed[..self.attempt.end.min(self.steps.passed.len())];
        steps
            .iter()
            .filter(|step| !matches!(step.phase, Phase::Respond | Phase::Notify))
            .map(|s| self.span(s))
    }

    /// Returns the spans of a phase's steps, in order.
    pub fn spans(&self, phase: Phase) -> impl DoubleEndedIterator<Item = &'a SpanRecord> {
        self.attempt_steps().filter(move |(_, step)| step.phase == phase).map(|(_, step)| self.span(step))
    }

    /// Returns the storage stage, which is in another phase for each kind of write.
    pub fn storage(&self) -> Option<&'a SpanRecord> {
        [Phase::Key, Phase::Replicate, Phase::Encode]
            .into_iter()
            .find_map(|phase| self.last(phase, Stage::Storage))
    }

    /// Returns the span of a phase's last step of one stage.
    pub fn last(&self, phase: Phase, stage: Stage) -> Option<&'a SpanRecord> {
        self.spans(phase).rfind(|span| span.stage == Some(stage))
    }

    /// Returns the index of that step.
    pub fn step(&self, phase: Phase, stage: Stage) -> Option<usize> {
        self.attempt_steps().rfind(|(_, step)| step.phase == phase && step.stage == stage).map(|(i, _)| i)
    }

    /// Returns the index of a phase's last step, other than the backend commit.
    pub fn last_step(&self, phase: Phase) -> Option<usize> {
        self.attempt_steps()
            .rfind(|(_, step)| step.phase == phase && step.stage != Stage::DbPage)
            .map(|(i, _)| i)
    }

    /// Returns the spans of one stage that the described proposal caused, on any member or server.
    pub fn caused(&self, stage: Stage) -> impl DoubleEndedIterator<Item = &'a SpanRecord> + use<'a> {
        let (t, proposal) = (self.t, self.last(Phase::Replicate, Stage::Propose).map(|span| span.id));
        t.spans_of(stage).filter(move |span| proposal.is_some() && proposal_of(t, span) == proposal)
    }

    /// Like [`Walk::caused`], without what a member did when it caught up later. A phase shows only these.
    pub fn caused_then(&self, stage: Stage) -> impl DoubleEndedIterator<Item = &'a SpanRecord> + use<'a> {
        let has_quorum =
            |span: &&SpanRecord| find!(span.attributes, Attribute::QuorumReached { .. } => ()).is_some();
        let decided = self.caused(Stage::Quorum).find(has_quorum).and_then(|span| span.end);
        let limit = decided.map(|committed| committed + STRAGGLER);
        self.caused(stage).filter(move |span| limit.is_none_or(|limit| span.start <= limit))
    }

    /// Returns the phase that made the request fail. Without a failing step, the response is what is missing.
    pub fn failing_phase(&self) -> Option<Phase> {
        let failure = ending::failure(self.t).or_else(|| ending::watch_failure(self.t))?;
        let is_sent = self.steps.pipeline == Pipeline::EtcdWrite
            && matches!(failure, Failure::Status { .. } | Failure::NoSpace(_));
        Some(match self.steps.failure.map(|step| self.steps.passed[step].phase) {
            // etcd has refused to propose the write. For an API server's transaction, that is in Replicate too.
            Some(Phase::Request) if is_sent => Phase::Replicate,
            phase => phase.unwrap_or(Phase::Respond),
        })
    }

    /// Returns the origin of each field of the request's object.
    pub fn origins(&self) -> &Provenance {
        self.origins.get_or_init(|| provenance::of_trace(self.t))
    }
}
