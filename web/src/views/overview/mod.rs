//! Overview: the path of a request through the cluster, stage by stage.

pub mod breakpoints;
pub mod changes;
pub mod members;
pub mod pipeline;
pub mod ruler;
pub mod sample;
pub mod stage;
pub mod start;
pub mod story;
