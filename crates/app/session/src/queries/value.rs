//! Shows a stored value, or the payload of a request, in all its forms.

use crate::store;
use crate::tamper::Tampering;
use bytes::Bytes;
use cluster::{ApiServerSupervisor, World};
use explain::request_trace::kubectl_get;
use explain::{payload, provenance};
use inspect::decode::{self, add_layers};
use inspect::layers::ValueBytes;
use mvcc::{BucketKey, Store};
use protocol::query::{Placement, Value};
use sim::{TraceId, TraceRecord};
use trace::{Attribute, Stage, find};
use wire::Message;
use wire::mvccpb::KeyValue;

const MAX_SIBLINGS: usize = 20;

/// Decodes a stored value: as YAML, as encoded, as encrypted, and in its backend row.
pub(super) fn stored_value(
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
        placement: placement(world, kv),
        ..Value::default()
    };
    value.siblings = world.with_store(|s| siblings(s, &value.title)).unwrap_or_default();
    let decrypted = store::decrypt(server, &kv.key, &kv.value);
    value.steps = decode::steps(&kv.value, &decrypted);
    value.error = decrypted.as_ref().err().cloned();
    let plain = decrypted.ok();
    let from = store::trace_of_revision(world, kv.mod_revision).as_ref().map(provenance::of_trace);
    let known = ValueBytes { plain, stored: Some(kv.value.clone()) };
    add_layers(&mut value, &known, from, Some((&kv.encode_to_vec().into(), "mvccpb.KeyValue")), window);
    value
}

/// Finds the row of `kv` in the file of the first running member that has committed it.
pub(super) fn placement(world: &World, kv: &KeyValue) -> Option<Placement> {
    let revision = |s: &Store| {
        let mut revisions = s.key_index(&kv.key)?.generations().iter().flat_map(|g| &g.revs);
        revisions.rfind(|r| r.main == kv.mod_revision).copied()
    };
    let row = BucketKey { rev: world.with_store(revision)??, tombstone: false };
    let etcd = world.etcd();
    (0..etcd.len()).find_map(|i| {
        let row =
            etcd.with_backend(i, |backend| etcd_server::backend::locate(backend.database(), row, &kv.key))??;
        Some(Placement { member: Some(etcd.process(i).name().to_owned()), row })
    })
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
pub(super) fn request_value(
    world: &World,
    trace: TraceId,
    span: Option<u64>,
    window: (u32, u32),
) -> Option<Value> {
    let t = world.sim().trace().get(trace)?;
    let at = span.and_then(|span| t.spans.iter().position(|s| s.id == sim::SpanId(span)));
    let spans = &t.spans[..at.map_or(t.spans.len(), |at| at + 1)];
    let newer = newer(world, &t);
    // Of an earlier stage, the bytes are not yet in a file.
    let placement = spans[at.unwrap_or(0)..].iter().find_map(|span| {
        let row = find!(span.attributes, Attribute::DbRow(row) => trace::RowLocation::clone(row))?;
        Some(Placement { member: Some(span.process.to_string()), row })
    });
    let mut value = Value { title: t.request.to_string(), newer, placement, ..Value::default() };
    let (mut known, mut entry) = carried(&t, spans);
    // By default a write that has reached a page is shown as the row in that page.
    let committed = || spans.iter().find(|s| s.stage == Some(Stage::DbPage) && value.placement.is_some());
    let shown = at.map(|at| &t.spans[at]).or_else(committed);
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
    let from = Some(provenance::of_trace(&t));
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
    Some(value)
}

/// Returns the key that a request wrote and its latest revision, if it has been overwritten.
fn newer(world: &World, t: &TraceRecord) -> Option<(Vec<u8>, i64)> {
    let (key, revision) = explain::request_trace::written(t)?;
    let key = key.as_bytes();
    let newest = world.with_store(|s| Some(s.key_index(key)?.modified().main)).flatten()?;
    (newest > revision).then(|| (key.to_vec(), newest))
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
    (known, entry.or_else(|| wrote(Stage::Range).filter(|_| !written).map(|b| (b, "mvccpb.KeyValue"))))
}
