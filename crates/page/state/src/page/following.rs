//! Shows the request that [`following`] decides on.

use std::mem;

use protocol::explanation::changes::Scope;
use protocol::explanation::command::CommandStatus;
use protocol::query::{ShownCommand, Written};
use protocol::view::Follow;
use protocol::{Input, Run, RunId, TraceId, ViewKind};

use super::{Before, Page};
use crate::components::documents::DocumentAction;
use crate::following::command::Followed;
use crate::following::{self, Awaited, Candidate, Decision, Shown};
use crate::learn::Guidance;
use crate::session::{Lifecycle, Session, SessionAction};
use crate::stepper::{StepperAction, StepperPosition};
use crate::view::{View, ViewAction};
use crate::views::changes::ChangesAction;
use crate::views::encryption::EncryptionAction;
use crate::views::keys::KeysAction;
use crate::views::keys::list::KeyListAction;
use crate::views::raft::{RaftAction, Selected};
use crate::views::watch_cache::{CacheAction, user_write};

/// What has been acted on in this cluster. Acting on it again would undo what the user has selected since.
#[derive(Default)]
pub(super) struct Handled {
    /// The last candidate that was followed or dismissed.
    candidate: Option<Candidate>,
    /// The event that the user has rewound to, while the cluster stays there.
    pub moment: Option<u64>,
    /// Whether Encryption shows the key of a chosen command.
    compares_chosen: bool,
}

/// Returns the request of the views of writes, and what the user has written with it.
fn write(session: &Session) -> (Option<TraceId>, Option<Written>) {
    let Followed { run, trace, written, .. } = Followed::for_writes(session);
    (trace, written.filter(|_| run.is_some()))
}

/// Returns the request on screen, its resource if it is the user's, and the revision that it has written.
fn resource(Session { path, .. }: &Session) -> (TraceId, Option<&String>, Option<u64>) {
    let resource = path.cached_resource.as_ref().filter(|_| path.request.client.is_user());
    (path.request.trace, resource, user_write(path))
}

/// Returns the command on screen, the file that it has read, and whether it has succeeded.
fn file(session: &Session) -> Option<(RunId, &String, bool)> {
    let command = session.shown_command()?;
    Some((command.run, command.file.as_ref()?, command.mark == CommandStatus::Success))
}

/// Reports whether [`Session::path`] is that of the last write, for Bytes, although a later request is followed.
fn has_earlier_path(session: &Session, view: &View) -> bool {
    view.shows_request() && !Followed::of(session, view).is_on_overview
}

impl Page {
    /// Follows typed commands and breakpoints, and keeps the API server of the request on screen selected.
    pub(super) fn follow_requests(&mut self, before: &Before) {
        let (session, view, old) = (self.session.clone(), self.view.clone(), &*before.session);
        if write(&session) != write(old) {
            self.show_written_key();
        }
        if resource(&session) != resource(old) {
            self.show_resource();
        }
        self.show_file_of_command(file(old));
        if has_earlier_path(old, &before.view)
            && !has_earlier_path(&session, &view)
            && session.trace() != session.following.trace
        {
            self.change_session(SessionAction::Path(None));
        }
        self.follow_moment(old);
        let candidate = Candidate::of(&session, &view);
        if candidate != Candidate::of(old, &before.view) {
            self.follow_candidate(candidate);
        }
        if !(old.at_breakpoint() && old.progress.event == session.progress.event) {
            self.show_breakpoint(&session);
        }
        if let Some(index) = following::server_correction(&session, &view) {
            self.change_view(ViewAction::ApiServer(index));
        }
        // After a rewind, the request that "Step commands" has caught is that of an earlier command.
        let is_new = session.now.stepped == session.now.trace && !session.is_rewound();
        if session.now.stepped != old.now.stepped && session.now.stepped.is_some() && is_new {
            self.change_view(ViewAction::FollowNew);
        }
        if let Some(awaited) = following::awaited(&session) {
            self.change_session(SessionAction::Await(None));
            if awaited == Awaited::NoRequest {
                self.run(Run::Go { speed: view.cluster.speed });
            }
        }
    }

    /// Shows the newest command, as if nothing had been followed in this cluster.
    pub(super) fn follow_again(&mut self) {
        self.handled = Handled::default();
        self.show_written_key();
        self.show_resource();
        self.follow_candidate(Candidate::of(&self.session, &self.view));
    }

