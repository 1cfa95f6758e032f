//! Builds the data directory of a new cluster from a snapshot (etcd `etcdutl/snapshot/v3_snapshot.go`).
//!
//! Keys, leases, alarms and users stay as they were. The membership is replaced, and the WAL starts with a snapshot
//! record after one entry per member, so a member that joins later receives the whole database.

use crate::initial_cluster::InitialCluster;
use crate::membership::MemberInfo;
use crate::wal::Wal;
use crate::{InitialClusterError, backend, id, snap};
use bytes::Bytes;
use mvcc::backend::{OpenError, meta};
use mvcc::{Backend, Bucket, BucketKey, Revision, Write};
use prost::Message;
use sha2::{Digest, Sha256};
use sim::history::{Fork, Position, Step};
use sim::{Disk, Net};
use std::rc::Rc;
use wire::etcdserverpb::Metadata;
use wire::raftpb::{ConfChange, ConfState, ENTRY_CONF_CHANGE, Entry, HardState, SnapshotMetadata};

/// The length of the SHA-256 that ends a snapshot.
pub const HASH_BYTES: usize = 32;
/// The highest revision after a bump, which leaves room for later writes.
const MAX_REVISION: i64 = i64::MAX / 2;

/// An error restoring a snapshot. Except for `Overflow`, the messages are etcd's.
#[derive(Debug, thiserror::Error)]
#[allow(missing_docs)]
pub enum RestoreError {
    #[error("snapshot missing hash but --skip-hash-check=false")]
    MissingHash,
    #[error("expected sha256 {}, got {}", go_bytes(.expected), go_bytes(.computed))]
    HashMismatch { expected: Vec<u8>, computed: Vec<u8> },
    #[error(transparent)]
    Database(#[from] OpenError),
    #[error("--bump-revision {0} is out of range")]
    Overflow(u64),
}

/// Formats bytes as Go's `%v` does.
fn go_bytes(bytes: &[u8]) -> String {
    format!("{bytes:?}").replace(',', "")
}

/// A snapshot, split into the database and the hash that `etcdctl snapshot save` appends.
pub struct SnapshotFile {
    /// The bbolt file.
    pub database: Bytes,
    hash: Option<Bytes>,
}

impl SnapshotFile {
    /// Splits a file. A database is a multiple of 512 bytes, so the length shows whether there is a hash.
    pub fn new(mut file: Bytes) -> SnapshotFile {
        let hash = (file.len() % 512 == HASH_BYTES).then(|| file.split_off(file.len() - HASH_BYTES));
        SnapshotFile { database: file, hash }
    }

    /// Checks that the hash is present and matches.
    pub fn verify(&self) -> Result<(), RestoreError> {
        let expected = self.hash.as_ref().ok_or(RestoreError::MissingHash)?.to_vec();
        let computed = Sha256::digest(&self.database).to_vec();
        if expected == computed { Ok(()) } else { Err(RestoreError::HashMismatch { expected, computed }) }
    }
}

/// One member of the cluster that a snapshot is restored into.
pub struct RestoreTarget {
    ids: Metadata,
    members: Vec<MemberInfo>,
}

impl RestoreTarget {
    /// Validates the values of `--name`, `--initial-advertise-peer-urls`, `--initial-cluster` and its token.
    pub fn new(
        net: &Net,
        name: &str,
        peer_urls: &str,
        cluster: &str,
        token: &str,
    ) -> Result<RestoreTarget, InitialClusterError> {
        let peer_urls: Vec<String> = peer_urls.split(',').map(str::to_owned).collect();
        let peer_urls =
            etcd_client::parse_urls(&peer_urls).map_err(|e| InitialClusterError::Url(e.to_string()))?;
        let cluster = InitialCluster::parse(cluster, name)?;
        cluster.check_advertised(net, name, &peer_urls)?;
        let members = cluster.members(token);
        Ok(RestoreTarget { ids: id::of_new_cluster(&members, name), members })
    }

    /// Returns the ID of the new cluster.
    pub fn cluster_id(&self) -> u64 {
        self.ids.cluster_id
    }

    /// Returns the ID and the peer URLs of each member.
    pub fn members(&self) -> impl Iterator<Item = (u64, &[String])> {
        self.members.iter().map(|member| (member.id, &member.peer_urls[..]))
    }

