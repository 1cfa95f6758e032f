//! The columns and labels of the members' logs.

use std::collections::BTreeSet;

use protocol::query::Entry;

/// An inclusive range of indexes.
pub type Column = (u64, u64);

/// Covers the indexes up to `newest` with at most `limit` columns, or four. The pinned and the newest entries
/// get a column each, and the entries between them are folded.
pub fn columns(newest: u64, pinned: Option<u64>, limit: usize) -> Vec<Column> {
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
    for index in (1..newest).rev() {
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

    #[test]
    fn the_pinned_entry_keeps_its_column() {
        assert_eq!(columns(300, None, 3), [(1, 298), (299, 299), (300, 300)]);
        assert_eq!(columns(300, Some(9), 5), [(1, 8), (9, 9), (10, 298), (299, 299), (300, 300)]);
        assert_eq!(columns(300, Some(299), 4), [(1, 297), (298, 298), (299, 299), (300, 300)]);
        assert_eq!(columns(2, None, 5), [(1, 1), (2, 2)]);
        assert_eq!(columns(0, None, 5), []);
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
