//! Attribute values of the read pipeline.

use serde::{Deserialize, Serialize};

/// The component that served a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReadSource {
    /// The API server's watch cache.
    WatchCache,
    /// etcd.
    Etcd,
}

/// Why a read goes to the watch cache or to etcd (`storage/cacher/delegator.go`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RouteReason {
    /// Cache: `resourceVersion=0` accepts any cached state.
    AnyVersion,
    /// Cache, once it has reached this resourceVersion.
    NotOlderThan(u64),
    /// Cache, once it has reached etcd's current revision: a list without a resourceVersion.
    ConsistentList,
    /// Cache: it still has the state at this revision, for an exact list or a continue token.
    Snapshot(u64),
    /// Cache: it serves all watches of its resource.
    Watch,
    /// Cache: a write starts from the cached object, because its transaction detects an outdated one.
    CachedObject,
    /// etcd: a get without a resourceVersion must return the latest state.
    ConsistentGet,
    /// etcd: the resource has no watch cache.
    NoCache,
    /// etcd: the cache is initializing.
    CacheNotReady,
    /// etcd: the cache did not reach etcd's revision in time.
    CacheTimeout,
    /// etcd: the cache cannot provide the state at this revision.
    NoSnapshot(u64),
    /// etcd: the server needs the key's current value to handle a write.
    CurrentObject,
    /// etcd: a write was rejected or changed nothing, but it started from a cached object that may be outdated.
    ConfirmCached,
    /// etcd: an unsafe deletion checks that the stored value is unreadable. The cache may have an older, readable one.
    UnsafeDeletion,
}

impl RouteReason {
    /// Returns where the read goes.
    pub fn source(self) -> ReadSource {
        use RouteReason::*;
        match self {
            AnyVersion | NotOlderThan(_) | ConsistentList | Snapshot(_) | Watch | CachedObject => {
                ReadSource::WatchCache
            }
            ConsistentGet | NoCache | CacheNotReady | CacheTimeout | NoSnapshot(_) | CurrentObject
            | ConfirmCached | UnsafeDeletion => ReadSource::Etcd,
        }
    }
}

/// The part of the watch cache that a read used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CachePart {
    /// The current objects.
    Store,
    /// The objects at an earlier revision.
    Snapshot,
    /// The recent events, replayed to a new watcher.
    RingBuffer,
}

/// A range request and its result.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RangeRead {
    /// The key, or the start of the range.
    pub key: String,
    /// The exclusive end of the range; empty for a single key.
    pub range_end: String,
    /// Whether the member read its local state without ReadIndex.
    pub serializable: bool,
    /// Whether the response leaves out the values.
    pub keys_only: bool,
    /// Whether it was served from the index alone, without reading a row.
    pub only_index: bool,
    /// The revision that was read: the requested one, or else the store's.
    pub read_revision: i64,
    /// The store's current revision.
    pub store_revision: i64,
    /// The number of keys in the range at `read_revision`.
    pub count: i64,
    /// The number of keys returned, which a limit can make less than `count`.
    pub returned: usize,
    /// The number of messages in which RangeStream returned them; 0 for Range.
    pub chunks: usize,
    /// The index entry of the first key returned or, if there is none, of the requested key.
    pub index: Option<KeyHistory>,
}

/// A key's entry in etcd's key index, limited to the revisions around the one that was read.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyHistory {
    /// The key.
    pub key: String,
    /// Uncompacted revisions in ascending order.
    pub revisions: Vec<KeyRevision>,
    /// The number of uncompacted revisions omitted before and after `revisions`.
    pub omitted: (usize, usize),
    /// The main revision of the put that is visible at the revision read; `None` if the key did not exist then.
    pub chosen: Option<i64>,
}

/// A change to a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyRevision {
    /// The uncompacted generation, from 1. A generation lasts from a creation to the next deletion.
    pub generation: usize,
    /// The main revision.
    pub revision: i64,
    /// Whether the change deleted the key.
    pub tombstone: bool,
}

/// One configured provider and key, and what it did with a stored value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProviderAttempt {
    /// The prefix that it reads, such as `k8s:enc:aescbc:v1:key1:`; empty for `identity`.
    pub prefix: String,
    /// The result.
    pub result: ProviderResult,
}

/// The result of offering a stored value to a provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ProviderResult {
    /// The value has another prefix.
    NoMatch,
    /// The prefix matched, but decryption failed.
    Failed,
    /// The provider read the value.
    Succeeded,
    /// An earlier provider read the value.
    NotTried,
}

/// Splits a prefix such as `k8s:enc:aescbc:v1:key1:` into the provider and the key's name, which can contain colons.
/// Returns `None` for anything else than the prefix of an encrypted value.
///
/// `encryption::Prefix` finds where the prefix of a stored value ends.
pub fn provider_and_key(prefix: &str) -> Option<(&str, &str)> {
    let mut parts = prefix.strip_prefix("k8s:enc:")?.splitn(3, ':');
    let (provider, name) = (parts.next()?, parts.nth(1).unwrap_or_default());
    Some((provider, name.strip_suffix(':').unwrap_or(name)))
}
