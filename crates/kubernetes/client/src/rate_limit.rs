//! A token bucket in virtual time (`client-go/util/flowcontrol`).

use sim::{Duration, Time};
use std::cell::Cell;

/// A sustained rate and the burst that may exceed it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RateLimit {
    /// The time in which the bucket gains one token.
    pub interval: Duration,
    /// The capacity of the bucket, in tokens.
    pub burst: u32,
}

impl RateLimit {
    /// Returns the limit of `--kube-api-qps` and `--kube-api-burst`. Both must be positive.
    pub const fn per_second(qps: u32, burst: u32) -> RateLimit {
        RateLimit { interval: Duration::from_nanos(1_000_000_000 / qps as u64), burst }
    }
}

/// A bucket that starts full.
pub(crate) struct TokenBucket {
    limit: RateLimit,
    /// When the bucket is full again, counting the tokens that have been reserved.
    full_at: Cell<Time>,
}

impl TokenBucket {
    pub fn new(limit: RateLimit) -> TokenBucket {
        TokenBucket { limit, full_at: Cell::new(Time::ZERO) }
    }

    /// Returns the time until the next token is available.
    fn delay(&self, now: Time) -> Duration {
        self.full_at.get().max(now).since(now).saturating_sub(self.limit.interval * (self.limit.burst - 1))
    }

    /// Reserves the next token and returns how long the caller must wait for it.
    pub fn reserve(&self, now: Time) -> Duration {
        let delay = self.delay(now);
        self.full_at.set(self.full_at.get().max(now) + self.limit.interval);
        delay
    }

    /// Takes a token if one is available now.
    pub fn try_accept(&self, now: Time) -> bool {
        self.delay(now).is_zero() && self.reserve(now).is_zero()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_burst_is_followed_by_the_sustained_rate() {
        let bucket = TokenBucket::new(RateLimit::per_second(20, 3));
        let delays =
            |ms| [(); 5].map(|()| bucket.reserve(Time::ZERO + Duration::from_millis(ms)).as_millis());
        assert_eq!(delays(0), [0, 0, 0, 50, 100]);
        assert_eq!(delays(150), [0, 50, 100, 150, 200]);
        assert_eq!(delays(60_000), [0, 0, 0, 50, 100]);
    }
}
