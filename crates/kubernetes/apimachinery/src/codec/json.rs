//! The JSON codec. Decoding follows `sigs.k8s.io/json` (case-sensitive names, integers preserved), including
//! its error messages; encoding follows Go's `encoding/json`.

pub use super::json_encode::{check_embedded, encode, to_text, to_vec, value_text};

use super::base64_decode;
use crate::catalog::Gvk;
use crate::json::{Json, JsonLike, Node, View, parse_node};
use crate::object::{Struct, Value};
use crate::quantity::Quantity;
use crate::schema::{Field, Kind, TypeId, schema};
use crate::time::Time;
use gocompat::strconv::quote;
use gocompat::time::parse_duration;
use std::collections::{BTreeMap, BTreeSet};

/// Returns upstream's error for a document whose kind cannot be read because it is a `found`, such as `array`.
pub fn not_an_object(found: &str) -> String {
    let fields =
        r#"APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"""#;
    format!("json: cannot unmarshal {found} into Go value of type struct {{ {fields} }}")
}

/// The `fieldValidation` parameter: how to handle unknown and duplicate fields.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum FieldValidation {
    /// Dropped silently.
    Ignore,
    /// Dropped, one warning each (the server's default).
    #[default]
    Warn,
    /// Rejected with an error.
    Strict,
}

impl FieldValidation {
    /// Parses the query parameter; an empty value means `Warn`.
    pub fn parse(s: &str) -> Option<FieldValidation> {
        match s {
            "" | "Warn" => Some(FieldValidation::Warn),
            "Ignore" => Some(FieldValidation::Ignore),
            "Strict" => Some(FieldValidation::Strict),
            _ => None,
        }
    }
}

/// A JSON decoding error. `Display` matches upstream.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DecodeError {
    /// A syntax error, or a value of the wrong type.
    #[error("{0}")]
    Value(String),
    /// Unknown or duplicate fields under `Strict`, each as `unknown field "spec.foo"`.
    #[error("strict decoding error: {}", .0.join(", "))]
    Strict(Vec<String>),
    /// The kind is not in the schema.
    #[error("no kind {} is registered for version {} in scheme \"pkg/runtime/scheme.go:111\"", quote(&.0.kind), quote(&.0.api_version()))]
    NoKind(Gvk),
}

/// Strict-decoding violations in input order, such as `unknown field "spec.foo"`.
pub type Warnings = Vec<String>;

/// Decodes a JSON tree as `gvk`. A tree cannot hold duplicate fields; use [`decode_text`] to detect them.
pub fn decode(gvk: &Gvk, v: &Json, validation: FieldValidation) -> Result<(Struct, Warnings), DecodeError> {
    decode_type(kind_type(gvk)?, v, None, validation)
}

/// Decodes JSON text as `gvk`, detecting duplicate fields and preserving the bytes of raw extensions.
pub fn decode_text(
    gvk: &Gvk,
    text: &[u8],
    validation: FieldValidation,
) -> Result<(Struct, Warnings), DecodeError> {
    let node = parse_node(text).map_err(|e| DecodeError::Value(e.message))?;
    decode_node(gvk, &node, text, validation)
}

/// Decodes `text` that [`parse_node`] has already parsed; otherwise like [`decode_text`].
pub fn decode_node(
    gvk: &Gvk,
    n: &Node,
    text: &[u8],
    validation: FieldValidation,
) -> Result<(Struct, Warnings), DecodeError> {
    decode_type(kind_type(gvk)?, n, Some(text), validation)
}

fn kind_type(gvk: &Gvk) -> Result<TypeId, DecodeError> {
    schema()
        .kind(&gvk.group, &gvk.version, &gvk.kind)
        .map(|t| t.id)
        .ok_or_else(|| DecodeError::NoKind(gvk.clone()))
}

