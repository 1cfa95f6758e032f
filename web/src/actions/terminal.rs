//! Sends a terminal's control keys and completion requests to its shell.

use protocol::{Input, TermId, View};

use crate::host;
use crate::state::frame::FrameAction;
use crate::ui::Ui;

/// Ctrl-C.
pub fn interrupt(term: TermId) {
    host::input(Input::TermInterrupt { term });
}

/// Ctrl-D.
pub fn end_input(term: TermId) {
    host::input(Input::TermEof { term });
}

/// Requests completions at a byte offset. The response carries the terminal's ID.
pub fn complete(term: TermId, line: String, at: u32) {
    host::view(View::Complete { request_id: term, term, line, at });
}

/// Ends the shell and removes the terminal's tab.
pub fn close(ui: &Ui, term: TermId) {
    host::input(Input::TermClose { term });
    ui.frame(FrameAction::CloseTerminal(term));
}
