//! A simulated kube-apiserver, laid out like `k8s.io/apiserver`. The `storage` crate is the layer below it.
//!
//! ```text
//! server      HTTP ─ authentication ─ authorization
//! endpoints       ─ decode ─ default ─ mutating admission
//! registry        ─ strategy ─ validation ─ validating admission ─ key
//! storage         ─ convert ─ encode ─ encrypt ─ etcd transaction
//! ```
//!
//! Each stage is a span of the request's trace. For updates and patches, the stages from mutating to
//! validating admission run inside `guaranteed_update`, once per attempt.
//!
//! [`ApiServer::start`] connects the components, and dependencies point one way: authentication,
//! authorization and admission see other objects only through the `Lister` trait, which the registries
//! implement. `controlplane` holds the server's background tasks, and `apiextensions` the schemas of custom
//! resources.
//!
//! Not modelled here: TLS, webhook responses, priority and fairness queues, aggregated API servers, attach,
//! port forwarding and proxy.

#![warn(missing_docs)]

mod admission;
mod apiextensions;
mod authentication;
mod authorization;
mod controlplane;
mod encryption_config;
mod endpoints;
mod healthz;
mod lister;
mod options;
pub mod registry;
mod request;
mod server;

pub use endpoints::decode_typed;
pub use options::{FeatureGates, Files, Flags, NoFiles, StartError, UnmodelledSetting, successor};
pub use request::Query;
pub use server::ApiServer;
