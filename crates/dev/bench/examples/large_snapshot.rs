//! Writes a snapshot of 1 GB to the path in the first argument, for `cargo xtask bench snapshot`.
//!
//! The values are the objects of a recorded cluster, about 700 bytes on average. Each key is written twice, so half of
//! the rows are old revisions.

use mvcc::{Backend, BucketKey, Revision, Write};
use sha2::{Digest, Sha256};
use std::io::{BufWriter, Read, Write as _};
use std::rc::Rc;
use wire::mvccpb::KeyValue;

const SIZE: u64 = 1_000_000_000;
const RECORDING: &[u8] = include_bytes!("../../../../tests/golden/snapshots/kubernetes.db.gz");

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut recording = Vec::new();
    flate2::read::GzDecoder::new(RECORDING).read_to_end(&mut recording)?;
    let mut backend = Backend::open(&recording.into())?;
    let created = backend.rows().filter(|(_, kv)| kv.version == 1 && !kv.key.ends_with(b"/damaged"));
    let objects: Vec<Rc<KeyValue>> = created.map(|(_, kv)| kv.clone()).collect();
    let mut revision = backend.rows().last().map_or(1, |(at, _)| at.rev.main);
    for copy in 0.. {
        if backend.size() >= SIZE {
            break;
        }
        let (version, count) = (copy % 2 + 1, objects.len() as i64);
        backend.commit(objects.iter().map(|object| {
            revision += 1;
            let key = [&object.key[..], format!("-{}", copy / 2).as_bytes()].concat().into();
            let (create_revision, value) = (revision - (version - 1) * count, object.value.clone());
            let kv = KeyValue { key, create_revision, mod_revision: revision, version, value, lease: 0 };
            Write::Row(BucketKey { rev: Revision::new(revision, 0), tombstone: false }, Rc::new(kv))
        }));
    }
    let mut file = BufWriter::new(std::fs::File::create(std::env::args().nth(1).ok_or("expected a path")?)?);
    let mut hasher = Sha256::new();
    for chunk in backend.database().snapshot() {
        hasher.update(&chunk);
        file.write_all(&chunk)?;
    }
    file.write_all(&hasher.finalize())?;
    Ok(file.flush()?)
}
