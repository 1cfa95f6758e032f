//! Predicts what the cluster would do, from the results of queries alone.
//!
//! The page can then say "Stopping this member loses quorum" before the user clicks, and lessons and explanations use
//! the same rules. The random walks of `page-soak` compare the predictions with what the simulation really does.

pub mod cache_request;
pub mod entry_state;
pub mod network;
pub mod situation;
pub mod turn_on;
