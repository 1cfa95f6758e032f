//! List helpers shared by merging and diffing.
//!
//! Upstream sorts with non-strict comparisons, so elements with equal keys end up reversed. These helpers do
//! the same.

use super::govalue::{go_value, list_text};
use super::{GO_MAP, NIL_DEREFERENCE, PatchError, bad_arg, no_merge_key};
use crate::json::{Json, Map};

pub(super) type R<T> = Result<T, PatchError>;

pub(super) fn err<T>(text: impl Into<String>) -> R<T> {
    Err(PatchError::Strategic(text.into()))
}

pub(super) fn map_of(j: &Json) -> R<&Map> {
    j.as_obj().ok_or_else(|| bad_arg(GO_MAP, j))
}

/// Go's `==` of two interface values, which panics when both are maps or both lists.
pub(super) fn same(a: &Json, b: &Json) -> R<bool> {
    match (a, b) {
        (Json::Obj(_), Json::Obj(_)) | (Json::Arr(_), Json::Arr(_)) => {
            err(format!("runtime error: comparing uncomparable type {}", super::govalue::type_text(a)))
        }
        (a, b) => Ok(a == b),
    }
}

/// Rejects values that cannot be Go map keys. The panic message differs for an empty map.
pub(super) fn hashable(j: &Json, empty: bool) -> R<()> {
    match j {
        Json::Obj(_) | Json::Arr(_) => {
            let ty = super::govalue::type_text(j);
            err(if empty {
                format!("hash of unhashable type: {ty}")
            } else {
                format!("runtime error: hash of unhashable type {ty}")
            })
        }
        _ => Ok(()),
    }
}

pub(super) fn no_list_of_lists() -> PatchError {
    PatchError::Refused("lists of lists are not supported".into())
}

/// True when the elements are maps; an error when they are not all of one type, or there are none.
pub(super) fn elements_are_maps(lists: &[&[Json]]) -> R<bool> {
    let mut first: Option<&Json> = None;
    for v in lists.iter().flat_map(|l| l.iter()) {
        match first {
            None => match v {
                Json::Arr(_) => return Err(no_list_of_lists()),
                Json::Null => return err(NIL_DEREFERENCE),
                v => first = Some(v),
            },
            Some(f) => {
                if std::mem::discriminant(f) != std::mem::discriminant(v) {
                    let texts: Vec<String> = lists.iter().map(|l| list_text(l)).collect();
                    return err(format!("list element types are not identical: [{}]", texts.join(" ")));
                }
            }
        }
    }
    match first {
        Some(f) => Ok(matches!(f, Json::Obj(_))),
        None => err("no elements in any of the given slices"),
    }
}

/// Sorts as Go's insertion sort does with `<=`: by text, equal ones reversed.
fn sort_by_text(mut v: Vec<Json>, text: impl Fn(&Json) -> String) -> Vec<Json> {
    v.reverse();
    v.sort_by_cached_key(|j| text(j));
    v
}

/// By the `%v` text of the elements.
pub(super) fn sort_scalars(v: Vec<Json>) -> Vec<Json> {
    sort_by_text(v, go_value)
}

/// By the `%v` text of a member.
pub(super) fn sort_by_member(v: Vec<Json>, key: &str) -> Vec<Json> {
    sort_by_text(v, |j| go_value(j.get(key).unwrap_or(&Json::Null)))
}

/// Swap-removes later duplicates and returns the new length. Elements beyond it are left untouched.
pub(super) fn dedup(s: &mut [Json]) -> R<usize> {
    let mut len = s.len();
    let mut i = 0;
    while i + 1 < len {
        let mut j = i + 1;
        while j < len {
            if same(&s[i], &s[j])? {
                len -= 1;
                s[j] = s[len].clone();
            } else {
                j += 1;
            }
        }
        i += 1;
    }
    Ok(len)
}

