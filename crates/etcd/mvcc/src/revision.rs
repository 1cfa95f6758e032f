//! Revisions and their encoding as keys of the `key` bucket (etcd `server/storage/mvcc/revision.go`).
//!
//! A key is the main revision (8 bytes, big-endian), `_`, the sub revision (8 bytes), and `t` for a
//! tombstone. Keys therefore sort in revision order.

use bytes::Bytes;
use std::fmt;

/// The highest revision or version that is read from a file. It leaves room for later writes, also after the
/// largest `--bump-revision`.
pub(crate) const MAX_STORED: i64 = i64::MAX / 4 * 3;

/// The logical time of a change. `main` counts write transactions; `sub` counts the changes within one, from
/// 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Revision {
    /// Shared by all changes of one transaction.
    pub main: i64,
    /// Position inside the transaction.
    pub sub: i64,
}

impl Revision {
    /// Creates a revision.
    pub const fn new(main: i64, sub: i64) -> Revision {
        Revision { main, sub }
    }

    /// Encodes the revision as 17 bytes.
    pub fn to_bytes(self) -> [u8; 17] {
        let mut b = [b'_'; 17];
        b[..8].copy_from_slice(&self.main.to_be_bytes());
        b[9..].copy_from_slice(&self.sub.to_be_bytes());
        b
    }
}

impl fmt::Display for Revision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}_{}", self.main, self.sub)
    }
}

/// A key of bucket `key`: a revision, and whether its row is a tombstone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BucketKey {
    /// The revision of the row.
    pub rev: Revision,
    /// Whether the row records a deletion.
    pub tombstone: bool,
}

impl BucketKey {
    /// Encodes the key as 17 bytes, or 18 for a tombstone.
    pub fn to_bytes(self) -> Bytes {
        Bytes::copy_from_slice(&self.to_key())
    }

    /// Encodes the key without allocating.
    pub fn to_key(self) -> bolt::Key {
        let mut b = [b't'; 18];
        b[..17].copy_from_slice(&self.rev.to_bytes());
        b[..17 + usize::from(self.tombstone)].into()
    }

    /// Decodes a key. Returns `None` if it is malformed or its revision is out of range.
    pub fn from_bytes(b: &[u8]) -> Option<BucketKey> {
        let tombstone = match b.len() {
            17 => false,
            18 if b[17] == b't' => true,
            _ => return None,
        };
        if b[8] != b'_' {
            return None;
        }
        let main = i64::from_be_bytes(b[..8].try_into().ok()?);
        let sub = i64::from_be_bytes(b[9..17].try_into().ok()?);
        [main, sub]
            .iter()
            .all(|n| (0..=MAX_STORED).contains(n))
            .then_some(BucketKey { rev: Revision { main, sub }, tombstone })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn encoding_matches_etcd() {
        let k = BucketKey { rev: Revision::new(4, 0), tombstone: true };
        assert_eq!(&k.to_bytes()[..], b"\0\0\0\0\0\0\0\x04_\0\0\0\0\0\0\0\0t");
        assert_eq!(BucketKey::from_bytes(&k.to_bytes()), Some(k));
        let p = BucketKey { rev: Revision::new(7, 1), tombstone: false };
        assert_eq!(&p.to_bytes()[..], b"\0\0\0\0\0\0\0\x07_\0\0\0\0\0\0\0\x01");
        assert_eq!(BucketKey::from_bytes(&p.to_bytes()), Some(p));
        assert!(k.to_bytes() < p.to_bytes() && k < p);
    }

    #[test]
    fn malformed_keys() {
        for b in [&b""[..], b"0123456789abcdef", b"\0\0\0\0\0\0\0\x04-\0\0\0\0\0\0\0\0"] {
            assert_eq!(BucketKey::from_bytes(b), None);
        }
        assert_eq!(BucketKey::from_bytes(b"\0\0\0\0\0\0\0\x04_\0\0\0\0\0\0\0\0x"), None);
        assert_eq!(BucketKey::from_bytes(b"\xff\0\0\0\0\0\0\x04_\0\0\0\0\0\0\0\0"), None);
    }
}