    /// Writes the member's database, WAL and `.snap` file to an empty `disk`, and returns the snapshot's last
    /// revision. Unless `bump` is 0, the revision is raised by that much and marked as compacted.
    ///
    /// # Errors
    /// The database is invalid, or the revision would overflow. The disk is then unchanged.
    pub async fn restore(&self, database: &Bytes, bump: u64, disk: &Disk) -> Result<i64, RestoreError> {
        let (db, _, latest) = self.adopt(Backend::open(database)?, bump, disk)?;
        disk.replace(backend::FILE, db.to_bytes());
        self.write_log(disk).await;
        Ok(latest)
    }

    /// Like [`RestoreTarget::restore`], for a database that is open. The disk shares its values, and needs no memory
    /// for the file.
    pub async fn install(&self, database: &Backend, disk: &Disk) {
        let (db, position, _) = self.adopt(database.clone(), 0, disk).expect("only a bump can fail");
        backend::DiskBackend::create(disk, db, position);
        self.write_log(disk).await;
    }

    /// Returns the index and the term of the last entry in the new cluster's log.
    fn last_entry(&self) -> (u64, u64) {
        (self.members.len() as u64, 1)
    }

    /// Makes a database that of the new cluster. Returns it with its position, and its last revision before the bump.
    fn adopt(
        &self,
        mut db: Backend,
        bump: u64,
        disk: &Disk,
    ) -> Result<(Backend, Position, i64), RestoreError> {
        let histories = disk.sim().histories();
        let saved_at = backend::position_of(histories, &db);
        let old_members = [Bucket::Members, Bucket::MembersRemoved].map(|bucket| {
            db.bucket(bucket).map(move |(key, _)| Write::Delete(bucket, Bytes::copy_from_slice(key)))
        });
        let deletions: Vec<Write> = old_members.into_iter().flatten().collect();
        db.commit(deletions);
        let latest = db.rows().last().map_or(0, |(key, _)| key.rev.main);
        if bump > 0 {
            let bumped = latest.checked_add_unsigned(bump).filter(|revision| *revision <= MAX_REVISION);
            let key = BucketKey {
                rev: Revision::new(bumped.ok_or(RestoreError::Overflow(bump))?, 0),
                tombstone: false,
            };
            // An empty row sets the store's revision, and the member finishes the compaction when it starts.
            db.commit([
                Write::Row(key, Rc::default()),
                Write::Put(Bucket::Meta, meta::SCHEDULED_COMPACT.into(), key.to_bytes()),
            ]);
        }
        db.commit(
            self.members.iter().map(|member| Write::Put(Bucket::Members, member.row_key(), member.to_json())),
        );
        let (index, term) = self.last_entry();
        let number = |key: &'static [u8], n: u64| {
            Write::Put(Bucket::Meta, key.into(), n.to_be_bytes().to_vec().into())
        };
        db.commit([number(meta::CONSISTENT_INDEX, index), number(meta::TERM, term)]);
        let step = Step {
            index,
            revision: latest.saturating_add_unsigned(bump).max(1),
            digest: self.ids.cluster_id,
        };
        let position = histories.advance(saved_at, step, Some(Fork::Restore));
        backend::record_copy(histories, &db, position);
        Ok((db, position, latest))
    }

    /// Writes the WAL and the `.snap` file.
    async fn write_log(&self, disk: &Disk) {
        let (index, term) = self.last_entry();
        let entry = |(member, index): (&MemberInfo, u64)| {
            let change =
                ConfChange { node_id: member.id, context: Some(member.to_json()), ..ConfChange::default() };
            Entry { r#type: ENTRY_CONF_CHANGE, term, index, data: Some(change.encode_to_vec().into()) }
        };
        let entries: Vec<Entry> = self.members.iter().zip(1..).map(entry).collect();
        let voters: Vec<u64> = self.members.iter().map(|member| member.id).collect();
        let mut wal = Wal::create(disk, self.ids).await;
        wal.save(Some(HardState { term, vote: voters[0], commit: index }), &entries);
        let snapshot =
            SnapshotMetadata { conf_state: ConfState { voters, ..ConfState::default() }, index, term };
        snap::save(disk, &snapshot, self.members.iter());
        wal.save_snapshot(&snapshot);
    }
}
