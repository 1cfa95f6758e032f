//! The page's state: the stores of `page_state`, and the two parts that the browser keeps, the URL and the preferences.

pub mod address;
pub mod prefs;

pub use page_state::*;
