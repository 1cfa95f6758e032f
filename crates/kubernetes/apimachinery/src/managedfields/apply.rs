//! Server-side apply: the manifest is merged into the live object; what its manager applied before and leaves out now,
//! and nobody else owns, is removed; who changes what another manager owns is refused, unless by force.
//!
//! Follows `merge.Updater` of sigs.k8s.io/structured-merge-diff and the chain of managers in
//! k8s.io/apimachinery/pkg/util/managedfields. All entries are read in the version of the request.

use super::set::{PathElement, Set};
use super::shape::Shape;
use super::typed::{field_set, merge, with_parents, without};
use super::{
    Entry, ManagerId, Managers, NEVER_TRACKED, Owned, Update, apply_update, compare, decode, encode,
};
use crate::json::Json;
use gocompat::strconv::quote;
use std::collections::BTreeMap;
use std::mem::take;

/// kubectl's manager: it may take over what `kubectl apply` without `--server-side` had set.
const KUBECTL: &str = "kubectl";
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";
/// Owns what is there when an object without managers is applied to.
const BEFORE: &str = "before-first-apply";

/// A server-side apply (KEP-555).
pub struct Apply<'a> {
    /// What it is applied to, as for an update whose new object is the manifest.
    pub request: Update<'a>,
    /// Takes what others own.
    pub force: bool,
}

/// Fields that others own, by manager; each path printed as `.spec.replicas`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflicts(pub BTreeMap<ManagerId, Set>);

impl Conflicts {
    /// Manager and path of each.
    pub fn causes(&self) -> Vec<(String, String)> {
        let one = |(id, set): (&ManagerId, &Set)| -> Vec<(String, String)> {
            set.paths().iter().map(|p| (format!("conflict with {}", shown(id)), path_text(p))).collect()
        };
        self.0.iter().flat_map(one).collect()
    }

    /// The refusal's text.
    pub fn message(&self) -> String {
        let causes = self.causes();
        if let [(manager, path)] = causes.as_slice() {
            return format!("Apply failed with 1 conflict: {manager}: {path}");
        }
        let mut lines = Vec::new();
        for (id, set) in &self.0 {
            lines.push(format!("conflicts with {}:", shown(id)));
            lines.extend(set.paths().iter().map(|p| format!("- {}", path_text(p))));
        }
        format!("Apply failed with {} conflicts: {}", causes.len(), lines.join("\n"))
    }
}

/// `"kubectl-create" using apps/v1`
fn shown(id: &ManagerId) -> String {
    let mut text = quote(&id.manager);
    if !id.subresource.is_empty() {
        text += &format!(" with subresource {}", quote(&id.subresource));
    }
    if id.operation == "Update" {
        text += &format!(" using {}", id.api_version);
    }
    text
}

/// `.spec.containers[name="a"].image`
pub fn path_text(path: &[PathElement]) -> String {
    path.iter().map(PathElement::shown).collect()
}

/// The object after an apply, without its managedFields, and its entries.
///
/// # Errors
/// What others own.
pub fn apply(a: &Apply<'_>) -> Result<(Json, Vec<Entry>), Conflicts> {
    let r = &a.request;
    let mut live = r.live.clone();
    let list = live.remove_at("metadata.managedFields");
    let mut managers = list.and_then(|l| decode(l.as_arr()?)).unwrap_or_default();
    if managers.is_empty() {
        // What an empty object of the kind prints, as `selector: null`, is owned by nobody.
        let empty = match r.shape {
            Shape::Struct(t) => crate::codec::json::encode(&crate::object::Struct::new(t.id)),
            _ => Json::obj(),
        };
        let before = Update { manager: BEFORE, new: &live, live: &empty, ..*r };
        managers = apply_update(managers, before.live, &live, &before);
    }
    let id = ManagerId {
        manager: r.manager.to_owned(),
        operation: "Apply".to_owned(),
        api_version: String::new(),
        subresource: r.subresource.to_owned(),
    };
    let (mut object, mut managers) = match merge_into(&live, managers.clone(), &id, a, a.force) {
        Err(found) if r.manager == KUBECTL => {
            let own = applied_before(&live, r);
            let left: BTreeMap<ManagerId, Set> = found
                .0
                .into_iter()
                .map(|(id, set)| (id, set.difference(&own)))
                .filter(|(_, set)| !set.is_empty())
                .collect();
            if !left.is_empty() {
                return Err(Conflicts(left));
            }
            merge_into(&live, managers, &id, a, true)?
        }
        other => other?,
    };
    if let Some(owned) = managers.get_mut(&id) {
        owned.set = take(&mut owned.set).difference(&NEVER_TRACKED);
    }
    managers.retain(|_, o| !o.set.is_empty());
    keep_annotation(&mut object, r);
    Ok((object, encode(managers)))
}

