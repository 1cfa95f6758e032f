//! Everything that reaches the engine, the workers or the browser's storage.
//!
//! [`perform()`] does what the page's [`update`](crate::state::page::update) has decided, and returns the results as
//! messages. The functions that it uses are private, so a component can only send a message. The exceptions are a
//! [subscription](query), the keys and output of the [`terminals`], and the editor's [`suggestions`].
//!
//! The other public modules have hooks, which the root component calls once.

pub mod browser;
pub mod drafts;
pub mod editor;
pub mod highlight;
mod jobs;
mod perform;
pub mod prefs;
pub mod query;
pub mod sizing;
mod snapshot;
pub mod stepping;
mod storage;
pub mod suggestions;
pub mod terminals;
mod worker;

pub use perform::{listen, load_page, perform};
pub use worker::start;
