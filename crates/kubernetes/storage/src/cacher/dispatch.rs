//! Dispatches events to watchers, and terminates watchers that do not keep up.
//!
//! One task serves all watchers of a resource (`Cacher.dispatchEvent`), so waiting for a full queue delays
//! everyone. Skipping the event would leave that client with a wrong state and no way to notice. Closing the watch
//! is safe: the client watches again from the last resourceVersion that it received.

use super::Cacher;
use super::reflector::Incoming;
use super::watcher::CloseReason;
use futures::StreamExt;
use futures::channel::mpsc;
use sim::Time;
use std::rc::Rc;
use std::time::Duration;

/// The budget grows by this fraction of the elapsed time.
const REFILL_DIVISOR: u32 = 20;
const MAX_BUDGET: Duration = Duration::from_millis(100);

/// The time that dispatching may wait for slow watchers. It grows by 50 ms per second, up to 100 ms (`time_budget.go`).
struct TimeBudget {
    remaining: Duration,
    since: Time,
}

impl TimeBudget {
    fn take(&mut self, now: Time) -> Duration {
        let refill = now.since(self.since) / REFILL_DIVISOR;
        self.since = now;
        let all = (self.remaining + refill).min(MAX_BUDGET);
        self.remaining = Duration::ZERO;
        all
    }

    fn return_unused(&mut self, unused: Duration) {
        self.remaining = (self.remaining + unused).min(MAX_BUDGET);
    }
}

pub(super) async fn run(cacher: Rc<Cacher>, mut events: mpsc::Receiver<Incoming>) {
    let mut budget = TimeBudget { remaining: Duration::ZERO, since: cacher.env.sim.now() };
    while let Some(event) = events.next().await {
        let candidates = cacher.watchers.borrow().in_scope(&event, cacher.trigger_field);
        cacher.env.metrics.inc("apiserver_watch_cache_events_dispatched_total", cacher.labels());
        // Watchers with space get the event before any waiting starts.
        let blocked: Vec<_> = candidates.into_iter().filter(|w| !w.try_add(&event)).collect();
        if !blocked.is_empty() {
            let now = cacher.env.sim.now();
            // The deadline is shared, so a hundred slow watchers cost no more time than one.
            let deadline = now + budget.take(now);
            for w in blocked {
                let remaining = deadline.since(cacher.env.sim.now());
                let _ = cacher.env.sim.timeout(remaining, w.wait_for_space()).await;
                if !w.try_add(&event) {
                    cacher.close(&w, CloseReason::Slow);
                    cacher.env.metrics.inc("apiserver_terminated_watchers_total", cacher.labels());
                }
            }
            budget.return_unused(deadline.since(cacher.env.sim.now()));
        }
        cacher.dispatched.set(event.revision);
    }
}
