//! Checks that an object has the types of its schema, with the messages of structured-merge-diff.
//!
//! Upstream: `TypedValue.Validate`.

use super::compare::item_key;
use super::set::PathElement;
use super::shape::{ListRule, Shape, is_resource};
use crate::json::Json;
use crate::patch::{go_type, go_value};
use crate::schema::{Field, Kind, schema};
use crate::types::metav1::ObjectMeta;
use gocompat::strconv::quote;
use std::collections::BTreeSet;

/// The path and message of each error.
type Errors = Vec<(String, String)>;

const ROOT: [&str; 2] = ["apiVersion", "kind"];
static METADATA: Kind = Kind::Struct(ObjectMeta::TYPE);

/// Whether several items of a set or a keyed list may have the same key.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Duplicates {
    /// As in a stored object, or one that replaces it.
    Allowed,
    /// As in an applied manifest.
    Rejected,
}

/// Validates `object` against `shape`.
///
/// # Errors
/// Returns upstream's message text, such as `.spec.foo: field not declared in schema`.
pub fn validate(object: &Json, shape: &Shape<'_>, duplicates: Duplicates) -> Result<(), String> {
    let errors = match shape {
        Shape::Struct(ty) => members(object, duplicates, |name| {
            if ROOT.contains(&name) { Some(ValueSchema::Any) } else { ty.field(name).map(ValueSchema::Field) }
        }),
        Shape::Custom(s) => custom(object, s, false, duplicates),
        _ => Errors::new(),
    };
    let texts: Vec<String> = errors
        .into_iter()
        .map(|(path, text)| if path.is_empty() { text } else { format!("{path}: {text}") })
        .collect();
    match texts.as_slice() {
        [] => Ok(()),
        [one] => Err(one.clone()),
        many => Err(format!("errors:\n  {}", many.join("\n  "))),
    }
}

/// The schema of one value.
enum ValueSchema<'a> {
    Any,
    Field(&'static Field),
    Kind(&'static Kind),
    /// `is_open` says that an enclosing value preserves unknown fields.
    Custom {
        schema: &'a Json,
        is_open: bool,
    },
}

fn check(v: &Json, value_schema: &ValueSchema<'_>, duplicates: Duplicates) -> Errors {
    match value_schema {
        ValueSchema::Any => Errors::new(),
        ValueSchema::Field(f) => match &f.kind {
            Kind::List(elem) | Kind::WrappedList(elem) => {
                items(v, &Shape::of_field(f).list_rule(), &ValueSchema::Kind(elem), duplicates)
            }
            kind => check(v, &ValueSchema::Kind(kind), duplicates),
        },
        ValueSchema::Kind(kind) => match kind {
            Kind::Struct(id) => {
                let ty = schema().ty(*id);
                members(v, duplicates, |name| ty.field(name).map(ValueSchema::Field))
            }
            Kind::Map(elem) => members(v, duplicates, |_| Some(ValueSchema::Kind(elem))),
            Kind::List(elem) | Kind::WrappedList(elem) => {
                items(v, &ListRule::Atomic, &ValueSchema::Kind(elem), duplicates)
            }
            Kind::Str | Kind::Bytes | Kind::Time | Kind::MicroTime | Kind::Duration => scalar(v, "string"),
            Kind::Bool => scalar(v, "boolean"),
            Kind::Int32 | Kind::Int64 | Kind::UInt32 | Kind::UInt64 | Kind::Float64 => scalar(v, "number"),
            Kind::Quantity | Kind::IntOrString => scalar(v, "any"),
            _ => Errors::new(),
        },
        ValueSchema::Custom { schema, is_open } => custom(v, schema, *is_open, duplicates),
    }
}

/// Upstream: `parseSchema` in `kube-openapi/pkg/schemaconv`.
fn custom<'a>(v: &Json, s: &'a Json, is_open: bool, duplicates: Duplicates) -> Errors {
    let is_open = is_open || s.bool_at("x-kubernetes-preserve-unknown-fields") == Some(true);
    let inner = |schema: &'a Json| ValueSchema::Custom { schema, is_open };
    match (s.str_at("type"), v) {
        ("object", _) | ("", Json::Obj(_)) => {
            let (resource, properties) = (is_resource(s), s.get("properties"));
            members(v, duplicates, |name| {
                if resource && ROOT.contains(&name) {
                    return Some(ValueSchema::Kind(&Kind::Str));
                } else if resource && name == "metadata" {
                    return Some(ValueSchema::Kind(&METADATA));
                }
                match properties.and_then(|p| p.get(name)).or_else(|| s.get("additionalProperties")) {
                    Some(Json::Bool(allowed)) => allowed.then_some(ValueSchema::Any),
                    Some(schema) => Some(inner(schema)),
                    None => (is_open || properties.is_none() && !resource).then_some(ValueSchema::Any),
                }
            })
        }
        ("array", _) => {
            let item = s.get("items").map_or(ValueSchema::Any, inner);
            items(v, &Shape::Custom(s).list_rule(), &item, duplicates)
        }
        ("integer" | "number", _) => scalar(v, "number"),
        ("string", _) if !["", "byte"].contains(&s.str_at("format")) => scalar(v, "any"),
        (kind @ ("string" | "boolean"), _) => scalar(v, kind),
        _ => Errors::new(),
    }
}

