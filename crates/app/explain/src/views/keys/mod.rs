//! Lists keys and their histories from the most up-to-date member.

pub mod versions;

use crate::change::describe;
use crate::compare::Values;
use crate::store;
use cluster::{ApiServerSupervisor, World};
use inspect::decode::value_prefix;
use mvcc::{Row, Store};
use protocol::backup::{DeletedKey, DeletedKeys};
use protocol::query::storage::MAX_LISTED;
use protocol::query::{DeletedKeysQuery, Key, KeyQuery, KeyRow, Keys, Write};

/// Limits for computing changed fields: the number of revisions and the value size in bytes.
pub const DIFF_LIMITS: (usize, u32) = (16, 16 * 1024);

/// The number of revisions in a history. A Lease in a cluster without compaction has millions.
const MAX_HISTORY: usize = 200;

/// Returns how many of a key's oldest and newest `revisions` to leave out of its history.
pub fn omitted(revisions: impl ExactSizeIterator<Item = i64>, around: Option<i64>) -> [usize; 2] {
    let count = revisions.len();
    let later = revisions.filter(|revision| around.is_some_and(|around| *revision > around)).count();
    // The window moves by half of its length, so it has some revisions on both sides.
    let newer = later.saturating_sub(MAX_HISTORY / 4) / (MAX_HISTORY / 2) * (MAX_HISTORY / 2);
    [(count - newer).saturating_sub(MAX_HISTORY), newer]
}

fn row(r: &Row) -> KeyRow {
    let (kv, prefix) = (&r.kv, value_prefix(&r.kv.value, None));
    KeyRow {
        key: kv.key.to_vec(),
        create_revision: kv.create_revision,
        mod_revision: kv.mod_revision,
        version: kv.version,
        lease: kv.lease,
        size: kv.value.len() as u32,
        is_object: inspect::decode::is_object_prefix(&prefix),
        prefix,
        ..KeyRow::default()
    }
}

/// Builds a tree from sorted keys, with a group for each slash-separated prefix.
struct Groups<'a> {
    open: &'a [Vec<u8>],
    /// The groups that contain the previous key, each with its row index if it is on the requested page.
    path: Vec<(Vec<u8>, Option<usize>)>,
}

impl Groups<'_> {
    /// Counts a key in its groups, adding rows for new ones. Returns its depth unless a group is collapsed.
    fn enter(&mut self, key: &[u8], keys: &mut Keys, count: u16) -> Option<u16> {
        let mut from = 0;
        for depth in 0.. {
            // A leading slash does not end a group name.
            let rest = key.get(from + 1..).unwrap_or_default();
            let Some(end) = rest.iter().position(|b| *b == b'/').map(|i| from + i + 2) else {
                self.path.truncate(depth);
                return Some(depth as u16);
            };
            let name = &key[..end];
            if self.path.get(depth).is_none_or(|(group, _)| group != name) {
                self.path.truncate(depth);
                let group = KeyRow { key: name.to_vec(), depth: depth as u16, ..KeyRow::default() };
                self.path.push((name.to_vec(), keys.add(count, || group)));
            }
            if let Some(row) = self.path[depth].1 {
                keys.rows[row].below += 1;
            }
            if !self.open.iter().any(|open| open == name) {
                return None;
            }
            from = end;
        }
        None
    }
}

/// Counts a row, and builds it only if it is on the requested page.
trait Add {
    fn add(&mut self, count: u16, row: impl FnOnce() -> KeyRow) -> Option<usize>;
}

impl Add for Keys {
    fn add(&mut self, count: u16, row: impl FnOnce() -> KeyRow) -> Option<usize> {
        let seen = self.total >= self.first && self.rows.len() < usize::from(count);
        self.total += 1;
        seen.then(|| {
            self.rows.push(row());
            self.rows.len() - 1
        })
    }
}

/// Returns a page of the key list. The arguments are those of [`protocol::query::KeysQuery`].
pub fn keys(
    s: &Store,
    search: &str,
    (first, count): (u32, u16),
    at: Option<i64>,
    find: Option<&[u8]>,
    open: Option<&[Vec<u8>]>,
) -> Keys {
    let revision = at.unwrap_or(i64::MAX).clamp(0, s.revision());
    let keys = Keys::new(revision as u64, s.compact_revision().max(0) as u64, first);
    if keys.is_compacted() {
        return keys; // etcd refuses this
    }
    // Counting needs only the index. The backend is read for the requested page.
    let all = store::prefix_range("");
    let live = s.key_indexes(&all).filter_map(|(key, index)| {
        let newest = index.put_at(at.unwrap_or(i64::MAX))?;
        Some((key, move || s.row(newest).map(row).unwrap_or_default()))
    });
    list(keys, live, search, count, find, open)
}

