//! Records the inputs that the page sends to the cluster as the moves of an exercise (see `docs/LESSONS.md`).

use std::cell::RefCell;

use protocol::{Event, Fault, Input, TermId};
use serde::Serialize;

/// A move, in the shape that it has in an exercise file.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
pub enum Move {
    Command(String),
    Line {
        terminal: TermId,
        line: String,
        wait: bool,
    },
    Interrupt {
        interrupt: TermId,
    },
    Process {
        fault: &'static str,
        member: String,
    },
    Link {
        fault: &'static str,
        from: String,
        to: String,
        both: bool,
    },
    Host {
        fault: &'static str,
        host: String,
    },
    Encryption {
        encryption: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        server: Option<usize>,
    },
    File {
        file: String,
        text: String,
    },
    Hold {
        hold: &'static str,
        #[serde(skip_serializing_if = "Option::is_none")]
        process: Option<String>,
    },
    Release {
        release: &'static str,
        #[serde(skip_serializing_if = "Option::is_none")]
        process: Option<String>,
    },
    Safeguard {
        safeguard: &'static str,
        enabled: bool,
    },
    Workload {
        workload: &'static str,
    },
    Sleep {
        sleep: &'static str,
    },
}

/// What has been recorded.
#[derive(Debug, Default, PartialEq)]
pub struct Recording {
    pub moves: Vec<Move>,
    /// The number of inputs that no move can express, such as the result of `kubectl edit`.
    pub skipped: usize,
    /// The last command, until its terminal shows the next prompt.
    running: Option<(TermId, String)>,
}

impl Recording {
    fn input(&mut self, input: &Input) {
        let process = |fault, member| Move::Process { fault, member };
        let next = match input.clone() {
            Input::TermOpen { .. } | Input::TermResize { .. } | Input::Lesson(_) => return,
            Input::TermLine { term, line } => {
                match &mut self.running {
                    // A here-document, or the input of a command.
                    Some((running, lines)) if *running == term => *lines += &format!("\n{line}"),
                    _ => {
                        self.end_command(false);
                        self.running = Some((term, line));
                    }
                }
                return;
            }
            Input::TermInterrupt { term } | Input::TermClose { term } => Move::Interrupt { interrupt: term },
            Input::WriteFile { path, data } => {
                Move::File { file: path, text: String::from_utf8_lossy(&data).into() }
            }
            Input::Encryption { config, server } => {
                Move::Encryption { encryption: config, server: server.map(|index| index + 1) }
            }
            Input::Fault(Fault::Crash { process: name }) => process("crash", name),
            Input::Fault(Fault::Restart { process: name }) => process("restart", name),
            Input::Fault(Fault::Pause { process: name }) => process("pause", name),
            Input::Fault(Fault::Resume { process: name }) => process("resume", name),
            Input::Fault(Fault::Cut { from, to, both }) => Move::Link { fault: "cut", from, to, both },
            Input::Fault(Fault::Heal { from, to, both }) => Move::Link { fault: "heal", from, to, both },
            Input::Fault(Fault::StopHost { host }) => Move::Host { fault: "stop-host", host },
            Input::Fault(Fault::StartHost { host }) => Move::Host { fault: "start-host", host },
            Input::Hold { trace: None, stage, process } => Move::Hold { hold: stage.id(), process },
            Input::Release { trace: None, stage, process } => Move::Release { release: stage.id(), process },
            Input::Safeguard { safeguard, enabled } => {
                Move::Safeguard { safeguard: safeguard.name(), enabled }
            }
            Input::Workload(action) => Move::Workload { workload: action.name() },
            _ => return self.skipped += 1,
        };
        self.end_command(false);
        // A user would wait for an election or a restart before continuing.
        let disrupts = matches!(
            next,
            Move::Process { .. }
                | Move::Link { .. }
                | Move::Host { .. }
                | Move::Encryption { .. }
                | Move::Workload { .. }
        );
        self.moves.push(next);
        self.moves.extend(disrupts.then_some(Move::Sleep { sleep: "5s" }));
    }

    /// Records the running command, if any. One that has not `finished` is given time to start, but is not waited for.
    fn end_command(&mut self, finished: bool) {
        match self.running.take().filter(|(_, line)| !line.trim().is_empty()) {
            Some((1, line)) if finished => self.moves.push(Move::Command(line)),
            Some((terminal, line)) => {
                self.moves.push(Move::Line { terminal, line, wait: finished });
                self.moves.extend((!finished).then_some(Move::Sleep { sleep: "2s" }));
            }
            None => {}
        }
    }

    fn deliver(&mut self, event: &Event) {
        if let Event::Prompt { term, more: false, .. } = event
            && self.running.as_ref().is_some_and(|(running, _)| running == term)
        {
            self.end_command(true);
        }
    }
}

thread_local! {
    static ACTIVE: RefCell<Option<Recording>> = const { RefCell::new(None) };
}

/// Starts an empty recording, in place of any other.
pub fn start() {
    ACTIVE.set(Some(Recording::default()));
}

/// Ends the recording and returns it.
pub fn stop() -> Recording {
    let mut recording = ACTIVE.take().unwrap_or_default();
    recording.end_command(false);
    recording
}

/// Reports whether inputs are being recorded.
pub fn is_active() -> bool {
    ACTIVE.with_borrow(Option::is_some)
}

/// Records an input, if a recording is active.
pub fn input(input: &Input) {
    ACTIVE.with_borrow_mut(|active| active.iter_mut().for_each(|recording| recording.input(input)));
}

/// Notes the end of a command, if a recording is active.
pub fn deliver(event: &Event) {
    ACTIVE.with_borrow_mut(|active| active.iter_mut().for_each(|recording| recording.deliver(event)));
}

#[cfg(test)]
mod tests {
    use super::*;

    fn enter(term: TermId, line: &str) {
        input(&Input::TermLine { term, line: line.into() });
    }

    fn prompt(term: TermId, more: bool) {
        deliver(&Event::Prompt { term, prompt: String::new(), more });
    }

    #[test]
    fn a_here_document_is_one_move() {
        start();
        for (line, more) in [("cat <<EOF", true), ("a", true), ("EOF", false), ("", false)] {
            enter(1, line);
            prompt(1, more);
        }
        assert_eq!(stop().moves, [Move::Command("cat <<EOF\na\nEOF".into())]);
    }

    #[test]
    fn a_command_that_is_still_running_is_not_waited_for() {
        start();
        enter(2, "kubectl get pods -w");
        input(&Input::TermInterrupt { term: 2 });
        input(&Input::Edited { effect: 1, text: None });
        let watch = Move::Line { terminal: 2, line: "kubectl get pods -w".into(), wait: false };
        let recording = stop();
        assert_eq!(recording.moves, [watch, Move::Sleep { sleep: "2s" }, Move::Interrupt { interrupt: 2 }]);
        assert_eq!(recording.skipped, 1);
    }
}
