//! Writes the `.snap` files of a data directory (etcd `server/etcdserver/api/snap`).
//!
//! ```text
//!   member/snap/TERM-INDEX.snap   snappb.Snapshot { crc: CRC-32C of data, data: raftpb.Snapshot }
//!   raftpb.Snapshot               { data: the membership as a v2 store in JSON, metadata }
//! ```
//!
//! They hold no keys. Since etcd 3.7 nothing reads them: a member recovers from the newest snapshot record of its WAL.

use crate::membership::MemberInfo;
use collect::CollectTree;
use prost::Message;
use serde_json::{Map, Value, json};
use sim::Disk;
use wire::raftpb::{Snapshot, SnapshotMetadata};

const DIR: &str = "member/snap/";

/// `snappb.Snapshot`
#[derive(Message)]
struct Checksummed {
    #[prost(uint32, required, tag = "1")]
    crc: u32,
    #[prost(bytes = "vec", required, tag = "2")]
    data: Vec<u8>,
}

/// Returns the names and indexes of the files, oldest first.
fn files(disk: &Disk) -> Vec<(String, u64)> {
    let index = |file: &str| {
        let (_, index) = file.strip_prefix(DIR)?.strip_suffix(".snap")?.split_once('-')?;
        u64::from_str_radix(index, 16).ok()
    };
    disk.list().into_iter().filter_map(|file| index(&file).map(|index| (file, index))).collect()
}

/// Returns the index of the newest file, or 0.
pub(crate) fn last_index(disk: &Disk) -> u64 {
    files(disk).last().map_or(0, |(_, index)| *index)
}

/// Removes all but the newest `keep` files. 0 keeps all.
pub(crate) fn purge(disk: &Disk, keep: u64) {
    let old = files(disk).into_iter().rev().zip(1..).filter(|(_, age)| keep > 0 && *age > keep);
    old.for_each(|((file, _), _)| disk.remove(&file));
}

/// Durably writes the file of a snapshot.
pub(crate) fn save<'a>(
    disk: &Disk,
    metadata: &SnapshotMetadata,
    members: impl Iterator<Item = &'a MemberInfo>,
) {
    let snapshot = Snapshot { data: Some(v2_store(members).to_string().into()), metadata: metadata.clone() };
    let data = snapshot.encode_to_vec();
    let file = Checksummed { crc: crc32c::crc32c(&data), data }.encode_to_vec();
    disk.replace(&format!("{DIR}{:016x}-{:016x}.snap", metadata.term, metadata.index), file.into());
}

/// Returns a v2 store that has a key `/0/members/ID/raftAttributes` for each member.
fn v2_store<'a>(members: impl Iterator<Item = &'a MemberInfo>) -> Value {
    let member = |info: &MemberInfo| {
        let (id, path) = (format!("{:x}", info.id), format!("/0/members/{:x}", info.id));
        let attributes = json!({"peerURLs": info.peer_urls, "isLearner": info.is_learner}).to_string();
        let key = json!({"Path": format!("{path}/raftAttributes"), "Value": attributes});
        (id, json!({"Path": path, "Children": {"raftAttributes": key}}))
    };
    let members = json!({"Path": "/0/members", "Children": members.map(member).collect_tree::<Map<_, _>>()});
    let children =
        json!({"0": {"Path": "/0", "Children": {"members": members}}, "1": {"Path": "/1", "Children": {}}});
    json!({"Root": {"Path": "/", "Children": children}, "CurrentVersion": 2})
}