/// Merges, prunes and settles who owns what.
fn merge_into(
    live: &Json,
    mut managers: Managers,
    id: &ManagerId,
    a: &Apply<'_>,
    force: bool,
) -> Result<(Json, Managers), Conflicts> {
    let r = &a.request;
    let last = managers.get(id).cloned();
    let set = field_set(r.new, r.shape).recursive_difference(r.reset_fields);
    let time = last.as_ref().map(|l| l.time.clone()).unwrap_or_default();
    managers.insert(id.clone(), Owned { api_version: r.api_version.to_owned(), time, set });
    let merged = merge(Some(live), Some(r.new), r.shape).unwrap_or_default();
    let new = match last {
        Some(last) if !last.set.is_empty() => prune(merged, &managers, &last.set, r.shape),
        _ => merged,
    };
    let seen = compare(live, &new, r.shape).without(r.reset_fields);
    let taken = seen.modified.union(seen.added);
    let others = managers.iter().filter(|(other, _)| *other != id);
    let conflicts: BTreeMap<ManagerId, Set> = others
        .map(|(other, o)| (other.clone(), o.set.intersection(&taken)))
        .filter(|(_, set)| !set.is_empty())
        .collect();
    if !force && !conflicts.is_empty() {
        return Err(Conflicts(conflicts));
    }
    for (other, owned) in managers.iter_mut().filter(|(other, _)| *other != id) {
        if let Some(lost) = conflicts.get(other) {
            owned.set = take(&mut owned.set).difference(lost);
        }
        owned.set = take(&mut owned.set).difference(&seen.removed);
    }
    if new != *live
        && let Some(own) = managers.get_mut(id)
    {
        own.time = r.now.to_owned();
    }
    Ok((new, managers))
}

/// Removes what the manager applied as last, unless somebody (the manager itself by what it applies now) owns it.
fn prune(merged: Json, managers: &Managers, last: &Set, shape: &Shape<'_>) -> Json {
    let full = |v: &Json| with_parents(&field_set(v, shape), shape);
    let cut = |set: &Set| without(&merged, set, shape).unwrap_or_else(Json::obj);
    let last = with_parents(last, shape);
    let owned = managers.values().fold(Set::default(), |all, o| all.union(o.set.clone()));
    let all = full(&merged);
    let kept = full(&cut(&last)).union(with_parents(&owned, shape));
    let kept = full(&cut(&all.clone().difference(&kept)));
    cut(&all.difference(&kept).intersection(&last))
}

/// What a client-side apply had set and is as it had set it.
fn applied_before(live: &Json, r: &Update<'_>) -> Set {
    let text = live.at("metadata.annotations").and_then(|a| a.get(LAST_APPLIED)).and_then(Json::as_str);
    let Some(Ok(last)) = text.map(|t| Json::parse(t.as_bytes())) else { return Set::default() };
    if last.str_at("apiVersion") != r.api_version {
        return Set::default();
    }
    let seen = compare(&last, live, r.shape);
    field_set(&last, r.shape).difference(&seen.modified).difference(&seen.added).difference(&seen.removed)
}

/// kubectl's apply keeps the annotation of its older way, if it is there, as the manifest is now.
fn keep_annotation(object: &mut Json, r: &Update<'_>) {
    let annotation = object.at_mut("metadata.annotations").and_then(|a| a.get_mut(LAST_APPLIED));
    let Some(text) = annotation.filter(|t| r.manager == KUBECTL && t.as_str().is_some_and(|t| !t.is_empty()))
    else {
        return;
    };
    let mut manifest = r.new.clone();
    if let Some(a) = manifest.at_mut("metadata.annotations").and_then(Json::as_obj_mut) {
        a.remove(LAST_APPLIED);
    }
    *text = Json::Str(format!("{}\n", manifest.to_text()));
}
