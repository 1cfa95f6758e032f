//! The storage backend: buckets of ordered rows, updated in batches (etcd `server/storage/backend`).
//!
//! etcd stores rows in a bbolt file and commits every 100 ms or 10,000 operations. Here a [`BatchTx`] buffers
//! [`Write`]s and a [`Backend`] commits them to a [`bolt::Database`]. Rows of the `key` bucket are encoded on
//! demand, so their values share memory with the Raft entry.
//!
//! A write can be acknowledged before its batch is committed, because its Raft entry is already in the write-ahead
//! log. The member stores [`meta::CONSISTENT_INDEX`] in the same commit as the rows, so after a crash it applies
//! exactly the entries that the backend lacks. Applying a put twice would create a revision that no other member
//! has.

mod preview;
mod value;

pub use preview::compacted;
pub use value::Value;

use crate::revision::{BucketKey, MAX_STORED};
use bolt::{Commit, Database};
use bytes::Bytes;
use prost::Message;
use std::rc::Rc;
use wire::mvccpb::KeyValue;

/// Rows that a compaction scans per commit: the default of `--compaction-batch-limit`.
pub const COMPACTION_BATCH: u32 = 1000;

/// The buckets of etcd's backend, in the byte order of their names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Bucket {
    /// Encoded AlarmMember → empty.
    Alarm,
    /// Whether authentication is enabled, and the auth revision.
    Auth,
    /// Role name → encoded authpb.Role.
    AuthRoles,
    /// User name → encoded authpb.User.
    AuthUsers,
    /// `clusterVersion`, `downgrade`.
    Cluster,
    /// Revision bytes → encoded mvccpb.KeyValue.
    Key,
    /// Lease id, 8 bytes big-endian → encoded leasepb.Lease.
    Lease,
    /// Member id in hexadecimal → JSON.
    Members,
    /// Member id in hexadecimal → `removed`.
    MembersRemoved,
    /// `consistent_index`, `term`, `confState`, `scheduledCompactRev`, `finishedCompactRev`, `storageVersion`.
    Meta,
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
    pub const fn name(self) -> &'static str {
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
    /// Returns the put of a row that comes from another database.
    ///
    /// # Errors
    /// [`Backend::open`] would refuse the row.
    pub fn checked_row(key: BucketKey, kv: KeyValue) -> Result<Write, OpenError> {
        match has_valid_version(&kv) {
            true => Ok(Write::Row(key, Rc::new(kv))),
            false => Err(OpenError::InvalidRowValue(key.rev.main)),
        }
    }
}

fn has_valid_version(kv: &KeyValue) -> bool {
    (0..=MAX_STORED).contains(&kv.version)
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
        self.push(Write::Delete(bucket, key.into()));
    }

    pub(crate) fn push(&mut self, w: Write) {
        // etcd's read buffer holds only puts, so a deleted row would stay visible until the next commit
        // (`batchTxBuffered.Unlock`).
        self.force |= matches!(w, Write::Delete(..) | Write::DeleteRow(_));
        self.writes.push(w);
    }

    pub(crate) fn force_commit(&mut self) {
        self.force = true;
    }

    /// Returns the uncommitted writes.
    pub fn writes(&self) -> &[Write] {
        &self.writes
    }

    /// Returns the number of uncommitted writes.
    pub fn pending(&self) -> u64 {
        self.writes.len() as u64
    }

    /// Returns whether an immediate commit was requested. As in etcd, every deletion of a row requests one, and so
    /// does compaction when it is scheduled and between batches.
    pub fn commit_forced(&self) -> bool {
        self.force
    }

    pub(crate) fn take(&mut self) -> Vec<Write> {
        self.force = false;
        std::mem::take(&mut self.writes)
    }
}

/// An error opening a database file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OpenError {
    /// The file is not a valid bbolt database.
    #[error(transparent)]
    Bolt(#[from] bolt::read::Error),
    /// A key in the `key` bucket is not an encoded revision, or two keys have the same revision.
    #[error("invalid revision in the key bucket")]
    InvalidRowKey,
    /// The value at this revision is not a `KeyValue` message as etcd encodes it.
    #[error("failed to unmarshal mvccpb.KeyValue at revision {0}")]
    InvalidRowValue(i64),
}

/// The committed rows of all buckets. A clone takes constant time.
#[derive(Clone, Debug)]
pub struct Backend {
    db: Database<Value>,
}

impl Default for Backend {
    fn default() -> Backend {
        Backend::new()
    }
}

impl Backend {
    /// Creates a backend with empty buckets.
    pub fn new() -> Backend {
        Backend::with_all_buckets(Database::new())
    }

    /// Opens a snapshot or a `member/snap/db` file. Its pages keep their IDs.
    ///
    /// # Errors
    /// The file is not a valid etcd database.
    pub fn open(file: &Bytes) -> Result<Backend, OpenError> {
        let backend = Backend::with_all_buckets(bolt::read::layout(file, decode_value)?);
        // A put and a tombstone are different keys to bbolt.
        let revisions = backend.rows().map(|(key, _)| key.rev);
        if !revisions.is_sorted_by(|earlier, later| earlier < later) {
            return Err(OpenError::InvalidRowKey);
        }
        Ok(backend)
    }

