//! The owner of the page's state. [`update`] is the only way to change it, and decides everything that the page does.
//!
//! ```text
//!   user, workers, browser ── Message ──▶ update ── Effect ──▶ workers, browser
//!                ▲                          │                        │
//!                │                   Session, View ──▶ components    │
//!                └───────────────────── results ─────────────────────┘
//! ```
//!
//! A message is one whole thing that has happened: a click, or all that the worker has sent at once. It is handled in
//! two parts. First the module for its concern does what it says. Then each of the `RULES` compares the state with
//! the one before, and does what follows from the difference. For example, a response of the engine only replaces
//! [`Session::lesson`]. A rule sees that this has completed a step, and opens the step's evidence.

mod cluster;
mod commands;
mod course;
mod editor;
mod effect;
mod engine;
mod files;
mod following;
mod launch;
mod lesson;
mod lifecycle;
mod message;
mod queries;
mod results;
mod scenario;
mod slides;
mod snapshot;
mod stepping;
mod worker;

use std::mem;
use std::rc::Rc;

use protocol::view::Follow;
use protocol::worker::Request;
use protocol::{Command, Input, Run};

pub use self::cluster::ClusterIntent;
pub use self::commands::{CommandIntent, TypedLine};
pub use self::course::{CourseIntent, LessonUse};
pub use self::editor::EditorIntent;
pub use self::effect::{Effect, FocusTarget, JobPurpose, LinkTarget, TerminalEffect};
pub use self::files::FileIntent;
pub use self::lesson::LessonIntent;
pub use self::message::{EffectResult, Message};
pub use self::slides::SlideIntent;
pub use self::stepping::SteppingIntent;
use crate::components::notice::Topic;
use crate::highlight::Highlight;
use crate::learn::LinkedLesson;
use crate::learn::course::Course;
use crate::session::{Session, SessionAction};
use crate::stepper::StepperAction;
use crate::view::frame::FrameAction;
use crate::view::{View, ViewAction};

/// The page's state. Each part is replaced when it changes, so that comparing pointers tells what to render.
pub struct Page {
    session: Rc<Session>,
    view: Rc<View>,
    highlight: Rc<Highlight>,
    /// That of the opened file, which no rule sees.
    snapshot_highlight: Rc<Highlight>,
    /// The lesson in the URL, until the first cluster runs.
    linked_lesson: Option<LinkedLesson>,
    subscriptions: queries::Subscriptions,
    handled: following::Handled,
    lesson_waits: lesson::Waits,
    /// The effects of the message that is being handled.
    effects: Vec<Effect>,
}

/// The state at an earlier moment.
#[derive(Clone)]
struct Before {
    session: Rc<Session>,
    view: Rc<View>,
    highlight: Rc<Highlight>,
}

/// What follows from a change of the state, in order. Each rule sees each change once, including its own.
const RULES: [fn(&mut Page, &Before); 16] = [
    Page::send_settings,
    Page::follow_slides,
    Page::follow_lesson,
    Page::report_selections,
    Page::follow_answer,
    Page::follow_preview,
    Page::follow_recording,
    Page::load_class,
    // In this order, the requests that prepare an example are dismissed before it ends.
    Page::follow_requests,
    Page::play_scenario,
    Page::follow_presenter_mode,
    Page::follow_edits,
    Page::end_playback,
    Page::close_snapshot,
    Page::load_course,
    Page::launch,
];

/// Applies a message, and returns the effects to perform, in order.
pub fn update(page: &mut Page, message: Message) -> Vec<Effect> {
    let before = page.state();
    page.handle(message);
    page.settle(&before)
}

impl Page {
    /// Returns a page that has just loaded, with what its URL asks for and the browser has stored, and its first
    /// effects.
    pub fn new(view: View, course: Course, linked_lesson: Option<LinkedLesson>) -> (Page, Vec<Effect>) {
        let mut page = Page {
            session: Rc::new(Session { course, ..Session::default() }),
            view: Rc::new(view),
            highlight: Rc::default(),
            snapshot_highlight: Rc::default(),
            linked_lesson,
            subscriptions: Default::default(),
            handled: Default::default(),
            lesson_waits: Default::default(),
            effects: vec![Effect::Assignments(None)],
        };
        let effects = page.settle(&Before { view: Rc::new(View::new("", "")), ..page.state() });
        (page, effects)
    }

    /// Returns what the worker has reported.
    pub fn session(&self) -> &Rc<Session> {
        &self.session
    }

    /// Returns what is open and selected.
    pub fn view(&self) -> &Rc<View> {
        &self.view
    }

    /// Returns the highlighted field.
    pub fn highlight(&self) -> &Rc<Highlight> {
        if self.view.cluster.snapshot.is_some() { &self.snapshot_highlight } else { &self.highlight }
    }

    fn state(&self) -> Before {
        Before { session: self.session.clone(), view: self.view.clone(), highlight: self.highlight.clone() }
    }

    fn differs_from(&self, before: &Before) -> bool {
        !(Rc::ptr_eq(&self.session, &before.session)
            && Rc::ptr_eq(&self.view, &before.view)
            && Rc::ptr_eq(&self.highlight, &before.highlight))
    }

    /// Applies the rules until the state no longer changes, and returns all effects.
    fn settle(&mut self, before: &Before) -> Vec<Effect> {
        let mut seen = RULES.map(|_| before.clone());
        while let Some(index) = seen.iter().position(|state| self.differs_from(state)) {
            let earlier = mem::replace(&mut seen[index], self.state());
            RULES[index](self, &earlier);
        }
        self.subscribe(before);
        mem::take(&mut self.effects)
    }

    fn change_view(&mut self, action: ViewAction) {
        self.view = self.view.clone().reduce(action);
    }

    fn change_frame(&mut self, action: FrameAction) {
        self.change_view(ViewAction::Frame(action));
    }

    fn change_stepper(&mut self, action: StepperAction) {
        self.change_view(ViewAction::Stepper(action));
    }

    /// Applies an action to the session, and then its immediate consequences.
    fn change_session(&mut self, action: SessionAction) {
        let before = self.session.clone();
        let cause = if let SessionAction::Response(response) = &action { Some(response.cause) } else { None };
        let chosen = if let SessionAction::ChooseCommand(command, _) = action { Some(command) } else { None };
        self.begin_following(&action);
        self.session = before.clone().reduce(action);
        self.follow_line(&before, chosen);
        self.follow_replication(&before);
        match cause {
            Some(cause) => self.responded(cause),
            None if before.lesson.is_none() && self.session.lesson.is_some() => self.lesson_arrived(),
            None => {}
        }
    }

    fn session_mut(&mut self) -> &mut Session {
        Rc::make_mut(&mut self.session)
    }

    fn notify(&mut self, topic: Topic, detail: impl Into<String>) {
        self.change_session(SessionAction::Notify(topic, detail.into()));
    }

    fn post(&mut self, request: Request) {
        self.effects.push(Effect::Post(request));
    }

    fn send(&mut self, command: protocol::ViewCommand) {
        self.effects.push(Effect::Send(Command::View(command)));
    }

    fn run(&mut self, run: Run) {
        self.effects.push(Effect::Send(Command::Run(run)));
    }

    fn input(&mut self, input: Input) {
        self.record(|recording| recording.input(&input));
        self.effects.push(Effect::Send(Command::Input(input)));
    }

    fn unfollow(&mut self) {
        self.change_session(SessionAction::Follow(None));
        self.send(protocol::ViewCommand::Follow(Follow::Nothing));
    }
}

#[cfg(test)]
mod tests;
