//! A deterministic, cost-limited CEL evaluator for CRD validation rules, admission policies and lesson goals.
//!
//! The `cel` crate provides only the parser. Its interpreter cannot be interrupted, iterates maps in hash
//! order and requires `Send` functions, whereas lesson files are untrusted and must grade identically
//! everywhere.

#![warn(missing_docs)]

mod library;
mod result_type;
mod value;

pub use value::Value;

use cel_parser::common::ast::{
    CallExpr, ComprehensionExpr, EntryExpr, Expr, IdedExpr, LiteralValue, operators as op,
};
use cel_parser::parser::PrattParser;
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Maximum source length in bytes.
const MAX_SOURCE_LEN: usize = 4096;
/// Maximum nesting, which protects the small WebAssembly stack.
const MAX_DEPTH: u16 = 32;
/// Cost limit per evaluation: one unit per node and per 64 bytes processed.
const COST_LIMIT: u64 = 2_000_000;
/// Cost of reading an object or a stored value.
const LOOKUP_COST: usize = 300;

/// The variables and functions available to an expression.
pub trait Scope {
    /// Resolves a variable, or returns `None` if it is undefined.
    fn variable(&self, name: &str) -> Option<Result<Value, String>>;
    /// Calls a function, or returns `None` if it is undefined.
    fn call(&self, name: &str, arguments: &[Value]) -> Option<Result<Value, String>>;
}

/// A failure to parse an expression.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ParseError {
    /// The source exceeds the length limit.
    #[error("an expression has at most {MAX_SOURCE_LEN} bytes")]
    TooLong,
    /// The expression exceeds the nesting limit.
    #[error("this expression is nested too deeply")]
    TooDeep,
    /// A syntax error, with the parser's message.
    #[error("{0}")]
    Syntax(String),
}

/// An evaluation error.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum EvalError {
    /// A function or the scope failed.
    #[error("{0}")]
    Failed(String),
    /// A map has no such key.
    #[error("{of} has no {key:?}")]
    NoKey {
        /// The source text of the map expression.
        of: String,
        /// The missing key.
        key: String,
    },
    /// No function or overload matches the call.
    #[error("{0}")]
    NoFunction(String),
    /// The cost limit was exceeded. Unlike other errors, `||` and `&&` do not absorb it.
    #[error("this takes too long to work out")]
    TooLong,
}

impl From<String> for EvalError {
    fn from(why: String) -> EvalError {
        EvalError::Failed(why)
    }
}

type Result<T, E = EvalError> = core::result::Result<T, E>;

/// A parsed expression.
#[derive(Clone, Debug)]
pub struct Program {
    source: String,
    expr: IdedExpr,
}

impl PartialEq for Program {
    fn eq(&self, other: &Program) -> bool {
        self.source == other.source
    }
}

impl Program {
    /// Parses an expression and checks its size and nesting.
    pub fn new(source: &str) -> Result<Program, ParseError> {
        if source.len() > MAX_SOURCE_LEN {
            return Err(ParseError::TooLong);
        }
        let parsed = PrattParser::default().max_recursion_depth(MAX_DEPTH).parse(source);
        let expr = parsed.map_err(|e| ParseError::Syntax(e.to_string().trim().to_owned()))?;
        if depth(&expr) > usize::from(MAX_DEPTH) * 8 {
            return Err(ParseError::TooDeep);
        }
        Ok(Program { source: source.to_owned(), expr })
    }

    /// Returns the source text.
    pub fn source(&self) -> &str {
        &self.source
    }

    /// Returns the free variables and called functions. Function names end in `()`.
    pub fn names(&self) -> BTreeSet<String> {
        let mut out = BTreeSet::new();
        names(&self.expr, &mut Vec::new(), &mut out);
        out
    }

    /// Evaluates the expression, failing if it exceeds the cost limit.
    pub fn eval(&self, scope: &dyn Scope) -> Result<Value> {
        Evaluator::new(scope).eval(&self.expr)
    }

