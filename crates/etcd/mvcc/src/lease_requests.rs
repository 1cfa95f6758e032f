//! Applies the lease requests that go through Raft: grant, revoke and checkpoint (etcd `server/lease/lessor.go`).

use crate::lease::MAX_LEASE_TTL;
use crate::range::KeyRange;
use crate::store::{Store, header};
use crate::write_txn::WriteTxn;
use bytes::Bytes;
use wire::etcdserverpb::{
    LeaseCheckpointRequest, LeaseCheckpointResponse, LeaseGrantRequest, LeaseGrantResponse,
    LeaseRevokeRequest, LeaseRevokeResponse,
};
use wire::rpc::{Status, errors};

impl Store {
    /// Grants a lease. The ID must be assigned before the request is proposed.
    ///
    /// # Errors
    /// The TTL is too large, or the ID is 0 or already in use.
    pub fn lease_grant(&mut self, r: &LeaseGrantRequest, now: u64) -> Result<LeaseGrantResponse, Status> {
        if r.id == 0 {
            return Err(errors::LEASE_NOT_FOUND.into());
        }
        if r.ttl > MAX_LEASE_TTL {
            return Err(errors::LEASE_TTL_TOO_LARGE.into());
        }
        if self.lessor.contains(r.id) {
            return Err(errors::LEASE_EXIST.into());
        }
        let ttl = self.lessor.grant(r.id, r.ttl, now, &mut self.tx);
        Ok(LeaseGrantResponse { header: header(self.current_rev), id: r.id, ttl, error: String::new() })
    }

    /// Revokes a lease and deletes its keys, in key order and in one revision.
    ///
    /// # Errors
    /// The lease does not exist.
    pub fn lease_revoke(&mut self, r: &LeaseRevokeRequest) -> Result<LeaseRevokeResponse, Status> {
        let Some(l) = self.lessor.get(r.id) else { return Err(errors::LEASE_NOT_FOUND.into()) };
        let keys: Vec<Bytes> = l.keys().cloned().collect();
        let mut txn = WriteTxn::begin(self);
        // The order sets the sub revisions, which are part of the rows and must be the same on every member.
        for key in keys {
            txn.delete_range(&KeyRange::Single(key));
        }
        txn.s.lessor.remove(r.id, &mut txn.s.tx);
        txn.end();
        Ok(LeaseRevokeResponse { header: header(self.current_rev) })
    }

    /// Persists the remaining TTLs of leases, ignoring unknown IDs. Never fails. etcd only proposes this if
    /// the `LeaseCheckpoint` feature gate is enabled.
    pub fn lease_checkpoint(
        &mut self,
        r: &LeaseCheckpointRequest,
    ) -> Result<LeaseCheckpointResponse, Status> {
        for c in &r.checkpoints {
            self.lessor.checkpoint(c.id, c.remaining_ttl, &mut self.tx);
        }
        Ok(LeaseCheckpointResponse { header: header(self.current_rev) })
    }
}