/// Decodes as any struct type of the schema.
pub(crate) fn decode_type<T: JsonLike>(
    ty: TypeId,
    v: &T,
    source: Option<&[u8]>,
    validation: FieldValidation,
) -> Result<(Struct, Warnings), DecodeError> {
    let mut d = Decoder::new(source, validation != FieldValidation::Ignore);
    let out = d.struct_into(ty, v, Struct::new(ty), schema().ty(ty).go_type);
    let out = d.finish(out)?;
    if validation == FieldValidation::Strict && !d.strict_errors.is_empty() {
        return Err(DecodeError::Strict(d.strict_errors));
    }
    Ok((out, d.strict_errors))
}

/// Decodes one value as a kind (for patches and setters); unknown fields are dropped.
pub fn decode_kind(kind: &Kind, v: &Json) -> Result<Value, DecodeError> {
    let mut d = Decoder::new(None, false);
    let out = d.value(kind, v, None, "interface {}", "interface {}");
    Ok(d.finish(out)?.unwrap_or(Value::Null))
}

/// An error from a custom `UnmarshalJSON`, which aborts decoding.
struct Abort(String);

struct Decoder<'s> {
    source: Option<&'s [u8]>,
    strict: bool,
    strict_errors: Vec<String>,
    seen: BTreeSet<String>,
    /// The first type error. Like Go, the decoder continues after it.
    first_error: Option<String>,
    /// Path for strict errors: `spec.containers[0]`.
    path: String,
    /// Go's error context: the struct and the chain of field names
    struct_name: &'static str,
    stack: Vec<&'static str>,
}

