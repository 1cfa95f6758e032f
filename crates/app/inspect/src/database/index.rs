//! An index of the rows of the `key` bucket, by revision and by key. It holds no values, so its size depends on
//! the number of rows and not on the size of the file.

use crate::ENCRYPTED_PREFIX;
use crate::decode::{is_object_prefix, value_prefix};
use indexmap::IndexSet;
use mvcc::{BucketKey, Revision};
use protocol::query::KeyRow;
use protocol::query::storage::RowState;
use wire::mvccpb::KeyValue;

/// The key number of a row without a key: a malformed one, or the marker of `snapshot restore --bump-revision`.
const NO_KEY: u32 = u32::MAX;

/// A row of the `key` bucket, without its key and value.
#[derive(Clone, Copy, Debug)]
pub struct IndexedRow {
    /// The main revision.
    pub revision: i64,
    sub: i64,
    create_revision: i64,
    version: i64,
    lease: i64,
    key: u32,
    /// The size of the encoded `KeyValue` in bytes.
    pub size: u32,
    value_size: u32,
    /// The position in [`Index::prefixes`].
    prefix: u16,
    kind: RowKind,
    /// Whether the row is the current value of its key.
    pub current: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RowKind {
    Plaintext,
    Encrypted,
    Tombstone,
}

impl IndexedRow {
    /// Returns the row's key in the `key` bucket.
    pub fn bucket_key(&self) -> BucketKey {
        BucketKey { rev: Revision::new(self.revision, self.sub), tombstone: self.is_tombstone() }
    }

    /// Returns whether the row records a deletion.
    pub fn is_tombstone(&self) -> bool {
        self.kind == RowKind::Tombstone
    }

    /// Returns whether the row has a value that is not encrypted at rest.
    pub fn is_plaintext(&self) -> bool {
        self.kind == RowKind::Plaintext
    }
}

/// Collects rows in any order.
#[derive(Default)]
pub(super) struct IndexBuilder {
    rows: Vec<IndexedRow>,
    keys: IndexSet<Box<[u8]>>,
    prefixes: IndexSet<String>,
    /// The number of rows whose key in the bucket is not a revision.
    pub(super) unplaced: u64,
}

impl IndexBuilder {
    /// Adds a row whose encoded `KeyValue` has `size` bytes.
    pub(super) fn add(&mut self, at: BucketKey, kv: &KeyValue, size: usize) {
        let key = match self.keys.get_index_of(&kv.key[..]) {
            Some(known) => known as u32,
            None if kv.key.is_empty() => NO_KEY,
            None => self.keys.insert_full(kv.key[..].into()).0 as u32,
        };
        // Kubernetes has a few prefixes, but every value of another application may start differently.
        let prefix = value_prefix(&kv.value, None);
        let prefix = match self.prefixes.len() < usize::from(u16::MAX) {
            true => self.prefixes.insert_full(prefix).0 as u16,
            false => self.prefixes.get_index_of(&prefix).map_or(u16::MAX, |known| known as u16),
        };
        let kind = match () {
            () if at.tombstone => RowKind::Tombstone,
            () if kv.value.starts_with(ENCRYPTED_PREFIX) => RowKind::Encrypted,
            () => RowKind::Plaintext,
        };
        self.rows.push(IndexedRow {
            revision: at.rev.main,
            sub: at.rev.sub,
            create_revision: kv.create_revision,
            version: kv.version,
            lease: kv.lease,
            key,
            size: size as u32,
            value_size: kv.value.len() as u32,
            prefix,
            kind,
            current: false,
        });
    }

    pub(super) fn finish(self) -> Index {
        let mut rows = self.rows;
        rows.shrink_to_fit();
        rows.sort_unstable_by_key(|row| (row.revision, row.sub, row.is_tombstone()));
        let mut keys: Vec<(Box<[u8]>, usize)> = self.keys.into_iter().zip(0..).collect();
        keys.sort_unstable();
        let mut renumbered = vec![0; keys.len()];
        keys.iter().zip(0..).for_each(|((_, old), new)| renumbered[*old] = new);
        // A counting sort by key, which keeps each key's rows in revision order.
        let mut starts = vec![0u32; keys.len() + 1];
        for row in rows.iter_mut().filter(|row| row.key != NO_KEY) {
            row.key = renumbered[row.key as usize];
            starts[row.key as usize + 1] += 1;
        }
        (1..starts.len()).for_each(|i| starts[i] += starts[i - 1]);
        let (mut by_key, mut next) = (vec![0; starts[keys.len()] as usize], starts.clone());
        for (row, position) in rows.iter_mut().zip(0..).filter(|(row, _)| row.key != NO_KEY) {
            let key = row.key as usize;
            by_key[next[key] as usize] = position;
            next[key] += 1;
            row.current = next[key] == starts[key + 1] && !row.is_tombstone();
        }
        let keys = keys.into_iter().map(|(key, _)| key).collect();
        Index {
            rows,
            keys,
            starts,
            by_key,
            prefixes: self.prefixes.into_iter().collect(),
            unplaced: self.unplaced,
        }
    }
}

/// The rows of the `key` bucket.
pub struct Index {
    /// In revision order.
    rows: Vec<IndexedRow>,
    /// In key order.
    keys: Vec<Box<[u8]>>,
    /// The rows of key number `n` are at the positions `by_key[starts[n]..starts[n + 1]]`.
    starts: Vec<u32>,
    by_key: Vec<u32>,
    /// The distinct results of [`value_prefix`].
    prefixes: Vec<String>,
    /// The number of rows that are not in `rows`, because their revisions are damaged.
    unplaced: u64,
}

impl Index {
    /// Returns all rows, in revision order.
    pub fn rows(&self) -> &[IndexedRow] {
        &self.rows
    }

