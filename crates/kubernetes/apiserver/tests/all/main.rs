//! Integration tests of the API server.

mod common;
mod conflicts;
mod generated;
mod in_memory;
mod requests;
mod stored_bytes;
