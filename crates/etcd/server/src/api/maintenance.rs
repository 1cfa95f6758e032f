//! The Maintenance service (etcd `server/etcdserver/api/v3rpc/maintenance.go`).
//!
//! Not modelled here: downgrades, apart from validation.

use super::Call;
use super::kv::unexpected_result;
use crate::auth::AuthInfo;
use crate::member::{ApplyResponse, Member};
use sha2::{Digest, Sha256};
use std::rc::Rc;
use trace::Attribute;
use upstream::ETCD;
use wire::etcdserverpb::downgrade_request::DowngradeAction;
use wire::etcdserverpb::*;
use wire::rpc::{Code, Status, errors};

pub(super) async fn status(
    m: &Rc<Member>,
    caller: &AuthInfo,
    _: StatusRequest,
) -> Result<StatusResponse, Status> {
    m.require_user(caller)?;
    let mut problems = Vec::new();
    if m.raft.lead.get() == raft::NONE {
        problems.push(errors::NO_LEADER.text.to_owned());
    }
    for (id, kind) in m.alarms.borrow().iter() {
        let kind = AlarmType::try_from(*kind).map_or("", AlarmType::as_str_name);
        problems.push(format!("memberID:{id}  alarm:{kind}"));
    }
    let backend = m.backend.borrow();
    let rows = backend.rows();
    Ok(StatusResponse {
        header: Some(m.header(0)),
        version: ETCD.to_string(),
        db_size: rows.size() as i64,
        db_size_in_use: rows.size_in_use() as i64,
        leader: m.raft.lead.get(),
        raft_index: m.raft.committed.get(),
        raft_term: m.raft.applied_term.get(),
        raft_applied_index: m.raft.applied.get(),
        errors: problems,
        is_learner: m.is_learner(),
        storage_version: m.storage_version().unwrap_or_default(),
        db_size_quota: m.config.quota_backend_bytes as i64,
        downgrade_info: Some(DowngradeInfo::default()),
    })
}

pub(super) async fn alarm(
    m: &Rc<Member>,
    caller: &AuthInfo,
    ctx: Option<sim::Ctx>,
    r: AlarmRequest,
) -> Result<AlarmResponse, Status> {
    if r.action == alarm_request::AlarmAction::Get as i32 {
        m.require_user(caller)?;
    } else {
        m.auth.borrow().check_admin(caller)?;
    }
    let req = InternalRaftRequest { alarm: Some(r), ..Default::default() };
    let ApplyResponse::Alarm(mut resp) = m.raft_request_as(caller, ctx, req).await? else {
        return Err(unexpected_result());
    };
    resp.header = Some(m.header(0));
    Ok(resp)
}

pub(super) async fn hash_kv(
    m: &Rc<Member>,
    caller: &AuthInfo,
    r: HashKVRequest,
) -> Result<HashKVResponse, Status> {
    m.auth.borrow().check_admin(caller)?;
    m.backend_available().await;
    let (h, revision) = m.store.borrow().hash_by_rev(r.revision)?;
    Ok(HashKVResponse {
        header: Some(m.header(revision)),
        hash: h.hash,
        compact_revision: h.compact_revision,
        hash_revision: h.revision,
    })
}

pub(super) async fn hash(m: &Rc<Member>, caller: &AuthInfo, _: HashRequest) -> Result<HashResponse, Status> {
    m.auth.borrow().check_admin(caller)?;
    m.backend_available().await;
    m.commit();
    let hash = m.backend.borrow().rows().hash();
    Ok(HashResponse { header: Some(m.header(0)), hash })
}

/// Defragments the backend, releasing the space freed by compaction.
pub(super) async fn defragment(
    m: &Rc<Member>,
    caller: &AuthInfo,
    ctx: Option<sim::Ctx>,
    _: DefragmentRequest,
) -> Result<DefragmentResponse, Status> {
    m.auth.borrow().check_admin(caller)?;
    let size = || m.backend.borrow().rows().size();
    let before = size();
    m.defragment().await;
    if let Some(ctx) = ctx {
        m.sim.trace().record(ctx, Attribute::Defragmented { before, after: size() });
    }
    Ok(DefragmentResponse::default())
}

