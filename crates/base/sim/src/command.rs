//! What the user has run. A line in a terminal is one [`Command`], and each program that it starts is a [`ProgramRun`]:
//!
//! ```text
//!   terminal 2, `for i in a b; do kubectl get pod $i; done`       Command
//!     ├─ kubectl get pod a, exit status 0                         ProgramRun ─▶ the traces of its requests
//!     └─ kubectl get pod b, exit status 1                         ProgramRun ─▶ …
//! ```
//!
//! Both are part of a task's [`crate::Attribution`], so they also reach the requests of a background job, of curl,
//! whose traces the API server begins, and of a program under `kubectl exec`.

use crate::{Cause, Sim, Time};
use std::cell::Cell;
use std::rc::Rc;
use trace::Origin;

/// The number of characters of a command line that are kept.
const MAX_LINE: usize = 200;

/// A line entered in a terminal, one program of a script, or a burst of requests from outside the simulation.
#[derive(Debug, PartialEq, Eq)]
pub struct Command {
    /// Increases from 1.
    pub id: u64,
    /// The number of its terminal, if it was entered in one.
    pub terminal: Option<u32>,
    /// The index of the last event before it began.
    pub event: u64,
    /// The start of its first line.
    pub line: String,
    /// When its terminal returned to the prompt. Its background jobs can go on.
    pub end: Cell<Option<Time>>,
    /// Whether it has sent a request that can change keys or their history.
    pub tried_to_write: Cell<bool>,
    has_changed: Cell<bool>,
}

/// One run of a program, such as kubectl.
#[derive(Debug, PartialEq, Eq)]
pub struct ProgramRun {
    /// The program's name and its arguments, as the shell expanded them.
    pub args: Vec<String>,
    /// Whether and how it has ended.
    pub status: Cell<RunStatus>,
    pub(crate) has_sent_request: Cell<bool>,
}

/// The state of a [`ProgramRun`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunStatus {
    /// It has not ended.
    Running,
    /// It exited with this status.
    Exited(i32),
    /// A signal or a crash ended it.
    Killed,
}

impl ProgramRun {
    /// Describes a program that has just started.
    pub fn new(args: Vec<String>) -> Rc<ProgramRun> {
        Rc::new(ProgramRun { args, status: RunStatus::Running.into(), has_sent_request: false.into() })
    }
}

impl Sim {
    /// Returns the cause of the work of a new command that has no terminal.
    pub fn new_command(&self, text: &str) -> Cause {
        self.new_command_in(None, text).into()
    }

    /// Begins a command. Its work gets the [`Cause`] that it converts into.
    pub fn new_command_in(&self, terminal: Option<u32>, text: &str) -> Rc<Command> {
        let id = self.0.last_command.get() + 1;
        self.0.last_command.set(id);
        let mut line: String = text.lines().next().unwrap_or_default().chars().take(MAX_LINE).collect();
        if line.len() < text.len() {
            line.push('…');
        }
        let (end, tried_to_write, has_changed) = Default::default();
        Rc::new(Command { id, terminal, event: self.event(), line, end, tried_to_write, has_changed })
    }

    /// Records that the command whose work is in progress changes the cluster, or tries to.
    pub fn record_change(&self) {
        if let Some(command) = self.cause().command().filter(|command| !command.has_changed.replace(true)) {
            self.0.last_changer.replace(Some(command.clone()));
        }
    }

    /// Like [`Sim::record_change`], for a file. Two kinds of output do not count: what a server logs while it serves
    /// the command, and what a client such as `etcdctl snapshot save` has received.
    pub fn record_file_change(&self) {
        let crate::Attribution { writer, run, .. } = self.attribution();
        let polled = self.0.polling.get().map(|id| self.0.procs.borrow()[id.0 as usize].name.clone());
        let is_own_process = writer.is_some_and(|writer| Some(&writer.process) == polled.as_ref());
        if is_own_process && !run.is_some_and(|run| run.has_sent_request.get()) {
            self.record_change();
        }
    }

    /// Returns the command that most recently began to change the cluster, its files or its processes. Only its first
    /// change counts, so that a loop which keeps writing does not displace a later command.
    pub fn last_changer(&self) -> Option<Rc<Command>> {
        self.0.last_changer.borrow().clone()
    }
}

impl From<Rc<Command>> for Cause {
    fn from(command: Rc<Command>) -> Cause {
        Cause { command: Some(command), ..Cause::from_origin(Origin::Command) }
    }
}
