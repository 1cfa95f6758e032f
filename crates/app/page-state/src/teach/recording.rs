//! Records the inputs that the page sends as the moves or actions of an exercise (see `docs/LESSONS.md`).

use std::collections::BTreeMap;

use i18n::{Msg, T, msg};
use protocol::explanation::changes::Verb;
use protocol::lesson::{Selected, Selection, SelectionKind};
use protocol::query::storage::PageRef;
use protocol::{Event, Fault, Input, TermId};
use serde::Serialize;

/// A move, in the shape that it has in an exercise file.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
#[expect(missing_docs, reason = "the fields are those of the file format")]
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

/// An action, in the shape that it has in an exercise file.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
#[expect(missing_docs, reason = "the fields are those of the file format")]
pub enum Action {
    Run {
        run: String,
        #[serde(skip_serializing_if = "Option::is_none")]
        terminal: Option<TermId>,
        #[serde(skip_serializing_if = "Option::is_none")]
        background: Option<bool>,
    },
    Control {
        control: Vec<Move>,
    },
    Find {
        find: Box<Target>,
        text: String,
    },
}

/// What a find action accepts, in the shape that it has in an exercise file.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Target {
    #[serde(skip_serializing_if = "Option::is_none")]
    phase: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    write: Option<BTreeMap<&'static str, String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    key: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    revision: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    field: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    bytes: Option<BTreeMap<&'static str, u32>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    member: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    page: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    metric: Option<String>,
}

impl Target {
    fn of(Selected { selection, write, .. }: Selected) -> Option<Target> {
        let mut target = Target::default();
        match selection {
            Selection::Phase(phase) => target.phase = Some(phase.id()),
            // A write's revision depends on when the learner acts.
            Selection::Write(_) => {
                let (write, key) = write?;
                let (_, verb) = Verb::NAMES.into_iter().find(|(verb, _)| *verb == write.verb)?;
                target.write =
                    Some([("key", escape(&key)), ("writer", write.writer), ("verb", verb.into())].into());
            }
            Selection::Key(key) => target.key = Some(escape(&key)),
            Selection::Revision { key, revision } => {
                (target.key, target.revision) = (Some(escape(&key)), Some(revision.to_string()));
            }
            Selection::Field(path) => target.field = Some(escape(&path)),
            Selection::Bytes { from, to } => target.bytes = Some([("from", from), ("to", to)].into()),
            Selection::Member(name) => target.member = Some(name),
            Selection::Page(PageRef::Id(id)) => target.page = Some(id),
            Selection::Page(PageRef::Row { .. }) => return None,
            Selection::Metric(name) => target.metric = Some(name),
        }
        Some(target)
    }
}

fn is_same_link_fault(a: &Move, b: &Move) -> bool {
    matches!((a, b), (Move::Link { fault: a, .. }, Move::Link { fault: b, .. }) if a == b)
}

