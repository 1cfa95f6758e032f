//! Tracks field ownership in `metadata.managedFields` (`pkg/util/managedfields`).
//!
//! On [`update`], the new object is compared with the live one. The request's manager takes over the added
//! and modified paths, and removed paths lose all owners. [`apply`] implements server-side apply.

mod apply;
mod compare;
mod set;
mod shape;
mod typed;
mod validate;

pub use apply::{Apply, Conflicts, apply};
pub use compare::{Comparison, compare};
pub use set::{PathElement, Scalar, Set};
pub use shape::{ListRule, Shape};
pub use validate::validate;

use crate::json::Json;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::mem::take;
use std::sync::LazyLock;

/// Identifies a managedFields entry. Sorts like upstream's manager identifiers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ManagerId {
    /// Field manager name, such as `kubectl-create`.
    pub manager: String,
    /// `Apply` or `Update`.
    pub operation: String,
    /// Empty for `Apply`.
    pub api_version: String,
    /// Subresource of the request, such as `status`; may be empty.
    pub subresource: String,
}

/// The fields owned by one manager.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionedSet {
    /// API version that the paths refer to.
    pub api_version: String,
    /// Time of the last change in RFC 3339; empty if unknown.
    pub time: String,
    /// The owned paths.
    pub set: Set,
}

/// All entries of an object.
pub type Managers = BTreeMap<ManagerId, VersionedSet>;

/// One entry ready to be stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The manager and operation.
    pub id: ManagerId,
    /// API version that the paths refer to.
    pub api_version: String,
    /// Time of the last change in RFC 3339; empty if unknown.
    pub time: String,
    /// The owned paths as `FieldsV1` JSON.
    pub fields_v1: Vec<u8>,
}

const MAX_UPDATE_MANAGERS: usize = 10;

/// Paths that are never tracked.
static NEVER_TRACKED: LazyLock<Set> = LazyLock::new(|| {
    Set::of_fields(&[
        "apiVersion",
        "kind",
        "metadata",
        "metadata.name",
        "metadata.namespace",
        "metadata.creationTimestamp",
        "metadata.selfLink",
        "metadata.uid",
        "metadata.clusterName",
        "metadata.generation",
        "metadata.managedFields",
        "metadata.resourceVersion",
    ])
});

/// Decodes `metadata.managedFields`, or returns `None` if an entry is invalid.
pub fn decode(list: &[Json]) -> Option<Managers> {
    let mut out = Managers::new();
    for e in list {
        let operation = e.str_at("operation");
        if !["Apply", "Update"].contains(&operation) || e.str_at("fieldsType") != "FieldsV1" {
            return None;
        }
        let api_version = e.str_at("apiVersion").to_owned();
        if api_version.is_empty() {
            return None;
        }
        let id = ManagerId {
            manager: e.str_at("manager").to_owned(),
            operation: operation.to_owned(),
            api_version: if operation == "Apply" { String::new() } else { api_version.clone() },
            subresource: e.str_at("subresource").to_owned(),
        };
        let set = match e.get("fieldsV1") {
            None | Some(Json::Null) => Set::default(),
            Some(f) => Set::from_json(f)?,
        };
        out.insert(id, VersionedSet { api_version, time: e.str_at("time").to_owned(), set });
    }
    Some(out)
}

/// Returns whether the client requests a reset by sending `[]` or `[{}]`.
pub fn is_reset(list: &Json) -> bool {
    match list {
        Json::Arr(l) if l.is_empty() => true,
        Json::Arr(l) if l.len() == 1 => match &l[0] {
            Json::Obj(m) => m.values().all(|v| match v {
                Json::Str(s) => s.is_empty(),
                v => v.is_null(),
            }),
            _ => false,
        },
        _ => false,
    }
}

/// A request that updates an object.
#[derive(Clone, Copy)]
pub struct Update<'a> {
    /// The live object; on create, an empty object of the kind.
    pub live: &'a Json,
    /// The object in the request.
    pub new: &'a Json,
    /// Shape of the kind.
    pub shape: &'a Shape<'a>,
    /// Version of the request.
    pub api_version: &'a str,
    /// Subresource of the request, such as `status`; may be empty.
    pub subresource: &'a str,
    /// Name of the manager.
    pub manager: &'a str,
    /// The current time in RFC 3339.
    pub now: &'a str,
    /// Paths that the strategy resets, which this request therefore cannot own.
    pub reset_fields: &'a Set,
}

