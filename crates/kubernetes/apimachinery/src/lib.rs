//! Kind-independent Kubernetes API machinery, after `k8s.io/apimachinery`.
//!
//! ```text
//! YAML ─▶ Json ◀─ codec::json ─▶ Struct ◀─ codec::proto ─▶ k8s\0…
//! ```
//!
//! One [`schema`] table, generated from the released Go types, drives the codecs, patches and field management. An
//! object is an [`object::Struct`], accessed through the generated [`types`] or by paths such as
//! `spec.containers[0].image`. The [`catalog`] maps resources to kinds and etcd key prefixes.
//!
//! Every built-in kind has this one form in memory, so another kind adds no codec to the engine's download. Custom
//! resources and patches are JSON.
//!
//! Prefer the generated types, because the compiler cannot check a path. `tests/all/paths.rs` finds only those that
//! name no field of any type, and `cargo xtask tidy` keeps the number of paths from rising.

#![warn(missing_docs)]

pub mod catalog;
pub mod codec;
pub mod diff;
pub mod duration;
pub mod errors;
pub mod field;
pub mod json;
pub mod jsonpath;
pub mod klog;
pub mod managedfields;
pub mod meta;
pub mod object;
pub mod patch;
mod path;
pub mod quantity;
pub mod removed;
pub mod schema;
pub mod selector;
pub mod time;
pub mod types;
pub mod yaml;
