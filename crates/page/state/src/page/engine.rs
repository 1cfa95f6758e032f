//! Keeps the engine's settings, and the documents that its commands wait for, consistent with the view.

use protocol::ViewCommand;
use protocol::view::Follow;

use super::{Before, Page};
use crate::components::documents::DocumentAction;
use crate::view::ViewAction;

impl Page {
    /// Sends the settings that have changed. They are not in the input log, so a start or a rewind loses them all.
    pub(super) fn send_settings(&mut self, before: &Before) {
        if !self.session.has_cluster() {
            return;
        }
        let (now, old) = (self.view.clone(), &before.view);
        let is_lost = self.session.timeline.epoch != before.session.timeline.epoch;
        if now.bytes.input.number > 0 && (is_lost || now.bytes.input.number != old.bytes.input.number) {
            self.send(ViewCommand::SetDecoderInput { data: now.bytes.input.data.to_vec() });
        }
        if let Some(trace) = self.session.following.trace.filter(|_| is_lost) {
            self.send(ViewCommand::Follow(Follow::Trace(trace)));
        }
        if is_lost || now.cluster.breakpoints != old.cluster.breakpoints {
            self.send(ViewCommand::Breakpoints(now.cluster.breakpoints.clone()));
        }
        if is_lost || now.cluster.api_server != old.cluster.api_server {
            self.send(ViewCommand::SelectApiServer(now.cluster.api_server));
        }
        if is_lost || now.editor.doc.text != old.editor.doc.text {
            self.send(ViewCommand::Check { request_id: 0, text: now.editor.doc.text.to_string() });
        }
    }

    /// Opens the document of a command such as `kubectl edit`, and closes those of commands that have ended. In the
    /// past, the documents stay as they were in the present.
    pub(super) fn follow_edits(&mut self, _: &Before) {
        if !self.session.has_cluster() || self.session.is_rewound() {
            return;
        }
        if self.session.terminals.edit.is_some()
            && let Some(edit) = self.session_mut().terminals.edit.take()
            && self.session.busy(edit.term)
        {
            let open = DocumentAction::Open(edit.name, edit.text.into(), Some((edit.effect, edit.term)));
            self.change_view(ViewAction::Editor(open));
        }
        let waiting = self.view.editor.effects().map(|(_, term)| term);
        let idle: Vec<_> = waiting.filter(|term| !self.session.busy(*term)).collect();
        if !idle.is_empty() {
            self.change_view(ViewAction::Editor(DocumentAction::Idle(idle)));
        }
    }
}
