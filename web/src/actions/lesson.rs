//! Loads and starts lessons, and opens the view that a step refers to.

use std::cell::Cell;
use std::rc::Rc;

use js_sys::Array;
use protocol::explanation::changes::Scope;
use protocol::host::Boot;
use protocol::lesson::{
    Action, ActionKind, Lang as Language, LessonAction, Mark, Part, Position as Moment, Selection, Step,
    Variant, ViewSelection, ViewTab,
};
use protocol::query::Stride;
use protocol::teach::{Job, JobResult, exercise_id};
use protocol::worker::NoticeKind;
use protocol::{Input, ViewKind, view::Breakpoint};
use serde_bytes::ByteBuf;

use super::assignment::{self, start};
use crate::host::{self, jobs, messages::Request};
use crate::state::components::lesson::assignment::{Assignment, built_in};
use crate::state::components::lesson::course::{self, CourseAction, NextLesson, Summaries};
use crate::state::components::lesson::step::{self, Offer};
use crate::state::components::notice::Topic;
use crate::state::frame::{FrameAction, Tab};
use crate::state::highlight::HighlightAction;
use crate::state::learn::{LessonSource, LinkedLesson};
use crate::state::session::{Session, SessionAction};
use crate::state::stepper::{Position, StepperAction};
use crate::state::teach::problems;
use crate::state::view::{KeysAction, View, ViewAction};
use crate::state::views::changes::ChangesAction;
use crate::state::views::sizing::SizingAction;
use crate::store::Dispatcher;
use crate::terminals;
use crate::ui::Ui;
use i18n::Lang;

/// The preference that lets the start screen name the next lesson without downloading the course.
const NEXT_LESSON: &str = "lesson.next";
/// The preference that holds the practice variant of the built-in exercise started last, for a reload.
const PRACTICE: &str = "lesson.practice";

/// Converts the page's language to the engine's.
pub fn language(lang: Lang) -> Language {
    match lang {
        Lang::En => Language::En,
        Lang::Ko => Language::Ko,
        Lang::Ja => Language::Ja,
    }
}

/// Loads the files of all built-in lessons.
pub fn load(done: impl FnOnce(Vec<String>) + 'static) {
    host::then(host::lessons(), move |list| {
        done(Array::from(&list).iter().filter_map(|text| text.as_string()).collect());
    });
}

/// Has exercises parsed outside the cluster's worker, because they may be a stranger's. Returns a function that cancels
/// that.
pub fn summarize(
    session: Dispatcher<SessionAction>,
    exercises: Vec<String>,
    lang: Lang,
    done: fn(Summaries) -> CourseAction,
) -> impl FnOnce() {
    let (count, is_wanted) = (exercises.len(), Rc::new(Cell::new(true)));
    let wanted = is_wanted.clone();
    jobs::run(&Job::Summarize { exercises, lang: language(lang) }, move |outcome| {
        let summaries = match outcome {
            _ if !is_wanted.get() => return,
            Ok(JobResult::Summarize(summaries)) => summaries,
            failed => vec![Err(problems::found(failed).into_iter().map(|p| p.message).collect()); count],
        };
        session.dispatch(SessionAction::Course(done(summaries)));
    });
    move || wanted.set(false)
}

/// Starts the essential lesson with this number, or the last if the course has become shorter.
pub fn begin_numbered(number: usize) {
    load(move |all| {
        let files = course::essentials(&all);
        files.get(number).or(files.last()).into_iter().for_each(|file| begin(&all[*file], None, false));
    });
}

/// Starts the built-in lesson or challenge whose file has this index, or a practice variant of it.
pub fn begin_built_in(index: usize, practice: Option<u16>) {
    load(move |all| all.get(index).into_iter().for_each(|text| begin(text, practice, false)));
}

/// Starts the built-in lesson or challenge with this ID.
pub fn begin_named(id: String) {
    load(move |all| {
        all.iter().filter(|text| exercise_id(text) == Some(&id)).for_each(|text| begin(text, None, false))
    });
}

fn begin(text: &str, practice: Option<u16>, keep_running: bool) {
    host::set_pref(PRACTICE, &practice.map(|number| number.to_string()).unwrap_or_default());
    let variant = practice.map_or(Variant::Default, Variant::Practice);
    start(&Boot { variant, ..built_in(text) }, None, keep_running);
}

/// Returns the lesson that the start screen offered at the end of the last visit.
pub fn stored_next() -> NextLesson {
    NextLesson::from_pref(&host::pref(NEXT_LESSON).unwrap_or_default())
}

/// Stores the lesson to offer at the next visit.
pub fn store_next(next: NextLesson) {
    host::set_pref(NEXT_LESSON, &next.to_pref());
}

