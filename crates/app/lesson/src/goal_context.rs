//! The variables and functions available to a lesson's CEL expressions.

use crate::goal_changes::Changes;
use crate::markup::Template;
use cel::{Program, Scope, Value};
use session::Session;
use session::{CommandRecord, RequestSummary};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use trace::{Client, ReadSource};

/// All valid names. Functions end in `()`.
const NAMES: [&str; 41] = [
    "revision",
    "compacted",
    "members",
    "leader",
    "membership",
    "alarms",
    "apiservers",
    "disabled_safeguards",
    "verdicts",
    "requests",
    "all_requests",
    "commands",
    "new_requests",
    "new_commands",
    "selected",
    "changes",
    "answers",
    "was",
    "key()",
    "keys()",
    "readable()",
    "page()",
    "file()",
    "metric()",
    "format_size()",
    "object()",
    "objects()",
    "size()",
    "contains()",
    "startsWith()",
    "endsWith()",
    "matches()",
    "string()",
    "int()",
    "double()",
    "bytes()",
    "has()",
    "exists()",
    "all()",
    "map()",
    "filter()",
];

/// Limit on retained command output, in bytes. Beyond it, the oldest commands lose their output.
const MAX_OUTPUT: usize = 16 << 20;
/// Limit on the length of each request list.
const MAX_REQUESTS: usize = 10_000;

/// Returns the first undefined name in an expression.
pub fn undefined_name(program: &Program) -> Option<String> {
    program.names().into_iter().find(|n| !NAMES.contains(&n.as_str()))
}

/// The requests since the lesson started. Only new and unfinished ones are read on each update.
struct Requests {
    /// Whether any expression uses this list.
    enabled: bool,
    /// Whether to include only requests from kubectl and curl.
    users_only: bool,
    newest: u64,
    open: BTreeSet<u64>,
    all: BTreeMap<u64, Value>,
    list: Value,
}

impl Requests {
    fn new(enabled: bool, users_only: bool, newest: u64) -> Requests {
        let (open, all) = (BTreeSet::new(), BTreeMap::new());
        Requests { enabled, users_only, newest, open, all, list: Value::list([]) }
    }

    fn update(&mut self, session: &Session) {
        let updates = if self.enabled {
            session.probe().requests(self.newest, &self.open, self.users_only)
        } else {
            Vec::new()
        };
        if updates.is_empty() {
            return;
        }
        for a in updates {
            self.newest = self.newest.max(a.trace);
            if a.ended {
                self.open.remove(&a.trace);
            } else {
                self.open.insert(a.trace);
            }
            self.all.insert(a.trace, request(&a));
        }
        while self.all.len() > MAX_REQUESTS {
            self.all.pop_first();
        }
        self.list = Value::list(self.all.values().cloned());
    }
}

fn request(a: &RequestSummary) -> Value {
    // Lessons compare these strings, so they must not change.
    let client = match &a.client {
        Client::Kubectl => "kubectl",
        Client::Etcdctl => "etcdctl",
        Client::Terminal(_) => "curl",
        Client::Component(name) | Client::External(name) => name,
    };
    let served_by = match a.source {
        Some(ReadSource::WatchCache) => "cache",
        Some(ReadSource::Etcd) => "etcd",
        None => "",
    };
    Value::map([
        ("client", client.into()),
        ("server", a.server.as_str().into()),
        ("verb", a.verb.as_str().into()),
        ("target", a.target.as_str().into()),
        ("resource", a.resource.as_str().into()),
        ("name", a.name.as_str().into()),
        ("code", Value::Int(i64::from(a.code))),
        ("reason", a.reason.as_str().into()),
        ("stages", Value::list(a.stages.iter().map(|stage| stage.id().into()))),
        ("served_by", served_by.into()),
    ])
}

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

fn uses_requests(names: &BTreeSet<String>) -> bool {
    names.contains("requests") || names.contains("new_requests")
}

/// The history since the lesson started, as goals see it.
pub struct GoalContext {
    requests: Requests,
    all_requests: Requests,
    changes: Changes,
    commands: Vec<(CommandRecord, Value)>,
    /// Bytes of command output retained, and the number of commands whose output was dropped.
    output: usize,
    truncated: usize,
    list: Value,
    /// The chosen options, by step number.
    pub answers: BTreeMap<Rc<str>, Value>,
    /// The values captured by `remember`, by name.
    pub was: BTreeMap<Rc<str>, Value>,
    /// The learner's last correct selection.
    pub selected: Value,
    /// The number of finished commands and the newest trace at the last [`GoalContext::mark`].
    marked: (usize, u64),
}

