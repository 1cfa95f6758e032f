//! What a controller did and has not seen yet (`ControllerExpectations`): until its informer shows the Pods it made and
//! deleted, or five minutes pass, it does not count them again.

use sim::{Duration, Sim, Time};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

const TIMEOUT: Duration = Duration::from_secs(5 * 60);

#[derive(Default)]
struct Expected {
    creations: i64,
    deletions: BTreeSet<String>,
    since: Time,
}

/// Expectations by the owners' keys.
#[derive(Default)]
pub(super) struct Expectations(RefCell<BTreeMap<String, Expected>>);

impl Expectations {
    /// From now on so many Pods will appear, and those will go.
    pub fn expect(&self, sim: &Sim, owner: &str, creations: usize, deletions: BTreeSet<String>) {
        let creations = i64::try_from(creations).unwrap_or(i64::MAX);
        self.0.borrow_mut().insert(owner.to_owned(), Expected { creations, deletions, since: sim.now() });
    }

    /// A Pod appeared, or will not.
    pub fn created(&self, owner: &str) {
        if let Some(e) = self.0.borrow_mut().get_mut(owner) {
            e.creations -= 1;
        }
    }

    /// A Pod is going, or will not.
    pub fn deleted(&self, owner: &str, pod: &str) {
        if let Some(e) = self.0.borrow_mut().get_mut(owner) {
            e.deletions.remove(pod);
        }
    }

    /// Whether everything was seen, or it took too long.
    pub fn satisfied(&self, sim: &Sim, owner: &str) -> bool {
        self.0.borrow().get(owner).is_none_or(|e| {
            (e.creations <= 0 && e.deletions.is_empty()) || sim.now().since(e.since) > TIMEOUT
        })
    }

    /// The owner is gone.
    pub fn forget(&self, owner: &str) {
        self.0.borrow_mut().remove(owner);
    }
}
