//! Fault-injection tests for etcd clusters.

mod chaos;
mod porcupine;
mod stages;