impl GoalContext {
    /// Starts an empty history. Requests are collected only if `names` refers to them.
    pub fn new(names: &BTreeSet<String>, session: &Session) -> GoalContext {
        let newest = session.probe().newest_trace();
        GoalContext {
            requests: Requests::new(uses_requests(names), true, newest),
            all_requests: Requests::new(names.contains("all_requests"), false, newest),
            changes: Changes::new(names.contains("changes"), session),
            commands: Vec::new(),
            output: 0,
            truncated: 0,
            list: Value::list([]),
            answers: BTreeMap::new(),
            was: BTreeMap::new(),
            selected: Value::Null,
            marked: (0, newest),
        }
    }

    /// Empties `new_commands` and `new_requests`.
    pub fn mark(&mut self, session: &Session) {
        self.marked = (self.commands.len(), session.probe().newest_trace());
    }

    /// Returns the number of finished commands.
    pub fn command_count(&self) -> usize {
        self.commands.len()
    }

    /// Returns the finished commands from the one with this index, without their output, and whether each is new.
    pub fn commands_from(&self, first: usize) -> impl DoubleEndedIterator<Item = (&CommandRecord, bool)> {
        self.commands.iter().enumerate().skip(first).map(|(i, (record, _))| (record, i >= self.marked.0))
    }

    /// Starts to collect the requests that `names` refers to, including earlier ones that are still traced.
    pub fn collect(&mut self, names: &BTreeSet<String>) {
        self.requests.enabled |= uses_requests(names);
        self.all_requests.enabled |= names.contains("all_requests");
        self.changes.enabled |= names.contains("changes");
    }

    /// Returns the finished commands, oldest first.
    pub fn commands(&self) -> impl Iterator<Item = CommandRecord> {
        self.commands
            .iter()
            .map(|(record, value)| CommandRecord { output: output_of(value).into(), ..record.clone() })
    }

    /// Records new requests and finished commands. Only this method changes the history, so rendering the
    /// lesson cannot affect a grade.
    pub fn update(&mut self, session: &Session) {
        self.requests.update(session);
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

/// The evaluation scope: the cluster's current state and the history.
pub struct GoalScope<'a> {
    pub session: &'a Session,
    pub context: &'a GoalContext,
}

impl GoalScope<'_> {
    /// Evaluates an expression for display. Returns `None` on error and for `null`.
    pub fn display(&self, program: &Program) -> Option<String> {
        program.eval(self).ok().filter(|v| *v != Value::Null).map(|v| v.shown())
    }

    /// Fills in a template. The error names a placeholder that has no value.
    pub fn fill(&self, template: &Template) -> Result<String, String> {
        template.fill(|program| self.display(program))
    }

    /// Evaluates a condition.
    pub fn holds(&self, program: &Program) -> Result<bool, String> {
        match program.eval(self).map_err(|e| e.to_string())? {
            Value::Bool(holds) => Ok(holds),
            other => Err(format!("the goal is a {}, not true or false", other.type_name())),
        }
    }
}

