//! Collects what the rows of all buckets say, so that their values need not be kept.

use super::index::{Index, IndexBuilder};
use super::resource::REGISTRY;
use crate::{CBOR_PREFIX, ENCRYPTED_PREFIX, PROTOBUF_PREFIX};
use apimachinery::codec;
use apimachinery::json::Json;
use bytes::Bytes;
use mvcc::backend::meta;
use mvcc::{Bucket, BucketKey};
use protocol::query::storage::{Alarm, AlarmKind, MAX_LISTED};
use serde::de::IgnoredAny;
use std::collections::BTreeMap;
use wire::Message;
use wire::etcdserverpb::{AlarmMember, AlarmType};
use wire::leasepb::Lease;
use wire::mvccpb::KeyValue;

/// Returns why a value is not a Kubernetes object, if it should be one. Ciphertext and removed kinds are not examined.
fn check_value(kv: &KeyValue) -> Result<(), String> {
    crate::later::require_uncompressed(&kv.value)?;
    crate::object::require_bounded(&kv.value)?;
    let value = &kv.value[..];
    if value.starts_with(PROTOBUF_PREFIX) {
        match codec::proto::check(value) {
            Err(error) if crate::object::removed_protobuf(value).is_none() => Err(error.to_string()),
            _ => Ok(()),
        }
    } else if value.starts_with(ENCRYPTED_PREFIX) || !kv.key.starts_with(REGISTRY.as_bytes()) {
        Ok(())
    } else if value.starts_with(CBOR_PREFIX) {
        codec::cbor::decode(value).map(drop).map_err(|e| e.to_string())
    } else if serde_json::from_slice::<IgnoredAny>(value).is_ok() {
        Ok(())
    } else {
        // This parser is slower, but has Go's messages.
        Json::parse(value).map(drop).map_err(|e| e.to_string())
    }
}

/// The rows that cannot be decoded.
#[derive(Default)]
pub(super) struct Undecodable {
    pub count: u64,
    /// The etcd key and the error of the newest ones, by their key in the `key` bucket.
    pub newest: BTreeMap<Vec<u8>, (Vec<u8>, String)>,
}

impl Undecodable {
    fn add(&mut self, row_key: &[u8], key: &[u8], error: String) {
        self.count += 1;
        self.newest.insert(row_key.to_vec(), (key.to_vec(), error));
        if self.newest.len() > MAX_LISTED {
            self.newest.pop_first();
        }
    }

    /// Records the row if its value is malformed.
    pub(super) fn check(&mut self, at: BucketKey, kv: &KeyValue) {
        if let Some(error) = (!at.tombstone).then(|| check_value(kv).err()).flatten() {
            self.add(&at.to_bytes(), &kv.key, error);
        }
    }
}

/// What a database holds, apart from its pages.
pub(crate) struct Contents {
    pub(super) index: Index,
    pub(super) undecodable: Undecodable,
    pub(super) alarms: Vec<Alarm>,
    pub(super) leases: Vec<Lease>,
    /// The revision of the last compaction that was started, or 0.
    pub(super) compacted: i64,
    pub(super) cluster_version: String,
}

/// Collects rows in any order.
#[derive(Default)]
pub(crate) struct ContentsBuilder {
    index: IndexBuilder,
    undecodable: Undecodable,
    alarms: Vec<Alarm>,
    leases: Vec<Lease>,
    compacted: i64,
    cluster_version: String,
}

impl ContentsBuilder {
    /// Adds a row of the `key` bucket without examining its value.
    pub(super) fn add_decoded(&mut self, at: BucketKey, kv: &KeyValue) {
        self.index.add(at, kv, kv.encoded_len());
    }

    /// Adds a row of any bucket, as it is stored.
    pub(crate) fn add(&mut self, bucket: &[u8], key: &[u8], value: &Bytes) {
        match (Bucket::ALL.into_iter().find(|known| known.name().as_bytes() == bucket), key) {
            (Some(Bucket::Key), _) => self.add_revision(key, value),
            (Some(Bucket::Alarm), _) => self.alarms.extend(alarm(key)),
            (Some(Bucket::Lease), _) => self.leases.extend(Lease::decode(&value[..])),
            (Some(Bucket::Meta), meta::SCHEDULED_COMPACT | meta::FINISHED_COMPACT) => {
                self.compacted = self.compacted.max(BucketKey::from_bytes(value).map_or(0, |at| at.rev.main));
            }
            (Some(Bucket::Cluster), b"clusterVersion") => {
                self.cluster_version = String::from_utf8_lossy(value).chars().take(32).collect();
            }
            _ => {}
        }
    }

    fn add_revision(&mut self, key: &[u8], value: &Bytes) {
        let Some(at) = BucketKey::from_bytes(key) else {
            self.index.unplaced += 1;
            return self.undecodable.add(key, b"", "the row's key is not a revision".to_owned());
        };
        let kv = KeyValue::decode(value.clone());
        match &kv {
            Ok(kv) => self.undecodable.check(at, kv),
            Err(error) => self.undecodable.add(key, b"", error.to_string()),
        }
        self.index.add(at, &kv.unwrap_or_default(), value.len());
    }

    pub(crate) fn finish(self) -> Contents {
        let ContentsBuilder { index, undecodable, alarms, leases, compacted, cluster_version } = self;
        Contents { index: index.finish(), undecodable, alarms, leases, compacted, cluster_version }
    }
}

/// Decodes a key of the `alarm` bucket.
fn alarm(key: &[u8]) -> Option<Alarm> {
    let stored = AlarmMember::decode(key).ok()?;
    let kind = match AlarmType::try_from(stored.alarm).ok()? {
        AlarmType::NoSpace => AlarmKind::NoSpace,
        AlarmType::Corrupt => AlarmKind::Corrupt,
        AlarmType::None => return None,
    };
    Some(Alarm { member: stored.member_id, kind })
}
