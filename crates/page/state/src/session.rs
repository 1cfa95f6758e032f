//! What the worker has reported about the running cluster.

pub mod terminals;
mod worker;

use std::rc::Rc;

use i18n::{Msg, msg};
use predict::network::Network;
use protocol::explanation::command::CommandExplanation;
use protocol::lesson::{Evidence, Lesson};
use protocol::query::raft::{Messages, Replication};
use protocol::query::{Cluster, Held, Now, Path, ShownCommand};
use protocol::scenario::Turn;
use protocol::socket::RelayInfo;
use protocol::view::Focus;
use protocol::worker::{Cause, ClusterKind, Message, NoticeKind, Ownership, Saving, Start};
use protocol::{Diagnostic, Event, Input, Mode, RunId, RunProgress, TermId, TraceId};

use crate::components::notice::{Notices, Topic};
use crate::learn::Guidance;
use crate::learn::course::{Course, CourseAction};
use crate::ptr::Ptr;
use crate::session::terminals::Terminals;
use crate::teach::Teach;
use crate::teach::slides::{Show, SlideAction, Slides};

/// What the page is waiting for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Lifecycle {
    /// The first cluster has not started.
    #[default]
    Loading,
    /// A cluster is being reopened from storage or a link, or its inputs are being replayed.
    Reopening,
    /// Another cluster was requested. This one is shown until that has started or is rejected.
    Switching,
    /// A move in the timeline was requested.
    Rewinding {
        /// The event that was requested last, if it is known.
        to: Option<u64>,
    },
    /// Nothing is pending.
    Ready,
}

/// The scenario of an answer, which a guest cluster has played.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerScenario {
    /// The answer's ID.
    pub answer: String,
    /// What shows the answer's claim, until the user enters a command or reloads the page.
    pub evidence: Option<Evidence>,
}

/// The download of the engine.
#[derive(Clone, Debug, Default)]
pub struct EngineDownload {
    /// How much has arrived.
    pub percent: u8,
    /// Why it failed, until it is retried.
    pub error: Option<String>,
}

/// A branch of the timeline that an input in the past abandoned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fork {
    /// Its last event.
    pub end: u64,
    /// The first command typed in it, or empty.
    pub first_line: String,
    /// Whether it was abandoned by undoing its first action.
    pub undone: bool,
}

/// The extent of the cluster's history.
#[derive(Clone, Debug, Default)]
pub struct Timeline {
    /// The earliest event that can be rewound to.
    pub first: u64,
    /// The furthest event reached.
    pub newest: u64,
    /// Identifies the engine's memory, which each rewind and start replaces, for subscriptions and caches.
    pub epoch: u32,
    /// The abandoned branch, until its notice is closed.
    pub fork: Option<Fork>,
    /// The action whose undoing has abandoned that branch.
    pub undone: Option<Input>,
    /// The user's latest commands and faults, in order: the event at which each entered, and its first input.
    pub actions: Rc<[(u64, Input)]>,
}

/// The request that the page follows.
#[derive(Clone, Debug, Default)]
pub struct Following {
    /// It stays set after the engine has stopped following a finished request.
    pub trace: Option<TraceId>,
    /// The command that was chosen last, and its selection. It counts while that is the followed request.
    pub command: Option<(RunId, Option<TraceId>)>,
    /// Whether the user has asked for that command, so that it also counts for the views of writes.
    pub is_chosen: bool,
    /// The terminal for whose command the cluster was paused, and whether the command has been entered.
    pub awaited: Option<(TermId, bool)>,
    /// What the link that opened this cluster shows, until the user enters a command.
    pub linked: Option<Focus>,
}

/// The outcome of sharing the cluster or the lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Share {
    /// This URL was copied.
    Link(String),
    /// The browser has not copied this URL.
    Uncopied(String),
    /// The cluster was downloaded, because nobody else can open a link to this page.
    File,
    /// The cluster cannot be reproduced from its inputs.
    Unavailable,
}

