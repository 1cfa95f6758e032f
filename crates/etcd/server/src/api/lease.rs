//! The Lease service (etcd `server/etcdserver/api/v3rpc/lease.go`, `server/etcdserver/v3_server.go`,
//! `server/lease/leasehttp`).
//!
//! Grants and revocations go through Raft. Renewals and TTL queries are forwarded to the leader.

use super::Call;
use super::kv::{fill_header, unexpected_result};
use super::leader::{self, RETRY};
use crate::auth::AuthInfo;
use crate::member::{ApplyResponse, Member};
use core::pin::pin;
use core::time::Duration;
use futures::future::select;
use mvcc::Renewal;
use prost::Message;
use sim::Ctx;
use std::rc::Rc;
use wire::etcdserverpb::*;
use wire::http::Request;
use wire::leasepb::{LeaseInternalRequest, LeaseInternalResponse};
use wire::rpc::{Code, Status, errors};

/// How long a member waits for its committed entries to be applied before it looks up a lease or a learner.
const APPLY_TIMEOUT: Duration = Duration::from_secs(1);

/// Waits until the entries committed so far are applied. A follower may have acknowledged a grant among them.
///
/// # Errors
/// That takes longer than [`APPLY_TIMEOUT`].
pub(super) async fn wait_for_applied_index(m: &Member) -> Result<(), Status> {
    let committed = m.raft.committed.get();
    let applied = m.raft.apply.until(|| m.raft.applied.get() >= committed);
    m.sim.timeout(APPLY_TIMEOUT, applied).await.map_err(|_| errors::TIMEOUT_WAIT_APPLIED_INDEX.into())
}

/// Returns the error for a renewal on a member that does not track expiry. etcd maps it to no gRPC code.
pub(super) fn not_primary() -> Status {
    Status::new(Code::Unknown, "not a primary lessor")
}

/// Checks that the caller may read every key attached to a lease.
fn may_read_keys(m: &Member, caller: &AuthInfo, id: i64) -> Result<(), Status> {
    let (auth, store) = (m.auth.borrow(), m.store.borrow());
    if auth.check_admin(caller).is_ok() {
        return Ok(());
    }
    let mut keys = store.lessor().get(id).into_iter().flat_map(|l| l.keys());
    keys.try_for_each(|k| auth.may_read(caller, k, &[]))
}

pub(super) async fn grant(
    m: &Rc<Member>,
    caller: &AuthInfo,
    ctx: Option<Ctx>,
    mut r: LeaseGrantRequest,
) -> Result<LeaseGrantResponse, Status> {
    m.check_quota(crate::member::LEASE_COST).await?;
    m.require_user(caller)?;
    while r.id == 0 {
        r.id = (m.ids.next_id() & (u64::MAX >> 1)) as i64;
    }
    let req = InternalRaftRequest { lease_grant: Some(r), ..Default::default() };
    let ApplyResponse::LeaseGrant(mut resp) = m.raft_request_as(caller, ctx, req).await? else {
        return Err(unexpected_result());
    };
    fill_header(m, &mut resp.header);
    Ok(resp)
}

pub(super) async fn revoke(
    m: &Rc<Member>,
    caller: &AuthInfo,
    ctx: Option<Ctx>,
    r: LeaseRevokeRequest,
) -> Result<LeaseRevokeResponse, Status> {
    m.require_user(caller)?;
    let req = InternalRaftRequest { lease_revoke: Some(r), ..Default::default() };
    let ApplyResponse::LeaseRevoke(mut resp) = m.raft_request_as(caller, ctx, req).await? else {
        return Err(unexpected_result());
    };
    fill_header(m, &mut resp.header);
    Ok(resp)
}

pub(super) async fn leases(
    m: &Rc<Member>,
    caller: &AuthInfo,
    _: LeaseLeasesRequest,
) -> Result<LeaseLeasesResponse, Status> {
    m.require_user(caller)?;
    for lease in m.store.borrow().lessor().leases() {
        may_read_keys(m, caller, lease.id())?;
    }
    let list = m.store.borrow().lessor().leases().iter().map(|l| LeaseStatus { id: l.id() }).collect();
    Ok(LeaseLeasesResponse { header: Some(m.header(0)), leases: list })
}

pub(super) async fn keep_alive(call: &mut Call) -> Result<(), Status> {
    let m = call.m.clone();
    while let Some((req, ctx)) = call.next::<LeaseKeepAliveRequest>().await? {
        let caller = m.auth_info(&call.credentials).await?;
        m.require_user(&caller)?;
        m.auth.borrow().may_use_lease(&caller, req.id, m.store.borrow().lessor())?;
        let header = Some(m.header(0));
        let ttl = match renew(&m, req.id).await {
            Ok(ttl) => ttl,
            Err(s) if s.is(errors::LEASE_NOT_FOUND) => 0,
            Err(s) => return Err(s),
        };
        call.send(&LeaseKeepAliveResponse { header, id: req.id, ttl }, ctx);
    }
    Ok(())
}

