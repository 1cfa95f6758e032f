//! Records what a teacher does as the moves, actions or steps of an exercise. The engine reports the commands, because
//! only its shell knows which lines belong to each. See `docs/reference/LESSONS.md`.

use i18n::{Msg, T, msg, say, terms};
use protocol::lesson::{Selected, Selection, SelectionKind, SentRequest};
use protocol::query::storage::PageRef;
use protocol::worker::Cause;
use protocol::{Event, Fault, Input, RunProgress, TermId};
use script::{
    Action, ByteRange, Duration, ExerciseStep, Move, Name, Number, OneOrMore, Page, Request, Scalar, Target,
    Template, Text, View, WriteFilter,
};

/// The seconds that pass after a fault, for an election or a restart.
const FAULT_PAUSE: u64 = 5;
/// The seconds in which a command that is not waited for gets going.
const START_PAUSE: u64 = 2;
/// The longest time after a command, in seconds, in which a write counts as its effect.
const MAX_PAUSE: u64 = 10;

fn is_same_link_fault(a: &Move, b: &Move) -> bool {
    use script::Fault::{Cut, Heal};
    matches!(
        (a, b),
        (Move::Fault(Cut { .. }), Move::Fault(Cut { .. }))
            | (Move::Fault(Heal { .. }), Move::Fault(Heal { .. }))
    )
}

/// A recorded command.
#[derive(Clone, Debug, PartialEq)]
struct Command {
    id: u64,
    term: TermId,
    /// Its text, followed by the lines of its input.
    line: String,
    /// Whether it ended before anything else was done.
    is_waited: bool,
    /// Its exit status and its requests, once it has ended.
    outcome: Option<(i32, Vec<SentRequest>)>,
}

#[derive(Clone, Debug, PartialEq)]
enum ItemKind {
    Command(Command),
    /// The moves of one control. Isolating a member cuts several links.
    Control(Vec<Move>),
    Selection(Selected),
    /// The teacher wants the view as a step of its own.
    Look,
}

impl ItemKind {
    fn is_input(&self) -> bool {
        matches!(self, ItemKind::Command(_) | ItemKind::Control(_))
    }
}

/// One thing that the teacher has done.
#[derive(Clone, Debug, PartialEq)]
struct Item {
    kind: ItemKind,
    /// The view that was open, and the number of the cluster's event, when it began.
    stage: View,
    event: u64,
    /// The cluster's virtual time when it ended, in nanoseconds, and the revision before it began.
    ended: u64,
    revision: u64,
    /// The seconds in which the cluster reacted to it.
    pause: u64,
}

impl Item {
    /// Returns the time to let pass after it.
    fn pause(&self) -> Option<Duration> {
        let is_left_running = matches!(&self.kind, ItemKind::Command(command) if !command.is_waited);
        let seconds = if is_left_running { START_PAUSE } else { self.pause };
        (seconds > 0).then(|| Duration::seconds(seconds))
    }

    /// Returns it as an action. A find action gets a text that its author should replace.
    fn action(&self, t: T) -> Option<Action> {
        let action = Action { pause: self.pause(), ..Action::default() };
        Some(match &self.kind {
            ItemKind::Command(Command { term, line, is_waited, outcome, .. }) => {
                let (status, mut requests) = outcome.clone().unwrap_or_default();
                // Another command with the same requests would not fill the file or the variable.
                if line.contains('>') || line.contains("=$(") {
                    requests.clear();
                }
                let request = |SentRequest { verb, target, body, status }| Request {
                    verb,
                    target,
                    body,
                    status: (*is_waited && !status.is_empty()).then_some(Scalar(status)),
                };
                // A higher status is that of a signal, as of Ctrl-C.
                let fails = (1..=128).contains(&status);
                Action {
                    run: Some(Template::literal(line)),
                    terminal: (*term > 1).then_some(Number(2)),
                    background: !is_waited,
                    fails,
                    status: fails.then_some(Number(status as u32)),
                    requests: requests.into_iter().map(request).collect(),
                    ..action
                }
            }
            ItemKind::Control(moves) => Action { control: Some(OneOrMore(moves.clone())), ..action },
            ItemKind::Look => return None,
            ItemKind::Selection(selected) => {
                let text = Some(Text::plain(t.s(task(selected.selection.kind()))));
                Action { find: Some(OneOrMore(vec![target(selected.clone())?])), text, ..action }
            }
        })
    }
}

