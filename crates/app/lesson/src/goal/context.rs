//! The history of an attempt, which a lesson's expressions can read: requests, changes, commands and answers.

use super::changes::Changes;
use super::requests::{Requests, Senders};
use super::sent_requests;
use cel::Value;
use protocol::lesson::SentRequest;
use session::{CommandRecord, Session};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Limit on retained command output, in bytes. Beyond it, the oldest commands lose their output.
const MAX_OUTPUT: usize = 16 << 20;

fn command(t: &CommandRecord, output: &str) -> Value {
    Value::map([
        ("terminal", Value::Int(i64::from(t.terminal))),
        ("line", t.line.as_str().into()),
        ("status", Value::Int(i64::from(t.status.unwrap_or_default()))),
        ("output", output.into()),
    ])
}

/// Returns the output in the result of [`command`].
fn output_of(command: &Value) -> &str {
    let Value::Map(fields) = command else { return "" };
    if let Some(Value::Text(output)) = fields.get("output") { output } else { "" }
}

/// The history since the lesson started, as goals see it.
pub struct GoalContext {
    requests: Requests,
    etcd_requests: Requests,
    all_requests: Requests,
    changes: Changes,
    commands: Vec<(CommandRecord, Value)>,
    /// The requests of each finished command, by its ID.
    sent: BTreeMap<u64, Vec<SentRequest>>,
    /// Bytes of command output retained, and the number of commands whose output was dropped.
    output: usize,
    truncated: usize,
    list: Value,
    /// The chosen options, by step number.
    pub choices: BTreeMap<Rc<str>, Value>,
    /// The values captured by `remember`, by name.
    pub was: BTreeMap<Rc<str>, Value>,
    /// The learner's last correct selection.
    pub selected: Value,
    /// The number of finished commands and the newest trace at the last [`GoalContext::mark`].
    pub marked: (usize, u64),
    /// The IDs of the commands that were still running then.
    pub running_at_mark: Vec<u64>,
}

impl GoalContext {
    /// Starts an empty history. Requests are collected only if `names` refers to them.
    pub fn new(names: &BTreeSet<String>, session: &Session) -> GoalContext {
        let newest = session.probe().newest_trace();
        let mut context = GoalContext {
            requests: Requests::new(Senders::ApiClients, newest),
            etcd_requests: Requests::new(Senders::Etcdctl, newest),
            all_requests: Requests::new(Senders::All, newest),
            changes: Changes::new(session),
            commands: Vec::new(),
            sent: BTreeMap::new(),
            output: 0,
            truncated: 0,
            list: Value::list([]),
            choices: BTreeMap::new(),
            was: BTreeMap::new(),
            selected: Value::Null,
            marked: (0, newest),
            running_at_mark: Vec::new(),
        };
        context.collect(names);
        context
    }

    /// Empties `new_commands`, `last_command`, `new_requests` and `new_etcd_requests`.
    pub fn mark(&mut self, session: &Session) {
        self.marked = (self.commands.len(), session.probe().newest_trace());
        self.running_at_mark = session.command_log().running().iter().map(|command| command.id).collect();
    }

    /// Returns the number of finished commands.
    pub fn command_count(&self) -> usize {
        self.commands.len()
    }

    /// Returns the finished commands from the one with this index, without their output, and whether each is new.
    pub fn commands_from(&self, first: usize) -> impl DoubleEndedIterator<Item = (&CommandRecord, bool)> {
        self.commands.iter().enumerate().skip(first).map(|(i, (record, _))| (record, i >= self.marked.0))
    }

    /// Returns the requests that identify a finished command.
    pub fn sent_by(&self, command: &CommandRecord) -> &[SentRequest] {
        self.sent.get(&command.id).map_or(&[], Vec::as_slice)
    }

    /// Starts to collect the requests that `names` refers to, including earlier ones that are still traced.
    pub fn collect(&mut self, names: &BTreeSet<String>) {
        self.requests.enabled |= names.contains("requests") || names.contains("new_requests");
        self.etcd_requests.enabled |= names.contains("etcd_requests") || names.contains("new_etcd_requests");
        self.all_requests.enabled |= names.contains("all_requests");
        self.changes.enabled |= names.contains("changes");
    }

    /// Returns the finished commands, oldest first.
    pub fn commands(&self) -> impl Iterator<Item = CommandRecord> {
        self.commands
            .iter()
            .map(|(record, value)| CommandRecord { output: output_of(value).into(), ..record.clone() })
    }

    /// Returns the variable with this name, if it is a part of the history.
    pub fn variable(&self, name: &str) -> Option<Value> {
        Some(match name {
            "requests" => self.requests.list.clone(),
            "etcd_requests" => self.etcd_requests.list.clone(),
            "all_requests" => self.all_requests.list.clone(),
            "changes" => self.changes.list.clone(),
            "commands" => self.list.clone(),
            "new_commands" => Value::list(self.commands[self.marked.0..].iter().map(|(_, v)| v.clone())),
            "last_command" => {
                Value::list(self.commands[self.marked.0..].last().map(|(_, value)| value.clone()))
            }
            "new_requests" => self.requests.after(self.marked.1),
            "new_etcd_requests" => self.etcd_requests.after(self.marked.1),
            "selected" => self.selected.clone(),
            "answers" => Value::Map(Rc::new(self.choices.clone())),
            "was" => Value::Map(Rc::new(self.was.clone())),
            _ => return None,
        })
    }

    /// Records new requests and finished commands. Only this method changes the history, so rendering the
    /// lesson cannot affect a grade.
    pub fn update(&mut self, session: &Session) {
        self.requests.update(session);
        self.etcd_requests.update(session);
        self.all_requests.update(session);
        self.changes.update(session);
        let ended = session.command_log().take_finished();
        if ended.is_empty() {
            return;
        }
        for mut record in ended {
            let output = core::mem::take(&mut record.output);
            self.output += output.len();
            let value = command(&record, &String::from_utf8_lossy(&output));
            self.sent.insert(record.id, sent_requests::of_command(record.id, session));
            self.commands.push((record, value));
        }
        while self.output > MAX_OUTPUT && self.truncated < self.commands.len() {
            let (record, value) = &mut self.commands[self.truncated];
            self.output = self.output.saturating_sub(output_of(value).len());
            *value = command(record, "");
            self.truncated += 1;
        }
        self.list = Value::list(self.commands.iter().map(|c| c.1.clone()));
    }
}
