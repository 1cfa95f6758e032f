//! Template functions: Go's built-ins, plus kubectl's `exists` and `base64decode`.

use super::exec::{Value, printed};
use super::format::{sprint, sprintf, sprintln};
use super::raw;
use apimachinery::json::Json;
use base64::Engine;
use std::borrow::Cow;
use std::cmp::Ordering;

pub(super) const FUNCTIONS: [&str; 21] = [
    "and",
    "base64decode",
    "call",
    "eq",
    "exists",
    "ge",
    "gt",
    "html",
    "index",
    "js",
    "le",
    "len",
    "lt",
    "ne",
    "not",
    "or",
    "print",
    "printf",
    "println",
    "slice",
    "urlquery",
];

/// Returns the minimum argument count, and the exact count if it is fixed.
pub(super) fn arity(name: &str) -> (usize, Option<usize>) {
    match name {
        "not" | "len" | "base64decode" => (1, Some(1)),
        "ne" | "lt" | "le" | "gt" | "ge" => (2, Some(2)),
        "and" | "or" | "call" | "index" | "slice" | "printf" | "eq" | "exists" => (1, None),
        _ => (0, None),
    }
}

type CallResult<'a> = Result<Value<'a>, String>;

/// Calls a function. The caller has checked the argument count.
pub(super) fn call<'a>(name: &str, mut args: Vec<Value<'a>>) -> CallResult<'a> {
    match name {
        "print" => Ok(Value::of(sprint(&args))),
        "println" => Ok(Value::of(sprintln(&args))),
        "printf" => {
            let format = args.remove(0);
            Ok(Value::of(sprintf(format.inner().and_then(Json::as_str).unwrap_or_default(), &args)))
        }
        "html" => Ok(Value::of(html(&text(&args)))),
        "js" => Ok(Value::of(js(&text(&args)))),
        "urlquery" => Ok(Value::of(crate::resource::escape(&text(&args)).replace("%20", "+"))),
        "not" => Ok(Value::of(!args[0].truth())),
        "len" => match args[0].inner() {
            Some(Json::Str(s)) => Ok(Value::of(raw::bytes(s).len() as i64)),
            Some(Json::Arr(a)) => Ok(Value::of(a.len() as i64)),
            Some(Json::Obj(m)) => Ok(Value::of(m.len() as i64)),
            None if matches!(args[0], Value::Invalid) => {
                Err("reflect: call of reflect.Value.Type on zero Value".into())
            }
            None => Err("len of nil pointer".into()),
            Some(_) => Err(format!("len of type {}", args.remove(0).plain().type_name())),
        },
        "base64decode" => {
            let text = args[0].inner().and_then(Json::as_str).unwrap_or_default().replace(['\r', '\n'], "");
            match base64::engine::general_purpose::STANDARD.decode(&text) {
                Ok(d) => Ok(Value::of(raw::text(&d))),
                Err(e) => {
                    let at = match e {
                        base64::DecodeError::InvalidByte(at, _) => at,
                        _ => text.len() / 4 * 4,
                    };
                    Err(format!("base64 decode failed: illegal base64 data at input byte {at}"))
                }
            }
        }
        "exists" => Ok(Value::of(exists(args))),
        "index" => index(args),
        "slice" => slice(args),
        "eq" => {
            let first = args.remove(0).plain();
            if args.is_empty() {
                return Err("missing argument for comparison".into());
            }
            for a in args {
                if equal(&first, &a.plain())? {
                    return Ok(Value::of(true));
                }
            }
            Ok(Value::of(false))
        }
        _ => {
            let b = args.remove(1).plain();
            let a = args.remove(0).plain();
            Ok(Value::of(match name {
                "ne" => !equal(&a, &b)?,
                "lt" => less(&a, &b)?,
                "le" => less(&a, &b)? || equal(&a, &b)?,
                "gt" => !(less(&a, &b)? || equal(&a, &b)?),
                _ => !less(&a, &b)?,
            }))
        }
    }
}

/// Converts the arguments of an escaping function to a string.
fn text(args: &[Value]) -> String {
    match args {
        [one] => match one.inner() {
            Some(Json::Str(s)) => s.clone(),
            None => "<no value>".into(),
            Some(_) => printed(one),
        },
        many => sprint(many),
    }
}

fn html(text: &str) -> String {
    let mut out = String::new();
    for c in text.chars() {
        match c {
            '\0' => out.push('\u{fffd}'),
            '"' => out += "&#34;",
            '\'' => out += "&#39;",
            '&' => out += "&amp;",
            '<' => out += "&lt;",
            '>' => out += "&gt;",
            c => out.push(c),
        }
    }
    out
}

fn js(text: &str) -> String {
    let mut out = String::new();
    for c in text.chars() {
        match c {
            '\\' | '\'' | '"' => out.extend(['\\', c]),
            '<' | '>' | '&' | '=' => out += &format!("\\u{:04X}", u32::from(c)),
            c if c.is_control() => out += &format!("\\u{:04X}", u32::from(c)),
            c => out.push(c),
        }
    }
    out
}

