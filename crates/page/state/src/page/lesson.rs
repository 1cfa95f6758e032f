//! Makes the page follow the step being read: opens its views, reports selections, and runs its buttons.

use std::rc::Rc;

use protocol::explanation::changes::Scope;
use protocol::lesson::{
    ActionKind, ActionStatus, Evidence, EvidenceMark, Lesson, LessonAction, Part, Selection, Step,
    TimelinePosition, ViewSelection,
};
use protocol::query::Stride;
use protocol::view::Breakpoint;
use protocol::worker::Request;
use protocol::{Input, Run, ViewKind};

use super::commands::Pace;
use super::{Before, Page};
use crate::frame::step::{self, Offer, StepReplay};
use crate::frame::teaching::Teaching;
use crate::highlight::HighlightAction;
use crate::learn::course::Next;
use crate::ptr::Ptr;
use crate::session::{Session, SessionAction};
use crate::stepper::{StepperAction, StepperPosition};
use crate::view::frame::{FrameAction, Tab};
use crate::view::{View, ViewAction};
use crate::views::changes::ChangesAction;
use crate::views::keys::KeysAction;
use crate::views::sizing::SizingAction;

/// The speed while the learner waits for an action to be met, in thousandths of real time.
const FAST: u32 = 20_000;
/// The speed of a wait that the learner watches.
const WATCHED: u32 = 5_000;

/// What a button of the lesson's panel does, for the step being read.
#[derive(Clone, Debug, PartialEq)]
pub enum LessonIntent {
    /// Turns to the step with this index.
    GoTo(usize),
    /// Goes on from the step with this index to the next, or to the challenge that ends the lesson.
    Continue(usize),
    /// Opens the step's view, evidence and request again.
    Show,
    /// Returns to the start of the step.
    Restart,
    /// Undoes what followed a moment of the attempt, and turns to its step.
    GoBack(TimelinePosition),
    /// Shows the step's sequence again.
    Replay(StepReplay),
    /// Does what the button of the current action offers.
    Take(Offer),
    /// Sends the inputs of a button that replaces typing on a phone: saves its files, and types its commands.
    Shortcut(Vec<Input>),
    /// Opens the view that shows a goal.
    OpenView(Box<ViewSelection>),
    /// Selects the revealed solution of a find action, as the learner would.
    SelectSolution(Selection),
}

/// What the panel is waiting for.
#[derive(Default)]
pub(super) struct Waits {
    /// The index of the action for which the speed was raised, until it is met.
    hurried_action: Option<usize>,
    /// Whether the engine is returning to the start of the step. Opening it sooner would show the old evidence.
    is_restarting: bool,
}

/// What a step of a lesson, a replay or a presentation puts on screen, in the order of its fields.
#[derive(Default)]
pub(super) struct Opening<'a> {
    /// Set for a new step, which drops the selections of the one before and starts here in any request.
    pub start: Option<StepperPosition>,
    pub views: Vec<&'a ViewSelection>,
    pub evidence: Option<&'a Evidence>,
}

/// Returns the lesson in the panel and the index of its step, with what identifies this showing of the step.
fn reading(session: &Session, view: &View) -> Option<(Ptr<Lesson>, usize, impl PartialEq + use<>)> {
    let (lesson, index) = Teaching::panel(session, view)?;
    let showing = (session.cluster_number, lesson.about.id.clone(), index, view.cluster.step_showings);
    Some((lesson, index, showing))
}

