//! Pruning and defaulting of custom resources by their structural schema.

use super::schema_validation::ROOT_FIELDS;
use apimachinery::json::Json;

/// Returns the schema of the member `name` of an object.
pub(super) fn member_schema<'a>(schema: &'a Json, name: &str) -> Option<&'a Json> {
    let property = schema.get("properties").and_then(|properties| properties.get(name));
    property.or_else(|| schema.get("additionalProperties").filter(|additional| additional.as_obj().is_some()))
}

pub(super) fn is_set(schema: &Json, flag: &str) -> bool {
    schema.get(flag) == Some(&Json::Bool(true))
}

/// Removes the fields that `schema` does not declare, and returns their paths. Also removes each null that is neither
/// nullable nor about to be defaulted.
pub(super) fn prune(object: &mut Json, schema: &Json) -> Vec<String> {
    let mut pruned = Vec::new();
    prune_value(object, schema, false, &mut String::new(), &mut pruned);
    pruned
}

/// `preserve` is set for the items of a list that preserves unknown fields.
fn prune_value(value: &mut Json, schema: &Json, preserve: bool, path: &mut String, pruned: &mut Vec<String>) {
    let preserve = preserve || is_set(schema, "x-kubernetes-preserve-unknown-fields");
    let parent = path.len();
    match value {
        Json::Obj(members) => {
            let is_resource = parent == 0 || is_set(schema, "x-kubernetes-embedded-resource");
            members.retain(|name, member| {
                if is_resource && ROOT_FIELDS.contains(&name.as_str()) {
                    return true;
                }
                path.truncate(parent);
                path.extend([if parent == 0 { "" } else { "." }, name]);
                let Some(schema) = member_schema(schema, name) else {
                    let keep = preserve || is_set(schema, "additionalProperties");
                    pruned.extend((!keep).then(|| path.clone()));
                    return keep;
                };
                prune_value(member, schema, false, path, pruned);
                !member.is_null() || is_set(schema, "nullable") || schema.get("default").is_some()
            });
        }
        Json::Arr(items) => {
            let Some(schema) = schema.get("items") else { return };
            for (i, item) in items.iter_mut().enumerate() {
                path.truncate(parent);
                path.push_str(&format!("[{i}]"));
                prune_value(item, schema, preserve, path, pruned);
            }
        }
        _ => {}
    }
}

/// Sets the default of each missing field, and of each null that is not nullable.
pub(super) fn apply_defaults(value: &mut Json, schema: &Json) {
    if let Some(default) = schema.get("default").filter(|_| value.is_null() && !is_set(schema, "nullable")) {
        *value = default.clone();
    }
    match value {
        Json::Obj(members) => {
            for (name, property) in schema.get("properties").and_then(Json::as_obj).into_iter().flatten() {
                if let Some(default) = property.get("default") {
                    members.entry(name.clone()).or_insert_with(|| default.clone());
                }
            }
            for (name, member) in members {
                if let Some(schema) = member_schema(schema, name) {
                    apply_defaults(member, schema);
                }
            }
        }
        Json::Arr(items) => {
            if let Some(schema) = schema.get("items") {
                items.iter_mut().for_each(|item| apply_defaults(item, schema));
            }
        }
        _ => {}
    }
}
