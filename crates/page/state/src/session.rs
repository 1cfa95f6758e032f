//! What the worker has reported about the running cluster.

pub mod terminals;

use std::mem;
use std::rc::Rc;

use i18n::{Msg, msg};
use predict::network::Network;
use protocol::Replacement;
use protocol::explanation::command::CommandExplanation;
use protocol::lesson::{Evidence, Lesson};
use protocol::query::raft::{Messages, Replication};
use protocol::query::{Cluster, Held, Now, Path, ShownCommand};
use protocol::scenario::Turn;
use protocol::socket::RelayInfo;
use protocol::view::Focus;
use protocol::worker::{Cause, ClusterKind, Message, NoticeKind, Ownership, Saving, Start, UserAction};
use protocol::{Command, Diagnostic, Event, Input, Mode, RunId, RunProgress, TermId, TraceId};

use crate::components::notice::{Notices, Topic};
use crate::learn::Guidance;
use crate::learn::course::{Course, CourseAction};
use crate::ptr::Ptr;
use crate::session::terminals::{EditRequest, Terminals};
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

impl Timeline {
    fn set_actions(&mut self, list: &[UserAction]) {
        let decode = |action: &UserAction| match protocol::decode(&action.command) {
            Ok(Command::Input(input)) => Some((action.event, input)),
            _ => None,
        };
        let earlier = mem::replace(&mut self.actions, list.iter().filter_map(decode).collect());
        // After another action, "your last action" would mean that one.
        let end = |actions: &[(u64, Input)]| (actions.last().map(|last| last.0), actions.len());
        self.fork.take_if(|fork| fork.undone && end(&self.actions) > end(&earlier));
    }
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
pub struct Response {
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
    Response(Response),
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

