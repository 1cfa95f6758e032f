//! Draws a plan from a seed.

use crate::{Fault, FaultKind, Plan, Target, Workload};
use sim::Rng;

impl Plan {
    /// Draws a cluster, a workload and at least ten faults, with every safeguard enabled.
    pub fn from_seed(seed: u64) -> Plan {
        let rng = &Rng::new(seed, "soak/scenario");
        let flags = [
            format!("--snapshot-count={}", pick(rng, &[5, 20, 50])),
            format!("--snapshot-catchup-entries={}", pick(rng, &[1, 10])),
            format!("--backend-batch-interval={}ms", pick(rng, &[5, 100, 100, 1000])),
            format!("--compaction-batch-limit={}", pick(rng, &[5, 1000])),
            format!("--pre-vote={}", pick(rng, &[true, true, false])),
            format!("--strict-reconfig-check={}", pick(rng, &[true, false])),
        ];
        let workload = Workload {
            clients: between(rng, 3, 6),
            keys: between(rng, 2, 5),
            pause_ms: pick(rng, &[60, 100, 150]),
            traced: rng.below(10) == 0,
            ..Workload::default()
        };
        let mut at_ms = 0;
        let fault = |_| {
            // Faults that start close together interrupt each other's recovery.
            at_ms += between(rng, 0, pick(rng, &[50, 2000, 4000]));
            Fault { at_ms, duration_ms: between(rng, 10, pick(rng, &[500, 4000, 4000])), kind: kind(rng) }
        };
        let mut faults: Vec<Fault> = (0..between(rng, 10, 14)).map(fault).collect();
        let interruptions: Vec<Fault> = faults.iter().filter_map(|fault| interruption(rng, fault)).collect();
        faults.extend(interruptions);
        faults.sort_by_key(|fault| fault.at_ms);
        Plan {
            seed,
            members: pick(rng, &[1, 2, 3, 3, 3, 4, 5, 5]),
            flags: flags.join(" "),
            workload,
            faults,
            ..Plan::default()
        }
    }
}

/// Draws a crash in the middle of the work that `fault` causes, which is too brief to be hit by chance.
fn interruption(rng: &Rng, fault: &Fault) -> Option<Fault> {
    let (at_ms, target) = match fault.kind {
        FaultKind::SnapshotCatchUp { target, .. } => (fault.at_ms + fault.duration_ms, target),
        FaultKind::SlowDisk { target, .. } => (fault.at_ms + fault.duration_ms / 2, target),
        // The clients' watches keep a member draining for seven seconds, and then it hands over.
        FaultKind::Stop { .. } => {
            (fault.at_ms + pick(rng, &[0, 6995]), pick(rng, &[Target::Leader, Target::Follower(0)]))
        }
        FaultKind::Compact { .. }
        | FaultKind::Defragment { .. }
        | FaultKind::AddMember { .. }
        | FaultKind::RemoveMember { .. } => {
            (fault.at_ms, pick(rng, &[Target::Leader, Target::Follower(0), Target::All]))
        }
        _ => return None,
    };
    let kind = FaultKind::Crash { target, after_append_us: Some(between(rng, 0, 6000)) };
    (rng.below(3) == 0).then(|| Fault { at_ms, duration_ms: between(rng, 10, 1000), kind })
}

fn kind(rng: &Rng) -> FaultKind {
    let follower = Target::Follower(between(rng, 0, 3));
    let one = pick(rng, &[Target::Leader, follower]);
    let some = pick(rng, &[one, one, Target::LeaderMinority]);
    let target = pick(rng, &[some, some, Target::All]);
    match rng.below(20) {
        0..=1 => FaultKind::Crash { target, after_append_us: None },
        2..=3 => FaultKind::Crash { target, after_append_us: Some(between(rng, 0, 2500)) },
        4 => FaultKind::Pause { target: some },
        5..=7 => {
            let (from, to) =
                pick(rng, &[(some, Target::All), (Target::All, some), (Target::Leader, follower)]);
            FaultKind::Partition { from, to, one_way: rng.below(2) == 0 }
        }
        8 => FaultKind::Loss { target, percent: between(rng, 5, 60) },
        9 => FaultKind::Duplication { target, percent: between(rng, 5, 60) },
        10 => FaultKind::Delay { target, delay_ms: pick(rng, &[2, 30, 300]) },
        11 => FaultKind::SlowDisk { target, fsync_ms: pick(rng, &[20, 200, 1500]) },
        12 => FaultKind::TransferLeader { to: follower },
        13 => FaultKind::AddMember { learner: rng.below(2) == 0 },
        14 => FaultKind::RemoveMember { target: one },
        15 => {
            // Unlike a role, an index still means the same member when a crash interrupts its recovery.
            let target = pick(rng, &[one, Target::Member(between(rng, 0, 2))]);
            FaultKind::SnapshotCatchUp { target, value_bytes: pick(rng, &[10, 10, 300, 8000]) }
        }
        16..=17 => FaultKind::Compact { keep: pick(rng, &[0, 1, 20]) },
        18 => FaultKind::Stop { target },
        _ => FaultKind::Defragment { target },
    }
}

/// Returns one of `choices`, which must not be empty.
pub fn pick<T: Clone>(rng: &Rng, choices: &[T]) -> T {
    choices[rng.below(choices.len() as u64) as usize].clone()
}

/// Returns a number from `min` to `max`, inclusive.
pub fn between(rng: &Rng, min: u32, max: u32) -> u32 {
    min + rng.below(u64::from(max - min) + 1) as u32
}
