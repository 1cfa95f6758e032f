//! What the page shows of a snapshot that the user opened, apart from the views that it shares with the cluster.

mod bar;
mod census;
mod compare_form;
mod decrypt_form;
mod differences;
mod export;
mod guest;
mod search;
mod verdict;
mod work;

pub use bar::SnapshotBar;
pub use census::{CensusView, StoredVersions};
pub use differences::DifferencesView;
pub use guest::notice as guest_notice;
pub use search::SearchResults;
pub use verdict::verdict;
