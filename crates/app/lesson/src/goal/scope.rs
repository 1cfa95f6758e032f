//! The variables and functions of a lesson's expressions, and the judgement of a condition.

use super::context::GoalContext;
use super::expression::Template;
use super::names::STORE_NAMES;
use super::raft;
use cel::{EvalError, Program, Scope, Value};
use protocol::query::DataSource;
use session::Session;
use std::cell::Cell;

/// Judges a condition without a [`history_name`](crate::goal::names::history_name).
pub fn judge_now(condition: &Program, session: &Session) -> Verdict {
    let context = &GoalContext::new(&Default::default(), session);
    GoalScope { session, context }.judge(condition)
}

/// The judgement of a condition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    Holds,
    /// It is false, or it has this error because something that it names does not exist.
    Fails(String),
    /// It has this error because its data cannot be read.
    Unknown(String),
}

impl From<bool> for Verdict {
    fn from(holds: bool) -> Verdict {
        if holds { Verdict::Holds } else { Verdict::Fails(String::new()) }
    }
}

/// A scope that notes whether a read of the cluster has failed.
struct Observed<'a> {
    scope: &'a GoalScope<'a>,
    has_failed: Cell<bool>,
}

impl Observed<'_> {
    fn note(&self, result: Option<Result<Value, String>>) -> Option<Result<Value, String>> {
        self.has_failed.set(self.has_failed.get() || matches!(result, Some(Err(_))));
        result
    }
}

impl Scope for Observed<'_> {
    fn variable(&self, name: &str) -> Option<Result<Value, String>> {
        self.note(self.scope.variable(name))
    }

    fn call(&self, name: &str, arguments: &[Value]) -> Option<Result<Value, String>> {
        self.note(self.scope.call(name, arguments))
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

    /// Judges a condition.
    pub fn judge(&self, program: &Program) -> Verdict {
        let observed = Observed { scope: self, has_failed: Cell::new(false) };
        match program.eval(&observed) {
            Ok(Value::Bool(holds)) => holds.into(),
            Ok(other) => Verdict::Unknown(format!("the goal is a {}, not true or false", other.type_name())),
            Err(error @ (EvalError::NoKey { .. } | EvalError::Failed(_))) if !observed.has_failed.get() => {
                Verdict::Fails(error.to_string())
            }
            Err(error) => Verdict::Unknown(error.to_string()),
        }
    }

    /// Says what the cluster has instead of what a false condition asks for, if one part of it decides that.
    pub fn explain(&self, condition: &Program) -> Option<String> {
        let (part, value) = condition.cause(self)?;
        Some(match value {
            Value::Null => format!("{part} is not there"),
            Value::Bool(false) if let Some(key) = part.strip_prefix("readable(") => {
                format!("there is no readable object at {}", key.trim_end_matches(')'))
            }
            Value::Text(_) => format!("{part} is {:?}", value.shown()),
            _ => format!("{part} is {}", value.shown()),
        })
    }

    /// Returns the error of a name that reads the store while no member runs.
    fn unavailable(&self, name: &str) -> Option<Result<Value, String>> {
        let reads_store = STORE_NAMES.iter().any(|other| other.trim_end_matches("()") == name);
        (reads_store && self.session.world().newest_member().is_none())
            .then(|| Err(session::NO_MEMBER.to_owned()))
    }

    /// Reports whether the store that expressions read has every acknowledged write.
    pub fn is_store_current(&self) -> bool {
        matches!(self.session.probe().source(), DataSource::Current(_))
    }
}

