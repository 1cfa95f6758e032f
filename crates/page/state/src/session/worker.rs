//! What the engine's responses and the worker's other messages do to the [`Session`].

use std::mem;

use protocol::view::Focus;
use protocol::worker::{Cause, ClusterKind, Message, NoticeKind, Start, UserAction};
use protocol::{Command, Event, Input, Replacement};

use super::terminals::EditRequest;
use super::{
    AnswerScenario, EngineDownload, EngineResponse, Following, Fork, Lifecycle, Persistence, Session, Share,
    Timeline,
};
use crate::components::notice::{Notices, Topic};
use crate::learn::course::CourseAction;
use crate::ptr::Ptr;
use crate::teach::slides::{SlideAction, Slides};

impl Session {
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

    pub(super) fn respond(
        &mut self,
        EngineResponse { cause, progress, newest, replayed_at, start, events }: EngineResponse,
    ) {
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

    pub(super) fn receive(&mut self, message: Message) {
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
                self.timeline.undone = self.last_action().map(|(_, input)| input.clone());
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
