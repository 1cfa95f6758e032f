//! The page's state, from `page_state`.

pub use page_state::*;
