//! Persists the backend on the simulated disk.
//!
//! Each commit appends one record (see [`mvcc::backend`]), so a crash leaves only complete batches. A batch
//! contains both the applied rows and the matching `consistent_index`. The file is rewritten once it consists
//! mostly of obsolete rows.
//!
//! Not modelled here: bbolt pages on disk.

use bytes::{BufMut, Bytes, BytesMut};
use mvcc::{Backend, Bucket, Write};
use prost::encoding::encode_varint;
use sim::Disk;
use wire::mvccpb::KeyValue;

/// The file's name on a member's disk.
pub const FILE: &str = "member/snap/db.records";
/// Payloads of at least this many bytes are shared instead of copied.
const MIN_SHARED_BYTES: usize = 256;
/// The file is rewritten when it exceeds both this size and twice the size in use.
const REWRITE_BYTES: u64 = 512 << 10;

/// The committed rows and the disk that stores them.
pub struct DiskBackend {
    disk: Disk,
    rows: Backend,
}

impl DiskBackend {
    /// Loads the backend and truncates any torn record. A missing file is an empty backend.
    pub fn open(disk: &Disk) -> Result<DiskBackend, mvcc::backend::RecordError> {
        let mut rows = Backend::new();
        let bytes = disk.read(FILE);
        let valid_len = mvcc::backend::decode_records(&bytes, &mut rows)?;
        if valid_len < bytes.len() as u64 {
            disk.truncate(FILE, valid_len);
        }
        Ok(DiskBackend { disk: disk.clone(), rows })
    }

    /// Returns the committed rows.
    pub fn rows(&self) -> &Backend {
        &self.rows
    }

    /// Durably replaces all rows with those of a snapshot.
    pub fn install(&mut self, record: &Bytes) -> Result<(), mvcc::backend::RecordError> {
        let mut rows = Backend::new();
        mvcc::backend::decode_records(record, &mut rows)?;
        self.disk.replace(FILE, record.clone());
        self.rows = rows;
        Ok(())
    }

    /// Appends a batch and returns its size in bytes. It is durable only after an fsync of [`FILE`].
    pub fn commit(&mut self, writes: Vec<Write>) -> u64 {
        let before = self.disk.len(FILE);
        for part in record(&writes) {
            self.disk.append(FILE, part);
        }
        self.rows.commit(writes);
        let len = self.disk.len(FILE);
        if len > REWRITE_BYTES && len > 2 * self.rows.size_in_use() {
            self.rewrite();
        }
        len - before
    }

    /// Replaces the file with one that contains only the live rows.
    pub fn rewrite(&mut self) {
        self.disk.replace(FILE, record(&self.rows.snapshot()).concat().into());
    }

    /// Rewrites the file and releases its free pages.
    pub fn defragment(&mut self) {
        self.rewrite();
        self.rows.defragment();
    }
}

/// Encodes a batch like [`mvcc::backend::encode_record`], but in chunks, so that large values are not copied.
pub fn record(writes: &[Write]) -> Vec<Bytes> {
    let mut parts = Vec::new();
    let mut open = BytesMut::new();
    for w in writes {
        open.put_u8(w.bucket() as u8);
        match w {
            Write::Row(k, kv) => {
                open.put_u8(1);
                put(&mut open, &k.to_bytes());
                put_row(&mut parts, &mut open, kv);
            }
            Write::Put(b, k, v) => {
                assert!(*b != Bucket::Key, "rows of bucket key are Write::Row");
                open.put_u8(1);
                put(&mut open, k);
                put(&mut open, v);
            }
            Write::DeleteRow(_) | Write::Delete(..) => {
                open.put_u8(0);
                put(&mut open, &w.key());
            }
        }
    }
    parts.push(open.freeze());
    let len: usize = parts.iter().map(Bytes::len).sum();
    let len = u32::try_from(len).expect("batches stay below 4 GiB").to_be_bytes();
    let crc = parts.iter().fold(crc32c::crc32c(&len), |crc, p| crc32c::crc32c_append(crc, p));
    let mut head = BytesMut::with_capacity(8);
    head.put_u32(crc);
    head.extend_from_slice(&len);
    parts.insert(0, head.freeze());
    parts
}

fn put(out: &mut BytesMut, b: &[u8]) {
    out.put_u32(u32::try_from(b.len()).expect("rows stay below 4 GiB"));
    out.extend_from_slice(b);
}

/// Appends a length-prefixed `KeyValue` message.
fn put_row(parts: &mut Vec<Bytes>, open: &mut BytesMut, kv: &KeyValue) {
    use prost::Message;
    open.put_u32(u32::try_from(kv.encoded_len()).expect("rows stay below 4 GiB"));
    if kv.value.len() < MIN_SHARED_BYTES {
        kv.encode_raw(open);
        return;
    }
    let head = KeyValue { value: Bytes::new(), lease: 0, ..kv.clone() };
    head.encode_raw(open);
    encode_varint(5 << 3 | 2, open);
    encode_varint(kv.value.len() as u64, open);
    // Copy to an exact-size buffer, because the disk retains it.
    parts.push(Bytes::copy_from_slice(open));
    open.clear();
    parts.push(kv.value.clone());
    KeyValue { lease: kv.lease, ..KeyValue::default() }.encode_raw(open);
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::Sim;
    use std::rc::Rc;
    use wire::etcdserverpb::PutRequest;

    #[test]
    fn chunks_match_the_record_format() {
        let mut s = mvcc::Store::new(mvcc::Config::default());
        let lease = wire::etcdserverpb::LeaseGrantRequest { id: 7, ttl: 60 };
        s.lease_grant(&lease, 0).unwrap();
        for (i, n) in [0usize, 1, 255, 256, 5000].into_iter().enumerate() {
            let key = format!("k{i}").into();
            s.put(&PutRequest { key, value: vec![3; n].into(), lease: 7, ..Default::default() }).unwrap();
        }
        let writes = s.take_writes();
        let whole: Vec<u8> = record(&writes).iter().flat_map(|p| p.to_vec()).collect();
        assert_eq!(whole, mvcc::backend::encode_record(&writes));
        let Some(Write::Row(_, kv)) = writes.last() else { panic!("a row") };
        assert!(Rc::strong_count(kv) > 1);

        let sim = Sim::new(1);
        let disk = sim.disk("m1");
        let mut b = DiskBackend::open(&disk).unwrap();
        b.commit(writes);
        let again = DiskBackend::open(&disk).unwrap();
        assert_eq!(again.rows().hash(), b.rows().hash());
        b.defragment();
        assert_eq!(DiskBackend::open(&disk).unwrap().rows().hash(), b.rows().hash());
        disk.append(FILE, Bytes::from_static(b"torn"));
        let again = DiskBackend::open(&disk).unwrap();
        assert_eq!(again.rows().hash(), b.rows().hash());
    }
}
