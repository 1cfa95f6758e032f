//! Builds status patches.

use apimachinery::json::Json;
use kube_client::object;

/// Returns a strategic merge patch that sets one field of a Pod's or Node's status.
pub fn status(old: &Json, field: &str, value: Json) -> Json {
    let old = old.get("status").cloned().unwrap_or_default();
    let mut new = if old.is_null() { Json::obj() } else { old.clone() };
    new.set_at(field, value);
    object([("status", diff(&old, &new))])
}

/// Returns the members of a status that differ, whole.
pub fn diff(old: &Json, new: &Json) -> Json {
    let (Json::Obj(new), old) = (new, old.as_obj()) else { return Json::obj() };
    new.iter()
        .filter(|(k, v)| old.and_then(|o| o.get(*k)) != Some(v))
        .map(|(k, v)| (k.clone(), v.clone()))
        .collect()
}
