//! Shows the request that [`following`] decides on.

use protocol::{Command, Run, TraceId, ViewKind};

use super::{Effect, Latest, Page};
use crate::components::api_server;
use crate::following::{self, Awaited, Candidate, Decision, Shown};
use crate::session::{Session, SessionAction};
use crate::stepper::{Position, StepperAction};
use crate::view::{KeysAction, ViewAction};
use crate::views::keys::list::KeyListAction;
use crate::views::watch_cache::CacheAction;

/// What has been acted on in this cluster. Acting on it again would undo what the user has selected since.
#[derive(Default)]
pub(super) struct Seen {
    candidate: Latest<Candidate>,
    /// The last candidate that was followed or dismissed.
    handled: Option<Candidate>,
    /// The event at which a breakpoint has paused the cluster.
    breakpoint: Latest<Option<u64>>,
    stepped: Latest<Option<TraceId>>,
    /// The request on screen, and the key that the user has written with it.
    written: Latest<(TraceId, Option<String>)>,
    /// The user's request on screen, and its resource.
    resource: Latest<(TraceId, Option<String>)>,
}

impl Page {
    /// Follows typed commands and breakpoints, and keeps the API server of the request on screen selected.
    pub(super) fn follow_requests(&mut self) {
        let (session, view) = (self.session.clone(), self.view.clone());
        self.report_written_key(&session);
        self.report_resource(&session);
        self.follow_candidate(Candidate::of(&session, &view));
        self.show_breakpoint(&session);
        if let Some(index) = api_server::correction(&session, &view) {
            self.change_view(ViewAction::ApiServer(index));
        }
        // After a rewind, the request that "Step commands" has caught is that of an earlier command.
        let is_new = session.now.stepped == session.now.trace && !session.is_rewound();
        if self.seen.stepped.set(&session.now.stepped) && session.now.stepped.is_some() && is_new {
            self.change_view(ViewAction::FollowNew);
        }
        if let Some(awaited) = following::awaited(&session) {
            self.change_session(SessionAction::Await(None));
            if awaited == Awaited::NoRequest {
                self.effects.push(Effect::Send(Command::Run(Run::Go { speed: view.cluster.speed })));
            }
        }
    }

    /// Lets Keys open on the user's latest write.
    fn report_written_key(&mut self, Session { path, .. }: &Session) {
        let key = path.written.clone().filter(|_| path.request.client.is_user());
        if self.seen.written.set(&(path.request.trace, key.clone()))
            && let Some(key) = key
        {
            self.change_view(ViewAction::Keys(KeysAction::List(KeyListAction::Written(key.into_bytes()))));
        }
    }

    /// Lets Watch cache open on the resource of the user's request. It stays as it is while open, and in a lesson.
    fn report_resource(&mut self, Session { path, lesson, .. }: &Session) {
        let resource = path.cached_resource.clone().filter(|_| path.request.client.is_user());
        if self.seen.resource.set(&(path.request.trace, resource.clone()))
            && let Some(resource) = resource.filter(|resource| *resource != self.view.cluster.cache.resource)
            && self.view.view_kind != ViewKind::Cache
            && lesson.is_none()
        {
            self.change_view(ViewAction::Cache(CacheAction::Resource(resource)));
        }
    }

    fn follow_candidate(&mut self, candidate: Candidate) {
        if !self.seen.candidate.set(&candidate) {
            return;
        }
        // A lesson's phase stays selected in whichever request is followed.
        let is_untouched = self.view.stepper.is_at_opening() || self.view.stepper.preselected().is_some();
        // In a fast loop, the engine can still report the request of an earlier command.
        let chosen = self.session.following.command.filter(|_| self.view.stepper.is_at_opening());
        let trace = chosen.map_or(self.session.following.trace, |(_, selection)| selection);
        match candidate.decide(Shown { trace, is_untouched }, self.seen.handled) {
            Decision::FollowCommand(run, trace) => {
                self.change_session(SessionAction::FollowCommand(run, trace))
            }
            Decision::Follow(trace) => self.change_session(SessionAction::Follow(Some(trace))),
            Decision::Dismiss => {}
            Decision::Wait => return,
        }
        self.seen.handled = Some(candidate);
    }

    /// Shows the stage at which a breakpoint has paused the cluster, whichever step was selected before.
    fn show_breakpoint(&mut self, session: &Session) {
        if self.seen.breakpoint.set(&session.at_breakpoint().then_some(session.progress.event))
            && let Some(trace) = following::breakpoint(session)
        {
            // A command to follow an earlier request may still be on its way to the engine.
            self.change_session(SessionAction::Follow(Some(trace)));
            self.change_view(ViewAction::Stepper(StepperAction::Go(None, Position::Latest)));
            self.change_view(ViewAction::Stepper(StepperAction::ShowStages(true)));
            self.change_view(ViewAction::Stepper(StepperAction::Play(false)));
        }
    }
}