impl Share {
    /// Returns the locale key of the sentence that reports it, and the URL if there is one.
    pub fn report(&self, in_lesson: bool) -> (Msg, Option<&str>) {
        match self {
            Share::Link(link) if in_lesson => (msg::CLUSTER_SHARED_LESSON, Some(link)),
            Share::Link(link) => (msg::CLUSTER_SHARED, Some(link)),
            Share::Uncopied(link) => (msg::CLUSTER_SHARED_UNCOPIED, Some(link)),
            Share::File => (msg::CLUSTER_SHARED_FILE, None),
            Share::Unavailable => (msg::CLUSTER_UNLINKED, None),
        }
    }
}

/// The copies of the cluster outside the engine.
#[derive(Clone, Debug, Default)]
pub struct Persistence {
    /// The revision of the last save.
    pub saved_revision: Option<u64>,
    /// Which tab saves the cluster.
    pub ownership: Ownership,
    /// The outcome of the last request for a link, until it is closed or a command makes the link obsolete.
    pub share: Option<Share>,
}

/// The cluster's state, with the few query results that actions and shortcuts need in every view.
#[derive(Clone, Debug, Default)]
pub struct Session {
    /// What the page is waiting for.
    pub lifecycle: Lifecycle,
    /// The download of the engine.
    pub download: EngineDownload,
    /// Identifies the cluster, for state that is valid only in one. It is 0 before the first.
    pub cluster_number: u32,
    /// How often the worker has been replaced.
    pub restarts: u32,
    /// Whose cluster it is.
    pub kind: ClusterKind,
    /// The kind of the previous cluster, unless this is the first since the page was loaded.
    pub replaced: Option<ClusterKind>,
    /// Set if it is the cluster of an answer.
    pub scenario: Option<AnswerScenario>,
    /// Set while real programs can reach it.
    pub relay: Option<RelayInfo>,
    /// The name of the snapshot that it runs on.
    pub file: Option<String>,
    /// How it differs from that snapshot.
    pub restored: Option<Rc<protocol::backup::Startup>>,
    /// The cluster's position in its timeline.
    pub progress: RunProgress,
    /// The extent of that timeline.
    pub timeline: Timeline,
    /// The request that the page follows.
    pub following: Following,
    /// The running commands.
    pub terminals: Terminals,
    /// The errors in the editor's text.
    pub diagnostics: Ptr<Vec<Diagnostic>>,
    /// The notices above the view.
    pub notices: Notices,
    /// Saving and sharing.
    pub persistence: Persistence,
    /// The lessons and the learner's progress.
    pub course: Course,
    /// The presentation that is being given.
    pub slides: Slides,
    /// The class's results and the exercise editor.
    pub teach: Teach,
    /// The current activity.
    pub now: Ptr<Now>,
    /// The members, links and processes.
    pub cluster: Ptr<Cluster>,
    /// The stages of the followed request.
    pub path: Ptr<Path>,
    /// The explanation of [`Session::run`], or of the previous one until that arrives.
    pub command: Option<Ptr<CommandExplanation>>,
    /// The running lesson.
    pub lesson: Option<Ptr<Lesson>>,
    /// The Raft logs. They are updated only in the Raft view.
    pub replication: Ptr<Replication>,
    /// The latest and the held Raft messages, updated like `replication`.
    pub messages: Ptr<Messages>,
    /// What the scenario that is playing must do, until that has been done.
    pub turn: Option<Ptr<Turn>>,
}

impl PartialEq for Session {
    /// Compares by identity, because every action makes a new session.
    fn eq(&self, other: &Self) -> bool {
        core::ptr::eq(self, other)
    }
}

/// A response from the engine. Its query results go to the [`crate::query::Registry`] instead.
pub struct EngineResponse {
    /// Why the engine responded.
    pub cause: Cause,
    /// Its position afterwards.
    pub progress: RunProgress,
    /// The furthest event reached.
    pub newest: u64,
    /// The original event of a response that a rewind replayed.
    pub replayed_at: Option<u64>,
    /// Set if it is a cluster's first response.
    pub start: Option<Box<Start>>,
    /// What happened.
    pub events: Vec<Event>,
}

