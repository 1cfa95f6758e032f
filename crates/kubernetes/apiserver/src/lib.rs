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

mod admission;
mod apiextensions;
mod authentication;
mod authorization;
mod controlplane;
mod endpoints;
mod healthz;
mod lister;
mod options;
pub mod registry;
mod request;
mod server;

pub use endpoints::decode_typed;
pub use options::{Files, Flags, NoFiles, StartError};
pub use server::ApiServer;
