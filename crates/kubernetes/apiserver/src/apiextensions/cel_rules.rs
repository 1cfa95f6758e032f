//! Evaluates the CEL rules in `x-kubernetes-validations`
//! (`apiextensions-apiserver/pkg/apiserver/schema/cel`).
//!
//! Unlike upstream, rules are compiled when an object is validated, and their cost is bounded but not
//! estimated. An unknown function is reported as not modelled.

use super::ratcheting::Correlated;
use apimachinery::errors::StatusCause;
use apimachinery::json::Json;
use cel::{EvalError, Program, Scope, Value};
use collect::CollectTree;
use gocompat::strconv::quote;
use indexmap::IndexMap;
use std::collections::BTreeMap;
use std::rc::Rc;

const RULES: &str = "x-kubernetes-validations";
const MAX_DEPTH: u32 = 200;

/// The variables of an expression.
pub(crate) struct Variables(pub(crate) IndexMap<&'static str, Value>);

impl Scope for Variables {
    fn variable(&self, name: &str) -> Option<Result<Value, String>> {
        self.0.get(name).cloned().map(Ok)
    }
    fn call(&self, _: &str, _: &[Value]) -> Option<Result<Value, String>> {
        None
    }
}

/// Formats an error like cel-go.
pub(crate) fn error_message(e: &EvalError) -> String {
    match e {
        EvalError::NoKey { key, .. } => format!("no such key: {key}"),
        EvalError::NoFunction(text) => format!("not modelled here: {text}"),
        other => other.to_string(),
    }
}

/// Returns the direct subschemas.
fn subschemas(schema: &Json) -> impl Iterator<Item = &Json> {
    let properties = schema.get("properties").and_then(Json::as_obj).into_iter().flat_map(|p| p.values());
    properties.chain(schema.get("items")).chain(schema.get("additionalProperties"))
}

/// Returns whether the schema or any subschema has rules.
pub(crate) fn any(schema: &Json) -> bool {
    !schema.items_at(RULES).is_empty() || subschemas(schema).any(any)
}

/// Returns an additional error if schema errors prevent the rules from being evaluated.
pub(crate) fn blocked(errors: &[StatusCause]) -> Option<StatusCause> {
    const BLOCK: [&str; 5] = [
        "FieldValueNotSupported",
        "FieldValueRequired",
        "FieldValueTooLong",
        "FieldValueTooMany",
        "FieldValueTypeInvalid",
    ];
    let text = "some validation rules were not checked because the object was invalid; correct the existing errors to \
                complete validation";
    let blocks = errors.iter().any(|f| BLOCK.contains(&f.reason.as_str()));
    blocks.then(|| StatusCause::invalid("<nil>", "null", text))
}

/// Escapes a property name for use as a CEL identifier.
fn escaped(name: &str) -> String {
    const RESERVED: [&str; 17] = [
        "true",
        "false",
        "null",
        "in",
        "as",
        "break",
        "const",
        "continue",
        "else",
        "for",
        "function",
        "if",
        "import",
        "let",
        "loop",
        "package",
        "namespace",
    ];
    if RESERVED.contains(&name) || ["return", "var", "void", "while"].contains(&name) {
        return format!("__{name}__");
    }
    name.replace("__", "__underscores__")
        .replace('.', "__dot__")
        .replace('-', "__dash__")
        .replace('/', "__slash__")
}

/// Converts a value to CEL, keeping the fields in the schema and escaping their names.
fn to_cel(v: &Json, schema: &Json, depth: u32) -> Value {
    let preserve_unknown = schema.bool_at("x-kubernetes-preserve-unknown-fields") == Some(true);
    match v {
        Json::Obj(map) if depth < MAX_DEPTH => {
            let properties = schema.get("properties");
            let additional = schema.get("additionalProperties").filter(|a| matches!(a, Json::Obj(_)));
            let member = |(k, v): (&String, &Json)| match (properties.and_then(|p| p.get(k)), additional) {
                (Some(s), _) => Some((escaped(k).as_str().into(), to_cel(v, s, depth + 1))),
                (None, Some(s)) => Some((k.as_str().into(), to_cel(v, s, depth + 1))),
                _ if preserve_unknown || properties.is_none() => Some((k.as_str().into(), Value::from(v))),
                _ => None,
            };
            Value::Map(Rc::new(map.iter().filter_map(member).collect_tree()))
        }
        Json::Arr(items) if depth < MAX_DEPTH => match schema.get("items") {
            Some(s) => Value::list(items.iter().map(|i| to_cel(i, s, depth + 1))),
            None => Value::from(v),
        },
        Json::Int(i) if schema.str_at("type") == "number" => Value::Double(*i as f64),
        _ => Value::from(v),
    }
}

/// Converts the root object, which exposes only `name` and `generateName` of its metadata.
fn root(v: &Json, schema: &Json) -> Value {
    let Value::Map(map) = to_cel(v, schema, 0) else { return Value::Null };
    let mut map = (*map).clone();
    for name in ["apiVersion", "kind"] {
        map.insert(name.into(), v.str_at(name).into());
    }
    let mut meta = BTreeMap::new();
    for name in ["name", "generateName"] {
        if let Some(text) = v.get("metadata").and_then(|m| m.get(name)) {
            meta.insert(name.into(), Value::from(text));
        }
    }
    map.insert("metadata".into(), Value::Map(Rc::new(meta)));
    Value::Map(Rc::new(map))
}

/// Evaluates all rules and appends the failures to `errors`.
pub(crate) fn check(new: &Json, old: Option<&Json>, schema: &Json, errors: &mut Vec<StatusCause>) {
    walk(new, old.map(|old| Correlated { value: new, old, schema }), None, schema, "", errors, 0);
}

/// `around` is the nearest enclosing value that has an old one. It decides on ratcheting if `v` has none.
fn walk<'a>(
    v: &'a Json,
    old: Option<Correlated<'a>>,
    around: Option<Correlated<'a>>,
    schema: &Json,
    path: &str,
    errors: &mut Vec<StatusCause>,
    depth: u32,
) {
    if depth > MAX_DEPTH || v.is_null() {
        return;
    }
    let around = old.or(around);
    let rules = schema.items_at(RULES);
    if !rules.is_empty() {
        let of = |v: &Json| if depth == 0 { root(v, schema) } else { to_cel(v, schema, 0) };
        let mut names = Variables(IndexMap::from([("self", of(v))]));
        if let Some(Correlated { old, .. }) = old {
            names.0.insert("oldSelf", of(old));
        }
        for rule in rules {
            errors.extend(evaluate(rule, &names, v, around, schema, path));
        }
    }
    match v {
        Json::Obj(map) => {
            let additional = schema.get("additionalProperties").filter(|a| matches!(a, Json::Obj(_)));
            for (name, inner) in map {
                let known = schema.get("properties").and_then(|p| p.get(name));
                let child_path = match (known, path) {
                    (Some(_), "") => name.clone(),
                    (Some(_), _) => format!("{path}.{name}"),
                    _ => format!("{path}[{name}]"),
                };
                if let Some(s) = known.or(additional) {
                    walk(
                        inner,
                        old.and_then(|object| object.field(name)),
                        around,
                        s,
                        &child_path,
                        errors,
                        depth + 1,
                    );
                }
            }
        }
        Json::Arr(items) => {
            let Some(s) = schema.get("items") else { return };
            for (i, item) in items.iter().enumerate() {
                walk(
                    item,
                    old.and_then(|list| list.item(item)),
                    around,
                    s,
                    &format!("{path}[{i}]"),
                    errors,
                    depth + 1,
                );
            }
        }
        _ => {}
    }
}

