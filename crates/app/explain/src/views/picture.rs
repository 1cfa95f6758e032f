//! Reads single fields for the simple picture of Overview. It shows what etcd has, so nothing is decrypted.

use crate::store::prefix_range;
use apimachinery::catalog::Gvk;
use apimachinery::codec::proto::MAGIC;
use apimachinery::json::Json;
use base64::prelude::{BASE64_STANDARD, Engine};
use bytes::Bytes;
use cluster::{ApiServerSupervisor, World};
use inspect::object_json;
use mvcc::Store;
use protocol::query::ListingQuery;
use protocol::query::picture::{FieldValue, ListedKey, Listing, Picture};

/// The numbers of versions, of keys and of revisions that the picture has room for.
const VERSIONS: usize = 3;
const KEYS: usize = 8;
const STOPS: usize = 40;
/// The number of bytes that stand for a ciphertext.
const CIPHERTEXT: usize = 4;

/// Reads `field`, such as `data.color`, from the latest versions of `key`, and from each member.
///
/// A stopped member's store cannot be read. It has the version at its last revision, if a running one still has that.
pub fn picture(world: &World, key: &[u8], field: &str) -> Picture {
    let read = |stored: Option<Bytes>| field_value(stored.as_ref(), field);
    let all = world.with_store(|store| history(store, key));
    let when_stopped = |slot: &cluster::Slot| {
        let (own, source) = (slot.position(), world.newest_member()?);
        let is_known = own.revision > 1
            && !world.is_wal_removed(slot.index)
            && own.revision >= source.with_store(Store::compact_revision)?
            && world.sim().histories().includes(source.position(), own.history, own.revision);
        let versions = all.iter().flatten().filter(|(revision, _)| *revision <= own.revision);
        is_known.then(|| versions.cloned().collect())
    };
    let copy = |slot: &cluster::Slot| {
        let versions = slot.with_store(|store| history(store, key)).or_else(|| when_stopped(slot))?;
        Some((slot.name(), read(versions.into_iter().next().and_then(|(_, stored)| stored))))
    };
    let copies = world.slots().iter().filter_map(copy).collect();
    Picture {
        older: all.as_ref().map_or(0, |all| all.len().saturating_sub(VERSIONS)),
        versions: all
            .map(|all| all.into_iter().take(VERSIONS).map(|(at, stored)| (at, read(stored))).collect()),
        copies,
    }
}

/// Lists the keys below a prefix. Returns `None` while no member is running.
pub fn listing(world: &World, server: Option<&ApiServerSupervisor>, query: &ListingQuery) -> Option<Listing> {
    world.with_store(|store| {
        let all: Vec<&[u8]> = store.key_indexes(&prefix_range(&query.prefix)).map(|(key, _)| key).collect();
        let histories: Vec<_> = all.iter().take(KEYS).map(|key| (key, history(store, key))).collect();
        let compacted = store.compact_revision().max(0);
        let revisions = histories.iter().flat_map(|(_, versions)| versions).map(|(at, _)| compacted.max(*at));
        let mut stops: Vec<i64> = revisions.collect();
        stops.sort_unstable();
        stops.dedup();
        stops.drain(..stops.len().saturating_sub(STOPS));
        let at = stops.iter().rfind(|stop| query.at.is_none_or(|at| **stop <= at)).or(stops.first());
        let at = at.copied().unwrap_or_default();
        let listed = |(key, versions): &(&&[u8], Vec<(i64, Option<Bytes>)>)| {
            let version = versions.iter().find(|(revision, _)| *revision <= at);
            ListedKey {
                name: String::from_utf8_lossy(&key[query.prefix.len()..]).into_owned(),
                revision: version.map(|(revision, _)| *revision),
                value: field_value(version.and_then(|(_, stored)| stored.as_ref()), &query.field),
            }
        };
        Listing {
            keys: histories.iter().map(listed).collect(),
            more: all.len().saturating_sub(KEYS),
            stops,
            at,
            compacted,
            cached: server.and_then(|server| cached(server, query)),
            encryption_key: server.and_then(|server| encryption_key(server, &query.prefix)),
        }
    })
}

/// Returns the names that the watch cache has below the prefix, if it is ready.
fn cached(server: &ApiServerSupervisor, query: &ListingQuery) -> Option<Vec<String>> {
    let (resource, group) = query.cache.split_once('.').unwrap_or((&query.cache, ""));
    let registry = server.with_server(|server| server.registry(group, resource))??;
    let prefix = query.prefix.strip_prefix(&registry.storage.store.etcd_key(""))?;
    registry.storage.cacher.as_ref()?.peek_names(prefix)
}

/// Returns the value of [`Listing::encryption_key`].
fn encryption_key(server: &ApiServerSupervisor, prefix: &str) -> Option<String> {
    let registries = server.with_server(|server| server.registries())?;
    let mut stores = registries.iter().map(|registry| &registry.storage.store);
    let store =
        stores.find(|store| prefix.starts_with(&store.etcd_key(&format!("{}/", store.resource_prefix))))?;
    let prefixes = store.transformer().prefixes();
    trace::provider_and_key(prefixes.first()?).map(|(_, name)| name.to_owned())
}

/// Returns the versions of a key with their revisions, newest first. A deletion has no value.
fn history(store: &Store, key: &[u8]) -> Vec<(i64, Option<Bytes>)> {
    let revisions = store.key_index(key).into_iter().flat_map(|i| i.generations()).flat_map(|g| &g.revs);
    let rows = revisions.rev().filter_map(|revision| Some((revision.main, store.row(*revision)?)));
    rows.map(|(revision, row)| (revision, (!row.tombstone).then(|| row.kv.value.clone()))).collect()
}

fn field_value(stored: Option<&Bytes>, field: &str) -> FieldValue {
    let Some(stored) = stored else { return FieldValue::NoKey };
    if let Some(prefix) = encryption::Prefix::parse(stored, None) {
        return FieldValue::Encrypted(
            stored.iter().skip(prefix.text.len()).take(CIPHERTEXT).copied().collect(),
        );
    }
    let Ok(Some(object)) = object_json(stored) else { return FieldValue::Unreadable };
    // Only JSON needs base64. Protobuf stores a Secret's data as it is.
    let is_bytes = stored.starts_with(&MAGIC)
        && Gvk::of_json(&object).kind == "Secret"
        && field.split('.').next() == Some("data");
    let text = |value: &Json| match value.as_str() {
        Some(text) if is_bytes => {
            String::from_utf8_lossy(&BASE64_STANDARD.decode(text).unwrap_or_default()).into_owned()
        }
        Some(text) => text.to_owned(),
        None => value.to_text(),
    };
    let Some(value) = object.at(field).filter(|_| !field.is_empty()) else { return FieldValue::NoField };
    FieldValue::Entries(match value.as_obj() {
        Some(map) => map.iter().map(|(name, value)| (name.clone(), text(value))).collect(),
        None => vec![(field.rsplit('.').next().unwrap_or_default().to_owned(), text(value))],
    })
}
