//! Per-kind behaviour of the built-in Kubernetes API: defaults, strategies, validation and table printers.
//!
//! Upstream has this code in `pkg/apis`, `pkg/registry/*/strategy.go` and `pkg/printers`. Everything here is a pure
//! function of objects. On a write, the API server runs [`defaults`], then [`strategy`], then [`validation`].

#![warn(missing_docs)]

pub mod cron;
pub mod defaults;
pub mod descriptions;
pub mod hash;
pub mod image;
pub mod internal;
pub mod printers;
pub mod quota;
pub mod resources;
pub mod strategy;
pub mod validation;