impl Page {
    pub(super) fn act_on_lesson(&mut self, intent: LessonIntent) {
        let Some((lesson, index)) = Teaching::panel(&self.session, &self.view) else { return };
        let (step, number) = (lesson.steps.get(index), index as u16 + 1);
        let go_to = |index| ViewAction::LessonStep(Some((lesson.about.id.clone(), index)));
        match intent {
            LessonIntent::GoTo(index) => self.change_view(go_to(index)),
            // The second click of a double click must not skip the next step.
            LessonIntent::Continue(from) if from != index => {}
            LessonIntent::Continue(_) => {
                self.input(Input::Lesson(LessonAction::Continue { step: number }));
                let is_last = number == lesson.about.steps && Teaching::is_learner(&self.session, &self.view);
                match self.session.course.next(&lesson.about.id).filter(|_| is_last) {
                    Some(Next::Challenge(file)) => {
                        self.act_on_course(super::CourseIntent::StartBuiltIn(file, None))
                    }
                    _ => self.change_view(go_to(index + 1)),
                }
            }
            LessonIntent::Show => {
                if let Some(id) = step.and_then(|step| step.command) {
                    self.change_view(ViewAction::Changes(ChangesAction::Scope(Some(Scope::Command(id)))));
                }
                let request = step.and_then(|step| step.request);
                if request.is_some() && request != self.session.following.trace {
                    self.change_session(SessionAction::Follow(request));
                }
                Rc::make_mut(&mut self.view).cluster.step_showings += 1;
            }
            LessonIntent::Restart => {
                step.into_iter().for_each(|step| {
                    self.undo_to(TimelinePosition { event: step.event, inputs: step.inputs })
                });
                self.lesson_waits.is_restarting = true;
                self.show_restarted(step);
            }
            LessonIntent::GoBack(position) => {
                self.undo_to(position);
                self.change_view(go_to(step::step_at(&lesson, position)));
            }
            LessonIntent::Replay(StepReplay::Playback) => self.play_from_start(),
            LessonIntent::Replay(ref replay @ StepReplay::Rerun(position, ref inputs)) => {
                self.undo_to(position);
                inputs.iter().for_each(|input| self.input(input.clone()));
                if replay.is_wait() {
                    let is_met = |action: &protocol::lesson::Action| action.status == ActionStatus::Met;
                    self.hurry(WATCHED, step.and_then(|step| step.actions.iter().rposition(is_met)));
                }
            }
            LessonIntent::Take(offer) => self.take_offer(offer, number, step.and_then(step::current_index)),
            LessonIntent::Shortcut(inputs) => inputs.into_iter().for_each(|input| match input {
                Input::TermLine { term, line } => self.take_offer(Offer::Run(term, line), number, None),
                other => self.input(other),
            }),
            LessonIntent::OpenView(view) => self.open_view(&view, &[]),
            LessonIntent::SelectSolution(selection) => {
                self.open_view(&ViewSelection::default(), std::slice::from_ref(&selection));
                self.input(Input::Lesson(LessonAction::Select { step: number, selection }));
            }
        }
    }

    fn take_offer(&mut self, offer: Offer, step: u16, action: Option<usize>) {
        match offer {
            Offer::Run(term, line) => {
                self.change_frame(FrameAction::Show(Tab::Terminal(term)));
                self.type_line(term, line, Pace::Then(None));
            }
            Offer::Interrupt(term) => self.input(Input::TermInterrupt { term }),
            Offer::Control(inputs) => inputs.into_iter().for_each(|input| self.input(input)),
            Offer::Next => {
                self.change_view(ViewAction::Show(ViewKind::Overview));
                self.next_phase();
            }
            Offer::SpeedUp => self.hurry(FAST, action),
            Offer::Play => {
                self.input(Input::Lesson(LessonAction::Play { step }));
                self.hurry(WATCHED, action);
            }
        }
    }

    /// Runs at this speed until the action with this index is met.
    fn hurry(&mut self, speed: u32, action: Option<usize>) {
        self.lesson_waits.hurried_action = action;
        self.run(Run::Go { speed });
    }

    fn undo_to(&mut self, TimelinePosition { event, inputs }: TimelinePosition) {
        self.post(Request::Undo { event, inputs });
        self.run(Run::Go { speed: 1000 });
    }

