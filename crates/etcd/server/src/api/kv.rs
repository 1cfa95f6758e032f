//! The KV service (etcd `server/etcdserver/api/v3rpc/key.go`, `quota.go`, `server/etcdserver/v3_server.go`).

use super::{Call, Credentials};
use crate::auth::AuthInfo;
use crate::member::{ApplyResponse, Member, put_cost, txn_cost};
use sim::Ctx;
use std::rc::Rc;
use wire::etcdserverpb::*;
use wire::rpc::{Code, Status, errors};

/// Returns the error for an apply result that does not match its request, which indicates a bug.
pub(super) fn unexpected_result() -> Status {
    Status::new(Code::Internal, "etcdserver: unexpected apply result")
}

pub(super) fn fill_header(m: &Member, header: &mut Option<ResponseHeader>) {
    let revision = header.map_or(0, |h| h.revision);
    *header = Some(m.header(revision));
}

pub(super) async fn range(
    m: &Rc<Member>,
    credentials: &Credentials,
    ctx: Option<Ctx>,
    r: RangeRequest,
) -> Result<RangeResponse, Status> {
    if m.is_learner() && !r.serializable {
        return Err(errors::NOT_SUPPORTED_FOR_LEARNER.into());
    }
    mvcc::validate::range_request(&r)?;
    let caller = &m.auth_info(credentials).await?;
    let mut resp = super::range::range(m, caller, ctx, &r, false).await?.remove(0);
    fill_header(m, &mut resp.header);
    Ok(resp)
}

pub(super) async fn range_stream(call: &mut Call) -> Result<(), Status> {
    let m = call.m.clone();
    let Some((r, ctx)) = call.next::<RangeRequest>().await? else {
        return Err(Status::new(Code::Internal, "grpc: no message received"));
    };
    mvcc::validate::range_stream_request(&r)?;
    let caller = &m.auth_info(&call.credentials).await?;
    for mut chunk in super::range::range(&m, caller, ctx, &r, true).await? {
        chunk.header = chunk.header.map(|header| m.header(header.revision));
        call.send(&RangeStreamResponse { range_response: Some(chunk) }, ctx);
    }
    Ok(())
}

pub(super) async fn put(
    m: &Rc<Member>,
    credentials: &Credentials,
    ctx: Option<Ctx>,
    r: PutRequest,
) -> Result<PutResponse, Status> {
    m.check_quota(put_cost(&r)).await?;
    mvcc::validate::put_request(&r)?;
    let caller = &m.auth_info(credentials).await?;
    let req = InternalRaftRequest { put: Some(r), ..Default::default() };
    let ApplyResponse::Put(mut resp) = m.raft_request_as(caller, ctx, req).await? else {
        return Err(unexpected_result());
    };
    fill_header(m, &mut resp.header);
    Ok(resp)
}

pub(super) async fn delete_range(
    m: &Rc<Member>,
    credentials: &Credentials,
    ctx: Option<Ctx>,
    r: DeleteRangeRequest,
) -> Result<DeleteRangeResponse, Status> {
    mvcc::validate::delete_request(&r)?;
    let caller = &m.auth_info(credentials).await?;
    let req = InternalRaftRequest { delete_range: Some(r), ..Default::default() };
    let ApplyResponse::DeleteRange(mut resp) = m.raft_request_as(caller, ctx, req).await? else {
        return Err(unexpected_result());
    };
    fill_header(m, &mut resp.header);
    Ok(resp)
}

pub(super) async fn txn(
    m: &Rc<Member>,
    credentials: &Credentials,
    ctx: Option<Ctx>,
    r: TxnRequest,
) -> Result<TxnResponse, Status> {
    m.check_quota(txn_cost(&r)).await?;
    mvcc::validate::txn_request(&r, m.config.max_txn_ops)?;
    let caller = &m.auth_info(credentials).await?;
    let mut resp = if mvcc::txn::is_readonly(&r) {
        super::range::read_only_txn(m, caller, ctx, &r).await?
    } else {
        let req = InternalRaftRequest { txn: Some(r), ..Default::default() };
        let ApplyResponse::Txn(resp) = m.raft_request_as(caller, ctx, req).await? else {
            return Err(unexpected_result());
        };
        resp
    };
    fill_header(m, &mut resp.header);
    Ok(resp)
}

pub(super) async fn compact(
    m: &Rc<Member>,
    caller: &AuthInfo,
    ctx: Option<Ctx>,
    r: CompactionRequest,
) -> Result<CompactionResponse, Status> {
    m.auth.borrow().check_admin(caller)?;
    let req = InternalRaftRequest { compaction: Some(r), ..Default::default() };
    let ApplyResponse::Compaction(mut resp) = m.raft_request_as(caller, ctx, req).await? else {
        return Err(unexpected_result());
    };
    if r.physical {
        // Wait until the rows are deleted and the deletion is durable.
        let deleted = || m.store.borrow().finished_compaction() >= Some(r.revision);
        m.raft.apply.until(deleted).await;
        // As in etcd, one more commit makes the freed pages reusable.
        m.commit();
        m.sync_backend().await;
    }
    fill_header(m, &mut resp.header);
    Ok(resp)
}
