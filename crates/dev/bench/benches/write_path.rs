//! Native write-path benchmark. Prints `name<TAB>value<TAB>target` rows for `cargo xtask bench`.
//!
//! `cargo bench -p etcdscope-bench -- PODS` also measures the memory used by that many Pods.

use sim::Detail;
use std::time::{Duration, Instant};
use workload::{CLIENTS, create, create_secrets, encrypting_world, rollout, rollout_world, world};

/// As in the `etcdscope` command.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Returns the result of `work` and its wall time in milliseconds.
#[allow(clippy::disallowed_methods)]
fn time<T>(work: impl FnOnce() -> T) -> (T, f64) {
    let start = Instant::now();
    let done = work();
    (done, start.elapsed().as_secs_f64() * 1e3)
}

/// Returns the resident memory of this process in MB. Linux only.
fn resident() -> Option<f64> {
    let pages: f64 = std::fs::read_to_string("/proc/self/statm").ok()?.split(' ').nth(1)?.parse().ok()?;
    Some(pages * 4096.0 / 1e6)
}

fn main() {
    let (_, ms) = time(|| world(true, Detail::Full));
    println!("a cluster ready for commands, natively, ms\t{ms:.0}\t300");

    // First, while the allocator has no freed memory to hide growth in.
    let after_clusters = |count| {
        (0..count).for_each(|_| drop(world(true, Detail::Full)));
        resident()
    };
    if let (Some(early), Some(late)) = (after_clusters(100), after_clusters(900)) {
        println!(
            "memory after starting and dropping 1,000 clusters, multiple of that after 100\t{:.2}\t1",
            late / early
        );
    }

    let idle = world(true, Detail::Full);
    let after = |hours: u64| {
        idle.sim().run_until_time(sim::Time::default() + Duration::from_secs(hours * 3600));
        resident()
    };
    if let (Some(early), Some(late)) = (after(6), after(24)) {
        println!(
            "memory of an idle cluster after 24 virtual hours, multiple of that after 6\t{:.2}\t1.1",
            late / early
        );
    }
    drop(idle);

    let w = world(false, Detail::Full);
    let (_, ms) = time(|| create(&w, 0, 1, 500));
    println!("one Pod created, whole path, trace on, natively, ms\t{:.2}\t1", ms / 500.0);

    let w = world(false, Detail::Summary);
    let (_, ms) = time(|| create(&w, 0, CLIENTS, 200));
    println!(
        "Pods created by {CLIENTS} clients, natively, 1/s\t{:.0}\t5000",
        f64::from(CLIENTS * 200) / ms * 1e3
    );

    let [small, large] = [1000, 4000].map(|replicas| time(|| rollout(&rollout_world(), replicas)).1);
    println!("rollout of 1,000 replicas on 50 nodes, natively, s\t{:.1}\t5", small / 1e3);
    println!("rollout of 4,000 replicas, natively, multiple of that time\t{:.1}\t5", large / small);

    let secrets = |provider| {
        let w = encrypting_world(provider);
        let (_, ms) = time(|| create_secrets(&w, CLIENTS, 200));
        let metrics = w.with_apiserver(|server| server.metrics()).expect("the server runs");
        (ms, metrics.total("apiserver_envelope_encryption_kms_operations_latency_seconds", None).1)
    };
    let (aesgcm, _) =
        secrets("{aesgcm: {keys: [{name: k, secret: MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=}]}}");
    let (kms, calls) =
        secrets("{kms: {apiVersion: v2, name: p, endpoint: 'unix:///var/run/kms-plugin/socket.sock'}}");
    println!("Secret writes with KMS v2, natively, % of the aesgcm rate\t{:.0}\t80", aesgcm / kms * 100.0);
    println!("plugin calls since startup after {} of those writes\t{calls}\t", CLIENTS * 200);

    if let Some(pods) = std::env::args().skip(1).find_map(|n| n.parse::<u32>().ok()) {
        let w = world(false, Detail::Summary);
        let before = resident();
        create(&w, 0, CLIENTS, pods.div_ceil(CLIENTS));
        if let (Some(before), Some(after)) = (before, resident()) {
            println!(
                "memory of {pods} Pods on 3 members and in the cache, natively, MB\t{:.0}\t400",
                after - before
            );
        }
    }
}
