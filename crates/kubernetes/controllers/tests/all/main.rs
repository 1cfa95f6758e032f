//! Controllers, scheduler and kubelets at work with the real API server and etcd.

mod common;
mod pods;
mod scale;
mod workloads;

/// As in the `etcdscope` command. The C library's allocator would take a sixth of the time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
