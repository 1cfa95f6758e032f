//! Whether the scheduler and the controllers do their work.

use super::{Check, Situation, doubt, no, uncertain};
use crate::source::has_missed_restore;
use controllers::Daemon;
use kube_client::Informer;
use kube_client::leader_election::Leadership;
use protocol::query::availability::{Reason, Verdict, Wait, Works};
use sim::Duration;

/// A daemon that starts with the API server has its first requests denied, and has repeated them within this time.
const START_UP: Duration = Duration::from_secs(5);

impl Situation<'_> {
    /// `writes` is the check of the API server that the daemon uses.
    pub(super) fn daemon(&self, daemon: Daemon, writes: &Check) -> Check {
        let name = || daemon.name().to_owned();
        self.require_running(daemon.name())?;
        let instance =
            self.world.controllers().and_then(|all| all.instance(daemon)).ok_or(no(Reason::Off))?;
        let (leadership, informers) = (instance.leadership(), instance.informers());
        let can_write = !writes.as_ref().is_err_and(|verdict| verdict.works == Works::No);
        let deadline = match leadership {
            // The scheduler keeps working while it tries to release its Lease.
            Some(Leadership::Lost) if can_write => return Err(uncertain(Reason::LeaseLost(name()))),
            Some(Leadership::Lost) => return Err(no(Reason::LeaseLost(name()))),
            Some(Leadership::Failing(deadline)) => self.until(Wait::RenewDeadline, deadline),
            _ => None,
        };
        let is_candidate =
            matches!(leadership, Some(Leadership::Acquiring | Leadership::Retrying | Leadership::Waiting(_)));
        if !can_write {
            let reason = match is_candidate {
                true if !informers.iter().all(Informer::has_synced) => Reason::CannotList,
                true => Reason::CannotAcquire,
                false => Reason::CannotWrite,
            };
            return Err(Verdict { wait: deadline, ..no(reason(name())) });
        }
        if let Some(Leadership::Waiting(expiry)) = leadership {
            return Err(Verdict {
                wait: self.until(Wait::LeaseExpiry, expiry),
                ..no(Reason::AwaitsLease(name()))
            });
        }
        if let Some(retry) = informers.iter().filter_map(Informer::retry_at).max() {
            // The scheduler lists everything before it asks for its Lease.
            let is_blocked = is_candidate || informers.iter().all(|informer| informer.retry_at().is_some());
            if !is_blocked && instance.uptime() < START_UP {
                return Err(uncertain(Reason::Starting(name())));
            }
            let works = if is_blocked { Works::No } else { Works::Uncertain };
            return Err(Verdict {
                works,
                reason: Reason::NotWatching(name()),
                wait: self.until(Wait::Retry, retry),
            });
        }
        if leadership == Some(Leadership::Retrying) {
            return Err(no(Reason::AcquireFailed(name())));
        }
        if is_candidate {
            return Err(no(Reason::AwaitsLease(name())));
        }
        // After a restore, what it knows of the Nodes may be wrong too.
        let events = self.require_events(&informers, name());
        if instance.lacks_nodes() && events.is_ok() {
            return Err(no(Reason::NoNodes));
        }
        if deadline.is_some() {
            return Err(Verdict { wait: deadline, ..uncertain(Reason::CannotRenew(name())) });
        }
        writes.clone()?;
        events?;
        Ok(if leadership.is_some() { Reason::Leading(name()) } else { Reason::Running(name()) })
    }

    /// Fails if the open watches of a process may not receive the next events.
    fn require_events(&self, informers: &[Informer], process: String) -> Result<(), Verdict> {
        doubt(self.is_held(|_| false), Reason::Held)?;
        if let Some(server) =
            self.world.apiservers().iter().find(|server| has_missed_restore(self.world, server))
        {
            return Err(uncertain(Reason::MissedRestore(server.instance().name())));
        }
        doubt(
            informers.iter().any(|informer| self.has_missed_restore(informer)),
            Reason::MissedRestore(process),
        )
    }
}
