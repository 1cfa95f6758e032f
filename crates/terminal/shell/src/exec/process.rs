//! The process table, for `pgrep` and `kill`.

use super::Shell;
use crate::signal::Group;
use crate::{Cmd, CommandFn, CommandResult};

/// The first process ID; jobs use a separate range.
const FIRST: u32 = 20_001;

/// A running program.
pub struct ProcessInfo {
    /// Process ID.
    pub pid: u32,
    /// Program name.
    pub name: String,
    /// The full command line.
    pub line: String,
    group: Group,
}

struct ProcessEntry<'a>(&'a Shell, u32);

impl Drop for ProcessEntry<'_> {
    fn drop(&mut self) {
        self.0.shared.programs.borrow_mut().retain(|p| p.pid != self.1);
    }
}

impl Shell {
    /// Runs a program with an entry in the process table. Termination by a signal gives status 143.
    pub(super) async fn run_process(&self, mut cmd: Cmd, run: CommandFn) -> CommandResult {
        let group = Group::default();
        cmd.shell.alone = group.clone();
        let pid = {
            let mut all = self.shared.programs.borrow_mut();
            let pid = all.last().map_or(FIRST, |p| p.pid + 1);
            let line = [core::slice::from_ref(&cmd.name), &cmd.args].concat().join(" ");
            all.push(ProcessInfo { pid, name: cmd.name.clone(), line, group: group.clone() });
            pid
        };
        let _listed = ProcessEntry(self, pid);
        // In a terminal the whole line is one command. In a script, each program is.
        let sim = &self.shared.sim;
        let cause = Some(sim.cause()).filter(|cause| cause.command().is_some());
        let cause = cause.unwrap_or_else(|| sim.new_command(&cmd.line()));
        let attribution = sim::Attribution { writer: Some(self.shared.process.writer(&cmd.name)), cause };
        sim.attribute(attribution, core::pin::pin!(group.run(run(cmd)))).await.unwrap_or(Ok(143))
    }

    /// Returns the process ID and command line of each program that matches `wanted`.
    pub fn programs(&self, wanted: impl Fn(&ProcessInfo) -> bool) -> Vec<(u32, String)> {
        let all = self.shared.programs.borrow();
        all.iter().filter(|p| wanted(p)).map(|p| (p.pid, p.line.clone())).collect()
    }

    /// Signals a program, and reports whether it exists.
    pub fn signal_program(&self, pid: u32, signal: i32) -> bool {
        let group = self.shared.programs.borrow().iter().find(|p| p.pid == pid).map(|p| p.group.clone());
        if let Some(group) = group.as_ref().filter(|_| signal != 0 && signal != 18) {
            group.send(signal);
        }
        group.is_some()
    }
}
