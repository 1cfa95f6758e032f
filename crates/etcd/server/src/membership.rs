//! Cluster membership, as replicated through Raft (etcd `server/etcdserver/api/membership`).
//!
//! Members are added by configuration changes whose context is a JSON [`MemberInfo`]. Each member publishes
//! its name and client URLs once it starts. The state is persisted in the `members` and `cluster` buckets.

use bytes::Bytes;
use collect::CollectTree;
use mvcc::{Backend, Bucket};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use wire::etcdserverpb::Member;

/// A member as JSON, with etcd's field names and order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemberInfo {
    /// Decimal in JSON, though logs print it in hexadecimal.
    pub id: u64,
    /// Where the other members reach it.
    #[serde(rename = "peerURLs", deserialize_with = "nullable")]
    pub peer_urls: Vec<String>,
    /// Receives the log, does not vote.
    #[serde(rename = "isLearner", default, skip_serializing_if = "core::ops::Not::not")]
    pub is_learner: bool,
    /// Empty until the member has started.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub name: String,
    /// Empty until the member has published them.
    #[serde(rename = "clientURLs", default, skip_serializing_if = "Vec::is_empty")]
    pub client_urls: Vec<String>,
    /// Marks a configuration change that promotes a learner.
    #[serde(rename = "isPromote", default, skip_serializing_if = "core::ops::Not::not")]
    pub is_promote: bool,
}

/// Accepts `null`, which is how Go encodes a nil slice.
fn nullable<'de, D: serde::Deserializer<'de>>(d: D) -> Result<Vec<String>, D::Error> {
    Ok(Option::deserialize(d)?.unwrap_or_default())
}

impl MemberInfo {
    /// Encodes the member for `/members`, configuration changes and the backend.
    pub fn to_json(&self) -> Bytes {
        serde_json::to_vec(self).unwrap_or_default().into()
    }

    /// Decodes a row of the `members` bucket. Returns `None` if it is malformed.
    pub fn from_json(json: &[u8]) -> Option<MemberInfo> {
        serde_json::from_slice(json).ok()
    }

    /// Returns the key in the `members` bucket: the ID in unpadded hexadecimal.
    pub fn row_key(&self) -> Bytes {
        format!("{:x}", self.id).into()
    }

    /// Converts it to the message of the Cluster service.
    pub fn to_member(&self) -> Member {
        Member {
            id: self.id,
            name: self.name.clone(),
            peer_urls: self.peer_urls.clone(),
            client_urls: self.client_urls.clone(),
            is_learner: self.is_learner,
        }
    }
}

/// The members and the version they agreed on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Membership {
    /// The voters and the learners, by ID.
    pub members: BTreeMap<u64, MemberInfo>,
    /// IDs of removed members, which cannot be reused.
    pub removed: BTreeSet<u64>,
    /// Set by the first leader.
    pub cluster_version: Option<String>,
}

impl Membership {
    /// Loads the membership from a backend.
    pub fn restore(backend: &Backend) -> Membership {
        let members = backend
            .bucket(Bucket::Members)
            .filter_map(|(_, json)| MemberInfo::from_json(json))
            .map(|m| (m.id, m))
            .collect_tree();
        let id = |k: &[u8]| u64::from_str_radix(core::str::from_utf8(k).ok()?, 16).ok();
        let removed = backend.bucket(Bucket::MembersRemoved).filter_map(|(k, _)| id(k)).collect_tree();
        let cluster_version =
            backend.get(Bucket::Cluster, b"clusterVersion").map(|v| String::from_utf8_lossy(v).into_owned());
        Membership { members, removed, cluster_version }
    }

    /// Returns the members that are not learners.
    pub fn voters(&self) -> impl Iterator<Item = &MemberInfo> {
        self.members.values().filter(|m| !m.is_learner)
    }

    /// Counts the voters that have published their name.
    pub fn started(&self) -> usize {
        self.voters().filter(|m| !m.name.is_empty()).count()
    }

    /// Returns the members ordered by ID, as in `MemberList`.
    pub fn list(&self) -> Vec<Member> {
        self.members.values().map(MemberInfo::to_member).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_as_etcd_stores_it() {
        let m = MemberInfo {
            id: 7,
            peer_urls: vec!["http://127.0.0.1:2380".into()],
            name: "m1".into(),
            client_urls: vec!["http://127.0.0.1:2379".into()],
            ..MemberInfo::default()
        };
        let json = r#"{"id":7,"peerURLs":["http://127.0.0.1:2380"],"name":"m1","clientURLs":["http://127.0.0.1:2379"]}"#;
        assert_eq!(m.to_json(), json);
        assert_eq!(MemberInfo::from_json(json.as_bytes()), Some(m));
        assert_eq!(MemberInfo::from_json(b"{"), None);
    }
}
