//! What the lesson panel shows: the step being read, its one button, and the outcome at the end.

use protocol::lesson::{
    Action, ActionKind, ActionStatus, Evidence, EvidenceMark, Lesson, LessonAction, Miss, OverviewTab, Part,
    SelectionKind, Step, TimelinePosition, ViewTab,
};
use protocol::teach::FirstTry;
use protocol::{Input, TermId, ViewKind};

use crate::frame::transport;
use crate::session::Session;
use crate::view::View;
use crate::view::frame::{LessonNeeds, NARROW, Tab};
use crate::views::sizing::{Interruption, RunStatus};

/// The height of a window that has room for a phase's summary and the terminal, in px.
const SUMMARY_AND_TERMINAL: i32 = 860;

/// Reports whether the step with this index is the one that the engine is at.
pub fn is_current(lesson: &Lesson, index: usize) -> bool {
    !lesson.done && index + 1 == lesson.steps.len()
}

/// Returns the index of the first action that is due.
pub fn current_index(step: &Step) -> Option<usize> {
    step.current().map(|(index, _)| index)
}

/// Returns the index of the last action whose turn has come and that opens a view.
pub fn viewed_action(step: &Step) -> Option<usize> {
    let reached = step.actions.iter().take_while(|action| action.status != ActionStatus::Later).count();
    step.actions[..reached].iter().rposition(|action| action.view.is_some())
}

/// Returns the index of the step that an attempt is at in an earlier position.
pub fn step_at(lesson: &Lesson, position: TimelinePosition) -> usize {
    let has_started = |step: &Step| (step.event, step.inputs) <= (position.event, position.inputs);
    lesson.steps.iter().rposition(has_started).unwrap_or(0)
}

/// Returns what a step needs of the frame.
pub fn needs(step: &Step) -> LessonNeeds {
    let any = |test: fn(&ActionKind) -> bool| step.actions.iter().any(|action| test(&action.kind));
    let in_terminal = matches!(step.evidence, Some(Evidence { mark: Some(EvidenceMark::Output { .. }), .. }));
    let current = step.current().map(|(_, action)| &action.kind);
    let selects = match (current, &step.evidence) {
        (Some(ActionKind::Find(kind)), _) => Some(*kind),
        // Only a key is outlined in the list that it was selected from.
        (_, Some(Evidence { mark: None, selections, .. })) => {
            selections.last().map(|last| last.kind()).filter(|kind| *kind == SelectionKind::Key)
        }
        _ => None,
    };
    LessonNeeds {
        selects,
        two_terminals: any(|kind| matches!(kind, ActionKind::Run { terminal: 2, .. })),
        transport: step.stop.is_some() || matches!(current, Some(ActionKind::Step(_))),
        status: step.uses_status,
        terminal_first: in_terminal
            || typed_terminal(step).is_some()
            || matches!(current, Some(ActionKind::Goal | ActionKind::Enter)),
        finds_field: !step.is_complete
            && any(|kind| matches!(kind, ActionKind::Find(SelectionKind::Field | SelectionKind::Bytes))),
        finds_key: any(|kind| *kind == ActionKind::Find(SelectionKind::Key)),
        file: step.actions.iter().flat_map(|a| &a.view).chain(&step.view).any(|view| !view.open.is_empty()),
        file_beside: step.view.as_ref().is_some_and(|view| {
            !view.open.is_empty()
                && matches!(view.tab, Some(ViewTab::Overview(tab)) if tab != OverviewTab::Phases)
        }),
    }
}

/// Returns the terminal into which the learner is now to type a command.
pub fn typed_terminal(step: &Step) -> Option<TermId> {
    match step.current()?.1 {
        Action { kind: ActionKind::Run { terminal, .. }, is_typed: true, .. } => Some(*terminal),
        _ => None,
    }
}

/// Reports whether the page can hide the controls that the step being read does not use. A recap shows them all.
pub fn is_focused(lesson: &Lesson, view: &View) -> bool {
    let is_step = view.step_being_read(lesson) < lesson.steps.len();
    lesson.about.is_focused && is_step && view.shows_view() && !view.frame.presenting
}

/// Reports whether the learner has yet to answer the prediction or to press the first button, and so needs no view.
pub fn is_unstarted(step: &Step) -> bool {
    let has_button = |action: &Action| {
        !action.is_typed && matches!(action.kind, ActionKind::Run { .. } | ActionKind::Control(_))
    };
    step.is_asking() || step.current().is_some_and(|(index, action)| index == 0 && has_button(action))
}

/// Reports whether the learner has done anything in a step, which restarting an earlier one would undo.
pub fn has_progress(step: &Step) -> bool {
    step.predict.as_ref().is_some_and(|predict| predict.choice.is_some())
        || step.actions.iter().any(|action| action.status == ActionStatus::Met)
}

