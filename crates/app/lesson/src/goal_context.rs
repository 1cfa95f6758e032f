//! What a lesson's expressions know of the world: the names they may use, and what stands behind each.

use cel::{Program, Scope, Value};
use session::{CommandRecord, RequestSummary};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use trace::{Client, ReadSource};

/// Everything an expression may name; functions with `()`.
const NAMES: [&str; 27] = [
    "revision",
    "compacted",
    "members",
    "leader",
    "requests",
    "all_requests",
    "commands",
    "answers",
    "was",
    "key()",
    "keys()",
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

/// Output of commands that is remembered, bytes; beyond it the oldest commands keep only their lines.
const OUTPUT: usize = 16 << 20;
/// Requests that are remembered of each kind.
const REQUESTS: usize = 10_000;

/// The first name in an expression that means nothing.
pub fn unknown(program: &Program) -> Option<String> {
    program.names().into_iter().find(|n| !NAMES.contains(&n.as_str()))
}

/// Requests since the lesson began. Those that have ended are looked at once.
struct Requests {
    /// Some expression of the lesson asks for them.
    wanted: bool,
    /// Only kubectl's and curl's.
    people: bool,
    newest: u64,
    open: BTreeSet<u64>,
    all: BTreeMap<u64, Value>,
    list: Value,
}

impl Requests {
    fn new(wanted: bool, people: bool, newest: u64) -> Requests {
        let (open, all) = (BTreeSet::new(), BTreeMap::new());
        Requests { wanted, people, newest, open, all, list: Value::list([]) }
    }

    fn note(&mut self, world: &session::Session) {
        let news = if self.wanted {
            world.probe().requests(self.newest, &self.open, self.people)
        } else {
            Vec::new()
        };
        if news.is_empty() {
            return;
        }
        for a in news {
            self.newest = self.newest.max(a.trace);
            if a.ended {
                self.open.remove(&a.trace);
            } else {
                self.open.insert(a.trace);
            }
            self.all.insert(a.trace, request(&a));
        }
        while self.all.len() > REQUESTS {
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
        Client::Component(name) => name,
    };
    let served_by = match a.source {
        Some(ReadSource::WatchCache) => "cache",
        Some(ReadSource::Etcd) => "etcd",
        None => "",
    };
    Value::map([
        ("client", client.into()),
        ("verb", a.verb.as_str().into()),
        ("target", a.target.as_str().into()),
        ("resource", a.resource.as_str().into()),
        ("name", a.name.as_str().into()),
        ("code", Value::Int(i64::from(a.code))),
        ("reason", a.reason.as_str().into()),
        ("stages", Value::list(a.stages.iter().map(|stage| stage.id().into()))),
        ("served_by", served_by.into()),
        // Aliases for older lessons.
        ("stations", Value::list(a.stages.iter().map(|stage| stage.legacy_id().into()))),
        ("answered_by", served_by.into()),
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

/// What is remembered of a world since the lesson began.
pub struct Known {
    requests: Requests,
    all_requests: Requests,
    commands: Vec<(CommandRecord, Value)>,
    /// Bytes of their output, and how many of the oldest have lost theirs.
    output: usize,
    cut: usize,
    list: Value,
    /// Options chosen, by the number of their step: `answers` in expressions.
    pub answers: BTreeMap<Rc<str>, Value>,
    /// What steps remembered when they began, by name: `was` in expressions.
    pub was: BTreeMap<Rc<str>, Value>,
}

impl Known {
    /// Begins now, for a lesson whose expressions name these.
    pub fn new(names: &BTreeSet<String>, world: &session::Session) -> Known {
        let newest = world.probe().newest_trace();
        Known {
            requests: Requests::new(names.contains("requests"), true, newest),
            all_requests: Requests::new(names.contains("all_requests"), false, newest),
            commands: Vec::new(),
            output: 0,
            cut: 0,
            list: Value::list([]),
            answers: BTreeMap::new(),
            was: BTreeMap::new(),
        }
    }

    /// Takes what is new: commands that have ended, and requests. Only this changes what expressions see of them, so that
    /// it does not matter how often somebody looks.
    pub fn note(&mut self, world: &session::Session) {
        self.requests.note(world);
        self.all_requests.note(world);
        let ended = world.command_log().take_finished();
        if ended.is_empty() {
            return;
        }
        for mut typed in ended {
            let output = core::mem::take(&mut typed.output);
            self.output += output.len();
            let value = command(&typed, &String::from_utf8_lossy(&output));
            self.commands.push((typed, value));
        }
        while self.output > OUTPUT && self.cut < self.commands.len() {
            let (typed, value) = &mut self.commands[self.cut];
            if let Value::Map(m) = &*value
                && let Some(Value::Text(t)) = m.get("output")
            {
                self.output = self.output.saturating_sub(t.len());
            }
            *value = command(typed, "");
            self.cut += 1;
        }
        self.list = Value::list(self.commands.iter().map(|c| c.1.clone()));
    }
}

/// The world and what is remembered of it.
pub struct Now<'a> {
    /// What is the case.
    pub world: &'a session::Session,
    /// What has happened since the lesson began.
    pub known: &'a Known,
}

impl Now<'_> {
    /// The value of an expression, as its text.
    pub fn shown(&self, program: &Program) -> Option<String> {
        program.eval(self).ok().map(|v| v.shown())
    }
}

impl Scope for Now<'_> {
    fn variable(&self, name: &str) -> Option<Result<Value, String>> {
        Some(Ok(match name {
            "revision" => Value::Int(self.world.probe().revisions().0),
            "compacted" => Value::Int(self.world.probe().revisions().1),
            "members" => Value::list(self.world.probe().members().into_iter().map(|m| {
                Value::map([
                    ("name", m.name.as_str().into()),
                    ("role", m.role.into()),
                    ("term", Value::Int(m.term as i64)),
                    ("applied", Value::Int(m.applied as i64)),
                ])
            })),
            "leader" => {
                let leads = self.world.probe().members().into_iter().find(|m| m.role == "leader");
                leads.map(|m| m.name).unwrap_or_default().as_str().into()
            }
            "requests" => self.known.requests.list.clone(),
            "all_requests" => self.known.all_requests.list.clone(),
            "commands" => self.known.list.clone(),
            "answers" => Value::Map(Rc::new(self.known.answers.clone())),
            "was" => Value::Map(Rc::new(self.known.was.clone())),
            _ => return None,
        }))
    }

    fn call(&self, name: &str, arguments: &[Value]) -> Option<Result<Value, String>> {
        let world = self.world;
        Some(match (name, arguments) {
            ("key", [Value::Text(k)]) => world.probe().key_at(k, None).map(|s| stored(s.as_ref())),
            ("key", [Value::Text(k), Value::Int(r)]) => {
                world.probe().key_at(k, Some(*r)).map(|s| stored(s.as_ref()))
            }
            ("keys", [Value::Text(prefix)]) => {
                Ok(Value::list(world.probe().key_names(prefix).iter().map(|k| k.as_str().into())))
            }
            ("object", [Value::Text(resource), Value::Text(namespace), Value::Text(name)]) => world
                .probe()
                .object(resource, namespace, name)
                .map(|o| o.as_ref().map_or(Value::Null, Value::from)),
            ("objects", [Value::Text(resource), Value::Text(namespace)]) => {
                world.probe().objects(resource, namespace).map(|l| Value::list(l.iter().map(Value::from)))
            }
            _ => return None,
        })
    }
}

fn stored(s: Option<&session::Stored>) -> Value {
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
        ("key_name", s.key_name.as_str().into()),
    ])
}