/// Evaluates one rule.
fn evaluate(
    rule: &Json,
    names: &Variables,
    v: &Json,
    around: Option<Correlated<'_>>,
    schema: &Json,
    path: &str,
) -> Option<StatusCause> {
    let source = rule.str_at("rule");
    let (kind, error_path) = (schema.str_at("type"), if path.is_empty() { "<nil>" } else { path });
    let message = rule.str_at("message").trim();
    let description = if message.is_empty() { source.trim() } else { message };
    let program = match Program::new(source) {
        Ok(p) => p,
        Err(e) => {
            return Some(StatusCause::invalid(error_path, &quote(kind), &format!("rule compile error: {e}")));
        }
    };
    let before = program.names().contains("oldSelf");
    if before && !names.0.contains_key("oldSelf") {
        return None; // transition rules do not apply to creates
    }
    match program.eval(names) {
        Ok(Value::Bool(true)) => None,
        // Ratcheting: an unchanged value may remain invalid.
        _ if !before && around.is_some_and(Correlated::is_unchanged) => None,
        Err(e) => {
            let text = format!("{} evaluating rule: {description}", error_message(&e));
            Some(StatusCause::invalid(error_path, &quote(kind), &text))
        }
        Ok(_) => {
            let computed =
                Program::new(rule.str_at("messageExpression")).ok().and_then(|p| p.eval(names).ok());
            let detail = match computed {
                Some(Value::Text(t)) if !t.trim().is_empty() => t.trim().to_owned(),
                _ if !message.is_empty() => message.to_owned(),
                _ => format!("failed rule: {}", source.trim()),
            };
            let field = match rule.str_at("fieldPath") {
                "" => error_path.to_owned(),
                below => format!("{path}{below}").trim_start_matches('.').to_owned(),
            };
            let value = match v {
                Json::Str(s) => quote(s),
                other => other.to_text(),
            };
            Some(match rule.str_at("reason") {
                "FieldValueForbidden" => StatusCause::forbidden(&field, &detail),
                "FieldValueRequired" => StatusCause::required(&field, &detail),
                "FieldValueDuplicate" => StatusCause {
                    field,
                    reason: "FieldValueDuplicate".into(),
                    message: format!("Duplicate value: {value}"),
                },
                _ if matches!(v, Json::Obj(_) | Json::Arr(_)) => StatusCause {
                    field,
                    reason: "FieldValueInvalid".into(),
                    message: format!("Invalid value: {detail}"),
                },
                _ => StatusCause::invalid(&field, &value, &detail),
            })
        }
    }
}