/// Reports whether a step's evidence is a sizing run that is in progress or was cancelled. Its conclusion waits for
/// the result, but not for that of a run that has failed.
pub fn is_measuring(step: &Step, view: &View) -> bool {
    matches!(step.evidence, Some(Evidence { mark: Some(EvidenceMark::Part(Part::Conclusion)), .. }))
        && view.sizing.shown().is_some_and(|run| {
            matches!(run.status, RunStatus::Running(_) | RunStatus::Interrupted(Interruption::Cancelled, _))
        })
}

/// Returns the tab of the dock that shows a step's evidence, if it is not in the main area.
pub fn evidence_tab(step: &Step) -> Option<Tab> {
    tab_of(step.evidence.as_ref()?)
}

/// Like [`evidence_tab`], for any evidence.
pub fn tab_of(evidence: &Evidence) -> Option<Tab> {
    match evidence.mark.as_ref()? {
        EvidenceMark::Output { terminal, .. } => Some(Tab::Terminal(*terminal)),
        EvidenceMark::Part(_) => None,
    }
}

/// Reports whether the drawer is open in a window of this size. It gives way to what needs its height.
pub fn opens_drawer(step: &Step, (width, height): (i32, i32)) -> bool {
    let is_large = |evidence: &Evidence| evidence.mark != Some(EvidenceMark::Part(Part::Picture));
    let is_needed_by_evidence = width < NARROW && step.evidence.as_ref().is_some_and(is_large);
    // The output of the command that ends a step has only just appeared.
    let has_new_output = step.is_complete
        && matches!(
            step.actions.last(),
            Some(Action { kind: ActionKind::Run { .. } | ActionKind::Goal, .. })
        );
    let is_needed_by_summary = height < SUMMARY_AND_TERMINAL && reads_summary(step) && !has_new_output;
    evidence_tab(step).is_some() || !(is_needed_by_evidence || is_needed_by_summary)
}

/// Reports whether the learner now reads the summary of a phase.
fn reads_summary(step: &Step) -> bool {
    match (&step.evidence, step.current()) {
        (Some(evidence), _) => {
            evidence.mark.is_none() && evidence.selections.iter().any(|s| s.kind() == SelectionKind::Phase)
        }
        (None, Some((_, action))) => {
            let opens_phase = action.view.as_ref().is_some_and(|view| view.phase.is_some());
            matches!(action.kind, ActionKind::Step(_))
                || opens_phase && matches!(action.kind, ActionKind::Find(_))
        }
        (None, None) => false,
    }
}

/// Reports whether the learner has taken over the clock, and needs the transport to go on.
pub fn controls_clock(session: &Session, view: &View) -> bool {
    let is_frozen = session.lesson.as_ref().is_some_and(|lesson| lesson.is_frozen);
    session.is_usable() && session.paused() && !is_frozen
        || session.stepping()
        || session.is_rewound()
        || view.cluster.scenario.is_some()
}

/// What the button of the current action does.
#[derive(Clone, Debug, PartialEq)]
pub enum Offer {
    /// Types the command.
    Run(TermId, String),
    /// Interrupts another command, which keeps the terminal from taking this one.
    Interrupt(TermId),
    /// Sends the control's inputs.
    Control(Vec<Input>),
    /// Starts the clock.
    Play,
    /// Moves to the next phase.
    Next,
    /// Lets virtual time pass faster until the action is met.
    SpeedUp,
}

impl Offer {
    /// Returns the button of a current action. The learner finds a selection or a goal without one.
    pub fn of(action: &Action, session: &Session) -> Option<Offer> {
        Some(match &action.kind {
            _ if action.miss == Some(Miss::NoEffect) => Offer::SpeedUp,
            ActionKind::Run { line, .. } if line.is_empty() => return None,
            ActionKind::Run { terminal, line } => match session.terminals.running.get(terminal) {
                None => Offer::Run(*terminal, line.clone()),
                Some((running, _)) if running.split_whitespace().eq(line.split_whitespace()) => {
                    Offer::SpeedUp
                }
                Some(_) => Offer::Interrupt(*terminal),
            },
            ActionKind::Control(inputs) if !inputs.is_empty() => Offer::Control(inputs.clone()),
            ActionKind::Step(_) => Offer::Next,
            ActionKind::Wait => Offer::SpeedUp,
            ActionKind::Play => Offer::Play,
            _ => return None,
        })
    }
}

/// How a step's sequence is shown again.
#[derive(Clone, Debug, PartialEq)]
pub enum StepReplay {
    /// By going back to this position and sending these inputs again.
    Rerun(TimelinePosition, Vec<Input>),
    /// By playing the request or the writes on screen from their start.
    Playback,
}

impl StepReplay {
    /// Returns how to replay the step with this index, unless there is nothing to replay or it would undo later work.
    pub fn of(lesson: &Lesson, index: usize, session: &Session, view: &View) -> Option<StepReplay> {
        let step = lesson.steps.get(index).filter(|step| step.is_sequence && has_progress(step))?;
        match view.view_kind {
            ViewKind::Overview => session.trace().map(|_| StepReplay::Playback),
            ViewKind::Changes
                if step.command.is_some_and(|id| view.cluster.changes.shows_another_command(id)) =>
            {
                None
            }
            ViewKind::Changes => transport::write_cursor(view).map(|_| StepReplay::Playback),
            _ if lesson.steps[index + 1..].iter().any(has_progress) => None,
            _ => step.replay.clone().map(|(position, inputs)| StepReplay::Rerun(position, inputs)),
        }
    }

