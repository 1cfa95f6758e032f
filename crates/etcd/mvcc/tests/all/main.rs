//! Tests the store against a reference model and against recordings of etcd.

mod model;
mod recorded;
