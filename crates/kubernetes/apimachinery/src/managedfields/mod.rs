//! Tracks field ownership in `metadata.managedFields` (`pkg/util/managedfields`).
//!
//! On [`update`], the new object is compared with the live one. The request's manager takes over the added
//! and modified paths, and removed paths lose all owners. [`apply`] implements server-side apply.

mod apply;
mod compare;
mod node;
mod scale;
mod set;
mod shape;
mod typed;
mod validate;
mod versions;

pub use apply::{Apply, ApplyError, Conflicts, apply, path_text};
pub use compare::{Comparison, compare};
pub use node::Node;
pub use scale::{ReplicaOwners, SCALE_VERSION};
pub use set::{PathElement, Scalar, Set};
pub use shape::{ListRule, Shape};
pub use typed::field_set;
pub use validate::{Duplicates, validate};
pub use versions::Versions;

use crate::catalog::Gvk;
use crate::json::{Json, parse_node};
use crate::object::Struct;
use crate::time::Time;
use crate::types::metav1::ManagedFieldsEntry;
use indexmap::IndexMap;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::mem::take;
use std::sync::LazyLock;

/// Identifies a managedFields entry. Sorts like upstream's manager identifiers.
#[derive(Clone, Debug, PartialEq, Eq)]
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

impl Ord for ManagerId {
    fn cmp(&self, other: &ManagerId) -> Ordering {
        // Upstream compares JSON, in which the comma before a subresource precedes the closing brace.
        let [a, b] = [self, other].map(|id| {
            (&id.manager, &id.operation, &id.api_version, id.subresource.is_empty(), &id.subresource)
        });
        a.cmp(&b)
    }
}

impl PartialOrd for ManagerId {
    fn partial_cmp(&self, other: &ManagerId) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// The fields owned by one manager.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionedSet {
    /// API version that the paths refer to.
    pub api_version: String,
    /// Time of the last change in whole seconds, if known.
    pub time: Option<Time>,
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
    /// Time of the last change in whole seconds, if known.
    pub time: Option<Time>,
    /// The owned paths as `FieldsV1` JSON.
    pub fields_v1: Vec<u8>,
}

const MAX_UPDATE_MANAGERS: usize = 10;

/// Paths that are never tracked. Upstream: `stripMetaManager`.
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

/// Returns the fields that each manager of an object owns, or `None` if an entry of its `managedFields` is invalid.
/// Upstream: `DecodeManagedFields`.
pub fn managers(object: &dyn Tracked) -> Option<Managers> {
    let mut out = Managers::new();
    for e in object.entries()? {
        let (operation, api_version) = (e.operation(), e.api_version().to_owned());
        if !["Apply", "Update"].contains(&operation)
            || e.fields_type() != "FieldsV1"
            || api_version.is_empty()
        {
            return None;
        }
        let id = ManagerId {
            manager: e.manager().to_owned(),
            operation: operation.to_owned(),
            api_version: if operation == "Apply" { String::new() } else { api_version.clone() },
            subresource: e.subresource().to_owned(),
        };
        let set = match e.fields_v1() {
            Some(text) if !text.is_empty() => Set::from_json(&parse_node(text).ok()?)?,
            _ => Set::default(),
        };
        out.insert(id, VersionedSet { api_version, time: e.time(), set });
    }
    Some(out)
}

/// A request that updates an object, which is a [`Json`] or a [`Struct`].
pub struct Update<'a, T = Json> {
    /// The live object; on create, an empty object of the kind.
    pub live: &'a T,
    /// The object in the request.
    pub new: &'a T,
    /// Shape of the kind.
    pub shape: &'a Shape<'a>,
    /// Version of the request.
    pub api_version: &'a str,
    /// Subresource of the request, such as `status`; may be empty.
    pub subresource: &'a str,
    /// Name of the manager.
    pub manager: &'a str,
    /// The current time in whole seconds; `None` leaves the entry without one.
    pub now: Option<Time>,
    /// Paths that the strategy resets, which this request therefore cannot own.
    pub reset_fields: &'a Set,
    /// Without this, every version is taken to have the same fields.
    pub versions: Option<&'a dyn Versions>,
}

/// An in-memory form of an object whose fields can be tracked.
pub trait Tracked {
    /// Returns the whole object.
    fn node(&self) -> Node<'_>;
    /// Returns whether the object has a UID, which is false before it is created.
    fn has_uid(&self) -> bool;
    /// Returns `metadata.managedFields`, or `None` if an entry is malformed.
    fn entries(&self) -> Option<Vec<ManagedFieldsEntry>>;
    /// Returns whether the client requests a reset by sending `[{}]` or `[]`.
    fn requests_reset(&self) -> bool;
}

