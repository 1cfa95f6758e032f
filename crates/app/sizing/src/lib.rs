//! The sizing lab: runs a synthetic load in a cluster of its own, measures etcd, and projects the result.
//!
//! ```text
//!   Parameters ─▶ workload ─▶ generator ──HTTP──▶ kube-apiserver ─▶ etcd
//!                                 │                     │             │
//!                                 └──────────▶ meter ◀──┴─────────────┘
//!                                                │
//!                                 Measured ◀─────┴─────▶ projection ─▶ Projected
//! ```
//!
//! [`SizingRun`] drives these in bounded slices. `docs/SIZING.md` describes the load and the formulas.

#![warn(missing_docs)]

mod csv;
mod generator;
mod histogram;
mod meter;
mod objects;
mod projection;
mod quoted;
mod run;
pub mod workload;

pub use csv::csv;
pub use objects::key_prefix;
pub use run::SizingRun;