/// A message from the worker, a shared query result (`None` if it was not found), or an action of the user.
pub enum SessionAction {
    /// The engine has responded.
    Response(EngineResponse),
    /// The worker has sent another message.
    Worker(Message),
    /// Enters [`Lifecycle::Rewinding`].
    Rewinding(Option<u64>),
    /// Closes the notice about an abandoned branch.
    DismissFork,
    /// A request for a link has completed.
    Shared(Share),
    /// Closes its outcome.
    DismissShare,
    /// Closes the notice about a cluster that does not respond.
    DismissUnresponsive,
    /// Shows a notice with an untranslated detail.
    Notify(Topic, String),
    /// Closes a notice.
    Dismiss(Topic),
    /// Closes the warning about settings that are not modelled.
    DismissNotModelled,
    /// Closes the warning about static Pods that are down.
    DismissOutages,
    /// Closes the message about a fault that has failed.
    DismissFailure,
    /// Changes the course.
    Course(CourseAction),
    /// Changes the presentation.
    Slides(SlideAction),
    /// Follows a request from its first step, or follows none.
    Follow(Option<TraceId>),
    /// Shows a command that has just been entered, with this request of it selected.
    FollowCommand(RunId, Option<TraceId>),
    /// Likewise for one that the user has chosen, which every view then shows.
    ChooseCommand(ShownCommand, Option<TraceId>),
    /// Counts the command on screen as chosen, for a link to its request in a view of writes.
    KeepCommand,
    /// Updates [`Session::command`].
    Command(Option<Ptr<CommandExplanation>>),
    /// Sets [`Following::awaited`].
    Await(Option<(TermId, bool)>),
    /// Updates [`Session::now`].
    Now(Option<Ptr<Now>>),
    /// Updates [`Session::cluster`].
    Cluster(Option<Ptr<Cluster>>),
    /// Updates [`Session::path`].
    Path(Option<Ptr<Path>>),
    /// Updates [`Session::lesson`].
    Lesson(Option<Ptr<Lesson>>),
    /// Updates [`Session::replication`].
    Replication(Option<Ptr<Replication>>),
    /// Updates [`Session::messages`].
    Messages(Option<Ptr<Messages>>),
    /// Updates [`Session::turn`].
    Turn(Option<Ptr<Turn>>),
}

