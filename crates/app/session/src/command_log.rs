//! What was typed into the terminals and what came of it: recorded only when somebody asked for it.

use protocol::TermId;
use shell::SessionEvent;
use std::cell::{Cell, RefCell};

/// Output that is kept of one command, bytes.
const MAX_OUTPUT: usize = 64 << 10;

/// A command that was typed, and what came of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CommandRecord {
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
#[derive(Default)]
pub struct CommandLog {
    enabled: Cell<bool>,
    records: RefCell<Vec<CommandRecord>>,
}

impl CommandLog {
    pub(crate) fn record(&self, terminal: TermId, event: &SessionEvent) {
        if !self.enabled.get() {
            return;
        }
        let mut records = self.records.borrow_mut();
        if let SessionEvent::Busy(line) = event {
            records.push(CommandRecord { terminal, line: line.clone(), ..CommandRecord::default() });
            return;
        }
        let running = records.iter_mut().rev().find(|t| t.terminal == terminal && t.status.is_none());
        let Some(record) = running else { return };
        match event {
            SessionEvent::Output(d) => {
                let take = d.len().min(MAX_OUTPUT.saturating_sub(record.output.len()));
                record.output.extend_from_slice(&d[..take]);
            }
            SessionEvent::Ended(status) => record.status = Some(*status),
            _ => {}
        }
    }

    /// Records from now on what is typed.
    pub fn enable(&self) {
        self.enabled.set(true);
    }

    /// Whether a recorded command has ended since the last [`CommandLog::take_finished`].
    pub fn has_finished(&self) -> bool {
        self.records.borrow().iter().any(|t| t.status.is_some())
    }

    /// The recorded commands that have ended, in the order in which they began. They are forgotten here.
    pub fn take_finished(&self) -> Vec<CommandRecord> {
        let records = &mut *self.records.borrow_mut();
        let (finished, running) = core::mem::take(records).into_iter().partition(|t| t.status.is_some());
        *records = running;
        finished
    }

    /// Whether a recorded command runs in this terminal.
    pub fn is_running(&self, terminal: TermId) -> bool {
        self.records.borrow().iter().any(|t| t.terminal == terminal && t.status.is_none())
    }
}
