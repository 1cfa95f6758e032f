//! Predicts the effect of a compaction on a database file.

use super::{Bucket, COMPACTION_BATCH, meta};
use crate::revision::BucketKey;
use bolt::{Database, Transaction, Value};

/// Returns `db` as it would be after `etcdctl compaction --physical REVISION`, with the commits that a member makes.
///
/// `obsolete` decides whether a row at or below `revision` is deleted. `marker` stands for an encoded revision in
/// the `meta` bucket, which has 17 bytes.
pub fn compacted<V: Value>(
    db: &Database<V>,
    mut obsolete: impl FnMut(BucketKey, &V) -> bool,
    revision: i64,
    marker: V,
) -> Database<V> {
    let (key_bucket, meta_bucket) = (Bucket::Key.name().as_bytes(), Bucket::Meta.name().as_bytes());
    // A member saves its consistent index with every commit.
    let commit = |mut tx: Transaction<V>| {
        if let Some(index) = db.get(meta_bucket, meta::CONSISTENT_INDEX) {
            tx.bucket(meta_bucket).put(meta::CONSISTENT_INDEX, index.clone());
        }
        tx.commit();
    };
    let mut after = db.clone();
    let mut tx = after.begin();
    tx.bucket(meta_bucket).put(meta::SCHEDULED_COMPACT, marker.clone());
    commit(tx);
    let mut tx = after.begin();
    let rows = db.rows(key_bucket).filter_map(|row| Some((BucketKey::from_bytes(&row.key)?, row)));
    for (scanned, (key, row)) in (1..).zip(rows.take_while(|(key, _)| key.rev.main <= revision)) {
        if obsolete(key, &row.value) {
            tx.bucket(key_bucket).delete(&row.key);
        }
        if scanned % COMPACTION_BATCH == 0 {
            commit(tx);
            tx = after.begin();
        }
    }
    tx.bucket(meta_bucket).put(meta::FINISHED_COMPACT, marker);
    commit(tx);
    commit(after.begin());
    after
}
