//! Executes a template. Values track whether they are held in an `interface{}`, which affects nil handling
//! and error messages.

use super::parse::{Node, NodeKind, Trees};
use super::{ExecError, funcs};
use apimachinery::json::Json;
use apimachinery::patch::go_value;
use gocompat::strconv::quote;
use std::borrow::Cow;

/// No template is called from within this many templates and blocks.
const DEPTH: u32 = 300;
/// The most nodes that one execution visits.
const STEPS: u32 = 2_000_000;

#[derive(Clone, Debug)]
pub(super) enum Value<'a> {
    /// A missing key or untyped nil.
    Invalid,
    /// A value of a concrete type.
    Plain(Cow<'a, Json>),
    /// A map or list element, wrapped in a possibly nil `interface{}`.
    Boxed(Cow<'a, Json>),
}

impl<'a> Value<'a> {
    /// Wraps a computed value.
    pub(super) fn of(v: impl Into<Json>) -> Value<'a> {
        Value::Plain(Cow::Owned(v.into()))
    }

    /// Returns the content, or `None` if it is nil or missing.
    pub(super) fn inner(&self) -> Option<&Json> {
        match self {
            Value::Invalid => None,
            Value::Plain(j) | Value::Boxed(j) => Some(&**j).filter(|j| !j.is_null()),
        }
    }

    /// Unwraps an `interface{}`.
    pub(super) fn plain(self) -> Value<'a> {
        match self {
            Value::Boxed(j) if j.is_null() => Value::Invalid,
            Value::Boxed(j) => Value::Plain(j),
            v => v,
        }
    }

    /// Returns the Go type name.
    pub(super) fn type_name(&self) -> &'static str {
        match self {
            Value::Invalid => "<nil>",
            // Integers from objects are int64; template literals are int.
            Value::Plain(Cow::Owned(Json::Int(_))) => "int",
            Value::Plain(j) => type_name(j),
            Value::Boxed(_) => "interface {}",
        }
    }

    /// Looks up a list or map element, borrowing it if possible.
    pub(super) fn element(&self, find: impl for<'j> Fn(&'j Json) -> Option<&'j Json>) -> Option<Value<'a>> {
        match self {
            Value::Invalid => None,
            Value::Plain(Cow::Borrowed(j)) | Value::Boxed(Cow::Borrowed(j)) => {
                find(j).map(|e| Value::Boxed(Cow::Borrowed(e)))
            }
            Value::Plain(j) | Value::Boxed(j) => find(j).map(|e| Value::Boxed(Cow::Owned(e.clone()))),
        }
    }

    pub(super) fn truth(&self) -> bool {
        match self.inner() {
            None => false,
            Some(Json::Null) => false,
            Some(Json::Bool(b)) => *b,
            Some(Json::Int(i)) => *i != 0,
            Some(Json::Float(f)) => *f != 0.0,
            Some(Json::Str(s)) => !s.is_empty(),
            Some(Json::Arr(a)) => !a.is_empty(),
            Some(Json::Obj(m)) => !m.is_empty(),
        }
    }
}

pub(super) fn type_name(j: &Json) -> &'static str {
    match j {
        Json::Null => "<nil>",
        Json::Bool(_) => "bool",
        Json::Int(_) => "int64",
        Json::Float(_) => "float64",
        Json::Str(_) => "string",
        Json::Arr(_) => "[]interface {}",
        Json::Obj(_) => "map[string]interface {}",
    }
}

enum Stop {
    Break,
    Continue,
    Error(String),
}

type ExecResult<T> = Result<T, Stop>;

struct Run<'a> {
    trees: &'a Trees,
    /// Name of the executing template.
    name: &'a str,
    strict: bool,
    out: String,
    vars: Vec<(&'a str, Value<'a>)>,
    /// The current node, for error messages.
    at: Option<&'a Node>,
    text: &'a str,
    depth: u32,
    steps: u32,
}

/// Applies the template `output` of `trees` to `data`.
pub(super) fn run(trees: &Trees, text: &str, data: &Json, strict: bool) -> Result<String, ExecError> {
    let root = Value::Plain(Cow::Borrowed(data));
    let mut r = Run {
        trees,
        name: "output",
        strict,
        out: String::new(),
        vars: vec![("$", root.clone())],
        at: None,
        text,
        depth: 0,
        steps: 0,
    };
    let walked = match trees.get("output") {
        Some(nodes) => r.list(&root, nodes),
        None => Ok(()),
    };
    match walked {
        Err(Stop::Error(error)) => Err(ExecError { printed: r.out, error }),
        _ => Ok(r.out),
    }
}

