//! Detects conflicting patches for `kubectl apply --overwrite=false`
//! (`strategicpatch.MergingMapsHaveConflicts`).

use super::govalue;
use super::lists::{R, dedup, elements_are_maps, err, sort_scalars};
use super::meta::{Meta, Strategy};
use super::strategic::{DIRECTIVE, RETAIN_KEYS};
use crate::json::{Json, Map};
use std::collections::BTreeMap;

/// Sorts the compared scalar lists in place, as upstream does; the error message shows that order.
pub(super) fn maps_conflict(left: &mut Map, right: &mut Map, meta: &Meta) -> R<bool> {
    if left.get(DIRECTIVE) != right.get(DIRECTIVE) {
        return Ok(true);
    }
    members_conflict(left, right, Some(meta))
}

fn fields_conflict(
    left: &mut Json,
    right: &mut Json,
    meta: Option<&Meta>,
    strategy: Option<&Strategy>,
) -> R<bool> {
    match (left, right) {
        (Json::Obj(l), Json::Obj(r)) => {
            if l.get(DIRECTIVE) != r.get(DIRECTIVE) {
                return Ok(true);
            }
            if strategy.is_some_and(|s| s.replace) {
                return Ok(false);
            }
            members_conflict(l, r, meta)
        }
        (Json::Arr(l), Json::Arr(r)) => lists_conflict(l, r, meta, strategy),
        (l, r) => Ok(l != r),
    }
}

fn members_conflict(left: &mut Map, right: &mut Map, meta: Option<&Meta>) -> R<bool> {
    for (key, l) in left.iter_mut().filter(|(k, _)| *k != DIRECTIVE && *k != RETAIN_KEYS) {
        let Some(r) = right.get_mut(key) else { continue };
        let found = match (&*l, meta) {
            (Json::Arr(_), Some(meta)) => Some(meta.list(key)?),
            (Json::Obj(_), Some(meta)) => Some(meta.member(key)?),
            _ => None,
        };
        let (meta, strategy) = (found.as_ref().map(|f| &f.0), found.as_ref().map(|f| &f.1));
        if fields_conflict(l, r, meta, strategy)? {
            return Ok(true);
        }
    }
    Ok(false)
}

fn lists_conflict(
    left: &mut [Json],
    right: &mut [Json],
    meta: Option<&Meta>,
    strategy: Option<&Strategy>,
) -> R<bool> {
    let maps = elements_are_maps(&[left, right])?;
    if let Some(s) = strategy.filter(|s| s.merge) {
        if !maps {
            return Ok(false);
        }
        let places = |l: &[Json]| -> R<BTreeMap<String, usize>> {
            let mut out = BTreeMap::new();
            for (i, v) in l.iter().enumerate() {
                let Some(key) = v.get(s.merge_key) else {
                    return err(format!(
                        "cannot find merge key `{}` in merging list element:{}",
                        s.merge_key,
                        govalue::go_value(v)
                    ));
                };
                out.insert(govalue::string_verb(key), i);
            }
            Ok(out)
        };
        let (l, r) = (places(left)?, places(right)?);
        for (key, i) in l {
            if let Some(j) = r.get(&key)
                && fields_conflict(&mut left[i], &mut right[*j], meta, None)?
            {
                return Ok(true);
            }
        }
        return Ok(false);
    }
    if left.len() != right.len() {
        return Ok(true);
    }
    let (mut l, mut r) = (left.len(), right.len());
    if !maps {
        l = sort(left)?;
        r = sort(right)?;
    }
    for (v, w) in left[..l].iter_mut().zip(&mut right[..r]) {
        if fields_conflict(v, w, meta, None)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Sorts and deduplicates scalars in place and returns the new length.
fn sort(list: &mut [Json]) -> R<usize> {
    let len = dedup(list)?;
    let sorted = sort_scalars(list[..len].to_vec());
    list[..len].clone_from_slice(&sorted);
    Ok(len)
}
