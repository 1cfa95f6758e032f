//! The state of Overview.

pub mod diagram;
pub mod example;
pub mod stage_source;
