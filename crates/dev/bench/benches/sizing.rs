//! The sizing lab's tiers, natively. Prints `name<TAB>value<TAB>target` rows for `cargo xtask bench`.

use protocol::sizing::Tier;
use std::process::Command;
use std::time::Instant;

/// As in the `etcdscope` command.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Returns the peak resident memory of this process in MB. Linux only.
fn peak_memory() -> Option<f64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let kib: f64 = status.split_once("VmHWM:")?.1.split_whitespace().next()?.parse().ok()?;
    Some(kib * 1024.0 / 1e6)
}

#[allow(clippy::disallowed_methods)]
fn measure(tier: Tier) {
    let (name, start) = (tier.name(), Instant::now());
    workload::size(tier);
    println!("sizing lab, {name} tier, natively, s\t{:.1}\t", start.elapsed().as_secs_f64());
    if let Some(memory) = peak_memory() {
        println!("sizing lab, {name} tier, natively, peak memory, MB\t{memory:.0}\t");
    }
}

fn main() {
    if let Some(tier) = Tier::ALL.into_iter().find(|tier| std::env::args().any(|arg| arg == tier.name())) {
        return measure(tier);
    }
    // Each tier has a process of its own, so that the peak is its own.
    for tier in Tier::ALL {
        let status =
            std::env::current_exe().and_then(|program| Command::new(program).arg(tier.name()).status());
        assert!(status.is_ok_and(|status| status.success()), "the {} tier failed", tier.name());
    }
}
