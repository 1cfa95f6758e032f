//! The position within the followed request, and the stepping options.
//!
//! The position is a cursor into the steps that the engine has recorded. The engine has to run only when the cursor
//! passes the last of them, so stepping through a finished request does not move the cluster.

use protocol::query::{Path, RequestStep, StageSpan, Stride};
use protocol::{SpanId, TraceId};
use trace::{Phase, Pipeline, Stage};

/// What Overview shows of the followed request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StepperPosition {
    /// The step that failed, or else the newest.
    #[default]
    Latest,
    /// Where its command opens: at the client, or at the phase that made it fail. It is left by any step or selection.
    Opening,
    /// The end of a move that includes this step; see [`protocol::query::Steps::landing`].
    Move(usize, Stride),
    /// The end of this phase, or its place in the pipeline if it has no step.
    Phase(Phase),
    /// A specific span, which need not be a step.
    Span(SpanId),
    /// The last step of this stage, or a description of the stage until there is one.
    Stage(Stage),
}

/// The position in the followed request, and how Next and Back move.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stepper {
    position: StepperPosition,
    /// The request that `position` is in; `None` for whichever is followed.
    trace: Option<TraceId>,
    /// Whether a move is by phase or by stage.
    pub stride: Stride,
    /// Next is pressed automatically.
    pub playing: bool,
    /// Typed commands pause at their first step.
    pub step_commands: bool,
    /// The panel shows Stages instead of Summary.
    stages: bool,
    /// The phase at which the next request begins, instead of its first step.
    opening: Option<Phase>,
}

/// A change to the [`Stepper`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepperAction {
    /// Moves within a request, or within whichever is followed.
    Go(Option<TraceId>, StepperPosition),
    /// Starts at the first step of a request, unless a lesson or link has selected a phase or a stage.
    Begin(Option<TraceId>),
    /// Like [`StepperAction::Begin`], for a command's request, which starts at its [opening](StepperPosition::Opening).
    Open(TraceId),
    /// Makes the next [`StepperAction::Begin`] or [`StepperAction::Open`] start at this phase.
    BeginAt(Phase),
    /// Moves by phase or by stage from now on.
    Stride(Stride),
    /// Starts or stops Play.
    Play(bool),
    /// Sets [`Stepper::step_commands`].
    StepCommands(bool),
    /// Switches the panel between Summary and Stages.
    ShowStages(bool),
}

/// What the panel below the diagram is about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Screen {
    /// No request has passed a step.
    #[default]
    Start,
    /// The command that sent the request.
    Client,
    /// One phase.
    Phase(Phase),
    /// The backend commit, which belongs to Store but follows Notify.
    Disk,
}

/// A [`StepperPosition`] resolved in a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cursor {
    /// The index of the step that Next and Back start from; `None` until there is one.
    pub step: Option<usize>,
    /// The span to show.
    pub span: Option<SpanId>,
    /// A selected stage that the request has not passed.
    pub missing: Option<Stage>,
    /// What the panel is about.
    pub screen: Screen,
}

impl Stepper {
    /// Applies an action.
    pub fn apply(&mut self, action: StepperAction) {
        match action {
            StepperAction::Go(trace, position) => (self.trace, self.position) = (trace, position),
            StepperAction::BeginAt(phase) => self.opening = Some(phase),
            StepperAction::Begin(trace) => self.begin(trace, StepperPosition::Move(0, self.stride)),
            StepperAction::Open(trace) => self.begin(Some(trace), StepperPosition::Opening),
            StepperAction::Stride(stride) => (self.stride, self.stages) = (stride, stride == Stride::Stage),
            StepperAction::Play(playing) => self.playing = playing,
            StepperAction::StepCommands(on) => self.step_commands = on,
            StepperAction::ShowStages(stages) => self.stages = stages,
        }
    }

