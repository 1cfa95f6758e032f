//! The page's state: the stores of `page_state`.

pub use page_state::*;