    /// Returns the first input of the action that *Undo* would take back.
    pub fn last_action(&self) -> Option<&Input> {
        self.timeline.actions.iter().rfind(|(event, _)| *event <= self.progress.event).map(|(_, input)| input)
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

    /// Reports whether a lesson of the first hour runs. Notices with terms that it does not introduce are left out.
    pub fn in_first_hour(&self) -> bool {
        self.lesson.as_ref().is_some_and(|lesson| lesson.about.is_essential)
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

    /// Returns the state for a cluster that starts at event `first`, with only what outlasts a cluster.
    fn next_cluster(&mut self, start: Start, first: u64) -> Session {
        let evidence = start.evidence.and_then(|bytes| protocol::decode(&bytes).ok());
        let paused = start.paused.map(|paused| Focus { paused, ..Focus::default() });
        let linked = start.focus.and_then(|bytes| protocol::decode(&bytes).ok()).or(paused);
        self.course.forget_cluster();
        self.notices.list.retain(|(topic, _)| !topic.ends_with_cluster());
        let show = self.slides.starting.take_if(|_| start.kind == ClusterKind::Presentation);
        Session {
            slides: Slides { show, ..mem::take(&mut self.slides) },
            cluster_number: self.cluster_number + 1,
            restarts: self.restarts,
            kind: start.kind,
            replaced: (self.cluster_number > 0).then_some(self.kind),
            scenario: start.answer.map(|answer| AnswerScenario { answer, evidence }),
            relay: start.relay,
            file: start.file,
            following: Following { linked, ..Following::default() },
            timeline: Timeline { first, epoch: self.timeline.epoch, ..Timeline::default() },
            notices: Notices { list: mem::take(&mut self.notices.list), ..Notices::default() },
            persistence: Persistence { ownership: self.persistence.ownership, ..Persistence::default() },
            course: mem::take(&mut self.course),
            teach: self.teach.clone(),
            ..Session::default()
        }
    }

    fn respond(&mut self, Response { cause, progress, newest, replayed_at, start, events }: Response) {
        if let Some(start) = start {
            *self = self.next_cluster(*start, progress.event);
        }
        if cause != Cause::Update {
            self.timeline.epoch += 1;
            self.turn = None;
            self.terminals.entered.clear();
        }
        self.progress = progress;
        self.timeline.newest = newest.max(progress.event);
        // A rewind that ends after the event requested last is an earlier request's.
        let is_earlier = |event| (self.timeline.first..progress.event).contains(&event);
        self.lifecycle = match (cause, self.lifecycle) {
            (Cause::Replaying, _) => Lifecycle::Reopening,
            (Cause::Update, state) | (_, state @ Lifecycle::Switching) => state,
            (_, state @ Lifecycle::Rewinding { to: Some(event) }) if is_earlier(event) => state,
            (Cause::Started | Cause::Rewound, _) => Lifecycle::Ready,
        };
        events.into_iter().for_each(|event| self.handle(event, replayed_at));
    }

    /// Applies something that has just happened, or that was replayed and has happened at an earlier event.
    fn handle(&mut self, event: Event, replayed_at: Option<u64>) {
        match event {
            Event::Prompt { term, .. } => {
                self.terminals.running.remove(&term);
                self.terminals.entered.remove(&term);
            }
            Event::Busy { term, command, .. } => {
                if replayed_at.is_none() {
                    self.following.linked = None;
                    self.scenario.iter_mut().for_each(|scenario| scenario.evidence = None);
                }
                self.persistence.share = None;
                self.notices.dismiss(Topic::Worker(NoticeKind::NothingToUndo));
                if let Some((awaited, entered)) = &mut self.following.awaited {
                    *entered |= *awaited == term;
                }
                self.terminals.running.insert(term, (command, replayed_at.unwrap_or(self.progress.event)));
            }
            Event::Edit { effect, term, name, text } => {
                self.terminals.edit = Some(EditRequest { effect, term, name, text })
            }
            Event::Diagnostics { list, .. } => self.diagnostics = Ptr::new(list),
            Event::Rejected { subject, reason } => {
                self.notices.push(Topic::Worker(NoticeKind::Rejected), format!("{subject}: {reason}"))
            }
            Event::Restored(startup) => self.restored = Some(startup.into()),
            Event::Upgraded(changes) => {
                let line = |Replacement { old, new, copies }: &Replacement| {
                    let files =
                        if copies.is_empty() { String::new() } else { format!(" (+ {})", copies.join(", ")) };
                    format!("{old} → {}{files}", if new.is_empty() { "∅" } else { new })
                };
                self.notices.push(Topic::Upgraded, changes.iter().map(line).collect::<Vec<_>>().join("\n"))
            }
            // Nobody is waiting for the result of a fault that is being replayed.
            Event::FaultFailed { .. } if self.lifecycle != Lifecycle::Ready => {}
            Event::FaultFailed { process, reason } => self.notices.fault_failure = Some((process, reason)),
            // These go directly to the registry, the terminals, the editor and the recorder.
            Event::QueryResult { .. }
            | Event::Term { .. }
            | Event::Selected(_)
            | Event::Stdin { .. }
            | Event::Ended { .. }
            | Event::Clear { .. }
            | Event::Echo { .. }
            | Event::Running { .. }
            | Event::Completions { .. }
            | Event::Suggestions { .. } => {}
        }
    }

    fn receive(&mut self, message: Message) {
        match message {
            Message::DownloadProgress { percent } => self.download = EngineDownload { percent, error: None },
            Message::DownloadFailed { error } => self.download.error = Some(error),
            Message::Reopening => self.lifecycle = Lifecycle::Reopening,
            Message::Switching => {
                self.notices.dismiss(Topic::Worker(NoticeKind::Rejected));
                self.notices.fault_failure = None;
                if self.has_cluster() {
                    self.lifecycle = Lifecycle::Switching;
                }
            }
            Message::Restarting => {
                (self.lifecycle, self.slides.starting) = (Lifecycle::Reopening, None);
                self.restarts += 1;
                self.notices.worker_replaced();
            }
            Message::Unresponsive { cluster } => self.notices.unresponsive = cluster,
            Message::Disconnected => self.relay = None,
            Message::Saved { revision } | Message::Loaded { revision } => {
                self.persistence.saved_revision = Some(revision)
            }
            Message::Forked { end, first_line } => {
                (self.timeline.fork, self.timeline.undone) =
                    (Some(Fork { end, first_line, undone: false }), None)
            }
            Message::Undone { end, line } => {
                self.timeline.fork = Some(Fork { end, first_line: line, undone: true });
                self.timeline.undone = self.last_action().cloned();
            }
            Message::Actions { list } => self.timeline.set_actions(&list),
            Message::Arrived => self.slides.apply(SlideAction::Arrived, &self.progress),
            Message::Ownership { state } if state == self.persistence.ownership => {}
            Message::Ownership { state } => {
                self.persistence.ownership = state;
                self.notices.ownership_changed(state);
            }
            Message::Resolved { kind } => self.notices.dismiss(Topic::Worker(kind)),
            Message::ShareUnavailable => self.persistence.share = Some(Share::Unavailable),
            Message::Progress { lessons, finished, running } => {
                self.course.apply(CourseAction::Progress { lessons, finished, running })
            }
            Message::ProgressImported { count } => {
                self.notices.dismiss(Topic::Worker(NoticeKind::ProgressUnreadable));
                self.course.imported = Some(count);
            }
            Message::Notice { kind, detail } => self.notify(Topic::Worker(kind), detail),
            // The page handles these itself.
            Message::Response(_)
            | Message::File { .. }
            | Message::ShareLink { .. }
            | Message::ShareLesson { .. } => {}
        }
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