impl Scope for GoalScope<'_> {
    fn variable(&self, name: &str) -> Option<Result<Value, String>> {
        if let Some(error) = self.unavailable(name) {
            return Some(error);
        }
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
                let alarms = self.session.probe().alarms().into_iter().filter(|(_, id)| *id == m.id);
                Value::map([
                    ("alarms", Value::list(alarms.map(|(alarm, _)| alarm.into()))),
                    ("decimal_id", m.id.to_string().as_str().into()),
                    ("id", member_id(m.id)),
                    ("name", m.name.as_str().into()),
                    ("learner", Value::Bool(m.is_learner)),
                ])
            })),
            "alarms" => Value::list(self.session.probe().alarms().into_iter().map(|(alarm, _)| alarm.into())),
            "leader" => {
                let leader = self.session.probe().members().into_iter().find(|m| m.role == "leader");
                leader.map(|m| m.name).unwrap_or_default().as_str().into()
            }
            "raft" => raft::raft(self.session),
            "running_commands" => Value::list(self.session.running_commands().iter().map(|command| {
                let terminal = Value::Int(command.terminal.unwrap_or(0).into());
                Value::map([("terminal", terminal), ("line", command.line.as_str().into())])
            })),
            "apiservers" => Value::list(self.session.probe().apiservers().into_iter().map(|server| {
                Value::map([
                    ("name", server.name.as_str().into()),
                    ("ready", Value::Bool(server.is_ready)),
                    ("encryption", server.encryption.as_deref().map_or(Value::Null, Value::from)),
                ])
            })),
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
            "processes" => Value::list(self.session.probe().processes().iter().map(|process| {
                Value::map([
                    ("name", process.name().into()),
                    ("running", Value::Bool(process.alive() && !process.paused())),
                    ("starts", Value::Int(process.starts().into())),
                ])
            })),
            "running_pods" => {
                let pod = |(node, name): &(String, String)| {
                    Value::map([("node", node.as_str().into()), ("name", name.as_str().into())])
                };
                return Some(
                    self.session.probe().running_pods().map(|pods| Value::list(pods.iter().map(pod))),
                );
            }
            _ => self.context.variable(name)?,
        }))
    }

    fn call(&self, name: &str, arguments: &[Value]) -> Option<Result<Value, String>> {
        if let Some(error) = self.unavailable(name) {
            return Some(error);
        }
        let session = self.session;
        Some(match (name, arguments) {
            ("key", [Value::Text(k)]) => session.probe().key_at(k, None).map(|s| stored(s.as_ref())),
            ("key", [Value::Text(k), Value::Int(r)]) => {
                session.probe().key_at(k, Some(*r)).map(|s| stored(s.as_ref()))
            }
            ("keys", [Value::Text(prefix)]) => {
                Ok(Value::list(session.probe().key_names(prefix).iter().map(|k| k.as_str().into())))
            }
            ("unused_name", [Value::Text(part), Value::Text(base)]) => {
                let keys: Vec<_> =
                    session.probe().key_names("").into_iter().filter(|key| key.contains(&**part)).collect();
                let mut names = [base.to_string()].into_iter().chain((2..).map(|n| format!("{base}-{n}")));
                let unused = names.find(|name| !keys.iter().any(|key| key.ends_with(&format!("/{name}"))));
                Ok(unused.expect("there are more names than keys").as_str().into())
            }
            ("pending", [Value::Text(key)]) => Ok(raft::pending(session, key)),
            ("recovering", rest) => {
                let (name, cluster) = (server(rest)?, session.probe().cluster(server(rest)?));
                match name.filter(|name| cluster.apiservers.iter().all(|other| other.process.name != *name)) {
                    Some(name) => Err(format!("there is no API server named {name:?}")),
                    None => Ok(Value::Bool(cluster.availability.is_recovering())),
                }
            }
            ("history", [Value::Text(key)]) => {
                let probe = session.probe();
                let version = |revision| probe.key_at(key, Some(revision)).ok().flatten();
                // The version that was current at the compacted revision can be read only from there on.
                let compacted = probe.revisions().1;
                let mut all: Vec<_> =
                    probe.history(key).into_iter().filter_map(|at| version(at.max(compacted))).collect();
                all.dedup();
                Ok(Value::list(all.iter().map(|version| stored(Some(version)))))
            }
            ("providers", [Value::Text(resource), rest @ ..]) => {
                let provider = |prefix: &String| {
                    let (provider, key_name) = trace::provider_and_key(prefix).unwrap_or_default();
                    Value::map([("provider", provider.into()), ("key_name", key_name.into())])
                };
                let prefixes = session.probe().prefixes(resource, server(rest)?);
                prefixes.map(|all| Value::list(all.iter().map(provider)))
            }
            ("resource", [Value::Text(name)]) => session.probe().resource(name).map(|r| r.as_str().into()),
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
            ("cached", [Value::Text(resource), Value::Text(namespace), rest @ ..]) => {
                let names = session.probe().cached(resource, namespace, server(rest)?);
                names.map(|all| Value::list(all.iter().map(|name| name.as_str().into())))
            }
            ("metric", [Value::Text(process), Value::Text(name)]) => {
                session.probe().metric(process, name).map(Value::Double)
            }
            ("format_size", [Value::Int(bytes)]) => match u64::try_from(*bytes) {
                Ok(bytes) => Ok(protocol::format_size(bytes).as_str().into()),
                Err(_) => Err(format!("format_size: {bytes} is negative")),
            },
            ("object", [Value::Text(resource), Value::Text(namespace), Value::Text(name), rest @ ..]) => {
                let object = session.probe().object(resource, namespace, name, server(rest)?);
                object.map(|o| o.as_ref().map_or(Value::Null, Value::from))
            }
            ("objects", [Value::Text(resource), Value::Text(namespace)]) => {
                session.probe().objects(resource, namespace).map(|l| Value::list(l.iter().map(Value::from)))
            }
            _ => return None,
        })
    }
}

/// Reads the optional last argument that names an API server. Returns `None` for any other arguments.
fn server(arguments: &[Value]) -> Option<Option<&str>> {
    match arguments {
        [] => Some(None),
        [Value::Text(server)] => Some(Some(server)),
        _ => None,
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