pub(super) async fn move_leader(
    m: &Rc<Member>,
    caller: &AuthInfo,
    r: MoveLeaderRequest,
) -> Result<MoveLeaderResponse, Status> {
    m.auth.borrow().check_admin(caller)?;
    if m.id != m.raft.lead.get() {
        return Err(errors::NOT_LEADER.into());
    }
    m.move_leader(r.target_id).await?;
    Ok(MoveLeaderResponse::default())
}

/// Returns the major and minor number of a semantic version, whose patch number may be missing (etcd
/// `convertToClusterVersion`).
fn minor_version(text: &str) -> Option<(u64, u64)> {
    let is_identifier =
        |part: &str| !part.is_empty() && part.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
    let is_suffix = |suffix: &str| suffix.is_empty() || suffix.split('.').all(is_identifier);
    let (rest, build) = text.split_once('+').unwrap_or((text, ""));
    let (numbers, prerelease) = rest.split_once('-').unwrap_or((rest, ""));
    match numbers.split('.').map(|n| n.parse().ok()).collect::<Option<Vec<u64>>>()?[..] {
        [major, minor] if numbers == text => Some((major, minor)),
        [major, minor, _] if is_suffix(prerelease) && is_suffix(build) => Some((major, minor)),
        _ => None,
    }
}

/// Validates a downgrade. Only the previous minor version is a valid target.
pub(super) async fn downgrade(
    m: &Rc<Member>,
    caller: &AuthInfo,
    r: DowngradeRequest,
) -> Result<DowngradeResponse, Status> {
    m.auth.borrow().check_admin(caller)?;
    let action = DowngradeAction::try_from(r.action)
        .map_err(|_| Status::new(Code::Unknown, "etcdserver: unknown method"))?;
    let cluster = m.membership.borrow().cluster_version.clone().and_then(|v| minor_version(&v));
    let (major, current) = cluster.ok_or(errors::CLUSTER_VERSION_UNAVAILABLE)?;
    // As in etcd, canceling succeeds even if no downgrade is in progress, or the read fails.
    if action == DowngradeAction::Cancel {
        let _ = m.linearizable_read().await;
        return Ok(DowngradeResponse { header: Some(m.header(0)), version: format!("{major}.{current}") });
    }
    let target = minor_version(&r.version).ok_or(errors::WRONG_DOWNGRADE_VERSION_FORMAT)?;
    m.linearizable_read().await?;
    if target != (major, current.saturating_sub(1)) {
        return Err(errors::INVALID_DOWNGRADE_TARGET_VERSION.into());
    }
    if action == DowngradeAction::Enable {
        return Err(Status::new(Code::Unimplemented, m.sim.not_modelled("downgrades")));
    }
    Ok(DowngradeResponse { header: Some(m.header(0)), version: format!("{major}.{current}") })
}

/// Size in bytes of a snapshot chunk (etcd `snapshotSendBufferSize`).
const CHUNK: usize = 32 * 1024;

/// Streams the backend as a bbolt file, followed by its SHA-256.
pub(super) async fn snapshot(call: &mut Call, caller: &AuthInfo) -> Result<(), Status> {
    let m = call.m.clone();
    m.auth.borrow().check_admin(caller)?;
    let ctx = call.next::<SnapshotRequest>().await?.and_then(|(_, ctx)| ctx);
    let (mut file, revision) = m.read_snapshot().await;
    if let Some(ctx) = ctx {
        m.sim.trace().record(ctx, Attribute::SnapshotAt(revision));
    }
    let sum = file.split_off(file.len() - Sha256::output_size());
    let chunks = (0..file.len()).step_by(CHUNK).map(|at| file.slice(at..file.len().min(at + CHUNK)));
    let version = m.storage_version().unwrap_or_default();
    let mut left = file.len() as u64;
    for blob in chunks.chain([sum]) {
        // The count leaves out the checksum.
        left = left.saturating_sub(blob.len() as u64);
        call.send(
            &SnapshotResponse { header: None, remaining_bytes: left, blob, version: version.clone() },
            None,
        );
    }
    Ok(())
}
