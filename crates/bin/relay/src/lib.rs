//! Real loopback ports that lead to a simulated cluster. This crate is native only, and knows nothing of the engine.
//!
//! ```text
//!   kubectl, Helm ── HTTPS ─┐                        ┌── Message ─▶
//!                           ├─ listener ─ service ─ Router            the session's gateway
//!   etcdctl ──────── gRPC ──┘                        └◀── Reply ───
//! ```
//!
//! The simulation's own credentials are public. A port is therefore protected by a client certificate, from an
//! authority that is created at each start. The gateway is either in this process or, behind a [`Page`], in a browser.

#![warn(missing_docs)]

mod client_files;
mod error;
mod listener;
mod page;
mod pki;
pub mod private_file;
mod relay;
mod router;
mod service;
#[cfg(unix)]
mod trusted_dir;

pub use client_files::Addresses;
pub use error::Error;
pub use page::{Page, Tab};
pub use relay::{Options, Ports, Relay};
pub use router::Router;