    fn show_restarted(&mut self, step: Option<&Step>) {
        if self.lesson_waits.is_restarting && step.is_some_and(|step| !step::has_progress(step)) {
            self.lesson_waits.is_restarting = false;
            Rc::make_mut(&mut self.view).cluster.step_showings += 1;
        }
    }

    /// Shows a new step, and then the view of each action whose turn comes, and the evidence.
    pub(super) fn follow_lesson(&mut self, before: &Before) {
        let Some((lesson, index, showing)) = reading(&self.session, &self.view) else {
            self.lesson_waits = Waits::default();
            return;
        };
        // A lesson that is started or resumed opens at the engine's step.
        let is_unset = self.view.lesson_step.as_ref().is_none_or(|(id, _)| *id != lesson.about.id);
        if is_unset && Teaching::is_learner(&self.session, &self.view) {
            self.change_view(ViewAction::LessonStep(Some((lesson.about.id.clone(), index))));
        }
        let earlier =
            reading(&before.session, &before.view).filter(|(.., old)| *old == showing).map(|(old, ..)| old);
        let (step, was) = (lesson.steps.get(index), earlier.as_ref().and_then(|old| old.steps.get(index)));
        let recap = |lesson: &Lesson| {
            lesson.recap.as_ref().filter(|_| lesson.steps.get(index).is_none())?.view.clone()
        };
        if let Some(step) = step {
            self.show_step(step, was, earlier.is_none());
        } else if let Some(view) =
            recap(&lesson).filter(|view| Some(view) != earlier.as_deref().and_then(recap).as_ref())
        {
            self.open_view(&view, &[]);
        }
        // A replay first goes back to the action that it hurries through.
        let current = step.and_then(step::current_index);
        let has_moved = earlier.is_none() || current != was.and_then(step::current_index);
        if self.lesson_waits.hurried_action.take_if(|action| has_moved && current != Some(*action)).is_some()
        {
            self.run(Run::Go { speed: self.view.cluster.speed });
        }
        self.show_restarted(step);
    }

    /// Shows what is new in a step since it `was` otherwise.
    fn show_step(&mut self, step: &Step, was: Option<&Step>, is_new: bool) {
        let (mut opening, own_view) = (Opening::default(), step.view.clone().unwrap_or_default());
        if is_new {
            let breakpoint = step.stop.iter().map(|stop| Breakpoint {
                trace: None,
                stage: stop.stage,
                verb: stop.verb.clone(),
                resource: stop.resource.clone(),
            });
            self.change_view(ViewAction::Breakpoints(breakpoint.collect()));
            self.change_frame(FrameAction::NewStep);
            self.change_frame(FrameAction::Needs(step::needs(step)));
            self.change_frame(FrameAction::Show(Tab::Terminal(1)));
            opening.start = Some(StepperPosition::Move(0, Stride::Phase));
            opening.views.push(&own_view);
        }
        let action =
            step::viewed_action(step).filter(|index| Some(*index) != was.and_then(step::viewed_action));
        opening.views.extend(action.and_then(|index| step.actions[index].view.as_ref()));
        opening.evidence = step.evidence.as_ref().filter(|_| was.is_none_or(|was| was.evidence.is_none()));
        self.open(opening);
        let progress = |step: &Step| (step::current_index(step), step.is_complete);
        if was.map(progress) != Some(progress(step)) {
            self.arrange_frame(step);
        }
    }

    /// Opens a step of a lesson, a replay or a presentation, or a part of it.
    pub(super) fn open(&mut self, Opening { start, views, evidence }: Opening) {
        if let Some(position) = start {
            self.change_stepper(StepperAction::Go(None, position));
            self.change_stepper(StepperAction::ShowStages(false));
            self.change_view(ViewAction::Keys(KeysAction::FollowWrites));
            self.highlight = self.highlight.clone().reduce(HighlightAction::Lesson(Vec::new()));
        }
        views.into_iter().for_each(|view| self.open_view(view, &[]));
        if let Some(evidence) = evidence {
            self.open_view(&evidence.view, &evidence.selections);
            if evidence.mark == Some(EvidenceMark::Part(Part::Conclusion)) {
                self.change_view(ViewAction::Sizing(SizingAction::EnsureRun));
            }
        }
    }

