//! Pruning and defaulting of custom resources by their structural schema.

use super::schema_validation::{MAX_DEPTH, ROOT_FIELDS};
use apimachinery::json::Json;

pub(super) fn prune(
    v: &mut Json,
    schema: &Json,
    root: bool,
    path: &str,
    pruned: &mut Vec<String>,
    depth: u32,
) {
    if depth > MAX_DEPTH || schema.bool_at("x-kubernetes-preserve-unknown-fields") == Some(true) {
        return;
    }
    match v {
        Json::Obj(map) => {
            let names: Vec<String> = map.keys().cloned().collect();
            for name in names {
                if root && ROOT_FIELDS.contains(&name.as_str()) {
                    continue;
                }
                let child_path = if path.is_empty() { name.clone() } else { format!("{path}.{name}") };
                let child = schema
                    .get("properties")
                    .and_then(|p| p.get(&name))
                    .or_else(|| schema.get("additionalProperties").filter(|a| matches!(a, Json::Obj(_))));
                let embedded = schema.bool_at("x-kubernetes-embedded-resource") == Some(true)
                    && ROOT_FIELDS.contains(&name.as_str());
                match child {
                    Some(s) => {
                        if let Some(inner) = map.get_mut(&name) {
                            prune(inner, s, false, &child_path, pruned, depth + 1);
                        }
                    }
                    None if embedded || schema.get("additionalProperties") == Some(&Json::Bool(true)) => {}
                    None => {
                        map.remove(&name);
                        pruned.push(child_path);
                    }
                }
            }
        }
        Json::Arr(items) => {
            if let Some(s) = schema.get("items") {
                for (i, item) in items.iter_mut().enumerate() {
                    prune(item, s, false, &format!("{path}[{i}]"), pruned, depth + 1);
                }
            }
        }
        _ => {}
    }
}

pub(super) fn apply_defaults(v: &mut Json, schema: &Json, depth: u32) {
    if depth > MAX_DEPTH {
        return;
    }
    match v {
        Json::Obj(map) => {
            if let Some(Json::Obj(properties)) = schema.get("properties") {
                for (name, s) in properties {
                    let nullable = s.bool_at("nullable") == Some(true);
                    if let Some(d) = s.get("default")
                        && map.get(name).is_none_or(|v| v.is_null() && !nullable)
                    {
                        map.insert(name.clone(), d.clone());
                    }
                    if let Some(inner) = map.get_mut(name) {
                        apply_defaults(inner, s, depth + 1);
                    }
                }
            }
            if let Some(s @ Json::Obj(_)) = schema.get("additionalProperties") {
                for inner in map.values_mut() {
                    apply_defaults(inner, s, depth + 1);
                }
            }
        }
        Json::Arr(items) => {
            if let Some(s) = schema.get("items") {
                items.iter_mut().for_each(|i| apply_defaults(i, s, depth + 1));
            }
        }
        _ => {}
    }
}
