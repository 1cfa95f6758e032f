//! The columns and labels of the members' logs.

use std::collections::BTreeSet;

use protocol::query::{Entry, Member};

/// An inclusive range of indexes.
pub type Column = (u64, u64);

/// Covers the members' logs with at most `limit` columns, or four. The pinned and the newest entry get a column each,
/// and so do the latest others that fit, apart from committed lease renewals. The entries between them are folded.
pub fn columns(members: &[Member], pinned: Option<u64>, limit: usize) -> Vec<Column> {
    let newest = members.iter().map(|m| m.last_index).max().unwrap_or(0);
    let mut notable = BTreeSet::new();
    for m in members {
        notable.extend(m.log.iter().filter(|e| !e.is_lease || e.index > m.commit).map(|e| e.index));
    }
    let cover = |singles: &BTreeSet<u64>| {
        let mut columns: Vec<Column> = Vec::new();
        for &index in singles {
            let next = columns.last().map_or(1, |column| column.1 + 1);
            columns.extend((next < index).then(|| (next, index - 1)));
            columns.push((index, index));
        }
        columns
    };
    let mut singles: BTreeSet<u64> = pinned.into_iter().chain([newest]).filter(|index| *index > 0).collect();
    for index in notable.into_iter().rev() {
        if singles.insert(index) && cover(&singles).len() > limit {
            singles.remove(&index);
            break;
        }
    }
    cover(&singles)
}

/// Returns the resource of an entry's key, or else the end of its key, or else its summary.
pub fn label(entry: &Entry) -> &str {
    let Some(key) = &entry.key else { return &entry.summary };
    match key.strip_prefix("/registry/") {
        Some(rest) => rest.split('/').find(|part| !part.contains('.')).unwrap_or(rest),
        None => key,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a member whose entries from `first_lease` on are lease renewals.
    fn member(last_index: u64, first_lease: u64, commit: u64) -> [Member; 1] {
        let entry = |index| Entry { index, is_lease: index >= first_lease, ..Entry::default() };
        [Member { last_index, commit, log: (1..=last_index).map(entry).collect(), ..Member::default() }]
    }

    #[test]
    fn the_pinned_entry_keeps_its_column() {
        let columns = |newest, pinned, limit| columns(&member(newest, u64::MAX, newest), pinned, limit);
        assert_eq!(columns(300, None, 3), [(1, 298), (299, 299), (300, 300)]);
        assert_eq!(columns(300, Some(9), 5), [(1, 8), (9, 9), (10, 298), (299, 299), (300, 300)]);
        assert_eq!(columns(300, Some(299), 4), [(1, 297), (298, 298), (299, 299), (300, 300)]);
        assert_eq!(columns(2, None, 5), [(1, 1), (2, 2)]);
        assert_eq!(columns(0, None, 5), []);
    }

    #[test]
    fn lease_renewals_are_folded_once_they_are_committed() {
        assert_eq!(columns(&member(30, 10, 30), None, 5), [(1, 7), (8, 8), (9, 9), (10, 29), (30, 30)]);
        assert_eq!(columns(&member(30, 10, 28), None, 5), [(1, 8), (9, 9), (10, 28), (29, 29), (30, 30)]);
    }

    #[test]
    fn a_cell_names_the_resource() {
        let entry = |key: Option<&str>| Entry {
            summary: "alarm".into(),
            key: key.map(Into::into),
            ..Entry::default()
        };
        assert_eq!(label(&entry(Some("/registry/pods/default/dnsutils"))), "pods");
        assert_eq!(label(&entry(Some("/registry/example.com/widgets/a"))), "widgets");
        assert_eq!(label(&entry(None)), "alarm");
    }
}
