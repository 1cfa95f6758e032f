//! Evicts the traces of background requests, which would otherwise fill the recorder of an idle cluster.

use explain::request_trace::renews_lease;
use sim::{Duration, Sim, Time, TraceId, TraceRecord};

/// A background trace is kept for one to two of these intervals after it ends.
const INTERVAL: Duration = Duration::from_secs(300);

#[derive(Default)]
pub struct TraceEvictor {
    last_eviction: Time,
}

impl TraceEvictor {
    /// Once per interval, evicts the background traces that ended before the last eviction, except `keep`.
    pub fn evict_if_due(&mut self, sim: &Sim, keep: Option<TraceId>) {
        if sim.now() < self.last_eviction + INTERVAL {
            return;
        }
        let cutoff = core::mem::replace(&mut self.last_eviction, sim.now());
        sim.trace()
            .evict(&|t| t.end().is_some_and(|end| end < cutoff) && Some(t.id) != keep && is_background(t));
    }
}

/// Returns whether a request is a component's lease renewal, node status update or watch that no command caused.
fn is_background(t: &TraceRecord) -> bool {
    let target = t.request.target();
    let is_routine = target.contains("watch=") || target.contains("/nodes/");
    t.effect_of.is_none() && (renews_lease(t) || !t.client.is_user() && is_routine)
}
