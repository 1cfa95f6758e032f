//! Reads etcd's store directly. No request is sent, so the simulation and its metrics are unaffected.

use apiserver::registry::Registry;
use bytes::Bytes;
use cluster::{ApiServerSupervisor, World};
use mvcc::{KeyRange, Store, prefix_end};
use sim::TraceRecord;
use std::rc::Rc;
use wire::mvccpb::KeyValue;

/// Identifies the contents of the store that the queries read. A revision alone does not, after a restore.
#[derive(PartialEq)]
pub struct Version {
    member: String,
    starts: u32,
    revision: i64,
    compacted: i64,
    compacting: bool,
}

impl Version {
    /// Returns `None` if no member is running.
    pub fn of(world: &World) -> Option<Version> {
        let slot = world.newest_member()?;
        slot.with_store(|store| Version {
            member: slot.name(),
            starts: slot.etcd.process(slot.index).starts(),
            revision: store.revision(),
            compacted: store.compact_revision(),
            compacting: store.compaction_pending(),
        })
    }
}

/// Returns the range of the keys that start with `prefix`.
pub fn prefix_range(prefix: &(impl AsRef<[u8]> + ?Sized)) -> KeyRange {
    let start = Bytes::copy_from_slice(prefix.as_ref());
    match &start[..] {
        b"" => KeyRange::From(Bytes::from_static(&[0])),
        _ => KeyRange::new(&start, &prefix_end(&start)),
    }
}

/// Returns the current values of the keys that start with `prefix`, in key order.
pub fn list(store: &Store, prefix: &str) -> Vec<Rc<KeyValue>> {
    let live = |(_, index): (_, &mvcc::KeyIndex)| store.row(index.modified()).filter(|r| !r.tombstone);
    store.key_indexes(&prefix_range(prefix)).filter_map(live).map(|r| r.kv.clone()).collect()
}

/// Returns the value of `key` at `revision` (the latest if `None`), or etcd's message if that is compacted.
pub fn get(store: &Store, key: &[u8], revision: Option<i64>) -> Result<Option<Rc<KeyValue>>, String> {
    if revision.is_some_and(|r| r < store.compact_revision()) {
        return Err("etcdserver: mvcc: required revision has been compacted".to_owned());
    }
    let row = store.key_index(key).and_then(|index| store.row(index.put_at(revision.unwrap_or(i64::MAX))?));
    Ok(row.map(|r| r.kv.clone()))
}

/// Returns the trace of the request that wrote `revision`, unless it has been evicted.
pub fn trace_of_revision(world: &World, revision: i64) -> Option<TraceRecord> {
    world.sim().trace().get(world.request_of_revision(revision)?.trace)
}

/// Decrypts a stored value as an API server would. While the server is down, only plaintext is readable.
pub fn decrypt(server: Option<&ApiServerSupervisor>, key: &[u8], stored: &Bytes) -> Result<Bytes, String> {
    match server.and_then(|s| s.with_server(|server| decrypt_with(server, key, stored))) {
        Some(result) => result,
        None if stored.starts_with(inspect::ENCRYPTED_PREFIX) => {
            Err(format!("{} is not running", server.map_or("kube-apiserver", |s| s.process().name())))
        }
        None => Ok(stored.clone()),
    }
}

/// Returns the length of an encrypted value's plaintext, if the first running API server can decrypt it.
pub fn plain_len(world: &World, kv: &KeyValue) -> Option<usize> {
    if !kv.value.starts_with(inspect::ENCRYPTED_PREFIX) {
        return None;
    }
    world.with_apiserver(|server| Some(decrypt_with(server, &kv.key, &kv.value).ok()?.len()))?
}

/// Returns the resource that an etcd key belongs to.
fn owner(server: &apiserver::ApiServer, key: &[u8]) -> Option<Rc<Registry>> {
    server.registries().into_iter().find(|r| key.starts_with(r.storage.store.etcd_prefix().as_bytes()))
}

/// Returns the error with which a running API server rejects the plaintext at the key of one of its objects.
pub fn decode_error(server: &ApiServerSupervisor, key: &[u8], plain: &[u8]) -> Option<String> {
    server.with_server(|server| check_object(&owner(server, key)?.storage.store.codec, plain).err())?
}

/// Checks that plaintext can be served to kubectl. The error is the API server's.
pub fn check_object(codec: &storage::Codec, plain: &[u8]) -> Result<(), String> {
    // Protobuf carries managedFields as raw JSON, so damage there shows only in the response.
    codec.decode(plain)?.typed().map_or(Ok(()), apimachinery::codec::json::check_embedded)
}

/// Decrypts a stored value with the transformer of the resource that `key` belongs to.
pub fn decrypt_with(server: &apiserver::ApiServer, key: &[u8], stored: &Bytes) -> Result<Bytes, String> {
    let transformer = match owner(server, key) {
        Some(r) => r.storage.store.transformer(),
        None => encryption::Transformer::identity(),
    };
    if !transformer.is_chain() && !stored.starts_with(inspect::ENCRYPTED_PREFIX) {
        return Ok(stored.clone());
    }
    transformer.decrypt_locally(stored, key).result.map(|(plain, _)| plain.into()).map_err(|e| e.to_string())
}
