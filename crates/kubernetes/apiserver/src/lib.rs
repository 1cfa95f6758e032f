//! The storage half of a kube-apiserver: REST over HTTP on the simulated network, a storage on etcd, a watch cache.
//!
//! ```text
//!   HTTP ─ authn ─ authz ─ decode ─ default ─ mutate ─ strategy ─ validate ─ admit
//!       ─ storage ─ convert ─ codec ─ transformer ─ client txn ─▶ etcd
//!   etcd watch ─ reflector ─ watch cache ─ client watcher ─▶ HTTP
//! ```
//!
//! Each stage is a span of the request's trace with what came in, what went out and what was decided. For updates and
//! patches the stages from *mutate* to *admit* run inside GuaranteedUpdate, once per attempt.
//!
//! Not modelled here, each by name where it is met: TLS, answers of admission webhooks, the queues of priority and fairness,
//! aggregated API servers, exec, logs, proxy.

#![warn(missing_docs)]

pub mod admission;
pub mod authn;
pub mod authz;
mod bootstrap;
pub mod cacher;
mod controlplane;
pub mod convert;
pub mod crd;
mod crdcontroller;
pub mod env;
mod escalation;
pub mod files;
pub mod flags;
mod flowcontrol;
mod formats;
pub mod handlers;
pub mod metrics;
pub mod negotiate;
pub mod object;
pub mod registry;
pub mod request;
mod rules;
mod schema;
pub mod selector;
mod selfobjects;
pub mod server;
pub mod storage;

pub use files::{Files, NoFiles};
pub use flags::{Flags, Refusal};
pub use server::{ApiServer, ApiServerHandle};