/// What has been recorded.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Recording {
    items: Vec<Item>,
    now: RunProgress,
    /// Whether the commands that begin are new, and not replayed: from an input until a rewind.
    is_live: bool,
    /// The event at which that rewind was made. What follows it is new again.
    live_from: Option<u64>,
    /// The terminals in which no command runs.
    idle: Vec<TermId>,
    /// The view that is open.
    pub stage: View,
    /// The number of inputs that no move can express, such as the result of `kubectl edit`.
    pub skipped: usize,
}

impl Recording {
    fn push(&mut self, kind: ItemKind, pause: u64) {
        let RunProgress { event, now: ended, revision, .. } = self.now;
        self.items.push(Item { kind, stage: self.stage.clone(), event, ended, revision, pause });
    }

    /// Makes the open view a step, in which nothing is run.
    pub fn look(&mut self) {
        if !self.has_look() {
            self.push(ItemKind::Look, 0);
        }
    }

    /// Reports whether the open view has just been made one.
    pub fn has_look(&self) -> bool {
        self.items.last().is_some_and(|last| last.kind == ItemKind::Look && last.stage == self.stage)
    }

    /// Forgets the action that began with this input at this event, and what followed it.
    pub fn undo_action(&mut self, event: u64, input: &Input) {
        let first = match input {
            // An incomplete line has begun no command, and those that were typed ahead are part of the action.
            Input::TermLine { term, .. } => self.items.iter().position(|item| {
                item.event >= event
                    && matches!(&item.kind, ItemKind::Command(command) if command.term == *term)
            }),
            _ => self.items.iter().rposition(|item| item.kind.is_input()),
        };
        self.items.truncate(first.unwrap_or(self.items.len()));
    }

    /// Returns the latest command of a terminal.
    fn command_in(&mut self, term: TermId) -> Option<&mut Command> {
        self.items.iter_mut().rev().find_map(|item| match &mut item.kind {
            ItemKind::Command(command) if command.term == term => Some(command),
            _ => None,
        })
    }

    /// Records an input.
    pub fn input(&mut self, input: &Input) {
        if matches!(input, Input::TermOpen { .. } | Input::TermResize { .. } | Input::Lesson(_)) {
            return;
        }
        // An input after a rewind abandons what was done later.
        self.items.retain(|item| item.event <= self.now.event);
        for item in self.items.iter_mut().filter(|item| item.ended > self.now.now) {
            if let ItemKind::Command(command) = &mut item.kind {
                (command.outcome, command.is_waited) = (None, false);
                self.idle.retain(|idle| *idle != command.term);
            }
        }
        (self.is_live, self.live_from) = (true, None);
        let next = match input.clone() {
            Input::TermLine { .. } => return,
            Input::TermInterrupt { term } | Input::TermClose { term } if self.idle.contains(&term) => return,
            Input::TermInterrupt { term } | Input::TermClose { term } => {
                Move::Interrupt { interrupt: Number(term) }
            }
            Input::WriteFile { path, data } => {
                Move::File { file: path, text: String::from_utf8_lossy(&data).into() }
            }
            Input::Encryption { config, server } => {
                Move::Encryption { encryption: config, server: server.map(|index| Number(index as u32 + 1)) }
            }
            Input::Fault(fault) if let Some(fault) = scripted(fault.clone()) => Move::Fault(fault),
            Input::Hold { trace: None, stage, process } => Move::Hold { hold: Name(stage), process },
            Input::Release { trace: None, stage, process } => Move::Release { release: Name(stage), process },
            Input::Safeguard { safeguard, enabled } => {
                Move::Safeguard { safeguard: Name(safeguard), enabled }
            }
            Input::Workload(action) => Move::Workload { workload: Name(action) },
            _ => return self.skipped += 1,
        };
        // A member is also selected just to reach its buttons.
        if let Move::Fault(fault) = &next
            && let Some(member) = fault.member()
        {
            let member = Selection::Member(member.to_owned());
            self.items
                .pop_if(|last| matches!(&last.kind, ItemKind::Selection(last) if last.selection == member));
        }
        let disrupts = matches!(next, Move::Fault(_) | Move::Encryption { .. } | Move::Workload { .. });
        match self.items.last_mut().map(|last| &mut last.kind) {
            Some(ItemKind::Control(moves)) if is_same_link_fault(&moves[0], &next) => moves.push(next),
            _ => self.push(ItemKind::Control(vec![next]), if disrupts { FAULT_PAUSE } else { 0 }),
        }
    }

