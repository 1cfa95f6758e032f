//! The engine as a wasm module without imports: it takes request bytes and returns response bytes.
//!
//! `host` dispatches the requests of [`protocol::host`] to the [`State`], which is the root of all that an instance
//! keeps. `export` is the wasm ABI.

#![warn(missing_docs)]

#[cfg(any(target_arch = "wasm32", test))]
mod allocator;
// In a native build, the exported `free` would replace the C library's.
#[cfg(target_arch = "wasm32")]
mod export;
mod host;
#[cfg(any(target_arch = "wasm32", test))]
mod memcmp;
mod running_cluster;

pub use host::{State, respond};