impl Tracked for Json {
    fn node(&self) -> Node<'_> {
        self.into()
    }

    fn has_uid(&self) -> bool {
        !self.str_at("metadata.uid").is_empty()
    }

    fn entries(&self) -> Option<Vec<ManagedFieldsEntry>> {
        self.items_at("metadata.managedFields")
            .iter()
            .map(|e| ManagedFieldsEntry::from_json(e).ok())
            .collect()
    }

    fn requests_reset(&self) -> bool {
        match self.at("metadata.managedFields").and_then(Json::as_arr).map(Vec::as_slice) {
            Some([]) => true,
            Some([Json::Obj(entry)]) => entry.values().all(|v| v.is_null() || v.as_str() == Some("")),
            _ => false,
        }
    }
}

impl Tracked for Struct {
    fn node(&self) -> Node<'_> {
        self.into()
    }

    fn has_uid(&self) -> bool {
        !self.uid().is_empty()
    }

    fn entries(&self) -> Option<Vec<ManagedFieldsEntry>> {
        Some(self.metadata().managed_fields().to_vec())
    }

    fn requests_reset(&self) -> bool {
        let entries = self.metadata().managed_fields();
        self.metadata().as_struct().get("managedFields").is_some()
            && entries.len() <= 1
            && entries.iter().flat_map(|e| e.as_struct().iter()).all(|(f, v)| v.is_zero(&f.kind))
    }
}

/// Names an object in an error, as `default/web; apps/v1, Kind=Deployment`.
pub fn describe(object: &Json) -> String {
    let (namespace, name) = (object.str_at("metadata.namespace"), object.str_at("metadata.name"));
    format!("{namespace}/{name}; {}", Gvk::of_json(object))
}

/// Checks the types in a custom resource. Decoding has checked those in a built-in kind.
fn check_types(object: Node<'_>, shape: &Shape<'_>) -> Result<(), String> {
    match (object, shape) {
        (Node::Json(json), Shape::Custom(_)) => validate(json, shape, Duplicates::Allowed),
        _ => Ok(()),
    }
}

/// Returns the managedFields after a create or update. An existing object without any stays untracked.
///
/// # Errors
/// Fails if a custom resource does not fit the request's version or that of an entry.
pub fn update<T: Tracked>(update: &Update<'_, T>) -> Result<Vec<Entry>, String> {
    let (live, new) = (update.live, update.new);
    let managers = if update.subresource.is_empty() && new.requests_reset() {
        Managers::new()
    } else {
        let own = if update.subresource.is_empty() { managers(new) } else { None };
        own.filter(|m| !m.is_empty()).or_else(|| managers(live)).unwrap_or_default()
    };
    if managers.is_empty() && live.has_uid() {
        return Ok(Vec::new());
    }
    Ok(encode(cap_update_managers(apply_update(managers, update)?)))
}

fn apply_update<T: Tracked>(mut managers: Managers, u: &Update<'_, T>) -> Result<Managers, String> {
    let (live, new) = (u.live.node(), u.new.node());
    for (which, object) in [("new", new), ("live", live)] {
        check_types(object, u.shape).map_err(|e| {
            format!("failed to convert {which} object ({}) to smd typed: {e}", describe(&object.to_json()))
        })?;
    }
    let failed = |e: String| format!("failed to update ManagedFields ({}): {e}", describe(&new.to_json()));
    u.reconcile(live, &mut managers).map_err(failed)?;
    let mut changes = u.changes(live, new, &mut managers).map_err(failed)?;
    for owned in managers.values_mut() {
        let diff = &changes[&owned.api_version];
        owned.set = take(&mut owned.set).difference(&diff.changed).difference(&diff.removed);
    }
    managers.retain(|_, o| !o.set.is_empty());
    let set = changes
        .swap_remove(u.api_version)
        .map(|own| own.changed.difference(&NEVER_TRACKED))
        .unwrap_or_default();
    if !set.is_empty() {
        let id = ManagerId {
            manager: u.manager.to_owned(),
            operation: "Update".to_owned(),
            api_version: u.api_version.to_owned(),
            subresource: u.subresource.to_owned(),
        };
        let own = managers.remove(&id).map(|o| o.set).unwrap_or_default();
        let set = set.union(own);
        managers.insert(id, VersionedSet { api_version: u.api_version.to_owned(), time: u.now, set });
    }
    Ok(managers)
}

/// Merges the oldest Update entries beyond the limit into one `ancient-changes` entry per version.
/// Upstream: `capUpdateManagers`.
fn cap_update_managers(mut managers: Managers) -> Managers {
    let mut updaters: Vec<(Option<Time>, ManagerId)> = managers
        .iter()
        .filter(|(id, _)| id.operation == "Update")
        .map(|(id, o)| (o.time, id.clone()))
        .collect();
    if updaters.len() <= MAX_UPDATE_MANAGERS {
        return managers;
    }
    updaters.sort();
    let mut length = updaters.len();
    let mut first_of: IndexMap<String, ManagerId> = IndexMap::new();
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
    fn key(e: &Entry) -> (&str, Option<Time>, &str, &str, &str) {
        (&e.id.operation, e.time, &e.id.manager, &e.api_version, &e.id.subresource)
    }
    out.sort_by(|a, b| key(a).cmp(&key(b)));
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
