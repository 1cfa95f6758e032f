//! Programs that run now, for those who know them by their names.

use super::Shell;
use crate::signal::Group;
use crate::{Cmd, CommandFn, CommandResult};

/// Programs are numbered apart from jobs.
const FIRST: u32 = 20_001;

/// A program while it runs.
pub struct ProcessInfo {
    /// Process ID.
    pub pid: u32,
    /// Program name.
    pub name: String,
    /// With its arguments.
    pub line: String,
    group: Group,
}

struct Listed<'a>(&'a Shell, u32);

impl Drop for Listed<'_> {
    fn drop(&mut self) {
        self.0.world.programs.borrow_mut().retain(|p| p.pid != self.1);
    }
}

impl Shell {
    /// Runs a program that can be found meanwhile; one that a signal ends has status 143.
    pub(super) async fn listed(&self, mut cmd: Cmd, run: CommandFn) -> CommandResult {
        let group = Group::default();
        cmd.shell.alone = group.clone();
        let pid = {
            let mut all = self.world.programs.borrow_mut();
            let pid = all.last().map_or(FIRST, |p| p.pid + 1);
            let line = [core::slice::from_ref(&cmd.name), &cmd.args].concat().join(" ");
            all.push(ProcessInfo { pid, name: cmd.name.clone(), line, group: group.clone() });
            pid
        };
        let _listed = Listed(self, pid);
        group.run(run(cmd)).await.unwrap_or(Ok(143))
    }

    /// Programs for which `wanted` holds: their numbers and lines.
    pub fn programs(&self, wanted: impl Fn(&ProcessInfo) -> bool) -> Vec<(u32, String)> {
        let all = self.world.programs.borrow();
        all.iter().filter(|p| wanted(p)).map(|p| (p.pid, p.line.clone())).collect()
    }

    /// Sends a signal to a program; whether there is one of that number.
    pub fn signal_program(&self, pid: u32, signal: i32) -> bool {
        let group = self.world.programs.borrow().iter().find(|p| p.pid == pid).map(|p| p.group.clone());
        if let Some(group) = group.as_ref().filter(|_| signal != 0 && signal != 18) {
            group.send(signal);
        }
        group.is_some()
    }
}
