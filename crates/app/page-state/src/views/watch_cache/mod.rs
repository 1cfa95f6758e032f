//! The state of the Watch cache view.

pub mod freshness;
