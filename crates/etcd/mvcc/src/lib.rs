//! etcd's multi-version concurrency control (MVCC) key-value store, with transactions, watches and leases.
//!
//! The store never overwrites a value. Each write transaction increments a store-wide *revision* and adds
//! rows keyed by that revision; a delete adds a *tombstone*. An in-memory index maps each key to its
//! revisions.
//!
//! ```text
//! request       key index of "foo"        backend, bucket "key"
//!
//! put foo v1    generation 1 ┬ 2 ───────▶ 2_0   foo=v1  create=2 mod=2 version=1
//! put foo v2                 ├ 3 ───────▶ 3_0   foo=v2  create=2 mod=3 version=2
//! del foo                    └ 4 ───────▶ 4_0t  foo     (tombstone)
//! put foo v3    generation 2 ─ 5 ───────▶ 5_0   foo=v3  create=5 mod=5 version=1
//! ```
//!
//! A read at revision R finds the key's latest revision at or below R in the index, then fetches that row. A
//! watch replays rows in revision order. Compacting at R deletes the rows that only reads below R could
//! return. Kubernetes exposes a key's mod revision as the object's `resourceVersion`.
//!
//! # Example
//!
//! ```
//! use mvcc::{Backend, CompactionStep, Config, Store};
//! use wire::etcdserverpb::{CompactionRequest, DeleteRangeRequest, PutRequest, RangeRequest};
//! use wire::rpc::errors;
//!
//! let put = |v: &'static str| PutRequest { key: "foo".into(), value: v.into(), ..Default::default() };
//! let get = |revision| RangeRequest { key: "foo".into(), revision, ..Default::default() };
//!
//! // An empty store is at revision 1, so these writes are revisions 2 to 5.
//! let mut store = Store::new(Config::default());
//! store.put(&put("v1"))?;
//! store.put(&put("v2"))?;
//! store.delete_range(&DeleteRangeRequest { key: "foo".into(), ..Default::default() })?;
//! store.put(&put("v3"))?;
//!
//! // Past revisions remain readable. Revision 0 means the latest.
//! assert_eq!(store.range(&get(3))?.kvs[0].value, "v2");
//! assert!(store.range(&get(4))?.kvs.is_empty());
//! let latest = store.range(&get(0))?.kvs.remove(0);
//! assert_eq!((latest.create_revision, latest.version), (5, 1));
//!
//! // Compaction rejects older reads immediately and deletes their rows in batches.
//! store.compact(&CompactionRequest { revision: 5, physical: false })?;
//! assert!(store.range(&get(3)).unwrap_err().is(errors::COMPACTED));
//! assert_eq!(store.compaction_step(1000), CompactionStep::Finished(5));
//!
//! // After a restart, the index is rebuilt from the committed rows.
//! let mut backend = Backend::new();
//! backend.commit(store.take_writes());
//! assert_eq!(backend.rows().count(), 1);
//! assert_eq!(Store::restore(Config::default(), &backend).range(&get(0))?.kvs, [latest]);
//! # Ok::<(), wire::rpc::Status>(())
//! ```
//!
//! # Design
//!
//! [`Store`] is synchronous and does no I/O. It takes etcd's protobuf messages, receives the time as an
//! argument, and buffers [`Write`]s that the server commits to a [`Backend`]. Values are not copied: each is
//! a slice of the Raft entry that wrote it.
//!
//! Upstream (etcd): `server/storage/mvcc`, `server/etcdserver/txn` and `server/lease`.

#![warn(missing_docs)]

pub mod backend;
mod compaction;
mod hash;
mod index;
mod key_index;
pub mod lease;
mod lease_requests;
mod range;
mod range_stream;
mod revision;
mod row;
mod store;
pub mod txn;
pub mod validate;
mod watch;
mod watchers;
mod write_txn;

pub use backend::{Backend, Bucket, COMPACTION_BATCH, Write};
pub use bolt;
pub use compaction::CompactionStep;
pub use hash::KeyValueHash;
pub use key_index::{Generation, KeyIndex};
pub use lease::{Lessor, Renewal};
pub use range::{KeyRange, prefix_end};
pub use revision::{BucketKey, Revision};
pub use row::Row;
pub use store::{Config, Counters, Store};
pub use watch::{INVALID_WATCH_ID, MAX_WATCHERS_PER_SYNC, WATCH_BATCH_MAX_REVS};
pub use watchers::StreamId;
