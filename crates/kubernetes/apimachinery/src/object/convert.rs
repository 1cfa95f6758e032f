//! Conversions from Rust values and JSON to field values.

use super::{Struct, Value};
use crate::json::Json;
use crate::quantity::Quantity;
use crate::time::Time;
use collect::CollectTree;
use std::collections::BTreeMap;

macro_rules! from {
    ($($t:ty => |$v:ident| $e:expr),* $(,)?) => {$(impl From<$t> for Value { fn from($v: $t) -> Value { $e } })*};
}
from! {
    bool => |v| Value::Bool(v),
    i64 => |v| Value::Int(v),
    i32 => |v| Value::Int(i64::from(v)),
    u32 => |v| Value::Int(i64::from(v)),
    f64 => |v| Value::Double(v),
    &str => |v| Value::Str(v.to_string()),
    &String => |v| Value::Str(v.clone()),
    String => |v| Value::Str(v),
    Vec<u8> => |v| Value::Bytes(v),
    Time => |v| Value::Time(v),
    Quantity => |v| Value::Quantity(v),
    Vec<Value> => |v| Value::List(v),
    BTreeMap<String, Value> => |v| Value::Map(v),
    Struct => |v| Value::Struct(v),
    Vec<Struct> => |v| Value::List(v.into_iter().map(Value::from).collect()),
    Vec<String> => |v| Value::List(v.into_iter().map(Value::Str).collect()),
    BTreeMap<String, String> => |v| Value::Map(v.into_iter().map(|(k, v)| (k, Value::Str(v))).collect_tree()),
    &Json => |v| json(v),
    Json => |v| json(&v),
}

/// Wraps JSON in an untyped value, which [`Struct::set`] decodes.
fn json(v: &Json) -> Value {
    match v {
        Json::Null => Value::Null,
        Json::Bool(b) => Value::Bool(*b),
        Json::Int(i) => Value::Int(*i),
        Json::Float(f) => Value::Double(*f),
        Json::Str(s) => Value::Str(s.clone()),
        v => Value::Raw(v.to_vec()),
    }
}
