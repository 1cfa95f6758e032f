//! Applying a strategic merge patch (`strategicpatch.mergeMap`), to an object or, when making a three-way patch, to
//! another patch.

use super::lists::{
    R, dedup, elements_are_maps, err, find_map, hashable, in_order, is_delete, map_of, partition, same,
};
use super::meta::{Meta, Strategy};
use super::{GO_LIST, GO_MAP, PatchError, bad_arg, govalue, no_merge_key};
use crate::json::{Json, Map};
use collect::CollectTree;

pub(super) const DIRECTIVE: &str = "$patch";
pub(super) const RETAIN_KEYS: &str = "$retainKeys";
pub(super) const DELETE_LIST: &str = "$deleteFromPrimitiveList";
pub(super) const ELEMENT_ORDER: &str = "$setElementOrder";

const BAD_PRIMITIVE_LIST: &str = "invalid patch format of primitive list";
const BAD_RETAIN_KEYS: &str = "invalid patch format of retainKeys";
const BAD_ELEMENT_ORDER: &str = "invalid patch format of setElementOrder list";

#[derive(Clone, Copy)]
pub(super) struct MergeOptions {
    /// Apply parallel-list directives instead of keeping them for the server.
    pub(super) merge_parallel_lists: bool,
    /// A null for a missing member does nothing; otherwise it is kept.
    pub(super) ignore_unmatched_nulls: bool,
}

fn malformed<T>(text: &str) -> R<T> {
    Err(PatchError::Malformed(text.into()))
}

/// Merges `patch` into `original`.
pub(super) fn merge_map(mut original: Map, mut patch: Map, meta: &Meta, options: MergeOptions) -> R<Map> {
    if let Some(directive) = patch.get(DIRECTIVE) {
        return match directive.as_str() {
            Some("replace") => {
                patch.remove(DIRECTIVE);
                Ok(patch)
            }
            Some("delete") => Ok(Map::new()),
            _ => err(bad_patch_type(directive, &patch)),
        };
    }
    retain_keys(&mut original, &mut patch, options)?;
    element_orders(&mut original, &mut patch, meta, options)?;
    for (key, mut value) in patch {
        let mut name = key.as_str();
        let mut is_delete_list = false;
        if key.starts_with(DELETE_LIST) {
            if !options.merge_parallel_lists {
                original.insert(key, value);
                continue;
            }
            is_delete_list = true;
            match key.strip_prefix("$deleteFromPrimitiveList/") {
                Some("") => {} // as upstream has it: the whole key is then the field's name
                Some(f) => name = f,
                None => return malformed(BAD_PRIMITIVE_LIST),
            }
        }
        if value.is_null() {
            original.remove(name);
            if options.ignore_unmatched_nulls {
                continue;
            }
        }
        let merged = match original.remove(name) {
            Some(have) if std::mem::discriminant(&have) == std::mem::discriminant(&value) => {
                match (have, value) {
                    (Json::Obj(o), Json::Obj(p)) => {
                        let (sub, strategy) = meta.member(name)?;
                        let m = if strategy.replace { p } else { merge_map(o, p, &sub, options)? };
                        Some(Json::Obj(m))
                    }
                    (Json::Arr(o), Json::Arr(p)) => {
                        let (sub, strategy) = meta.list(name)?;
                        Some(Json::Arr(merge_list(o, p, &sub, &strategy, is_delete_list, options)?.0))
                    }
                    (_, value) => without_directives(value),
                }
            }
            Some(have) if is_delete_list => Some(have),
            None if is_delete_list => None,
            _ => {
                if options.ignore_unmatched_nulls {
                    discard_nulls(&mut value);
                }
                without_directives(value)
            }
        };
        if let Some(v) = merged {
            original.insert(name.to_owned(), v);
        }
    }
    Ok(original)
}

fn bad_patch_type(directive: &Json, m: &Map) -> String {
    format!("unknown patch type: {} in map: {}", govalue::string_verb(directive), govalue::map_text(m))
}

/// Applies `$retainKeys`, removing the members that it does not list.
fn retain_keys(original: &mut Map, patch: &mut Map, options: MergeOptions) -> R<()> {
    let Some(keep) = patch.remove(RETAIN_KEYS) else { return Ok(()) };
    if !options.merge_parallel_lists {
        match original.get(RETAIN_KEYS) {
            Some(have) if *have != keep => {
                return err(format!(
                    "{} and {} are not deep equal: this may happen when calculating the 3-way diff patch",
                    govalue::go_value(have),
                    govalue::go_value(&keep)
                ));
            }
            Some(_) => {}
            None => {
                original.insert(RETAIN_KEYS.into(), keep);
            }
        }
        return Ok(());
    }
    let Json::Arr(keep) = keep else { return malformed(BAD_RETAIN_KEYS) };
    keep.iter().try_for_each(|v| hashable(v, false))?;
    let kept = |k: &String| keep.iter().any(|v| v.as_str() == Some(k));
    for (k, v) in patch.iter() {
        let skipped = v.is_null() || k.starts_with(DELETE_LIST) || k.starts_with(ELEMENT_ORDER);
        if !skipped && !kept(k) {
            return malformed(BAD_RETAIN_KEYS);
        }
    }
    original.retain(|k, _| kept(k));
    Ok(())
}

