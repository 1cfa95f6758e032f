//! Fault-injection tests for etcd clusters.

mod history;
mod porcupine;
mod stages;
