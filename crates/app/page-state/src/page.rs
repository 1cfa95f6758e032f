//! The owner of the page's state. [`update`] is the only way to change it.
//!
//! ```text
//!   worker, queries, user ── Message ──▶ update ── Effect ──▶ worker, browser
//!                                          │
//!                                    Session, View ──▶ components
//! ```
//!
//! [`Session`] and [`View`] each have a reducer for their own actions. The submodules decide what a change of one means
//! for the other, and for the world outside. For example, the first response of a lesson's cluster resets the session,
//! clears the selections, puts the user's documents away, and returns the effect that starts the clock.
//!
//! The worker's response and its query results arrive as separate messages, and so do the actions of one click. A
//! decision that depends on several of them therefore waits for [`Message::Rendered`].

mod engine;
mod following;
mod launch;
mod lifecycle;
mod scenario;
mod slides;

use std::mem;
use std::rc::Rc;

use protocol::lesson::{Position, Selection, ViewSelection};
use protocol::scenario::Example;
use protocol::slides::Deck;
use protocol::socket::RelayInfo;
use protocol::view::Follow;
use protocol::{Command, Input, TermId};

use crate::Ptr;
use crate::components::lesson::assignment::Exercise;
use crate::frame::place::Place;
use crate::learn::LinkedLesson;
use crate::learn::catalog::Catalog;
use crate::session::{Fork, Session, SessionAction};
use crate::stepper::{self, StepperAction};
use crate::teach::slides::Origin;
use crate::view::{KeysAction, View, ViewAction};
use crate::views::raft::faults::Action;

/// The page's state. Each part is replaced when it changes, so that comparing pointers tells what to render.
pub struct Page {
    session: Rc<Session>,
    view: Rc<View>,
    /// The lesson in the URL, until the first cluster runs.
    linked_lesson: Option<LinkedLesson>,
    /// The answers, once a launch has needed them.
    catalog: Option<Ptr<Catalog>>,
    settings: engine::Settings,
    seen: following::Seen,
    seen_fork: Latest<Option<Fork>>,
    /// Whether presenter mode is on, and whether there is a lesson for it to present.
    seen_presenting: Latest<(bool, bool)>,
    /// The effects of the message that is being handled.
    effects: Vec<Effect>,
}

/// Something that has happened.
pub enum Message {
    /// The worker has reported something, or the user has acted on the cluster.
    Session(SessionAction),
    /// The user has opened or selected something.
    View(ViewAction),
    /// The answers have loaded.
    Catalog(Ptr<Catalog>),
    /// The state has been drawn, so it is not one that the page only passes through.
    Rendered,
}

/// Something that the page must do outside its state.
#[derive(Debug, PartialEq)]
pub enum Effect {
    /// Sends a command that is not an input to the engine.
    Send(Command),
    /// Sends an input to the engine.
    Input(Input),
    /// Types a command of a scenario, for the selected API server.
    Type {
        /// The terminal.
        term: TermId,
        /// The command.
        line: String,
        /// The speed to run at afterwards, in thousandths. *Step commands* would otherwise pause the cluster.
        speed: u32,
    },
    /// Brings a connected cluster to the present date, and runs it.
    CatchUp(RelayInfo),
    /// Moves the cluster to an event that has run, and pauses it.
    Rewind(u64),
    /// Returns to the user's own cluster.
    LeaveGuest,
    /// Clears the [`crate::highlight::Highlight`].
    ClearHighlight,
    /// Clears the terminals and their history, and replaces the editor's documents with the stored ones.
    DiscardText,
    /// Starts the lesson in the URL.
    OpenLesson(LinkedLesson),
    /// Starts the built-in lesson with this number.
    StartNumberedLesson(usize),
    /// Starts the built-in lesson or challenge with this ID.
    StartNamedLesson(String),
    /// Starts an example of the start screen.
    StartExample(Example),
    /// Starts the cluster of an answer, unless it is running with inputs of the user.
    StartScenario {
        /// The answer's ID.
        answer: String,
        /// Its scenario.
        text: String,
    },
    /// Stores these exercises as an assignment, and starts it.
    Assign(Vec<Exercise>),
    /// Has the exercise with this YAML divided into slides.
    Prepare(String, Origin),
    /// Starts the cluster of a presentation.
    Present(Ptr<Deck>),
    /// Moves that cluster to a slide.
    Seek {
        /// The slide's position.
        to: Position,
        /// The virtual time there, in nanoseconds.
        time: u64,
        /// The real time to take, in milliseconds.
        duration: u32,
    },
    /// Highlights the field of a view that a slide opens, or the fields and bytes among these selections.
    Highlight(Box<ViewSelection>, Vec<Selection>),
}

