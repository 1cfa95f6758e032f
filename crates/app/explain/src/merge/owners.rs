//! Server-side apply. The manifest's fields, and those that its manager applied before, are looked up in the stored
//! object's `managedFields`.

use super::{IMPLICIT, MAX_ROWS, item, member, root, text};
use crate::request_trace::request_body;
use crate::walk::Walk;
use apimachinery::json::Json;
use apimachinery::managedfields::{self, ManagerId, PathElement, Set, path_text};
use collect::CollectTree;
use protocol::explanation::merge::{FieldName, Owner, OwnerResult, OwnerRow, Ownership};
use std::collections::BTreeSet;
use trace::{Attribute, Phase, Stage, find};

type Path = Vec<PathElement>;

fn paths(set: &Set) -> BTreeSet<Path> {
    set.paths().into_iter().collect_tree()
}

/// Returns the owners for a server-side apply to an existing object, unless its payloads have been evicted.
pub(crate) fn ownership(walk: &Walk) -> Option<Ownership> {
    let decode = walk.last(Phase::Admission, Stage::Decode)?;
    let mut children = walk.t.spans.iter().filter(|span| span.parent == Some(decode.id));
    let (span, manager) = children
        .find_map(|span| find!(span.attributes, Attribute::FieldManager { name, .. } => (span, name)))?;
    let parse = |payload: Option<&bytes::Bytes>| Json::parse(payload?).ok();
    let (stored, merged, conflicts) = (parse(decode.input())?, parse(decode.output()), parse(span.output())?);
    let conflicts: Vec<_> = conflicts.as_arr()?.iter().filter_map(Json::as_str).collect();
    // The manifest was rejected before any field was compared.
    if merged.is_none() && conflicts.is_empty() {
        return None;
    }
    let defaulted = walk.last(Phase::Admission, Stage::Default).and_then(|span| parse(span.output()));
    let file = apimachinery::yaml::to_json(&request_body(walk.t)?).ok()?;
    let entries = managedfields::managers(&stored)?;
    let entries: Vec<_> = entries.iter().map(|(id, owned)| (id, paths(&owned.set))).collect();
    let is_own =
        |id: &ManagerId| id.manager == *manager && id.operation == "Apply" && id.subresource.is_empty();
    let applied = paths(&Set::from_json(&parse(span.input())?)?);
    let before = entries.iter().filter(|(entry, _)| is_own(entry)).flat_map(|(_, paths)| paths);
    let all: Vec<_> = applied.iter().chain(before).collect_tree::<BTreeSet<_>>().into_iter().collect();

    let row = |(i, path): (usize, &&Path)| {
        let (field, in_file) = locate(&file, path);
        let (old, new) = (locate(&stored, path).1, merged.as_ref().map(|merged| locate(merged, path).1));
        let owners = entries.iter().filter(|(_, paths)| paths.contains(*path));
        let is_shared = owners.clone().any(|(entry, _)| !is_own(entry));
        // A map or a list item is shown by its fields.
        let has_fields = all.get(i + 1).is_some_and(|next| next.starts_with(path));
        let is_defaulted = || defaulted.iter().any(|object| locate(object, path).1.is_some());
        let is_unchanged = || new.map_or_else(|| is_neutral(in_file, old), |new| new == old);
        let result = if conflicts.contains(&path_text(path).as_str()) {
            OwnerResult::Conflict
        } else if has_fields || IMPLICIT.contains(&field.keyed.as_str()) {
            return None;
        } else if !applied.contains(*path) {
            match new {
                Some(None) if is_defaulted() => OwnerResult::Resets,
                Some(None) => OwnerResult::Removes,
                None if !is_shared => OwnerResult::Removes,
                _ => OwnerResult::Releases,
            }
        } else if is_unchanged() {
            OwnerResult::Equal
        } else if is_shared {
            OwnerResult::Takes
        } else {
            OwnerResult::Sets
        };
        let owner = |id: &ManagerId| Owner {
            manager: id.manager.clone(),
            has_applied: id.operation == "Apply",
            subresource: id.subresource.clone(),
        };
        let mut owners: Vec<_> = owners.map(|(entry, _)| owner(entry)).collect();
        owners.dedup();
        Some(OwnerRow { field, file: in_file.map(text), stored: old.map(text), owners, result })
    };
    let mut rows: Vec<_> = all.iter().enumerate().filter_map(row).collect();
    rows.sort_by_key(|row| row.result);
    let omitted = rows.drain(MAX_ROWS.min(rows.len())..).count();
    Some(Ownership { manager: manager.clone(), rows, omitted })
}

/// Reports whether applying a manifest's value would leave the stored one as it is. An empty map sets no field.
fn is_neutral(in_file: Option<&Json>, stored: Option<&Json>) -> bool {
    match (in_file, stored) {
        (Some(Json::Null), None) => true,
        (Some(Json::Obj(fields)), Some(Json::Obj(_))) if fields.is_empty() => true,
        _ => in_file == stored,
    }
}

/// Returns the name of a path, with its indexes in `object`, and its value there.
pub(super) fn locate<'a>(object: &'a Json, path: &[PathElement]) -> (FieldName, Option<&'a Json>) {
    path.iter().fold((root(), Some(object)), |(name, value), element| {
        let items = value.and_then(Json::as_arr).map_or(&[][..], |items| items);
        let (key, index) = match element {
            PathElement::Field(key) => {
                let value = value.and_then(|map| map.get(key));
                return (member(&name, key, value.is_some()), value);
            }
            // A key that an item leaves out has its default, as a port's protocol does.
            PathElement::Key(keys) => (
                keys.iter().map(|(_, key)| key.0.to_text().replace('"', "")).collect::<Vec<_>>().join(","),
                items.iter().position(|item| {
                    keys.iter().all(|(at, key)| item.get(at).is_none_or(|own| *own == key.0))
                }),
            ),
            PathElement::Value(wanted) => (text(&wanted.0), items.iter().position(|item| *item == wanted.0)),
            PathElement::Index(index) => (index.to_string(), usize::try_from(*index).ok()),
        };
        (item(&name, &key, index), index.and_then(|index| items.get(index)))
    })
}
