//! Evaluates the CEL rules in `x-kubernetes-validations`
//! (`apiextensions-apiserver/pkg/apiserver/schema/cel`).
//!
//! Unlike upstream, rules are compiled when an object is validated, and their cost is bounded but not
//! estimated. An unknown function is reported as not modelled.

use apimachinery::errors::StatusCause;
use apimachinery::json::Json;
use cel::{EvalError, Program, Scope, Value};
use gocompat::strconv::quote;
use std::collections::BTreeMap;
use std::rc::Rc;

const RULES: &str = "x-kubernetes-validations";
const DEPTH: u32 = 200;

/// The variables of an expression.
pub(crate) struct Names(pub(crate) BTreeMap<&'static str, Value>);

impl Scope for Names {
    fn variable(&self, name: &str) -> Option<Result<Value, String>> {
        self.0.get(name).cloned().map(Ok)
    }
    fn call(&self, _: &str, _: &[Value]) -> Option<Result<Value, String>> {
        None
    }
}

/// Formats an error like cel-go.
pub(crate) fn why(e: &EvalError) -> String {
    match e {
        EvalError::NoKey { key, .. } => format!("no such key: {key}"),
        EvalError::NoFunction(text) => format!("not modelled here: {text}"),
        other => other.to_string(),
    }
}

/// Returns the direct subschemas.
fn parts(schema: &Json) -> impl Iterator<Item = &Json> {
    let properties = schema.get("properties").and_then(Json::as_obj).into_iter().flat_map(|p| p.values());
    properties.chain(schema.get("items")).chain(schema.get("additionalProperties"))
}

/// Returns whether the schema or any subschema has rules.
pub(crate) fn any(schema: &Json) -> bool {
    !schema.items_at(RULES).is_empty() || parts(schema).any(any)
}

/// Returns an additional error if schema errors prevent the rules from being evaluated.
pub(crate) fn blocked(faults: &[StatusCause]) -> Option<StatusCause> {
    const BLOCK: [&str; 5] = [
        "FieldValueNotSupported",
        "FieldValueRequired",
        "FieldValueTooLong",
        "FieldValueTooMany",
        "FieldValueTypeInvalid",
    ];
    let text = "some validation rules were not checked because the object was invalid; correct the existing errors to \
                complete validation";
    let blocks = faults.iter().any(|f| BLOCK.contains(&f.reason.as_str()));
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
fn seen(v: &Json, schema: &Json, depth: u32) -> Value {
    let free = schema.bool_at("x-kubernetes-preserve-unknown-fields") == Some(true);
    match v {
        Json::Obj(map) if depth < DEPTH => {
            let properties = schema.get("properties");
            let others = schema.get("additionalProperties").filter(|a| matches!(a, Json::Obj(_)));
            let member = |(k, v): (&String, &Json)| match (properties.and_then(|p| p.get(k)), others) {
                (Some(s), _) => Some((escaped(k).as_str().into(), seen(v, s, depth + 1))),
                (None, Some(s)) => Some((k.as_str().into(), seen(v, s, depth + 1))),
                _ if free || properties.is_none() => Some((k.as_str().into(), Value::from(v))),
                _ => None,
            };
            Value::Map(Rc::new(map.iter().filter_map(member).collect()))
        }
        Json::Arr(items) if depth < DEPTH => match schema.get("items") {
            Some(s) => Value::list(items.iter().map(|i| seen(i, s, depth + 1))),
            None => Value::from(v),
        },
        Json::Int(i) if schema.str_at("type") == "number" => Value::Double(*i as f64),
        _ => Value::from(v),
    }
}

/// Converts the root object, which exposes only `name` and `generateName` of its metadata.
fn root(v: &Json, schema: &Json) -> Value {
    let Value::Map(map) = seen(v, schema, 0) else { return Value::Null };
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
pub(crate) fn check(new: &Json, old: Option<&Json>, schema: &Json, faults: &mut Vec<StatusCause>) {
    walk(new, old, schema, "", faults, 0);
}

fn walk(v: &Json, old: Option<&Json>, schema: &Json, path: &str, faults: &mut Vec<StatusCause>, depth: u32) {
    if depth > DEPTH || v.is_null() {
        return;
    }
    let rules = schema.items_at(RULES);
    if !rules.is_empty() {
        let of = |v: &Json| if depth == 0 { root(v, schema) } else { seen(v, schema, 0) };
        let mut names = Names(BTreeMap::from([("self", of(v))]));
        if let Some(old) = old {
            names.0.insert("oldSelf", of(old));
        }
        for rule in rules {
            faults.extend(ask(rule, &names, v, old, schema, path));
        }
    }
    match v {
        Json::Obj(map) => {
            let others = schema.get("additionalProperties").filter(|a| matches!(a, Json::Obj(_)));
            for (name, inner) in map {
                let known = schema.get("properties").and_then(|p| p.get(name));
                let here = match (known, path) {
                    (Some(_), "") => name.clone(),
                    (Some(_), _) => format!("{path}.{name}"),
                    _ => format!("{path}[{name}]"),
                };
                if let Some(s) = known.or(others) {
                    walk(inner, old.and_then(|o| o.get(name)), s, &here, faults, depth + 1);
                }
            }
        }
        Json::Arr(items) => {
            let Some(s) = schema.get("items") else { return };
            let keys = schema.items_at("x-kubernetes-list-map-keys");
            let same = |a: &Json, b: &Json| {
                !keys.is_empty() && keys.iter().filter_map(Json::as_str).all(|k| a.get(k) == b.get(k))
            };
            for (i, item) in items.iter().enumerate() {
                let before = old.and_then(Json::as_arr).and_then(|o| o.iter().find(|o| same(o, item)));
                walk(item, before, s, &format!("{path}[{i}]"), faults, depth + 1);
            }
        }
        _ => {}
    }
}

/// Evaluates one rule.
fn ask(
    rule: &Json,
    names: &Names,
    v: &Json,
    old: Option<&Json>,
    schema: &Json,
    path: &str,
) -> Option<StatusCause> {
    let source = rule.str_at("rule");
    let (kind, shown) = (schema.str_at("type"), if path.is_empty() { "<nil>" } else { path });
    let message = rule.str_at("message").trim();
    let called = if message.is_empty() { source.trim() } else { message };
    let program = match Program::new(source) {
        Ok(p) => p,
        Err(e) => {
            return Some(StatusCause::invalid(shown, &quote(kind), &format!("rule compile error: {e}")));
        }
    };
    let before = program.names().contains("oldSelf");
    if before && old.is_none() {
        return None; // a rule about changes
    }
    match program.eval(names) {
        Ok(Value::Bool(true)) => None,
        // Ratcheting: an unchanged value may remain invalid.
        _ if !before && old == Some(v) => None,
        Err(e) => {
            let text = format!("{} evaluating rule: {called}", why(&e));
            Some(StatusCause::invalid(shown, &quote(kind), &text))
        }
        Ok(_) => {
            let own = Program::new(rule.str_at("messageExpression")).ok().and_then(|p| p.eval(names).ok());
            let detail = match own {
                Some(Value::Text(t)) if !t.trim().is_empty() => t.trim().to_owned(),
                _ if !message.is_empty() => message.to_owned(),
                _ => format!("failed rule: {}", source.trim()),
            };
            let field = match rule.str_at("fieldPath") {
                "" => shown.to_owned(),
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
