use crate::{Advice, Reached, Scenario, run};

/// Together, these reach every kind of state, and follow every kind of advice.
const SEEDS: [u64; 5] = [22, 24, 30, 32, 43];

#[test]
fn every_view_is_true_on_a_few_walks() {
    let reports = SEEDS.map(|seed| run(&Scenario::from_seed(seed)).unwrap());
    for (seed, report) in SEEDS.iter().zip(&reports) {
        assert_eq!(report.violation, None, "cargo xtask soak --workload page --seed {seed}");
    }
    for (index, kind) in Advice::KINDS.iter().enumerate() {
        assert!(reports.iter().any(|report| report.predictions[index] > 0), "no seed {kind}");
    }
    for (index, state) in Reached::ALL.iter().enumerate() {
        assert!(
            reports.iter().any(|report| report.reached[index] > 0),
            "no seed reached: {}",
            state.description
        );
    }
}
