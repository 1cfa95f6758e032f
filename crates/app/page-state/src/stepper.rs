//! The position within the followed request, and the stepping options.

use protocol::query::{Path, RequestStep, StageSpan, Stride};
use protocol::{SpanId, TraceId};
use trace::{Phase, Stage};

/// What Overview shows of the followed request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Position {
    /// The step that failed, or else the newest.
    #[default]
    Latest,
    /// The end of a move that includes this step; see [`protocol::query::Steps::landing`].
    Move(usize, Stride),
    /// A specific span, which need not be a step.
    Span(SpanId),
    /// The last step of this stage, or a description of the stage until there is one.
    Stage(Stage),
}

/// The position in the followed request, and how Next and Back move.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stepper {
    position: Position,
    /// The request that `position` is in; `None` for whichever is followed.
    trace: Option<TraceId>,
    /// Whether a move is by phase or by stage.
    pub stride: Stride,
    /// Next is pressed automatically.
    pub playing: bool,
    /// Typed commands pause at their first step.
    pub step_commands: bool,
    /// The phase whose stages the diagram lists.
    pub expanded: Option<Phase>,
}

/// A change to the [`Stepper`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepperAction {
    /// Moves within a request, or within whichever is followed.
    Go(Option<TraceId>, Position),
    /// Starts at the first step of a request, unless a lesson or link has selected a stage.
    Begin(Option<TraceId>),
    /// Moves by phase or by stage from now on.
    Stride(Stride),
    /// Starts or stops Play.
    Play(bool),
    /// Sets [`Stepper::step_commands`].
    StepCommands(bool),
    /// Lists the stages of a phase, or of none.
    Expand(Option<Phase>),
}

/// A [`Position`] resolved in a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cursor {
    /// The index of the step that Next and Back start from; `None` until there is one.
    pub step: Option<usize>,
    /// The span to show.
    pub span: Option<SpanId>,
    /// A selected stage that the request has not passed.
    pub missing: Option<Stage>,
}

impl Stepper {
    /// Applies an action.
    pub fn apply(&mut self, action: StepperAction) {
        match action {
            StepperAction::Go(trace, position) => {
                (self.trace, self.position) = (trace, position);
                self.expanded.take_if(|_| matches!(position, Position::Move(..)));
            }
            StepperAction::Begin(_)
                if self.trace.is_none() && matches!(self.position, Position::Stage(_)) => {}
            StepperAction::Begin(trace) => {
                (self.trace, self.position) = (trace, Position::Move(0, self.stride));
                (self.playing, self.expanded) = (false, None);
            }
            StepperAction::Stride(stride) => self.stride = stride,
            StepperAction::Play(playing) => self.playing = playing,
            StepperAction::StepCommands(on) => self.step_commands = on,
            StepperAction::Expand(phase) => self.expanded = phase,
        }
    }

    /// Keeps only the options.
    pub(crate) fn forget_cluster(&mut self) {
        *self = Stepper { stride: self.stride, step_commands: self.step_commands, ..Stepper::default() };
    }

    /// Returns the position in a request. A breakpoint can switch to a request that has none.
    pub fn position(&self, path: &Path) -> Position {
        if self.trace.is_none_or(|trace| trace == path.request.trace) {
            self.position
        } else {
            Position::Latest
        }
    }

    /// Resolves the position in a request.
    pub fn cursor(&self, path: &Path) -> Cursor {
        let steps = &path.steps;
        let newest = steps.passed.len().checked_sub(1);
        let at =
            |step: Option<usize>| Cursor { step, span: step.map(|i| steps.passed[i].span), missing: None };
        match self.position(path) {
            Position::Latest => at(steps.failure.or(newest)),
            Position::Move(index, Stride::Stage) => at(newest.map(|newest| newest.min(index))),
            Position::Move(index, Stride::Phase) => {
                let step = steps.landing(index, Stride::Phase).or(newest);
                Cursor { step, span: step.map(|i| featured(path, i).span), missing: None }
            }
            Position::Span(span) => {
                // A follower's span counts as the step of the same stage.
                let stage = path.span(span).map(|span| span.stage);
                let same_stage = || steps.passed.iter().rposition(|step| Some(step.stage) == stage);
                let step = steps.passed.iter().position(|step| step.span == span).or_else(same_stage);
                if stage.is_some() {
                    Cursor { step: step.or(newest), span: Some(span), missing: None }
                } else {
                    at(newest)
                }
            }
            Position::Stage(stage) => match steps.passed.iter().rposition(|step| step.stage == stage) {
                None => Cursor { step: newest, span: None, missing: Some(stage) },
                step => at(step),
            },
        }
    }

    /// Returns the first step that Next passes. From a stage in the middle of a completed phase, it is in the next
    /// phase.
    pub fn next_step(&self, path: &Path) -> Option<usize> {
        let step = self.cursor(path).step?;
        Some(path.steps.landing(step, self.stride).unwrap_or(step) + 1)
    }
}

/// Returns the step that best represents the phase up to step `last`.
fn featured(path: &Path, last: usize) -> &RequestStep {
    let steps = &path.steps;
    let landing = &steps.passed[last];
    if landing.failed || steps.failure == Some(last) {
        return landing;
    }
    let first = steps.previous(last, Stride::Phase).map_or(0, |previous| previous + 1);
    let mut phase = steps.passed[first..=last].iter();
    let changed =
        |step: &&RequestStep| path.span(step.span).map_or(0, |span: &StageSpan| span.changed_fields);
    let found = match landing.phase {
        Phase::Request => phase.find(|step| step.stage == Stage::Http),
        Phase::Admission => phase.max_by_key(changed),
        Phase::Notify => phase.find(|step| step.stage == Stage::Response),
        Phase::Store => phase.rfind(|step| step.stage != Stage::TxnResponse),
        _ => None,
    };
    found.unwrap_or(landing)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixtures::{GET, path};

    fn cursor(actions: &[StepperAction]) -> Cursor {
        let mut stepper = Stepper::default();
        actions.iter().for_each(|action| stepper.apply(*action));
        stepper.cursor(&path(&GET, None))
    }

    #[test]
    fn a_phase_is_shown_by_its_featured_stage() {
        assert_eq!(
            cursor(&[StepperAction::Begin(Some(7))]),
            Cursor { step: Some(2), span: Some(20), missing: None }
        );
    }

    #[test]
    fn a_position_in_another_request_is_ignored() {
        assert_eq!(cursor(&[StepperAction::Begin(Some(8))]).step, Some(4));
    }

    #[test]
    fn a_lessons_stage_applies_to_the_next_request() {
        let select = |stage| [StepperAction::Go(None, Position::Stage(stage)), StepperAction::Begin(Some(7))];
        assert_eq!(cursor(&select(Stage::Route)).span, Some(40));
        assert_eq!(cursor(&select(Stage::Codec)).missing, Some(Stage::Codec));
    }
}