    /// Reports whether its inputs start a wait, which is worth watching at a higher speed.
    pub fn is_wait(&self) -> bool {
        matches!(self, StepReplay::Rerun(_, inputs) if matches!(inputs[..], [Input::Lesson(LessonAction::Play { .. })]))
    }
}

/// The heading of the last screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// Guided steps are done.
    Completed,
    /// A challenge was left unsolved.
    Skipped,
    /// A challenge was solved with this many hints.
    Solved(u16),
    /// A challenge was solved after its solution was shown.
    SolutionShown,
}

impl Outcome {
    /// Returns the outcome of a lesson. `recorded` includes the help of the tries that were undone.
    pub fn of(lesson: &Lesson, recorded: &[FirstTry]) -> Outcome {
        let steps = || {
            lesson
                .steps
                .iter()
                .enumerate()
                .map(|(i, s)| (s.help, recorded.get(i).cloned().unwrap_or_default()))
        };
        match (lesson.about.is_challenge, lesson.done) {
            (false, _) => Outcome::Completed,
            (true, false) => Outcome::Skipped,
            _ if steps().any(|(help, first)| help.solution_used || first.solution) => Outcome::SolutionShown,
            _ => Outcome::Solved(steps().map(|(help, first)| help.hints_used.max(first.hints)).sum()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::lesson::Help;

    #[test]
    fn a_busy_terminal_is_never_typed_into() {
        let offer = |running: Option<&str>| {
            let kind = ActionKind::Run { terminal: 1, line: "sleep 60".into() };
            let (text, unmet, error, status) = (Vec::new(), Vec::new(), String::new(), ActionStatus::Current);
            let mut session = Session::default();
            session.terminals.running.extend(running.map(|line| (1, (line.to_owned(), 0))));
            Offer::of(
                &Action {
                    text,
                    kind,
                    status,
                    is_typed: false,
                    shortcuts: Vec::new(),
                    view: None,
                    miss: None,
                    unmet,
                    error,
                    now: None,
                    show: None,
                },
                &session,
            )
        };
        assert_eq!(offer(None), Some(Offer::Run(1, "sleep 60".into())));
        assert_eq!(offer(Some("sleep  60")), Some(Offer::SpeedUp));
        assert_eq!(offer(Some("kubectl get pods -w")), Some(Offer::Interrupt(1)));
    }

    #[test]
    fn on_a_phone_the_drawer_gives_way_to_evidence_in_the_view() {
        let open = |mark, width| {
            let evidence = Evidence { mark: Some(mark), ..Evidence::default() };
            opens_drawer(&Step { evidence: Some(evidence), ..Step::default() }, (width, 844))
        };
        assert_eq!([390, 1366].map(|width| open(EvidenceMark::Part(Part::Diff), width)), [false, true]);
        assert!(!open(EvidenceMark::Part(Part::Read), 390) && open(EvidenceMark::Part(Part::Picture), 390));
        assert!(open(EvidenceMark::Output { terminal: 1, text: "a".into() }, 390));
    }

    #[test]
    fn a_conclusion_waits_for_a_cancelled_run_but_not_for_a_failed_one() {
        use crate::views::sizing::SizingAction;
        let evidence = Evidence { mark: Some(EvidenceMark::Part(Part::Conclusion)), ..Evidence::default() };
        let step = Step { evidence: Some(evidence), ..Step::default() };
        for (end, waits) in [(Interruption::Cancelled, true), (Interruption::OutOfMemory { bytes: 1 }, false)]
        {
            let mut view = View::new("", "");
            view.sizing.apply(SizingAction::Start(view.sizing.form.plan().unwrap()));
            assert!(is_measuring(&step, &view));
            view.sizing.apply(SizingAction::Interrupt(1, end));
            assert_eq!(is_measuring(&step, &view), waits);
        }
    }

    #[test]
    fn a_restart_does_not_forget_the_help_that_was_used() {
        let step = Step { help: Help { hints_used: 1, ..Help::default() }, ..Step::default() };
        let mut lesson = Lesson { steps: vec![step], done: true, ..Lesson::default() };
        assert_eq!(Outcome::of(&lesson, &[]), Outcome::Completed);
        lesson.about.is_challenge = true;
        let outcome = |hints, solution| Outcome::of(&lesson, &[FirstTry { choice: None, hints, solution }]);
        assert_eq!(
            [outcome(0, false), outcome(3, false), outcome(3, true)],
            [Outcome::Solved(1), Outcome::Solved(3), Outcome::SolutionShown]
        );
        assert_eq!(Outcome::of(&Lesson { done: false, ..lesson }, &[]), Outcome::Skipped);
    }
}
