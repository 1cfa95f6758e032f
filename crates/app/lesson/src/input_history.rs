//! Remembers which of the learner's inputs changed the cluster, so that a loss can be traced to one.

use protocol::Input;
use protocol::lesson::Position;
use session::Session;
use std::collections::BTreeSet;
use trace::Client;

/// A file or a process that changes this soon after a command began is taken to be changed by it, in virtual
/// nanoseconds. Later, it is as likely to be a log file or the kubelet.
const IMMEDIATE: u64 = 1_000_000_000;

/// Faults that follow each other this closely come from one control, such as Heal partition, in virtual nanoseconds.
const SAME_CONTROL: u64 = 100_000_000;

/// The state of the files and the processes.
#[derive(PartialEq)]
struct Hosts {
    file_changes: u64,
    processes: Vec<(bool, u32)>,
}

impl Hosts {
    fn of(session: &Session) -> Hosts {
        let processes = session.probe().processes().iter().map(|p| (p.alive(), p.starts())).collect();
        Hosts { file_changes: session.world().files().changes(), processes }
    }
}

/// A command that has not ended.
struct Running {
    terminal: u32,
    line: String,
    /// The position before its first line.
    before: Position,
    /// The virtual time of its latest line, in nanoseconds.
    since: u64,
    hosts: Hosts,
    /// Whether the shell has all its lines.
    has_started: bool,
}

/// The learner's commands, and the latest command or control that changed the cluster.
pub struct InputHistory {
    running: Vec<Running>,
    /// The newest request that has been looked at.
    newest_trace: u64,
    /// Those inputs, and the position before them. A command is given by its first line.
    pub last_change: Option<(Vec<Input>, Position)>,
    /// The virtual time of the latest input, if it was a fault.
    last_fault: Option<u64>,
}

impl InputHistory {
    pub fn new(session: &Session) -> InputHistory {
        InputHistory {
            running: Vec::new(),
            newest_trace: session.probe().newest_trace(),
            last_change: None,
            last_fault: None,
        }
    }

    /// Records an input that the session has applied.
    pub fn input(&mut self, input: &Input, before: Position, session: &Session) {
        let since = session.progress().now;
        let is_fault = matches!(input, Input::Fault(_));
        let previous = core::mem::replace(&mut self.last_fault, is_fault.then_some(since));
        if let Some((inputs, _)) = &mut self.last_change
            && is_fault
            && previous.is_some_and(|time| since - time <= SAME_CONTROL)
        {
            return inputs.push(input.clone());
        }
        match input {
            Input::TermLine { term, line } if session.lines_since_command() == 1 => {
                self.running.retain(|command| command.terminal != *term);
                let (terminal, line, hosts) = (*term, line.clone(), Hosts::of(session));
                self.running.push(Running { terminal, line, before, since, hosts, has_started: false });
            }
            Input::TermLine { term, .. } => {
                for command in self.running.iter_mut().filter(|command| command.terminal == *term) {
                    (command.since, command.hosts) = (since, Hosts::of(session));
                }
            }
            Input::TermOpen { .. }
            | Input::TermResize { .. }
            | Input::TermClose { .. }
            | Input::TermInterrupt { .. }
            | Input::TermEof { .. }
            | Input::Lesson(_) => {}
            // The command that opened the editor applies the text.
            Input::Edited { .. } => {
                self.running.iter_mut().for_each(|command| command.since = since);
            }
            other => self.last_change = Some((vec![other.clone()], before)),
        }
    }

    /// Looks at what the commands have done since the last call, which must precede
    /// [`session::CommandLog::take_finished`].
    pub fn update(&mut self, session: &Session) {
        if self.running.is_empty() {
            self.newest_trace = session.probe().newest_trace();
            return;
        }
        let (log, now, hosts) = (session.command_log(), session.progress().now, Hosts::of(session));
        let requests = session.probe().requests(self.newest_trace, &BTreeSet::new(), Client::is_user);
        self.newest_trace = session.probe().newest_trace();
        let has_written = requests.iter().any(|request| request.modifies != trace::Modifies::Nothing);
        // A request does not name its terminal. Of several commands, the older ones are normally watches.
        if let Some(newest) = self.running.last()
            && (has_written || now - newest.since <= IMMEDIATE && hosts != newest.hosts)
        {
            let input = Input::TermLine { term: newest.terminal, line: newest.line.clone() };
            self.last_change = Some((vec![input], newest.before));
        }
        for command in &mut self.running {
            command.has_started |= log.has_command(command.terminal);
        }
        self.running.retain(|command| !command.has_started || log.is_running(command.terminal));
    }

    /// Returns the command that has been running in a terminal for at least `duration` virtual nanoseconds.
    pub fn running_for(&self, terminal: u32, duration: u64, session: &Session) -> Option<&str> {
        let command = self.running.iter().find(|command| command.terminal == terminal)?;
        let is_long = session.progress().now - command.since >= duration;
        (is_long && session.command_log().is_running(terminal)).then_some(&command.line)
    }
}