    /// Moves the stepper and the engine to the request that an action is about to follow.
    pub(super) fn begin_following(&mut self, action: &SessionAction) {
        let (position, trace) = match *action {
            SessionAction::Follow(trace @ Some(_)) => (StepperAction::Begin(trace), trace),
            // Without a request, the session has an empty path, whose trace ID is 0.
            SessionAction::FollowCommand(_, trace) | SessionAction::ChooseCommand(_, trace) => {
                (StepperAction::Open(trace.unwrap_or(0)), trace)
            }
            _ => return,
        };
        self.change_stepper(position);
        self.send(protocol::ViewCommand::Follow(trace.map_or(Follow::Nothing, Follow::Trace)));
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
            self.show_written_key();
            self.show_resource();
            self.show_file_of_command(None);
            self.change_view(ViewAction::Changes(ChangesAction::Scope(Some(Scope::Command(line)))));
        } else if (choice_ends || writer(&self.session) > writer(before))
            && self.view.cluster.changes.selection.scope != Some(Scope::Everything)
        {
            self.change_view(ViewAction::Changes(ChangesAction::Scope(None)));
        }
    }

    /// Lets Keys and Bytes open on the followed write. A chosen one replaces the selected key, in Encryption too.
    fn show_written_key(&mut self) {
        let (session, (_, written)) = (self.session.clone(), write(&self.session));
        let is_chosen = session.following.is_chosen;
        let compared = written.as_ref().filter(|_| is_chosen).map(|written| written.key.as_slice().into());
        if mem::replace(&mut self.handled.compares_chosen, compared.is_some()) || compared.is_some() {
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
    fn show_resource(&mut self) {
        let session = self.session.clone();
        let (Session { lesson, following, .. }, (_, resource, written)) = (&*session, resource(&session));
        if resource.is_some() && self.view.cluster.cache.end.is_some() {
            self.change_view(ViewAction::Cache(CacheAction::End(None)));
        }
        if let Some(resource) = resource.filter(|resource| **resource != self.view.cluster.cache.resource)
            && (self.view.view_kind != ViewKind::Cache || following.is_chosen || written.is_some())
            && lesson.is_none()
        {
            self.change_view(ViewAction::Cache(CacheAction::Resource(resource.clone())));
        }
    }

    /// Lets the editor show the file that the command on screen has read. A lesson and an answer name their own files.
    fn show_file_of_command(&mut self, shown: Option<(RunId, &String, bool)>) {
        let session = self.session.clone();
        let Some((run, path, has_succeeded)) = file(&session).filter(|new| Some(*new) != shown) else {
            return;
        };
        if has_succeeded {
            self.change_view(ViewAction::Editor(DocumentAction::Applied(path.clone())));
        }
        let evidence = session.scenario.as_ref().and_then(|scenario| scenario.evidence.as_ref());
        if shown.is_none_or(|(old_run, old_path, _)| (old_run, old_path) != (run, path))
            && session.guidance() == Guidance::Free
            && evidence.is_none_or(|evidence| evidence.view.open.is_empty())
        {
            self.change_view(ViewAction::Editor(DocumentAction::ReadByCommand(path.clone())));
        }
    }

    /// Shows the newest command at the moment that the user has rewound to. The request that was on screen may not have
    /// been sent by then.
    fn follow_moment(&mut self, before: &Session) {
        let command = |session: &Session| {
            (session.lifecycle == Lifecycle::Ready).then_some((session.now.command, session.now.typed))
        };
        self.handled.moment.take_if(|event| *event != self.session.target_event());
        let is_new = |new: &_| self.handled.moment.is_some() && Some(*new) != command(before);
        let Some(newest) = command(&self.session).filter(is_new) else { return };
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

    fn follow_candidate(&mut self, candidate: Candidate) {
        // A lesson's phase stays selected in whichever request is followed.
        let is_untouched = self.view.stepper.is_at_opening() || self.view.stepper.preselected().is_some();
        // In a fast loop, the engine can still report the request of an earlier command.
        let chosen = self.session.following.command.filter(|_| self.view.stepper.is_at_opening());
        let trace = chosen.map_or(self.session.following.trace, |(_, selection)| selection);
        match candidate.decide(Shown { trace, is_untouched }, self.handled.candidate) {
            Decision::FollowCommand(run, trace) => {
                self.change_session(SessionAction::FollowCommand(run, trace))
            }
            Decision::Follow(trace) => self.change_session(SessionAction::Follow(Some(trace))),
            Decision::Dismiss => {}
            Decision::Wait => return,
        }
        self.handled.candidate = Some(candidate);
    }

    /// Shows the stage at which a breakpoint has paused the cluster, whichever step was selected before.
    fn show_breakpoint(&mut self, session: &Session) {
        if let Some(trace) = following::breakpoint(session) {
            // A command to follow an earlier request may still be on its way to the engine.
            self.change_session(SessionAction::Follow(Some(trace)));
            self.change_view(ViewAction::Stepper(StepperAction::Go(None, StepperPosition::Latest)));
            self.change_view(ViewAction::Stepper(StepperAction::ShowStages(true)));
            self.change_view(ViewAction::Stepper(StepperAction::Play(false)));
        }
    }
}
