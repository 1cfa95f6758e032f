//! Shows a stored value, or the payload of a request, in all its forms.

use crate::fate::{Fate, Write};
use crate::payload;
use crate::request_trace::kubectl_get;
use crate::store;
use crate::summary::followed;
use crate::walk::Walk;
use bytes::Bytes;
use cluster::{ApiServerSupervisor, World};
use inspect::decode::{self, add_layers};
use inspect::layers::ValueBytes;
use mvcc::{BucketKey, Store};
use protocol::query::{Placement, Query, QueryResult, StoredRow, Value, ValueQuery};
use sim::{TraceId, TraceRecord};
use std::rc::Rc;
use trace::Stage;
use wire::Message;
use wire::mvccpb::KeyValue;

/// What the user has done to a stored value.
#[derive(Clone, Copy)]
pub struct Tampering {
    /// What reading it now does.
    pub effect: protocol::query::TamperEffect,
    /// The offset of the changed byte; `None` for a swap.
    pub flipped: Option<u32>,
}

const MAX_SIBLINGS: usize = 20;

/// Builds the result of a query. `decode` is given the offset and length of the bytes to put in each layer.
pub fn respond(query: &ValueQuery, decode: impl FnOnce((u32, u32)) -> Option<Value>) -> QueryResult {
    let mut value = decode((0, if query.outline { u32::MAX } else { query.len }));
    if let Some(value) = value.as_mut().filter(|_| query.outline) {
        inspect::outline::add(value);
        value.layers.iter_mut().for_each(|layer| layer.data.truncate(query.len as usize));
    }
    query.found_if_some(value)
}

/// Finds the row of a [`protocol::query::Source::Stored`]. The error is etcd's.
pub fn find_row(store: &Store, key: &[u8], revision: Option<i64>) -> Result<Option<Rc<KeyValue>>, String> {
    let mut revisions =
        store.key_index(key).into_iter().flat_map(|index| index.generations()).flat_map(|g| &g.revs);
    match revision.and_then(|at| store.row(*revisions.rfind(|rev| rev.main == at)?)) {
        Some(row) => Ok(Some(row.kv.clone())),
        None => store::get(store, key, revision),
    }
}

/// Decodes the row that deleted `key` at `revision`. `previous` is as in [`StoredRow::Tombstone`].
pub fn tombstone(key: &[u8], revision: i64, previous: Option<i64>, window: (u32, u32)) -> Value {
    let mut value = Value {
        title: String::from_utf8_lossy(key).into_owned(),
        revision: Some(revision),
        row: Some(StoredRow::Tombstone { previous }),
        ..Value::default()
    };
    let row = KeyValue { key: Bytes::copy_from_slice(key), ..KeyValue::default() }.encode_to_vec().into();
    add_layers(&mut value, &ValueBytes::default(), None, Some((&row, "mvccpb.KeyValue")), window);
    value
}

/// Decodes a stored value: as YAML, as encoded, as encrypted, and in its backend row.
pub fn stored_value(
    world: &World,
    server: Option<&ApiServerSupervisor>,
    kv: &KeyValue,
    tampering: Option<Tampering>,
    window: (u32, u32),
) -> Value {
    let title = String::from_utf8_lossy(&kv.key).into_owned();
    let read_command = world.with_apiserver(|server| read_command(server, &title)).flatten();
    let mut value = Value {
        title,
        revision: Some(kv.mod_revision),
        read_command,
        tampered: tampering.map(|t| t.effect),
        flipped: tampering.and_then(|t| t.flipped),
        row: Some(stored_row(&kv.value, store::plain_len(world, kv))),
        placement: placement(world, &kv.key, kv.mod_revision),
        ..Value::default()
    };
    value.siblings = world.with_store(|s| siblings(s, &value.title)).unwrap_or_default();
    let decrypted = store::decrypt(server, &kv.key, &kv.value);
    value.steps = decode::steps(&kv.value, &decrypted);
    value.error = match &decrypted {
        Ok(plain) => server.and_then(|server| store::decode_error(server, &kv.key, plain)),
        Err(error) => Some(error.clone()),
    };
    let plain = decrypted.ok();
    let trace = store::trace_of_revision(world, kv.mod_revision);
    value.trace = trace.as_ref().map(|t| t.id.0);
    let walk = trace.as_ref().map(|t| Walk::new(world.into(), t));
    let by_user = walk.as_ref().filter(|walk| walk.t.client.is_user());
    value.written = by_user.and_then(followed::path).map(str::to_owned);
    let from = walk.map(|walk| walk.origins().clone());
    let known = ValueBytes { plain, stored: Some(kv.value.clone()) };
    add_layers(&mut value, &known, from, Some((&kv.encode_to_vec().into(), "mvccpb.KeyValue")), window);
    value
}

