//! Server-side apply: merges a manifest into the live object and prunes fields that its manager no longer
//! applies and no other manager owns. Changing another manager's field is a conflict unless forced.
//!
//! Follows `merge.Updater` in `sigs.k8s.io/structured-merge-diff`.

use super::set::{PathElement, Set};
use super::shape::Shape;
use super::typed::{field_set, merge, with_parents, without};
use super::{Duplicates, check_types, describe, validate};
use super::{Entry, ManagerId, Managers, NEVER_TRACKED, Update, VersionedSet, apply_update, compare, encode};
use crate::catalog::Gvk;
use crate::json::Json;
use crate::meta::TOTAL_ANNOTATION_SIZE_LIMIT;
use collect::CollectTree;
use gocompat::strconv::quote;
use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;

/// This manager may take over fields set by client-side apply without a conflict.
const KUBECTL: &str = "kubectl";
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";
/// Owns the existing fields when an object without managedFields is first applied.
const BEFORE_FIRST_APPLY: &str = "before-first-apply";

/// A server-side apply (KEP-555).
pub struct Apply<'a> {
    /// The request, with the manifest as the new object.
    pub request: Update<'a>,
    /// Takes ownership of conflicting fields instead of failing.
    pub force: bool,
}

/// Why a server-side apply failed.
#[derive(Debug)]
pub enum ApplyError {
    /// An unforced apply would change fields that other managers own.
    Conflicts(Conflicts),
    /// The manifest or the live object does not fit the request's version or that of an entry.
    Schema(String),
    /// The manifest sets `metadata.managedFields`.
    HasManagedFields,
}

impl From<String> for ApplyError {
    fn from(message: String) -> ApplyError {
        ApplyError::Schema(message)
    }
}

/// The conflicting fields, by their current manager.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflicts(pub BTreeMap<ManagerId, Set>);

impl Conflicts {
    /// Returns the message and field path of each Status cause.
    pub fn causes(&self) -> Vec<(String, String)> {
        let one = |(id, set): (&ManagerId, &Set)| -> Vec<(String, String)> {
            set.paths().iter().map(|p| (format!("conflict with {}", display(id)), path_text(p))).collect()
        };
        self.0.iter().flat_map(one).collect()
    }

    /// Returns the message of the 409 response.
    pub fn message(&self) -> String {
        let causes = self.causes();
        if let [(manager, path)] = causes.as_slice() {
            return format!("Apply failed with 1 conflict: {manager}: {path}");
        }
        let mut lines = Vec::new();
        for (id, set) in &self.0 {
            lines.push(format!("conflicts with {}:", display(id)));
            lines.extend(set.paths().iter().map(|p| format!("- {}", path_text(p))));
        }
        format!("Apply failed with {} conflicts: {}", causes.len(), lines.join("\n"))
    }
}

/// Formats a manager as `"kubectl-create" using apps/v1`.
fn display(id: &ManagerId) -> String {
    let mut text = quote(&id.manager);
    if !id.subresource.is_empty() {
        text += &format!(" with subresource {}", quote(&id.subresource));
    }
    if id.operation == "Update" {
        text += &format!(" using {}", id.api_version);
    }
    text
}

/// Formats a path as `.spec.containers[name="a"].image`.
pub fn path_text(path: &[PathElement]) -> String {
    path.iter().map(PathElement::display).collect()
}

