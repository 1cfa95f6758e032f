//! Renders objects as the JSON of upstream's internal types, which some validation messages include. That
//! form has Go field names and keeps zero values. The layout comes from `data/internal.tsv`.

use apimachinery::codec::json::{to_text, value_text};
use apimachinery::json::{append_string, indent_text};
use apimachinery::object::{Struct, Value};
use indexmap::IndexMap;
use std::sync::OnceLock;

static DATA: &str = include_str!("../data/internal.tsv");

enum Kind {
    Text,
    Bool,
    Int,
    Quantity,
    IntOrString,
    Time,
    Bytes,
    Pointer(Box<Kind>),
    List(Box<Kind>),
    Map(Box<Kind>),
    Struct(&'static str),
    /// Of meta/v1, with JSON names of its own.
    Meta,
    /// The fields of ObjectMeta in place.
    ObjectMeta,
}

struct Field {
    go_name: &'static str,
    name: &'static str,
    kind: Kind,
}

type Table = IndexMap<&'static str, Vec<Field>>;

fn table() -> &'static Table {
    static TABLE: OnceLock<Table> = OnceLock::new();
    TABLE.get_or_init(|| {
        let mut out = Table::new();
        let mut current = "";
        for line in DATA.lines() {
            let mut c = line.split('\t');
            match c.next() {
                Some("T") => {
                    current = c.next().unwrap_or("");
                    out.insert(current, Vec::new());
                }
                Some("F") => {
                    let (go_name, name) = (c.next().unwrap_or(""), c.next().unwrap_or(""));
                    let kind = kind(c.next().unwrap_or(""));
                    out.entry(current).or_default().push(Field { go_name, name, kind });
                }
                _ => {}
            }
        }
        out
    })
}

fn kind(s: &'static str) -> Kind {
    match s.split_once(':') {
        Some(("p", k)) => Kind::Pointer(Box::new(kind(k))),
        Some(("l", k)) => Kind::List(Box::new(kind(k))),
        Some(("m", k)) => Kind::Map(Box::new(kind(k))),
        Some(("S", k)) => Kind::Struct(k),
        Some(("M", _)) => Kind::Meta,
        _ => match s {
            "s" => Kind::Text,
            "b" => Kind::Bool,
            "i" => Kind::Int,
            "q" => Kind::Quantity,
            "x" => Kind::IntOrString,
            "t" => Kind::Time,
            "y" => Kind::Bytes,
            "O" => Kind::ObjectMeta,
            k => panic!("kind {k} of the table of internal types is not known"),
        },
    }
}

/// Renders a struct as its internal type, or as versioned JSON if the table lacks the type.
pub fn json(s: &Struct) -> String {
    let mut out = Vec::new();
    write_struct(&mut out, s.ty().name, Some(s));
    String::from_utf8_lossy(&out).into_owned()
}

/// A list of structs of one type; `None` is a nil slice.
pub(crate) fn json_list(list: Option<&[Value]>) -> String {
    let Some(l) = list else { return "null".into() };
    let items: Vec<String> = l.iter().filter_map(Value::as_struct).map(json).collect();
    format!("[{}]", items.join(","))
}

/// Renders like [`json`], indented by one space as `diff.Diff` expects.
pub fn pretty(s: &Struct) -> String {
    pretty_part(s, s.ty().name)
}

/// As [`pretty`], of a struct that the versioned type has inlined.
pub(crate) fn pretty_part(s: &Struct, name: &str) -> String {
    let mut out = Vec::new();
    write_struct(&mut out, name, Some(s));
    String::from_utf8_lossy(&indent_text(&out, " ")).into_owned()
}

fn write_struct(out: &mut Vec<u8>, name: &str, s: Option<&Struct>) {
    let Some(fields) = table().get(name) else {
        match s {
            Some(s) => out.extend(to_text(s)),
            None => out.extend_from_slice(b"{}"),
        }
        return;
    };
    out.push(b'{');
    let mut first = true;
    for f in fields {
        if let Kind::ObjectMeta = f.kind {
            let text = s.and_then(|s| s.struct_at(f.name)).map(to_text).unwrap_or_default();
            let inner = text.get(1..text.len().saturating_sub(1)).unwrap_or(&[]);
            if !inner.is_empty() {
                if !std::mem::take(&mut first) {
                    out.push(b',');
                }
                out.extend_from_slice(inner);
            }
            continue;
        }
        if !std::mem::take(&mut first) {
            out.push(b',');
        }
        append_string(f.go_name, out);
        out.push(b':');
        let v = if f.name.is_empty() { None } else { s.and_then(|s| s.get(f.name)) };
        write_value(out, &f.kind, v);
    }
    out.push(b'}');
}

fn write_value(out: &mut Vec<u8>, kind: &Kind, v: Option<&Value>) {
    match (kind, v) {
        (Kind::Pointer(_) | Kind::List(_) | Kind::Map(_) | Kind::Bytes | Kind::Time, None)
        | (_, Some(Value::Null)) => out.extend_from_slice(b"null"),
        (Kind::Pointer(k), v) => write_value(out, k, v),
        (Kind::List(k), Some(Value::List(l))) => {
            out.push(b'[');
            for (i, v) in l.iter().enumerate() {
                if i > 0 {
                    out.push(b',');
                }
                write_value(out, k, Some(v));
            }
            out.push(b']');
        }
        (Kind::Map(k), Some(Value::Map(m))) => {
            out.push(b'{');
            for (i, (key, v)) in m.iter().enumerate() {
                if i > 0 {
                    out.push(b',');
                }
                append_string(key, out);
                out.push(b':');
                write_value(out, k, Some(v));
            }
            out.push(b'}');
        }
        (Kind::Struct(name), v) => write_struct(out, name, v.and_then(Value::as_struct)),
        (Kind::Meta, Some(Value::Struct(s))) => out.extend(to_text(s)),
        (Kind::Meta | Kind::ObjectMeta, _) => out.extend_from_slice(b"{}"),
        (Kind::Text, None) => out.extend_from_slice(b"\"\""),
        (Kind::Bool, None) => out.extend_from_slice(b"false"),
        (Kind::Int | Kind::IntOrString, None) => out.push(b'0'),
        (Kind::Quantity, None) => out.extend_from_slice(b"\"0\""),
        (_, Some(v)) => out.extend(value_text(v).into_bytes()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use apimachinery::json;

    #[test]
    fn go_names_and_zero_values() {
        let mut s = Struct::named("apps/v1.DeploymentStrategy").unwrap();
        s.set("type", "Always");
        s.set("rollingUpdate", json!({"maxUnavailable": 1, "maxSurge": "50%"}));
        assert_eq!(
            super::json(&s),
            r#"{"Type":"Always","RollingUpdate":{"MaxUnavailable":1,"MaxSurge":"50%"}}"#
        );
        let mut p = Struct::named("core/v1.PodSpec").unwrap();
        p.set("hostNetwork", true);
        let text = super::json(&p);
        assert!(text.contains(r#""HostNetwork":true,"HostPID":false"#), "{text}");
        assert!(text.starts_with(r#"{"Volumes":null,"#), "{text}");
        assert!(pretty(&p).starts_with("{\n \"Volumes\": null,\n"));
    }
}
