//! The revision axis: the revisions at which keys under a prefix changed, grouped by the next path segment.

use mvcc::Store;
use protocol::query::axis::{Axis, AxisRow, COLUMNS, ROWS};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
struct Group {
    keys: u32,
    newest: i64,
    /// First revision of each column.
    puts: BTreeMap<i64, i64>,
    deletes: BTreeMap<i64, i64>,
}

/// Returns the key up to the first slash after `prefix` bytes, or the whole key.
fn group_of(key: &[u8], prefix: usize) -> &[u8] {
    let rest = &key[prefix.min(key.len())..];
    let end = rest.iter().position(|b| *b == b'/').map_or(rest.len(), |i| i + 1);
    &key[..prefix.min(key.len()) + end]
}

pub(super) fn axis(s: &Store, prefix: &str, selected: Option<&[u8]>) -> Axis {
    let range = crate::store::prefix_range(prefix);
    let keys = s.key_indexes(&range).map(|(key, index)| {
        let revisions = index.generations().iter().flat_map(|g| &g.revs);
        (key, revisions.filter_map(|rev| Some((rev.main, s.row(*rev)?.tombstone))))
    });
    of_keys(keys, prefix, selected, s.revision(), s.compact_revision().max(0))
}

/// Returns where the axis starts. A long compacted range, as in a production cluster or after `--bump-revision`, is
/// cut to a fifth of the axis.
fn first_revision(last: i64, compacted: i64) -> i64 {
    if compacted < 10_000 { 1 } else { (compacted - (last - compacted).max(40) / 4).max(1) }
}

/// Builds the axis up to revision `last`. Each key comes with its revisions, and whether each is a tombstone.
pub(crate) fn of_keys<'a>(
    keys: impl Iterator<Item = (&'a [u8], impl Iterator<Item = (i64, bool)>)>,
    prefix: &str,
    selected: Option<&[u8]>,
    last: i64,
    compacted: i64,
) -> Axis {
    let first = first_revision(last, compacted);
    let column_width = (last - first + 1) / COLUMNS + 1;
    let mut groups: BTreeMap<&[u8], Group> = BTreeMap::new();
    for (key, revisions) in keys {
        let group = groups.entry(group_of(key, prefix.len())).or_default();
        let mut live = false;
        for (revision, tombstone) in revisions {
            live = !tombstone;
            let marks = if tombstone { &mut group.deletes } else { &mut group.puts };
            marks.entry(revision.max(first) / column_width).or_insert(revision);
            group.newest = group.newest.max(revision);
        }
        group.keys += u32::from(live);
    }
    // The group of the selected key is shown, however long ago it changed.
    if let Some(group) = selected.and_then(|key| groups.get_mut(group_of(key, prefix.len()))) {
        group.newest = i64::MAX;
    }
    let mut by_age: Vec<i64> = groups.values().map(|g| g.newest).collect();
    by_age.sort_unstable_by_key(|r| core::cmp::Reverse(*r));
    let shown: BTreeSet<i64> = by_age.iter().take(ROWS).copied().collect();
    let more = groups.len().saturating_sub(ROWS) as u32;
    let row = |(prefix, g): (&[u8], Group)| AxisRow {
        prefix: String::from_utf8_lossy(prefix).into_owned(),
        keys: g.keys,
        puts: g.puts.into_values().collect(),
        deletes: g.deletes.into_values().collect(),
    };
    let rows = groups.into_iter().filter(|(_, g)| shown.contains(&g.newest)).take(ROWS).map(row).collect();
    Axis { first, last, compacted, rows, more }
}

#[cfg(test)]
mod tests {
    use super::{first_revision, group_of};

    #[test]
    fn a_long_compacted_range_is_cut() {
        assert_eq!(first_revision(400, 390), 1);
        assert_eq!(first_revision(1_000_000_400, 1_000_000_000), 999_999_900);
    }

    #[test]
    fn keys_are_grouped_by_the_next_path_segment() {
        assert_eq!(group_of(b"/registry/pods/default/a", 10), b"/registry/pods/");
        assert_eq!(group_of(b"/registry/pods/default/a", 15), b"/registry/pods/default/");
        assert_eq!(group_of(b"/test/piyo", 6), b"/test/piyo");
    }
}
