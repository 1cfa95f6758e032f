//! Applies the messages of the cluster's worker, and of the open database file's.

use protocol::Event;
use protocol::snapshot::{self, Reply};
use protocol::worker::{Cause, Message, NoticeKind, Response, SnapshotMessage};

use super::{Before, Effect, LessonUse, LinkTarget, Page, TerminalEffect};
use crate::components::notice::Topic;
use crate::query::QueryOrigin;
use crate::session::{self, SessionAction};
use crate::view::ViewAction;
use crate::view::snapshot::{FileStatus, SnapshotAction, Work};

impl Page {
    pub(super) fn receive(&mut self, message: Message) {
        let is_replaced = matches!(message, Message::Switching | Message::Restarting);
        let is_rewound = matches!(message, Message::Response(Response { cause: Cause::Rewound, .. }));
        if (is_replaced || is_rewound) && self.session.saves_terminals() && !self.view.environment.is_embedded
        {
            self.terminals(TerminalEffect::Save);
        }
        match message {
            Message::Response(response) => {
                if let Err(detail) = self.receive_response(response) {
                    self.receive(Message::Notice { kind: NoticeKind::Fatal, detail });
                }
                return;
            }
            Message::File { name, bytes } => {
                return self.effects.push(Effect::Download(name, bytes.into_vec()));
            }
            Message::ShareLink { payload } => {
                return self.effects.push(Effect::Copy(LinkTarget::Cluster(payload)));
            }
            Message::ShareLesson { boot } => {
                let text = protocol::decode::<protocol::host::Boot>(&boot).ok().and_then(|boot| boot.lesson);
                return text.into_iter().for_each(|text| self.with_lessons(LessonUse::Share(text)));
            }
            Message::Switching | Message::Restarting => self.terminals(TerminalEffect::Hold(true)),
            Message::Notice { .. } => self.terminals(TerminalEffect::Hold(false)),
            Message::Loaded { .. } => self.terminals(TerminalEffect::Load),
            Message::Undone { .. } if let Some((event, input)) = self.session.last_action().cloned() => {
                self.record(|recording| recording.undo_action(event, &input))
            }
            _ => {}
        }
        let is_undone = matches!(message, Message::Undone { .. });
        self.change_session(SessionAction::Worker(message));
        if is_undone {
            self.undone();
        }
    }

    pub(super) fn terminals(&mut self, effect: TerminalEffect) {
        self.effects.push(Effect::Terminals(effect));
    }

    /// Passes the engine's events to the terminals, the recorder, the session and the queries.
    fn receive_response(&mut self, response: Response) -> Result<(), String> {
        let Response { bytes, cause, newest, sequence, replayed_at, start } = response;
        let (progress, body) = protocol::host::split(&bytes)?;
        let is_result = |event: &Event| matches!(event, Event::QueryResult { .. });
        let (results, events): (Vec<_>, _) =
            protocol::decode::<Vec<Event>>(body)?.into_iter().partition(is_result);
        if let Some(start) = &start {
            self.terminals(TerminalEffect::Begin(start.kind, cause == Cause::Replaying));
        } else if cause == Cause::Rewound {
            self.terminals(TerminalEffect::Rewind(sequence, progress.event < newest));
        }
        if !events.is_empty() {
            self.terminals(TerminalEffect::Output(sequence, events.clone()));
        }
        self.record(|recording| recording.deliver(cause, &progress, &events));
        let response = session::EngineResponse { cause, progress, newest, replayed_at, start, events };
        self.change_session(SessionAction::Response(response));
        // The results follow, because a cluster's first response resets the session.
        for event in results {
            if let Event::QueryResult { id, result } = event {
                self.receive_result(id, result);
            }
        }
        Ok(())
    }

    /// Sends a request to the worker of the open file. One about many objects takes a while.
    pub(super) fn request_of_snapshot(&mut self, request: snapshot::Request) {
        if matches!(request, snapshot::Request::ExportObjects { .. } | snapshot::Request::Copy { .. }) {
            self.change_view(ViewAction::Snapshot(SnapshotAction::Work(Some(Work::Busy))));
        }
        self.effects.push(Effect::Snapshot(Some(request)));
    }

    pub(super) fn receive_from_snapshot(&mut self, message: SnapshotMessage) {
        let work = |work| SnapshotAction::Work(Some(work));
        let action = match message {
            SnapshotMessage::Opening { name } => SnapshotAction::Opening(name),
            SnapshotMessage::OpeningOther { name } => work(Work::ReadingOther(name, 0)),
            SnapshotMessage::OtherFailed { error } => SnapshotAction::OtherFailed(error),
            SnapshotMessage::Copied => SnapshotAction::Work(None),
            SnapshotMessage::Progress { percent } => SnapshotAction::Progress(percent),
            SnapshotMessage::Failed { error } => SnapshotAction::Failed(error),
            SnapshotMessage::Reply { bytes } => match protocol::decode(&bytes) {
                Ok(Reply::Opened(info)) => SnapshotAction::Opened(info),
                Ok(Reply::OpenedOther(info)) => SnapshotAction::OpenedOther(info),
                Ok(Reply::NotCopied(refusal)) => work(Work::NotCopied(refusal)),
                Ok(Reply::ExportObjects(Err(refusal))) => work(Work::NotExported(refusal)),
                Ok(Reply::ExportObjects(Ok((name, yaml, report)))) => {
                    if report.written > 0 {
                        self.effects.push(Effect::Download(name.clone(), yaml.into()));
                    }
                    work(Work::Exported(name, report.into()))
                }
                Ok(Reply::Configure(result)) => SnapshotAction::ConfigError(result.err()),
                Ok(Reply::Query { id, result }) => {
                    return self.effects.push(Effect::Deliver(QueryOrigin::File, id, result));
                }
                Ok(Reply::Export(Ok((name, yaml)))) => {
                    return self.effects.push(Effect::Download(name, yaml.into()));
                }
                Ok(Reply::Export(Err(text))) => return self.notify(Topic::ExportFailed, text),
                Err(error) => SnapshotAction::Failed(error),
            },
        };
        self.change_view(ViewAction::Snapshot(action));
    }

    /// Terminates the worker of a file that has been closed.
    pub(super) fn close_snapshot(&mut self, before: &Before) {
        if self.view.cluster.snapshot.status == FileStatus::Closed
            && before.view.cluster.snapshot.status != FileStatus::Closed
        {
            self.effects.push(Effect::Snapshot(None));
        }
    }
}
