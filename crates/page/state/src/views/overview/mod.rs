//! What Overview draws. The position in the request is the [`crate::stepper::Stepper`]'s.

pub mod diagram;
pub mod example;
pub mod following;
pub mod motion;
pub mod picture;
pub mod reach;
pub mod stages;
pub mod token;
