//! Chooses one active process among replicas, by a Lease (`client-go/tools/leaderelection`).
//!
//! ```text
//!   candidate ──the Lease is free, or unchanged for 15 s──▶ leader, renews every 2 s ──fails for 10 s──▶ lost
//! ```
//!
//! Clocks are never compared: a candidate counts from when it last saw the Lease change. So a process that has just
//! started waits for the whole duration, however old the Lease is. The leader gives up sooner than that, which keeps
//! two from working at once.

mod lease_lock;

use crate::{Client, CoreRecorder, RequestError, now, reference};
use apimachinery::klog;
use apimachinery::types::coordinationv1::{Lease, LeaseSpec};
use lease_lock::{LeaseLock, NAMESPACE};
use sim::{Cause, Duration, Origin, Time};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// A candidate waits between its attempts for the retry period, and up to this multiple of it in addition.
const JITTER_FACTOR: f64 = 1.2;

/// Receives each line of a process's log, without a newline.
pub type Log = Rc<dyn Fn(&str)>;

/// The values of the `--leader-elect-*` flags.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Periods {
    /// How long a candidate waits for a Lease that does not change.
    pub lease_duration: Duration,
    /// How long the leader tries one renewal before it gives up.
    pub renew_deadline: Duration,
    /// The interval between renewals, and between attempts.
    pub retry_period: Duration,
}

impl Default for Periods {
    fn default() -> Periods {
        let [lease_duration, renew_deadline, retry_period] = [15, 10, 2].map(Duration::from_secs);
        Periods { lease_duration, renew_deadline, retry_period }
    }
}

impl Periods {
    /// Checks their order. The error is that of upstream's `NewLeaderElector`.
    pub fn validate(&self) -> Result<(), &'static str> {
        if self.lease_duration <= self.renew_deadline {
            Err("leaseDuration must be greater than renewDeadline")
        } else if self.renew_deadline <= self.retry_period.mul_f64(JITTER_FACTOR) {
            Err("renewDeadline must be greater than retryPeriod*JitterFactor")
        } else if self.retry_period.is_zero() {
            Err("retryPeriod must be greater than zero")
        } else {
            Ok(())
        }
    }
}

/// A process that takes part in an election.
pub struct Candidate {
    /// The name of the Lease in `kube-system`.
    pub lease: String,
    /// Its `holderIdentity`, which no other process may have.
    pub identity: String,
    /// A holder that is known to have ended, so that its Lease is free at once. Upstream has no such thing.
    pub predecessor: Option<String>,
    pub periods: Periods,
}

/// How far a process has got in an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Leadership {
    /// It has not read the Lease yet.
    Acquiring,
    /// A request of its last attempt to acquire the Lease failed.
    Retrying,
    /// Another holder's Lease is valid until this time, unless it is renewed.
    Waiting(Time),
    /// It holds the Lease.
    Leading,
    /// A request of its renewal has failed, and it gives up at this time.
    Failing(Time),
    /// It has given up.
    Lost,
}

/// Acquires, renews and releases one Lease.
pub struct LeaderElector {
    lock: LeaseLock,
    candidate: Candidate,
    events: CoreRecorder,
    log: Log,
    /// The Lease as it was last read or written, and when its spec was seen to change.
    observed: RefCell<Lease>,
    observed_at: Cell<Time>,
    leadership: Cell<Leadership>,
}

impl LeaderElector {
    /// Creates an elector, which is idle until [`LeaderElector::acquire`].
    pub fn new(api: Client, candidate: Candidate, events: CoreRecorder, log: Log) -> LeaderElector {
        // Half of the deadline leaves time for a second request after one that hangs.
        let timeout = (candidate.periods.renew_deadline / 2).max(Duration::from_secs(1));
        LeaderElector {
            lock: LeaseLock { api, name: candidate.lease.clone(), timeout },
            candidate,
            events,
            log,
            observed: RefCell::new(Lease::new()),
            observed_at: Cell::new(Time::ZERO),
            leadership: Cell::new(Leadership::Acquiring),
        }
    }

    /// Returns its `holderIdentity`.
    pub fn identity(&self) -> &str {
        &self.candidate.identity
    }

    /// Returns its present state.
    pub fn leadership(&self) -> Leadership {
        self.leadership.get()
    }

    /// Waits until this process holds the Lease.
    pub async fn acquire(&self) {
        let (sim, period) = (self.lock.api.sim(), self.candidate.periods.retry_period);
        let rng = sim.rng(&format!("{} leader election", self.candidate.lease));
        self.info(258, "Attempting to acquire leader lease...", "");
        loop {
            self.leadership.set(match self.try_acquire_or_renew(None).await {
                Some(true) => break,
                Some(false) => Leadership::Waiting(self.expiry()),
                None => Leadership::Retrying,
            });
            sim.sleep(period + period.mul_f64(JITTER_FACTOR * rng.below(1000) as f64 / 1000.0)).await;
        }
        self.leadership.set(Leadership::Leading);
        let text = format!("{} became leader", self.identity());
        self.events.event(reference(&self.observed.borrow()), true, "LeaderElection", &text);
        self.info(272, "Successfully acquired lease", "");
    }