    /// Returns the text and the value of the part that makes a condition false: the first operand of `&&` that is not
    /// true, or what that compares with a literal. Returns `None` if the part fails, or is too complex to name.
    pub fn cause(&self, scope: &dyn Scope) -> Option<(String, Value)> {
        let (evaluator, mut part) = (Evaluator::new(scope), &self.expr);
        while let Expr::Call(c) = &part.expr {
            part = match (c.func_name.as_str(), &c.args[..]) {
                (op::LOGICAL_AND, all) => all.iter().find(|e| evaluator.truth(e) != Ok(true))?,
                (op::EQUALS | op::NOT_EQUALS, [left, IdedExpr { expr: Expr::Literal(_), .. }]) => left,
                ("string", [converted]) => converted,
                _ => break,
            };
        }
        let text = Some(shown(part)).filter(|text| !text.contains('…'))?;
        Some((text, evaluator.eval(part).ok()?))
    }
}

fn children(e: &IdedExpr) -> Vec<&IdedExpr> {
    fn entries(list: &[cel_parser::common::ast::IdedEntryExpr]) -> Vec<&IdedExpr> {
        let mut out = Vec::new();
        for e in list {
            match &e.expr {
                EntryExpr::StructField(f) => out.push(&f.value),
                EntryExpr::MapEntry(m) => out.extend([&m.key, &m.value]),
            }
        }
        out
    }
    match &e.expr {
        Expr::Unspecified | Expr::Ident(_) | Expr::Literal(_) => Vec::new(),
        Expr::Call(c) => c.target.as_deref().into_iter().chain(&c.args).collect(),
        Expr::Comprehension(c) => {
            vec![&c.iter_range, &c.accu_init, &c.loop_cond, &c.loop_step, &c.result]
        }
        Expr::List(l) => l.elements.iter().collect(),
        Expr::Map(m) => entries(&m.entries),
        Expr::Select(s) => vec![&s.operand],
        Expr::Struct(s) => entries(&s.entries),
    }
}

/// Measures nesting iteratively, because a long `a && b && …` chain forms a deep tree.
fn depth(root: &IdedExpr) -> usize {
    let (mut deepest, mut open) = (0, vec![(root, 1)]);
    while let Some((e, level)) = open.pop() {
        deepest = deepest.max(level);
        open.extend(children(e).into_iter().map(|c| (c, level + 1)));
    }
    deepest
}

fn names(e: &IdedExpr, bound: &mut Vec<String>, out: &mut BTreeSet<String>) {
    match &e.expr {
        Expr::Ident(name) if !name.starts_with('@') && !bound.contains(name) => {
            out.insert(name.clone());
        }
        Expr::Call(c) if c.func_name.starts_with(|c: char| c.is_ascii_alphabetic()) => {
            out.insert(format!("{}()", c.func_name));
        }
        _ => {}
    }
    if let Expr::Comprehension(c) = &e.expr {
        names(&c.iter_range, bound, out);
        bound.push(c.iter_var.clone());
        [&c.accu_init, &c.loop_cond, &c.loop_step, &c.result].into_iter().for_each(|e| names(e, bound, out));
        bound.pop();
        return;
    }
    children(e).into_iter().for_each(|e| names(e, bound, out));
}

/// Formats a subexpression for error messages.
fn shown(e: &IdedExpr) -> String {
    let list = |l: &[IdedExpr]| l.iter().map(shown).collect::<Vec<_>>().join(", ");
    match &e.expr {
        Expr::Ident(name) => name.clone(),
        Expr::Literal(l) => match literal(l) {
            Value::Text(t) => format!("{t:?}"),
            other => other.shown(),
        },
        Expr::Select(s) => format!("{}.{}", shown(&s.operand), s.field),
        Expr::Call(c) if c.func_name == op::INDEX && c.args.len() == 2 => {
            format!("{}[{}]", shown(&c.args[0]), shown(&c.args[1]))
        }
        Expr::Call(c) if c.func_name.starts_with(|c: char| c.is_ascii_alphabetic()) => match &c.target {
            Some(t) => format!("{}.{}({})", shown(t), c.func_name, list(&c.args)),
            None => format!("{}({})", c.func_name, list(&c.args)),
        },
        _ => "…".to_owned(),
    }
}