impl Scope for GoalScope<'_> {
    fn variable(&self, name: &str) -> Option<Result<Value, String>> {
        Some(Ok(match name {
            "revision" => Value::Int(self.session.probe().revisions().0),
            "compacted" => Value::Int(self.session.probe().revisions().1),
            "members" => Value::list(self.session.probe().members().into_iter().map(|m| {
                Value::map([
                    ("name", m.name.as_str().into()),
                    ("role", m.role.into()),
                    ("term", Value::Int(m.term as i64)),
                    ("applied", Value::Int(m.applied as i64)),
                    ("id", member_id(m.id)),
                    ("revision", Value::Int(m.revision)),
                    ("db_size", Value::Int(m.db_size.0 as i64)),
                    ("db_size_in_use", Value::Int(m.db_size.1 as i64)),
                    ("quota", Value::Int(m.quota.unwrap_or(0) as i64)),
                ])
            })),
            "membership" => Value::list(self.session.probe().membership().into_iter().map(|m| {
                Value::map([
                    ("id", member_id(m.id)),
                    ("name", m.name.as_str().into()),
                    ("learner", Value::Bool(m.is_learner)),
                ])
            })),
            "alarms" => Value::list(self.session.probe().alarms().into_iter().map(|alarm| alarm.into())),
            "leader" => {
                let leader = self.session.probe().members().into_iter().find(|m| m.role == "leader");
                leader.map(|m| m.name).unwrap_or_default().as_str().into()
            }
            "apiservers" => {
                Value::list(self.session.probe().apiservers().into_iter().map(|(name, ready)| {
                    Value::map([("name", name.as_str().into()), ("ready", Value::Bool(ready))])
                }))
            }
            "disabled_safeguards" => {
                let disabled = self.session.world().sim().safeguards().disabled;
                Value::list(disabled.into_iter().map(|safeguard| safeguard.name().into()))
            }
            "verdicts" => Value::list(self.session.checks().iter().map(|check| {
                Value::map([
                    ("guarantee", check.guarantee.name().into()),
                    ("result", check.verdict.name().into()),
                ])
            })),
            "requests" => self.context.requests.list.clone(),
            "all_requests" => self.context.all_requests.list.clone(),
            "changes" => self.context.changes.list.clone(),
            "commands" => self.context.list.clone(),
            "new_commands" => {
                Value::list(self.context.commands[self.context.marked.0..].iter().map(|(_, v)| v.clone()))
            }
            "new_requests" => Value::list(
                self.context.requests.all.range(self.context.marked.1 + 1..).map(|(_, v)| v.clone()),
            ),
            "selected" => self.context.selected.clone(),
            "answers" => Value::Map(Rc::new(self.context.answers.clone())),
            "was" => Value::Map(Rc::new(self.context.was.clone())),
            _ => return None,
        }))
    }

    fn call(&self, name: &str, arguments: &[Value]) -> Option<Result<Value, String>> {
        let session = self.session;
        Some(match (name, arguments) {
            ("key", [Value::Text(k)]) => session.probe().key_at(k, None).map(|s| stored(s.as_ref())),
            ("key", [Value::Text(k), Value::Int(r)]) => {
                session.probe().key_at(k, Some(*r)).map(|s| stored(s.as_ref()))
            }
            ("keys", [Value::Text(prefix)]) => {
                Ok(Value::list(session.probe().key_names(prefix).iter().map(|k| k.as_str().into())))
            }
            ("readable", [Value::Text(key)]) => session.probe().is_readable(key).map(Value::Bool),
            ("page", [Value::Text(key)]) => Ok(session.probe().locate(key, None).map_or(Value::Null, |at| {
                Value::map([
                    ("id", Value::Int(at.page as i64)),
                    ("overflow", Value::Int(at.overflow.into())),
                    ("offset", Value::Int(at.value.start.into())),
                ])
            })),
            ("file", [Value::Text(path)]) => Ok(session.probe().file(path).map_or(Value::Null, |data| {
                let text = core::str::from_utf8(&data).unwrap_or_default();
                Value::map([("size", Value::Int(data.len() as i64)), ("text", text.into())])
            })),
            ("metric", [Value::Text(process), Value::Text(name)]) => {
                session.probe().metric(process, name).map(Value::Double)
            }
            ("format_size", [Value::Int(bytes)]) => match u64::try_from(*bytes) {
                Ok(bytes) => Ok(i18n::size(bytes).as_str().into()),
                Err(_) => Err(format!("format_size: {bytes} is negative")),
            },
            ("object", [Value::Text(resource), Value::Text(namespace), Value::Text(name), rest @ ..]) => {
                let server = match rest {
                    [] => None,
                    [Value::Text(server)] => Some(&**server),
                    _ => return None,
                };
                let object = session.probe().object(resource, namespace, name, server);
                object.map(|o| o.as_ref().map_or(Value::Null, Value::from))
            }
            ("objects", [Value::Text(resource), Value::Text(namespace)]) => {
                session.probe().objects(resource, namespace).map(|l| Value::list(l.iter().map(Value::from)))
            }
            _ => return None,
        })
    }
}

/// Formats a member ID as `etcdctl member list` does.
fn member_id(id: u64) -> Value {
    format!("{id:x}").as_str().into()
}

fn stored(s: Option<&session::StoredKey>) -> Value {
    let Some(s) = s else { return Value::Null };
    Value::map([
        ("key", String::from_utf8_lossy(&s.kv.key).as_ref().into()),
        ("value", Value::Bytes(s.kv.value.clone())),
        ("text", String::from_utf8_lossy(&s.kv.value).as_ref().into()),
        ("size", Value::Int(s.kv.value.len() as i64)),
        ("create_revision", Value::Int(s.kv.create_revision)),
        ("mod_revision", Value::Int(s.kv.mod_revision)),
        ("version", Value::Int(s.kv.version)),
        ("form", s.form.into()),
        ("provider", s.provider.as_str().into()),
        ("key_id", s.key_id.as_str().into()),
        ("key_name", s.key_name.as_str().into()),
    ])
}