fn error(text: String) -> Errors {
    vec![(String::new(), text)]
}

fn prefixed(pe: &PathElement, errors: Errors) -> Errors {
    errors.into_iter().map(|(path, text)| (pe.display() + &path, text)).collect()
}

fn members<'a>(
    v: &Json,
    duplicates: Duplicates,
    value_schema: impl Fn(&str) -> Option<ValueSchema<'a>>,
) -> Errors {
    let map = match v {
        Json::Null => return Errors::new(),
        Json::Obj(m) => m,
        other => return error(format!("expected map, got &{{{}}}", go_value(other))),
    };
    let mut errors = Errors::new();
    for (name, child) in map {
        let pe = PathElement::field(name);
        match value_schema(name) {
            Some(p) => errors.extend(prefixed(&pe, check(child, &p, duplicates))),
            None => {
                // Upstream stops at the first undeclared field.
                errors.extend(prefixed(&pe, error("field not declared in schema".to_owned())));
                break;
            }
        }
    }
    errors
}

fn items(v: &Json, rule: &ListRule<'_>, value_schema: &ValueSchema<'_>, duplicates: Duplicates) -> Errors {
    let list = match v {
        Json::Null => return Errors::new(),
        Json::Arr(l) => l,
        other => return error(format!("expected list, got &{{{}}}", go_value(other))),
    };
    let mut errors = Errors::new();
    let mut seen = BTreeSet::new();
    for (i, item) in list.iter().enumerate() {
        let pe = match (rule, item_key(item.into(), rule)) {
            (ListRule::Atomic, _) => PathElement::Index(i as i64),
            (_, Some(pe)) => {
                if duplicates == Duplicates::Rejected && !seen.insert(pe.clone()) {
                    errors.extend(error(format!("duplicate entries for key {}", pe.display())));
                }
                pe
            }
            (_, None) => {
                errors.extend(error(format!("element {i}: {}", missing_key_message(item, rule))));
                return errors;
            }
        };
        errors.extend(prefixed(&pe, check(item, value_schema, duplicates)));
    }
    errors
}

/// Explains why an associative list item has no key.
fn missing_key_message(item: &Json, rule: &ListRule<'_>) -> String {
    let keys = match rule {
        ListRule::Map(keys) => keys.iter().map(|k| quote(k.0)).collect::<Vec<_>>().join(" "),
        _ => {
            return match item {
                Json::Obj(_) => "associative list without keys has an element that's a map type",
                Json::Arr(_) => "not supported: associative list with lists as elements",
                _ => "associative list without keys has an element that's an explicit null",
            }
            .to_owned();
        }
    };
    match item {
        Json::Null => "associative list with keys may not have a null element".to_owned(),
        Json::Obj(_) => format!(
            "associative list with keys has an element that omits all key fields [{keys}] (and doesn't have default values for any key fields)"
        ),
        _ => "associative list with keys may not have non-map elements".to_owned(),
    }
}

fn scalar(v: &Json, expected: &str) -> Errors {
    let valid = match v {
        Json::Null => true,
        Json::Int(_) | Json::Float(_) => ["number", "any"].contains(&expected),
        Json::Str(_) => ["string", "any"].contains(&expected),
        Json::Bool(_) => ["boolean", "any"].contains(&expected),
        Json::Arr(_) | Json::Obj(_) => false,
    };
    if valid {
        return Errors::new();
    }
    let display = go_value(v);
    error(match expected {
        "number" => format!("expected numeric (int or float), got {}", go_type(v)),
        "string" => format!("expected string, got &value.valueUnstructured{{Value:{display}}}"),
        "boolean" => format!("expected boolean, got &{{{display}}}"),
        _ => format!("expected any scalar, got &{{{display}}}"),
    })
}