/// Applies a manifest and returns the resulting object and, separately, its managedFields.
///
/// # Errors
/// See [`ApplyError`].
pub fn apply(a: &Apply<'_>) -> Result<(Json, Vec<Entry>), ApplyError> {
    let r = &a.request;
    let mut live = r.live.clone();
    live.remove_at("metadata.managedFields");
    let mut managers = super::managers(r.live).unwrap_or_default();
    if managers.is_empty() {
        // Fields present in an empty object, such as `selector: null`, have no owner.
        let empty = match r.shape {
            Shape::Struct(t) => crate::codec::json::encode(&crate::object::Struct::new(t.id)),
            _ => Json::obj(),
        };
        let before = Update { manager: BEFORE_FIRST_APPLY, new: &live, live: &empty, ..*r };
        managers = apply_update(managers, &before)
            .map_err(|e| format!("failed to create manager for existing fields: {e}"))?;
    }
    if r.new.at("metadata.managedFields").is_some_and(|entries| !entries.is_null()) {
        return Err(ApplyError::HasManagedFields);
    }
    validate(r.new, r.shape, Duplicates::Rejected)
        .map_err(|e| format!("failed to create typed patch object ({}): {e}", describe(r.new)))?;
    check_types((&live).into(), r.shape)
        .map_err(|e| format!("failed to create typed live object ({}): {e}", describe(&live)))?;
    r.reconcile((&live).into(), &mut managers)?;
    let id = ManagerId {
        manager: r.manager.to_owned(),
        operation: "Apply".to_owned(),
        api_version: String::new(),
        subresource: r.subresource.to_owned(),
    };
    let (mut object, mut managers) = match merge_into(&live, managers.clone(), &id, a, a.force) {
        Err(ApplyError::Conflicts(conflicts)) if r.manager == KUBECTL => {
            let own = client_side_applied(&live, r);
            let remaining: BTreeMap<ManagerId, Set> = conflicts
                .0
                .into_iter()
                .map(|(id, set)| (id, set.difference(&own)))
                .filter(|(_, set)| !set.is_empty())
                .collect_tree();
            if !remaining.is_empty() {
                return Err(ApplyError::Conflicts(Conflicts(remaining)));
            }
            merge_into(&live, managers, &id, a, true)?
        }
        other => other?,
    };
    if let Some(owned) = managers.get_mut(&id) {
        owned.set = take(&mut owned.set).difference(&NEVER_TRACKED);
    }
    managers.retain(|_, o| !o.set.is_empty());
    update_last_applied(&mut object, r);
    Ok((object, encode(managers)))
}

/// Merges, prunes and updates ownership.
fn merge_into(
    live: &Json,
    mut managers: Managers,
    id: &ManagerId,
    a: &Apply<'_>,
    force: bool,
) -> Result<(Json, Managers), ApplyError> {
    let r = &a.request;
    let last = managers.get(id).cloned();
    let set = field_set(r.new, r.shape).recursive_difference(r.reset_fields);
    let time = last.as_ref().and_then(|l| l.time);
    managers.insert(id.clone(), VersionedSet { api_version: r.api_version.to_owned(), time, set });
    let merged = merge(Some(live), Some(r.new), r.shape).unwrap_or_default();
    let new = match last {
        Some(last) if !last.set.is_empty() => prune(&merged, &managers, &last, r)
            .map_err(|e| format!("failed to prune fields: {e}"))?
            .unwrap_or(merged),
        _ => merged,
    };
    let changes = r.changes(live.into(), (&new).into(), &mut managers)?;
    let others = managers.iter().filter(|(other, _)| *other != id);
    let conflicts: BTreeMap<ManagerId, Set> = others
        .map(|(other, o)| (other.clone(), o.set.intersection(&changes[&o.api_version].changed)))
        .filter(|(_, set)| !set.is_empty())
        .collect_tree();
    if !force && !conflicts.is_empty() {
        return Err(ApplyError::Conflicts(Conflicts(conflicts)));
    }
    for (other, owned) in managers.iter_mut().filter(|(other, _)| *other != id) {
        if let Some(lost) = conflicts.get(other) {
            owned.set = take(&mut owned.set).difference(lost);
        }
        owned.set = take(&mut owned.set).difference(&changes[&owned.api_version].removed);
    }
    if new != *live
        && let Some(own) = managers.get_mut(id)
    {
        own.time = r.now;
    }
    Ok((new, managers))
}

