//! Calls that depend on a leader without going through Raft (etcd `server/etcdserver/api/v3rpc/interceptor.go`;
//! `server/etcdserver/v3_server.go`, `waitLeader`).

use crate::member::Member;
use crate::transport;
use bytes::Bytes;
use core::pin::pin;
use core::time::Duration;
use futures::future::select;
use sim::Time;
use wire::http::Request;
use wire::rpc::{Status, errors};

/// Delay between attempts to reach the leader.
pub(super) const RETRY: Duration = Duration::from_millis(50);
/// Number of election timeouts without a leader after which streams that require one are closed.
const MAX_NO_LEADER: u32 = 3;

/// Serves a `stream`. If its client has `required` a leader, it fails after three election timeouts without one.
pub(super) async fn until_lost(
    m: &Member,
    required: bool,
    stream: impl Future<Output = Result<(), Status>>,
) -> Result<(), Status> {
    if !required {
        return stream.await;
    }
    let lost = async {
        let mut without = 0;
        while without < MAX_NO_LEADER {
            m.sim.sleep(m.config.election).await;
            without = if m.raft.lead.get() == raft::NONE { without + 1 } else { 0 };
        }
        Err(errors::NO_LEADER.into())
    };
    select(pin!(stream), pin!(lost)).await.factor_first().0
}

/// Waits for a leader, checking once per election timeout, and posts to its peer URLs. Returns the first status and
/// body, or `None` if there is no response or this member has become the leader.
///
/// # Errors
/// The `deadline` has passed: `no leader` while waiting for one, and otherwise `request timed out`.
pub(super) async fn post(m: &Member, req: Request, deadline: Time) -> Result<Option<(u16, Bytes)>, Status> {
    let left = || deadline.since(m.sim.now());
    while m.raft.lead.get() == raft::NONE {
        m.sim.sleep(m.config.election.min(left())).await;
        if m.sim.now() >= deadline {
            return Err(errors::NO_LEADER.into());
        }
    }
    let req = req.with_header("Content-Type", "application/protobuf");
    let leader = m.peer_urls().into_iter().find(|(id, _)| *id == m.raft.lead.get());
    for url in leader.map(|(_, urls)| urls).unwrap_or_default() {
        let exchange = transport::round_trip(&m.slot, &url, req.clone());
        if let Ok((_, response)) = m.sim.timeout(left(), exchange).await.map_err(|_| errors::TIMEOUT)? {
            return Ok(Some((response.status, response.body)));
        }
    }
    Ok(None)
}
