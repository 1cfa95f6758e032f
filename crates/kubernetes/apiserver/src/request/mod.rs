//! Parsing of request paths and query parameters.

mod info;
mod options;
mod query;

pub use info::RequestInfo;
pub use options::{ListQuery, WriteQuery, dry_run_fault};
pub use query::Query;
