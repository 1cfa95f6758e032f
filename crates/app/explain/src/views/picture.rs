//! Reads one field of one object for the simple picture of Overview.

use crate::compare::Decrypt;
use cluster::World;
use inspect::decode::object_json;
use mvcc::Store;
use protocol::query::picture::{FieldValue, Picture};

/// The number of versions that the picture has room for.
const VERSIONS: usize = 3;

/// Reads `field`, such as `data.color`, from the latest versions of `key`, and from each running member.
pub fn picture(world: &World, decrypt: Decrypt, key: &[u8], field: &str) -> Picture {
    let history = |store: &Store| {
        let revisions = store.key_index(key).into_iter().flat_map(|i| i.generations()).flat_map(|g| &g.revs);
        let rows = revisions.rev().filter_map(|revision| Some((revision.main, store.row(*revision)?)));
        rows.map(|(revision, row)| (revision, (!row.tombstone).then(|| row.kv.value.clone())))
            .collect::<Vec<_>>()
    };
    let read = |stored: Option<bytes::Bytes>| {
        let Some(stored) = stored else { return FieldValue::NoKey };
        let object = decrypt(key, &stored).ok().and_then(|plain| object_json(&plain).ok()?);
        match object.as_ref().map(|object| object.at(field)) {
            None => FieldValue::Unreadable,
            Some(None) => FieldValue::NoField,
            Some(Some(value)) => {
                FieldValue::Text(value.as_str().map_or_else(|| value.to_text(), str::to_owned))
            }
        }
    };
    let copy = |slot: &cluster::Slot| {
        let newest = slot.with_store(history)?.into_iter().next();
        Some((slot.name(), read(newest.and_then(|(_, stored)| stored))))
    };
    let all = world.with_store(history);
    Picture {
        older: all.as_ref().map_or(0, |all| all.len().saturating_sub(VERSIONS)),
        versions: all
            .map(|all| all.into_iter().take(VERSIONS).map(|(at, stored)| (at, read(stored))).collect()),
        copies: world.slots().iter().filter_map(copy).collect(),
    }
}
