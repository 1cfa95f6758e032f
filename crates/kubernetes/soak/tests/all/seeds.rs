//! A fixed set of seeds. `cargo xtask soak --workload kubernetes --seed N` shows one of them.

use kube_soak::{Plan, Verdict, Violation, run};
use trace::{Safeguard, Safeguards};

#[test]
fn guarantees_hold() {
    for seed in 0..6 {
        let report = run(&Plan::from_seed(seed)).unwrap();
        assert!(
            report.verdicts.values().all(|v| *v == Verdict::Passed),
            "seed {seed}: {:?}",
            report.verdicts
        );
        assert!(report.faults.len() >= 10 && report.history.len() >= 300, "seed {seed}");
    }
}

#[test]
fn updating_without_comparing_mod_revision_is_caught() {
    let safeguards = Safeguards::without([Safeguard::ModRevisionComparison]);
    let loses_an_update = |seed| {
        let report = run(&Plan { safeguards: safeguards.clone(), ..Plan::from_seed(seed) }).unwrap();
        report.violations().any(|violation| matches!(violation, Violation::NotLinearizable { .. }))
    };
    assert!((0..6).any(loses_an_update));
}
