//! Encodes objects as JSON, byte for byte like Go's `encoding/json`.

use super::base64_encode;
use crate::catalog::Gvk;
use crate::json::{Json, JsonError, Map, append_go_float, append_string, parse_node};
use crate::object::{Struct, Value};
use crate::schema::{Field, Kind, Type, schema};
use collect::CollectTree;
use gocompat::time::format_duration;

/// Converts an object to its unstructured form, omitting fields that contain an invalid raw extension.
pub fn encode(s: &Struct) -> Json {
    tree(s.ty(), Some(s)).unwrap_or_else(|_| {
        let field = |(f, v): (&Field, &Value)| Some((f.name.to_owned(), tree_value(&f.kind, v).ok()?));
        Json::Obj(s.iter().filter_map(field).collect_tree())
    })
}

/// Builds the tree equivalent of [`Encoder::object`].
pub(crate) fn tree(t: &'static Type, s: Option<&Struct>) -> Result<Json, JsonError> {
    let mut members = Map::new();
    for (f, v) in Struct::all_fields(t, s) {
        if omitted(f, v) {
            continue;
        }
        let value = match (v, &f.kind) {
            (Some(v), kind) => tree_value(kind, v)?,
            (None, _) if f.nilable() || zero_is_null(&f.kind) => Json::Null,
            (None, Kind::Struct(t)) => tree(schema().ty(*t), None)?,
            (None, kind) => tree_value(kind, &Value::zero(kind))?,
        };
        members.insert(f.name.to_owned(), value);
    }
    Ok(Json::Obj(members))
}

pub(crate) fn tree_value(kind: &Kind, v: &Value) -> Result<Json, JsonError> {
    let elem = || kind.elem().unwrap_or(&Kind::Str);
    Ok(match v {
        Value::Null => Json::Null,
        Value::Bool(b) => Json::Bool(*b),
        Value::Int(i) if *kind != Kind::Duration => Json::Int(*i),
        Value::Str(s) => Json::Str(s.clone()),
        Value::Raw(r) if !r.is_empty() => Json::parse(r)?,
        Value::List(l) if !l.is_empty() || !zero_is_null(kind) => {
            Json::Arr(l.iter().map(|v| tree_value(elem(), v)).collect::<Result<_, _>>()?)
        }
        Value::Map(m) => {
            let mut members = Map::new();
            for (k, v) in m {
                members.insert(k.clone(), tree_value(elem(), v)?);
            }
            Json::Obj(members)
        }
        Value::Struct(s) => tree(s.ty(), Some(s))?,
        Value::Quantity(q) => Json::Str(q.as_str().to_owned()),
        // Scalars with a custom JSON encoding.
        v => {
            let mut text = Vec::new();
            Encoder { out: &mut text }.value(kind, v);
            Json::parse(&text)?
        }
    })
}

/// Encodes compact JSON in Go field order, without a trailing newline.
pub fn to_text(s: &Struct) -> Vec<u8> {
    let mut out = Vec::with_capacity(1024);
    Encoder { out: &mut out }.object(s.ty(), Some(s), None);
    out
}

/// Encodes like [`to_text`], overriding `apiVersion` and `kind`.
pub fn to_vec(gvk: &Gvk, s: &Struct) -> Vec<u8> {
    let mut out = Vec::with_capacity(1024);
    Encoder { out: &mut out }.object(s.ty(), Some(s), Some(gvk));
    out
}

/// Checks the fields that hold JSON text, such as `fieldsV1`. Protobuf stores them as bytes, so one can be damaged
/// in an object that was decoded without an error, and [`to_text`] would copy it.
///
/// # Errors
/// The message of Go's `json.Marshal` for the first that is not valid JSON.
pub fn check_embedded(s: &Struct) -> Result<(), String> {
    s.iter().try_for_each(|(field, value)| check_value(&field.kind, value))
}

fn check_value(kind: &Kind, value: &Value) -> Result<(), String> {
    let check_element = |element| check_value(kind.elem().unwrap_or(&Kind::Str), element);
    match value {
        Value::Struct(s) => check_embedded(s),
        Value::List(list) => list.iter().try_for_each(check_element),
        Value::Map(map) => map.values().try_for_each(check_element),
        Value::Raw(text) if !text.is_empty() => parse_node(text).map(drop).map_err(|error| {
            let go_type = match kind {
                Kind::FieldsV1 => "*v1.FieldsV1",
                Kind::RawExtension => "runtime.RawExtension",
                _ => "v1.JSON",
            };
            format!("json: error calling MarshalJSON for type {go_type}: {error}")
        }),
        _ => Ok(()),
    }
}

/// Encodes a single value like `json.Marshal`.
pub fn value_text(v: &Value) -> String {
    let mut out = Vec::new();
    Encoder { out: &mut out }.value(&Kind::Str, v);
    String::from_utf8_lossy(&out).into_owned()
}

struct Encoder<'a> {
    out: &'a mut Vec<u8>,
}

