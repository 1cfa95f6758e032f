//! Whether the controllers can create Pods.

use super::{Situation, uncertain};
use crate::change::describe;
use crate::views::changes::refusals;
use protocol::explanation::changes::State;
use protocol::query::availability::{Reason, Verdict};

/// The number of owners that are looked at.
const MAX_OWNERS: usize = 30;
/// The number of characters of the API server's message that are shown.
const MAX_MESSAGE: usize = 240;

impl Situation<'_> {
    /// Fails if a controller still lacks a Pod, or the owner of some, that the API server has refused.
    pub(super) fn require_admitted_pods(&self) -> Result<(), Verdict> {
        let (journal, mut result) = (&*self.world.sim().journal().records(), Ok(()));
        let of_pods = journal
            .open_refusals()
            .filter(|(_, refusal)| matches!(refusal.child.as_deref(), Some("Pod" | "ReplicaSet" | "Job")));
        for (change, refusal) in of_pods.rev().take(MAX_OWNERS) {
            let Some(state) = refusals::state(self.world, journal, change, refusal) else { continue };
            let owner = Box::new(describe(change).target);
            if state != State::AwaitsRetry {
                let message = crate::diff::shorten(&refusal.response.borrow().message, MAX_MESSAGE);
                return Err(uncertain(Reason::PodsRefused { owner, message }));
            }
            result = Err(uncertain(Reason::PodsAwaitRetry(owner)));
        }
        result
    }
}
