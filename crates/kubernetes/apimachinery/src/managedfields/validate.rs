//! Whether a manifest fits its schema, in the words with which server-side apply refuses it.

use super::compare::name_item;
use super::set::PathElement;
use super::shape::{ListRule, Shape};
use crate::json::Json;
use crate::patch::go_value;
use crate::schema::{Field, Kind, schema};
use gocompat::strconv::quote;
use std::collections::BTreeSet;

/// Path and text of each fault.
type Faults = Vec<(String, String)>;

const ROOT: [&str; 2] = ["apiVersion", "kind"];

/// Checks `object`, a manifest of the kind that `shape` is.
///
/// # Errors
/// As `.spec.foo: field not declared in schema`; several stand below `errors:`.
pub fn validate(object: &Json, shape: &Shape<'_>) -> Result<(), String> {
    let faults = match shape {
        Shape::Struct(ty) => members(object, |name| {
            if ROOT.contains(&name) { Some(Place::Any) } else { ty.field(name).map(Place::Field) }
        }),
        Shape::Custom(s) => custom(object, s),
        _ => Faults::new(),
    };
    let texts: Vec<String> = faults
        .into_iter()
        .map(|(path, text)| if path.is_empty() { text } else { format!("{path}: {text}") })
        .collect();
    match texts.as_slice() {
        [] => Ok(()),
        [one] => Err(one.clone()),
        many => Err(format!("errors:\n  {}", many.join("\n  "))),
    }
}

/// What a schema says of one place.
enum Place<'a> {
    Any,
    Field(&'static Field),
    Kind(&'static Kind),
    Custom(&'a Json),
}

fn check(v: &Json, place: &Place<'_>) -> Faults {
    match place {
        Place::Any => Faults::new(),
        Place::Field(f) => match &f.kind {
            Kind::List(elem) | Kind::WrappedList(elem) => {
                items(v, &Shape::of_field(f).list_rule(), &Place::Kind(elem))
            }
            kind => check(v, &Place::Kind(kind)),
        },
        Place::Kind(kind) => match kind {
            Kind::Struct(id) => {
                let ty = schema().ty(*id);
                members(v, |name| ty.field(name).map(Place::Field))
            }
            Kind::Map(elem) => members(v, |_| Some(Place::Kind(elem))),
            Kind::List(elem) | Kind::WrappedList(elem) => items(v, &ListRule::Atomic, &Place::Kind(elem)),
            Kind::Str | Kind::Bytes | Kind::Time | Kind::MicroTime | Kind::Duration => scalar(v, "string"),
            Kind::Bool => scalar(v, "boolean"),
            Kind::Int32 | Kind::Int64 | Kind::UInt32 | Kind::UInt64 | Kind::Float64 => scalar(v, "number"),
            Kind::Quantity | Kind::IntOrString => scalar(v, "any"),
            _ => Faults::new(),
        },
        Place::Custom(s) => custom(v, s),
    }
}

fn custom(v: &Json, s: &Json) -> Faults {
    match s.str_at("type") {
        "object" => {
            let open = s.bool_at("x-kubernetes-preserve-unknown-fields") == Some(true)
                || s.bool_at("x-kubernetes-embedded-resource") == Some(true);
            let other = match s.get("additionalProperties") {
                Some(a @ Json::Obj(_)) => Some(a),
                _ => None,
            };
            let root = s.get("x-root").is_some();
            members(v, |name| {
                if root && (ROOT.contains(&name) || name == "metadata") {
                    return Some(Place::Any);
                }
                let own = s.get("properties").and_then(|p| p.get(name)).or(other).map(Place::Custom);
                own.or_else(|| (open || s.get("properties").is_none()).then_some(Place::Any))
            })
        }
        "array" => {
            let item = s.get("items").map_or(Place::Any, Place::Custom);
            items(v, &Shape::Custom(s).list_rule(), &item)
        }
        "integer" | "number" => scalar(v, "number"),
        kind @ ("string" | "boolean") => scalar(v, kind),
        _ => Faults::new(),
    }
}

/// One fault without a path.
fn fault(text: String) -> Faults {
    vec![(String::new(), text)]
}

fn below(pe: &PathElement, faults: Faults) -> Faults {
    faults.into_iter().map(|(path, text)| (pe.shown() + &path, text)).collect()
}

fn members<'a>(v: &Json, place: impl Fn(&str) -> Option<Place<'a>>) -> Faults {
    let map = match v {
        Json::Null => return Faults::new(),
        Json::Obj(m) => m,
        other => return fault(format!("expected map, got &{{{}}}", go_value(other))),
    };
    let mut faults = Faults::new();
    for (name, child) in map {
        let pe = PathElement::Field(name.clone());
        match place(name) {
            Some(p) => faults.extend(below(&pe, check(child, &p))),
            None => {
                // The original looks no further here.
                faults.extend(below(&pe, fault("field not declared in schema".to_owned())));
                break;
            }
        }
    }
    faults
}

fn items(v: &Json, rule: &ListRule<'_>, place: &Place<'_>) -> Faults {
    let list = match v {
        Json::Null => return Faults::new(),
        Json::Arr(l) => l,
        other => return fault(format!("expected list, got &{{{}}}", go_value(other))),
    };
    let mut faults = Faults::new();
    let mut seen = BTreeSet::new();
    for (i, item) in list.iter().enumerate() {
        let pe = match (rule, name_item(item, rule)) {
            (ListRule::Atomic, _) => PathElement::Index(i as i64),
            (_, Some(pe)) => {
                if !seen.insert(pe.clone()) {
                    faults.extend(fault(format!("duplicate entries for key {}", pe.shown())));
                }
                pe
            }
            (_, None) => {
                faults.extend(fault(format!("element {i}: {}", unnamed(item, rule))));
                return faults;
            }
        };
        faults.extend(below(&pe, check(item, place)));
    }
    faults
}

/// Why an item has no name in its list.
fn unnamed(item: &Json, rule: &ListRule<'_>) -> String {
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

fn scalar(v: &Json, wanted: &str) -> Faults {
    let fits = match v {
        Json::Null => true,
        Json::Int(_) | Json::Float(_) => ["number", "any"].contains(&wanted),
        Json::Str(_) => ["string", "any"].contains(&wanted),
        Json::Bool(_) => ["boolean", "any"].contains(&wanted),
        Json::Arr(_) | Json::Obj(_) => false,
    };
    if fits {
        return Faults::new();
    }
    let shown = go_value(v);
    fault(match wanted {
        "number" => {
            let ty = match v {
                Json::Str(_) => "string",
                Json::Bool(_) => "bool",
                Json::Arr(_) => "[]interface {}",
                _ => "map[string]interface {}",
            };
            format!("expected numeric (int or float), got {ty}")
        }
        "string" => format!("expected string, got &value.valueUnstructured{{Value:{shown}}}"),
        "boolean" => format!("expected boolean, got &{{{shown}}}"),
        _ => format!("expected any scalar, got &{{{shown}}}"),
    })
}