/// Applies a message, and returns the effects to perform, in order.
pub fn update(page: &mut Page, message: Message) -> Vec<Effect> {
    match message {
        Message::Session(SessionAction::Rewind(event)) => page.rewind(event),
        Message::Session(SessionAction::ShowMoment(event)) => page.show_moment(event),
        Message::Session(action @ SessionAction::Forked(Some(Fork { undone: true, .. }))) => {
            page.change_session(action);
            page.undone();
        }
        Message::Session(SessionAction::OpenPlayground) => page.open_playground(),
        Message::Session(SessionAction::Member(name, action)) => page.act_on_member(name, action),
        Message::Session(action) => page.change_session(action),
        Message::View(action) => page.change_view(action),
        Message::Catalog(catalog) => page.catalog = Some(catalog),
        Message::Rendered => page.rendered(),
    }
    mem::take(&mut page.effects)
}

impl Page {
    /// Returns the state of a page that has just loaded, with what its URL asks for.
    pub fn new(view: View, linked_lesson: Option<LinkedLesson>) -> Page {
        Page {
            session: Rc::default(),
            view: Rc::new(view),
            linked_lesson,
            catalog: None,
            settings: engine::Settings::default(),
            seen: following::Seen::default(),
            seen_fork: Latest::default(),
            seen_presenting: Latest::default(),
            effects: Vec::new(),
        }
    }

    /// Returns what the worker has reported.
    pub fn session(&self) -> &Rc<Session> {
        &self.session
    }

    /// Returns what is open and selected.
    pub fn view(&self) -> &Rc<View> {
        &self.view
    }

    fn change_view(&mut self, action: ViewAction) {
        self.view = self.view.clone().reduce(action);
    }

    /// Applies an action to the session, and then its consequences.
    fn change_session(&mut self, action: SessionAction) {
        let before = self.session.clone();
        let cause = if let SessionAction::Response(response) = &action { Some(response.cause) } else { None };
        let begins = match action {
            SessionAction::Follow(Some(trace)) => {
                Some((StepperAction::Begin(Some(trace)), Follow::Trace(trace)))
            }
            SessionAction::FollowCommand(_, Some(trace)) | SessionAction::ChooseCommand(_, Some(trace)) => {
                Some((StepperAction::Open(trace), Follow::Trace(trace)))
            }
            // An empty path is that of request 0.
            SessionAction::FollowCommand(_, None) | SessionAction::ChooseCommand(_, None) => {
                Some((StepperAction::Open(0), Follow::Nothing))
            }
            _ => None,
        };
        if let Some((position, follow)) = begins {
            self.change_view(ViewAction::Stepper(position));
            self.send(protocol::View::Follow(follow));
        }
        let chosen = if let SessionAction::ChooseCommand(command, _) = action { Some(command) } else { None };
        self.session = before.clone().reduce(action);
        self.follow_line(&before, chosen);
        self.follow_replication(&before);
        match cause {
            Some(cause) => self.responded(cause),
            None if before.lesson.is_none() && self.session.lesson.is_some() => self.lesson_arrived(),
            None => {}
        }
        self.follow_slides(&before);
    }

    fn rewind(&mut self, event: u64) {
        self.change_view(ViewAction::Stepper(StepperAction::Go(None, stepper::Position::Latest)));
        self.change_view(ViewAction::Keys(KeysAction::At(None)));
        self.change_session(SessionAction::Rewinding(Some(event)));
        self.effects.push(Effect::Rewind(event));
    }

    fn act_on_member(&mut self, name: String, action: Action) {
        let Some(member) = self.session.cluster.members.iter().find(|m| m.name == name) else { return };
        let faults = action.faults(self.session.network(), member);
        self.effects.extend(faults.into_iter().map(|fault| Effect::Input(Input::Fault(fault))));
    }

    fn open_playground(&mut self) {
        self.change_view(ViewAction::Open(self.view.view_kind));
        if Place::of(&self.session, &self.view) != Place::Playground {
            self.effects.push(Effect::LeaveGuest);
        }
    }

    /// Makes the decisions that depend on several messages. If there is none to make, the state stays as it is.
    fn rendered(&mut self) {
        // In this order, the requests that prepare an example are dismissed before it ends.
        self.follow_requests();
        self.play_scenario();
        self.follow_presenter_mode();
        if self.session.has_cluster() {
            self.send_settings();
            self.effects.extend(self.linked_lesson.take().map(Effect::OpenLesson));
            // In the past, the documents stay as they were in the present.
            if !self.session.is_rewound() {
                self.follow_edits();
            }
        }
        self.assign_opened();
        self.launch();
    }

    fn send(&mut self, command: protocol::View) {
        self.effects.push(Effect::Send(Command::View(command)));
    }
}

/// The last value that was acted on, so that each is acted on only once.
struct Latest<T>(Option<T>);

impl<T> Default for Latest<T> {
    fn default() -> Self {
        Latest(None)
    }
}

impl<T: Clone + PartialEq> Latest<T> {
    /// Stores a value, and returns whether it differs from the last.
    fn set(&mut self, value: &T) -> bool {
        let is_new = self.0.as_ref() != Some(value);
        if is_new {
            self.0 = Some(value.clone());
        }
        is_new
    }
}

#[cfg(test)]
mod tests;
