//! The storage backend: buckets of ordered rows, updated in batches (etcd `server/storage/backend`).
//!
//! etcd stores rows in a bbolt file and commits every 100 ms or 10,000 operations. Here a [`BatchTx`] buffers
//! [`Write`]s and a [`Backend`] holds the committed rows. Rows of the `key` bucket are encoded on demand, so
//! their values share memory with the Raft entry. [`crate::bolt`] exports a real bbolt file.

mod pages;
mod record;

pub use record::{RecordError, decode_records, encode_record};

use crate::revision::BucketKey;
use bytes::Bytes;
use pages::Pages;
use prost::Message;
use std::collections::BTreeMap;
use std::rc::Rc;
use wire::mvccpb::KeyValue;

/// The buckets of etcd's backend, in the byte order of their names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u8)]
pub enum Bucket {
    /// Encoded AlarmMember → empty.
    Alarm = 0,
    /// Whether authentication is enabled, and the auth revision.
    Auth = 1,
    /// Role name → encoded authpb.Role.
    AuthRoles = 2,
    /// User name → encoded authpb.User.
    AuthUsers = 3,
    /// `clusterVersion`, `downgrade`.
    Cluster = 4,
    /// Revision bytes → encoded mvccpb.KeyValue.
    Key = 5,
    /// Lease id, 8 bytes big-endian → encoded leasepb.Lease.
    Lease = 6,
    /// Member id in hexadecimal → JSON.
    Members = 7,
    /// Member id in hexadecimal → `removed`.
    MembersRemoved = 8,
    /// `consistent_index`, `term`, `confState`, `scheduledCompactRev`, `finishedCompactRev`, `storageVersion`.
    Meta = 9,
}

impl Bucket {
    /// All buckets, in file order.
    pub const ALL: [Bucket; 10] = [
        Bucket::Alarm,
        Bucket::Auth,
        Bucket::AuthRoles,
        Bucket::AuthUsers,
        Bucket::Cluster,
        Bucket::Key,
        Bucket::Lease,
        Bucket::Members,
        Bucket::MembersRemoved,
        Bucket::Meta,
    ];

    /// Returns the bucket's name in the bbolt file.
    pub fn name(self) -> &'static str {
        match self {
            Bucket::Alarm => "alarm",
            Bucket::Auth => "auth",
            Bucket::AuthRoles => "authRoles",
            Bucket::AuthUsers => "authUsers",
            Bucket::Cluster => "cluster",
            Bucket::Key => "key",
            Bucket::Lease => "lease",
            Bucket::Members => "members",
            Bucket::MembersRemoved => "members_removed",
            Bucket::Meta => "meta",
        }
    }
}

/// Keys of the `meta` bucket.
pub mod meta {
    /// Revision of the last scheduled compaction, 17 bytes.
    pub const SCHEDULED_COMPACT: &[u8] = b"scheduledCompactRev";
    /// Revision of the last finished compaction, 17 bytes.
    pub const FINISHED_COMPACT: &[u8] = b"finishedCompactRev";
    /// Last Raft index applied: 8 bytes big-endian. Written by the member.
    pub const CONSISTENT_INDEX: &[u8] = b"consistent_index";
    /// Term of that entry: 8 bytes big-endian. Written by the member.
    pub const TERM: &[u8] = b"term";
    /// Raft membership at that entry, as JSON. Written by the member.
    pub const CONF_STATE: &[u8] = b"confState";
    /// Version of the storage format. Written by the member.
    pub const STORAGE_VERSION: &[u8] = b"storageVersion";
}

/// One row put into or deleted from the backend.
#[derive(Clone, Debug, PartialEq)]
pub enum Write {
    /// Puts a row in the `key` bucket.
    Row(BucketKey, Rc<KeyValue>),
    /// Deletes a row from the `key` bucket, during compaction.
    DeleteRow(BucketKey),
    /// Puts a row in another bucket.
    Put(Bucket, Bytes, Bytes),
    /// Deletes a row from another bucket.
    Delete(Bucket, Bytes),
}