fn equal(a: &Value, b: &Value) -> Result<bool, String> {
    let basic = |v: &Value| !matches!(v.inner(), None | Some(Json::Arr(_) | Json::Obj(_)));
    match (a.inner(), b.inner()) {
        (None, None) => Ok(true),
        (None, Some(_)) | (Some(_), None) => Ok(false),
        (Some(x), Some(y)) if basic(a) && core::mem::discriminant(x) == core::mem::discriminant(y) => {
            Ok(x == y)
        }
        (Some(_), Some(y)) if !basic(a) && !basic(b) => {
            if a.type_name() != b.type_name() {
                let (x, y) = (printed(a), printed(b));
                return Err(format!("non-comparable types {x}: {}, {}: {y}", a.type_name(), b.type_name()));
            }
            let text = sprintf("%s", &[Value::of(y.clone())]);
            Err(format!("non-comparable type {text}: {}", b.type_name()))
        }
        _ => Err(format!("incompatible types for comparison: {} and {}", a.type_name(), b.type_name())),
    }
}

fn less(a: &Value, b: &Value) -> Result<bool, String> {
    let order = match (a.inner(), b.inner()) {
        (None | Some(Json::Arr(_) | Json::Obj(_)), _) | (_, None | Some(Json::Arr(_) | Json::Obj(_))) => None,
        (Some(Json::Int(x)), Some(Json::Int(y))) => Some(x.cmp(y)),
        (Some(Json::Float(x)), Some(Json::Float(y))) => Some(x.partial_cmp(y).unwrap_or(Ordering::Greater)),
        (Some(Json::Str(x)), Some(Json::Str(y))) => Some(x.cmp(y)),
        (Some(Json::Bool(_)), Some(Json::Bool(_))) => None,
        _ => {
            let (x, y) = (a.type_name(), b.type_name());
            return Err(format!("incompatible types for comparison: {x} and {y}"));
        }
    };
    order.map(|o| o == Ordering::Less).ok_or_else(|| "invalid type for comparison".into())
}

/// Converts a value to an index in `0..=len`.
fn place(index: &Value, len: usize) -> Result<usize, String> {
    match index.inner() {
        Some(Json::Int(i)) => {
            usize::try_from(*i).ok().filter(|i| *i <= len).ok_or_else(|| format!("index out of range: {i}"))
        }
        None => Err("cannot index slice/array with nil".into()),
        Some(_) => Err(format!("cannot index slice/array with type {}", index.type_name())),
    }
}

fn index(mut args: Vec<Value>) -> CallResult {
    let mut item = args.remove(0).plain();
    if matches!(item, Value::Invalid) {
        return Err("index of untyped nil".into());
    }
    for i in args {
        let i = i.plain();
        item = match item.inner() {
            None => return Err("index of nil pointer".into()),
            Some(Json::Arr(a)) => {
                let at = place(&i, a.len())?;
                item.element(|j| j.idx(at)).ok_or("reflect: slice index out of range")?
            }
            Some(Json::Str(s)) => {
                let at = place(&i, s.len())?;
                let byte = s.as_bytes().get(at).ok_or("reflect: string index out of range")?;
                Value::of(i64::from(*byte))
            }
            Some(Json::Obj(_)) => match i.inner() {
                Some(Json::Str(k)) => {
                    item.element(|j| j.get(k)).unwrap_or(Value::Boxed(Cow::Owned(Json::Null)))
                }
                None => return Err("value is nil; should be of type string".into()),
                Some(_) => return Err(format!("value has type {}; should be string", i.type_name())),
            },
            Some(_) => return Err(format!("can't index item of type {}", item.plain().type_name())),
        };
    }
    Ok(item)
}

fn slice(mut args: Vec<Value>) -> CallResult {
    let item = args.remove(0).plain();
    if args.len() > 3 {
        return Err(format!("too many slice indexes: {}", args.len()));
    }
    let len = match item.inner() {
        None => return Err("slice of untyped nil".into()),
        Some(Json::Str(_)) if args.len() == 3 => return Err("cannot 3-index slice a string".into()),
        Some(Json::Str(s)) => s.len(),
        Some(Json::Arr(a)) => a.len(),
        Some(_) => return Err(format!("can't slice item of type {}", item.type_name())),
    };
    let mut at = [0, len, len];
    for (i, a) in args.iter().enumerate() {
        at[i] = place(&a.clone().plain(), len)?;
    }
    for (a, b) in [(at[0], at[1]), (at[1], at[2])] {
        if a > b {
            return Err(format!("invalid slice index: {a} > {b}"));
        }
    }
    Ok(match item.inner() {
        Some(Json::Str(s)) => Value::of(String::from_utf8_lossy(&s.as_bytes()[at[0]..at[1]]).into_owned()),
        Some(Json::Arr(a)) => Value::of(a[at[0]..at[1]].to_vec()),
        _ => Value::Invalid,
    })
}

/// Returns whether a path of keys and indexes exists.
fn exists(mut args: Vec<Value>) -> bool {
    let mut item = args.remove(0);
    for i in args {
        let next = match (item.inner(), i.inner()) {
            (Some(Json::Arr(_)), Some(Json::Int(n))) => {
                usize::try_from(*n).ok().and_then(|n| item.element(|j| j.idx(n)))
            }
            (Some(Json::Obj(_)), Some(Json::Str(k))) => item.element(|j| j.get(k)),
            _ => None,
        };
        let Some(next) = next else { return false };
        item = next;
    }
    item.inner().is_some()
}
