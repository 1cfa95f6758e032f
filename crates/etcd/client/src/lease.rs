//! Lease keep-alives (clientv3 `lease.go`).

use crate::connection::connection_lost;
use crate::retry::is_transport_failure;
use crate::{Client, Failure, Stream};
use core::time::Duration;
use prost::Message;
use sim::{Ctx, Time};
use wire::etcdserverpb::{LeaseKeepAliveRequest, LeaseKeepAliveResponse};
use wire::rpc::{Status, errors};

const PATH: &str = "/etcdserverpb.Lease/LeaseKeepAlive";
/// Delay before reopening the stream (clientv3 `retryConnWait`), and the interval at which due renewals are sent.
const RETRY_WAIT: Duration = Duration::from_millis(500);
/// Time limit of the first response if there is no dial timeout (clientv3 `defaultTTL`).
const FIRST_TTL: Duration = Duration::from_secs(5);

type LeaseStream = Stream<LeaseKeepAliveRequest, LeaseKeepAliveResponse>;

pub(crate) async fn keep_alive_once(
    client: &Client,
    ctx: Option<Ctx>,
    id: i64,
) -> Result<LeaseKeepAliveResponse, Status> {
    loop {
        match call_once(client, ctx, id).await {
            Ok(r) if r.ttl <= 0 => return Err(errors::LEASE_NOT_FOUND.status()),
            Ok(r) => return Ok(r),
            Err(s) if is_transport_failure(&s) => client.sim().sleep(RETRY_WAIT).await,
            Err(s) => return Err(s),
        }
    }
}

async fn open(client: &Client, ctx: Option<Ctx>, id: i64) -> Result<LeaseStream, Status> {
    Stream::open(client, ctx, PATH, &|| LeaseKeepAliveRequest { id }.encode_to_vec()).await
}

async fn call_once(client: &Client, ctx: Option<Ctx>, id: i64) -> Result<LeaseKeepAliveResponse, Status> {
    let stream: LeaseStream = open(client, ctx, id).await?;
    stream.send(&LeaseKeepAliveRequest { id })?;
    stream.close_send();
    stream.recv().await?.ok_or_else(connection_lost)
}

/// Returns a third of `ttl` seconds, rounded up to a multiple of [`RETRY_WAIT`]. Upstream: `sendKeepAliveLoop`.
fn renewal_interval(ttl: u64) -> Duration {
    Duration::from_millis((ttl * 1000 / 3).next_multiple_of(RETRY_WAIT.as_millis() as u64))
}

/// Keeps a lease alive. Renewals are only sent while [`KeepAlive::recv`] is being awaited.
pub struct KeepAlive {
    client: Client,
    ctx: Option<Ctx>,
    id: i64,
    stream: Option<LeaseStream>,
    next: Time,
    /// The lease is considered lost if it has not been renewed by this time.
    deadline: Time,
    ended: bool,
}

impl KeepAlive {
    pub(crate) fn new(client: Client, ctx: Option<Ctx>, id: i64) -> KeepAlive {
        let now = client.sim().now();
        let dial_timeout = client.endpoints.options.dial_timeout;
        let deadline = now + dial_timeout.map_or(FIRST_TTL, |timeout| timeout + Duration::from_secs(1));
        // A member without a leader rejects the stream, so that the next attempt can reach another.
        KeepAlive {
            client: client.require_leader(),
            ctx,
            id,
            stream: None,
            next: now,
            deadline,
            ended: false,
        }
    }

    /// Waits until the next renewal is due, sends it and returns the response. Returns `None` if the lease no
    /// longer exists or no response arrives within its TTL.
    pub async fn recv(&mut self) -> Option<LeaseKeepAliveResponse> {
        while !self.ended {
            let sim = self.client.sim().clone();
            if sim.now() >= self.deadline {
                break;
            }
            sim.sleep_until(self.next).await;
            let remaining = self.deadline.since(sim.now());
            match sim.timeout(remaining, self.renew()).await {
                Ok(Ok(r)) if r.ttl > 0 => {
                    let now = sim.now();
                    self.next = now + renewal_interval(r.ttl as u64);
                    self.deadline = now + Duration::from_secs(r.ttl as u64);
                    return Some(r);
                }
                Ok(Ok(_)) | Err(_) => break,
                // No error is final. The next stream has a new token, and may lead to another member.
                Ok(Err(_)) => {
                    self.stream = None;
                    self.next = sim.now() + RETRY_WAIT;
                }
            }
        }
        self.ended = true;
        self.stream = None;
        None
    }

    async fn renew(&mut self) -> Result<LeaseKeepAliveResponse, Status> {
        if self.stream.is_none() {
            let opened = open(&self.client, self.ctx, self.id).await;
            let report = |status: &Status| self.client.report(Failure::KeepAliveStream(status.clone()));
            self.stream = Some(opened.inspect_err(report)?);
        }
        let stream = self.stream.as_ref().ok_or_else(connection_lost)?;
        stream.send(&LeaseKeepAliveRequest { id: self.id })?;
        stream.recv().await?.ok_or_else(connection_lost)
    }
}
