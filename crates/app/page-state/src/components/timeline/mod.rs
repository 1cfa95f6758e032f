//! The scale and the lanes of the timeline.

pub mod strip;
pub mod time_scale;