    /// Notes a response of the engine: selections, the start and the end of commands, and the cluster's reaction.
    pub fn deliver(&mut self, cause: Cause, progress: &RunProgress, events: &[Event]) {
        if cause == Cause::Update {
            self.is_live |=
                self.live_from.is_some_and(|from| self.now.event >= from && progress.event > from);
        } else if std::mem::take(&mut self.is_live) {
            self.live_from = Some(self.now.event);
        }
        (self.now.event, self.now.now) = (progress.event, progress.now);
        events.iter().for_each(|event| self.handle(event));
        let is_new = std::mem::replace(&mut self.now.revision, progress.revision) != progress.revision;
        let last = self.items.iter_mut().rfind(|item| item.kind.is_input());
        if let Some(Item {
            kind: ItemKind::Command(Command { outcome: Some((_, own)), .. }),
            ended,
            revision,
            pause,
            ..
        }) = last
        {
            let seconds = progress.now.saturating_sub(*ended) / 1_000_000_000 + 1;
            if is_new && progress.revision > *revision + own.len() as u64 && seconds <= MAX_PAUSE {
                *pause = seconds;
            }
        }
    }

    fn handle(&mut self, event: &Event) {
        match event {
            Event::Selected(selected) => {
                self.items.pop_if(|last| matches!(last.kind, ItemKind::Selection(_)));
                self.push(ItemKind::Selection(selected.clone()), 0);
            }
            Event::Prompt { term, .. } if !self.idle.contains(term) => self.idle.push(*term),
            Event::Busy { term, .. } if !self.is_live => self.idle.retain(|idle| idle != term),
            &Event::Busy { term, ref command, id } => {
                self.idle.retain(|idle| *idle != term);
                let command = Command { id, term, line: command.clone(), is_waited: false, outcome: None };
                self.push(ItemKind::Command(command), 0);
            }
            Event::Stdin { term, text } if self.is_live => match self.command_in(*term) {
                Some(command) => command.line += &format!("\n{}", text.strip_suffix('\n').unwrap_or(text)),
                None => self.skipped += 1,
            },
            Event::Ended { id, status, unread, requests } => {
                self.end_command(*id, *unread, (*status, requests.clone()));
            }
            _ => {}
        }
    }

    fn end_command(&mut self, id: u64, unread: usize, outcome: (i32, Vec<SentRequest>)) {
        let is_open =
            |item: &Item| matches!(&item.kind, ItemKind::Command(c) if c.id == id && c.outcome.is_none());
        let Some([Item { kind: ItemKind::Command(command), ended, .. }, later @ ..]) =
            self.items.iter().rposition(is_open).map(|index| &mut self.items[index..])
        else {
            return;
        };
        // A command that was typed ahead can be reported first, but has waited for this one.
        command.is_waited = later.iter().all(|item| match &item.kind {
            ItemKind::Command(next) => next.term == command.term,
            kind => !kind.is_input(),
        });
        command.line.truncate(command.line.floor_char_boundary(command.line.len().saturating_sub(unread)));
        (command.outcome, *ended) = (Some(outcome), self.now.now);
    }

    /// Returns the recording as moves.
    pub fn moves(&self) -> Vec<Move> {
        let mut moves = Vec::new();
        for item in &self.items {
            match &item.kind {
                ItemKind::Command(Command { term, line, is_waited, .. }) => {
                    moves.push(Move::Line { terminal: Number(*term), line: line.clone(), wait: *is_waited })
                }
                ItemKind::Control(own) => moves.extend_from_slice(own),
                ItemKind::Selection(_) | ItemKind::Look => {}
            }
            moves.extend(item.pause().map(|sleep| Move::Sleep { sleep }));
        }
        moves
    }

    /// Returns the recording as the actions of a step.
    pub fn actions(&self, t: T) -> Vec<Action> {
        self.items.iter().filter_map(|item| item.action(t)).collect()
    }

    /// Returns the recording as a demonstration: a step for each command, control and look, and one for the view that
    /// is open at the end, if that is new. A command shares its step with an edit before it, and a Ctrl-C after it.
    pub fn steps(&self, t: T) -> Vec<ExerciseStep> {
        let look = |stage: &View| {
            let view = t.s(terms::view(stage.view.unwrap_or_default().0));
            let text = Some(Text::plain(&say!(t, msg::EXERCISE_LOOK, view = view)));
            ExerciseStep { text, stage: Some(stage.clone()), ..ExerciseStep::default() }
        };
        let is_edit = |item: &Item| match &item.kind {
            ItemKind::Control(moves) => matches!(moves[0], Move::File { .. }),
            _ => false,
        };
        let items: Vec<&Item> =
            self.items.iter().filter(|item| !matches!(item.kind, ItemKind::Selection(_))).collect();
        let step = |items: &[&Item]| match items.iter().find(|item| !is_edit(item)).unwrap_or(&items[0]) {
            Item { kind: ItemKind::Look, stage, .. } => look(stage),
            Item { stage, .. } => ExerciseStep {
                // The selected phase was that of the request before.
                stage: Some(View { phase: None, ..stage.clone() }),
                actions: items.iter().filter_map(|item| item.action(t)).collect(),
                ..ExerciseStep::default()
            },
        };
        let joins = |item: &&Item, next: &&Item| match (&item.kind, &next.kind) {
            (_, ItemKind::Command(_)) => is_edit(item),
            (ItemKind::Command(command), ItemKind::Control(moves)) => {
                moves[..] == [Move::Interrupt { interrupt: Number(command.term) }]
            }
            _ => false,
        };
        let mut steps: Vec<_> = items.chunk_by(joins).map(step).collect();
        if steps.last().is_some_and(|last| last.stage.as_ref() != Some(&self.stage)) {
            steps.push(look(&self.stage));
        }
        steps
    }
}

