//! The Secrets of the workload and their changes, reduced to what the checks compare.

use apimachinery::json;
use apimachinery::json::Json;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use std::collections::BTreeMap;

/// The path of the workload's Secrets.
pub(crate) const COLLECTION: &str = "/api/v1/namespaces/default/secrets";

/// The entries of a Secret, without their base64 encoding.
pub type Data = BTreeMap<String, String>;

/// One version of a Secret.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Secret {
    /// Its resourceVersion.
    pub revision: i64,
    /// Its entries.
    pub data: Data,
}

impl Secret {
    pub(crate) fn from_json(object: &Json) -> Secret {
        let decode = |value: &Json| STANDARD.decode(value.as_str().unwrap_or_default()).unwrap_or_default();
        let entries = object.get("data").and_then(Json::as_obj).into_iter().flat_map(|data| data.iter());
        let data = entries.map(|(key, value)| (key.clone(), String::from_utf8_lossy(&decode(value)).into()));
        Secret { revision: resource_version(object), data: data.collect() }
    }
}

/// Returns the resourceVersion of an object or a list, or 0.
pub(crate) fn resource_version(object: &Json) -> i64 {
    object.str_at("metadata.resourceVersion").parse().unwrap_or(0)
}

/// Returns a Secret as the body of a create, an update or a merge patch.
pub(crate) fn manifest(name: &str, data: &Data) -> Json {
    let data: Json =
        data.iter().map(|(key, value)| (key.clone(), Json::from(STANDARD.encode(value)))).collect();
    json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "data": data})
}

/// A change in storage, or the watch event that reports it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Change {
    pub kind: ChangeKind,
    pub name: String,
    /// For a deletion, the last data with the revision of the deletion.
    pub secret: Secret,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ChangeKind {
    Added,
    Modified,
    Deleted,
}