impl Write {
    /// Returns the bucket that the write modifies.
    pub fn bucket(&self) -> Bucket {
        match self {
            Write::Row(..) | Write::DeleteRow(_) => Bucket::Key,
            Write::Put(b, ..) | Write::Delete(b, _) => *b,
        }
    }

    /// Returns the encoded row key.
    pub fn key(&self) -> Bytes {
        match self {
            Write::Row(k, _) | Write::DeleteRow(k) => k.to_bytes(),
            Write::Put(_, k, _) | Write::Delete(_, k) => k.clone(),
        }
    }
}

/// The writes since the last commit, in order.
#[derive(Debug, Default)]
pub struct BatchTx {
    writes: Vec<Write>,
    force: bool,
}

impl BatchTx {
    /// Puts a row in any bucket except `key`.
    pub fn put(&mut self, bucket: Bucket, key: impl Into<Bytes>, value: impl Into<Bytes>) {
        self.writes.push(Write::Put(bucket, key.into(), value.into()));
    }

    /// Deletes a row from any bucket except `key`.
    pub fn delete(&mut self, bucket: Bucket, key: impl Into<Bytes>) {
        self.writes.push(Write::Delete(bucket, key.into()));
    }

    pub(crate) fn push(&mut self, w: Write) {
        self.writes.push(w);
    }

    pub(crate) fn force_commit(&mut self) {
        self.force = true;
    }

    /// Returns the number of uncommitted writes.
    pub fn pending(&self) -> u64 {
        self.writes.len() as u64
    }

    /// Returns whether an immediate commit was requested. Compaction requests one when it is scheduled and
    /// between batches.
    pub fn commit_forced(&self) -> bool {
        self.force
    }

    pub(crate) fn take(&mut self) -> Vec<Write> {
        self.force = false;
        std::mem::take(&mut self.writes)
    }
}

/// The bbolt page size in bytes.
const PAGE: u64 = 4096;
/// Sizes in bytes of a page header and of a leaf element header.
const PAGE_HEADER: u64 = 16;
const LEAF_ELEMENT: u64 = 16;

/// The committed rows of all buckets.
#[derive(Clone, Debug, Default)]
pub struct Backend {
    rows: BTreeMap<BucketKey, Rc<KeyValue>>,
    others: BTreeMap<(Bucket, Bytes), Bytes>,
    bytes: u64,
    pages: Pages,
    /// The exact file size after defragmentation. Cleared by the next write.
    exact_size: Option<u64>,
}

impl Backend {
    /// Creates an empty backend.
    pub fn new() -> Backend {
        Backend::default()
    }

    /// Commits a batch.
    pub fn commit(&mut self, writes: impl IntoIterator<Item = Write>) {
        for w in writes {
            self.exact_size = None;
            match w {
                Write::Row(k, kv) => {
                    let bytes = row_bytes(17 + u64::from(k.tombstone), kv.encoded_len() as u64);
                    self.bytes += bytes;
                    self.pages.put(k, bytes);
                    if let Some(old) = self.rows.insert(k, kv) {
                        self.bytes -= row_bytes(17 + u64::from(k.tombstone), old.encoded_len() as u64);
                    }
                }
                Write::DeleteRow(k) => {
                    self.pages.delete(k);
                    if let Some(old) = self.rows.remove(&k) {
                        self.bytes -= row_bytes(17 + u64::from(k.tombstone), old.encoded_len() as u64);
                    }
                }
                Write::Put(b, k, v) => {
                    let n = k.len() as u64;
                    self.bytes += row_bytes(n, v.len() as u64);
                    if let Some(old) = self.others.insert((b, k), v) {
                        self.bytes -= row_bytes(n, old.len() as u64);
                    }
                }
                Write::Delete(b, k) => {
                    let n = k.len() as u64;
                    if let Some(old) = self.others.remove(&(b, k)) {
                        self.bytes -= row_bytes(n, old.len() as u64);
                    }
                }
            }
        }
        self.pages.commit();
    }

