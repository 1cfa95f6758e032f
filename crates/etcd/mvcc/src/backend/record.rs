//! Encodes committed batches as records of an append-only file.
//!
//! ```text
//! record  │ CRC-32C of the rest │ body length │ write … │
//! put     │ bucket (1 byte) │ 0x01 │ key length │ key │ value length │ value │
//! delete  │ bucket (1 byte) │ 0x00 │ key length │ key │
//! ```
//!
//! Checksums and lengths are 4 bytes, big-endian. Reading stops at a record that was torn by a crash.

use super::{Backend, Bucket, Write};
use crate::revision::BucketKey;
use bytes::{Buf, BufMut, Bytes, BytesMut};
use prost::Message;
use std::rc::Rc;
use wire::mvccpb::KeyValue;

/// An error decoding a record file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RecordError {
    /// The record at this byte offset has a valid checksum but an invalid body.
    #[error("backend: malformed record at byte {0}")]
    Malformed(u64),
}

/// Encodes a batch as one record.
pub fn encode_record(writes: &[Write]) -> Bytes {
    let mut out = BytesMut::new();
    out.put_bytes(0, 8);
    let put_bytes = |out: &mut BytesMut, b: &[u8]| {
        out.put_u32(u32::try_from(b.len()).expect("rows stay below 4 GiB"));
        out.extend_from_slice(b);
    };
    for w in writes {
        out.put_u8(w.bucket() as u8);
        match w {
            Write::Row(k, kv) => {
                out.put_u8(1);
                put_bytes(&mut out, &k.to_bytes());
                out.put_u32(u32::try_from(kv.encoded_len()).expect("rows stay below 4 GiB"));
                kv.encode_raw(&mut out);
            }
            Write::Put(_, k, v) => {
                out.put_u8(1);
                put_bytes(&mut out, k);
                put_bytes(&mut out, v);
            }
            Write::DeleteRow(_) | Write::Delete(..) => {
                out.put_u8(0);
                put_bytes(&mut out, &w.key());
            }
        }
    }
    let len = u32::try_from(out.len() - 8).expect("batches stay below 4 GiB");
    out[4..8].copy_from_slice(&len.to_be_bytes());
    let crc = crc32c::crc32c(&out[4..]);
    out[..4].copy_from_slice(&crc.to_be_bytes());
    out.freeze()
}

/// Commits every complete record in `file` to a backend. Returns the number of bytes consumed; the remainder
/// is a torn write.
pub fn decode_records(file: &Bytes, into: &mut Backend) -> Result<u64, RecordError> {
    let mut at = 0usize;
    while let Some(head) = file.get(at..at + 8) {
        let crc = u32::from_be_bytes(head[..4].try_into().expect("four bytes"));
        let len = u32::from_be_bytes(head[4..].try_into().expect("four bytes")) as usize;
        let Some(end) = (at + 8).checked_add(len).filter(|e| *e <= file.len()) else { break };
        if crc32c::crc32c(&file[at + 4..end]) != crc {
            break;
        }
        let writes = body(file.slice(at + 8..end)).ok_or(RecordError::Malformed(at as u64))?;
        into.commit(writes);
        at = end;
    }
    Ok(at as u64)
}

fn body(mut b: Bytes) -> Option<Vec<Write>> {
    let take = |b: &mut Bytes| {
        if b.len() < 4 {
            return None;
        }
        let n = b.get_u32() as usize;
        (n <= b.len()).then(|| b.split_to(n))
    };
    let mut out = Vec::new();
    while b.len() >= 2 {
        let bucket = *Bucket::ALL.get(b.get_u8() as usize)?;
        let put = b.get_u8() == 1;
        let key = take(&mut b)?;
        out.push(match (bucket, put) {
            (Bucket::Key, true) => {
                let kv = KeyValue::decode(take(&mut b)?).ok()?;
                Write::Row(BucketKey::from_bytes(&key)?, Rc::new(kv))
            }
            (Bucket::Key, false) => Write::DeleteRow(BucketKey::from_bytes(&key)?),
            (_, true) => Write::Put(bucket, key, take(&mut b)?),
            (_, false) => Write::Delete(bucket, key),
        });
    }
    b.is_empty().then_some(out)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::revision::Revision;

    fn batch(n: i64) -> Vec<Write> {
        let k = BucketKey { rev: Revision::new(n, 0), tombstone: n % 2 == 0 };
        let kv = KeyValue { key: "foo".into(), value: vec![n as u8; 50].into(), ..Default::default() };
        vec![
            Write::Row(k, Rc::new(kv)),
            Write::Put(Bucket::Meta, "term".into(), Bytes::copy_from_slice(&n.to_be_bytes())),
            Write::DeleteRow(BucketKey { rev: Revision::new(n - 3, 0), tombstone: n % 2 != 0 }),
            Write::Delete(Bucket::Alarm, "x".into()),
        ]
    }

    #[test]
    fn records_survive_and_torn_ones_are_dropped() {
        let mut file = BytesMut::new();
        let mut want = Backend::new();
        let mut whole = 0;
        for n in 4..=12 {
            file.extend_from_slice(&encode_record(&batch(n)));
            if n < 12 {
                want.commit(batch(n));
                whole = file.len();
            }
        }
        let file = file.freeze();
        for cut in [whole, whole + 1, whole + 9, file.len() - 1] {
            let mut got = Backend::new();
            assert_eq!(decode_records(&file.slice(..cut), &mut got), Ok(whole as u64));
            assert_eq!(got.snapshot(), want.snapshot());
            assert_eq!(got.hash(), want.hash());
        }
        assert_eq!(want.rows().count(), 3);
    }

    #[test]
    fn corruption_does_not_panic() {
        let good = encode_record(&batch(5));
        for i in 0..good.len() {
            let mut b = good.to_vec();
            b[i] ^= 0x55;
            assert_eq!(decode_records(&b.into(), &mut Backend::new()), Ok(0));
        }
        // A valid checksum over an invalid body.
        let mut b = b"\0\0\0\0\0\0\0\x02\x63\x01".to_vec();
        let crc = crc32c::crc32c(&b[4..]);
        b[..4].copy_from_slice(&crc.to_be_bytes());
        assert_eq!(decode_records(&b.into(), &mut Backend::new()), Err(RecordError::Malformed(0)));
    }
}
