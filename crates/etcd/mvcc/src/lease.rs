//! Leases: attached keys are deleted when the lease expires or is revoked (etcd `server/lease/lessor.go`).
//!
//! Every member knows all leases, but only the leader's lessor (the primary) tracks expiry. It revokes
//! expired leases through Raft, so their keys are deleted at the same revision on every member. Times are
//! nanoseconds since a fixed epoch and are passed in by the caller.

use crate::backend::{BatchTx, Bucket, Write};
use bytes::Bytes;
use indexmap::IndexMap;
use prost::Message;
use std::collections::BTreeSet;
use wire::leasepb;

/// Maximum lease TTL in seconds.
pub const MAX_LEASE_TTL: i64 = 9_000_000_000;
/// Interval between scans for expired leases.
pub const EXPIRY_SCAN_NANOS: u64 = 500_000_000;
/// Maximum number of leases revoked per scan.
pub const EXPIRED_PER_SCAN: u32 = 500;
/// Maximum revocations per second.
const REVOKE_RATE: i64 = 1000;
const SECOND: i64 = 1_000_000_000;

/// A TTL and the keys attached to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lease {
    id: i64,
    ttl: i64,
    remaining_ttl: i64,
    // `None` unless this lessor is the primary.
    expiry: Option<u64>,
    items: BTreeSet<Bytes>,
}

impl Lease {
    /// Returns the lease ID, which etcdctl prints in hexadecimal.
    pub fn id(&self) -> i64 {
        self.id
    }

    /// Returns the granted TTL in seconds.
    pub fn ttl(&self) -> i64 {
        self.ttl
    }

    /// Returns the nanoseconds until expiry: negative if expired, `i64::MAX` if this lessor is not the
    /// primary.
    pub fn remaining(&self, now: u64) -> i64 {
        match self.expiry {
            None => i64::MAX,
            Some(t) => i64::try_from(i128::from(t) - i128::from(now)).unwrap_or(i64::MAX),
        }
    }

    /// Iterates over the attached keys in order.
    pub fn keys(&self) -> impl Iterator<Item = &Bytes> {
        self.items.iter()
    }

    fn refresh(&mut self, now: u64, extend: u64) {
        let ttl = if self.remaining_ttl > 0 { self.remaining_ttl } else { self.ttl };
        let ns = u64::try_from(ttl).unwrap_or(0).saturating_mul(SECOND as u64);
        self.expiry = Some(now.saturating_add(extend).saturating_add(ns));
    }

    fn row(&self) -> Write {
        let v = leasepb::Lease { id: self.id, ttl: self.ttl, remaining_ttl: self.remaining_ttl };
        Write::Put(Bucket::Lease, row_key(self.id), v.encode_to_vec().into())
    }
}

fn row_key(id: i64) -> Bytes {
    Bytes::copy_from_slice(&id.to_be_bytes())
}

/// The result of [`Lessor::renew`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Renewal {
    /// The lease was renewed for this many seconds.
    Ttl(i64),
    /// The lease does not exist. The client receives a TTL of 0.
    NotFound,
    /// This lessor is not the primary. Forward the request to the leader.
    NotPrimary,
    /// The lease has expired. Retry after it is revoked or the leader changes.
    Expired,
}

/// All leases of a member.
#[derive(Debug, Default)]
pub struct Lessor {
    leases: IndexMap<i64, Lease>,
    items: IndexMap<Bytes, i64>,
    // The time of each lease's next expiry check, indexed by ID and by time.
    due: IndexMap<i64, u64>,
    by_time: BTreeSet<(u64, i64)>,
    primary: bool,
    min_ttl: i64,
}

impl Lessor {
    /// Creates an empty lessor that raises shorter TTLs to `min_ttl` seconds.
    pub fn new(min_ttl: i64) -> Lessor {
        Lessor { min_ttl, ..Lessor::default() }
    }

    /// Returns whether this lessor tracks expiry.
    pub fn is_primary(&self) -> bool {
        self.primary
    }

    pub(crate) fn set_primary(&mut self, primary: bool) {
        self.primary = primary;
    }

    /// Returns whether the lease exists.
    pub fn contains(&self, id: i64) -> bool {
        self.leases.contains_key(&id)
    }

    /// Looks up a lease by ID.
    pub fn get(&self, id: i64) -> Option<&Lease> {
        self.leases.get(&id)
    }

    /// Returns all leases, ordered by expiry and then by ID.
    pub fn leases(&self) -> Vec<&Lease> {
        let mut all: Vec<&Lease> = self.leases.values().collect();
        all.sort_by_key(|l| (l.expiry.unwrap_or(u64::MAX), l.id));
        all
    }

    /// Returns the ID of the lease that `key` is attached to, or 0.
    pub fn lease_of(&self, key: &[u8]) -> i64 {
        self.items.get(key).copied().unwrap_or(0)
    }

    /// Adds a lease and writes its row. Returns the granted TTL.
    pub(crate) fn grant(&mut self, id: i64, ttl: i64, now: u64, tx: &mut BatchTx) -> i64 {
        let ttl = ttl.max(self.min_ttl);
        let lease = Lease { id, ttl, remaining_ttl: 0, expiry: None, items: BTreeSet::new() };
        tx.push(lease.row());
        self.leases.insert(id, lease);
        if self.primary {
            self.refresh(id, now, 0);
        }
        ttl
    }

