//! Leases for objects with a TTL. Objects written close together share a lease (`etcd3/lease_manager.go`).
//!
//! A lease is granted for `ttl + reuse`, where `reuse` is 5% of the TTL, capped by
//! `--lease-reuse-duration-seconds`. Up to 1000 objects use it, as long as each lives for at least its TTL
//! and at most `reuse` longer.

use crate::env::Env;
use etcd_client::Client;
use futures::lock::Mutex;
use metrics::Labels;
use sim::{Ctx, Time};
use std::time::Duration;
use wire::etcdserverpb::LeaseGrantRequest;
use wire::rpc::Status;

const MAX_OBJECTS: u64 = 1000;

#[derive(Default)]
struct Lease {
    id: i64,
    expires: Time,
    objects: u64,
}

/// Grants leases and reuses the most recent one.
pub struct LeaseManager {
    reuse_seconds: i64,
    /// Locked during a grant, so that concurrent writes wait for that lease.
    previous: Mutex<Lease>,
}

impl LeaseManager {
    /// Creates a manager that reuses a lease for at most `reuse_seconds`.
    pub fn new(reuse_seconds: i64) -> LeaseManager {
        LeaseManager { reuse_seconds, previous: Mutex::default() }
    }

    /// Returns the ID of a lease that lasts at least `ttl` seconds, or 0 if there is no TTL.
    pub(super) async fn get(
        &self,
        env: &Env,
        client: &Client,
        ctx: Option<Ctx>,
        ttl: i64,
    ) -> Result<i64, Status> {
        if ttl <= 0 {
            return Ok(0);
        }
        let reuse = (ttl / 20).min(self.reuse_seconds).max(0);
        let mut p = self.previous.lock().await;
        let now = env.sim.now();
        let until = now + Duration::from_secs(ttl.unsigned_abs());
        let slack = Duration::from_secs(reuse.unsigned_abs());
        p.objects += 1;
        if until < p.expires && until + slack >= p.expires && p.objects <= MAX_OBJECTS {
            return Ok(p.id);
        }
        let granted = ttl + reuse;
        let response = client.lease_grant(ctx, LeaseGrantRequest { ttl: granted, id: 0 }).await?;
        env.metrics.observe("etcd_lease_object_counts", Labels::new(), p.objects as f64);
        *p =
            Lease { id: response.id, expires: now + Duration::from_secs(granted.unsigned_abs()), objects: 1 };
        Ok(response.id)
    }
}