/// Applies each `$setElementOrder/FIELD` together with the patch's list for that field.
fn element_orders(original: &mut Map, patch: &mut Map, meta: &Meta, options: MergeOptions) -> R<()> {
    let keys: Vec<String> = patch.keys().filter(|k| k.starts_with(ELEMENT_ORDER)).cloned().collect();
    for key in keys {
        let Some(order) = patch.remove(&key) else { continue };
        if !options.merge_parallel_lists {
            match original.get(&key) {
                Some(have) if *have != order => return malformed(BAD_ELEMENT_ORDER),
                Some(_) => {}
                None => {
                    original.insert(key.clone(), order.clone());
                }
            }
        }
        let Json::Arr(order) = order else { return Err(bad_arg(GO_LIST, &order)) };
        let Some(field) = key.strip_prefix("$setElementOrder/") else { return malformed(BAD_ELEMENT_ORDER) };
        let list = |j: Option<&Json>| match j {
            None => Ok(None),
            Some(Json::Arr(l)) => Ok(Some(l.clone())),
            Some(other) => Err(bad_arg(GO_LIST, other)),
        };
        let have = list(original.get(field))?;
        let given = list(patch.get(field))?;
        let (sub, strategy) = meta.list(field)?;
        let empty = Vec::new();
        check_order(given.as_ref().unwrap_or(&empty), &order, strategy.merge_key)?;
        // The merge reuses the backing array of the original list; this tracks the aliased view.
        let mut view = have.clone().unwrap_or_default();
        let merged = match (have, &given) {
            (None, None) => continue,
            (Some(h), None) => h,
            (None, Some(g)) => g.iter().cloned().filter_map(without_directives).collect(),
            (Some(h), Some(g)) => {
                let merged;
                (merged, view) = merge_list(h, g.clone(), &sub, &strategy, false, options)?;
                merged
            }
        };
        let (in_patch, server_only) = partition(merged, &order, strategy.merge_key)?;
        let maps = elements_are_maps(&[&view, given.as_ref().unwrap_or(&empty)])?;
        let both = in_order(in_patch, server_only, &order, &view, strategy.merge_key, maps)?;
        original.insert(field.to_owned(), Json::Arr(both));
        patch.remove(field);
    }
    Ok(())
}

/// Checks that the patch list is a subsequence of the order list.
fn check_order(list: &[Json], order: &[Json], merge_key: &str) -> R<()> {
    if list.is_empty() || order.is_empty() {
        return Ok(());
    }
    let mut kept = Vec::with_capacity(list.len());
    for v in list {
        if merge_key.is_empty() || !is_delete(map_of(v)?) {
            kept.push(v);
        }
    }
    let (mut p, mut o) = (0, 0);
    while p < kept.len() && o < order.len() {
        if kept[p].get(DIRECTIVE).is_some() {
            p += 1;
            continue;
        }
        if same_key(kept[p], &order[o], merge_key)? {
            p += 1;
        }
        o += 1;
    }
    if p < kept.len() && o >= order.len() {
        return err(format!(
            "The order in patch list:\n{}\n doesn't match {ELEMENT_ORDER} list:\n{}\n",
            govalue::list_text(list),
            govalue::list_text(order)
        ));
    }
    Ok(())
}

/// `mergeKeyValueEqual`.
pub(super) fn same_key(a: &Json, b: &Json, merge_key: &str) -> R<bool> {
    if merge_key.is_empty() {
        return same(a, b);
    }
    let (x, y) = (map_of(a)?, map_of(b)?);
    let Some(left) = x.get(merge_key) else { return Err(no_merge_key(x, merge_key)) };
    let Some(right) = y.get(merge_key) else { return Err(no_merge_key(y, merge_key)) };
    same(left, right)
}

/// A value without the maps that hold a directive; `None` if it is one of them itself.
pub(super) fn without_directives(j: Json) -> Option<Json> {
    match j {
        Json::Obj(m) if m.contains_key(DIRECTIVE) => None,
        Json::Obj(m) => Some(Json::Obj(
            m.into_iter().filter_map(|(k, v)| without_directives(v).map(|v| (k, v))).collect_tree(),
        )),
        Json::Arr(l) => Some(Json::Arr(l.into_iter().filter_map(without_directives).collect())),
        other => Some(other),
    }
}

fn discard_nulls(j: &mut Json) {
    match j {
        Json::Obj(m) => {
            m.retain(|_, v| !v.is_null());
            m.values_mut().for_each(discard_nulls);
        }
        Json::Arr(l) => l.iter_mut().for_each(discard_nulls),
        _ => {}
    }
}

