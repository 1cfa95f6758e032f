//! The place where a member runs: a process with its disk and log, which outlive the member.

use super::Member;
use crate::certificates::Outgoing;
use crate::notify::Notify;
use crate::{ExitReason, MemberConfig};
use core::cell::{Cell, RefCell};
use sim::history::Position;
use sim::{Process, Time};
use std::collections::VecDeque;
use std::rc::Rc;
use trace::Shutdown;
use wire::etcdserverpb::Metadata;

/// Maximum number of log lines kept per member.
const LOG_LINES: usize = 500;

/// A line of a member's log output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLine {
    /// The virtual time at which the line was logged.
    pub time: Time,
    /// One of zap's levels. The Raft library reports them in upper case.
    pub level: &'static str,
    /// The message.
    pub text: String,
    /// Structured fields, such as `error`.
    pub fields: Vec<(&'static str, String)>,
}

/// Receives the lines that `--log-level` lets through.
pub(crate) type LogSink = Box<dyn Fn(&LogLine)>;

pub(crate) struct Slot {
    pub process: Process,
    /// The configuration of the last start.
    pub config: RefCell<Option<Rc<MemberConfig>>>,
    /// The TLS configuration that the last start loaded.
    pub outgoing: RefCell<Outgoing>,
    /// The member and cluster IDs of the last start, or zeros.
    pub ids: Cell<Metadata>,
    /// The position of the store in its history, now or when the member stopped.
    pub position: Cell<Position>,
    pub running: RefCell<Option<Rc<Member>>>,
    /// Why the member exited by itself since its last start.
    pub exit_reason: RefCell<Option<ExitReason>>,
    pub exited: Notify,
    /// The progress of a graceful shutdown since the last start.
    pub shutdown: Cell<Option<Shutdown>>,
    pub lines: RefCell<VecDeque<LogLine>>,
    pub sink: RefCell<Option<LogSink>>,
}

impl Slot {
    pub fn new(process: Process) -> Slot {
        let (config, outgoing, ids, position, running, exit_reason, exited, shutdown, lines, sink) =
            Default::default();
        Slot { process, config, outgoing, ids, position, running, exit_reason, exited, shutdown, lines, sink }
    }

    pub fn log(&self, level: &'static str, text: impl Into<String>, fields: Vec<(&'static str, String)>) {
        let line = LogLine { time: self.process.sim().now(), level, text: text.into(), fields };
        if let Some(sink) = &*self.sink.borrow()
            && self.config.borrow().as_ref().is_none_or(|config| config.logs(level))
        {
            sink(&line);
        }
        let mut lines = self.lines.borrow_mut();
        if lines.len() >= LOG_LINES {
            lines.pop_front();
        }
        lines.push_back(line);
    }

    /// Commits the backend and stops the process without losing writes.
    pub fn stop(&self) {
        if let Some(member) = self.running.take() {
            member.commit();
        }
        self.process.stop();
    }

    /// Logs `reason` and stops the process. A panic does not commit the backend.
    pub fn exit(&self, reason: ExitReason) {
        let (level, text) = reason.log_heading();
        self.log(level, text, reason.log_fields(self.ids.get()));
        // Upstream's scheduler recovers from a panic while entries are applied, and panics again.
        if matches!(reason, ExitReason::MemberUnknown(_)) {
            let fields = vec![("job", "server_applyAll".to_owned()), ("panic", reason.to_string())];
            self.log(level, "execute job failed", fields);
        }
        if reason.is_panic() {
            self.running.take();
        }
        self.stop();
        self.exit_reason.replace(Some(reason));
        self.exited.notify();
    }
}
