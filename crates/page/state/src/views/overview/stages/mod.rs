//! What Overview's panel shows for a single stage.

pub mod members;
