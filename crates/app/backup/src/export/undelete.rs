//! Finds the value of a deleted object from before its deletion began.
//!
//! Its last value shows it dying: its finalizers are gone, a Pod has stopped, and a Job whose Pod was stopped first
//! seems to have finished.

use crate::State;
use apimachinery::types::metav1::ObjectMeta;
use inspect::database::{History, Row};

/// Returns the last put from before the object or its namespace became terminating, as far as the file has it.
/// `last` is the put that the revision `deleted` removed.
pub(super) async fn last_intact<'a>(
    state: &State<'a>,
    history: History<'a>,
    last: &'a Row,
    deleted: i64,
) -> &'a Row {
    let row = match namespace_deletion(state, history.key, deleted).await {
        Some(revision) if revision < last.revision => history.put_at(Some(revision)).unwrap_or(last),
        _ => last,
    };
    let first = first_terminating(state, history, row).await;
    first.map_or(row, |first| history.previous(first).unwrap_or(first))
}

/// Returns the revision that made a key's namespace terminating, if it was at the revision `at`.
async fn namespace_deletion(state: &State<'_>, key: &[u8], at: i64) -> Option<i64> {
    let group = state.group(key);
    let history = state.find(&[group.root?, b"namespaces/", group.namespace].concat())?.history;
    Some(first_terminating(state, history, history.put_at(Some(at))?).await?.revision)
}

/// Goes back from `row` for as long as the object has a `deletionTimestamp`. Returns `None` if `row` has none.
async fn first_terminating<'a>(state: &State<'_>, history: History<'a>, row: &'a Row) -> Option<&'a Row> {
    let deletion_time = async |row| {
        let object = state.decrypter.object(&state.backup.read(row).await.ok()?).ok()?;
        ObjectMeta::from_json(object.get("metadata")?).ok()?.deletion_timestamp()
    };
    let (mut first, mut next) = (None, Some(row));
    while let Some(row) = next
        && deletion_time(row).await.is_some()
    {
        (first, next) = (Some(row), history.previous(row));
    }
    first
}
