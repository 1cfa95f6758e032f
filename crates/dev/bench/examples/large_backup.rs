//! Writes a snapshot of a large cluster, for `cargo xtask bench snapshot`.
//!
//!     large_backup PATH LIVE_MB FILE_MB [next-day]
//!
//! It has copies `shop-N` of a recorded namespace, whose objects are written again until the file has its size. Pods
//! are about half of the live data. With `next-day`, every hundredth namespace is then deleted, and as many are
//! changed.

use apimachinery::codec::proto;
use mvcc::{Backend, BucketKey, Revision, Write};
use sha2::{Digest, Sha256};
use std::io::{BufWriter, Read, Write as _};
use std::rc::Rc;
use wire::mvccpb::KeyValue;

const RECORDING: &[u8] = include_bytes!("../../../../tests/golden/snapshots/monday.db.gz");

/// Returns the copy of an object in the namespace `shop-N`, with a label.
fn copy(original: &KeyValue, number: usize, label: &str) -> KeyValue {
    let (namespace, (gvk, mut object)) =
        (format!("shop-{number}"), proto::decode(&original.value).expect("protobuf"));
    let metadata = object.object_meta_mut().expect("an object");
    if gvk.kind == "Namespace" {
        metadata.set_name(&*namespace)
    } else {
        metadata.set_namespace(&*namespace)
    };
    metadata.set_labels([("day", label)]);
    let key = String::from_utf8_lossy(&original.key).replacen("shop", &namespace, 1);
    KeyValue { key: key.into(), value: proto::encode(&gvk, &object).into(), ..KeyValue::default() }
}

/// Writes the next version of each object, or its tombstone if it has no value.
fn write(backend: &mut Backend, revision: &mut i64, objects: &mut [KeyValue]) {
    backend.commit(objects.iter_mut().map(|kv| {
        *revision += 1;
        (kv.mod_revision, kv.version) = (*revision, kv.version + 1);
        kv.create_revision = if kv.version == 1 { *revision } else { kv.create_revision };
        Write::Row(
            BucketKey { rev: Revision::new(*revision, 0), tombstone: kv.value.is_empty() },
            Rc::new(kv.clone()),
        )
    }));
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [path, live, size, rest @ ..] = &arguments[..] else {
        return Err("expected a path and two sizes".into());
    };
    let (live, size) = (live.parse::<usize>()? * 1_000_000, size.parse::<u64>()? * 1_000_000);
    let mut recording = Vec::new();
    flate2::read::GzDecoder::new(RECORDING).read_to_end(&mut recording)?;
    let mut backend = Backend::open(&recording.into())?;
    let mut revision = backend.rows().last().map_or(1, |(at, _)| at.rev.main);
    let last: std::collections::BTreeMap<_, _> =
        backend.rows().map(|(_, kv)| (kv.key.clone(), kv.clone())).collect();
    // The copies of a Service would claim the same address.
    let is_copied = |kv: &Rc<KeyValue>| {
        let key = String::from_utf8_lossy(&kv.key);
        key.contains("/shop") && !key.contains("/specs/") && kv.value.starts_with(b"k8s\0")
    };
    let originals: Vec<_> = last.into_values().filter(is_copied).collect();
    let namespace = |number, label| Vec::from_iter(originals.iter().map(|kv| copy(kv, number, label)));
    let each: usize = namespace(1000, "1").iter().map(wire::Message::encoded_len).sum();
    let mut namespaces: Vec<_> = (0..live / each).map(|number| namespace(number, "1")).collect();
    for turn in 0.. {
        if turn >= namespaces.len() && backend.size() >= size {
            break;
        }
        let number = turn % namespaces.len();
        write(&mut backend, &mut revision, &mut namespaces[number]);
    }
    for (number, objects) in namespaces.iter_mut().enumerate().step_by(50).filter(|_| !rest.is_empty()) {
        for (kv, changed) in objects.iter_mut().zip(namespace(number, "2")) {
            kv.value = if number % 100 == 0 { Default::default() } else { changed.value };
        }
        write(&mut backend, &mut revision, objects);
    }
    let (mut file, mut hasher) = (BufWriter::new(std::fs::File::create(path)?), Sha256::new());
    for chunk in backend.database().snapshot() {
        hasher.update(&chunk);
        file.write_all(&chunk)?;
    }
    file.write_all(&hasher.finalize())?;
    Ok(file.flush()?)
}
