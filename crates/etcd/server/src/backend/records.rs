//! Reads `member/snap/db.records`, which clusters saved by earlier versions have instead of a bbolt file.
//!
//! ```text
//! record  │ CRC-32C of the rest │ body length │ write … │
//! put     │ bucket (1 byte) │ 0x01 │ key length │ key │ value length │ value │
//! delete  │ bucket (1 byte) │ 0x00 │ key length │ key │
//! ```
//!
//! Each record is one commit. Checksums and lengths are 4 bytes, big-endian.

use bytes::{Buf, Bytes};
use mvcc::{Backend, Bucket, BucketKey, Write};
use prost::Message;
use std::rc::Rc;
use wire::mvccpb::KeyValue;

/// The file's name on a member's disk.
pub(super) const FILE: &str = "member/snap/db.records";

/// Commits the records up to the first torn one. Returns `None` if an intact record is malformed.
pub(super) fn read(mut file: Bytes) -> Option<Backend> {
    let mut backend = Backend::new();
    while let Some(mut body) = next_record(&mut file) {
        let mut writes = Vec::new();
        while !body.is_empty() {
            writes.push(next_write(&mut body)?);
        }
        backend.commit(writes);
    }
    Some(backend)
}

fn next_record(file: &mut Bytes) -> Option<Bytes> {
    let checksum = file.try_get_u32().ok()?;
    let covered = file.clone();
    next_field(file).filter(|body| crc32c::crc32c(&covered[..4 + body.len()]) == checksum)
}

fn next_field(bytes: &mut Bytes) -> Option<Bytes> {
    let len = bytes.try_get_u32().ok()? as usize;
    (len <= bytes.len()).then(|| bytes.split_to(len))
}

fn next_write(body: &mut Bytes) -> Option<Write> {
    let bucket = *Bucket::ALL.get(usize::from(body.try_get_u8().ok()?))?;
    let put = body.try_get_u8().ok()? == 1;
    let key = next_field(body)?;
    Some(match (bucket, put) {
        (Bucket::Key, true) => {
            Write::Row(BucketKey::from_bytes(&key)?, Rc::new(KeyValue::decode(next_field(body)?).ok()?))
        }
        (Bucket::Key, false) => Write::DeleteRow(BucketKey::from_bytes(&key)?),
        (_, true) => Write::Put(bucket, key, next_field(body)?),
        (_, false) => Write::Delete(bucket, key),
    })
}
