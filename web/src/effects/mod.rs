//! The hooks that connect the page's state to the browser and the workers: events, subscriptions, timers and effects.
//! The root component calls each once.

pub mod browser;
pub mod course;
pub mod editor;
pub mod engine;
pub mod highlight;
pub mod page;
pub mod sizing;
pub mod snapshot;
pub mod stepping;
