//! Controllers, scheduler and kubelets at work with the real API server and etcd.

mod common;
mod pods;
mod scale;
mod workloads;
