//! The Cluster service (etcd `server/etcdserver/api/v3rpc/member.go`).

use super::{Credentials, http, leader, lease};
use crate::auth::AuthInfo;
use crate::id;
use crate::member::Member;
use crate::membership::MemberInfo;
use sim::{Ctx, Time};
use std::rc::Rc;
use wire::etcdserverpb::*;
use wire::http::Request;
use wire::raftpb::{
    CONF_CHANGE_ADD_LEARNER_NODE, CONF_CHANGE_ADD_NODE, CONF_CHANGE_REMOVE_NODE, CONF_CHANGE_UPDATE_NODE,
    ConfChange,
};
use wire::rpc::{Status, errors};

pub(super) async fn member_list(
    m: &Rc<Member>,
    caller: &AuthInfo,
    ctx: Option<Ctx>,
    r: MemberListRequest,
) -> Result<MemberListResponse, Status> {
    if r.linearizable {
        super::range::read_index(m, ctx).await?;
    }
    m.require_user(caller)?;
    // Headers of this service have no revision.
    Ok(MemberListResponse { header: Some(m.member_header()), members: m.membership.borrow().list() })
}

pub(super) async fn member_add(
    m: &Rc<Member>,
    credentials: &Credentials,
    ctx: Option<Ctx>,
    r: MemberAddRequest,
) -> Result<MemberAddResponse, Status> {
    let peer_urls = etcd_client::parse_urls(&r.peer_urls).map_err(|_| errors::MEMBER_BAD_URLS)?;
    let caller = m.auth_info(credentials).await?;
    m.auth.borrow().check_admin(&caller)?;
    m.may_add(r.is_learner)?;
    let id = id::joining_id(&peer_urls, m.sim.unix_nanos().div_euclid(1_000_000_000));
    let info = MemberInfo { id, peer_urls, is_learner: r.is_learner, ..MemberInfo::default() };
    let kind = if r.is_learner { CONF_CHANGE_ADD_LEARNER_NODE } else { CONF_CHANGE_ADD_NODE };
    let members = m.configure(ctx, change(kind, id, Some(&info))).await?;
    Ok(MemberAddResponse { header: Some(m.member_header()), member: Some(info.to_member()), members })
}

fn change(r#type: i32, node_id: u64, info: Option<&MemberInfo>) -> ConfChange {
    ConfChange { r#type, node_id, context: info.map(MemberInfo::to_json), ..ConfChange::default() }
}

pub(super) async fn member_remove(
    m: &Rc<Member>,
    caller: &AuthInfo,
    ctx: Option<Ctx>,
    r: MemberRemoveRequest,
) -> Result<MemberRemoveResponse, Status> {
    m.auth.borrow().check_admin(caller)?;
    m.may_remove(r.id)?;
    let members = m.configure(ctx, change(CONF_CHANGE_REMOVE_NODE, r.id, None)).await?;
    Ok(MemberRemoveResponse { header: Some(m.member_header()), members })
}

pub(super) async fn member_update(
    m: &Rc<Member>,
    caller: &AuthInfo,
    ctx: Option<Ctx>,
    r: MemberUpdateRequest,
) -> Result<MemberUpdateResponse, Status> {
    m.auth.borrow().check_admin(caller)?;
    let info = MemberInfo { id: r.id, peer_urls: r.peer_urls, ..MemberInfo::default() };
    let members = m.configure(ctx, change(CONF_CHANGE_UPDATE_NODE, r.id, Some(&info))).await?;
    Ok(MemberUpdateResponse { header: Some(m.member_header()), members })
}

pub(super) async fn member_promote(
    m: &Rc<Member>,
    credentials: &Credentials,
    caller: &AuthInfo,
    ctx: Option<Ctx>,
    r: MemberPromoteRequest,
) -> Result<MemberPromoteResponse, Status> {
    let deadline = m.sim.now() + m.config.request_timeout();
    while m.sim.now() < deadline {
        let members = match promote_local(m, caller, ctx, r.id).await {
            // Only the leader knows the learner's progress.
            Err(s) if s.is(errors::NOT_LEADER) => promote_at_leader(m, credentials, r.id, deadline).await?,
            result => Some(result?),
        };
        if let Some(members) = members {
            return Ok(MemberPromoteResponse { header: Some(m.member_header()), members });
        }
        m.sim.sleep(leader::RETRY).await;
    }
    Err(errors::TIMEOUT.into())
}

/// Forwards a promotion with the caller's token. Returns the new member list, or `None` if the caller should retry.
async fn promote_at_leader(
    m: &Member,
    credentials: &Credentials,
    id: u64,
    deadline: Time,
) -> Result<Option<Vec<wire::etcdserverpb::Member>>, Status> {
    let mut req = Request::new("POST", format!("{}{id}", http::PROMOTE)).with_body(Vec::new());
    req.headers.extend(credentials.token.clone().map(|token| ("Authorization".to_owned(), token)));
    match leader::post(m, req, deadline).await? {
        Some((200, _)) => {
            m.linearizable_read().await?;
            Ok(Some(m.membership.borrow().list()))
        }
        Some((404, _)) => Err(errors::MEMBER_NOT_FOUND.into()),
        Some((412, body)) if body.starts_with(errors::LEARNER_NOT_READY.text.as_bytes()) => {
            Err(errors::LEARNER_NOT_READY.into())
        }
        Some((412, _)) => Err(errors::MEMBER_NOT_LEARNER.into()),
        _ => Ok(None),
    }
}

pub(super) async fn promote_local(
    m: &Rc<Member>,
    caller: &AuthInfo,
    ctx: Option<Ctx>,
    id: u64,
) -> Result<Vec<wire::etcdserverpb::Member>, Status> {
    m.auth.borrow().check_admin(caller)?;
    lease::wait_for_applied_index(m).await?;
    m.may_promote(id)?;
    let info = MemberInfo { id, is_promote: true, ..MemberInfo::default() };
    m.configure(ctx, change(CONF_CHANGE_ADD_NODE, id, Some(&info))).await
}
