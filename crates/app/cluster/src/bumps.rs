//! Remembers the revisions that `etcdutl snapshot restore --bump-revision` has skipped.
//!
//! The restored store marks them as compacted, so it cannot tell that it never had them. This is for the page only.

use crate::World;
use sim::Sim;
use std::cell::RefCell;
use std::collections::BTreeMap;

/// The last revision of each snapshot, by the revision that it was raised to.
#[derive(Default)]
struct Bumps(RefCell<BTreeMap<i64, i64>>);

/// Records that a snapshot which ends at revision `latest` was restored with a `bump`.
pub(crate) fn record(sim: &Sim, latest: i64, bump: u64) {
    sim.extension::<Bumps>().0.borrow_mut().entry(latest.saturating_add_unsigned(bump)).or_insert(latest);
}

impl World {
    /// Returns the last revision that was really written to a store which started at `revision`.
    pub fn revision_before_bump(&self, revision: i64) -> i64 {
        self.sim().extension::<Bumps>().0.borrow().get(&revision).copied().unwrap_or(revision)
    }

    /// Reports whether a store at revision `end` has been through `revision`, rather than skipped or not reached it.
    pub fn has_been_at(&self, mut end: i64, revision: i64) -> bool {
        for (raised, latest) in self.sim().extension::<Bumps>().0.borrow().iter().rev() {
            if (revision..=end).contains(raised) {
                end = *latest;
            }
        }
        revision <= end
    }
}