/// Describes the row of a put. `plain_len` is as for [`encryption::Prefix::parse`].
pub fn stored_row(value: &[u8], plain_len: Option<usize>) -> StoredRow {
    let prefix = encryption::Prefix::parse(value, plain_len).map(|prefix| prefix.to_string());
    StoredRow::Value { size: value.len() as u32, prefix }
}

/// Finds the row of `key` at `revision` in the file of the member whose store is shown, if it has committed it.
pub fn placement(world: &World, key: &[u8], revision: i64) -> Option<Placement> {
    let member = world.newest_member()?;
    let row = member.with_store(|store| {
        let mut revisions = store.key_index(key)?.generations().iter().flat_map(|g| &g.revs);
        let rev = *revisions.rfind(|rev| rev.main == revision)?;
        Some(BucketKey { rev, tombstone: store.row(rev)?.tombstone })
    })??;
    let row_key = row.to_bytes().to_vec();
    let row = member.with_backend(|backend| etcd_server::backend::locate(backend.database(), row, key))??;
    Some(Placement { member: Some(member.name()), row, row_key })
}

/// What the store has of a request's write now.
#[derive(Default, PartialEq)]
pub struct InStore {
    row: Option<StoredRow>,
    placement: Option<Placement>,
    /// The key and its latest revision, if it has been overwritten.
    newer: Option<(Vec<u8>, i64)>,
}

impl InStore {
    /// Returns `None` if there is no write, it has been discarded, or no member is running.
    pub fn of(world: &World, write: &Write) -> Option<InStore> {
        let ((_, revision), kv) = write
            .applied
            .zip(write.row())
            .filter(|_| matches!(write.fate, Fate::Committed | Fate::Partial(_)))?;
        world.with_store(|store| {
            let index = store.key_index(&kv.key)?;
            let row = write.is_in(store).then(|| match kv.version {
                0 => StoredRow::Tombstone { previous: index.put_at(revision - 1).map(|rev| rev.main) },
                _ => stored_row(&kv.value, store::plain_len(world, &kv)),
            });
            let newest = index.put_at(i64::MAX).map(|rev| rev.main).filter(|newest| *newest > revision);
            Some(InStore {
                placement: row.as_ref().and_then(|_| placement(world, &kv.key, revision)),
                row,
                newer: newest.map(|newest| (kv.key.to_vec(), newest)),
            })
        })?
    }
}

/// Returns the first other keys that exist below the same parent as `key`.
fn siblings(store: &Store, key: &str) -> Vec<Vec<u8>> {
    let range = store::prefix_range(&key[..key.rfind('/').map_or(0, |slash| slash + 1)]);
    let live = store
        .key_indexes(&range)
        .filter_map(|(_, index)| store.row(index.modified()).filter(|row| !row.tombstone));
    live.map(|row| row.kv.key.to_vec()).filter(|other| other != key.as_bytes()).take(MAX_SIBLINGS).collect()
}

/// Returns the command that gets the object at an etcd key, if the key is one of a resource.
fn read_command(server: &apiserver::ApiServer, key: &str) -> Option<String> {
    server.registries().iter().find_map(|registry| {
        let rest = key.strip_prefix(&registry.storage.store.etcd_prefix())?;
        let (namespace, name) =
            if registry.info.namespaced { rest.split_once('/')? } else { ("default", rest) };
        Some(kubectl_get(&registry.qualified(), namespace, name))
    })
}

