//! The workload as a wasm module. The cluster persists between calls, so that JavaScript can time each call.

#![no_main]

// The engine is not a Rust library, so it cannot be a dependency.
#[path = "../../../bin/engine/src/allocator.rs"]
mod allocator;
#[path = "../../../bin/engine/src/memcmp.rs"]
mod memcmp;

use cluster::World;
use protocol::sizing::Tier;
use sim::Detail;
use std::cell::RefCell;

thread_local!(static WORLD: RefCell<Option<World>> = const { RefCell::new(None) });

/// Starts a cluster with full or summary traces.
#[unsafe(no_mangle)]
extern "C" fn world(controllers: bool, summary: bool) {
    let detail = if summary { Detail::Summary } else { Detail::Full };
    WORLD.set(None);
    WORLD.set(Some(workload::world(controllers, detail)));
}

/// Starts a cluster and calls [`workload::rollout`] on it.
#[unsafe(no_mangle)]
extern "C" fn rollout(replicas: u32) {
    workload::rollout(&workload::rollout_world(), replicas);
}

/// Calls [`workload::size`] with an index into [`Tier::ALL`].
#[unsafe(no_mangle)]
extern "C" fn size(tier: usize) {
    workload::size(Tier::ALL[tier]);
}

/// Calls [`workload::create`] on the current cluster.
#[unsafe(no_mangle)]
extern "C" fn create(round: u32, clients: u32, each: u32) {
    WORLD.with_borrow(|w| workload::create(w.as_ref().expect("no cluster is running"), round, clients, each));
}
