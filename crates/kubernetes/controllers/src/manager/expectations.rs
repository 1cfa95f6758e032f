//! Tracks Pod creations and deletions that the informer has not yet observed (`ControllerExpectations`).
//! Expectations expire after five minutes.

use indexmap::IndexMap;
use sim::{Duration, Sim, Time};
use std::cell::RefCell;
use std::collections::BTreeSet;

const TIMEOUT: Duration = Duration::from_secs(5 * 60);

#[derive(Default)]
struct Expected {
    creations: i64,
    deletions: BTreeSet<String>,
    since: Time,
}

/// Expectations by owner key.
#[derive(Default)]
pub(super) struct Expectations(RefCell<IndexMap<String, Expected>>);

impl Expectations {
    /// Records pending creations and deletions.
    pub fn expect(&self, sim: &Sim, owner: &str, creations: usize, deletions: BTreeSet<String>) {
        let creations = i64::try_from(creations).unwrap_or(i64::MAX);
        self.0.borrow_mut().insert(owner.to_owned(), Expected { creations, deletions, since: sim.now() });
    }

    /// Records an observed or failed creation.
    pub fn created(&self, owner: &str) {
        if let Some(e) = self.0.borrow_mut().get_mut(owner) {
            e.creations -= 1;
        }
    }

    /// Records an observed or failed deletion.
    pub fn deleted(&self, owner: &str, pod: &str) {
        if let Some(e) = self.0.borrow_mut().get_mut(owner) {
            e.deletions.remove(pod);
        }
    }

    /// Returns whether the expectations are fulfilled or expired.
    pub fn satisfied(&self, sim: &Sim, owner: &str) -> bool {
        self.0.borrow().get(owner).is_none_or(|e| {
            (e.creations <= 0 && e.deletions.is_empty()) || sim.now().since(e.since) > TIMEOUT
        })
    }

    /// Drops the expectations of a deleted owner.
    pub fn forget(&self, owner: &str) {
        self.0.borrow_mut().swap_remove(owner);
    }
}