    /// Opens a view, selects these items in it, and highlights its field and the fields and bytes among them.
    fn open_view(&mut self, view: &ViewSelection, selections: &[Selection]) {
        // A listing reads the field of other objects than the one in the editor.
        let field =
            (!view.field.is_empty() && !view.is_listing()).then(|| Selection::Field(view.field.clone()));
        let marked = selections.iter().cloned().chain(field).collect();
        self.highlight = self.highlight.clone().reduce(HighlightAction::Lesson(marked));
        self.change_view(ViewAction::Lesson(Box::new(view.clone()), selections.to_vec()));
    }

    /// Arranges the frame for the current action or the evidence. The editor gives way once there is something to see.
    fn arrange_frame(&mut self, step: &Step) {
        self.change_frame(FrameAction::Needs(step::needs(step)));
        let current = step.current().map(|(_, action)| &action.kind);
        let is_looking =
            step.is_complete || matches!(current, Some(ActionKind::Find(_) | ActionKind::Step(_)));
        let typing = step::typed_terminal(step).map(Tab::Terminal);
        if let Some(tab) = step::evidence_tab(step).or(is_looking.then_some(Tab::Terminal(1))).or(typing) {
            self.change_frame(FrameAction::Select(tab));
        }
        self.change_frame(FrameAction::Drawer(step::opens_drawer(step, self.view.environment.window)));
    }

    /// Reports that the learner has stepped to the phase of the current action, and every selection while the exercise
    /// editor records. The answer to a find action is sent only when it is confirmed.
    pub(super) fn report_selections(&mut self, before: &Before) {
        let Some((lesson, index)) = Teaching::panel(&self.session, &self.view) else { return };
        let picked =
            |session: &Session, view: &View| (view.cluster.picked.clone(), view.picked(&session.path));
        let item = Some(picked(&self.session, &self.view))
            .filter(|now| *now != picked(&before.session, &before.view));
        let field =
            self.highlight.picked.as_ref().filter(|_| self.highlight.picked != before.highlight.picked);
        let Some(selection) =
            item.and_then(|(_, item)| item).or(field.map(|path| Selection::Field(path.to_string())))
        else {
            return;
        };
        let action = lesson.steps.last().filter(|_| step::is_current(&lesson, index)).and_then(Step::current);
        let is_wanted =
            action.is_some_and(|(_, a)| matches!(a.kind, ActionKind::Step(to) if selection.is_phase(to)));
        if is_wanted || self.session.teach.editor.recorded_part().is_some() {
            self.input(Input::Lesson(LessonAction::Select { step: index as u16 + 1, selection }));
        }
    }

    /// Opens the evidence of an answer whose cluster has started.
    pub(super) fn follow_answer(&mut self, before: &Before) {
        let session = self.session.clone();
        let is_new = (session.cluster_number, &session.scenario)
            != (before.session.cluster_number, &before.session.scenario);
        let Some(evidence) = session.scenario.as_ref().filter(|_| is_new).and_then(|s| s.evidence.as_ref())
        else {
            return;
        };
        let mut view = evidence.view.clone();
        view.view.get_or_insert(ViewKind::Overview);
        // The file comes first, so that the view decides whether the editor is in front. Unsaved text stays there.
        let file = std::mem::take(&mut view.open);
        if !file.is_empty() && !self.view.editor.doc.edited {
            self.change_view(ViewAction::Opening(Some(file)));
        }
        self.open_view(&view, &evidence.selections);
        let tab = step::tab_of(evidence);
        self.change_frame(FrameAction::Select(tab.unwrap_or(Tab::Terminal(1))));
        self.change_frame(FrameAction::Drawer(tab.is_some()));
    }
}
