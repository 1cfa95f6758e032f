//! Gives a value the kind of the field that a path names.

use crate::json::Json;
use crate::object::Value;
use crate::quantity::{Format, Quantity};
use crate::schema::Kind;
use crate::time::Time;
use gocompat::time::parse_duration;
use std::collections::BTreeMap;

/// Converts a value to `kind`, parsing strings and decoding raw JSON as needed. Returns `None` if the types
/// are incompatible.
pub(super) fn coerce(kind: &Kind, v: Value) -> Option<Value> {
    Some(match (kind, v) {
        (_, Value::Null) => Value::Null,
        (Kind::Bool, v @ Value::Bool(_)) => v,
        (Kind::Int32, Value::Int(i)) => Value::Int(i64::from(i32::try_from(i).ok()?)),
        (Kind::Int64 | Kind::Duration, v @ Value::Int(_)) => v,
        (Kind::UInt32 | Kind::UInt64, Value::Int(i)) => Value::Int(i),
        (Kind::Float64, v @ Value::Double(_)) => v,
        (Kind::Float64, Value::Int(i)) => Value::Double(i as f64),
        (Kind::Str, v @ Value::Str(_)) => v,
        (Kind::Str, Value::Quantity(q)) => Value::Str(q.to_string()),
        (Kind::IntOrString, v @ (Value::Int(_) | Value::Str(_))) => v,
        (Kind::Bytes, v @ Value::Bytes(_)) => v,
        (Kind::Bytes, Value::Str(s)) => Value::Bytes(crate::codec::base64_decode(s.as_bytes()).ok()?),
        (Kind::Time | Kind::MicroTime, v @ Value::Time(_)) => v,
        (Kind::Time, Value::Str(s)) => Value::Time(Time::parse(&s).ok()?),
        (Kind::MicroTime, Value::Str(s)) => Value::Time(Time::parse_micro(&s).ok()?),
        (Kind::Duration, Value::Str(s)) => Value::Int(parse_duration(&s).ok()?),
        (Kind::Quantity, v @ Value::Quantity(_)) => v,
        (Kind::Quantity, Value::Str(s)) => Value::Quantity(Quantity::parse(s.trim()).ok()?),
        (Kind::Quantity, Value::Int(i)) => Value::Quantity(Quantity::from_int(i, Format::DecimalSI)),
        (Kind::RawExtension | Kind::FieldsV1 | Kind::Json, v) => match v {
            Value::Raw(_) => v,
            Value::Bool(b) => Value::Raw(Json::Bool(b).to_vec()),
            Value::Int(i) => Value::Raw(Json::Int(i).to_vec()),
            Value::Double(d) => Value::Raw(Json::Float(d).to_vec()),
            Value::Str(s) => Value::Raw(Json::Str(s).to_vec()),
            _ => return None,
        },
        (Kind::PropsOrBool(_), v @ Value::Bool(_)) => v,
        (
            Kind::Struct(t) | Kind::PropsOrArray(t) | Kind::PropsOrBool(t) | Kind::PropsOrStrings(t),
            Value::Struct(s),
        ) => {
            if s.type_id() != *t {
                return None;
            }
            Value::Struct(s)
        }
        (Kind::List(e) | Kind::WrappedList(e), Value::List(l)) => {
            Value::List(l.into_iter().map(|v| coerce(e, v)).collect::<Option<Vec<_>>>()?)
        }
        (Kind::PropsOrArray(t), Value::List(l)) => {
            Value::List(l.into_iter().map(|v| coerce(&Kind::Struct(*t), v)).collect::<Option<Vec<_>>>()?)
        }
        (Kind::PropsOrStrings(_), Value::List(l)) => {
            Value::List(l.into_iter().map(|v| coerce(&Kind::Str, v)).collect::<Option<Vec<_>>>()?)
        }
        (Kind::Map(e), Value::Map(m)) => {
            let mut coerced = BTreeMap::new();
            for (k, v) in m {
                coerced.insert(k, coerce(e, v)?);
            }
            Value::Map(coerced)
        }
        (kind, Value::Raw(text)) => crate::codec::json::decode_kind(kind, &Json::parse(&text).ok()?).ok()?,
        _ => return None,
    })
}