    /// Renews the Lease, and returns once a renewal has failed. The process must then stop its work.
    pub async fn renew(&self) {
        let sim = self.lock.api.sim();
        sim.set_cause(Cause::from_origin(Origin::Periodic));
        while self.renew_once().await {
            self.leadership.set(Leadership::Leading);
            sim.tick(self.candidate.periods.retry_period).await;
        }
        self.leadership.set(Leadership::Lost);
        self.info(304, "Failed to renew lease", r#" err="context deadline exceeded""#);
    }

    /// Tries once in each retry period, until the deadline.
    async fn renew_once(&self) -> bool {
        let (sim, periods) = (self.lock.api.sim(), self.candidate.periods);
        let deadline = sim.now() + periods.renew_deadline;
        while sim.now() < deadline {
            let next = deadline.min(sim.now() + periods.retry_period);
            if self.try_acquire_or_renew(Some(deadline)).await == Some(true) {
                return true;
            }
            self.leadership.set(Leadership::Failing(deadline));
            sim.tick(next.since(sim.now())).await;
        }
        false
    }

    /// Reports whether this process now holds the Lease. Returns `None` after logging a failed request.
    async fn try_acquire_or_renew(&self, deadline: Option<Time>) -> Option<bool> {
        let sim = self.lock.api.sim();
        let (started, mut spec) =
            (sim.now(), self.spec(self.identity(), self.candidate.periods.lease_duration));
        // The holder saves a read by assuming that nobody else has written.
        if self.is_holder() && started < self.expiry() {
            let lease = self.successor(spec);
            spec = lease.spec().clone();
            if let Ok(lease) = self.lock.update(lease, deadline).await {
                self.observe(lease);
                return Some(true);
            }
            self.leadership.set(deadline.map_or(Leadership::Retrying, Leadership::Failing));
        }
        let written = match self.lock.get(deadline).await {
            Err(error) if error.is_not_found() => self.logged(
                self.lock.create(spec, deadline).await,
                477,
                "Error initially creating lease lock",
            )?,
            read => {
                self.observe(self.logged(read, 473, "Error retrieving lease lock")?);
                if self.has_other_holder() && started < self.expiry() {
                    return Some(false);
                }
                self.logged(
                    self.lock.update(self.successor(spec), deadline).await,
                    509,
                    "Failed to update lease",
                )?
            }
        };
        self.observe(written);
        Some(true)
    }

    /// Clears the holder, so that the next candidate need not wait (`ReleaseOnCancel`).
    pub async fn release(&self) {
        let read = self.lock.get(None).await;
        if read.as_ref().is_err_and(RequestError::is_not_found) {
            return self.info(334, "lease lock not found", "");
        }
        if let Some(lease) =
            self.logged(read, 331, "error retrieving resource lock").filter(|_| self.is_holder())
        {
            let spec = self
                .spec("", Duration::from_secs(1))
                .with_lease_transitions(lease.spec().lease_transitions());
            self.logged(self.lock.update(lease.with_spec(spec), None).await, 353, "Failed to release lease");
        }
    }

    /// Returns the spec of a Lease that is first acquired now.
    fn spec(&self, holder: &str, duration: Duration) -> LeaseSpec {
        let now = now(self.lock.api.sim());
        LeaseSpec::new()
            .with_holder_identity(holder)
            .with_lease_duration_seconds(duration.as_secs() as i64)
            .with_acquire_time(now)
            .with_renew_time(now)
            .with_lease_transitions(0)
    }

    /// Returns the observed Lease with `spec`, as a renewal or else as one more transition.
    fn successor(&self, mut spec: LeaseSpec) -> Lease {
        let old = self.observed.borrow().clone();
        spec.set_lease_transitions(
            old.spec().lease_transitions().unwrap_or(0) + i64::from(!self.is_holder()),
        );
        if self.is_holder() {
            spec.set_acquire_time(old.spec().acquire_time());
        }
        old.with_spec(spec)
    }

    fn observe(&self, lease: Lease) {
        if self.observed.borrow().spec() != lease.spec() {
            self.observed_at.set(self.lock.api.sim().now());
        }
        self.observed.replace(lease);
    }

    fn is_holder(&self) -> bool {
        self.observed.borrow().spec().holder_identity() == Some(self.identity())
    }

    fn has_other_holder(&self) -> bool {
        let free = [None, Some(""), Some(self.identity()), self.candidate.predecessor.as_deref()];
        !free.contains(&self.observed.borrow().spec().holder_identity())
    }

    fn expiry(&self) -> Time {
        let seconds = self.observed.borrow().spec().lease_duration_seconds().unwrap_or(0);
        self.observed_at.get() + Duration::from_secs(seconds.try_into().unwrap_or(0))
    }

    /// Logs an error as upstream does at `line` of its file.
    fn logged(&self, result: Result<Lease, RequestError>, line: u32, message: &str) -> Option<Lease> {
        let text = |error: RequestError| {
            format!("{message:?} err={} {}", klog::value(&error.message), self.lock_field())
        };
        result.map_err(|error| self.klog('E', line, &text(error))).ok()
    }

    fn info(&self, line: u32, message: &str, fields: &str) {
        self.klog('I', line, &format!("{message:?} {}{fields}", self.lock_field()));
    }

    fn lock_field(&self) -> String {
        format!(r#"lock="{NAMESPACE}/{}""#, self.candidate.lease)
    }

    fn klog(&self, severity: char, line: u32, text: &str) {
        let place = format!("leaderelection.go:{line}");
        (self.log)(&klog::line(severity, self.lock.api.sim().unix_nanos(), &place, text));
    }
}
