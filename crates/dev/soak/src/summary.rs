//! Totals over many runs.

use crate::failure::{Failure, Outcome};
use etcd_soak::{Reached, Verdict};
use std::collections::BTreeMap;
use std::fmt;

#[derive(Default)]
pub struct Summary {
    runs: u64,
    failed: u64,
    /// Runs without a failure in which a verdict is unknown.
    unknown: u64,
    operations: usize,
    /// The number of runs that reached each path, and the total count.
    reached: BTreeMap<Reached, (u64, u64)>,
}

impl Summary {
    pub fn add(&mut self, outcome: &Outcome) {
        let failed = Failure::of(outcome).is_some();
        self.runs += 1;
        self.failed += u64::from(failed);
        let Ok(report) = outcome else { return };
        self.unknown += u64::from(!failed && report.verdicts.values().any(|v| *v == Verdict::Unknown));
        self.operations += report.history.len();
        for reached in Reached::ALL {
            let (count, (runs, total)) =
                (report.coverage.count(*reached), self.reached.entry(*reached).or_default());
            *runs += u64::from(count > 0);
            *total += count;
        }
    }
}

impl fmt::Display for Summary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{:>7} {:>9}  reached", "runs", "total")?;
        for (reached, (runs, total)) in &self.reached {
            writeln!(f, "{runs:7} {total:9}  {}", reached.description())?;
        }
        let Summary { runs, failed, unknown, operations, .. } = self;
        let passed = runs - failed - unknown;
        writeln!(f, "{passed} passed, {failed} failed, {unknown} unknown; {operations} operations")
    }
}
