//! The safeguards that are switched off, and what injected faults have done so far.

use crate::Sim;
use trace::{Safeguard, Safeguards};

/// Counts of the effects of faults since the start of the simulation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FaultEffects {
    /// Files that lost all their unsynced bytes, or an unsynced image, in a crash.
    pub lost_writes: u64,
    /// Files that kept only some of their unsynced bytes in a crash.
    pub torn_writes: u64,
    /// Syncs that took longer than the default.
    pub slow_fsyncs: u64,
    /// Times that a task was ready while its process was paused.
    pub paused_tasks: u64,
    /// Packets sent over a link that was cut in their direction only.
    pub one_way_drops: u64,
    /// Packets sent over a link that was cut in both directions.
    pub two_way_drops: u64,
    /// Packets lost at random.
    pub lost_packets: u64,
    /// Packets duplicated at random.
    pub duplicated_packets: u64,
    /// Packets delayed at random, so that later ones can overtake them.
    pub reordered_packets: u64,
}

impl Sim {
    /// Returns the effects of all faults so far.
    pub fn fault_effects(&self) -> FaultEffects {
        *self.0.effects.borrow()
    }

    pub(crate) fn count_effect(&self, counter: impl FnOnce(&mut FaultEffects) -> &mut u64) {
        *counter(&mut self.0.effects.borrow_mut()) += 1;
    }

    /// Returns whether `safeguard` is enabled, as all are by default.
    pub fn has_safeguard(&self, safeguard: Safeguard) -> bool {
        !self.0.safeguards.borrow().disabled.contains(&safeguard)
    }

    /// Returns the state of all safeguards.
    pub fn safeguards(&self) -> Safeguards {
        self.0.safeguards.borrow().clone()
    }

    /// Switches safeguards on and off in every process, from the next event on.
    pub fn set_safeguards(&self, safeguards: Safeguards) {
        self.0.safeguards.replace(safeguards);
    }
}
