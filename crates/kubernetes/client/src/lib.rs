//! A Kubernetes API client, after `k8s.io/client-go`.
//!
//! ```text
//! transport::HttpClient ─▶ Client ─▶ Informer ─▶ WorkQueue ─▶ a controller's sync function
//! ```
//!
//! kubectl and curl use only the [`transport`]. The controllers, scheduler and kubelets use every layer.

mod correlator;
mod discovery;
mod events;
mod informer;
pub mod jwt;
pub mod leader_election;
mod rate_limit;
mod reflector;
pub mod remotecommand;
mod resource;
mod rest;
mod signal;
mod store;
pub mod transport;
mod typed;
pub mod url;
mod watch;
mod workqueue;

pub use discovery::ApiResource;
pub use events::reference;
pub use events::{CoreRecorder, SeriesRecorder};
pub use informer::Informer;
pub use rate_limit::RateLimit;
pub use resource::{Resource, key_of, owner_reference, split_key};
pub use rest::{Body, Client, Identity, Pending, RequestError};
pub use signal::Signal;
pub use store::{Change, Index};
pub use typed::MetadataClient;
pub use workqueue::WorkQueue;

use apimachinery::json::Json;
use apimachinery::time::Time;
use sim::Sim;

/// Returns the current time.
pub fn now(sim: &Sim) -> Time {
    Time::from_unix_nanos(sim.unix_nanos())
}

/// Attributes the task's next writes to a timer that followed this version of an object.
pub fn set_timer_cause(sim: &Sim, object: &apimachinery::object::Struct) {
    sim.set_cause(sim.caused_by(object.resource_version().parse().unwrap_or(0), sim::Origin::Timer));
}

/// Builds a JSON object, omitting null members.
pub fn object<const N: usize>(members: [(&str, Json); N]) -> Json {
    members.into_iter().filter(|(_, v)| !v.is_null()).map(|(k, v)| (k.to_owned(), v)).collect()
}

pub use tls::keyutil;
