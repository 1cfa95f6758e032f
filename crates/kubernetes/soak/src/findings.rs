//! Collects the verdicts and the coverage of a run, including those of etcd's monitor.

use crate::{Guarantee, Reached, Verdict, Violation};
use etcd_soak::Monitor;
use std::cell::RefCell;
use std::collections::BTreeMap;

pub(crate) struct Findings {
    pub monitor: Monitor,
    verdicts: RefCell<BTreeMap<Guarantee, Verdict>>,
    coverage: RefCell<BTreeMap<Reached, u64>>,
}

impl Findings {
    pub fn new(monitor: Monitor) -> Findings {
        Findings { monitor, verdicts: RefCell::default(), coverage: RefCell::default() }
    }

    /// Records a violation, unless its guarantee already has one.
    pub fn report(&self, violation: Violation) {
        let mut verdicts = self.verdicts.borrow_mut();
        let verdict = verdicts.entry(violation.guarantee()).or_insert(Verdict::Unknown);
        if *verdict == Verdict::Unknown {
            *verdict = Verdict::Violated(violation);
        }
    }

    /// Records that a check could not be completed. A violation takes precedence.
    pub fn report_unknown(&self, guarantee: Guarantee) {
        self.verdicts.borrow_mut().entry(guarantee).or_insert(Verdict::Unknown);
    }

    pub fn count(&self, reached: Reached) {
        match reached {
            Reached::Etcd(reached) => self.monitor.count(reached),
            _ => *self.coverage.borrow_mut().entry(reached).or_default() += 1,
        }
    }

    /// Returns the verdict on a guarantee whose checks have run.
    pub fn verdict(&self, guarantee: Guarantee) -> Verdict {
        if let Guarantee::Storage(guarantee) = guarantee
            && let etcd_soak::Verdict::Violated(violation) = self.monitor.verdict(guarantee)
        {
            return Verdict::Violated(violation.into());
        }
        self.verdicts.borrow().get(&guarantee).cloned().unwrap_or(Verdict::Passed)
    }

    pub fn coverage(&self) -> BTreeMap<Reached, u64> {
        let (etcd, own) = (self.monitor.coverage(), self.coverage.borrow());
        let count = |reached| match reached {
            Reached::Etcd(reached) => etcd.count(reached),
            _ => own.get(&reached).copied().unwrap_or(0),
        };
        Reached::all().map(|reached| (reached, count(reached))).collect()
    }
}
