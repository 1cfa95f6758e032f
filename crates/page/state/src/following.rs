//! Decides which request the page shows, when the user has not picked one.
//!
//! | After | The page shows | Decided by |
//! |---|---|---|
//! | A line that runs a command | That command, unless the user is occupied with another request | [`Candidate`] |
//! | A later command or request of that line | That, until the user steps or selects | [`Candidate`] |
//! | The same, in a step about a request's phases | That request | [`lesson_request`] |
//! | A command under "Step commands" | Its request, paused at the start | [`protocol::Run::StepCommand`] |
//! | A button that steps through a command | The same | [`awaited`] |
//! | Dragging *Rewind* | The newest command at that moment | [`crate::page::SteppingIntent::ShowMoment`] |
//! | A breakpoint | The request that reached it | [`breakpoint`] |
//! | Selecting an API server | The user's latest request to it | [`for_server`] |
//!
//! [`command`] says what that means for each view.

pub mod command;

use protocol::query::{ShownCommand, TracedRequest};
use protocol::{RunId, TraceId, ViewKind};
use trace::{Phase, Pipeline, Stage};

use crate::following::command::Followed;
use crate::learn::Guidance;
use crate::session::Session;
use crate::stepper::StepperPosition;
use crate::view::View;

/// Whether a new request may replace the one on screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum UserActivity {
    /// It may.
    Free,
    /// That depends on where the step in progress ends.
    Stepping,
    /// It may not.
    Occupied,
}

impl UserActivity {
    fn of(session: &Session, view: &View) -> UserActivity {
        let in_progress = session.trace().is_some() && !session.path.steps.finished;
        let is_stopped =
            session.at_breakpoint() || in_progress && (session.paused() || session.held().is_some());
        let is_linked = session.following.linked.is_some_and(|focus| focus.request.is_some());
        // An example ends as its last command is typed. The earlier ones only prepare that.
        let is_preparing = view.cluster.scenario.as_ref().is_some_and(|playing| playing.example().is_some());
        if session.on_script().is_some() {
            UserActivity::Free
        } else if session.stepping() {
            UserActivity::Stepping
        } else if is_stopped || is_linked || is_preparing || session.is_rewound() {
            UserActivity::Occupied
        } else {
            UserActivity::Free
        }
    }
}

/// The request of a typed command, which may replace the one on screen. The page calls [`Candidate::decide`] whenever
/// this value changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Candidate {
    trace: Option<TraceId>,
    /// `None` if a lesson decides the request.
    command: Option<ShownCommand>,
    activity: UserActivity,
}

/// What is on screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shown {
    /// The followed request.
    pub trace: Option<TraceId>,
    /// Whether the user has neither stepped nor selected since its command was opened.
    pub is_untouched: bool,
}

/// What to do with a [`Candidate`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    /// Show this request. The candidate then counts as handled.
    Follow(TraceId),
    /// Likewise for this command, and its selection.
    FollowCommand(RunId, Option<TraceId>),
    /// Keep what is shown, and count the candidate as handled, so that it does not take over later.
    Dismiss,
    /// Do nothing.
    Wait,
}

impl Candidate {
    /// Returns the current candidate.
    pub fn of(session: &Session, view: &View) -> Candidate {
        let (trace, command) = if let Some(trace) = lesson_request(session, view) {
            (Some(trace), None)
        } else if is_about_write(session, view) {
            (session.now.written, None)
        } else {
            (session.now.typed, session.now.command)
        };
        Candidate { trace, command, activity: UserActivity::of(session, view) }
    }

    /// Decides whether to replace the request that is `shown`. `handled` is the last candidate that was followed or
    /// dismissed: its request is not offered again, so the user can pick another.
    pub fn decide(self, shown: Shown, handled: Option<Candidate>) -> Decision {
        let is_new = handled.is_none_or(|last| (last.trace, last.command) != (self.trace, self.command));
        let line = |candidate: Candidate| candidate.command.map(|command| command.line);
        // A loop, or a command with several objects, goes on while the user looks at one of its requests.
        let is_left = handled.is_some_and(|last| {
            line(last).is_some()
                && line(last) == line(self)
                && (last.trace != shown.trace || !shown.is_untouched)
        });
        let is_shown = self.trace == shown.trace && (self.trace.is_some() || self.command.is_none());
        match (self.activity, self.command, self.trace) {
            _ if is_shown || is_left => Decision::Dismiss,
            (UserActivity::Occupied, ..) => Decision::Dismiss,
            (UserActivity::Free, Some(command), trace) if is_new => {
                Decision::FollowCommand(command.run, trace)
            }
            (UserActivity::Free, None, Some(trace)) if is_new => Decision::Follow(trace),
            (UserActivity::Free | UserActivity::Stepping, ..) => Decision::Wait,
        }
    }
}

