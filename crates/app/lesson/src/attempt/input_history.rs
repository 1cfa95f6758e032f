//! Remembers which of the learner's inputs changed the cluster, so that a loss can be traced to one.

use protocol::lesson::TimelinePosition;
use protocol::{Input, TermId};
use session::Session;

/// A line that began a command.
struct Entered {
    terminal: TermId,
    line: String,
    /// The position before it.
    before: TimelinePosition,
    /// The virtual time of the command's latest input, in nanoseconds.
    since: u64,
}

/// The learner's commands, and the command or control that most recently began to change the cluster.
pub struct InputHistory {
    /// Oldest first.
    entered: Vec<Entered>,
    /// The ID of the last [`sim::Sim::last_changer`] that has been looked at.
    seen: Option<u64>,
    /// Those inputs, and the position before them. A command is given by its first line.
    pub last_change: Option<(Vec<Input>, TimelinePosition)>,
}

impl InputHistory {
    pub fn new(session: &Session) -> InputHistory {
        let seen = session.world().sim().last_changer().map(|command| command.id);
        InputHistory { entered: Vec::new(), seen, last_change: None }
    }

    /// Records an input that the session has applied.
    pub fn input(&mut self, input: &Input, before: TimelinePosition, session: &Session) {
        self.update(session);
        let since = session.progress().now;
        match input {
            Input::TermLine { term, line } if session.lines_since_command() == 1 => {
                self.entered.push(Entered { terminal: *term, line: line.clone(), before, since });
            }
            Input::TermLine { term, .. } => {
                self.entered
                    .iter_mut()
                    .rfind(|e| e.terminal == *term)
                    .into_iter()
                    .for_each(|e| e.since = since);
            }
            Input::TermOpen { .. }
            | Input::TermResize { .. }
            | Input::TermClose { .. }
            | Input::TermInterrupt { .. }
            | Input::TermEof { .. }
            | Input::Lesson(_) => {}
            // The command that opened the editor applies the text.
            Input::Edited { .. } => self.entered.iter_mut().for_each(|entered| entered.since = since),
            other => match &mut self.last_change {
                // The faults of one control, such as Isolate, enter together, between the same two events.
                Some((inputs, first))
                    if first.event == before.event
                        && matches!((&inputs[0], other), (Input::Fault(_), Input::Fault(_))) =>
                {
                    inputs.push(other.clone());
                }
                last_change => *last_change = Some((vec![other.clone()], before)),
            },
        }
    }

    /// Looks at what the commands have done since the last call.
    pub fn update(&mut self, session: &Session) {
        let changer = session.world().sim().last_changer();
        let Some(command) = changer.filter(|command| self.seen.replace(command.id) != Some(command.id))
        else {
            return;
        };
        // A line that was typed ahead belongs to the command during which it was typed.
        let began = |e: &&Entered| Some(e.terminal) == command.terminal && e.before.event <= command.event;
        if let Some(Entered { terminal, line, before, .. }) = self.entered.iter().rfind(began) {
            self.last_change = Some((vec![Input::TermLine { term: *terminal, line: line.clone() }], *before));
        }
    }

    /// Returns the command that has been running in a terminal for at least `duration` virtual nanoseconds.
    pub fn running_for(&self, terminal: TermId, duration: u64, session: &Session) -> Option<&str> {
        let entered = self.entered.iter().rfind(|entered| entered.terminal == terminal)?;
        let is_long = session.progress().now - entered.since >= duration;
        (is_long && session.command_log().is_running(terminal)).then_some(&entered.line)
    }
}
