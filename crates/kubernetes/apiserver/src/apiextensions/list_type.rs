//! Enforces `x-kubernetes-list-type`: the items of a `set` and the keys of a `map` must be unique.

use super::pruning::member_schema;
use apimachinery::errors::StatusCause;
use apimachinery::field::{FieldError, Path};
use apimachinery::json::Json;
use indexmap::IndexMap;

/// Returns an error for the second occurrence of each duplicate.
pub(super) fn check(object: &Json, schema: &Json) -> Vec<StatusCause> {
    let mut errors = Vec::new();
    check_value(object, schema, &Path::default(), &mut errors);
    errors.into_iter().map(StatusCause::from).collect()
}

fn check_value(value: &Json, schema: &Json, path: &Path, errors: &mut Vec<FieldError>) {
    match value {
        Json::Obj(members) => {
            for (name, member) in members {
                let Some(inner) = member_schema(schema, name) else { continue };
                let path = if schema.get("properties").is_some() { path.child(name) } else { path.key(name) };
                check_value(member, inner, &path, errors);
            }
        }
        Json::Arr(items) => {
            check_list(items, schema, path, errors);
            let Some(inner) = schema.get("items") else { return };
            items.iter().enumerate().for_each(|(i, item)| check_value(item, inner, &path.index(i), errors));
        }
        _ => {}
    }
}

fn check_list(items: &[Json], schema: &Json, path: &Path, errors: &mut Vec<FieldError>) {
    let keys: Vec<Json> = match schema.str_at("x-kubernetes-list-type") {
        "set" => items.to_vec(),
        "map" => {
            if let Some(i) = items.iter().position(|item| !matches!(item, Json::Obj(_) | Json::Null)) {
                let detail = "must be an object for an array of list-type map";
                return errors.push(FieldError::invalid(&path.index(i), &items[i], detail));
            }
            let names = || schema.items_at("x-kubernetes-list-map-keys").iter().filter_map(Json::as_str);
            let key =
                |item: &Json| names().filter_map(|name| Some((name, item.get(name)?.clone()))).collect();
            items.iter().map(key).collect()
        }
        _ => return,
    };
    let mut occurrences = IndexMap::new();
    for (i, key) in keys.iter().enumerate() {
        if *occurrences.entry(key.to_vec()).and_modify(|count| *count += 1).or_insert(1) == 2 {
            errors.push(FieldError::duplicate(&path.index(i), key));
        }
    }
}
