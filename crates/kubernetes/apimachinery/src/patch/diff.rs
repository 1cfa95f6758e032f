//! Computes strategic merge patches (`strategicpatch.diffMaps`, `CreateThreeWayMergePatch`).

use super::lists::{R, dedup, elements_are_maps, err, sort_by_member, sort_by_order, sort_scalars};
use super::meta::{Meta, Strategy};
use super::strategic::{
    DELETE_LIST, DIRECTIVE, ELEMENT_ORDER, MergeOptions, RETAIN_KEYS, merge_map, same_key,
};
use super::{GO_MAP, PatchError, bad_arg, conflict, govalue, no_merge_key};
use crate::json::{Json, Map};

#[derive(Clone, Copy, Default)]
struct Options {
    element_order: bool,
    ignore_changes: bool,
    ignore_deletions: bool,
    retain_keys: bool,
}

pub(super) fn two_way(original: &Map, modified: &Map, meta: &Meta) -> R<Map> {
    diff_maps(original, modified, meta, Options { element_order: true, ..Options::default() })
}

pub(super) fn three_way(
    original: &Map,
    modified: &Map,
    current: &Map,
    meta: &Meta,
    overwrite: bool,
) -> R<Map> {
    let base = Options { element_order: true, ..Options::default() };
    let changes = diff_maps(current, modified, meta, Options { ignore_deletions: true, ..base })?;
    let deletions = diff_maps(original, modified, meta, Options { ignore_changes: true, ..base })?;
    let options = MergeOptions { merge_parallel_lists: false, ignore_unmatched_nulls: false };
    let mut patch = merge_map(deletions, changes, meta, options)?;
    if !overwrite {
        let mut changed = diff_maps(original, current, meta, Options::default())?;
        if conflict::maps_conflict(&mut patch, &mut changed, meta)? {
            let text = |m: Map| crate::yaml::from_json(&Json::Obj(m));
            return err(format!(
                "patch:\n{}\nconflicts with changes made from original to current:\n{}\n",
                text(patch),
                text(changed)
            ));
        }
    }
    Ok(patch)
}

fn diff_maps(original: &Map, modified: &Map, meta: &Meta, options: Options) -> R<Map> {
    let mut patch = Map::new();
    for (key, new) in modified {
        let Some(old) = original.get(key) else {
            if !options.ignore_changes {
                patch.insert(key.clone(), new.clone());
            }
            continue;
        };
        if key == DIRECTIVE {
            let (Json::Str(o), Json::Str(n)) = (old, new) else {
                return err(format!("invalid value for special key: {DIRECTIVE}"));
            };
            if o != n {
                patch.insert(key.clone(), new.clone());
            }
            continue;
        }
        match (old, new) {
            (Json::Obj(o), Json::Obj(n)) => {
                let (sub, strategy) = match meta.member(key) {
                    Ok(found) => found,
                    Err(_) if old == new => continue,
                    Err(e) => return Err(e),
                };
                if strategy.replace {
                    if !options.ignore_changes {
                        patch.insert(key.clone(), new.clone());
                    }
                    continue;
                }
                let inner = Options { retain_keys: strategy.retain_keys, ..options };
                let d = diff_maps(o, n, &sub, inner)?;
                if !d.is_empty() {
                    patch.insert(key.clone(), Json::Obj(d));
                }
            }
            (Json::Arr(o), Json::Arr(n)) => {
                let (sub, strategy) = match meta.list(key) {
                    Ok(found) => found,
                    Err(_) if old == new => continue,
                    Err(e) => return Err(e),
                };
                if strategy.merge {
                    let inner = Options { retain_keys: strategy.retain_keys, ..options };
                    diff_lists(key, o, n, &sub, &strategy, inner, &mut patch)?;
                } else if !options.ignore_changes && old != new {
                    patch.insert(key.clone(), new.clone());
                }
            }
            _ => {
                if !options.ignore_changes && old != new {
                    patch.insert(key.clone(), new.clone());
                }
            }
        }
    }
    if !options.ignore_deletions {
        for key in original.keys().filter(|k| !modified.contains_key(*k)) {
            patch.insert(key.clone(), Json::Null);
        }
    }
    if options.retain_keys {
        let keep: Vec<Json> =
            modified.iter().filter(|(_, v)| !v.is_null()).map(|(k, _)| Json::Str(k.clone())).collect();
        let cleared = || original.iter().any(|(k, v)| !v.is_null() && !modified.contains_key(k));
        if !keep.is_empty() && (!patch.is_empty() || cleared()) {
            patch.insert(RETAIN_KEYS.into(), Json::Arr(keep));
        }
    }
    Ok(patch)
}

