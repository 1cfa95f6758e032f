//! Values of expressions.

use apimachinery::json::Json;
use bytes::Bytes;
use collect::CollectTree;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Maximum length of a formatted value, in bytes.
const MAX_DISPLAY_LEN: usize = 2000;

/// A CEL value. Lists and maps are reference-counted, so clones are cheap.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Value {
    /// `null`, or an unset protobuf message.
    #[default]
    Null,
    /// `true` or `false`.
    Bool(bool),
    /// A 64-bit integer; CEL's `uint` too.
    Int(i64),
    /// A float64.
    Double(f64),
    /// A string, UTF-8.
    Text(Rc<str>),
    /// A byte string.
    Bytes(Bytes),
    /// Elements of any types.
    List(Rc<Vec<Value>>),
    /// Fields by name, or a map with string keys.
    Map(Rc<BTreeMap<Rc<str>, Value>>),
}

impl Value {
    /// Creates a map.
    pub fn map<const N: usize>(fields: [(&str, Value); N]) -> Value {
        Value::Map(Rc::new(fields.into_iter().map(|(k, v)| (k.into(), v)).collect_tree()))
    }

    /// Creates a list.
    pub fn list(items: impl IntoIterator<Item = Value>) -> Value {
        Value::List(Rc::new(items.into_iter().collect()))
    }

    /// Returns the type's name in CEL.
    pub fn type_name(&self) -> &'static str {
        match self {
            Value::Null => "null",
            Value::Bool(_) => "bool",
            Value::Int(_) => "int",
            Value::Double(_) => "double",
            Value::Text(_) => "string",
            Value::Bytes(_) => "bytes",
            Value::List(_) => "list",
            Value::Map(_) => "map",
        }
    }

    /// Formats the value for display, truncating long output.
    pub fn shown(&self) -> String {
        let mut out = String::new();
        self.show(&mut out);
        if out.len() > MAX_DISPLAY_LEN {
            let end = (0..=MAX_DISPLAY_LEN).rev().find(|i| out.is_char_boundary(*i)).unwrap_or(0);
            out.truncate(end);
            out.push('…');
        }
        out
    }

    fn show(&self, out: &mut String) {
        // Shared lists can expand exponentially, so stop early.
        if out.len() > MAX_DISPLAY_LEN {
            return;
        }
        match self {
            Value::Null => out.push_str("null"),
            Value::Bool(b) => out.push_str(&b.to_string()),
            Value::Int(i) => out.push_str(&i.to_string()),
            Value::Double(d) => out.push_str(&d.to_string()),
            Value::Text(t) => out.push_str(t),
            Value::Bytes(b) => out.push_str(&String::from_utf8_lossy(&b[..b.len().min(MAX_DISPLAY_LEN + 4)])),
            Value::List(l) => l.iter().enumerate().for_each(|(i, v)| {
                out.push_str(if i > 0 { ", " } else { "" });
                v.show(out);
            }),
            Value::Map(m) => m.iter().enumerate().for_each(|(i, (k, v))| {
                out.push_str(if i > 0 { ", " } else { "" });
                out.push_str(k);
                out.push_str(": ");
                v.show(out);
            }),
        }
    }

    /// Returns the length of a string or byte string, or 0 for other types.
    pub fn length(&self) -> usize {
        match self {
            Value::Text(t) => t.len(),
            Value::Bytes(b) => b.len(),
            _ => 0,
        }
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Value {
        Value::Text(text.into())
    }
}

impl From<&Json> for Value {
    fn from(json: &Json) -> Value {
        match json {
            Json::Null => Value::Null,
            Json::Bool(b) => Value::Bool(*b),
            Json::Int(i) => Value::Int(*i),
            Json::Float(f) => Value::Double(*f),
            Json::Str(s) => Value::from(s.as_str()),
            Json::Arr(a) => Value::list(a.iter().map(Value::from)),
            Json::Obj(o) => {
                Value::Map(Rc::new(o.iter().map(|(k, v)| (k.as_str().into(), v.into())).collect_tree()))
            }
        }
    }
}