impl<'a> Run<'a> {
    fn fail<T>(&self, why: impl AsRef<str>) -> ExecResult<T> {
        let (pos, shown) = self.at.map_or((0, String::new()), |n| (n.pos, n.shown()));
        let before = self.text.get(..pos).unwrap_or_default();
        let (line, column) =
            (before.matches('\n').count() + 1, pos - before.rfind('\n').map_or(0, |n| n + 1));
        Err(Stop::Error(format!(
            "template: output:{line}:{column}: executing {} at <{shown}>: {}",
            quote(self.name),
            why.as_ref()
        )))
    }

    fn list(&mut self, dot: &Value<'a>, nodes: &'a [Node]) -> ExecResult<()> {
        self.depth += 1;
        let walked = nodes.iter().try_for_each(|n| self.walk(dot, n));
        self.depth -= 1;
        walked
    }

    fn walk(&mut self, dot: &Value<'a>, node: &'a Node) -> ExecResult<()> {
        self.steps += 1;
        if self.steps > STEPS || self.out.len() > 64 << 20 {
            return Err(Stop::Error("not modelled here: templates that run for so long".into()));
        }
        self.at = Some(node);
        match &node.what {
            NodeKind::Text(t) => self.out += t,
            NodeKind::Action(pipe) => {
                let value = self.pipeline(dot, pipe)?;
                if !matches!(&pipe.what, NodeKind::Pipe(vars, ..) if !vars.is_empty()) {
                    self.out += &printed(&value);
                }
            }
            NodeKind::Break => return Err(Stop::Break),
            NodeKind::Continue => return Err(Stop::Continue),
            NodeKind::Control("range", pipe, body, other) => {
                return self.range(dot, pipe, body, other.as_deref());
            }
            NodeKind::Control(name, pipe, body, other) => {
                let mark = self.vars.len();
                let value = self.pipeline(dot, pipe)?;
                if value.truth() {
                    self.list(if *name == "with" { &value } else { dot }, body)?;
                } else if let Some(o) = other {
                    self.list(dot, o)?;
                }
                self.vars.truncate(mark);
            }
            NodeKind::Template(name, pipe) => return self.template(dot, name, pipe.as_deref()),
            _ => {}
        }
        Ok(())
    }

    fn template(&mut self, dot: &Value<'a>, name: &'a str, pipe: Option<&'a Node>) -> ExecResult<()> {
        let Some(nodes) = self.trees.get(name) else {
            return self.fail(format!("template {} not defined", quote(name)));
        };
        if self.depth >= DEPTH {
            return self.fail("exceeded maximum template depth (100000)");
        }
        let dot = match pipe {
            Some(p) => self.pipeline(dot, p)?,
            None => Value::Invalid,
        };
        let vars = core::mem::replace(&mut self.vars, vec![("$", dot.clone())]);
        let outer = core::mem::replace(&mut self.name, name);
        self.list(&dot, nodes)?;
        (self.vars, self.name) = (vars, outer);
        Ok(())
    }