    /// Returns a value from any bucket except `key`.
    pub fn get(&self, bucket: Bucket, key: &[u8]) -> Option<&Bytes> {
        self.others.get(&(bucket, Bytes::copy_from_slice(key)))
    }

    /// Iterates over the `key` bucket in revision order.
    pub fn rows(&self) -> impl DoubleEndedIterator<Item = (BucketKey, &Rc<KeyValue>)> {
        self.rows.iter().map(|(k, kv)| (*k, kv))
    }

    /// Iterates over any bucket except `key`, in key order.
    pub fn bucket(&self, bucket: Bucket) -> impl Iterator<Item = (&Bytes, &Bytes)> {
        let from = (bucket, Bytes::new());
        self.others.range(from..).take_while(move |((b, _), _)| *b == bucket).map(|((_, k), v)| (k, v))
    }

    /// Iterates over a bucket's encoded keys and values, in key order.
    pub fn encoded(&self, bucket: Bucket) -> Box<dyn Iterator<Item = (Bytes, Bytes)> + '_> {
        if bucket == Bucket::Key {
            return Box::new(self.rows().map(|(k, kv)| (k.to_bytes(), kv.encode_to_vec().into())));
        }
        Box::new(self.bucket(bucket).map(|(k, v)| (k.clone(), v.clone())))
    }

    /// Returns the writes that recreate this backend, in file order.
    pub fn snapshot(&self) -> Vec<Write> {
        let mut out = Vec::with_capacity(self.rows.len() + self.others.len());
        for b in Bucket::ALL {
            if b == Bucket::Key {
                out.extend(self.rows.iter().map(|(k, kv)| Write::Row(*k, kv.clone())));
            } else {
                out.extend(self.bucket(b).map(|(k, v)| Write::Put(b, k.clone(), v.clone())));
            }
        }
        out
    }

    /// Computes `Maintenance.Hash`: the CRC-32C of all bucket names and rows, excluding member-specific
    /// `meta` keys.
    pub fn hash(&self) -> u32 {
        let mut h = 0;
        for b in Bucket::ALL {
            h = crc32c::crc32c_append(h, b.name().as_bytes());
            for (k, v) in self.encoded(b) {
                let differs = [meta::TERM, meta::CONSISTENT_INDEX, meta::STORAGE_VERSION].contains(&&k[..]);
                if b == Bucket::Meta && differs {
                    continue;
                }
                h = crc32c::crc32c_append(h, &k);
                h = crc32c::crc32c_append(h, &v);
            }
        }
        h
    }

    /// Returns the file size in bytes. Only defragmentation shrinks the file.
    pub fn size(&self) -> u64 {
        self.exact_size.unwrap_or_else(|| self.pages.bytes().max(self.size_in_use()))
    }

    /// Estimates the bytes in use, assuming that leaf pages are 90% full.
    pub fn size_in_use(&self) -> u64 {
        if let Some(size) = self.exact_size {
            return size - 2 * PAGE;
        }
        let fill = PAGE * 9 / 10 - PAGE_HEADER;
        // Two meta pages, the free list, the root.
        (4 + self.bytes.div_ceil(fill)) * PAGE
    }

    /// Rewrites the file without its free pages.
    pub fn defragment(&mut self) {
        let bytes =
            |k: &BucketKey, kv: &KeyValue| row_bytes(17 + u64::from(k.tombstone), kv.encoded_len() as u64);
        self.pages = Pages::default();
        self.rows.iter().for_each(|(k, kv)| self.pages.put(*k, bytes(k, kv)));
        self.pages.commit();
        // The copy's last transaction leaves two pages free.
        let size = crate::bolt::write(self).len() as u64 + PAGE;
        self.pages.grow_to(size / PAGE);
        self.exact_size = Some(size);
    }
}

fn row_bytes(key: u64, value: u64) -> u64 {
    LEAF_ELEMENT + key + value
}
