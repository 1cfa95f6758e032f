//! The API server, asked over HTTP.

mod common;
mod conflicts;
mod generated;
mod in_memory;
mod requests;
mod stored_bytes;