    fn begin(&mut self, trace: Option<TraceId>, start: StepperPosition) {
        let opening = self.opening.take().filter(|_| trace.is_some());
        if self.preselected().is_none() {
            (self.trace, self.position) = (trace, opening.map_or(start, StepperPosition::Phase));
            (self.playing, self.stages) = (false, self.stride == Stride::Stage);
        }
    }

    /// Reports whether the user has neither stepped nor selected since a command was opened.
    pub fn is_at_opening(&self) -> bool {
        self.position == StepperPosition::Opening
    }

    /// Keeps only the options.
    pub(crate) fn forget_cluster(&mut self) {
        let (stride, step_commands) = (self.stride, self.step_commands);
        *self = Stepper { stride, step_commands, stages: stride == Stride::Stage, ..Stepper::default() };
    }

    /// Returns the position in a request. A breakpoint can switch to a request that has none.
    pub fn position(&self, path: &Path) -> StepperPosition {
        // The client's phase is about all requests of a command, and stays while the path of another one loads.
        let is_client = self.position == StepperPosition::Phase(Phase::Client);
        if is_client || self.trace.is_none_or(|trace| trace == path.request.trace) {
            self.position
        } else {
            StepperPosition::Latest
        }
    }

    /// Returns the phase or stage that a lesson or link has selected in whichever request is followed.
    pub fn preselected(&self) -> Option<StepperPosition> {
        let named = matches!(self.position, StepperPosition::Phase(_) | StepperPosition::Stage(_));
        (named && self.trace.is_none()).then_some(self.position)
    }

    /// Reports whether a stage was selected by a click, a link or a lesson, not by stepping.
    pub fn stage_selected(&self, path: &Path) -> bool {
        matches!(self.position(path), StepperPosition::Stage(_) | StepperPosition::Span(_))
    }

    /// Reports whether the panel shows Stages instead of Summary.
    pub fn shows_stages(&self, path: &Path) -> bool {
        self.stages || self.stage_selected(path)
    }

    /// Resolves the position in a request.
    pub fn cursor(&self, path: &Path) -> Cursor {
        let steps = &path.steps;
        let newest = steps.passed.len().checked_sub(1);
        let screen = |step: &RequestStep| match step.stage {
            Stage::DbPage => Screen::Disk,
            _ => Screen::Phase(step.phase),
        };
        let at = |step: Option<usize>| {
            let passed = step.map(|i| &steps.passed[i]);
            Cursor {
                step,
                span: passed.map(|s| s.span),
                missing: None,
                screen: passed.map(screen).unwrap_or_default(),
            }
        };
        let landing = |index| {
            let step = steps.landing(index, Stride::Phase).or(newest);
            Cursor { span: step.map(|i| featured(path, i).span), ..at(step) }
        };
        let position = match self.position(path) {
            StepperPosition::Opening => {
                path.opening.map_or(StepperPosition::Move(0, self.stride), StepperPosition::Phase)
            }
            position => position,
        };
        match position {
            // The diagram has the whole of the selected request.
            StepperPosition::Phase(Phase::Client) if path.opening.is_some() => {
                Cursor { span: None, screen: Screen::Client, ..at(newest) }
            }
            StepperPosition::Latest | StepperPosition::Opening => at(steps.failure.or(newest)),
            StepperPosition::Move(index, Stride::Stage) => at(newest.map(|newest| newest.min(index))),
            StepperPosition::Move(index, Stride::Phase) => landing(index),
            StepperPosition::Phase(phase) => {
                // A lesson's phase stays selected while the learner makes another kind of request.
                let Some(phase) = steps.pipeline.counterpart(phase).filter(|phase| *phase != Phase::Client)
                else {
                    return at(steps.failure.or(newest));
                };
                // An update can pass a phase several times. The visit that failed is shown, or else its last attempt.
                let is_own = |step: &usize| screen(&steps.passed[*step]) == Screen::Phase(phase);
                let attempt =
                    (0..steps.passed.len()).rfind(is_own).map(|last| steps.attempt(last).start..=last);
                match steps.failure.filter(is_own).or_else(|| attempt?.find(is_own)) {
                    Some(index) => landing(index),
                    None if newest.is_none() => at(None),
                    None => {
                        let earlier = |step: &RequestStep| {
                            step.stage != Stage::DbPage
                                && steps.pipeline.position(step.phase) < steps.pipeline.position(phase)
                        };
                        Cursor {
                            span: None,
                            screen: Screen::Phase(phase),
                            ..at(steps.passed.iter().rposition(earlier))
                        }
                    }
                }
            }
            StepperPosition::Span(span) => {
                // A follower's span counts as the step of the same stage.
                let Some(stage) = path.span(span).map(|span| span.stage) else { return at(newest) };
                let same_stage = || steps.passed.iter().rposition(|step| step.stage == stage);
                let step = steps.passed.iter().position(|step| step.span == span).or_else(same_stage);
                Cursor { span: Some(span), ..at(step.or(newest)) }
            }
            StepperPosition::Stage(stage) => {
                match steps.passed.iter().rposition(|step| step.stage == stage) {
                    None => {
                        let mut phases = steps.pipeline.phases().iter().filter(|_| newest.is_some());
                        let phase = phases.find(|phase| stages(path, **phase).contains(&stage));
                        let screen = phase.map_or(at(newest).screen, |phase| Screen::Phase(*phase));
                        Cursor { step: newest, span: None, missing: Some(stage), screen }
                    }
                    step => at(step),
                }
            }
        }
    }