fn encode(boots: impl Iterator<Item = Boot>) -> Vec<ByteBuf> {
    boots.map(|boot| protocol::encode(&boot).into()).collect()
}

/// Has the exercises of a link or file validated, and then assigned.
pub fn open(session: &Dispatcher<SessionAction>, text: &str) {
    let text = text.trim_start_matches('\u{feff}').to_owned();
    session.dispatch(SessionAction::Course(CourseAction::Opened(Some(text))));
}

/// Starts the lesson that a link refers to.
pub fn follow(ui: &Ui, linked: &LinkedLesson) {
    let (session, shared) = (ui.session.clone(), linked.is_shared);
    let missing = move |session: &Dispatcher<SessionAction>, topic| {
        if shared {
            session.dispatch(SessionAction::Notify(topic, String::new()));
        }
    };
    match &linked.source {
        LessonSource::Packed(packed) => {
            host::then(host::unpack(packed), move |text| match text.as_string() {
                Some(text) => open(&session, &text),
                None => missing(&session, Topic::Worker(NoticeKind::LinkDamaged)),
            })
        }
        LessonSource::Id(id) => {
            // After a reload the ID is that of the exercise started last, even if a built-in lesson has it too.
            if !shared && assignment::last().is_some() && assignment::resume(ui, id) {
                return;
            }
            let (id, ui) = (id.clone(), ui.clone());
            load(move |all| match all.iter().find(|text| exercise_id(text) == Some(&id)) {
                Some(text) => {
                    begin(text, host::pref(PRACTICE).and_then(|n| n.parse().ok()).filter(|_| !shared), true)
                }
                None if !shared && assignment::resume(&ui, &id) => {}
                None => missing(&session, Topic::LessonNotFound),
            });
        }
    }
}

/// Copies a link to the running lesson, given its encoded `Boot` message.
pub fn share(session: Dispatcher<SessionAction>, boot: &[u8]) {
    let Some(text) = protocol::decode::<Boot>(boot).ok().and_then(|boot| boot.lesson) else { return };
    if !host::has_links() {
        host::download(&format!("{}.yaml", exercise_id(&text).unwrap_or("exercise")), text.as_bytes());
        return;
    }
    let done = move |link| super::cluster::copy_link(session, link);
    load(move |all| match exercise_id(&text).filter(|_| all.contains(&text)) {
        Some(id) => done(format!("{}#lesson={id}", host::place())),
        None => host::then(host::pack(&text), move |packed| {
            done(format!("{}#pack={}", host::place(), packed.as_string().unwrap_or_default()));
        }),
    });
}

/// Requests the stored progress of these lesson files.
pub fn load_progress(boots: impl Iterator<Item = Boot>) {
    host::post(Request::LoadProgress { boots: encode(boots) });
}

/// Downloads the progress of all lessons.
pub fn export_progress(learner: &str) {
    host::post(Request::ExportProgress { learner });
}

/// Downloads the results of an assignment in one file, or else the running lesson's result.
pub fn export_result(learner: &str, assignment: Option<&Assignment>) {
    let learner = assignment.filter(|a| a.has_variables()).map_or(learner, |a| &a.learner);
    host::post(Request::ExportResult {
        learner,
        assignment: encode(assignment.into_iter().flat_map(Assignment::boots)),
    });
}

/// Deletes the learner's name and progress.
pub fn start_over(ui: &Ui) {
    set_learner(ui, String::new());
    assignment::change(ui, |all| all.iter_mut().for_each(|assignment| assignment.learner.clear()));
    host::post(Request::ClearProgress);
}

/// Returns the name last entered for a result.
pub fn learner() -> String {
    host::pref("name").unwrap_or_default()
}

/// Sets the name that goes into results, and stores it for the next visit.
pub fn set_learner(ui: &Ui, name: String) {
    host::set_pref("name", &name);
    ui.session.dispatch(SessionAction::Course(CourseAction::Learner(name)));
}

/// Sends an action to the running lesson, as an input.
pub fn act(action: LessonAction) {
    host::input(Input::Lesson(action));
}

/// Undoes what followed a moment of the attempt, and resumes the cluster.
pub fn go_back(Moment { event, inputs }: Moment) {
    host::post(Request::Undo { event, inputs });
    super::cluster::run(1000);
}

/// Does what the button of an action offers, other than changing the speed.
pub fn take(offer: &Offer, ui: &Ui, session: &Session, view: &View) {
    match offer {
        Offer::Run(terminal, line) => {
            ui.frame(FrameAction::Show(Tab::Terminal(*terminal)));
            terminals::run_line(*terminal, line, None);
        }
        Offer::Interrupt(terminal) => super::terminal::interrupt(*terminal),
        Offer::Control(inputs) => inputs.iter().cloned().for_each(host::input),
        Offer::Next => {
            ui.view.dispatch(ViewAction::Show(ViewKind::Overview));
            super::step::next_phase(ui, session, view);
        }
        Offer::SpeedUp | Offer::Play => {}
    }
}