    fn range(
        &mut self,
        dot: &Value<'a>,
        pipe: &'a Node,
        body: &'a [Node],
        other: Option<&'a [Node]>,
    ) -> ExecResult<()> {
        let before = self.vars.len();
        let value = self.pipeline(dot, pipe)?;
        let NodeKind::Pipe(names, assign, _) = &pipe.what else { return Ok(()) };
        let count = match value.inner() {
            None => 0,
            Some(Json::Arr(a)) => a.len(),
            Some(Json::Obj(m)) => m.len(),
            Some(Json::Int(i)) if names.len() > 1 => {
                return self.fail(format!("can't use {i} to iterate over more than one variable"));
            }
            Some(Json::Int(i)) => usize::try_from(*i).unwrap_or(0),
            Some(v) => return self.fail(format!("range can't iterate over {}", go_value(v))),
        };
        let keys: Vec<String> = match value.inner() {
            Some(Json::Obj(m)) => m.keys().cloned().collect(),
            _ => Vec::new(),
        };
        let mark = self.vars.len();
        for i in 0..count {
            let (key, element) = match (value.inner(), keys.get(i)) {
                (_, Some(k)) => (Value::of(k.as_str()), value.element(|j| j.get(k))),
                (Some(Json::Int(_)), _) => (Value::Invalid, Some(Value::of(i as i64))),
                _ => (Value::of(i as i64), value.element(|j| j.idx(i))),
            };
            let element = element.unwrap_or(Value::Invalid);
            let values = if names.len() > 1 { vec![key, element.clone()] } else { vec![element.clone()] };
            for (n, (name, value)) in names.iter().zip(values).enumerate() {
                if *assign {
                    self.set(name, value);
                } else {
                    self.vars[mark - names.len() + n].1 = value;
                }
            }
            let walked = self.list(&element, body);
            self.vars.truncate(mark);
            match walked {
                Err(Stop::Break) => break,
                Ok(()) | Err(Stop::Continue) => {}
                e => return e,
            }
        }
        self.vars.truncate(before);
        if count == 0
            && let Some(o) = other
        {
            self.list(dot, o)?;
        }
        Ok(())
    }

    fn set(&mut self, name: &str, value: Value<'a>) {
        if let Some(v) = self.vars.iter_mut().rev().find(|v| v.0 == name) {
            v.1 = value;
        }
    }

