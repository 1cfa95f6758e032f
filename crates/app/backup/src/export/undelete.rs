//! Finds the value of a deleted object from before its deletion began.
//!
//! Its last value shows it dying: its finalizers are gone, a Pod has stopped, and a Job whose Pod was stopped first
//! seems to have finished.

use crate::past::Past;
use apimachinery::types::metav1::ObjectMeta;

/// Returns the revision of the last put from before the object or its namespace became terminating, as far as that is
/// known. `last` is the put that the revision `deleted` removed.
pub(super) async fn last_intact(past: &impl Past, key: &[u8], last: i64, deleted: i64) -> i64 {
    let put = match namespace_deletion(past, key, deleted).await {
        Some(revision) if revision < last => past.put_at(key, revision).unwrap_or(last),
        _ => last,
    };
    let first = first_terminating(past, key, put).await;
    first.map_or(put, |first| past.put_at(key, first - 1).unwrap_or(first))
}

/// Returns the revision that made a key's namespace terminating, if it was at the revision `at`.
async fn namespace_deletion(past: &impl Past, key: &[u8], at: i64) -> Option<i64> {
    let group = past.classifier().group(key);
    let namespace = [group.root?, b"namespaces/", group.namespace].concat();
    first_terminating(past, &namespace, past.put_at(&namespace, at)?).await
}

/// Goes back from a put for as long as the object has a `deletionTimestamp`. Returns `None` if that put has none.
async fn first_terminating(past: &impl Past, key: &[u8], put: i64) -> Option<i64> {
    let deletion_time = async |put| {
        let object = past.decrypter().object(&past.read(key, put).await.ok()?).ok()?;
        ObjectMeta::from_json(object.get("metadata")?).ok()?.deletion_timestamp()
    };
    let (mut first, mut next) = (None, Some(put));
    while let Some(put) = next
        && deletion_time(put).await.is_some()
    {
        (first, next) = (Some(put), past.put_at(key, put - 1));
    }
    first
}