/// Renews a lease, forwarding the request to the leader if necessary (etcd `LeaseRenew`).
async fn renew(m: &Rc<Member>, id: i64) -> Result<i64, Status> {
    let deadline = m.sim.now() + m.config.request_timeout();
    while m.sim.now() < deadline {
        if m.is_leader() {
            if !m.ensure_leadership().await {
                return Err(not_primary());
            }
            let is_known = m.store.borrow().lessor().contains(id);
            if !is_known {
                wait_for_applied_index(m).await?;
            }
            if let Some(result) = renew_local(m, id).await {
                return result;
            }
        }
        let body = LeaseKeepAliveRequest { id }.encode_to_vec();
        match leader::post(m, Request::new("POST", "/leases").with_body(body), deadline).await? {
            Some((200, body)) => {
                let r = LeaseKeepAliveResponse::decode(body).unwrap_or_default();
                return if r.ttl > 0 { Ok(r.ttl) } else { Err(errors::LEASE_NOT_FOUND.into()) };
            }
            Some((404, _)) => return Err(errors::LEASE_NOT_FOUND.into()),
            _ => m.sim.sleep(RETRY).await,
        }
    }
    Err(errors::TIMEOUT.into())
}

/// Renews a lease locally, or returns `None` if this member's lessor is not the primary. For an expired lease, it
/// waits until the lease is revoked or the lessor is demoted.
pub(super) async fn renew_local(m: &Rc<Member>, id: i64) -> Option<Result<i64, Status>> {
    loop {
        let renewal = m.store.borrow_mut().lessor_mut().renew(id, m.nanos());
        match renewal {
            Renewal::Ttl(ttl) => {
                m.metrics.lease_renewed.inc();
                return Some(Ok(ttl));
            }
            Renewal::NotFound => return Some(Err(errors::LEASE_NOT_FOUND.into())),
            Renewal::NotPrimary => return None,
            Renewal::Expired => {
                let applied = m.raft.apply.changed_since(m.raft.apply.count());
                let role_changed = m.raft.soft.changed_since(m.raft.soft.count());
                select(pin!(applied), pin!(role_changed)).await;
            }
        }
    }
}

pub(super) async fn time_to_live(
    m: &Rc<Member>,
    caller: &AuthInfo,
    r: LeaseTimeToLiveRequest,
) -> Result<LeaseTimeToLiveResponse, Status> {
    m.require_user(caller)?;
    if r.keys {
        may_read_keys(m, caller, r.id)?;
    }
    let auth_revision = m.auth.borrow().revision();
    let resp = time_to_live_at_leader(m, r).await?;
    let auth = m.auth.borrow();
    if r.keys && auth.enabled() && auth.revision() != auth_revision {
        return Err(errors::AUTH_OLD_REVISION.into());
    }
    Ok(resp)
}

/// Reads a lease's TTL, forwarding the request to the leader if necessary (etcd `leaseTimeToLive`).
async fn time_to_live_at_leader(
    m: &Member,
    r: LeaseTimeToLiveRequest,
) -> Result<LeaseTimeToLiveResponse, Status> {
    let deadline = m.sim.now() + m.config.request_timeout();
    while m.sim.now() < deadline {
        if m.is_leader() {
            wait_for_applied_index(m).await?;
            return time_to_live_local(m, &r).ok_or_else(|| errors::LEADER_CHANGED.into());
        }
        let body = LeaseInternalRequest { lease_time_to_live_request: Some(r) }.encode_to_vec();
        if let Some((200, body)) =
            leader::post(m, Request::new("POST", "/leases/internal").with_body(body), deadline).await?
            && let Ok(LeaseInternalResponse { lease_time_to_live_response: Some(mut resp) }) =
                LeaseInternalResponse::decode(body)
        {
            resp.header = Some(m.header(0));
            return Ok(resp);
        }
        m.sim.sleep(RETRY).await;
    }
    Err(errors::TIMEOUT.into())
}

/// Reads a lease's TTL from the local lessor, or returns `None` if that is not the primary and so does not know it.
/// An unknown lease has a TTL of -1, and one that has expired but is not revoked yet counts below zero.
pub(super) fn time_to_live_local(m: &Member, r: &LeaseTimeToLiveRequest) -> Option<LeaseTimeToLiveResponse> {
    let header = Some(m.header(0));
    let store = m.store.borrow();
    let Some(l) = store.lessor().get(r.id) else {
        return Some(LeaseTimeToLiveResponse { header, id: r.id, ttl: -1, ..Default::default() });
    };
    store.lessor().is_primary().then(|| LeaseTimeToLiveResponse {
        header,
        id: r.id,
        ttl: l.remaining(m.nanos()) / 1_000_000_000,
        granted_ttl: l.ttl(),
        keys: if r.keys { l.keys().cloned().collect() } else { Vec::new() },
    })
}