    fn with_all_buckets(mut db: Database<Value>) -> Backend {
        let names = Bucket::ALL.map(|bucket| bucket.name().as_bytes());
        if !names.iter().all(|name| db.buckets().any(|existing| **existing == **name)) {
            let mut tx = db.begin();
            for name in names {
                tx.bucket(name);
            }
            tx.commit();
        }
        Backend { db }
    }

    /// Returns the backend as it is after closing and opening its file.
    pub fn reopened(&self) -> Backend {
        let mut db = self.db.clone();
        db.release_pending();
        Backend { db }
    }

    /// Returns the B+ trees and their pages.
    pub fn database(&self) -> &Database<Value> {
        &self.db
    }

    /// Serializes a snapshot of the database as a bbolt file.
    pub fn to_bytes(&self) -> Bytes {
        self.db.snapshot().concat().into()
    }

    /// Commits a batch and returns the pages that it changed.
    pub fn commit(&mut self, writes: impl IntoIterator<Item = Write>) -> Commit {
        let mut tx = self.db.begin();
        for write in writes {
            match write {
                Write::Row(key, kv) => tx.bucket(KEY_BUCKET).put_sequential(&key.to_key(), kv.into()),
                Write::DeleteRow(key) => tx.bucket(KEY_BUCKET).delete(&key.to_key()),
                Write::Put(bucket, key, value) => tx.bucket(bucket.name().as_bytes()).put(&key, value.into()),
                Write::Delete(bucket, key) => tx.bucket(bucket.name().as_bytes()).delete(&key),
            }
        }
        tx.commit()
    }

    /// Returns a value from any bucket except `key`.
    pub fn get(&self, bucket: Bucket, key: &[u8]) -> Option<&Bytes> {
        self.db.get(bucket.name().as_bytes(), key)?.bytes()
    }

    /// Iterates over the `key` bucket in revision order.
    pub fn rows(&self) -> impl Iterator<Item = (BucketKey, &Rc<KeyValue>)> {
        self.db.rows(KEY_BUCKET).filter_map(|row| BucketKey::from_bytes(&row.key).zip(row.value.key_value()))
    }

    /// Iterates over any bucket except `key`, in key order.
    pub fn bucket(&self, bucket: Bucket) -> impl Iterator<Item = (&[u8], &Bytes)> {
        self.db.rows(bucket.name().as_bytes()).filter_map(|row| Some((&*row.key, row.value.bytes()?)))
    }

    /// Iterates over a bucket's encoded keys and values, in key order.
    pub fn encoded(&self, bucket: Bucket) -> impl Iterator<Item = (Bytes, Bytes)> {
        self.db
            .rows(bucket.name().as_bytes())
            .map(|row| (Bytes::copy_from_slice(&row.key), row.value.encoded()))
    }

    /// Computes `Maintenance.Hash`: the CRC-32C of all bucket names and rows, excluding member-specific
    /// `meta` keys.
    pub fn hash(&self) -> u32 {
        let mut h = 0;
        for name in self.db.buckets() {
            h = crc32c::crc32c_append(h, name);
            for row in self.db.rows(name) {
                let differs =
                    [meta::TERM, meta::CONSISTENT_INDEX, meta::STORAGE_VERSION].contains(&&*row.key);
                if !(differs && **name == *Bucket::Meta.name().as_bytes()) {
                    h = crc32c::crc32c_append(crc32c::crc32c_append(h, &row.key), &row.value.encoded());
                }
            }
        }
        h
    }

    /// Returns `dbSize`, in bytes. Only defragmentation reduces it.
    pub fn size(&self) -> u64 {
        self.db.size()
    }

    /// Returns `dbSizeInUse`, in bytes. The pages that a commit frees count until the next commit.
    pub fn size_in_use(&self) -> u64 {
        self.db.size_in_use()
    }

    /// Replaces the database with a copy that has full pages.
    pub fn defragment(&mut self) {
        self.db = self.db.defragmented();
    }
}

const KEY_BUCKET: &[u8] = Bucket::Key.name().as_bytes();

/// Converts a row of a file. The value is copied, so that it does not keep the whole file in memory.
fn decode_value(bucket: &[u8], key: &[u8], value: &Bytes) -> Result<Value, OpenError> {
    let copy = Bytes::copy_from_slice(value);
    if bucket != KEY_BUCKET {
        return Ok(copy.into());
    }
    let key = BucketKey::from_bytes(key).ok_or(OpenError::InvalidRowKey)?;
    let kv =
        KeyValue::decode(copy).ok().filter(|kv| kv.encoded_len() == value.len() && has_valid_version(kv));
    Ok(Rc::new(kv.ok_or(OpenError::InvalidRowValue(key.rev.main))?).into())
}