    /// Removes a lease and deletes its row.
    pub(crate) fn remove(&mut self, id: i64, tx: &mut BatchTx) {
        self.leases.swap_remove(&id);
        self.cancel_check(id);
        tx.push(Write::Delete(Bucket::Lease, row_key(id)));
    }

    /// Persists the remaining TTL of a lease, if it exists.
    pub(crate) fn checkpoint(&mut self, id: i64, remaining_ttl: i64, tx: &mut BatchTx) {
        if let Some(l) = self.leases.get_mut(&id) {
            l.remaining_ttl = remaining_ttl;
            tx.push(l.row());
        }
    }

    pub(crate) fn attach(&mut self, id: i64, key: &Bytes) {
        if let Some(l) = self.leases.get_mut(&id) {
            l.items.insert(key.clone());
            self.items.insert(key.clone(), id);
        }
    }

    pub(crate) fn detach(&mut self, id: i64, key: &Bytes) {
        if let Some(l) = self.leases.get_mut(&id) {
            l.items.remove(key);
            self.items.swap_remove(key);
        }
    }

    /// Restores a lease from its backend row. Ignores malformed rows (`lessor.initAndRecover`).
    pub(crate) fn recover(&mut self, row: &Bytes) {
        let Ok(l) = leasepb::Lease::decode(row.clone()) else { return };
        let ttl = l.ttl.max(self.min_ttl);
        let lease =
            Lease { id: l.id, ttl, remaining_ttl: l.remaining_ttl, expiry: None, items: BTreeSet::new() };
        self.leases.insert(l.id, lease);
    }

    /// Makes this lessor the primary and restarts every TTL, adding `extend` nanoseconds (one election
    /// timeout). Expiries are spread out if too many fall within one second.
    ///
    /// Renewals are not replicated, so a new leader cannot know how much time a lease has left. It errs on the long
    /// side, since an early expiry could take a lock from a client that still relies on it (`lessor.Promote`).
    pub fn promote(&mut self, now: u64, extend: u64) {
        self.primary = true;
        let ids: Vec<i64> = self.leases.keys().copied().collect();
        for id in ids {
            self.refresh(id, now, extend);
        }
        if (self.leases.len() as i64) < REVOKE_RATE {
            return;
        }
        // Leases with equal TTLs now share one expiry time, and each revocation is a Raft proposal.
        let all: Vec<(i64, i64)> = self.leases().iter().map(|l| (l.id, l.remaining(now))).collect();
        let mut base = all[0].1;
        let mut next = base + SECOND;
        let mut expires = 0;
        let per_second = REVOKE_RATE * 3 / 4;
        for (id, remaining) in all {
            if remaining > next {
                base = remaining;
                next = base + SECOND;
                expires = 1;
                continue;
            }
            expires += 1;
            if expires <= per_second {
                continue;
            }
            let delay = SECOND * expires / per_second - (remaining - base);
            next = base + delay;
            self.refresh(id, now, extend.saturating_add_signed(delay));
        }
    }

    /// Stops tracking expiry after the member loses leadership (`lessor.Demote`).
    pub fn demote(&mut self) {
        self.primary = false;
        for l in self.leases.values_mut() {
            l.expiry = None;
        }
        self.due.clear();
        self.by_time.clear();
    }

    fn refresh(&mut self, id: i64, now: u64, extend: u64) {
        if let Some(l) = self.leases.get_mut(&id) {
            l.refresh(now, extend);
            let t = l.expiry.unwrap_or(u64::MAX);
            self.schedule_check(id, t);
        }
    }

    fn schedule_check(&mut self, id: i64, t: u64) {
        if let Some(old) = self.due.insert(id, t) {
            self.by_time.remove(&(old, id));
        }
        self.by_time.insert((t, id));
    }

    fn cancel_check(&mut self, id: i64) {
        if let Some(t) = self.due.swap_remove(&id) {
            self.by_time.remove(&(t, id));
        }
    }

    /// Renews a lease. Renewals bypass Raft, so only the primary can handle them.
    pub fn renew(&mut self, id: i64, now: u64) -> Renewal {
        if !self.primary {
            return Renewal::NotPrimary;
        }
        let Some(l) = self.leases.get_mut(&id) else { return Renewal::NotFound };
        // Its revocation may already be in the log, and would break the promise of a new TTL (`lessor.Renew`).
        if l.remaining(now) <= 0 {
            return Renewal::Expired;
        }
        let ttl = l.ttl;
        self.refresh(id, now, 0);
        Renewal::Ttl(ttl)
    }

    /// Returns up to `limit` expired leases, or none if this lessor is not the primary. A lease that is not
    /// revoked is returned again after `retry` nanoseconds (`lessor.findExpiredLeases`).
    pub fn expired(&mut self, now: u64, limit: u32, retry: u64) -> Vec<i64> {
        let mut out = Vec::new();
        while self.primary && (out.len() as u64) < u64::from(limit) {
            let Some(&(t, id)) = self.by_time.first() else { break };
            let Some(l) = self.leases.get(&id) else {
                self.cancel_check(id);
                continue;
            };
            if now < t {
                break;
            }
            let expired = l.remaining(now) <= 0;
            // The lease stays scheduled because the proposal to revoke it can be lost.
            self.schedule_check(id, now.saturating_add(retry.max(1)));
            if expired {
                out.push(id);
            }
        }
        out
    }

    /// Returns the earliest time at which [`Lessor::expired`] can return a lease.
    pub fn next_expiry(&self) -> Option<u64> {
        self.by_time.first().map(|(t, _)| *t)
    }
}

#[cfg(test)]
mod tests;
