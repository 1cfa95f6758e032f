//! Decides which items of two lists are the same item, so that a condition is never compared with another one.

use apimachinery::json::Json;
use indexmap::IndexMap;
use std::collections::VecDeque;

/// An item's index in the old list and in the new one; `None` where it is absent.
pub(super) type Pair = (Option<usize>, Option<usize>);

/// Returns the field that identifies a list item by the API's conventions, such as a container's name.
pub(super) fn identity(item: &Json) -> Option<(&'static str, &str)> {
    ["name", "type"].into_iter().find_map(|field| Some((field, item.get(field)?.as_str()?)))
}

/// Pairs items that have the same identity or are equal. Between those, items without an identity are paired by
/// position if there are equally many. Both lists keep their order, so an item that moved is removed and added.
pub(super) fn of(old: &[Json], new: &[Json]) -> Vec<Pair> {
    let key = |item: &Json| match identity(item) {
        Some((field, value)) => (field, value.to_owned()),
        None => ("", item.to_text()),
    };
    let mut indexes = IndexMap::<_, VecDeque<_>>::new();
    old.iter().enumerate().for_each(|(i, item)| indexes.entry(key(item)).or_default().push_back(i));
    let (mut anchors, mut next) = (Vec::new(), 0);
    for (j, item) in new.iter().enumerate() {
        let Some(candidates) = indexes.get_mut(&key(item)) else { continue };
        if let Some(i) = core::iter::from_fn(|| candidates.pop_front()).find(|i| *i >= next) {
            anchors.push((i, j));
            next = i + 1;
        }
    }
    let (mut pairs, mut i, mut j) = (Vec::new(), 0, 0);
    for (old_end, new_end) in anchors.into_iter().chain([(old.len(), new.len())]) {
        while i < old_end && old_end - i == new_end - j && identity(&old[i]).or(identity(&new[j])).is_none() {
            pairs.push((Some(i), Some(j)));
            (i, j) = (i + 1, j + 1);
        }
        pairs.extend((i..old_end).map(|i| (Some(i), None)));
        pairs.extend((j..new_end).map(|j| (None, Some(j))));
        pairs.extend((old_end < old.len()).then_some((Some(old_end), Some(new_end))));
        (i, j) = (old_end + 1, new_end + 1);
    }
    pairs
}
