//! The delay before replacing a Job's failed Pod (`backoff_utils.go`).

use crate::manager::pods::{condition, seconds};
use apimachinery::types::OrZero;
use apimachinery::types::corev1::Pod;
use sim::Duration;

/// Initial backoff; doubles with each failure.
const BASE: Duration = Duration::from_secs(10);
const MAX: Duration = Duration::from_secs(10 * 60);

/// Failures since the last success.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Backoff {
    pub failures: i64,
    /// Time of the last failure, in Unix seconds.
    pub last: i64,
}

/// Returns when the Pod terminated, became unready or was deleted, in Unix seconds.
pub(super) fn finished(pod: &Pod) -> i64 {
    let sidecars = pod.spec().init_containers().iter().filter(|c| c.restart_policy() == Some("Always"));
    let is_sidecar = |name| sidecars.clone().any(|c| c.name() == name);
    let sidecar_statuses = pod.status().init_container_statuses().iter().filter(|c| is_sidecar(c.name()));
    let statuses = pod.status().container_statuses().iter().chain(sidecar_statuses);
    let ends: Vec<i64> = statuses.map(|c| seconds(c.state().terminated().or_zero().finished_at())).collect();
    if let Some(last) = ends.iter().max().filter(|_| !ends.contains(&0)) {
        return *last;
    }
    if let Some(c) = condition(pod, "Ready").filter(|c| c.status() == "False") {
        return seconds(c.last_transition_time());
    }
    match pod.metadata().deletion_timestamp() {
        None => seconds(pod.metadata().creation_timestamp()),
        at => seconds(at) - pod.metadata().deletion_grace_period_seconds().unwrap_or(0),
    }
}

impl Backoff {
    /// Accounts for newly finished Pods.
    pub fn with(self, succeeded: &[Pod], failed: &[Pod]) -> Backoff {
        let last = |pods: &[Pod]| pods.iter().map(finished).max();
        let count = |n: usize| i64::try_from(n).unwrap_or(i64::MAX);
        match (last(succeeded), last(failed)) {
            (None, None) => self,
            (None, Some(at)) => Backoff { failures: self.failures + count(failed.len()), last: at },
            (Some(success), _) => {
                let later: Vec<i64> = failed.iter().map(finished).filter(|t| *t > success).collect();
                Backoff { failures: count(later.len()), last: later.into_iter().max().unwrap_or(0) }
            }
        }
    }

    /// Returns the remaining backoff at the given Unix time in nanoseconds.
    pub fn left(self, now: i64) -> Duration {
        if self.failures == 0 {
            return Duration::ZERO;
        }
        let doublings = u32::try_from(self.failures - 1).unwrap_or(u32::MAX).min(10);
        let passed = Duration::from_nanos(u64::try_from(now - self.last * 1_000_000_000).unwrap_or(0));
        (BASE * 2_u32.pow(doublings)).min(MAX).saturating_sub(passed)
    }
}

#[cfg(test)]
mod tests {
    use super::{Backoff, Duration};

    #[test]
    fn waits_double_up_to_ten_minutes() {
        let left = |failures| Backoff { failures, last: 100 }.left(101_000_000_000).as_secs();
        assert_eq!([0, 1, 2, 3, 6, 7, 50].map(left), [0, 9, 19, 39, 319, 599, 599]);
        assert_eq!(Backoff { failures: 1, last: 100 }.left(200_000_000_000), Duration::ZERO);
    }
}
