//! Formats values like Go's `fmt`, for error messages.

use crate::json::{Json, Map};
use gocompat::strconv::format_float;

/// Formats like `%v`: `map[a:1 b:[x y]]`, `<nil>`.
pub fn go_value(j: &Json) -> String {
    let mut out = String::new();
    write(j, &mut out);
    out
}

pub(super) fn map_text(m: &Map) -> String {
    let mut out = String::new();
    write_map(m, &mut out, &write);
    out
}

/// `%v` of a `[]interface{}`.
pub(super) fn list_text(l: &[Json]) -> String {
    let mut out = String::new();
    write_list(l, &mut out, &write);
    out
}

fn write(j: &Json, out: &mut String) {
    match j {
        Json::Null => out.push_str("<nil>"),
        Json::Str(s) => out.push_str(s),
        Json::Arr(l) => write_list(l, out, &write),
        Json::Obj(m) => write_map(m, out, &write),
        Json::Float(f) => out.push_str(&format_float(*f)),
        other => out.push_str(&other.to_text()),
    }
}

fn write_map(m: &Map, out: &mut String, item: &dyn Fn(&Json, &mut String)) {
    out.push_str("map[");
    for (i, (k, v)) in m.iter().enumerate() {
        if i > 0 {
            out.push(' ');
        }
        out.push_str(k);
        out.push(':');
        item(v, out);
    }
    out.push(']');
}

fn write_list(l: &[Json], out: &mut String, item: &dyn Fn(&Json, &mut String)) {
    out.push('[');
    for (i, v) in l.iter().enumerate() {
        if i > 0 {
            out.push(' ');
        }
        item(v, out);
    }
    out.push(']');
}

/// Formats like `%s`, including its `%!s(…)` marker for non-strings.
pub(super) fn string_verb(j: &Json) -> String {
    fn write(j: &Json, out: &mut String) {
        match j {
            Json::Str(s) => out.push_str(s),
            Json::Null => out.push_str("%!s(<nil>)"),
            Json::Arr(l) => write_list(l, out, &write),
            Json::Obj(m) => write_map(m, out, &write),
            other => {
                out.push_str(&format!("%!s({}={})", type_text(other), go_value(other)));
            }
        }
    }
    let mut out = String::new();
    write(j, &mut out);
    out
}

/// `reflect.TypeOf` printed with `%s`.
pub(super) fn type_text(j: &Json) -> &'static str {
    if j.is_null() { "%!s(<nil>)" } else { go_type(j) }
}

/// Formats like `%T`.
pub fn go_type(j: &Json) -> &'static str {
    match j {
        Json::Null => "<nil>",
        Json::Bool(_) => "bool",
        Json::Int(_) => "int64",
        Json::Float(_) => "float64",
        Json::Str(_) => "string",
        Json::Arr(_) => super::GO_LIST,
        Json::Obj(_) => super::GO_MAP,
    }
}
