//! Runs of drawn and of hand-written plans.

mod plans;
mod seeds;

/// As in the `etcdscope` command. The C library's allocator would take a sixth of the time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
