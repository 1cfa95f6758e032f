//! Shows the request that [`following`] decides on.

use std::mem;

use protocol::explanation::changes::Scope;
use protocol::explanation::command::Mark;
use protocol::query::{ShownCommand, Written};
use protocol::view::Follow;
use protocol::{Command, Input, Run, RunId, TraceId, ViewKind};

use super::{Effect, Latest, Page};
use crate::components::api_server;
use crate::following::command::Followed;
use crate::following::{self, Awaited, Candidate, Decision, Shown};
use crate::session::{Guidance, Lifecycle, Session, SessionAction};
use crate::stepper::{Position, StepperAction};
use crate::view::{DocumentAction, KeysAction, ViewAction};
use crate::views::changes::ChangesAction;
use crate::views::encryption::EncryptionAction;
use crate::views::keys::list::KeyListAction;
use crate::views::raft::{RaftAction, Selected};
use crate::views::watch_cache::{CacheAction, user_write};

/// What has been acted on in this cluster. Acting on it again would undo what the user has selected since.
#[derive(Default)]
pub(super) struct Seen {
    candidate: Latest<Candidate>,
    /// The last candidate that was followed or dismissed.
    handled: Option<Candidate>,
    /// The event at which a breakpoint has paused the cluster.
    breakpoint: Latest<Option<u64>>,
    stepped: Latest<Option<TraceId>>,
    /// The request of the views of writes, and what the user has written with it.
    written: Latest<(Option<TraceId>, Option<Written>)>,
    /// The user's request on screen, and its resource.
    resource: Latest<(TraceId, Option<String>, Option<u64>)>,
    /// The command on screen, and the file that it has read.
    file: Latest<(RunId, String)>,
    /// The last command on screen that has succeeded with a file.
    applied: Latest<RunId>,
    /// The event that the user has rewound to, while the cluster stays there.
    moment: Option<u64>,
    /// The newest command at that event, and its selection.
    command_of_moment: Latest<(Option<ShownCommand>, Option<TraceId>)>,
    /// Whether Encryption shows the key of a chosen command.
    compares_chosen: bool,
    /// Whether [`Session::path`] is that of the last write, for Bytes, although a later request is followed.
    has_earlier_path: bool,
}

