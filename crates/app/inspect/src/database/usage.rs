//! Sums the space that rows take, by key, resource and namespace.

use super::index::{History, Index, IndexedRow};
use super::resource::Classifier;
use protocol::query::storage::{Database, Examples, MAX_LISTED, Usage};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// Sums rows of one key, oldest first. The result has no name.
fn sum<'a>(rows: impl Iterator<Item = &'a IndexedRow>) -> Usage {
    let mut usage = Usage::default();
    for row in rows {
        usage.rows += 1;
        usage.keys += u64::from(row.current);
        *if row.current { &mut usage.current_bytes } else { &mut usage.old_bytes } += u64::from(row.size);
        if !row.is_tombstone() {
            usage.last_value = (!row.current).then_some(row.revision);
        }
    }
    usage
}

fn add(total: &mut Usage, part: &Usage) {
    total.keys += part.keys;
    total.rows += part.rows;
    total.current_bytes += part.current_bytes;
    total.old_bytes += part.old_bytes;
}

/// Keeps the [`MAX_LISTED`] items with the highest scores. Of equal ones, the earlier ranks higher.
#[derive(Default)]
struct Top {
    count: u64,
    items: BTreeMap<(Reverse<(u64, u64)>, u64), Usage>,
}

impl Top {
    fn offer(&mut self, score: (u64, u64), name: &[u8], usage: &Usage) {
        self.count += 1;
        let rank = (Reverse(score), self.count);
        if self.items.len() == MAX_LISTED {
            match self.items.last_entry() {
                Some(last) if rank < *last.key() => last.remove(),
                _ => return,
            };
        }
        self.items.insert(rank, Usage { name: name.to_vec(), ..usage.clone() });
    }

    fn finish(self) -> Examples<Usage> {
        Examples { count: self.count, items: self.items.into_values().collect() }
    }
}

#[derive(Default)]
struct Groups(BTreeMap<Vec<u8>, Usage>);

impl Groups {
    fn add(&mut self, name: &[u8], usage: &Usage) {
        match self.0.get_mut(name) {
            Some(total) => add(total, usage),
            None => drop(self.0.insert(name.to_vec(), Usage { last_value: None, ..usage.clone() })),
        }
    }

    fn ranking(self) -> Examples<Usage> {
        let mut top = Top::default();
        self.0.iter().for_each(|(name, usage)| top.offer((usage.bytes(), 0), name, usage));
        top.finish()
    }
}

/// Returns a summary in which only the counts and rankings of keys are set.
pub(super) fn summarize(index: &Index) -> Database {
    let classifier = Classifier::new(index);
    let (mut resources, mut namespaces) = (Groups::default(), Groups::default());
    let (mut largest, mut rewritten, mut unencrypted) = (Top::default(), Top::default(), Top::default());
    let mut secrets = 0;
    for history @ History { key, .. } in index.histories(b"") {
        let (usage, group) = (sum(history.rows()), classifier.group(key));
        resources.add(&group.resource, &usage);
        namespaces.add(group.namespace, &usage);
        if usage.keys > 0 {
            largest.offer((usage.current_bytes, 0), key, &usage);
        }
        if usage.rows > 1 {
            rewritten.offer((usage.rows, usage.bytes()), key, &usage);
        }
        if group.is_secret {
            secrets += usage.keys;
            let exposed = sum(history.rows().filter(|row| row.is_plaintext()));
            if exposed.rows > 0 {
                unencrypted.offer((exposed.keys, 0), key, &exposed);
            }
        }
    }
    let total = Usage { last_value: None, ..sum(index.rows().iter()) };
    Database {
        keys: total.keys,
        rows: total.rows,
        total,
        resources: resources.ranking(),
        namespaces: namespaces.ranking(),
        largest_keys: largest.finish().items,
        most_rewritten_keys: rewritten.finish().items,
        secrets,
        unencrypted_secrets: unencrypted.finish(),
        ..Database::default()
    }
}