/// The first element of `l` with the merge key's value that `item` has (or, without a merge key, that is equal).
pub(super) fn index(l: &[Json], item: &Json, merge_key: Option<&str>) -> R<Option<usize>> {
    static NULL: Json = Json::Null;
    let key = |j| match merge_key {
        Some(k) => Json::get(j, k).unwrap_or(&NULL),
        None => j,
    };
    let want = key(item);
    for (i, v) in l.iter().enumerate() {
        if same(want, key(v))? {
            return Ok(Some(i));
        }
    }
    Ok(None)
}

/// Returns the index of the map whose `key` equals `value`.
pub(super) fn find_map(l: &[Json], key: &str, value: &Json) -> R<Option<usize>> {
    for (i, v) in l.iter().enumerate() {
        let Json::Obj(m) = v else { return err(format!("value for key {i} is not a map")) };
        if let Some(have) = m.get(key)
            && same(have, value)?
        {
            return Ok(Some(i));
        }
    }
    Ok(None)
}

/// Splits the elements into those present in `by` and the rest.
pub(super) fn partition(l: Vec<Json>, by: &[Json], merge_key: &str) -> R<(Vec<Json>, Vec<Json>)> {
    let (mut inside, mut others) = (Vec::new(), Vec::new());
    if merge_key.is_empty() {
        by.iter().try_for_each(|v| hashable(v, false))?;
    }
    for v in l {
        let found = if merge_key.is_empty() {
            hashable(&v, by.is_empty())?;
            by.contains(&v)
        } else {
            let m = map_of(&v)?;
            let Some(key) = m.get(merge_key) else { return Err(no_merge_key(m, merge_key)) };
            find_map(by, merge_key, key)?.is_some()
        };
        if found { inside.push(v) } else { others.push(v) }
    }
    Ok((inside, others))
}

/// A map with a directive that deletes it.
pub(super) fn is_delete(m: &Map) -> bool {
    matches!(m.get("$patch"), Some(Json::Str(s)) if s == "delete")
}

/// Sorts elements by their position in `order`, with deletions last.
pub(super) fn sort_by_order(list: Vec<Json>, order: &[Json], merge_key: Option<&str>) -> R<Vec<Json>> {
    let mut deleted = Vec::new();
    let mut list = list;
    if let Some(key) = merge_key {
        for v in list.iter().chain(order) {
            let m = map_of(v)?;
            if !m.contains_key(key) {
                return Err(no_merge_key(m, key));
            }
        }
        (deleted, list) = list.into_iter().partition(|v| v.as_obj().is_some_and(is_delete));
    }
    if list.len() > 1 {
        let mut places = Vec::with_capacity(list.len());
        for v in list {
            places.push((index(order, &v, merge_key)?, v));
        }
        if places.iter().all(|(p, _)| p.is_some()) {
            places.sort_by_key(|(p, _)| *p);
        } else {
            // Go's insertion sort, where an element missing from `order` compares as less than any other.
            for i in 1..places.len() {
                let mut j = i;
                while j > 0 && !matches!((places[j].0, places[j - 1].0), (Some(a), Some(b)) if a >= b) {
                    places.swap(j, j - 1);
                    j -= 1;
                }
            }
        }
        list = places.into_iter().map(|(_, v)| v).collect();
    }
    list.append(&mut deleted);
    Ok(list)
}

/// Interleaves patch elements with server-only elements, preserving the relative order of each.
pub(super) fn in_order(
    patch: Vec<Json>,
    server_only: Vec<Json>,
    patch_order: &[Json],
    server_order: &[Json],
    merge_key: &str,
    maps: bool,
) -> R<Vec<Json>> {
    let key = maps.then_some(merge_key);
    let patch = sort_by_order(patch, patch_order, key)?;
    let server_only = sort_by_order(server_only, server_order, key)?;
    let mut out = Vec::with_capacity(patch.len() + server_only.len());
    let mut left = server_only.into_iter().peekable();
    let mut right = patch.into_iter().peekable();
    while let (Some(l), Some(r)) = (left.peek(), right.peek()) {
        let before = match index(server_order, l, key)? {
            Some(li) => index(server_order, r, key)?.is_some_and(|ri| li < ri),
            None => false,
        };
        out.extend(if before { left.next() } else { right.next() });
    }
    out.extend(left);
    out.extend(right);
    Ok(out)
}