    /// Counts the rows that are so damaged that their keys are unknown.
    pub fn damaged_rows(&self) -> u64 {
        // The marker of a restore with `--bump-revision` is empty.
        self.unplaced + self.rows.iter().filter(|row| row.size > 0 && row.key == NO_KEY).count() as u64
    }

    /// Finds a row by its key in the `key` bucket.
    pub fn row(&self, at: BucketKey) -> Option<&IndexedRow> {
        Some(&self.rows[self.rows.binary_search_by_key(&at, IndexedRow::bucket_key).ok()?])
    }

    /// Iterates in key order over the keys that start with `prefix`, including deleted ones.
    pub fn histories<'a>(&'a self, prefix: &[u8]) -> impl Iterator<Item = History<'a>> + use<'a> {
        let first = self.keys.partition_point(|key| **key < *prefix);
        let count = self.keys[first..].partition_point(|key| key.starts_with(prefix));
        (first..first + count).map(|number| self.numbered(number))
    }

    /// Returns the rows of a key.
    pub fn history(&self, key: &[u8]) -> Option<History<'_>> {
        Some(self.numbered(self.keys.binary_search_by(|other| (**other).cmp(key)).ok()?))
    }

    /// Returns the rows of the key that `row` belongs to, if it has one.
    pub fn history_of(&self, row: &IndexedRow) -> Option<History<'_>> {
        (row.key != NO_KEY).then(|| self.numbered(row.key as usize))
    }

    fn numbered(&self, number: usize) -> History<'_> {
        let positions = &self.by_key[self.starts[number] as usize..self.starts[number + 1] as usize];
        History { key: &self.keys[number], index: self, positions }
    }
}

/// The rows of one key. There is at least one.
#[derive(Clone, Copy)]
pub struct History<'a> {
    /// The etcd key.
    pub key: &'a [u8],
    index: &'a Index,
    positions: &'a [u32],
}

impl<'a> History<'a> {
    /// Iterates over the rows, oldest first.
    pub fn rows(self) -> impl DoubleEndedIterator<Item = &'a IndexedRow> + ExactSizeIterator {
        self.positions.iter().map(move |position| &self.index.rows[*position as usize])
    }

    fn count_while(self, holds: impl Fn(&IndexedRow) -> bool) -> usize {
        self.positions.partition_point(|position| holds(&self.index.rows[*position as usize]))
    }

    fn nth(self, n: usize) -> Option<&'a IndexedRow> {
        Some(&self.index.rows[*self.positions.get(n)? as usize])
    }

    /// Returns the put that is visible at a revision, by default the latest, unless the key did not exist then.
    pub fn put_at(self, revision: Option<i64>) -> Option<&'a IndexedRow> {
        let count = self.count_while(|row| revision.is_none_or(|at| row.revision <= at));
        self.nth(count.checked_sub(1)?).filter(|row| !row.is_tombstone())
    }

    /// Returns the put that `row` replaced, unless it created the key or that put has been compacted.
    pub fn previous(self, row: &IndexedRow) -> Option<&'a IndexedRow> {
        let count = self.count_while(|other| other.bucket_key() < row.bucket_key());
        self.nth(count.checked_sub(1)?).filter(|row| !row.is_tombstone())
    }

    /// Returns whether `row` is still the value of the key.
    pub fn state(self, row: &IndexedRow) -> RowState {
        match self.nth(self.count_while(|other| other.bucket_key() <= row.bucket_key())) {
            _ if row.is_tombstone() => RowState::Tombstone,
            Some(next) => RowState::Superseded(next.revision),
            None => RowState::Current,
        }
    }

    fn prefix(self, row: &IndexedRow) -> &'a str {
        self.index.prefixes.get(usize::from(row.prefix)).map_or("…", String::as_str)
    }

    /// Reports whether some row is encrypted by kube-apiserver, or starts like an object.
    pub(super) fn has_kubernetes_value(self) -> bool {
        self.rows().any(|row| row.kind == RowKind::Encrypted || is_object_prefix(self.prefix(row)))
    }

    /// Describes one of the rows for the Keys view.
    pub fn describe(self, row: &IndexedRow) -> KeyRow {
        let prefix = self.prefix(row).to_owned();
        KeyRow {
            is_object: is_object_prefix(&prefix),
            key: self.key.to_vec(),
            create_revision: row.create_revision,
            mod_revision: row.revision,
            version: row.version,
            lease: row.lease,
            size: row.value_size,
            prefix,
            ..KeyRow::default()
        }
    }
}