/// Escapes the braces that would start a placeholder.
fn escape(text: &str) -> String {
    let starts_placeholder = |at: usize| {
        text[at + 1..].starts_with(|c: char| c.is_ascii_alphabetic()) && !text[..at].ends_with('$')
    };
    let escaped = |(at, c)| {
        if c == '{' && starts_placeholder(at) { r#"{string("{")}"#.into() } else { String::from(c) }
    };
    text.char_indices().map(escaped).collect()
}

/// What has been recorded.
#[derive(Debug, Default, PartialEq)]
pub struct Recording {
    /// The moves, in order.
    pub moves: Vec<Move>,
    /// The last selection after each number of moves.
    selections: BTreeMap<usize, Selected>,
    /// The number of inputs that no move can express, such as the result of `kubectl edit`.
    pub skipped: usize,
    /// The last command, until its terminal shows the next prompt.
    running: Option<(TermId, String)>,
}

impl Recording {
    /// Records an input.
    pub fn input(&mut self, input: &Input) {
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
            Input::Fault(Fault::Stop { process: name }) => process("stop", name),
            Input::Fault(Fault::Restart { process: name }) => process("restart", name),
            Input::Fault(Fault::Pause { process: name }) => process("pause", name),
            Input::Fault(Fault::Resume { process: name }) => process("resume", name),
            Input::Fault(Fault::Lead { process: name }) => process("lead", name),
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
        // A member is also selected just to reach its buttons.
        if let Move::Process { member, .. } | Move::Link { from: member, .. } = &next {
            let (now, member) = (self.moves.len(), Selection::Member(member.clone()));
            self.selections.retain(|at, selected| *at != now || selected.selection != member);
        }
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

    /// Ends the recording.
    pub fn finish(mut self) -> Recording {
        self.end_command(false);
        self
    }

    /// Returns the recording as the actions of a step. A find action gets a text that its author should replace.
    pub fn actions(&self, t: T) -> Vec<Action> {
        let mut actions = Vec::new();
        for index in 0..=self.moves.len() {
            actions.extend(self.selections.get(&index).and_then(|selected| {
                let text = t.s(task(selected.selection.kind())).into();
                Some(Action::Find { find: Box::new(Target::of(selected.clone())?), text })
            }));
            let run = |line: &str, terminal: TermId, wait: bool| Action::Run {
                run: escape(line),
                terminal: (terminal > 1).then_some(2),
                background: (!wait).then_some(true),
            };
            match (self.moves.get(index), actions.last_mut()) {
                (None | Some(Move::Sleep { .. }), _) => {}
                (Some(Move::Command(line)), _) => actions.push(run(line, 1, true)),
                (Some(Move::Line { terminal, line, wait }), _) => actions.push(run(line, *terminal, *wait)),
                // Isolating a member cuts several links.
                (Some(link), Some(Action::Control { control })) if is_same_link_fault(&control[0], link) => {
                    control.push(link.clone());
                }
                (Some(other), _) => actions.push(Action::Control { control: vec![other.clone()] }),
            }
        }
        actions
    }

    /// Notes a selection, or the end of a command.
    pub fn deliver(&mut self, event: &Event) {
        if let Event::Selected(selected) = event {
            self.end_command(false);
            self.selections.insert(self.moves.len(), selected.clone());
        }
        if let Event::Prompt { term, more: false, .. } = event
            && self.running.as_ref().is_some_and(|(running, _)| running == term)
        {
            self.end_command(true);
        }
    }
}

/// Returns the instruction of a recorded selection.
fn task(kind: SelectionKind) -> Msg {
    match kind {
        SelectionKind::Phase => msg::EXERCISE_FIND_PHASE,
        SelectionKind::Write => msg::EXERCISE_FIND_WRITE,
        SelectionKind::Key => msg::EXERCISE_FIND_KEY,
        SelectionKind::Revision => msg::EXERCISE_FIND_REVISION,
        SelectionKind::Field => msg::EXERCISE_FIND_FIELD,
        SelectionKind::Bytes => msg::EXERCISE_FIND_BYTES,
        SelectionKind::Member => msg::EXERCISE_FIND_MEMBER,
        SelectionKind::Page => msg::EXERCISE_FIND_PAGE,
        SelectionKind::Metric => msg::EXERCISE_FIND_METRIC,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn enter(recording: &mut Recording, term: TermId, line: &str, prompt: Option<bool>) {
        recording.input(&Input::TermLine { term, line: line.into() });
        prompt
            .into_iter()
            .for_each(|more| recording.deliver(&Event::Prompt { term, prompt: String::new(), more }));
    }

    #[test]
    fn a_here_document_is_one_move() {
        let mut recording = Recording::default();
        for (line, more) in [("cat <<EOF", true), ("a", true), ("EOF", false), ("", false)] {
            enter(&mut recording, 1, line, Some(more));
        }
        assert_eq!(recording.finish().moves, [Move::Command("cat <<EOF\na\nEOF".into())]);
    }

    #[test]
    fn a_command_that_is_still_running_is_not_waited_for() {
        let mut recording = Recording::default();
        enter(&mut recording, 2, "kubectl get pods -w", None);
        recording.input(&Input::TermInterrupt { term: 2 });
        recording.input(&Input::Edited { effect: 1, text: None });
        let watch = Move::Line { terminal: 2, line: "kubectl get pods -w".into(), wait: false };
        let recording = recording.finish();
        assert_eq!(recording.moves, [watch, Move::Sleep { sleep: "2s" }, Move::Interrupt { interrupt: 2 }]);
        assert_eq!(recording.skipped, 1);
    }

    #[test]
    fn actions_keep_the_last_of_several_selections_and_join_the_links_of_a_control() {
        let mut recording = Recording::default();
        enter(&mut recording, 1, "echo {a} ${b}", Some(false));
        let isolated = Selected::from(Selection::Member("m1".into()));
        recording.deliver(&Event::Selected(isolated));
        for to in ["m2", "m3"] {
            recording.input(&Input::Fault(Fault::Cut { from: "m1".into(), to: to.into(), both: true }));
        }
        for name in ["m1", "m2"] {
            recording.deliver(&Event::Selected(Selection::Member(name.into()).into()));
        }
        let cut = |to: &str| Move::Link { fault: "cut", from: "m1".into(), to: to.into(), both: true };
        let expected = [
            Action::Run { run: r#"echo {string("{")}a} ${b}"#.into(), terminal: None, background: None },
            Action::Control { control: vec![cut("m2"), cut("m3")] },
            Action::Find {
                find: Box::new(Target { member: Some("m2".into()), ..Target::default() }),
                text: "Select the right member".into(),
            },
        ];
        assert_eq!(recording.finish().actions(T::default()), expected);
    }
}
