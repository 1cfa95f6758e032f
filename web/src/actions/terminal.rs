//! Sends a terminal's control keys to its shell.

use protocol::{Input, TermId};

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

/// Ends the shell and removes the terminal's tab.
pub fn close(ui: &Ui, term: TermId) {
    host::input(Input::TermClose { term });
    ui.frame(FrameAction::CloseTerminal(term));
}