/// Returns the fault that a move can name, if there is one.
fn scripted(fault: Fault) -> Option<script::Fault> {
    use script::Fault::*;
    Some(match fault {
        Fault::Crash { process: member } => Crash { member },
        Fault::Stop { process: member } => Stop { member },
        Fault::Restart { process: member } => Restart { member },
        Fault::Pause { process: member } => Pause { member },
        Fault::Resume { process: member } => Resume { member },
        Fault::Lead { process: member } => Lead { member },
        Fault::Cut { from, to, both } => Cut { from, to, both },
        Fault::Heal { from, to, both } => Heal { from, to, both },
        Fault::StopHost { host } => StopHost { host },
        Fault::StartHost { host } => StartHost { host },
        _ => return None,
    })
}

/// Returns what a find action accepts for a selection.
fn target(Selected { selection, write, .. }: Selected) -> Option<Target> {
    let (mut target, literal) = (Target::default(), |text: &str| Some(Template::literal(text)));
    let number = |number: u64| Template::literal(&number.to_string());
    match selection {
        Selection::Phase(phase) => target.phase = Some(Name(phase)),
        // A write's revision depends on when the learner acts.
        Selection::Write(_) => {
            let (write, key) = write?;
            let (key, writer) = (literal(&key), literal(&write.writer));
            target.write = Some(WriteFilter { key, writer, revision: None, verb: Some(Name(write.verb)) });
        }
        Selection::Key(key) => target.key = literal(&key),
        Selection::Revision { key, revision } => {
            (target.key, target.revision) = (literal(&key), literal(&revision.to_string()));
        }
        Selection::Field(path) => target.field = literal(&path),
        Selection::Bytes { from, to } => {
            target.bytes = Some(ByteRange { from: number(from.into()), to: number(to.into()) })
        }
        Selection::Member(name) => target.member = literal(&name),
        Selection::Page(PageRef::Id(id)) => target.page = Some(Page::Id(number(id))),
        Selection::Page(PageRef::Row { .. }) => return None,
        Selection::Metric(name) => target.metric = Some(Name::parse(&name)?),
    }
    Some(target)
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
    use serde_json::json;

    fn prompt(term: TermId) -> Event {
        Event::Prompt { term, prompt: String::new(), more: false }
    }

    fn busy(term: TermId, id: u64, command: &str) -> Event {
        Event::Busy { term, command: command.into(), id }
    }

    fn ended(id: u64, status: i32, requests: &[SentRequest]) -> Event {
        Event::Ended { id, status, unread: 0, requests: requests.to_vec() }
    }

    /// Enters a line, and delivers the events that follow it.
    fn enter(recording: &mut Recording, term: TermId, line: &str, events: &[Event]) {
        recording.input(&Input::TermLine { term, line: line.into() });
        recording.deliver(Cause::Update, &recording.now.clone(), events);
    }

    fn assert_written(values: impl serde::Serialize, expected: serde_json::Value) {
        assert_eq!(json!(values), expected);
    }

    #[test]
    fn a_command_that_is_still_running_is_not_waited_for() {
        let (mut recording, line) = (Recording::default(), "kubectl get pods -w");
        enter(&mut recording, 2, line, &[busy(2, 1, line)]);
        recording.input(&Input::TermInterrupt { term: 2 });
        recording.deliver(Cause::Update, &RunProgress::default(), &[prompt(2), ended(1, 130, &[])]);
        recording.input(&Input::TermInterrupt { term: 2 });
        recording.input(&Input::Edited { effect: 1, text: None });
        let watch = json!({"terminal": 2, "line": line, "wait": false});
        assert_written(recording.moves(), json!([watch, {"sleep": "2s"}, {"interrupt": 2}]));
        assert_eq!(recording.skipped, 1);
    }

    #[test]
    fn a_pause_lasts_until_the_last_write_that_follows_a_command() {
        let mut recording = Recording::default();
        enter(&mut recording, 1, "a", &[busy(1, 1, "a"), ended(1, 0, &[])]);
        for (seconds, revision) in [(2, 5), (4, 5), (300, 6)] {
            recording.deliver(
                Cause::Update,
                &RunProgress { now: seconds * 1_000_000_000, revision, ..RunProgress::default() },
                &[],
            );
        }
        assert_written(recording.moves(), json!(["a", {"sleep": "3s"}]));
    }

    #[test]
    fn what_is_undone_or_abandoned_after_a_rewind_is_forgotten() {
        let mut recording = Recording::default();
        for (event, line) in [(10, "a"), (20, "b"), (30, "c"), (15, "d"), (40, "e")] {
            let replayed = [busy(1, 1, "set-up"), ended(1, 0, &[])];
            recording.deliver(Cause::Rewound, &RunProgress { event, ..RunProgress::default() }, &replayed);
            enter(&mut recording, 1, line, &[busy(1, event, line), ended(event, 0, &[])]);
        }
        // The second action is a line that was left incomplete.
        [40, 20].into_iter().for_each(|event| {
            recording.undo_action(event, &Input::TermLine { term: 1, line: String::new() })
        });
        assert_written(recording.moves(), json!(["a", "d"]));
    }

    #[test]
    fn a_command_that_has_ended_can_be_interrupted_after_a_rewind() {
        let (mut recording, at) =
            (Recording::default(), |now| RunProgress { event: now, now, ..RunProgress::default() });
        enter(&mut recording, 1, "a", &[busy(1, 1, "a")]);
        recording.deliver(Cause::Update, &at(9), &[prompt(1), ended(1, 0, &[])]);
        recording.deliver(Cause::Rewound, &at(5), &[]);
        recording.input(&Input::TermInterrupt { term: 1 });
        recording.deliver(Cause::Update, &at(6), &[prompt(1), ended(1, 130, &[])]);
        let running = json!({"terminal": 1, "line": "a", "wait": false});
        assert_written(recording.moves(), json!([running, {"sleep": "2s"}, {"interrupt": 1}]));
    }

    #[test]
    fn a_command_that_was_typed_ahead_survives_a_rewind() {
        let (mut recording, at) =
            (Recording::default(), |event| RunProgress { event, ..RunProgress::default() });
        enter(&mut recording, 1, "a", &[busy(1, 1, "a")]);
        enter(&mut recording, 1, "b", &[Event::Stdin { term: 1, text: "b\n".into() }]);
        recording.deliver(Cause::Update, &at(9), &[]);
        recording.deliver(Cause::Rewound, &at(5), &[]);
        recording.deliver(Cause::Update, &at(5), &[busy(1, 1, "a")]);
        recording.deliver(Cause::Update, &at(9), &[]);
        let first = Event::Ended { id: 1, status: 0, unread: 2, requests: Vec::new() };
        recording.deliver(Cause::Update, &at(20), &[busy(1, 2, "b"), first, ended(2, 0, &[])]);
        assert_written(recording.moves(), json!(["a", "b"]));
    }

    #[test]
    fn actions_note_a_failure_keep_the_last_of_several_selections_and_join_the_links_of_a_control() {
        let (mut recording, line) = (Recording::default(), "post {a} ${b}");
        let [verb, target, body, status] = ["POST", "/a", "", "422"].map(String::from);
        let requests = vec![SentRequest { verb, target, body, status }];
        enter(&mut recording, 1, line, &[busy(1, 1, line), ended(1, 1, &requests)]);
        let select = |name: &str| Event::Selected(Selection::Member(name.into()).into());
        recording.deliver(Cause::Update, &RunProgress::default(), &[select("m1")]);
        for to in ["m2", "m3"] {
            recording.input(&Input::Fault(Fault::Cut { from: "m1".into(), to: to.into(), both: true }));
        }
        recording.deliver(Cause::Update, &RunProgress::default(), &["m1", "m2"].map(select));
        let cut = |to| json!({"fault": "cut", "from": "m1", "to": to, "both": true});
        let requests = json!([{"verb": "POST", "target": "/a", "status": "422"}]);
        let expected = json!([
            {"run": r#"post {string("{")}a} ${b}"#, "fails": true, "status": 1, "requests": requests},
            {"control": [cut("m2"), cut("m3")], "pause": "5s"},
            {"find": {"member": "m2"}, "text": "Select the right member"},
        ]);
        assert_written(recording.actions(T::default()), expected);
    }
}
