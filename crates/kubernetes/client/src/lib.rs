//! What every component here is built of: an API client, informers, a work queue, an event recorder.

mod discovery;
mod events;
mod informer;
pub mod keyutil;
mod resource;
mod rest;
mod signal;
pub mod transport;
pub mod url;
mod workqueue;

pub use discovery::Discovered;
pub use events::reference;
pub use events::{CoreRecorder, SeriesRecorder};
pub use informer::{Change, Informer};
pub use resource::{Resource, key_of, owner_reference, resources, split_key};
pub use rest::{Api, Fault, Identity};
pub use signal::Signal;
pub use workqueue::Queue;

use apimachinery::json::Json;
use apimachinery::time::Time;
use sim::Sim;

/// Now, as Kubernetes writes times: whole seconds.
pub fn now_text(sim: &Sim) -> String {
    Time::from_unix_nanos(sim.unix_nanos()).to_rfc3339()
}

/// Now with microseconds, as leases and events write it.
pub fn now_micro(sim: &Sim) -> String {
    Time::from_unix_nanos(sim.unix_nanos()).to_rfc3339_micro()
}

/// An object of the given members; members that are null are left out.
pub fn object<const N: usize>(members: [(&str, Json); N]) -> Json {
    members.into_iter().filter(|(_, v)| !v.is_null()).map(|(k, v)| (k.to_owned(), v)).collect()
}
