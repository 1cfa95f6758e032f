//! Schema-aware field extraction, merging and removal (`sigs.k8s.io/structured-merge-diff/typed`).

use super::compare::item_key;
use super::set::{PathElement, Set};
use super::shape::{ListRule, Shape};
use crate::json::{Json, Map};
use collect::CollectTree;
use std::collections::{BTreeMap, BTreeSet};

/// Returns the path of every leaf and list item in an object.
pub fn field_set(object: &Json, shape: &Shape<'_>) -> Set {
    let mut set = Set::default();
    collect(object, shape, &mut Vec::new(), &mut set);
    set
}

fn collect(v: &Json, shape: &Shape<'_>, path: &mut Vec<PathElement>, set: &mut Set) {
    match v {
        Json::Obj(map) if !shape.atomic_object() => {
            for (name, child) in map {
                path.push(PathElement::field(name));
                collect(child, &shape.member(name), path, set);
                let empty = child.is_null() || child.as_obj().is_some_and(Map::is_empty);
                if empty || !shape.declares(name) {
                    set.insert(path);
                }
                path.pop();
            }
        }
        Json::Arr(items) if shape.list_rule() != ListRule::Atomic => {
            let rule = shape.list_rule();
            let mut seen: BTreeMap<PathElement, u32> = BTreeMap::new();
            for pe in items.iter().filter_map(|i| item_key(i.into(), &rule)) {
                *seen.entry(pe).or_default() += 1;
            }
            for item in items {
                let Some(pe) = item_key(item.into(), &rule) else { continue };
                let unique = seen.get(&pe) == Some(&1);
                path.push(pe);
                if unique {
                    collect(item, &shape.item(), path, set);
                }
                set.insert(path);
                path.pop();
            }
        }
        _ => set.insert(path),
    }
}

/// Merges `new` into `old` without removing anything. Values and item order from `new` take precedence.
pub fn merge(old: Option<&Json>, new: Option<&Json>, shape: &Shape<'_>) -> Option<Json> {
    let kept = || new.or(old).cloned();
    // If one side is null, the other side determines the type.
    match [new, old].into_iter().flatten().find(|v| !v.is_null()) {
        Some(Json::Obj(_)) if !shape.atomic_object() => {
            let none = Map::new();
            let of = |v: Option<&Json>| v.and_then(Json::as_obj).cloned();
            let (a, b) = (of(old).unwrap_or_default(), of(new).unwrap_or(none));
            if a.is_empty() && b.is_empty() {
                return kept();
            }
            let names: BTreeSet<&String> = a.keys().chain(b.keys()).collect_tree();
            let merged = |n: &String| Some((n.clone(), merge(a.get(n), b.get(n), &shape.member(n))?));
            Some(Json::Obj(names.into_iter().filter_map(merged).collect_tree()))
        }
        Some(Json::Arr(_)) if shape.list_rule() != ListRule::Atomic => {
            let of = |v: Option<&Json>| v.and_then(Json::as_arr).cloned().unwrap_or_default();
            let (a, b) = (of(old), of(new));
            if a.is_empty() && b.is_empty() {
                return kept();
            }
            Some(Json::Arr(merge_items(&a, &b, shape)))
        }
        _ => kept(),
    }
}