/// Finds the deleted keys that match a search, and still have their tombstone.
pub fn deleted(s: &Store, DeletedKeysQuery { search, at }: &DeletedKeysQuery) -> DeletedKeys {
    let (all, at) = (store::prefix_range(""), at.unwrap_or(i64::MAX));
    let gone = s.key_indexes(&all).filter(|(key, index)| index.put_at(at).is_none() && contains(key, search));
    let mut found = gone.filter_map(|(key, index)| {
        let deleted =
            index.generations().iter().flat_map(|life| &life.revs).rfind(|rev| rev.main <= at)?.main;
        Some(DeletedKey {
            key: key.to_vec(),
            deleted,
            last_value: index.put_at(deleted - 1).map(|put| put.main),
        })
    });
    let keys: Vec<_> = found.by_ref().take(MAX_LISTED).collect();
    let count = (keys.len() + found.count()) as u64;
    DeletedKeys { count, keys, namespace: None, compacted: s.compact_revision().max(0) }
}

/// Reports whether a key matches the text of a search.
pub fn contains(key: &[u8], search: &str) -> bool {
    search.is_empty() || key.windows(search.len()).any(|part| part == search.as_bytes())
}

/// Adds the `live` keys that contain `search` to an empty page of `count` rows. Each key comes with a function that
/// describes it.
pub fn list<'a>(
    mut keys: Keys,
    live: impl Iterator<Item = (&'a [u8], impl FnOnce() -> KeyRow)>,
    search: &str,
    count: u16,
    find: Option<&[u8]>,
    open: Option<&[Vec<u8>]>,
) -> Keys {
    let mut groups = open.map(|open| Groups { open, path: Vec::new() });
    for (key, row) in live {
        if !contains(key, search) {
            continue;
        }
        keys.keys += 1;
        let depth = match &mut groups {
            Some(groups) => groups.enter(key, &mut keys, count),
            None => Some(0),
        };
        let Some(depth) = depth else { continue };
        if find == Some(key) {
            keys.found = Some((key.to_vec(), keys.total));
        }
        keys.add(count, || KeyRow { depth, ..row() });
    }
    keys
}

/// Returns the history of a key, or `None` if no member is running.
pub fn key(
    world: &World,
    server: Option<&ApiServerSupervisor>,
    KeyQuery { key, around, with_fields }: &KeyQuery,
) -> Option<Key> {
    let look = |s: &Store| {
        let revs =
            s.key_index(key).into_iter().flat_map(|ki| ki.generations().iter().flat_map(|g| g.revs.clone()));
        let revs: Vec<_> = revs.collect();
        let [older, newer] = omitted(revs.iter().map(|rev| rev.main), *around);
        let history = revs[older..revs.len() - newer].iter().filter_map(|&r| {
            let found = s.row(r)?;
            let mut line = row(found);
            if found.tombstone {
                line = KeyRow { key: key.to_vec(), mod_revision: r.main, ..KeyRow::default() };
            }
            Some(line)
        });
        Key {
            key: key.to_vec(),
            compacted: s.compact_revision(),
            revision: s.revision(),
            history: history.collect(),
            omitted: [older as u32, newer as u32],
            writes: Vec::new(),
        }
    };
    let mut result = world.with_store(look)?;
    let newest = result.history.iter().rev().enumerate();
    result.writes =
        newest.map(|(age, row)| write_of(world, server, row, *with_fields && age < DIFF_LIMITS.0)).collect();
    Some(result)
}

fn write_of(world: &World, server: Option<&ApiServerSupervisor>, row: &KeyRow, with_fields: bool) -> Write {
    let journal = world.sim().journal().records();
    let change =
        journal.at(row.mod_revision).find(|change| change.is_write() && change.subject.key == row.key);
    let decrypt = |key: &[u8], value: &_| store::decrypt(server, key, value);
    let is_compared = with_fields && row.version > 1 && row.size <= DIFF_LIMITS.1;
    let values = is_compared.then(|| Values::read(world, &decrypt, &row.key, None, row.mod_revision).ok());
    Write {
        recorded: change.map(describe),
        fields: values.flatten().map(|values| values.summary()).unwrap_or_default(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_grouped_by_their_paths() {
        let list = |open: &[&str]| {
            let open: Vec<Vec<u8>> = open.iter().map(|o| o.as_bytes().to_vec()).collect();
            let mut keys = Keys::new(1, 0, 0);
            let mut groups = Groups { open: &open, path: Vec::new() };
            for key in ["/r/a/x", "/r/a/y", "/r/b", "/r/c/d/z"] {
                if let Some(depth) = groups.enter(key.as_bytes(), &mut keys, 10) {
                    keys.add(10, || KeyRow { key: key.into(), depth, ..KeyRow::default() });
                }
            }
            let row = |r: KeyRow| format!("{} {} {}", r.depth, String::from_utf8_lossy(&r.key), r.below);
            keys.rows.into_iter().map(row).collect::<Vec<_>>()
        };
        assert_eq!(list(&[]), ["0 /r/ 4"]);
        assert_eq!(list(&["/r/"]), ["0 /r/ 4", "1 /r/a/ 2", "1 /r/b 0", "1 /r/c/ 1"]);
        assert_eq!(
            list(&["/r/", "/r/a/", "/r/c/"]),
            ["0 /r/ 4", "1 /r/a/ 2", "2 /r/a/x 0", "2 /r/a/y 0", "1 /r/b 0", "1 /r/c/ 1", "2 /r/c/d/ 1"]
        );
    }
}