/// Merges two lists by the field's strategy. Also returns the original list as its aliases see it afterwards,
/// because Go's `append` writes in place while there is spare capacity.
fn merge_list(
    original: Vec<Json>,
    patch: Vec<Json>,
    meta: &Meta,
    strategy: &Strategy,
    is_delete_list: bool,
    options: MergeOptions,
) -> R<(Vec<Json>, Vec<Json>)> {
    if !strategy.merge && !is_delete_list {
        return Ok((patch, original));
    }
    if original.is_empty() && patch.is_empty() {
        return Ok((original.clone(), original));
    }
    let merge_key = strategy.merge_key;
    let maps = elements_are_maps(&[&original, &patch])?;
    if !maps {
        if options.merge_parallel_lists && is_delete_list {
            let rest = original.iter().filter(|v| !patch.contains(v)).cloned().collect();
            return Ok((rest, original));
        }
        let n = original.len();
        let shared = n + patch.len() <= capacity(n);
        let mut both = original.clone();
        both.extend(patch.iter().cloned());
        let len = dedup(&mut both)?;
        let view = if shared { both[..n].to_vec() } else { original };
        both.truncate(len);
        let (inside, server_only) = partition(both, &patch, merge_key)?;
        let merged = in_order(inside, server_only, &patch, &view, merge_key, false)?;
        return Ok((merged, view));
    }
    if merge_key.is_empty() {
        return err(format!("cannot merge lists without merge key for {}", meta.kind_name()));
    }
    let n = original.len();
    let mut have = Slice::new(original);
    let mut plain = Vec::with_capacity(patch.len());
    let mut replace = false;
    for v in patch {
        let m = map_of(&v)?;
        match m.get(DIRECTIVE) {
            None => plain.push(v),
            Some(d) => match d.as_str() {
                Some("delete") => {
                    let Some(key) = m.get(merge_key) else { return Err(no_merge_key(m, merge_key)) };
                    while let Some(i) = find_map(have.items(), merge_key, key)? {
                        have.remove(i);
                    }
                }
                Some("replace") => replace = true,
                Some("merge") => return err("merging lists cannot yet be specified in the patch"),
                _ => return err(bad_patch_type(d, m)),
            },
        }
    }
    if replace {
        let view = have.first(n);
        let (inside, server_only) = partition(plain.clone(), &[], merge_key)?;
        return Ok((in_order(inside, server_only, &[], &plain, merge_key, true)?, view));
    }
    let order_after_deletions = have.len;
    let mut patch_order = Vec::with_capacity(plain.len());
    for v in plain {
        let Json::Obj(m) = v else { return Err(bad_arg(GO_MAP, &v)) };
        let Some(key) = m.get(merge_key).cloned() else { return Err(no_merge_key(&m, merge_key)) };
        patch_order.push(Json::from_iter([(merge_key, key.clone())]));
        match find_map(have.items(), merge_key, &key)? {
            Some(i) => {
                let Json::Obj(o) = std::mem::take(have.at(i)) else { continue };
                *have.at(i) = Json::Obj(merge_map(o, m, meta, options)?);
            }
            None => have.push(Json::Obj(m)),
        }
    }
    let view = have.first(n);
    let order = have.first(order_after_deletions);
    let merged = have.items().to_vec();
    let (inside, server_only) = partition(merged, &patch_order, merge_key)?;
    Ok((in_order(inside, server_only, &patch_order, &order, merge_key, true)?, view))
}

/// The capacity of a Go slice that a JSON decoder filled by appending.
fn capacity(n: usize) -> usize {
    if n == 0 { 0 } else { n.next_power_of_two() }
}

/// Emulates a Go slice with a shared backing array.
struct Slice {
    shared: Vec<Json>,
    /// The reallocated array, once an append exceeds the capacity.
    own: Option<Vec<Json>>,
    len: usize,
    cap: usize,
}

impl Slice {
    fn new(v: Vec<Json>) -> Slice {
        Slice { len: v.len(), cap: capacity(v.len()), shared: v, own: None }
    }
    fn mem(&mut self) -> &mut Vec<Json> {
        self.own.as_mut().unwrap_or(&mut self.shared)
    }
    fn items(&self) -> &[Json] {
        &self.own.as_ref().unwrap_or(&self.shared)[..self.len]
    }
    fn at(&mut self, i: usize) -> &mut Json {
        &mut self.mem()[i]
    }
    fn remove(&mut self, i: usize) {
        let len = self.len;
        let mem = self.mem();
        let last = mem[len - 1].clone();
        mem[i..len].rotate_left(1);
        mem[len - 1] = last;
        self.len -= 1;
    }
    fn push(&mut self, v: Json) {
        let (len, cap) = (self.len, self.cap);
        if self.own.is_none() && len >= cap {
            self.own = Some(self.shared[..len].to_vec());
        }
        let mem = self.mem();
        if len < mem.len() {
            mem[len] = v;
        } else {
            mem.push(v);
        }
        self.len += 1;
    }
    /// Returns the first `n` elements of the shared array.
    fn first(&self, n: usize) -> Vec<Json> {
        self.shared[..n].to_vec()
    }
}
