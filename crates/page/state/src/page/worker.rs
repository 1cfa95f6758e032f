//! Applies the messages of the cluster's worker.

use protocol::Event;
use protocol::worker::{Cause, Message, NoticeKind, Response};

use super::{Effect, LessonUse, LinkTarget, Page, TerminalEffect};
use crate::session::{self, SessionAction};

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
}