fn literal(l: &LiteralValue) -> Value {
    match l {
        LiteralValue::Boolean(b) => Value::Bool(*b.inner()),
        LiteralValue::Bytes(b) => Value::Bytes(bytes::Bytes::copy_from_slice(b.inner())),
        LiteralValue::Double(d) => Value::Double(*d.inner()),
        LiteralValue::Int(i) => Value::Int(*i.inner()),
        LiteralValue::Null => Value::Null,
        LiteralValue::String(s) => Value::from(s.inner()),
        LiteralValue::UInt(u) => Value::Int(i64::try_from(*u.inner()).unwrap_or(i64::MAX)),
    }
}

struct Evaluator<'a> {
    scope: &'a dyn Scope,
    left: Cell<u64>,
    /// Macro bindings, innermost last. An accumulator may hold an error, because a later element can still
    /// decide `exists` or `all`.
    locals: RefCell<Vec<(String, Result<Value>)>>,
}

impl Evaluator<'_> {
    fn new(scope: &dyn Scope) -> Evaluator<'_> {
        Evaluator { scope, left: Cell::new(COST_LIMIT), locals: RefCell::default() }
    }

    fn work(&self, units: usize) -> Result<()> {
        let left = self.left.get().checked_sub(units as u64).ok_or(EvalError::TooLong)?;
        self.left.set(left);
        Ok(())
    }

    /// Compares by CEL equality. Each element is charged, because shared lists can be far larger than their
    /// memory footprint.
    fn same(&self, a: &Value, b: &Value) -> Result<bool> {
        self.work(1 + a.length() / 64)?;
        Ok(match (a, b) {
            (Value::Int(i), Value::Double(d)) | (Value::Double(d), Value::Int(i)) => *i as f64 == *d,
            (Value::List(a), Value::List(b)) => {
                let mut same = a.len() == b.len();
                for (a, b) in a.iter().zip(b.iter()) {
                    same = same && self.same(a, b)?;
                }
                same
            }
            (Value::Map(a), Value::Map(b)) => {
                let mut same = a.len() == b.len();
                for ((k, a), (l, b)) in a.iter().zip(b.iter()) {
                    same = same && k == l && self.same(a, b)?;
                }
                same
            }
            (Value::List(_) | Value::Map(_), _) | (_, Value::List(_) | Value::Map(_)) => false,
            (a, b) => a == b,
        })
    }

    fn eval(&self, e: &IdedExpr) -> Result<Value> {
        self.work(1)?;
        match &e.expr {
            Expr::Literal(l) => {
                let value = literal(l);
                self.work(value.length() / 64)?;
                Ok(value)
            }
            Expr::Ident(name) => self.variable(name),
            Expr::Select(s) => {
                let of = self.eval(&s.operand)?;
                let field = match &of {
                    Value::Map(m) => m.get(s.field.as_str()),
                    Value::Null => return Err(format!("{} is not there", shown(&s.operand)).into()),
                    other => {
                        let why =
                            format!("{} has no fields: it is a {}", shown(&s.operand), other.type_name());
                        return Err(why.into());
                    }
                };
                match field {
                    _ if s.test => Ok(Value::Bool(field.is_some())),
                    Some(v) => Ok(v.clone()),
                    None => Err(EvalError::NoKey { of: shown(&s.operand), key: s.field.clone() }),
                }
            }
            Expr::List(l) if l.optional_indices.is_empty() => {
                Ok(Value::list(l.elements.iter().map(|e| self.eval(e)).collect::<Result<Vec<_>>>()?))
            }
            Expr::Map(m) => {
                let mut out = BTreeMap::new();
                for entry in &m.entries {
                    let EntryExpr::MapEntry(entry) = &entry.expr else { continue };
                    let Value::Text(key) = self.eval(&entry.key)? else {
                        return Err("the keys of a map are strings here".to_owned().into());
                    };
                    out.insert(key, self.eval(&entry.value)?);
                }
                Ok(Value::Map(Rc::new(out)))
            }
            Expr::Comprehension(c) => self.comprehend(c),
            Expr::Call(c) => self.call(c),
            Expr::List(_) | Expr::Struct(_) | Expr::Unspecified => {
                Err("not modelled here: optional values and messages".to_owned().into())
            }
        }
    }

    fn variable(&self, name: &str) -> Result<Value> {
        if let Some(local) = self.locals.borrow().iter().rev().find(|l| l.0 == name) {
            return local.1.clone();
        }
        self.work(10)?;
        let value = self.scope.variable(name).ok_or_else(|| format!("there is nothing called {name}"))?;
        Ok(value?)
    }

    /// A macro: `exists`, `all`, `map`, `filter`, `exists_one`. Over a map it takes the keys.
    fn comprehend(&self, c: &ComprehensionExpr) -> Result<Value> {
        let items: Vec<Value> = match self.eval(&c.iter_range)? {
            Value::List(l) => l.to_vec(),
            Value::Map(m) => m.keys().map(|k| Value::Text(k.clone())).collect(),
            Value::Null => return Err(format!("{} is not there", shown(&c.iter_range)).into()),
            other => {
                return Err(format!("{} is a {}, no list", shown(&c.iter_range), other.type_name()).into());
            }
        };
        self.work(items.len())?;
        let initial = self.eval(&c.accu_init)?;
        let level = self.locals.borrow().len();
        self.locals.borrow_mut().push((c.accu_var.clone(), Ok(initial)));
        self.locals.borrow_mut().push((c.iter_var.clone(), Ok(Value::Null)));
        let result = (|| {
            for item in items {
                self.locals.borrow_mut()[level + 1].1 = Ok(item);
                if self.eval(&c.loop_cond)? == Value::Bool(false) {
                    break;
                }
                let next = self.eval(&c.loop_step);
                if next == Err(EvalError::TooLong) {
                    return next;
                }
                self.locals.borrow_mut()[level].1 = next;
            }
            self.eval(&c.result)
        })();
        self.locals.borrow_mut().truncate(level);
        result
    }

    fn truth(&self, e: &IdedExpr) -> Result<bool> {
        match self.eval(e)? {
            Value::Bool(b) => Ok(b),
            other => Err(format!("{} is a {}, not true or false", shown(e), other.type_name()).into()),
        }
    }

    /// Evaluates `||` (`decisive` is true) or `&&`. A decisive operand wins even if the other one fails.
    fn either(&self, c: &CallExpr, decisive: bool) -> Result<Value> {
        let mut missing = None;
        for side in &c.args {
            match self.truth(side) {
                Ok(b) if b == decisive => return Ok(Value::Bool(decisive)),
                Ok(_) => {}
                Err(EvalError::TooLong) => return Err(EvalError::TooLong),
                Err(e) => missing = missing.or(Some(e)),
            }
        }
        missing.map_or(Ok(Value::Bool(!decisive)), Err)
    }

    fn call(&self, c: &CallExpr) -> Result<Value> {
        let args = &c.args;
        match (c.func_name.as_str(), args.len()) {
            (op::LOGICAL_OR, _) => return self.either(c, true),
            (op::LOGICAL_AND, _) => return self.either(c, false),
            (op::CONDITIONAL, 3) => {
                return if self.truth(&args[0])? { self.eval(&args[1]) } else { self.eval(&args[2]) };
            }
            (op::LOGICAL_NOT, 1) => return Ok(Value::Bool(!self.truth(&args[0])?)),
            (op::NOT_STRICTLY_FALSE, 1) => {
                return match self.truth(&args[0]) {
                    Err(EvalError::TooLong) => Err(EvalError::TooLong),
                    other => Ok(Value::Bool(other.unwrap_or(true))),
                };
            }
            // Append to a macro's accumulator in place; nothing else reads it during the step.
            (op::ADD, 2) if matches!(&args[0].expr, Expr::Ident(name) if name.starts_with('@')) => {
                let Expr::Ident(name) = &args[0].expr else { unreachable!("matched above") };
                let more = self.eval(&args[1])?;
                let sum = {
                    let mut locals = self.locals.borrow_mut();
                    let local = locals.iter_mut().rev().find(|l| l.0 == *name);
                    local.map_or(Ok(Value::Null), |l| core::mem::replace(&mut l.1, Ok(Value::Null)))
                };
                return self.add(sum?, more);
            }
            _ => {}
        }
        let mut values = Vec::with_capacity(args.len() + 1);
        if let Some(target) = &c.target {
            values.push(self.eval(target)?);
        }
        for a in args {
            values.push(self.eval(a)?);
        }
        if c.target.is_none()
            && let Some(result) = self.scope.call(&c.func_name, &values)
        {
            let result = result?;
            self.work(match &result {
                Value::List(l) => {
                    l.iter().map(|v| if matches!(v, Value::Map(_)) { LOOKUP_COST } else { 5 }).sum()
                }
                Value::Map(m) => LOOKUP_COST + m.values().map(Value::length).sum::<usize>() / 64,
                _ => 5,
            })?;
            return Ok(result);
        }
        self.apply(&c.func_name, values).map_err(|e| match (e, &c.target) {
            (EvalError::Failed(why), Some(t)) if why.is_empty() => {
                EvalError::NoFunction(format!("{} has no {}()", shown(t), c.func_name))
            }
            (EvalError::Failed(why), None) if why.is_empty() => {
                let of: Vec<String> = args.iter().map(shown).collect();
                EvalError::NoFunction(format!(
                    "{} cannot be worked out for {}",
                    plain(&c.func_name),
                    of.join(" and ")
                ))
            }
            (e, _) => e,
        })
    }

    fn add(&self, a: Value, b: Value) -> Result<Value> {
        Ok(match (a, b) {
            (Value::List(mut a), Value::List(b)) => {
                // A shared list must be copied.
                let copied = if Rc::strong_count(&a) > 1 { a.len() } else { 0 };
                self.work(copied + b.len())?;
                Rc::make_mut(&mut a).extend(b.iter().cloned());
                Value::List(a)
            }
            (Value::Text(a), Value::Text(b)) => {
                self.work((a.len() + b.len()) / 64)?;
                Value::Text([&*a, &*b].concat().into())
            }
            (Value::Bytes(a), Value::Bytes(b)) => {
                self.work((a.len() + b.len()) / 64)?;
                Value::Bytes([a, b].concat().into())
            }
            (a, b) => return arithmetic(op::ADD, &a, &b),
        })
    }

    /// Applies a standard operator or function. An empty error message means that no overload matches.
    fn apply(&self, name: &str, mut v: Vec<Value>) -> Result<Value> {
        let none = || EvalError::Failed(String::new());
        self.work(v.iter().map(Value::length).sum::<usize>() / 64)?;
        if name == op::ADD && v.len() == 2 {
            let b = v.pop().unwrap_or_default();
            return self.add(v.pop().unwrap_or_default(), b);
        }
        Ok(match (name, &v[..]) {
            (op::EQUALS, [a, b]) => Value::Bool(self.same(a, b)?),
            (op::NOT_EQUALS, [a, b]) => Value::Bool(!self.same(a, b)?),
            (op::LESS, [a, b]) => Value::Bool(order(a, b)?.is_lt()),
            (op::LESS_EQUALS, [a, b]) => Value::Bool(order(a, b)?.is_le()),
            (op::GREATER, [a, b]) => Value::Bool(order(a, b)?.is_gt()),
            (op::GREATER_EQUALS, [a, b]) => Value::Bool(order(a, b)?.is_ge()),
            (op::IN, [a, Value::List(l)]) => {
                let mut found = false;
                for v in l.iter() {
                    found = found || self.same(a, v)?;
                }
                Value::Bool(found)
            }
            (op::IN, [Value::Text(a), Value::Map(m)]) => Value::Bool(m.contains_key(a)),
            (op::INDEX, [Value::List(l), Value::Int(i)]) => {
                let found = usize::try_from(*i).ok().and_then(|i| l.get(i));
                found.cloned().ok_or_else(|| format!("the list has no element {i}: it has {}", l.len()))?
            }
            (op::INDEX, [Value::Map(m), Value::Text(k)]) => {
                m.get(k).cloned().ok_or_else(|| format!("there is no {k:?}"))?
            }
            (op::NEGATE, [Value::Int(i)]) => Value::Int(i.checked_neg().ok_or_else(none)?),
            (op::NEGATE, [Value::Double(d)]) => Value::Double(-d),
            (op::SUBSTRACT | op::MULTIPLY | op::DIVIDE | op::MODULO, [a, b]) => arithmetic(name, a, b)?,
            ("size", [Value::Text(t)]) => Value::Int(t.chars().count() as i64),
            ("size", [Value::Bytes(b)]) => Value::Int(b.len() as i64),
            ("size", [Value::List(l)]) => Value::Int(l.len() as i64),
            ("size", [Value::Map(m)]) => Value::Int(m.len() as i64),
            ("contains", [Value::Text(a), Value::Text(b)]) => Value::Bool(a.contains(&**b)),
            ("startsWith", [Value::Text(a), Value::Text(b)]) => Value::Bool(a.starts_with(&**b)),
            ("endsWith", [Value::Text(a), Value::Text(b)]) => Value::Bool(a.ends_with(&**b)),
            ("matches", [Value::Text(a), Value::Text(b)]) => {
                self.work(1000)?;
                let built = regex::RegexBuilder::new(b).size_limit(1 << 18).build();
                Value::Bool(built.map_err(|e| e.to_string())?.is_match(a))
            }
            ("string", [Value::Text(t)]) => Value::Text(t.clone()),
            ("string", [Value::Bytes(b)]) => String::from_utf8_lossy(b).as_ref().into(),
            ("string", [a @ (Value::Int(_) | Value::Double(_) | Value::Bool(_))]) => {
                a.shown().as_str().into()
            }
            ("int", [Value::Int(i)]) => Value::Int(*i),
            ("int", [Value::Double(d)]) if d.abs() < 9e18 => Value::Int(*d as i64),
            ("int", [Value::Text(t)]) => {
                Value::Int(t.trim().parse().map_err(|_| format!("{t:?} is not a number"))?)
            }
            ("double", [Value::Int(i)]) => Value::Double(*i as f64),
            ("double", [Value::Double(d)]) => Value::Double(*d),
            ("bytes", [Value::Text(t)]) => Value::Bytes(bytes::Bytes::copy_from_slice(t.as_bytes())),
            _ => return library::apply(name, &v).unwrap_or_else(|| Err(none())),
        })
    }
}

