//! Runs Kubernetes clients and a list of faults against several API servers and etcd, and checks their guarantees.
//!
//! ```text
//!   clients and watchers ──HTTP──▶ API servers ──gRPC──▶ etcd ──▶ Monitor: the committed log
//!            │                       ▲      ▲              ▲                   │ decrypt, decode
//!            │            key rotation      faults      Injector               ▼
//!            └──▶ history, watch events ──────────────▶ checks ◀── every version of every Secret
//! ```
//!
//! The clients work on a few Secrets, which are encrypted at rest. There are no controllers. etcd's faults and
//! checks are those of [`etcd_soak`]. A run is a function of its [`Plan`].

#![warn(missing_docs)]

mod coverage;
mod faults;
mod findings;
mod generate;
mod history;
mod keys;
mod model;
mod patience;
mod plan;
mod report;
mod rotation;
mod run;
mod secret;
mod servers;
mod stored;
mod verify;
mod watchers;
mod workload;

pub use coverage::Reached;
pub use plan::{Fault, FaultKind, Plan, Provider};
pub use report::{Guarantee, Operation, Outcome, Report, Request, Verdict, Violation};
pub use run::{run, run_observed};
pub use secret::{Data, Secret};
