use crate::{Reached, Scenario, run};

/// Together, these reach every kind of state.
const SEEDS: [u64; 4] = [7, 21, 23, 33];

#[test]
fn every_view_is_true_on_a_few_walks() {
    let reports = SEEDS.map(|seed| run(&Scenario::from_seed(seed)).unwrap());
    for (seed, report) in SEEDS.iter().zip(&reports) {
        assert_eq!(report.violation, None, "cargo xtask soak --workload page --seed {seed}");
        assert!(report.predictions.iter().any(|n| *n > 0), "seed {seed} followed no advice");
    }
    for (index, state) in Reached::ALL.iter().enumerate() {
        assert!(
            reports.iter().any(|report| report.reached[index] > 0),
            "no seed reached: {}",
            state.description
        );
    }
}
