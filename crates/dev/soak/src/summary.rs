//! Totals over many runs.

use crate::failure::{Failure, Outcome};
use etcd_soak::Verdict;
use std::fmt;

#[derive(Default)]
pub struct Summary {
    runs: u64,
    failed: u64,
    /// Runs without a failure in which a verdict is unknown.
    unknown: u64,
    operations: usize,
    /// The description of each path, the number of runs that reached it, and the total count.
    reached: Vec<(&'static str, u64, u64)>,
}

impl Summary {
    pub fn add(&mut self, outcome: &Outcome) {
        let failed = Failure::of(outcome).is_some();
        self.runs += 1;
        self.failed += u64::from(failed);
        let Ok(report) = outcome else { return };
        self.unknown += u64::from(!failed && report.verdicts.iter().any(|(_, v)| *v == Verdict::Unknown));
        self.operations += report.operations;
        if self.reached.is_empty() {
            self.reached.extend(report.coverage.iter().map(|(description, _)| (*description, 0, 0)));
        }
        for ((_, runs, total), (_, count)) in self.reached.iter_mut().zip(&report.coverage) {
            *runs += u64::from(*count > 0);
            *total += count;
        }
    }
}

impl fmt::Display for Summary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{:>7} {:>9}  reached", "runs", "total")?;
        for (description, runs, total) in &self.reached {
            writeln!(f, "{runs:7} {total:9}  {description}")?;
        }
        let Summary { runs, failed, unknown, operations, .. } = self;
        let passed = runs - failed - unknown;
        writeln!(f, "{passed} passed, {failed} failed, {unknown} unknown; {operations} operations")
    }
}