/// Merges two associative lists. Shared items follow the order of `new`; other items keep their position.
fn merge_items(old: &[Json], new: &[Json], shape: &Shape<'_>) -> Vec<Json> {
    let (rule, item) = (shape.list_rule(), shape.item());
    let named = |l: &[Json]| -> Vec<(PathElement, Json)> {
        l.iter().filter_map(|i| Some((item_key(i.into(), &rule)?, i.clone()))).collect()
    };
    let (old, new) = (named(old), named(new));
    // Duplicate keys map to `None`.
    let index = |l: &[(PathElement, Json)]| {
        let mut out: BTreeMap<PathElement, Option<Json>> = BTreeMap::new();
        for (pe, v) in l {
            out.entry(pe.clone()).and_modify(|o| *o = None).or_insert_with(|| Some(v.clone()));
        }
        out
    };
    let (in_old, in_new) = (index(&old), index(&new));
    let merge_item = |pe: &PathElement| {
        let (l, r) = (in_old.get(pe).cloned().flatten(), in_new.get(pe).cloned().flatten());
        merge(l.as_ref(), r.as_ref(), &item)
    };
    let mut shared = new.iter().map(|n| &n.0).filter(|pe| in_old.contains_key(pe));
    let mut next = shared.next();
    let mut done: BTreeSet<&PathElement> = BTreeSet::new();
    let mut out = Vec::new();
    let (mut l, mut r) = (0, 0);
    while l < old.len() || r < new.len() {
        if let (Some((left, _)), Some((right, _))) = (old.get(l), new.get(r)) {
            if left == right {
                done.insert(left);
                out.extend(merge_item(left));
                (l, r) = (l + 1, r + 1);
                next = shared.next();
                continue;
            }
            if in_new.contains_key(left) && next.is_some_and(|n| n != left) {
                // Emit it later, at its position in `new`.
                l += 1;
                continue;
            }
        }
        if let Some((left, value)) = old.get(l) {
            if !in_new.contains_key(left) {
                out.extend(merge(Some(value), None, &item));
                l += 1;
                continue;
            }
            if done.contains(left) {
                l += 1;
            }
        }
        if let Some((right, _)) = new.get(r) {
            done.insert(right);
            out.extend(merge_item(right));
            r += 1;
            if next == Some(right) {
                next = shared.next();
            }
        }
    }
    out
}

/// Removes the paths in `set` (`RemoveItems`). Returns `None` if nothing remains.
pub fn without(v: &Json, set: &Set, shape: &Shape<'_>) -> Option<Json> {
    // A container whose children are all removed becomes null.
    let remove_within = |child: &Json, pe: &PathElement, shape: &Shape<'_>| match set.below(pe) {
        None => child.clone(),
        Some(below) => without(child, below, shape).unwrap_or(Json::Null),
    };
    match v {
        Json::Obj(map) if !shape.atomic_object() => {
            let mut out = Map::new();
            for (name, child) in map {
                let pe = PathElement::field(name);
                if !set.has(&pe) {
                    out.insert(name.clone(), remove_within(child, &pe, &shape.member(name)));
                }
            }
            (!out.is_empty()).then_some(Json::Obj(out))
        }
        Json::Arr(items) if shape.list_rule() != ListRule::Atomic => {
            let rule = shape.list_rule();
            let mut out = Vec::new();
            for item in items {
                match item_key(item.into(), &rule) {
                    Some(pe) if set.has(&pe) => {}
                    Some(pe) => out.push(remove_within(item, &pe, &shape.item())),
                    None => out.push(item.clone()),
                }
            }
            (!out.is_empty()).then_some(Json::Arr(out))
        }
        Json::Obj(_) | Json::Arr(_) => None,
        scalar => Some(scalar.clone()),
    }
}

/// Adds every declared field that has descendants in the set (`EnsureNamedFieldsAreMembers`).
pub fn with_parents(set: &Set, shape: &Shape<'_>) -> Set {
    set.map(
        &|pe| match pe {
            PathElement::Field(name) => shape.declares(name),
            _ => false,
        },
        &|pe, below| {
            let inner = match pe {
                PathElement::Field(name) => shape.member(name),
                PathElement::Key(_) => shape.item(),
                _ => Shape::Deduced,
            };
            with_parents(below, &inner)
        },
    )
}

/// Replaces the paths inside each list or map that a definition has since made atomic by the path of the whole
/// (`ReconcileFieldSetWithSchema`).
pub fn reconciled(set: &Set, shape: &Shape<'_>) -> Set {
    let inner = |pe: &PathElement| match pe {
        PathElement::Field(name) => shape.member(name),
        _ => shape.item(),
    };
    let is_atomic = |shape: &Shape<'_>| match shape {
        Shape::Custom(s) if s.get("items").is_some() => shape.list_rule() == ListRule::Atomic,
        // Upstream skips a map that declares nothing about its contents.
        Shape::Custom(s) => {
            shape.atomic_object()
                && ["properties", "additionalProperties"]
                    .iter()
                    .any(|key| matches!(s.get(key), Some(Json::Obj(_))))
        }
        _ => false,
    };
    set.map(&|pe| is_atomic(&inner(pe)), &|pe, below| {
        let shape = inner(pe);
        if is_atomic(&shape) { Set::default() } else { reconciled(below, &shape) }
    })
}
