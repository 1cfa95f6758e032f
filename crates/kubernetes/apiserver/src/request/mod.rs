//! Parsing of request paths and query parameters.

mod info;
mod options;
mod query;

pub use info::RequestInfo;
pub use options::{IncludeObject, ListQuery, WriteOptions, validate_dry_run};
pub use query::Query;
