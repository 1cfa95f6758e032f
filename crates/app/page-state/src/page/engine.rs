//! Keeps the engine's settings, and the documents that its commands wait for, consistent with the view.

use std::rc::Rc;

use protocol::View as Command;
use protocol::view::Breakpoint;

use super::{Latest, Page};
use crate::view::{DocumentAction, ViewAction};

/// What the engine has been sent. It is not in the input log, so a start or a rewind loses it.
#[derive(Default)]
pub(super) struct Settings {
    breakpoints: Latest<Vec<Breakpoint>>,
    api_server: Latest<usize>,
    checked_text: Latest<Rc<str>>,
}

impl Page {
    /// Sends the breakpoints, the selected API server and the editor's text, unless the engine has them.
    pub(super) fn send_settings(&mut self) {
        let view = self.view.clone();
        if self.settings.breakpoints.set(&view.cluster.breakpoints) {
            self.send(Command::Breakpoints(view.cluster.breakpoints.clone()));
        }
        if self.settings.api_server.set(&view.cluster.api_server) {
            self.send(Command::SelectApiServer(view.cluster.api_server));
        }
        if self.settings.checked_text.set(&view.editor.doc.text) {
            self.send(Command::Check { request_id: 0, text: view.editor.doc.text.to_string() });
        }
    }

    /// Opens the document of a command such as `kubectl edit`, and closes those of commands that have ended.
    pub(super) fn follow_edits(&mut self) {
        if self.session.terminals.edit.is_some()
            && let Some(edit) = Rc::make_mut(&mut self.session).terminals.edit.take()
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