    /// Returns the first step that Next passes. From a stage in the middle of a completed phase, it is in the next
    /// phase.
    pub fn next_step(&self, path: &Path) -> Option<usize> {
        let cursor = self.cursor(path);
        let step = cursor.step?;
        if cursor.screen == Screen::Client {
            return Some(0);
        }
        Some(path.steps.landing(step, self.stride).unwrap_or(step) + 1)
    }
}

/// Returns the step that best represents the phase up to step `last`.
fn featured(path: &Path, last: usize) -> &RequestStep {
    let steps = &path.steps;
    let landing = &steps.passed[last];
    let first = steps.previous(last, Stride::Phase).map_or(0, |previous| previous + 1);
    if let Some(failure) = steps.failure.filter(|failure| (first..=last).contains(failure)) {
        return &steps.passed[failure];
    }
    let mut phase = steps.passed[first..=last].iter();
    let changed =
        |step: &&RequestStep| path.span(step.span).map_or(0, |span: &StageSpan| span.changed_fields);
    let found = match landing.phase {
        Phase::Request => phase.find(|step| step.stage == Stage::Http),
        Phase::Read => phase.rfind(|step| matches!(step.stage, Stage::CacheRead | Stage::Deserialize)),
        Phase::Admission => phase.max_by_key(changed),
        Phase::Store => phase.rfind(|step| step.stage != Stage::TxnResponse),
        _ => None,
    };
    found.unwrap_or(landing)
}

