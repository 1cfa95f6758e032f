//! The state of the Encryption view.

pub mod turn_on;
