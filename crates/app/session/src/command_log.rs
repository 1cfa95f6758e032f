//! Records the commands entered in the terminals, for lesson goals. Disabled by default.

use protocol::TermId;
use shell::SessionEvent;
use std::cell::{Cell, RefCell};

const MAX_OUTPUT: usize = 64 << 10;

/// A command and its result.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CommandRecord {
    /// The ID that its requests have as [`crate::RequestSummary::command_id`].
    pub id: u64,
    /// The terminal it was entered in.
    pub terminal: TermId,
    /// The command text, which can span several lines.
    pub line: String,
    /// Standard output and standard error, up to 64 KB.
    pub output: Vec<u8>,
    /// Its exit status; `None` while it runs.
    pub status: Option<i32>,
    /// The number of bytes that were typed while it ran, and that it has left to the shell.
    pub unread: usize,
}

/// The running commands, and the finished ones that have not been taken yet.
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
        if let SessionEvent::Busy(line, command) = event {
            records.push(CommandRecord {
                id: command.id,
                terminal,
                line: line.clone(),
                ..CommandRecord::default()
            });
            return;
        }
        let running = records.iter_mut().rev().find(|t| t.terminal == terminal && t.status.is_none());
        let Some(record) = running else { return };
        match event {
            SessionEvent::Output(d) => {
                let take = d.len().min(MAX_OUTPUT.saturating_sub(record.output.len()));
                record.output.extend_from_slice(&d[..take]);
            }
            SessionEvent::Ended(status, unread) => (record.status, record.unread) = (Some(*status), *unread),
            _ => {}
        }
    }

    /// Starts recording.
    pub fn enable(&self) {
        self.enabled.set(true);
    }

    /// Whether a recorded command has ended since the last [`CommandLog::take_finished`].
    pub fn has_finished(&self) -> bool {
        self.records.borrow().iter().any(|t| t.status.is_some())
    }

    /// Removes and returns the finished commands, in the order they started.
    pub fn take_finished(&self) -> Vec<CommandRecord> {
        let records = &mut *self.records.borrow_mut();
        let (finished, running) = core::mem::take(records).into_iter().partition(|t| t.status.is_some());
        *records = running;
        finished
    }

    /// Whether a recorded command that is still running satisfies `test`.
    pub fn any_running(&self, test: impl Fn(&CommandRecord) -> bool) -> bool {
        self.records.borrow().iter().any(|record| record.status.is_none() && test(record))
    }

    /// Returns the recorded commands that are still running, with their output so far.
    pub fn running(&self) -> Vec<CommandRecord> {
        self.records.borrow().iter().filter(|record| record.status.is_none()).cloned().collect()
    }

    /// Whether a recorded command runs in this terminal.
    pub fn is_running(&self, terminal: TermId) -> bool {
        self.any_running(|record| record.terminal == terminal)
    }
}
