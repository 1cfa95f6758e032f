//! The sequence of steps through a request, and how a cursor moves along it.

use serde::{Deserialize, Serialize};
use trace::{Phase, Pipeline, Stage};

use crate::SpanId;

/// The stages of a request in reading order: up to the response, then one watch event, then the backend commit.
/// Followers' repetitions of a stage are left out.
///
/// The list grows at its end while the request runs, so an index identifies a step. The steps of an
/// [update](Pipeline::Update) can return to an earlier phase. In the other pipelines they never do: when a request
/// starts again, its earlier steps move into the phase in which it does.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Steps {
    /// The phases that the request can pass.
    pub pipeline: Pipeline,
    /// The steps so far.
    pub passed: Vec<RequestStep>,
    /// The step that follows them unless a fault intervenes; `None` at the end, or while a response is in transit.
    pub next: Option<(Stage, Phase)>,
    /// Whether no further step is expected.
    pub finished: bool,
    /// The index of the step that made the request fail. A request can also fail for lack of a response.
    pub failure: Option<usize>,
    /// For an update: the index of each step that returns from Store to begin another *attempt*.
    pub retries: Vec<usize>,
}

/// One stage of a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestStep {
    /// The stage's span.
    pub span: SpanId,
    /// The stage.
    pub stage: Stage,
    /// The phase that it is part of.
    pub phase: Phase,
    /// The index of the simulation event to rewind to for this step.
    pub event: u64,
    /// Whether the stage failed or never finished. The request may still succeed by retrying.
    pub failed: bool,
}

/// How far one press of Next or Back moves.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Stride {
    /// To the last step of a phase.
    #[default]
    Phase,
    /// To the adjacent step.
    Stage,
}

impl Steps {
    /// Returns the indexes of the attempt that includes step `index`. The last attempt has no end.
    pub fn attempt(&self, index: usize) -> std::ops::Range<usize> {
        let (before, after) = self.retries.split_at(self.retries.partition_point(|start| *start <= index));
        before.last().copied().unwrap_or(0)..after.first().copied().unwrap_or(usize::MAX)
    }

    /// Returns the stage and phase of the step at `index`, which may be the next one to be passed.
    pub fn at(&self, index: usize) -> Option<(Stage, Phase)> {
        let passed = self.passed.get(index).map(|step| (step.stage, step.phase));
        passed.or(self.next.filter(|_| index == self.passed.len()))
    }

    /// Returns the step on which a move that includes step `index` ends, or `None` if the simulation has to run first.
    pub fn landing(&self, index: usize, stride: Stride) -> Option<usize> {
        let first = self.passed.get(index)?;
        let ends_move = |i: &usize| match self.at(i + 1) {
            Some(next) => stride == Stride::Stage || !first.shares_move(next),
            None => self.finished,
        };
        (index..self.passed.len()).find(ends_move)
    }

    /// Returns the step that Back moves to from step `index`.
    pub fn previous(&self, index: usize, stride: Stride) -> Option<usize> {
        let current = self.passed.get(index)?;
        let is_earlier =
            |step: &RequestStep| stride == Stride::Stage || !current.shares_move((step.stage, step.phase));
        self.passed[..index].iter().rposition(is_earlier)
    }
}

impl RequestStep {
    /// Reports whether one move by phase passes this step and another. The backend commit is a move of its own, also
    /// if no response comes between it and the rest of Store.
    fn shares_move(&self, (stage, phase): (Stage, Phase)) -> bool {
        self.phase == phase && (self.stage == Stage::DbPage) == (stage == Stage::DbPage)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Phase::{Admission, Key, Request};

    fn steps(phases: &[Phase], next: Option<Phase>) -> Steps {
        let passed =
            phases.iter().map(|phase| RequestStep { phase: *phase, ..RequestStep::default() }).collect();
        Steps { passed, next: next.map(|phase| (Stage::Admit, phase)), ..Steps::default() }
    }

    #[test]
    fn the_backend_commit_is_a_move_of_its_own() {
        let mut s = steps(&[Phase::Store, Phase::Store], None);
        (s.passed[1].stage, s.finished) = (Stage::DbPage, true);
        assert_eq!((s.landing(0, Stride::Phase), s.previous(1, Stride::Phase)), (Some(0), Some(0)));
    }

    #[test]
    fn a_move_by_phase_ends_on_its_last_step() {
        let s = steps(&[Request, Request, Admission, Admission], Some(Key));
        assert_eq!(
            [0, 1, 2, 3, 4].map(|i| s.landing(i, Stride::Phase)),
            [Some(1), Some(1), Some(3), Some(3), None]
        );
        assert_eq!(s.landing(2, Stride::Stage), Some(2));
        assert_eq!([Stride::Phase, Stride::Stage].map(|stride| s.previous(3, stride)), [Some(1), Some(2)]);
        assert_eq!(s.previous(1, Stride::Phase), None);
    }

    #[test]
    fn an_incomplete_phase_has_no_landing() {
        assert_eq!(steps(&[Request, Admission], Some(Admission)).landing(1, Stride::Phase), None);
        let last = steps(&[Request, Admission], None);
        assert_eq!(last.landing(1, Stride::Stage), None);
        assert_eq!(Steps { finished: true, ..last }.landing(1, Stride::Phase), Some(1));
    }

    #[test]
    fn a_failed_step_does_not_end_its_phase() {
        let mut s = steps(&[Admission, Admission, Admission], Some(Key));
        s.passed[1].failed = true;
        assert_eq!(s.landing(0, Stride::Phase), Some(2));
    }
}
