//! The cluster that the page shows, with or without a lesson.

use lesson::LessonSession;
use protocol::external::{CallId, Reply};
use protocol::host::Boot;
use protocol::host::json::LinkRequest;
use protocol::{Command, Event, RunProgress};
use session::{Session, share_link};

/// The cluster of an engine instance.
pub enum RunningCluster {
    /// A new, saved or shared cluster.
    Plain(Session),
    /// The cluster of a lesson, which judges what the learner does in it.
    Lesson(LessonSession),
}

impl RunningCluster {
    /// Starts the cluster. A lesson is ignored when a saved cluster is loaded.
    ///
    /// # Errors
    /// Returns a message for the user if the configuration, saved cluster or lesson is invalid.
    pub fn boot(boot: Boot) -> Result<Self, String> {
        match (&boot.lesson, &boot.saved) {
            (Some(text), None) => LessonSession::boot(text, (&boot.variant).into()).map(Self::Lesson),
            _ => Session::boot(boot).map(Self::Plain),
        }
    }

    /// Returns the session, for reading.
    pub fn session(&self) -> &Session {
        match self {
            Self::Plain(session) => session,
            Self::Lesson(lesson) => lesson.session(),
        }
    }

    /// See [`Session::handle`].
    pub fn handle(&mut self, command: Command) {
        match self {
            Self::Plain(session) => session.handle(command),
            Self::Lesson(lesson) => lesson.handle(command),
        }
    }

    /// See [`Session::run`].
    pub fn run(&mut self, max: u64, until: u64, pass_stops: bool) -> RunProgress {
        match self {
            Self::Plain(session) => session.run(max, until, pass_stops),
            Self::Lesson(lesson) => lesson.run(max, until, pass_stops),
        }
    }

    /// See [`Session::take_events`].
    pub fn take_events(&mut self) -> Vec<Event> {
        match self {
            Self::Plain(session) => session.take_events_with(&|_, _| None, lesson::live_scenario::turn),
            Self::Lesson(lesson) => lesson.take_events(),
        }
    }

    /// See [`Session::take_replies`].
    pub fn take_replies(&mut self) -> Vec<(CallId, Reply)> {
        match self {
            Self::Plain(session) => session.take_replies(),
            Self::Lesson(lesson) => lesson.take_replies(),
        }
    }

    /// See [`Session::save`].
    pub fn save(&mut self) -> Vec<u8> {
        match self {
            Self::Plain(session) => session.save(),
            Self::Lesson(lesson) => lesson.save(),
        }
    }

    /// Creates the text of a share link from the worker's input log. Fails during a lesson.
    pub fn link(&self, request: LinkRequest, log: &[u8]) -> Result<Vec<u8>, String> {
        match self {
            Self::Plain(session) => share_link::encode(session, request, log),
            Self::Lesson(_) => Err("a lesson is shared as a file".into()),
        }
    }

    /// Creates a result file from the worker's input log. Fails without a lesson.
    pub fn result(&self, log: &[u8]) -> Result<Vec<u8>, String> {
        match self {
            Self::Plain(_) => Err("no lesson is running".into()),
            Self::Lesson(lesson) => lesson.result(log),
        }
    }
}