    fn pipeline(&mut self, dot: &Value<'a>, pipe: &'a Node) -> ExecResult<Value<'a>> {
        self.at = Some(pipe);
        let NodeKind::Pipe(names, assign, commands) = &pipe.what else { return Ok(Value::Invalid) };
        let mut last: Option<Value> = None;
        for c in commands {
            let NodeKind::Command(args) = &c.what else { continue };
            last = Some(self.command(dot, c, args, last)?.plain());
        }
        let value = last.unwrap_or(Value::Invalid);
        for n in names {
            if *assign {
                self.set(n, value.clone());
            } else {
                self.vars.push((n, value.clone()));
            }
        }
        Ok(value)
    }

    /// Evaluates a command. `last` is the result of the previous command in the pipeline.
    fn command(
        &mut self,
        dot: &Value<'a>,
        command: &'a Node,
        args: &'a [Node],
        last: Option<Value<'a>>,
    ) -> ExecResult<Value<'a>> {
        let first = &args[0];
        let given = args.len() > 1 || last.is_some();
        match &first.what {
            NodeKind::Identifier(name) => return self.function(dot, first, command, name, &args[1..], last),
            NodeKind::Field(_) | NodeKind::Chain(..) => return self.operand(dot, first, given),
            NodeKind::Variable(names) if names.len() > 1 => return self.operand(dot, first, given),
            NodeKind::Pipe(..) | NodeKind::Variable(_) => {}
            _ => self.at = Some(first),
        }
        if given {
            return self.fail(format!("can't give argument to non-function {}", first.shown()));
        }
        match &first.what {
            NodeKind::Nil => self.fail("nil is not a command"),
            _ => self.operand(dot, first, false),
        }
    }

    /// Evaluates an operand. `given` means that it is in function position and has arguments.
    fn operand(&mut self, dot: &Value<'a>, node: &'a Node, given: bool) -> ExecResult<Value<'a>> {
        self.at = Some(node);
        let (mut value, fields) = match &node.what {
            NodeKind::Dot => return Ok(dot.clone()),
            NodeKind::Nil => return Ok(Value::Invalid),
            NodeKind::Bool(b) => return Ok(Value::of(*b)),
            NodeKind::Int(i, _) => return Ok(Value::of(*i)),
            NodeKind::Float(f, _) => return Ok(Value::of(*f)),
            NodeKind::Str(s, _) => return Ok(Value::of(s.as_str())),
            NodeKind::Pipe(..) => return self.pipeline(dot, node),
            NodeKind::Identifier(name) => return self.function(dot, node, node, name, &[], None),
            NodeKind::Field(f) => (dot.clone(), f.as_slice()),
            NodeKind::Variable(v) => {
                let found = self.vars.iter().rev().find(|x| x.0 == v[0]).map(|x| x.1.clone());
                (found.unwrap_or(Value::Invalid), &v[1..])
            }
            NodeKind::Chain(inner, f) => {
                if matches!(inner.what, NodeKind::Nil) {
                    return self.fail(format!("indirection through explicit nil in {}", node.shown()));
                }
                (self.operand(dot, inner, false)?, f.as_slice())
            }
            _ => return Ok(Value::Invalid),
        };
        for (i, f) in fields.iter().enumerate() {
            value = self.field(&value, f, given && i + 1 == fields.len())?;
        }
        Ok(value)
    }

    fn field(&self, of: &Value<'a>, name: &str, given: bool) -> ExecResult<Value<'a>> {
        if matches!(of, Value::Invalid) {
            if self.strict {
                return self.fail(format!("nil data; no entry for key {}", quote(name)));
            }
            return Ok(Value::Invalid);
        }
        match of.inner() {
            None => self.fail(format!("nil pointer evaluating {}.{name}", of.type_name())),
            Some(Json::Obj(_)) if given => self.fail(format!("{name} is not a method but has arguments")),
            Some(Json::Obj(_)) => match of.element(|j| j.get(name)) {
                Some(v) => Ok(v),
                None if self.strict => self.fail(format!("map has no entry for key {}", quote(name))),
                None => Ok(Value::Invalid),
            },
            Some(_) => self.fail(format!("can't evaluate field {name} in type {}", of.type_name())),
        }
    }

    fn function(
        &mut self,
        dot: &Value<'a>,
        node: &'a Node,
        command: &'a Node,
        name: &str,
        args: &'a [Node],
        last: Option<Value<'a>>,
    ) -> ExecResult<Value<'a>> {
        self.at = Some(node);
        let (least, most) = funcs::arity(name);
        let count = args.len() + usize::from(last.is_some());
        if count < least && most.is_none() {
            return self
                .fail(format!("wrong number of args for {name}: want at least {least} got {}", args.len()));
        }
        if let Some(n) = most.filter(|n| *n != count) {
            return self.fail(format!("wrong number of args for {name}: want {n} got {count}"));
        }
        if name == "and" || name == "or" {
            let mut value = Value::Invalid;
            for a in args {
                value = self.operand(dot, a, false)?;
                if value.truth() == (name == "or") {
                    return Ok(value);
                }
            }
            return Ok(last.unwrap_or(value));
        }
        let mut values = Vec::new();
        for (i, a) in args.iter().enumerate() {
            let value = self.operand(dot, a, false)?;
            values.push(self.fits(name, i, value, Some(a))?);
        }
        if let Some(l) = last {
            values.push(self.fits(name, args.len(), l, None)?);
        }
        let called = match values.first().cloned().map(Value::plain) {
            // JSON values are never callable.
            Some(Value::Invalid) if name == "call" => Err("call of nil".into()),
            Some(f) if name == "call" => {
                let shown = args.first().map_or_else(|| printed(&f), Node::shown);
                Err(format!("non-function {shown} of type {}", f.type_name()))
            }
            _ => funcs::call(name, values),
        };
        called.or_else(|e| {
            self.at = Some(command);
            self.fail(format!("error calling {name}: {e}"))
        })
    }

    /// Type-checks the arguments that must be strings.
    fn fits(&self, name: &str, at: usize, value: Value<'a>, node: Option<&Node>) -> ExecResult<Value<'a>> {
        if !(name == "printf" && at == 0 || name == "base64decode") {
            return Ok(value);
        }
        if let Some(n) = node
            && matches!(n.what, NodeKind::Int(..) | NodeKind::Float(..) | NodeKind::Bool(_))
        {
            return self.fail(format!("expected string; found {}", n.shown()));
        }
        match (&value, value.inner()) {
            (_, Some(Json::Str(_))) => Ok(value),
            (_, None) if matches!(node, Some(n) if matches!(n.what, NodeKind::Nil)) => {
                self.fail("cannot assign nil to string")
            }
            (Value::Invalid, _) => self.fail("invalid value; expected string"),
            (_, Some(j)) => self.fail(format!("wrong type for value; expected string; got {}", type_name(j))),
            (_, None) => self.fail("wrong type for value; expected string; got interface {}"),
        }
    }
}

/// Formats the result of an action.
pub(super) fn printed(v: &Value) -> String {
    match v {
        Value::Invalid => "<no value>".into(),
        Value::Plain(j) | Value::Boxed(j) => go_value(j),
    }
}