/// Removes the previously applied fields (`last`) that no longer have any owner. Returns `None` if their
/// version no longer exists.
fn prune(
    merged: &Json,
    managers: &Managers,
    last: &VersionedSet,
    r: &Update<'_>,
) -> Result<Option<Json>, String> {
    let paths = |object: &Json, shape: &Shape<'_>| with_parents(&field_set(object, shape), shape);
    let remove =
        |object: &Json, set: &Set, shape: &Shape<'_>| without(object, set, shape).unwrap_or_else(Json::obj);
    let to_last = |object: Json, which: &str| {
        let converted = r.in_version(object, &last.api_version);
        converted.map_err(|e| format!("failed to convert {which} object to last applied version: {e}"))
    };
    let Some(merged) = to_last(merged.clone(), "merged")? else { return Ok(None) };
    let shape = r.shape_in(&last.api_version);
    let applied = with_parents(&last.set, &shape);
    let mut pruned = remove(&merged, &applied, &shape);
    // Add back what has an owner, starting in the version of the last apply.
    let versions: BTreeSet<_> =
        managers.values().map(|o| (o.api_version != last.api_version, &o.api_version)).collect_tree();
    for (_, version) in versions {
        let convert = |object: Json, which: &str| {
            r.in_version(object, version).map_err(|e| {
                format!(
                    "failed add back owned items: failed to convert {which} object at version {version}: {e}"
                )
            })
        };
        let Some(whole) = convert(merged.clone(), "merged")? else { continue };
        let Some(rest) = convert(pruned, "pruned")? else { return Ok(None) };
        let shape = r.shape_in(version);
        let owners = managers.values().filter(|o| o.api_version == *version);
        let owned = owners.fold(Set::default(), |all, o| all.union(o.set.clone()));
        let kept = paths(&rest, &shape).union(with_parents(&owned, &shape));
        pruned = remove(&whole, &paths(&whole, &shape).difference(&kept), &shape);
    }
    // Add back what the manager never applied.
    let rest = to_last(pruned, "pruned").map_err(|e| format!("failed add back dangling items: {e}"))?;
    let Some(rest) = rest else { return Ok(None) };
    let dropped = paths(&merged, &shape).difference(&paths(&rest, &shape)).intersection(&applied);
    r.in_version(remove(&merged, &dropped, &shape), r.api_version)
}

/// Returns the fields set by client-side apply that have not changed since.
/// Upstream: `allowedConflictsFromLastApplied`.
fn client_side_applied(live: &Json, r: &Update<'_>) -> Set {
    let text = live.at("metadata.annotations").and_then(|a| a.get(LAST_APPLIED)).and_then(Json::as_str);
    let Some(Ok(last)) = text.map(|t| Json::parse(t.as_bytes())) else { return Set::default() };
    let fits = |object: &Json| validate(object, r.shape, Duplicates::Rejected).is_ok();
    if Gvk::of_json(&last).api_version() != r.api_version || !fits(&last) || !fits(live) {
        return Set::default();
    }
    let diff = compare(&last, live, r.shape);
    field_set(&last, r.shape).difference(&diff.modified).difference(&diff.added).difference(&diff.removed)
}

/// Updates an existing last-applied annotation when the manager is kubectl, or removes it if the annotations would
/// become too large. Upstream: `lastAppliedUpdater`.
fn update_last_applied(object: &mut Json, r: &Update<'_>) {
    let Some(annotations) = object.at_mut("metadata.annotations").and_then(Json::as_obj_mut) else { return };
    let annotation = annotations.get_mut(LAST_APPLIED);
    let Some(text) = annotation.filter(|t| r.manager == KUBECTL && t.as_str().is_some_and(|t| !t.is_empty()))
    else {
        return;
    };
    let mut manifest = r.new.clone();
    if let Some(a) = manifest.at_mut("metadata.annotations").and_then(Json::as_obj_mut) {
        a.remove(LAST_APPLIED);
    }
    *text = Json::Str(format!("{}\n", manifest.to_text()));
    let size: usize =
        annotations.iter().map(|(key, value)| key.len() + value.as_str().map_or(0, str::len)).sum();
    if size > TOTAL_ANNOTATION_SIZE_LIMIT {
        annotations.remove(LAST_APPLIED);
    }
}