/// Decodes the payload of a request at `span`, by default its latest.
pub fn request_value(world: &World, trace: TraceId, span: Option<u64>, window: (u32, u32)) -> Option<Value> {
    let t = world.sim().trace().get(trace)?;
    let at = span.and_then(|span| t.spans.iter().position(|s| s.id == sim::SpanId(span)));
    let spans = &t.spans[..at.map_or(t.spans.len(), |at| at + 1)];
    let write = Write::of(world, &t);
    let InStore { row, placement, newer } = InStore::of(world, &write).unwrap_or_default();
    let mut value = Value { title: t.request.to_string(), newer, ..Value::default() };
    let (mut known, mut entry) = carried(&t, spans);
    let mut shown = at.map(|at| &t.spans[at]);
    // By default, and at the stages that store it, a write that has been applied is shown as its row.
    if let Some((applied, revision)) = write.applied
        && let Some(bytes) = applied.output()
        && shown.is_none_or(|span| payload::source(&t, span).output() == Some(bytes))
    {
        (value.revision, value.row, value.placement) = (row.as_ref().map(|_| revision), row, placement);
        value.trace = Some(trace.0);
        if let Some(kv) = write.row().filter(|_| value.row.is_some()) {
            value.title = String::from_utf8_lossy(&kv.key).into();
        }
        known = payload::value_of(&t, applied).unwrap_or_default();
        (entry, shown) = (Some((bytes.clone(), "mvccpb.KeyValue")), None);
    }
    if let Some((bytes, name, all)) = shown.and_then(|span| payload::primary(payload::source(&t, span))) {
        let bytes = Some(bytes);
        if all {
            (known, entry) = (ValueBytes { plain: bytes, stored: None }, None);
        } else if bytes != known.plain && bytes != known.stored {
            if let Some(object) = bytes.as_ref().and_then(inspect::layers::sent_object) {
                known = ValueBytes { plain: Some(object), stored: None };
            }
            entry = bytes.map(|bytes| (bytes, name));
        }
    }
    let walk = Walk::new(world.into(), &t);
    let from = Some(walk.origins().clone());
    if known.plain.is_none() && entry.is_none() {
        // No object has been decoded yet.
        let payload = spans.iter().rev().find_map(|s| {
            Some((
                s.output().or_else(|| s.input()).cloned()?,
                payload::Format::of(s, s.output().is_some()).message_type(),
            ))
        });
        let (payload, name) = payload?;
        add_layers(&mut value, &known, from, Some((&payload, name)), window);
    } else {
        add_layers(&mut value, &known, from, entry.as_ref().map(|(b, n)| (b, *n)), window);
    }
    value.followed = followed::path(&walk).map(str::to_owned);
    Some(value)
}

/// Returns the value produced by these spans and the latest message that contains it.
fn carried(t: &TraceRecord, spans: &[sim::SpanRecord]) -> (ValueBytes, Option<(Bytes, &'static str)>) {
    let wrote = |stage: Stage| {
        let is = |s: &&sim::SpanRecord| s.stage == Some(stage);
        spans.iter().rev().filter(is).find_map(|s| s.output().cloned())
    };
    let object = [Stage::Strategy, Stage::Mutate, Stage::Default, Stage::Decode, Stage::CacheRead]
        .into_iter()
        .find_map(wrote)
        .filter(|b| b.starts_with(b"{"));
    // A write carries its own value, rather than one that it read.
    let written = spans.iter().any(|s| s.stage == Some(Stage::Codec));
    let own =
        spans.iter().rev().filter(|s| !written || matches!(s.stage, Some(Stage::Codec | Stage::Transformer)));
    let value = own.filter(|_| written || object.is_none()).find_map(|s| payload::value_of(t, s));
    let known = value.unwrap_or(ValueBytes { plain: object, stored: None });
    let entry = wrote(Stage::Append).map(|b| (b, "walpb.Record"));
    let entry = entry.or_else(|| wrote(Stage::Propose).map(|b| (b, "etcdserverpb.InternalRaftRequest")));
    // A write, a list and a request for a token also read rows that hold something else.
    let shown = known.stored.clone().or(known.plain.clone());
    let holds_value = |row: &Bytes| {
        !written && shown.is_none_or(|shown| KeyValue::decode(row.clone()).is_ok_and(|kv| kv.value == shown))
    };
    (known, entry.or_else(|| wrote(Stage::Range).filter(holds_value).map(|b| (b, "mvccpb.KeyValue"))))
}
