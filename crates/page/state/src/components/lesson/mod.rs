//! The state of lessons and assignments.

pub mod assignment;
pub mod course;
pub mod step;
pub mod views;