impl<'s> Decoder<'s> {
    fn new(source: Option<&'s [u8]>, strict: bool) -> Decoder<'s> {
        Decoder {
            source,
            strict,
            strict_errors: Vec::new(),
            seen: BTreeSet::new(),
            first_error: None,
            path: String::new(),
            struct_name: "",
            stack: Vec::new(),
        }
    }

    fn finish<R>(&mut self, out: Result<R, Abort>) -> Result<R, DecodeError> {
        match (out, self.first_error.take()) {
            (Err(Abort(e)), _) | (Ok(_), Some(e)) => Err(DecodeError::Value(e)),
            (Ok(v), None) => Ok(v),
        }
    }

    fn type_error(&self, value: &str, go_type: &str) -> String {
        if self.stack.is_empty() {
            format!("json: cannot unmarshal {value} into Go value of type {go_type}")
        } else {
            format!(
                "json: cannot unmarshal {value} into Go struct field {}.{} of type {go_type}",
                self.struct_name,
                self.stack.join(".")
            )
        }
    }
    fn save_error(&mut self, e: String) {
        self.first_error.get_or_insert(e);
    }
    fn strict_error(&mut self, what: &str, field: &str) {
        if self.strict_errors.len() >= 100 {
            return;
        }
        let path = if self.path.is_empty() { field.to_string() } else { format!("{}.{field}", self.path) };
        let e = format!("{what} {}", quote(&path));
        if self.seen.insert(e.clone()) {
            self.strict_errors.push(e);
        }
    }
    fn push_key(&mut self, key: &str) -> usize {
        let n = self.path.len();
        if self.strict {
            if n > 0 {
                self.path.push('.');
            }
            self.path.push_str(key);
        }
        n
    }

    fn struct_into<T: JsonLike>(
        &mut self,
        ty: TypeId,
        v: &T,
        mut into: Struct,
        go_type: &str,
    ) -> Result<Struct, Abort> {
        match v.view() {
            View::Null => return Ok(into),
            View::Obj => {}
            other => {
                let e = self.type_error(other.kind_name(), go_type);
                self.save_error(e);
                return Ok(into);
            }
        }
        let t = schema().ty(ty);
        let mut seen = vec![false; if self.strict { t.fields.len() } else { 0 }];
        let mut result = Ok(());
        let mut members: Vec<(&str, &T)> = Vec::new();
        v.members(&mut |k, m| members.push((k, m)));
        for (key, member) in members {
            let Some(f) = t.field(key) else {
                if self.strict {
                    self.strict_error("unknown field", key);
                }
                continue;
            };
            if self.strict {
                if seen[usize::from(f.id.0)] {
                    self.strict_error("duplicate field", key);
                }
                seen[usize::from(f.id.0)] = true;
            }
            let (outer_struct, outer_stack) = (self.struct_name, self.stack.len());
            self.struct_name = t.go_name();
            self.stack.extend(f.wrappers.iter().map(|w| w.1));
            self.stack.push(f.name);
            let n = self.push_key(f.name);
            result = self.field(f, member, &mut into);
            if result.is_err() {
                break;
            }
            self.path.truncate(n);
            self.struct_name = outer_struct;
            self.stack.truncate(outer_stack);
        }
        result.map(|()| into)
    }

    fn field<T: JsonLike>(&mut self, f: &'static Field, v: &T, into: &mut Struct) -> Result<(), Abort> {
        if matches!(v.view(), View::Null) && f.nilable() {
            into.remove_id(f.id);
            return Ok(());
        }
        let old = match f.kind {
            Kind::Struct(_) | Kind::Map(_) => into.remove_id(f.id),
            _ => None,
        };
        let null = matches!(v.view(), View::Null);
        match self.value(&f.kind, v, old, f.go_type, f.elem_go_type())? {
            Some(v) => into.set_id(f.id, v),
            // A type error keeps the previous value; null resets a type with a custom unmarshaler.
            None if null => {
                into.remove_id(f.id);
            }
            None => {}
        }
        Ok(())
    }

    /// Decodes one value. Returns `None` for null, or after saving a type error.
    fn value<T: JsonLike>(
        &mut self,
        kind: &Kind,
        v: &T,
        old: Option<Value>,
        go_type: &'static str,
        elem_go: &'static str,
    ) -> Result<Option<Value>, Abort> {
        match kind {
            Kind::Struct(ty) => {
                let into = match old {
                    Some(Value::Struct(s)) => s,
                    _ => Struct::new(*ty),
                };
                return Ok(Some(Value::Struct(self.struct_into(*ty, v, into, go_type)?)));
            }
            Kind::List(e) | Kind::WrappedList(e) => return self.list(e, v, go_type, elem_go),
            Kind::Map(e) => return self.map(e, v, old, go_type, elem_go),
            Kind::RawExtension | Kind::FieldsV1 | Kind::Json => {
                return Ok(match v.view() {
                    View::Null if *kind != Kind::Json => None,
                    View::Null => None,
                    _ => Some(Value::Raw(v.raw(self.source))),
                });
            }
            Kind::Time | Kind::MicroTime | Kind::Duration | Kind::Quantity | Kind::IntOrString => {
                return self.custom_unmarshal(kind, v);
            }
            Kind::PropsOrArray(t) | Kind::PropsOrBool(t) | Kind::PropsOrStrings(t) => {
                return self.props(kind, *t, v);
            }
            _ => {}
        }
        let value = match (kind, v.view()) {
            (_, View::Null) => None,
            (Kind::Bool, View::Bool(b)) => Some(Value::Bool(b)),
            (Kind::Str, View::Str(s)) => Some(Value::Str(s.to_string())),
            (Kind::Bytes, View::Str(s)) => match base64_decode(s.as_bytes()) {
                Ok(b) => Some(Value::Bytes(b)),
                Err(e) => {
                    self.save_error(e);
                    None
                }
            },
            (Kind::Float64, View::Int(i)) => Some(Value::Double(i as f64)),
            (Kind::Float64, View::Float(f)) if f.is_finite() => Some(Value::Double(f)),
            (Kind::Float64, View::Float(_)) => {
                let e = self.type_error(&format!("number {}", self.number_text(v)), go_type);
                self.save_error(e);
                None
            }
            (Kind::Bytes, View::Arr(items)) => Some(Value::Bytes(self.bytes(items))),
            (Kind::Int32 | Kind::Int64 | Kind::UInt32 | Kind::UInt64, View::Int(_) | View::Float(_)) => {
                let text = self.number_text(v);
                let n = text.parse::<i64>().ok().filter(|i| match kind {
                    Kind::Int32 => i32::try_from(*i).is_ok(),
                    Kind::UInt32 => u32::try_from(*i).is_ok(),
                    Kind::UInt64 => *i >= 0,
                    _ => true,
                });
                if n.is_none() {
                    let e = self.type_error(&format!("number {text}"), go_type);
                    self.save_error(e);
                }
                n.map(Value::Int)
            }
            (_, other) => {
                let e = self.type_error(other.kind_name(), go_type);
                self.save_error(e);
                None
            }
        };
        Ok(value)
    }

    /// Decodes a `[]byte` written as an array of numbers.
    fn bytes<T: JsonLike>(&mut self, items: &[T]) -> Vec<u8> {
        let mut out = Vec::with_capacity(items.len());
        for v in items {
            let text = match v.view() {
                View::Null => "0".to_owned(),
                View::Int(_) | View::Float(_) => self.number_text(v),
                _ => String::new(),
            };
            out.push(text.parse().unwrap_or_else(|_| {
                let what =
                    if text.is_empty() { v.view().kind_name().into() } else { format!("number {text}") };
                let e = self.type_error(&what, "uint8");
                self.save_error(e);
                0
            }));
        }
        out
    }

    /// Returns a number's source literal, or its Go formatting if there is no source text.
    fn number_text<T: JsonLike>(&self, v: &T) -> String {
        String::from_utf8_lossy(&v.raw(self.source)).into_owned()
    }

    fn list<T: JsonLike>(
        &mut self,
        elem: &Kind,
        v: &T,
        go_type: &'static str,
        elem_go: &'static str,
    ) -> Result<Option<Value>, Abort> {
        let items = match v.view() {
            View::Null => return Ok(None),
            View::Arr(a) => a,
            other => {
                let e = self.type_error(other.kind_name(), go_type);
                self.save_error(e);
                return Ok(None);
            }
        };
        let mut out = Vec::with_capacity(items.len());
        let n = self.path.len();
        for (i, item) in items.iter().enumerate() {
            if self.strict {
                use std::fmt::Write;
                let _ = write!(self.path, "[{i}]");
            }
            let v = self.value(elem, item, None, elem_go, crate::schema::elem_of_go_type(elem_go))?;
            self.path.truncate(n);
            out.push(v.unwrap_or_else(|| Value::zero(elem)));
        }
        Ok(Some(Value::List(out)))
    }

    fn map<T: JsonLike>(
        &mut self,
        elem: &Kind,
        v: &T,
        old: Option<Value>,
        go_type: &'static str,
        elem_go: &'static str,
    ) -> Result<Option<Value>, Abort> {
        let mut out = match old {
            Some(Value::Map(m)) => m,
            _ => BTreeMap::new(),
        };
        match v.view() {
            View::Null => return Ok(None),
            View::Obj => {}
            other => {
                let e = self.type_error(other.kind_name(), go_type);
                self.save_error(e);
                return Ok(None);
            }
        }
        let mut members: Vec<(&str, &T)> = Vec::new();
        v.members(&mut |k, m| members.push((k, m)));
        let mut seen: BTreeSet<&str> = BTreeSet::new();
        for (key, member) in members {
            if self.strict && !seen.insert(key) {
                self.strict_error("duplicate field", key);
            }
            let n = self.push_key(key);
            let v = self.value(elem, member, None, elem_go, crate::schema::elem_of_go_type(elem_go))?;
            self.path.truncate(n);
            let nil = matches!(
                elem,
                Kind::Bytes
                    | Kind::List(_)
                    | Kind::WrappedList(_)
                    | Kind::Map(_)
                    | Kind::PropsOrArray(_)
                    | Kind::PropsOrStrings(_)
            );
            out.insert(
                key.to_string(),
                v.unwrap_or_else(|| if nil { Value::Null } else { Value::zero(elem) }),
            );
        }
        Ok(Some(Value::Map(out)))
    }

    /// Decodes a type that has a custom `UnmarshalJSON`.
    fn custom_unmarshal<T: JsonLike>(&mut self, kind: &Kind, v: &T) -> Result<Option<Value>, Abort> {
        let want_string = |d: &Self, w: &str| Abort(d.type_error(w, "string"));
        Ok(Some(match (kind, v.view()) {
            (Kind::Duration, View::Null) => {
                return Err(Abort(parse_duration("").expect_err("an empty duration is invalid")));
            }
            (_, View::Null) => return Ok(None),
            (Kind::Time, View::Str(s)) => Value::Time(Time::parse(s).map_err(Abort)?),
            (Kind::MicroTime, View::Str(s)) => Value::Time(Time::parse_micro(s).map_err(Abort)?),
            (Kind::Duration, View::Str(s)) => Value::Int(parse_duration(s).map_err(Abort)?),
            (Kind::IntOrString, View::Str(s)) => Value::Str(s.to_string()),
            (Kind::IntOrString, View::Int(_) | View::Float(_)) => {
                let text = self.number_text(v);
                match text.parse::<i32>() {
                    Ok(i) => Value::Int(i64::from(i)),
                    Err(_) => return Err(Abort(self.type_error(&format!("number {text}"), "int32"))),
                }
            }
            (Kind::IntOrString, other) => return Err(Abort(self.type_error(other.kind_name(), "int32"))),
            (Kind::Quantity, View::Str(s)) => Value::Quantity(quantity(s)?),
            (Kind::Quantity, _) => {
                let text = self.number_text(v);
                Value::Quantity(quantity(&text)?)
            }
            (_, other) => return Err(want_string(self, other.kind_name())),
        }))
    }

    /// Decodes a `JSONSchemaPropsOr…` union with a fresh decoder, so errors lack the outer context.
    fn props<T: JsonLike>(&mut self, kind: &Kind, ty: TypeId, v: &T) -> Result<Option<Value>, Abort> {
        let go = schema().ty(ty).go_type;
        let fresh_decoder = |d: &Self| Decoder::new(d.source, false);
        let decode_props = |d: &Self, v: &T| -> Result<Value, Abort> {
            let mut inner = fresh_decoder(d);
            let s = inner.struct_into(ty, v, Struct::new(ty), go);
            match inner.finish(s) {
                Ok(s) => Ok(Value::Struct(s)),
                Err(e) => Err(Abort(e.to_string())),
            }
        };
        Ok(match (kind, v.view()) {
            (_, View::Obj) => Some(decode_props(self, v)?),
            (Kind::PropsOrBool(_), View::Bool(b)) => Some(Value::Bool(b)),
            (Kind::PropsOrBool(_), _) => return Err(Abort("boolean or JSON schema expected".into())),
            (Kind::PropsOrArray(_), View::Arr(a)) => {
                Some(Value::List(a.iter().map(|v| decode_props(self, v)).collect::<Result<Vec<_>, _>>()?))
            }
            (Kind::PropsOrStrings(_), View::Arr(a)) => {
                let mut out = Vec::with_capacity(a.len());
                for s in a {
                    match s.view() {
                        View::Str(s) => out.push(Value::Str(s.to_string())),
                        View::Null => out.push(Value::Str(String::new())),
                        other => {
                            return Err(Abort(format!(
                                "json: cannot unmarshal {} into Go value of type string",
                                other.kind_name()
                            )));
                        }
                    }
                }
                Some(Value::List(out))
            }
            _ => None,
        })
    }
}

fn quantity(s: &str) -> Result<Quantity, Abort> {
    Quantity::parse(s.trim()).map_err(|e| Abort(e.to_string()))
}