/// Reports whether Overview is the start screen: no request or command is followed, and no lesson runs.
pub fn is_start_screen(session: &Session, view: &View) -> bool {
    view.view_kind == ViewKind::Overview
        && session.guidance() == Guidance::Free
        && session.following.trace.is_none()
        && session.path.steps.passed.is_empty()
        && session.shown_command().is_none()
}

/// Returns the request that the step being read is about. It stays on screen, whatever the learner runs.
pub fn lesson_request(session: &Session, view: &View) -> Option<TraceId> {
    let lesson = session.lesson.as_ref()?;
    lesson.steps.get(view.step_being_read(lesson))?.request
}

/// Reports whether a lesson's step names a phase or stage of a write. It is then about the last write, whatever has
/// been read since.
fn is_about_write(session: &Session, view: &View) -> bool {
    session.lesson.is_some()
        && match view.stepper.preselected() {
            Some(StepperPosition::Stage(stage)) => !is_read_stage(stage),
            Some(StepperPosition::Phase(Phase::Client)) => false,
            Some(StepperPosition::Phase(phase)) => Pipeline::Read.position(phase).is_none(),
            _ => false,
        }
}

/// Reports whether a stage is part of fetching stored data. The match has no wildcard, so a new stage must be listed.
fn is_read_stage(stage: Stage) -> bool {
    match stage {
        Stage::Route
        | Stage::CacheWait
        | Stage::CacheRead
        | Stage::ReadIndex
        | Stage::Range
        | Stage::Decrypt
        | Stage::Deserialize => true,
        Stage::Kubectl
        | Stage::Etcdctl
        | Stage::Http
        | Stage::Authn
        | Stage::Authz
        | Stage::Decode
        | Stage::Default
        | Stage::Mutate
        | Stage::Strategy
        | Stage::Validate
        | Stage::Admit
        | Stage::Storage
        | Stage::Convert
        | Stage::Codec
        | Stage::Transformer
        | Stage::ClientTxn
        | Stage::Propose
        | Stage::Append
        | Stage::Quorum
        | Stage::Commit
        | Stage::Apply
        | Stage::Mvcc
        | Stage::DbPage
        | Stage::TxnResponse
        | Stage::Response
        | Stage::EtcdWatch
        | Stage::Reflector
        | Stage::WatchCache
        | Stage::Watcher => false,
    }
}

/// Returns the request that has paused the cluster at a breakpoint. It replaces whichever is shown.
pub fn breakpoint(session: &Session) -> Option<TraceId> {
    session.now.trace.filter(|_| session.at_breakpoint())
}

/// What has become of a command for which a running cluster was paused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Awaited {
    /// It has sent a request, or is still running. The cluster stays paused.
    Followed,
    /// It has ended without a request. The cluster resumes.
    NoRequest,
}

/// Returns what has become of the awaited command, or `None` until that is known.
pub fn awaited(session: &Session) -> Option<Awaited> {
    let (term, entered) = session.following.awaited?;
    let is_followed = session.now.trace.is_some() || session.busy(term);
    (entered && session.paused()).then_some(if is_followed { Awaited::Followed } else { Awaited::NoRequest })
}

/// What selecting an API server does to the request on screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerRequest {
    /// The view shows no request, or one to that server.
    Keep,
    /// Show this one, the user's latest to that server.
    Follow(TraceId),
    /// Show none, because the user has sent none to that server.
    Unfollow,
}

/// Decides what to show if the API server whose process is `name` is selected. `user_requests` are newest first.
pub fn for_server(
    session: &Session,
    view: &View,
    user_requests: &[TracedRequest],
    name: &str,
) -> ServerRequest {
    let received = |request: &TracedRequest| request.server.as_deref() == Some(name);
    if !view.shows_request() || received(&session.path.request) {
        return ServerRequest::Keep;
    }
    let latest = user_requests.iter().find(|request| received(request));
    latest.map_or(ServerRequest::Unfollow, |request| ServerRequest::Follow(request.trace))
}

/// Returns the index of the server that received the request on screen, if another one is selected. The selector is
/// above the request and reads as its heading, so it has to name that server.
pub fn server_correction(session: &Session, view: &View) -> Option<usize> {
    // The path of a request can still arrive after the user has stopped following it.
    let is_shown = view.shows_request() && session.trace() == Followed::of(session, view).trace;
    let name = session.path.request.server.as_ref().filter(|_| is_shown)?;
    let index = session.cluster.apiservers.iter().position(|server| server.process.name == *name)?;
    (index != view.cluster.api_server).then_some(index)
}

#[cfg(test)]
mod tests;
