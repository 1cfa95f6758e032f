//! Type errors of `runtime.DefaultUnstructuredConverter`, which converts the result of a strategic merge
//! patch.

use crate::json::Json;
use crate::schema::{Kind, Type, schema};

/// Returns upstream's message for the first field, in declaration order, whose value has the wrong type.
pub fn conversion_error(ty: &Type, json: &Json) -> Option<String> {
    let Json::Obj(map) = json else { return Some(format!("cannot restore struct from: {}", go_kind(json))) };
    ty.fields.iter().find_map(|f| value(&f.kind, f.go_type, f.elem_go_type(), map.get(f.name)?))
}

fn go_kind(json: &Json) -> &'static str {
    match json {
        Json::Null => "invalid",
        Json::Bool(_) => "bool",
        Json::Int(_) => "int64",
        Json::Float(_) => "float64",
        Json::Str(_) => "string",
        Json::Arr(_) => "slice",
        Json::Obj(_) => "map",
    }
}

fn value(kind: &Kind, go_type: &str, elem: &str, json: &Json) -> Option<String> {
    let convert = || Some(format!("cannot convert {} to {go_type}", go_kind(json)));
    let unrecognized = |kind: &str| Some(format!("unrecognized type: {kind}"));
    let number = |kind: &str| match json {
        Json::Int(_) => None,
        Json::Float(f) if f.fract() == 0.0 => None,
        Json::Float(_) => convert(),
        _ => unrecognized(kind),
    };
    match (kind, json) {
        (_, Json::Null) => None,
        (Kind::Struct(id), _) => conversion_error(schema().ty(*id), json),
        (Kind::List(e) | Kind::WrappedList(e), Json::Arr(a)) => a.iter().find_map(|v| value(e, elem, "", v)),
        (Kind::Map(e), Json::Obj(m)) => m.values().find_map(|v| value(e, elem, "", v)),
        (Kind::List(_) | Kind::WrappedList(_), _) => {
            Some(format!("cannot restore slice from {}", go_kind(json)))
        }
        (Kind::Map(_), _) => Some(format!("cannot restore map from {}", go_kind(json))),
        (Kind::Str, Json::Str(_)) | (Kind::Bool, Json::Bool(_)) => None,
        (Kind::Str, Json::Int(_)) => convert(),
        (Kind::Str, _) => unrecognized("string"),
        (Kind::Bool, _) => unrecognized("bool"),
        (Kind::Int32, _) => number("int32"),
        (Kind::Int64, _) => number("int64"),
        (Kind::Float64, Json::Int(_) | Json::Float(_)) => None,
        (Kind::Float64, _) => unrecognized("float64"),
        (Kind::Bytes, Json::Str(text)) => {
            super::base64_decode(text.as_bytes()).err().map(|e| format!("error decoding from json: {e}"))
        }
        (Kind::Bytes, Json::Arr(_)) => None,
        (Kind::Bytes, _) => Some(format!("cannot restore slice from {}", go_kind(json))),
        _ => None,
    }
}