/// Returns the managedFields after a create or update, or `None` if the object is not tracked.
pub fn update(update: &Update<'_>) -> Option<Vec<Entry>> {
    let [live_list, new_list] =
        [update.live, update.new].map(|o| o.at("metadata.managedFields").unwrap_or(&Json::Null));
    let decoded = |list: &Json| list.as_arr().and_then(|l| decode(l));
    let managers = if update.subresource.is_empty() && is_reset(new_list) {
        Managers::new()
    } else {
        let own = if update.subresource.is_empty() { decoded(new_list) } else { None };
        own.filter(|m| !m.is_empty()).or_else(|| decoded(live_list)).unwrap_or_default()
    };
    let creating = update.live.str_at("metadata.uid").is_empty();
    if managers.is_empty() && !creating {
        return None;
    }
    let managers = apply_update(
        managers,
        &without_managed_fields(update.live),
        &without_managed_fields(update.new),
        update,
    );
    Some(encode(cap_update_managers(managers)))
}

fn without_managed_fields(o: &Json) -> Cow<'_, Json> {
    let mut o = Cow::Borrowed(o);
    if o.at("metadata.managedFields").is_some() {
        o.to_mut().remove_at("metadata.managedFields");
    }
    o
}

fn apply_update(mut managers: Managers, live: &Json, new: &Json, u: &Update<'_>) -> Managers {
    let diff = compare(live, new, u.shape).without(u.reset_fields);
    let changed = diff.modified.union(diff.added);
    for owned in managers.values_mut() {
        owned.set = take(&mut owned.set).difference(&changed).difference(&diff.removed);
    }
    managers.retain(|_, o| !o.set.is_empty());
    let set = changed.difference(&NEVER_TRACKED);
    if !set.is_empty() {
        let id = ManagerId {
            manager: u.manager.to_owned(),
            operation: "Update".to_owned(),
            api_version: u.api_version.to_owned(),
            subresource: u.subresource.to_owned(),
        };
        let own = managers.remove(&id).map(|o| o.set).unwrap_or_default();
        let set = set.union(own);
        managers
            .insert(id, VersionedSet { api_version: u.api_version.to_owned(), time: u.now.to_owned(), set });
    }
    managers
}

/// Merges the oldest Update entries beyond the limit into one `ancient-changes` entry per version.
fn cap_update_managers(mut managers: Managers) -> Managers {
    let mut updaters: Vec<(String, ManagerId)> = managers
        .iter()
        .filter(|(id, _)| id.operation == "Update")
        .map(|(id, o)| (o.time.clone(), id.clone()))
        .collect();
    if updaters.len() <= MAX_UPDATE_MANAGERS {
        return managers;
    }
    updaters.sort();
    let mut length = updaters.len();
    let mut first_of: BTreeMap<String, ManagerId> = BTreeMap::new();
    for (_, id) in updaters {
        if length <= MAX_UPDATE_MANAGERS {
            break;
        }
        let Some(owned) = managers.get(&id).cloned() else { continue };
        let bucket = ManagerId {
            manager: "ancient-changes".to_owned(),
            operation: "Update".to_owned(),
            api_version: owned.api_version.clone(),
            subresource: String::new(),
        };
        let Some(first) = first_of.get(&owned.api_version) else {
            first_of.insert(owned.api_version.clone(), id);
            continue;
        };
        if !managers.contains_key(&bucket)
            && let Some(earlier) = managers.remove(first)
        {
            managers.insert(bucket.clone(), earlier);
        }
        managers.remove(&id);
        if let Some(b) = managers.get_mut(&bucket) {
            b.set = take(&mut b.set).union(owned.set);
            b.time = owned.time;
        }
        length -= 1;
    }
    managers
}

fn encode(managers: Managers) -> Vec<Entry> {
    let mut out: Vec<Entry> = managers
        .into_iter()
        .map(|(id, o)| Entry { id, api_version: o.api_version, time: o.time, fields_v1: o.set.to_text() })
        .collect();
    out.sort_by(|a, b| {
        let key = |e: &Entry| {
            (
                e.id.operation.clone(),
                e.time.clone(),
                e.id.manager.clone(),
                e.api_version.clone(),
                e.id.subresource.clone(),
            )
        };
        key(a).cmp(&key(b))
    });
    out
}

/// Returns `fieldManager`, or else the User-Agent up to its first slash, truncated to 128 characters.
pub fn manager_name(field_manager: &str, user_agent: &str) -> String {
    if !field_manager.is_empty() {
        return field_manager.to_owned();
    }
    let prefix = user_agent.split('/').next().unwrap_or("");
    let printable: String = prefix.chars().filter(|c| !c.is_control()).collect();
    if printable.is_empty() { "unknown".to_owned() } else { printable.chars().take(128).collect() }
}