impl Page {
    /// Follows typed commands and breakpoints, and keeps the API server of the request on screen selected.
    pub(super) fn follow_requests(&mut self) {
        let (session, view) = (self.session.clone(), self.view.clone());
        self.report_written_key(&session);
        self.report_resource(&session);
        self.report_file(&session);
        let is_earlier = api_server::shows_request(&view) && !Followed::of(&session, &view).is_on_overview;
        if mem::replace(&mut self.seen.has_earlier_path, is_earlier)
            && !is_earlier
            && session.trace() != session.following.trace
        {
            self.change_session(SessionAction::Path(None));
        }
        self.follow_moment(&session);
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

    /// Gives Raft's detail to a write that the user makes while a member is selected.
    pub(super) fn follow_replication(&mut self, before: &Session) {
        let trace = |session: &Session| session.replication.write.as_ref().map(|write| write.trace);
        // A slide selects for itself, and a view that has just opened has no earlier write.
        let is_new = trace(&self.session) > trace(before)
            && !before.replication.members.is_empty()
            && self.session.on_script().is_none();
        if is_new && matches!(self.view.cluster.raft.selected, Selected::Member(_)) {
            self.change_view(ViewAction::Raft(RaftAction::Select(Selected::Write)));
        }
    }

    /// Moves Changes to a chosen command, and back to the newest that wrote once there is a later one.
    pub(super) fn follow_line(&mut self, before: &Session, chosen: Option<ShownCommand>) {
        let writer = |session: &Session| session.now.writer.as_ref().map(|writer| writer.command.line);
        let choice_ends = before.following.is_chosen && !self.session.following.is_chosen;
        if let Some(ShownCommand { line, .. }) = chosen {
            // Choosing it again undoes what has been selected since.
            (self.seen.written, self.seen.resource, self.seen.file) = Default::default();
            self.change_view(ViewAction::Changes(ChangesAction::Scope(Some(Scope::Command(line)))));
        } else if (choice_ends || writer(&self.session) > writer(before))
            && self.view.cluster.changes.selection.scope != Some(Scope::Everything)
        {
            self.change_view(ViewAction::Changes(ChangesAction::Scope(None)));
        }
    }

    /// Lets Keys and Bytes open on the followed write. A chosen one replaces the selected key, in Encryption too.
    fn report_written_key(&mut self, session: &Session) {
        let Followed { run, trace, written, .. } = Followed::for_writes(session);
        let written = written.filter(|_| run.is_some());
        if !self.seen.written.set(&(trace, written.clone())) {
            return;
        }
        let is_chosen = session.following.is_chosen && self.view.cluster.snapshot.file().is_none();
        let compared = written.as_ref().filter(|_| is_chosen).map(|written| written.key.as_slice().into());
        if mem::replace(&mut self.seen.compares_chosen, compared.is_some()) || compared.is_some() {
            self.change_view(ViewAction::Encryption(EncryptionAction::Compare(0, compared)));
        }
        let actions = match written {
            Some(Written { key, revision }) if is_chosen => {
                vec![
                    KeysAction::Select(Some(key.into())),
                    KeysAction::Revision(revision),
                    KeysAction::FollowWrites,
                ]
            }
            Some(written) => vec![KeysAction::List(KeyListAction::Written(written))],
            None => Vec::new(),
        };
        actions.into_iter().for_each(|action| self.change_view(ViewAction::Keys(action)));
    }

    /// Lets Watch cache open on the resource of the user's request. It stays as it is in a lesson, and while it is open
    /// unless the command was chosen or has written. A new request ends the scrolling through events.
    fn report_resource(&mut self, Session { path, lesson, following, .. }: &Session) {
        let resource = path.cached_resource.clone().filter(|_| path.request.client.is_user());
        if !self.seen.resource.set(&(path.request.trace, resource.clone(), user_write(path))) {
            return;
        }
        if resource.is_some() && self.view.cluster.cache.end.is_some() {
            self.change_view(ViewAction::Cache(CacheAction::End(None)));
        }
        if let Some(resource) = resource.filter(|resource| *resource != self.view.cluster.cache.resource)
            && (self.view.view_kind != ViewKind::Cache || following.is_chosen || user_write(path).is_some())
            && lesson.is_none()
        {
            self.change_view(ViewAction::Cache(CacheAction::Resource(resource)));
        }
    }

    /// Lets the editor show the file that the command on screen has read. A lesson and an answer name their own files.
    fn report_file(&mut self, session: &Session) {
        let applied = session.shown_command().filter(|command| command.mark == Mark::Success);
        if let Some((run, file)) = applied.and_then(|command| Some((command.run, command.file.clone()?)))
            && self.seen.applied.set(&run)
        {
            self.change_view(ViewAction::Editor(DocumentAction::Applied(file)));
        }
        let evidence = session.scenario.as_ref().and_then(|scenario| scenario.evidence.as_ref());
        if let Some(command) = session.shown_command()
            && let Some(file) = &command.file
            && self.seen.file.set(&(command.run, file.clone()))
            && session.guidance() == Guidance::Free
            && evidence.is_none_or(|evidence| evidence.view.open.is_empty())
        {
            self.change_view(ViewAction::Editor(DocumentAction::ReadByCommand(file.clone())));
        }
    }

    /// Rewinds the cluster. The request on screen may not have been sent by then, so another takes its place.
    pub(super) fn show_moment(&mut self, event: u64) {
        (self.seen.moment, self.seen.command_of_moment) = (Some(event), Latest::default());
        self.rewind(event);
    }

    fn follow_moment(&mut self, session: &Session) {
        self.seen.moment.take_if(|event| *event != session.target_event());
        let newest = (session.now.command, session.now.typed);
        let has_arrived = self.seen.moment.is_some() && session.lifecycle == Lifecycle::Ready;
        if !has_arrived || !self.seen.command_of_moment.set(&newest) {
            return;
        }
        if let (Some(command), selection) = newest {
            self.change_session(SessionAction::FollowCommand(command.run, selection));
        } else {
            self.unfollow();
        }
    }

    /// Stops following a request that an undo may have taken back. Undoing a fault leaves every command.
    pub(super) fn undone(&mut self) {
        if matches!(self.session.timeline.undone, Some(Input::TermLine { .. }))
            || self.session.run().is_none()
        {
            self.unfollow();
        }
    }

    fn unfollow(&mut self) {
        self.change_session(SessionAction::Follow(None));
        self.send(protocol::View::Follow(Follow::Nothing));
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
