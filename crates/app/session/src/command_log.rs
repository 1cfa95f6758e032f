//! What was typed into the terminals and what came of it: recorded only when somebody asked for it.

use super::Playground;
use protocol::TermId;
use shell::SessionEvent;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// Output that is kept of one command, bytes.
const OUTPUT: usize = 64 << 10;

/// A command that was typed, and what came of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Typed {
    /// Where it was typed.
    pub terminal: TermId,
    /// As it was typed; a here-document has several lines.
    pub line: String,
    /// Standard output and standard error, up to 64 KB.
    pub output: Vec<u8>,
    /// Its exit status; `None` while it runs.
    pub status: Option<i32>,
}

/// Commands that run, and those that have ended since they were last taken.
#[derive(Clone, Default)]
pub(super) struct Log {
    on: Rc<Cell<bool>>,
    list: Rc<RefCell<Vec<Typed>>>,
}

impl Log {
    pub(super) fn note(&self, terminal: TermId, event: &SessionEvent) {
        if !self.on.get() {
            return;
        }
        let mut list = self.list.borrow_mut();
        if let SessionEvent::Busy(line) = event {
            list.push(Typed { terminal, line: line.clone(), ..Typed::default() });
            return;
        }
        let running = list.iter_mut().rev().find(|t| t.terminal == terminal && t.status.is_none());
        let Some(typed) = running else { return };
        match event {
            SessionEvent::Output(d) => {
                let take = d.len().min(OUTPUT.saturating_sub(typed.output.len()));
                typed.output.extend_from_slice(&d[..take]);
            }
            SessionEvent::Ended(status) => typed.status = Some(*status),
            _ => {}
        }
    }
}

impl Playground {
    /// Records from now on what is typed.
    pub fn record_typed(&self) {
        self.typed.on.set(true);
    }

    /// Whether a recorded command has ended since the last [`Playground::take_ended`].
    pub fn has_ended(&self) -> bool {
        self.typed.list.borrow().iter().any(|t| t.status.is_some())
    }

    /// The recorded commands that have ended, in the order in which they began. They are forgotten here.
    pub fn take_ended(&self) -> Vec<Typed> {
        let list = &mut *self.typed.list.borrow_mut();
        let (ended, running) = core::mem::take(list).into_iter().partition(|t| t.status.is_some());
        *list = running;
        ended
    }

    /// Whether a recorded command runs in this terminal.
    pub fn busy(&self, terminal: TermId) -> bool {
        self.typed.list.borrow().iter().any(|t| t.terminal == terminal && t.status.is_none())
    }
}
