//! The world: composes the machine, etcd, the API server, controllers and terminals; saves it; answers the page.
//!
//! ```text
//!   Config ─▶ World { Sim, Cluster, files, terminals } ─▶ script (command line) or Playground (page)
//! ```

#![warn(missing_docs)]

mod otlp;
mod pki;
pub mod plane;
mod play;
mod save;
mod world;

pub use otlp::traces_data;
pub use play::{Asked, Fact, Playground, Role, Stored, Typed, stage_names};
pub use save::{Saved, SavedError};
pub use world::{Ended, World, run_script};

#[cfg(test)]
mod tests;