/// Returns the stages of a phase: those that ran and, until the request has moved on, those that usually do.
pub fn stages(path: &Path, phase: Phase) -> Vec<Stage> {
    use Stage::*;
    let steps = &path.steps;
    let direct = steps.pipeline.is_direct();
    let usual: &[Stage] = match phase {
        Phase::Request if direct => &[Etcdctl],
        Phase::Client => &[],
        Phase::Read => &[Route, CacheRead],
        Phase::Request if steps.pipeline == Pipeline::Write => {
            &[Kubectl, Http, Authn, Authz, Decode, Default]
        }
        Phase::Request => &[Kubectl, Http, Authn, Authz],
        Phase::Route => &[Route],
        Phase::Cache => &[CacheRead],
        Phase::ReadIndex => &[ReadIndex],
        Phase::Range => &[Range],
        Phase::Decrypt => &[Decrypt],
        Phase::Decode => &[Deserialize],
        Phase::Respond => &[Response],
        Phase::Admission => &[Mutate, Strategy, Validate, Admit],
        Phase::Key => &[Storage],
        Phase::Encode if steps.pipeline == Pipeline::Update => &[Storage, Convert, Codec],
        Phase::Encode => &[Convert, Codec],
        Phase::Encrypt => &[Transformer],
        Phase::Replicate if direct => &[Propose, Append, Quorum, Commit],
        Phase::Replicate => &[ClientTxn, Propose, Append, Quorum, Commit],
        Phase::Store => &[Apply, Mvcc, TxnResponse, DbPage],
        Phase::Notify if direct => &[EtcdWatch],
        Phase::Notify => &[EtcdWatch, Decrypt, Deserialize, Reflector, WatchCache, Watcher],
    };
    let mut stages = Vec::new();
    for step in steps.passed.iter().filter(|step| step.phase == phase) {
        if !stages.contains(&step.stage) {
            stages.push(step.stage);
        }
    }
    let continues =
        steps.next.is_some_and(|next| next.1 == phase) || phase == Phase::Store && !steps.finished;
    if stages.is_empty() || continues {
        let passed = usual.iter().rposition(|stage| stages.contains(stage)).map_or(0, |i| i + 1);
        stages.extend(&usual[passed..]);
    }
    stages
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
            Cursor { step: Some(2), span: Some(20), missing: None, screen: Screen::Phase(Phase::Request) }
        );
    }

    #[test]
    fn a_phase_without_steps_is_shown_after_the_steps_before_it() {
        assert_eq!(
            cursor(&[StepperAction::Go(None, StepperPosition::Phase(Phase::Decrypt))]),
            Cursor { step: Some(3), span: None, missing: None, screen: Screen::Phase(Phase::Decrypt) }
        );
    }

    #[test]
    fn a_stage_that_has_not_run_is_shown_in_its_own_phase() {
        let shown = cursor(&[StepperAction::Go(None, StepperPosition::Stage(Stage::Decrypt))]);
        assert_eq!((shown.missing, shown.screen), (Some(Stage::Decrypt), Screen::Phase(Phase::Decrypt)));
    }

    #[test]
    fn a_phase_lists_its_usual_stages_until_it_is_over() {
        let started = path(&GET[..2], Some((Stage::Authn, Phase::Request)));
        assert_eq!(
            stages(&started, Phase::Request),
            [Stage::Kubectl, Stage::Http, Stage::Authn, Stage::Authz]
        );
        assert_eq!(stages(&path(&GET, None), Phase::Request), [Stage::Kubectl, Stage::Http, Stage::Authz]);
    }

    #[test]
    fn only_the_next_request_begins_at_an_examples_phase() {
        let (at, begin) = (StepperAction::BeginAt(Phase::Route), StepperAction::Begin(Some(7)));
        assert_eq!(cursor(&[at, begin]).screen, Screen::Phase(Phase::Route));
        assert_eq!(cursor(&[at, begin, begin]).screen, Screen::Phase(Phase::Request));
    }

    #[test]
    fn a_position_in_another_request_is_ignored() {
        assert_eq!(cursor(&[StepperAction::Begin(Some(8))]).step, Some(4));
    }

    #[test]
    fn a_lessons_phase_applies_to_the_next_request_that_has_it() {
        let select = |trace, phase| {
            cursor(&[StepperAction::Go(trace, StepperPosition::Phase(phase)), StepperAction::Begin(Some(7))])
                .screen
        };
        assert_eq!(select(None, Phase::Route), Screen::Phase(Phase::Route));
        assert_eq!(select(None, Phase::Encode), Screen::Phase(Phase::Respond));
        // A click selects a phase in one request only.
        assert_eq!(select(Some(6), Phase::Route), Screen::Phase(Phase::Request));
    }

    #[test]
    fn a_lessons_stage_applies_to_the_next_request() {
        let select =
            |stage| [StepperAction::Go(None, StepperPosition::Stage(stage)), StepperAction::Begin(Some(7))];
        assert_eq!(cursor(&select(Stage::Route)).span, Some(40));
        assert_eq!(cursor(&select(Stage::Codec)).missing, Some(Stage::Codec));
    }
}
