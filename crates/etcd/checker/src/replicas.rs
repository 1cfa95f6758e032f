//! Compares the members' stores by hash, like etcd's corruption check (`Maintenance.HashKV`).

use etcd_server::Cluster;
use mvcc::KeyValueHash;
use serde::{Deserialize, Serialize};

/// Two members that differ at the same revision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("{first} and {second} differ at revision {revision}: hashes {first_hash} and {second_hash}")]
pub struct HashMismatch {
    /// Name of the first member.
    pub first: String,
    /// Hash of its store, as `etcdctl endpoint hashkv` prints it.
    pub first_hash: u32,
    /// Name of the second member.
    pub second: String,
    /// Hash of its store.
    pub second_hash: u32,
    /// The revision up to which both were hashed.
    pub revision: i64,
}

/// Compares the running members at their highest common revision and returns each member's hash.
///
/// As in etcd, members with different compact revisions are not compared.
pub fn compare(cluster: &Cluster) -> Result<Vec<(String, KeyValueHash)>, HashMismatch> {
    let members: Vec<usize> = (0..cluster.len()).filter(|i| cluster.process(*i).alive()).collect();
    let revision = members.iter().filter_map(|i| cluster.with_store(*i, mvcc::Store::revision)).min();
    let Some(revision) = revision else { return Ok(Vec::new()) };
    let mut out: Vec<(String, KeyValueHash)> = Vec::new();
    for i in members {
        let name = cluster.process(i).name().to_owned();
        let Some(Ok((hash, _))) = cluster.with_store(i, |s| s.hash_by_rev(revision)) else { continue };
        let same = |(_, h): &&(String, KeyValueHash)| h.compact_revision == hash.compact_revision;
        if let Some((first, h)) = out.iter().find(same)
            && h.hash != hash.hash
        {
            return Err(HashMismatch {
                first: first.clone(),
                first_hash: h.hash,
                second: name,
                second_hash: hash.hash,
                revision,
            });
        }
        out.push((name, hash));
    }
    Ok(out)
}
