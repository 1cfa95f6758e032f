//! A fixed set of seeds. `cargo xtask soak --seed N` shows one of them.

use etcd_soak::{Guarantee, Plan, Reached, Verdict, run};
use std::collections::BTreeSet;
use trace::{Safeguard, Safeguards};

#[test]
fn guarantees_hold_and_every_fault_and_recovery_path_is_reached() {
    let mut missing: BTreeSet<Reached> = Reached::ALL.iter().copied().collect();
    for seed in 0..80 {
        let plan = Plan::from_seed(seed);
        let report = run(&plan).unwrap();
        assert!(
            report.verdicts.values().all(|v| *v == Verdict::Passed),
            "seed {seed}: {:?}",
            report.verdicts
        );
        assert!(report.faults.len() >= 10 && report.history.len() >= 500, "seed {seed}");
        missing.retain(|reached| report.coverage.count(*reached) == 0);
    }
    assert_eq!(missing, BTreeSet::new());
}

#[test]
fn a_run_is_a_function_of_its_plan() {
    assert_eq!(run(&Plan::from_seed(1)), run(&Plan::from_seed(1)));
}

/// Asserts that one of the first 200 seeds violates one of `guarantees` without `safeguard`, and passes with it.
fn assert_caught(safeguard: Safeguard, guarantees: &[Guarantee]) {
    let fails = |plan: &Plan| {
        let report = run(&Plan { safeguards: Safeguards::without([safeguard]), ..plan.clone() });
        report.unwrap().violations().any(|violation| guarantees.contains(&violation.guarantee()))
    };
    let plan = (0..200).map(Plan::from_seed).find(fails).expect("a seed that fails");
    assert_eq!(run(&plan).unwrap().violations().next(), None, "seed {}", plan.seed);
}

#[test]
fn acknowledging_before_fsync_is_caught() {
    // A member that has lost acknowledged entries exits as soon as the leader commits them.
    assert_caught(Safeguard::WalFsync, &[Guarantee::Durability, Guarantee::Progress]);
}

#[test]
fn reading_without_read_index_is_caught() {
    assert_caught(Safeguard::ReadIndex, &[Guarantee::Linearizability]);
}

#[test]
fn voting_without_comparing_logs_is_caught() {
    assert_caught(Safeguard::VoteLogComparison, &[Guarantee::RaftSafety]);
}

#[test]
fn resuming_a_watch_across_a_compaction_is_caught() {
    assert_caught(Safeguard::WatchCompactionError, &[Guarantee::Watch]);
}
