//! The Go library behaviour that is visible in the output of Kubernetes and etcd.
//!
//! Each module is named after the Go package that it follows. Errors are strings holding Go's exact message,
//! because callers only ever print them.

#![warn(missing_docs)]

pub mod pflag;
pub mod strconv;
pub mod tabwriter;
pub mod time;