impl Session {
    /// Returns the members and the network between them.
    pub fn network(&self) -> Network<'_> {
        Network { cluster: &self.cluster, holds: &self.messages.rules }
    }

    /// Whether there is a cluster that accepts commands.
    pub fn has_cluster(&self) -> bool {
        !matches!(self.lifecycle, Lifecycle::Loading | Lifecycle::Reopening)
    }

    /// Whether there is a cluster, and it is not about to be replaced.
    pub fn is_usable(&self) -> bool {
        matches!(self.lifecycle, Lifecycle::Ready | Lifecycle::Rewinding { .. })
    }

    /// Returns the event that a step back counts from: the target of a pending rewind, or else the current one.
    pub fn target_event(&self) -> u64 {
        if let Lifecycle::Rewinding { to: Some(event) } = self.lifecycle {
            event
        } else {
            self.progress.event
        }
    }

    /// Whether the cluster is rewound to before its furthest event.
    pub fn is_rewound(&self) -> bool {
        self.progress.event < self.timeline.newest
    }

    /// Returns the event and the first input of the action that *Undo* would take back.
    pub fn last_action(&self) -> Option<&(u64, Input)> {
        self.timeline.actions.iter().rfind(|(event, _)| *event <= self.progress.event)
    }

    /// Whether virtual time is stopped.
    pub fn paused(&self) -> bool {
        self.progress.mode == Mode::Paused
    }

    /// Whether virtual time follows real time, without a point at which it stops.
    pub fn in_real_time(&self) -> bool {
        matches!(self.progress.mode, Mode::RealTime { .. })
    }

    /// Whether a step is in progress.
    pub fn stepping(&self) -> bool {
        self.progress.mode == Mode::Fast
    }

    /// Whether a breakpoint has paused the cluster.
    pub fn at_breakpoint(&self) -> bool {
        self.paused() && self.progress.at_breakpoint
    }

    /// Whether the cluster has an API server, running or not. It is assumed to until the processes are known.
    pub fn has_api_server(&self) -> bool {
        self.cluster.processes.is_empty() || !self.cluster.apiservers.is_empty()
    }

    /// Returns the event at which the last leader was elected, if it can be rewound to.
    pub fn election(&self) -> Option<u64> {
        Some(self.cluster.elected).filter(|event| *event > self.timeline.first)
    }

    /// Returns the request that `path` describes.
    pub fn trace(&self) -> Option<TraceId> {
        Some(self.path.request.trace).filter(|trace| *trace != 0)
    }

    /// Returns the command on screen: the chosen one, or else the sender of the followed request.
    pub fn run(&self) -> Option<RunId> {
        let chosen = self.following.command.filter(|(_, selection)| *selection == self.following.trace);
        chosen.map(|(run, _)| run).or(self.path.request.run)
    }

    /// Returns the explanation of the command on screen, once it has arrived.
    pub fn shown_command(&self) -> Option<&Ptr<CommandExplanation>> {
        self.command.as_ref().filter(|command| Some(command.run) == self.run())
    }

    /// Returns the hold on the followed request.
    pub fn held(&self) -> Option<&Held> {
        self.now.holds.iter().find(|hold| hold.trace.is_some() && hold.trace == self.now.trace)
    }

    /// Returns a command that was entered while the cluster was paused and has not begun, with its terminal.
    pub fn pending_command(&self) -> Option<(TermId, &str)> {
        let pending = self.terminals.running.iter().find(|(_, (_, since))| *since == self.progress.event);
        let (term, (command, _)) = pending.filter(|_| self.paused() && !self.is_rewound())?;
        Some((*term, command))
    }

    /// Returns how far a lesson decides what the views offer and explain.
    pub fn guidance(&self) -> Guidance {
        match &self.lesson {
            None if self.slides.show.is_some() => Guidance::Lesson,
            None => Guidance::Free,
            Some(lesson) if lesson.done => Guidance::Lesson,
            Some(lesson) if lesson.about.is_challenge && lesson.about.follows.is_none() => Guidance::Incident,
            Some(lesson) if lesson.steps.last().is_some_and(|step| step.is_challenge) => Guidance::Challenge,
            Some(_) => Guidance::Lesson,
        }
    }

    /// Returns the presentation, unless the teacher has left its script.
    pub fn on_script(&self) -> Option<&Show> {
        self.slides.show.as_ref().filter(|show| show.is_on_script(&self.progress))
    }

    /// Reports whether the cluster is the preview of the draft's present initial state.
    pub fn runs_preview(&self) -> bool {
        self.kind == ClusterKind::Preview
            && self.lesson.is_some()
            && self.teach.editor.is_previewed_by(self.cluster_number)
    }

    /// Reports whether a focused lesson runs. Notices with terms that it does not introduce are left out.
    pub fn in_focused_lesson(&self) -> bool {
        self.lesson.as_ref().is_some_and(|lesson| lesson.about.is_focused)
    }

    /// Whether a challenge and its cluster have both arrived.
    fn shows_challenge(&self) -> bool {
        self.lesson.as_ref().is_some_and(|lesson| lesson.about.is_challenge)
            && !self.cluster.processes.is_empty()
    }

    /// Whether this tab runs a copy, which it does not save.
    pub fn is_copy(&self) -> bool {
        self.persistence.ownership != Ownership::ThisTab
    }

    /// Returns the revision that a reload would return to, if this tab saves the cluster.
    pub fn saved_revision(&self) -> Option<u64> {
        self.persistence.saved_revision.filter(|_| !self.is_copy())
    }

    /// Whether this tab stores the editor's text for the next visit.
    pub fn saves_documents(&self) -> bool {
        self.kind.needs_ownership() && !self.is_copy()
    }

    /// Whether the terminals show the saved cluster at its newest event, so that their text is worth saving.
    pub fn saves_terminals(&self) -> bool {
        let is_saved = self.kind.properties().saving == Saving::Disks && !self.is_copy();
        is_saved && self.is_usable() && !self.is_rewound()
    }

    /// Returns the notices to show. Which tab saves the user's cluster does not matter to a lesson or a connected one.
    pub fn visible_notices(&self) -> impl Iterator<Item = &(Topic, String)> {
        let matters = self.kind.needs_ownership();
        self.notices.list.iter().filter(move |(topic, _)| matters || !topic.is_about_copy())
    }

    /// Says what starting a new cluster would do. Only the user's own cluster is kept as a backup.
    pub fn reset_note(&self) -> Msg {
        match self.kind {
            ClusterKind::Own => msg::CLUSTER_RESET_TEXT,
            ClusterKind::StandIn => msg::CLUSTER_RESET_STAND_IN,
            ClusterKind::Connected => msg::CLUSTER_RESET_CONNECTED,
            _ => msg::CLUSTER_RESET_GUEST,
        }
    }

    /// Whether a command is running in a terminal.
    pub fn busy(&self, term: TermId) -> bool {
        self.terminals.running.contains_key(&term)
    }

    fn notify(&mut self, topic: Topic, detail: String) {
        // A switch or rewind that fails ends with a notice.
        if self.has_cluster() {
            self.lifecycle = Lifecycle::Ready;
        }
        let is_refusal = matches!(topic, Topic::Worker(NoticeKind::Rejected | NoticeKind::GuestOutOfMemory));
        self.slides.starting.take_if(|_| is_refusal);
        self.notices.push(topic, detail);
    }

    /// Returns the state after an action.
    pub(crate) fn reduce(self: Rc<Self>, action: SessionAction) -> Rc<Self> {
        let mut s = (*self).clone();
        match action {
            SessionAction::Response(response) => s.respond(response),
            SessionAction::Worker(message) => s.receive(message),
            SessionAction::Rewinding(to) if s.is_usable() => s.lifecycle = Lifecycle::Rewinding { to },
            SessionAction::Rewinding(_) => {}
            SessionAction::DismissFork => (s.timeline.fork, s.timeline.undone) = (None, None),
            SessionAction::Shared(share) => s.persistence.share = Some(share),
            SessionAction::DismissShare => s.persistence.share = None,
            SessionAction::DismissUnresponsive => s.notices.unresponsive = None,
            SessionAction::Notify(topic, detail) => s.notify(topic, detail),
            SessionAction::Dismiss(topic) => s.notices.dismiss(topic),
            SessionAction::DismissNotModelled => s.notices.not_modelled_dismissed = true,
            SessionAction::DismissFailure => s.notices.fault_failure = None,
            SessionAction::DismissOutages => s.notices.outages_dismissed = true,
            SessionAction::Course(action) => s.course.apply(action),
            SessionAction::Slides(action) => s.slides.apply(action, &s.progress),
            SessionAction::Follow(None) => {
                (s.following.trace, s.following.command, s.path) = (None, None, Ptr::default());
            }
            SessionAction::KeepCommand => s.following.is_chosen = true,
            SessionAction::FollowCommand(run, selection)
            | SessionAction::ChooseCommand(ShownCommand { run, .. }, selection) => {
                s.following.is_chosen = matches!(action, SessionAction::ChooseCommand(..));
                (s.following.trace, s.following.command) = (selection, Some((run, selection)));
                if selection.is_none() {
                    s.path = Ptr::default();
                }
            }
            SessionAction::Command(command) => s.command = command,
            SessionAction::Follow(trace) => s.following.trace = trace,
            SessionAction::Await(awaited) => s.following.awaited = awaited,
            SessionAction::Now(now) => {
                s.now = now.unwrap_or_default();
                // An unchanged request is ignored: the engine may not have received the user's latest choice yet.
                if s.now.trace != self.now.trace {
                    s.following.trace = s.now.trace.or(s.following.trace);
                }
            }
            SessionAction::Cluster(cluster) => {
                s.cluster = cluster.unwrap_or_default();
                s.notices.cluster_changed(&self.cluster, &s.cluster);
            }
            SessionAction::Path(path) => s.path = path.unwrap_or_default(),
            SessionAction::Lesson(lesson) => s.lesson = lesson,
            SessionAction::Replication(replication) => s.replication = replication.unwrap_or_default(),
            SessionAction::Messages(messages) => s.messages = messages.unwrap_or_default(),
            SessionAction::Turn(turn) => s.turn = turn,
        }
        // What is broken when a challenge opens is its task. What the learner breaks later is reported.
        s.notices.outages_dismissed |= s.shows_challenge() && !self.shows_challenge();
        s.into()
    }
}

#[cfg(test)]
mod tests;
