//! Lays out the versions of a folder's keys, for a member's store or a database file.

use mvcc::{KeyIndex, Store};
use protocol::query::versions::{Bar, KeyVersions, ReadResult, Versions};
use protocol::query::{KeyRow, VersionsQuery};

/// The rows that a store has of one key.
pub trait History {
    /// Returns the key.
    fn key(&self) -> &[u8];
    /// Returns the revision of each row, oldest first, and whether it is a tombstone.
    fn revisions(&self) -> impl Iterator<Item = (i64, bool)>;
    /// Describes the put that is visible at a revision.
    fn put(&self, revision: i64) -> Option<KeyRow>;
}

struct InStore<'a>(&'a Store, &'a [u8], &'a KeyIndex);

impl History for InStore<'_> {
    fn key(&self) -> &[u8] {
        self.1
    }

    fn revisions(&self) -> impl Iterator<Item = (i64, bool)> {
        let generations = self.2.generations();
        generations.iter().zip(1..).flat_map(|(generation, number)| {
            let tombstone = generation.revs.last().filter(|_| number < generations.len());
            generation.revs.iter().map(move |rev| (rev.main, Some(rev) == tombstone))
        })
    }

    fn put(&self, revision: i64) -> Option<KeyRow> {
        self.0.row(self.2.put_at(revision)?).map(super::row)
    }
}

impl History for inspect::database::History<'_> {
    fn key(&self) -> &[u8] {
        self.key
    }

    fn revisions(&self) -> impl Iterator<Item = (i64, bool)> {
        self.rows().map(|row| (row.revision, row.is_tombstone()))
    }

    fn put(&self, revision: i64) -> Option<KeyRow> {
        self.put_at(Some(revision)).map(|row| self.describe(row))
    }
}

/// Lays out the versions in a member's store.
pub fn of_store(store: &Store, query: &VersionsQuery) -> Versions {
    let range = crate::store::prefix_range(query.folder.prefix());
    let keys = store.key_indexes(&range).map(|(key, index)| InStore(store, key, index));
    of_keys(keys, query, store.revision(), store.compact_revision().max(0))
}

/// A row, with the revision of the key's next one.
struct Lifetime {
    revision: i64,
    is_tombstone: bool,
    next: Option<i64>,
}

impl Lifetime {
    fn all(history: &impl History) -> impl Iterator<Item = Lifetime> {
        let next = history.revisions().skip(1).map(|(revision, _)| Some(revision)).chain([None]);
        history.revisions().zip(next).map(|((revision, is_tombstone), next)| Lifetime {
            revision,
            is_tombstone,
            next,
        })
    }

    fn covers(&self, at: i64) -> bool {
        self.revision <= at && self.next.is_none_or(|next| at < next)
    }

    /// A compaction keeps what a read at its revision returns, and a tombstone of that very revision.
    fn is_dropped_by(&self, compaction: i64) -> bool {
        if self.is_tombstone {
            self.revision < compaction
        } else {
            self.next.is_some_and(|next| next <= compaction)
        }
    }
}

/// `keys` are those that start with the folder's prefix, in order.
pub fn of_keys(
    keys: impl Iterator<Item = impl History>,
    query: &VersionsQuery,
    latest: i64,
    compacted: i64,
) -> Versions {
    let cursor = query.at.unwrap_or(latest).min(latest).max(1);
    let keys: Vec<_> = keys.filter(|history| query.folder.contains(history.key())).collect();
    let (mut live, mut droppable) = (0, 0);
    for row in keys.iter().flat_map(Lifetime::all) {
        live += u32::from(row.covers(cursor) && !row.is_tombstone);
        droppable += u32::from(row.is_dropped_by(cursor));
    }

    // Both windows move by whole pages, so that a click inside one does not move it.
    let (height, width) = (usize::from(query.rows.max(1)), usize::from(query.columns.max(1)));
    let first = (query.first as usize).min(keys.len().saturating_sub(1) / height * height);
    let shown = &keys[first..keys.len().min(first + height)];

    let mut all: Vec<_> = shown.iter().flat_map(History::revisions).map(|(revision, _)| revision).collect();
    if compacted > 1 {
        let has_compacted_column = all.iter().any(|revision| *revision < compacted);
        all.extend([compacted, compacted - i64::from(!has_compacted_column)]);
    }
    all.extend([cursor, latest]);
    all.sort_unstable();
    all.dedup();
    let position = |revision| all.partition_point(|column| *column <= revision).saturating_sub(1);
    let later = all.len() - 1 - position(query.around.unwrap_or(cursor));
    let end = all.len() - later / width * width;
    let start = end.saturating_sub(width);
    let outside = |start: usize, end: usize| [all[..start].last().copied(), all.get(end).copied()];
    Versions {
        prefix: query.folder.prefix().to_vec(),
        latest,
        compacted,
        cursor,
        neighbours: outside(position(cursor), position(cursor) + 1),
        columns: all[start..end].to_vec(),
        beyond: outside(start, end),
        rows: shown
            .iter()
            .map(|history| key_versions(history, &all[start..end], cursor, compacted))
            .collect(),
        hidden_rows: [first, keys.len() - first - shown.len()].map(|count| count as u32),
        keys: (cursor >= compacted).then_some(live),
        droppable,
    }
}

fn preview(put: KeyRow) -> String {
    match put.prefix {
        _ if put.is_object => String::new(),
        start if start.len() < put.size as usize => start + "…",
        whole => whole,
    }
}

fn key_versions(history: &impl History, columns: &[i64], cursor: i64, compacted: i64) -> KeyVersions {
    let column = |revision| columns.partition_point(|column| *column < revision) as u16;
    let bar = |(index, row): (usize, Lifetime)| {
        let next = row.next.unwrap_or(i64::MAX);
        let end = if row.is_tombstone { next.min(row.revision.saturating_add(1)) } else { next };
        let columns = Some(column(row.revision)..column(end)).filter(|columns| !columns.is_empty())?;
        let put = history.put(row.revision).unwrap_or_default();
        Some(Bar {
            revision: row.revision,
            version: put.version,
            columns,
            is_current: !row.is_tombstone && row.next.is_none(),
            is_recreation: put.version == 1 && index > 0,
            is_droppable: row.is_dropped_by(cursor),
            preview: preview(put),
        })
    };
    let read = match history.put(cursor) {
        _ if cursor < compacted => ReadResult::Compacted,
        Some(put) => ReadResult::Version { version: put.version, revision: put.mod_revision },
        None if history.revisions().any(|(revision, _)| revision <= cursor) => ReadResult::Deleted,
        None => ReadResult::NotYet,
    };
    KeyVersions {
        key: history.key().to_vec(),
        bars: Lifetime::all(history).enumerate().filter_map(bar).collect(),
        read,
        read_preview: history.put(cursor).filter(|_| cursor >= compacted).map(preview).unwrap_or_default(),
    }
}
