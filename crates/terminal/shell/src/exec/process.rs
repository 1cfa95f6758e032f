//! The process table, for `ps`, `pgrep` and `kill`.

use super::Shell;
use crate::signal::Group;
use crate::signal::{CONT, STOP, STOP_GAP};
use crate::{Cmd, CommandFn, CommandResult, Exit, Io};
use sim::{ProgramRun, RunStatus, Sim};
use std::cell::RefCell;
use std::rc::{Rc, Weak};

/// The first process ID; jobs use a separate range.
const FIRST: u32 = 20_001;

/// A running program.
#[derive(Clone)]
pub struct ProcessInfo {
    /// Process ID.
    pub pid: u32,
    /// Program name.
    pub name: String,
    /// The full command line.
    pub line: String,
    /// The start time in Unix nanoseconds.
    pub started: i64,
    /// Receives its signals. A daemon has none.
    pub group: Option<Group>,
}

/// The processes of the machine that no terminal has started.
pub trait Daemons {
    /// Returns those that are running.
    fn list(&self) -> Vec<ProcessInfo>;
    /// Sends a signal to one of them. The error names what is not modelled.
    fn signal(&self, pid: u32, signal: i32) -> Result<(), String>;
}

#[derive(Default)]
struct Machine(RefCell<Option<Weak<dyn Daemons>>>);

/// Adds `daemons` to the process table of every shell in a simulation.
pub fn set_daemons(sim: &Sim, daemons: Weak<dyn Daemons>) {
    sim.extension::<Machine>().0.replace(Some(daemons));
}

struct ProcessEntry<'a>(&'a Shell, u32, Rc<ProgramRun>);

impl Drop for ProcessEntry<'_> {
    fn drop(&mut self) {
        self.0.shared.programs.borrow_mut().retain(|p| p.pid != self.1);
        self.2.status.update(|status| if status == RunStatus::Running { RunStatus::Killed } else { status });
    }
}

impl Shell {
    /// Runs a program with an entry in the process table. Termination by a signal gives status 143.
    pub(super) async fn run_process(&self, mut cmd: Cmd, run: CommandFn) -> CommandResult {
        let group = Group::default();
        cmd.shell.alone = group.clone();
        let record = ProgramRun::new([core::slice::from_ref(&cmd.name), &cmd.args].concat());
        let pid = {
            let mut all = self.shared.programs.borrow_mut();
            let pid = all.last().map_or(FIRST, |p| p.pid + 1);
            let line = record.args.join(" ");
            let started = self.shared.sim.unix_nanos();
            all.push(ProcessInfo { pid, name: cmd.name.clone(), line, started, group: Some(group.clone()) });
            pid
        };
        let _listed = ProcessEntry(self, pid, record.clone());
        // In a terminal the whole line is one command. In a script, each program is.
        let sim = &self.shared.sim;
        let cause = Some(sim.cause()).filter(|cause| cause.command().is_some());
        let cause = cause.unwrap_or_else(|| sim.new_command(&cmd.line()));
        let writer = Some(self.shared.process.writer(&cmd.name));
        let attribution = sim::Attribution { writer, cause, run: Some(record.clone()) };
        let result = sim.attribute(attribution, core::pin::pin!(group.run(run(cmd)))).await;
        if let Some(Ok(status) | Err(Exit(status))) = result {
            record.status.set(RunStatus::Exited(status));
        }
        result.unwrap_or(Ok(143))
    }

    fn daemons(&self) -> Option<Rc<dyn Daemons>> {
        self.shared.sim.extension::<Machine>().0.borrow().as_ref()?.upgrade()
    }

    /// Returns the daemons, followed by the programs of this terminal.
    pub fn programs(&self) -> Vec<ProcessInfo> {
        let daemons = self.daemons().map(|daemons| daemons.list()).unwrap_or_default();
        [daemons, self.shared.programs.borrow().clone()].concat()
    }

    /// Signals a program. Returns `None` if it does not exist, and false after reporting a gap to `io`.
    pub async fn signal_program(&self, pid: u32, signal: i32, io: &Io) -> Option<bool> {
        match self.programs().into_iter().find(|p| p.pid == pid)?.group {
            _ if signal == 0 => {}
            Some(_) if signal == CONT => {}
            Some(_) if signal == STOP => {
                let _ = io.stderr.line(STOP_GAP).await; // the reader may have closed
                return Some(false);
            }
            Some(group) => drop(group.send(signal)),
            None => {
                if let Err(gap) = self.daemons()?.signal(pid, signal) {
                    let _ = io.stderr.line(&format!("not modelled here: {gap}")).await; // the reader may have closed
                    return Some(false);
                }
            }
        }
        Some(true)
    }
}
