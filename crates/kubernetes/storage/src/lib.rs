//! The storage layer of kube-apiserver: upstream's `storage.Interface` (`k8s.io/apiserver/pkg/storage`).
//!
//! This crate decides which bytes are stored in etcd for an object, and what a get, list or watch returns.
//! Each resource has one instance of each part:
//!
//! - [`etcd3::Store`] reads and writes etcd. A write is a transaction on one key that compares the key's
//!   `mod_revision`, so concurrent writers need no locks: the loser retries.
//! - [`cacher::Cacher`], the watch cache, follows one etcd watch and keeps all objects and the recent events
//!   in memory. It is optional.
//! - [`CacheDelegator`] routes each read to the cache or to etcd, by the `resourceVersion` requested.
//!
//! ```text
//!  create, guaranteed_update, delete                    get, list, watch
//!         │                                                    │
//!         │                                ┌──────────── CacheDelegator
//!         ▼                                ▼                   ▼
//!  ┌─────────────── etcd3::Store ────────────────┐     ┌─ cacher::Cacher ──────┐
//!  │ convert to the       set resourceVersion    │────▶│ objects by key        │
//!  │ storage version             ▲               │     │ ring buffer of events │
//!  │      ▼                      │               │     │ client watchers       │
//!  │    encode         decode, default, convert  │     └───────────────────────┘
//!  │      ▼                      ▲               │
//!  │   encrypt                decrypt            │
//!  └──────┬──────────────────────▲───────────────┘
//!     Txn └───────▶ etcd ────────┘ Range, Watch
//! ```
//!
//! An object's `resourceVersion` is never stored: it is the `mod_revision` of its key. Callers pass keys
//! without the path prefix (`/configmaps/default/color`); the API server builds them in `registry/key.rs`.
//!
//! # Example
//!
//! An update that starts from an outdated object fails its transaction and is retried on the current one.
//!
//! ```
//! use apimachinery::{catalog::Gvk, object::Struct};
//! use etcd_server::{Cluster, ClusterConfig};
//! use std::{cell::RefCell, rc::Rc};
//! use storage::etcd3::{LeaseManager, Store};
//! use storage::{Codec, Env, MediaType, Object, StorageError, UpdateOptions, UpdatedObject};
//!
//! let sim = sim::Sim::new(1);
//! let etcd = Cluster::start(&sim, ClusterConfig { members: 1, ..Default::default() });
//! sim.run_until_time(sim.now() + std::time::Duration::from_secs(5)); // Elect a leader.
//! let process = sim.process("kube-apiserver");
//! let gvk = Gvk::new("", "v1", "ConfigMap");
//! let store = Store {
//!     client: etcd.client(&process),
//!     env: Env { sim: sim.clone(), process, metrics: metrics::Registry::new(&[]), log: Rc::new(|_| ()) },
//!     group: "".into(),
//!     resource: "configmaps".into(),
//!     metric_labels: vec![("group", "".into()), ("resource", "configmaps".into())],
//!     path_prefix: "/registry".into(),
//!     resource_prefix: "/configmaps".into(),
//!     codec: Codec::Typed { hub: gvk.clone(), stored: gvk.clone(), media: MediaType::Protobuf },
//!     transformers: Rc::new(RefCell::new(encryption::TransformerMap::none())),
//!     leases: LeaseManager::new(60),
//!     report_corrupt_objects: true,
//!     range_stream: true,
//!     recent: Default::default(),
//! };
//!
//! sim.block_on(async move {
//!     let key = "/configmaps/default/color";
//!     assert_eq!(store.etcd_key(key), "/registry/configmaps/default/color");
//!     let empty = Object::Typed(Struct::of_kind(&gvk).unwrap());
//!     let created = Rc::new(store.create(None, key, &empty, 0).await?);
//!
//!     // Both updates start from `created`, as they would with a lagging watch cache.
//!     let mut attempts = Vec::new();
//!     for _ in 0..2 {
//!         let options = UpdateOptions { cached: Some(created.clone()), ..Default::default() };
//!         let increment = async |current: Option<Rc<Object>>, attempt: u32| {
//!             attempts.push(attempt);
//!             let mut object = Object::clone(&current.unwrap());
//!             object.set_generation(object.generation() + 1);
//!             Ok(UpdatedObject { object, ttl: 0 })
//!         };
//!         store.guaranteed_update(None, key, options, increment).await?;
//!     }
//!     assert_eq!(attempts, [1, 1, 2]);
//!
//!     // Neither update was lost, and the failed transaction used no revision.
//!     let stored = store.get(None, key).await?.unwrap();
//!     assert_eq!(stored.generation(), 2);
//!     assert_eq!(stored.resource_version(), created.resource_version() + 2);
//!     Ok::<(), StorageError>(())
//! })
//! .unwrap()?;
//! # Ok::<(), StorageError>(())
//! ```

#![warn(missing_docs)]

pub mod cacher;
mod codec;
mod continue_token;
pub mod conversion;
mod delegator;
mod env;
mod error;
pub mod etcd3;
mod interface;
mod object;
mod selection_predicate;

pub use codec::{Codec, CustomDefinition, CustomFormat, MediaType};
pub use delegator::{CacheDelegator, Watch};
pub use env::{Env, OptionalSpan};
pub use error::{Operation, StorageError, etcd_error_message, is_too_large};
pub use interface::{
    EventType, ListOptions, ListResult, Preconditions, ResourceVersionMatch, Stats, UpdateOptions,
    UpdatedObject, WatchEvent, WatchOptions, parse_resource_version,
};
pub use object::Object;
pub use selection_predicate::SelectionPredicate;