/// Strips operand placeholders: `_-_` becomes `-`.
fn plain(name: &str) -> &str {
    name.trim_matches(['_', '@'])
}

fn order(a: &Value, b: &Value) -> Result<core::cmp::Ordering> {
    let number = |v: &Value| match v {
        Value::Int(i) => Some(*i as f64),
        Value::Double(d) => Some(*d),
        _ => None,
    };
    let found = match (a, b) {
        (Value::Int(a), Value::Int(b)) => Some(a.cmp(b)),
        (Value::Text(a), Value::Text(b)) => Some(a.cmp(b)),
        (Value::Bytes(a), Value::Bytes(b)) => Some(a.cmp(b)),
        (Value::Bool(a), Value::Bool(b)) => Some(a.cmp(b)),
        _ => number(a).zip(number(b)).and_then(|(a, b)| a.partial_cmp(&b)),
    };
    found.ok_or_else(|| format!("a {} and a {} have no order", a.type_name(), b.type_name()).into())
}

fn arithmetic(name: &str, a: &Value, b: &Value) -> Result<Value> {
    match (a, b) {
        (Value::Int(a), Value::Int(b)) => {
            let result = match name {
                op::ADD => a.checked_add(*b),
                op::SUBSTRACT => a.checked_sub(*b),
                op::MULTIPLY => a.checked_mul(*b),
                op::DIVIDE => a.checked_div(*b),
                _ => a.checked_rem(*b),
            };
            result.map(Value::Int).ok_or_else(|| format!("{a} {} {b} has no result", plain(name)).into())
        }
        (Value::Double(a), Value::Double(b)) if name != op::MODULO => Ok(Value::Double(match name {
            op::ADD => a + b,
            op::SUBSTRACT => a - b,
            op::MULTIPLY => a * b,
            _ => a / b,
        })),
        _ => Err(EvalError::Failed(String::new())),
    }
}

#[cfg(test)]
mod tests;