impl Encoder<'_> {
    fn object(&mut self, t: &'static Type, s: Option<&Struct>, gvk: Option<&Gvk>) {
        self.out.push(b'{');
        let mut first = true;
        for (f, v) in Struct::all_fields(t, s) {
            let set = gvk.and_then(|g| match f.name {
                "kind" => Some(Value::Str(g.kind.clone())),
                "apiVersion" => Some(Value::Str(g.api_version())),
                _ => None,
            });
            let v = set.as_ref().or(v);
            if omitted(f, v) {
                continue;
            }
            if !first {
                self.out.push(b',');
            }
            first = false;
            self.out.push(b'"');
            self.out.extend_from_slice(f.name.as_bytes());
            self.out.extend_from_slice(b"\":");
            match v {
                Some(v) => self.value(&f.kind, v),
                None if f.nilable() => self.out.extend_from_slice(b"null"),
                None => self.zero(&f.kind),
            }
        }
        self.out.push(b'}');
    }

    /// Writes the zero value of a non-pointer field.
    fn zero(&mut self, kind: &Kind) {
        match kind {
            Kind::Struct(t) => self.object(schema().ty(*t), None, None),
            k if zero_is_null(k) => self.out.extend_from_slice(b"null"),
            k => self.value(k, &Value::zero(k)),
        }
    }

    fn value(&mut self, kind: &Kind, v: &Value) {
        match v {
            Value::Null => self.out.extend_from_slice(b"null"),
            Value::Bool(b) => self.out.extend_from_slice(if *b { b"true" } else { b"false" }),
            Value::Int(i) if *kind == Kind::Duration => append_string(&format_duration(*i), self.out),
            Value::Int(i) => self.out.extend_from_slice(i.to_string().as_bytes()),
            Value::Double(d) => append_go_float(*d, self.out),
            Value::Str(s) => append_string(s, self.out),
            Value::Bytes(b) => {
                self.out.push(b'"');
                self.out.extend_from_slice(base64_encode(b).as_bytes());
                self.out.push(b'"');
            }
            Value::Time(t) if t.is_zero() => self.out.extend_from_slice(b"null"),
            Value::Time(t) => {
                let text = if *kind == Kind::MicroTime { t.to_rfc3339_micro() } else { t.to_rfc3339() };
                append_string(&text, self.out);
            }
            Value::Quantity(q) => append_string(q.as_str(), self.out),
            Value::Raw(r) if r.is_empty() => self.out.extend_from_slice(b"null"),
            Value::Raw(r) => compact_raw(r, self.out),
            Value::List(l) if l.is_empty() && zero_is_null(kind) => self.out.extend_from_slice(b"null"),
            Value::List(l) => {
                self.out.push(b'[');
                for (i, e) in l.iter().enumerate() {
                    if i > 0 {
                        self.out.push(b',');
                    }
                    self.value(kind.elem().unwrap_or(&Kind::Str), e);
                }
                self.out.push(b']');
            }
            Value::Map(m) => {
                self.out.push(b'{');
                for (i, (k, e)) in m.iter().enumerate() {
                    if i > 0 {
                        self.out.push(b',');
                    }
                    append_string(k, self.out);
                    self.out.push(b':');
                    self.value(kind.elem().unwrap_or(&Kind::Str), e);
                }
                self.out.push(b'}');
            }
            Value::Struct(s) => self.object(s.ty(), Some(s), None),
        }
    }
}

/// Returns whether the zero value encodes as `null` even in a non-pointer field.
pub(crate) fn zero_is_null(kind: &Kind) -> bool {
    matches!(
        kind,
        Kind::Time
            | Kind::MicroTime
            | Kind::RawExtension
            | Kind::FieldsV1
            | Kind::Json
            | Kind::PropsOrArray(_)
            | Kind::PropsOrStrings(_)
    )
}

/// Returns whether `omitempty` or `omitzero` drops the field.
pub(crate) fn omitted(f: &Field, v: Option<&Value>) -> bool {
    if !f.omitempty && !f.omitzero {
        return false;
    }
    match v {
        None if f.pointer => f.omitempty || f.omitzero,
        None => match f.kind {
            // `omitempty` never omits a struct.
            Kind::Time | Kind::MicroTime => f.omitzero,
            Kind::Struct(_)
            | Kind::Duration
            | Kind::Quantity
            | Kind::IntOrString
            | Kind::RawExtension
            | Kind::FieldsV1
            | Kind::Json
            | Kind::PropsOrArray(_)
            | Kind::PropsOrBool(_)
            | Kind::PropsOrStrings(_) => false,
            _ => true,
        },
        Some(_) if f.pointer => false,
        Some(Value::List(l)) => l.is_empty() && f.omitempty,
        Some(Value::Map(m)) => m.is_empty() && f.omitempty,
        Some(Value::Bytes(b)) => b.is_empty() && f.omitempty,
        Some(Value::Time(t)) => t.is_zero() && f.omitzero,
        Some(Value::Bool(false) | Value::Int(0)) => f.omitempty && !f.kind.is_message(),
        Some(Value::Str(s)) => s.is_empty() && f.omitempty && !f.kind.is_message(),
        Some(_) => false,
    }
}

/// Compacts and HTML-escapes raw JSON, as `encoding/json` does with the output of `MarshalJSON`.
fn compact_raw(raw: &[u8], out: &mut Vec<u8>) {
    let mut in_string = false;
    let mut i = 0;
    while i < raw.len() {
        let c = raw[i];
        match c {
            b'<' | b'>' | b'&' => {
                out.extend_from_slice(format!("\\u{c:04x}").as_bytes());
                i += 1;
                continue;
            }
            0xe2 if raw.get(i + 1) == Some(&0x80) && matches!(raw.get(i + 2), Some(0xa8 | 0xa9)) => {
                out.extend_from_slice(if raw[i + 2] == 0xa8 { b"\\u2028" } else { b"\\u2029" });
                i += 3;
                continue;
            }
            b'"' => in_string = !in_string,
            b'\\' if in_string => {
                out.push(c);
                i += 1;
                if let Some(e) = raw.get(i) {
                    out.push(*e);
                }
                i += 1;
                continue;
            }
            b' ' | b'\t' | b'\r' | b'\n' if !in_string => {
                i += 1;
                continue;
            }
            _ => {}
        }
        out.push(c);
        i += 1;
    }
}
