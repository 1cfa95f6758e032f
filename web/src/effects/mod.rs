//! Hooks that keep the browser, the engine and the page's state consistent with each other. The root component calls
//! each once.

pub mod browser;
pub mod course;
pub mod editor;
pub mod engine;
pub mod example;
pub mod following;
pub mod highlight;
pub mod page;
pub mod scenario;
pub mod sizing;
pub mod snapshot;
