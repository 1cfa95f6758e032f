//! Generates member, cluster, request and lease IDs (etcd `server/etcdserver/api/membership`, `pkg/idutil`).

use crate::membership::MemberInfo;
use core::cell::Cell;
use sha1::{Digest, Sha1};
use wire::etcdserverpb::Metadata;

/// Returns the first eight bytes of the SHA-1 of `data`, big-endian.
fn first8(data: &[u8]) -> u64 {
    let sum = Sha1::digest(data);
    let mut b = [0; 8];
    b.copy_from_slice(&sum[..8]);
    u64::from_be_bytes(b)
}

/// Derives the ID of an initial member from its peer URLs and the cluster token.
pub fn member_id(peer_urls: &[String], token: &str) -> u64 {
    let mut urls = peer_urls.to_vec();
    urls.sort();
    first8(format!("{}{token}", urls.concat()).as_bytes())
}

/// Derives the ID of an added member from its peer URLs and the current time.
pub fn joining_id(peer_urls: &[String], unix_seconds: i64) -> u64 {
    member_id(peer_urls, &unix_seconds.to_string())
}

/// Derives the cluster ID from the IDs of the initial members.
pub fn cluster_id(members: &[u64]) -> u64 {
    let mut ids = members.to_vec();
    ids.sort_unstable();
    first8(&ids.iter().flat_map(|id| id.to_be_bytes()).collect::<Vec<u8>>())
}

/// Returns the IDs of the member called `name` in a new cluster of `members`.
pub(crate) fn of_new_cluster(members: &[MemberInfo], name: &str) -> Metadata {
    let ids: Vec<u64> = members.iter().map(|member| member.id).collect();
    let node_id = members.iter().find(|member| member.name == name).map_or(0, |member| member.id);
    Metadata { node_id, cluster_id: cluster_id(&ids) }
}

/// Generates cluster-unique IDs: the low 16 bits of the member ID, 40 bits of the start time in milliseconds,
/// and an 8-bit counter that overflows into the time.
pub struct IdGenerator {
    prefix: u64,
    suffix: Cell<u64>,
}

impl IdGenerator {
    /// Creates the generator of a member that started at `unix_millis`.
    pub fn new(member: u64, unix_millis: u64) -> IdGenerator {
        IdGenerator {
            prefix: (member & 0xffff) << 48,
            suffix: Cell::new((unix_millis & ((1 << 40) - 1)) << 8),
        }
    }

    /// Returns a new ID.
    pub fn next_id(&self) -> u64 {
        self.suffix.set(self.suffix.get() + 1);
        self.prefix | (self.suffix.get() & ((1 << 48) - 1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_match_etcd() {
        let id = member_id(&["http://127.0.0.1:43201".into()], "etcd-cluster");
        assert_eq!(format!("{id:x}"), "63fcec5daa28374c");
        assert_eq!(format!("{:x}", cluster_id(&[id])), "b1f8506b9d4f3ebc");
    }

    #[test]
    fn request_ids() {
        let g = IdGenerator::new(0x12_3456, 0x0100_0000_0000_0005);
        assert_eq!(g.next_id(), 0x3456_0000_0000_0501);
        assert_eq!(g.next_id(), 0x3456_0000_0000_0502);
    }
}