/// Does what a tap stands in for: saves its files, and types its commands.
pub fn tap(ui: &Ui, inputs: &[Input]) {
    for input in inputs {
        match input {
            Input::TermLine { term, line } => {
                ui.frame(FrameAction::Show(Tab::Terminal(*term)));
                terminals::run_line(*term, line, None);
            }
            other => host::input(other.clone()),
        }
    }
}

/// Selects the revealed solution of a find action, as the learner would.
pub fn select_solution(ui: &Ui, step: u16, selection: &Selection) {
    open_view(ui, &ViewSelection::default(), vec![selection.clone()]);
    act(LessonAction::Select { step, selection: selection.clone() });
}

/// Highlights the field of a view, and the fields and bytes among these selections.
pub fn highlight(ui: &Ui, view: &ViewSelection, selections: &[Selection]) {
    // A listing reads the field of other objects than the one in the editor.
    let is_listing = matches!(view.tab, Some(ViewTab::Overview(tab)) if tab.is_listing());
    let field = (!view.field.is_empty() && !is_listing).then(|| Selection::Field(view.field.clone()));
    ui.highlight.dispatch(HighlightAction::Lesson(selections.iter().cloned().chain(field).collect()));
}

/// Opens a view, and selects these items in it.
pub fn open_view(ui: &Ui, view: &ViewSelection, selections: Vec<Selection>) {
    highlight(ui, view, &selections);
    ui.view.dispatch(ViewAction::Lesson(Box::new(view.clone()), selections));
}

/// Opens a step's view, and sets its breakpoint.
pub fn show(ui: &Ui, step: &Step) {
    let stop = step.stop.iter().map(|s| Breakpoint {
        trace: None,
        stage: s.stage,
        verb: s.verb.clone(),
        resource: s.resource.clone(),
    });
    ui.view.dispatch(ViewAction::Breakpoints(stop.collect()));
    ui.stepper(StepperAction::Go(None, Position::Move(0, Stride::Phase)));
    ui.stepper(StepperAction::ShowStages(false));
    ui.frame(FrameAction::NewStep);
    ui.frame(FrameAction::Needs(step::needs(step)));
    ui.frame(FrameAction::Show(Tab::Terminal(1)));
    let view = step.view.clone().unwrap_or_default();
    if view.key.is_empty() {
        ui.view.dispatch(ViewAction::Keys(KeysAction::FollowWrites));
    }
    open_view(ui, &view, Vec::new());
}

/// Shows the request or the command that a step is about.
pub fn show_request(ui: &Ui, step: &Step, session: &Session) {
    if let Some(id) = step.command {
        ui.view.dispatch(ViewAction::Changes(ChangesAction::Scope(Some(Scope::Command(id)))));
    }
    step.request
        .into_iter()
        .filter(|trace| session.following.trace != Some(*trace))
        .for_each(|trace| super::step::follow(ui, trace));
}

/// Opens the view of an action.
pub fn show_action(ui: &Ui, action: Option<&Action>) {
    action
        .and_then(|action| action.view.as_ref())
        .into_iter()
        .for_each(|view| open_view(ui, view, Vec::new()));
}

/// Opens and selects a step's evidence.
pub fn show_evidence(ui: &Ui, step: &Step) {
    let Some(evidence) = &step.evidence else { return };
    open_view(ui, &evidence.view, evidence.selections.clone());
    if evidence.mark == Some(Mark::Part(Part::Conclusion)) {
        ui.view.dispatch(ViewAction::Sizing(SizingAction::EnsureRun));
    }
}

/// Arranges the frame for a step's current action or evidence. The editor gives way once there is something to see.
pub fn arrange(ui: &Ui, step: &Step) {
    ui.frame(FrameAction::Needs(step::needs(step)));
    let current = step.current().map(|(_, action)| &action.kind);
    let is_looking = step.is_complete || matches!(current, Some(ActionKind::Find(_) | ActionKind::Step(_)));
    let page = gloo::utils::document_element();
    let window = (page.client_width(), page.client_height());
    let typing = step::typed_terminal(step).map(Tab::Terminal);
    if let Some(tab) = step::evidence_tab(step).or(is_looking.then_some(Tab::Terminal(1))).or(typing) {
        ui.frame(FrameAction::Select(tab));
    }
    ui.frame(FrameAction::Drawer(step::opens_drawer(step, window)));
}
