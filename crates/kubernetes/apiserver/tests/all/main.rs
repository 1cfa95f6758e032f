//! The API server, asked over HTTP.

mod common;
mod generated;
mod path;
mod race;
mod stored;