/// Puts the difference of two lists of merge strategy into `patch`: elements to add or change, elements to delete, and
/// the order.
fn diff_lists(
    key: &str,
    original: &[Json],
    modified: &[Json],
    meta: &Meta,
    strategy: &Strategy,
    options: Options,
    patch: &mut Map,
) -> R<()> {
    if original.is_empty() {
        if !modified.is_empty() && !options.ignore_changes {
            patch.insert(key.to_owned(), Json::Arr(modified.to_vec()));
        }
        return Ok(());
    }
    let maps = elements_are_maps(&[original, modified])?;
    let merge_key = strategy.merge_key;
    let mut order = Vec::new();
    let list;
    if maps {
        let (changes, mut deletions) = diff_lists_of_maps(original, modified, meta, merge_key, options)?;
        let mut changes = sort_by_order(changes, modified, Some(merge_key))?;
        let same_order = same_order(original, modified, merge_key)?;
        changes.append(&mut deletions);
        list = changes;
        if options.element_order
            && ((!options.ignore_changes && (!list.is_empty() || !same_order))
                || (!options.ignore_deletions && !list.is_empty()))
        {
            let only_key = |v: &Json| {
                let value = v.get(merge_key).cloned().unwrap_or(Json::Null);
                Json::from_iter([(merge_key, value)])
            };
            order = modified.iter().map(only_key).collect();
        }
    } else {
        // Upstream sorts the first list in place, which affects the later comparison.
        let sorted = sort_scalars(original.to_vec());
        let (additions, deletions) = diff_lists_of_scalars(&sorted, modified, options)?;
        list = sort_by_order(additions, modified, None)?;
        if options.element_order
            && ((!options.ignore_deletions && !deletions.is_empty())
                || (!options.ignore_changes && sorted != modified))
        {
            order = modified.to_vec();
        }
        if !deletions.is_empty() {
            patch.insert(format!("{DELETE_LIST}/{key}"), Json::Arr(deletions));
        }
    }
    if !list.is_empty() {
        patch.insert(key.to_owned(), Json::Arr(list));
    }
    if !order.is_empty() {
        patch.insert(format!("{ELEMENT_ORDER}/{key}"), Json::Arr(order));
    }
    Ok(())
}

fn same_order(original: &[Json], modified: &[Json], merge_key: &str) -> R<bool> {
    if original.len() != modified.len() {
        return Ok(false);
    }
    for (o, m) in original.iter().zip(modified) {
        if !same_key(o, m, merge_key)? {
            return Ok(false);
        }
    }
    Ok(true)
}

fn diff_lists_of_scalars(sorted: &[Json], modified: &[Json], options: Options) -> R<(Vec<Json>, Vec<Json>)> {
    let modified = sort_scalars(modified.to_vec());
    let (mut additions, mut deletions) = (Vec::new(), Vec::new());
    let (mut i, mut j) = (0, 0);
    while i < sorted.len() || j < modified.len() {
        let o = sorted.get(i).map(govalue::go_value);
        let m = modified.get(j).map(govalue::go_value);
        match (o, m) {
            (Some(o), Some(m)) if o == m => {
                i += 1;
                j += 1;
            }
            (o, Some(m)) if o.as_ref().is_none_or(|o| *o > m) => {
                if !options.ignore_changes {
                    additions.push(modified[j].clone());
                }
                j += 1;
            }
            _ => {
                if !options.ignore_deletions {
                    deletions.push(sorted[i].clone());
                }
                i += 1;
            }
        }
    }
    let len = dedup(&mut deletions)?;
    deletions.truncate(len);
    Ok((additions, deletions))
}

fn keyed<'a>(v: &'a Json, merge_key: &str) -> R<(&'a Map, &'a Json, String)> {
    let m = v.as_obj().ok_or_else(|| bad_arg(GO_MAP, v))?;
    let key = m.get(merge_key).ok_or_else(|| no_merge_key(m, merge_key))?;
    Ok((m, key, govalue::go_value(key)))
}

fn diff_lists_of_maps(
    original: &[Json],
    modified: &[Json],
    meta: &Meta,
    merge_key: &str,
    options: Options,
) -> Result<(Vec<Json>, Vec<Json>), PatchError> {
    let original = sort_by_member(original.to_vec(), merge_key);
    let modified = sort_by_member(modified.to_vec(), merge_key);
    let (mut changes, mut deletions) = (Vec::new(), Vec::new());
    let (mut i, mut j) = (0, 0);
    while i < original.len() || j < modified.len() {
        let o = original.get(i).map(|v| keyed(v, merge_key)).transpose()?;
        let m = modified.get(j).map(|v| keyed(v, merge_key)).transpose()?;
        match (o, m) {
            (Some((old, _, a)), Some((new, key, b))) if a == b => {
                let mut d = diff_maps(old, new, meta, options)?;
                if !d.is_empty() {
                    d.insert(merge_key.to_owned(), key.clone());
                    changes.push(Json::Obj(d));
                }
                i += 1;
                j += 1;
            }
            (o, Some((_, _, b))) if o.as_ref().is_none_or(|(_, _, a)| *a > b) => {
                if !options.ignore_changes {
                    changes.push(modified[j].clone());
                }
                j += 1;
            }
            (Some((_, key, _)), _) => {
                if !options.ignore_deletions {
                    deletions.push(Json::from_iter([
                        (merge_key.to_owned(), key.clone()),
                        (DIRECTIVE.to_owned(), Json::from("delete")),
                    ]));
                }
                i += 1;
            }
            (None, _) => break,
        }
    }
    Ok((changes, deletions))
}
