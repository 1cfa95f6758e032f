//! Retries of unary calls (clientv3 `retry_interceptor.go`).
//!
//! Reads are retried on `Unavailable`. Writes are not, because they may have been applied. Both are retried
//! if the server's deadline expired but the caller's has not, and with a new token if theirs was rejected.
//! The client backs off for 25 ms ± 10% each time it has tried a quorum of endpoints.

use crate::connection::{Incoming, connection_lost};
use crate::{Client, deadline_exceeded};
use bytes::Bytes;
use core::cell::{Cell, RefCell};
use core::time::Duration;
use futures::StreamExt;
use sim::{Ctx, Time};
use wire::grpc::{MessageReader, request_headers};
use wire::rpc::{Code, Status, errors};

/// Maximum attempts per call (clientv3 `defaultUnaryMaxRetries`).
const MAX_ATTEMPTS: u32 = 100;
/// Backoff between rounds of attempts (clientv3 `defaultBackoffWaitBetween`).
const WAIT_BETWEEN: Duration = Duration::from_millis(25);

/// Whether a call can be retried once the server may have received it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RetryPolicy {
    /// The call is idempotent and is retried on `Unavailable`.
    Repeatable,
    /// The call changes state and is not retried on `Unavailable`.
    NonRepeatable,
}

/// A failure that clientv3 logs.
#[derive(Clone, Debug, PartialEq)]
pub enum Failure {
    /// An attempt of a unary call failed.
    Attempt(FailedAttempt),
    /// The login after a rejected unary call failed.
    LoginForRetry(Status),
    /// The login before a stream failed.
    LoginForStream(Status),
    /// A keep-alive could not open its stream, and will try again.
    KeepAliveStream(Status),
}

/// A failed attempt of a unary call.
#[derive(Clone, Debug, PartialEq)]
pub struct FailedAttempt {
    /// The gRPC method, such as `/etcdserverpb.KV/Range`.
    pub method: &'static str,
    /// The attempt number, from 0.
    pub attempt: u32,
    /// The `host:port` of the last member that this attempt or an earlier one has reached.
    pub peer: Option<String>,
    /// The error from the server or the transport.
    pub status: Status,
}

pub(crate) struct Attempt {
    method: &'static str,
    number: Cell<u32>,
    peer: RefCell<Option<String>>,
}

impl Attempt {
    pub(crate) fn new(method: &'static str) -> Attempt {
        Attempt { method, number: Cell::new(0), peer: RefCell::default() }
    }

    /// Returns whether the first attempt is still waiting for a connection.
    pub(crate) fn never_connected(&self) -> bool {
        self.number.get() == 0 && self.peer.borrow().is_none()
    }

    /// Reports the failure to the client's callback, if any.
    pub(crate) fn report_failure(&self, client: &Client, status: &Status) {
        client.report(Failure::Attempt(FailedAttempt {
            method: self.method,
            attempt: self.number.get(),
            peer: self.peer.borrow().clone(),
            status: status.clone(),
        }));
    }
}

/// Makes attempts until one succeeds or must not be repeated. Upstream: `unaryClientInterceptor`.
pub(crate) async fn unary(
    client: &Client,
    ctx: Option<Ctx>,
    attempt: &Attempt,
    policy: RetryPolicy,
    message: &Bytes,
    deadline: Option<Time>,
) -> Result<Bytes, Status> {
    let quorum = client.endpoints.len() as u32 / 2 + 1;
    let mut last = deadline_exceeded();
    for number in 0..MAX_ATTEMPTS {
        if number > 0 && number % quorum == 0 {
            client.sim().sleep(jittered(client, WAIT_BETWEEN)).await;
        }
        attempt.number.set(number);
        match call_once(client, ctx, attempt, message, deadline).await {
            Ok(resp) => return Ok(resp),
            Err(status) => last = status,
        }
        attempt.report_failure(client, &last);
        let is_context_error = matches!(last.code, Code::DeadlineExceeded | Code::Canceled);
        if is_context_error {
            if deadline.is_some_and(|d| client.sim().now() >= d) {
                return Err(last);
            }
        } else if client.credentials.can_recover_from(&last) {
            let refreshed = client.refresh_token(None).await; // the caller enforces the deadline
            refreshed.inspect_err(|status| client.report(Failure::LoginForRetry(status.clone())))?;
        } else if !is_safe_retry(client, policy, &last) {
            return Err(last);
        }
    }
    Err(last)
}

/// Applies ±10% jitter.
fn jittered(client: &Client, d: Duration) -> Duration {
    d * (900 + client.endpoints.rng.below(201) as u32) / 1000
}

fn is_safe_retry(client: &Client, policy: RetryPolicy, status: &Status) -> bool {
    if status.is(errors::NOT_SUPPORTED_FOR_LEARNER) && client.endpoints.len() > 1 {
        return true;
    }
    policy == RetryPolicy::Repeatable && status.code == Code::Unavailable
}

/// Reports whether opening a stream again may help (clientv3 `isHaltErr`). Upstream has converted etcd's own errors,
/// such as "no leader", to a type without a gRPC code by then, so they are final.
pub(crate) fn is_transport_failure(status: &Status) -> bool {
    matches!(status.code, Code::Unavailable | Code::Internal)
        && !errors::ALL.iter().any(|error| status.is(*error))
}

/// Makes one attempt. A request that was never sent moves to the next connection (gRPC's transparent retry).
async fn call_once(
    client: &Client,
    ctx: Option<Ctx>,
    attempt: &Attempt,
    message: &Bytes,
    deadline: Option<Time>,
) -> Result<Bytes, Status> {
    let mut call = loop {
        let channel = client.endpoints.pick(ctx).await;
        attempt.peer.replace(Some(channel.authority().to_owned()));
        client.check_size(message)?;
        let remaining = deadline.map(|d| d.since(client.sim().now()));
        let headers = request_headers(attempt.method, channel.authority(), remaining, &client.metadata());
        if let Some(call) = channel.open(headers, Some(message.clone()), ctx) {
            client.record_sent(&channel);
            break call;
        }
    };
    let mut messages = MessageReader::new(client.endpoints.options.max_receive_bytes);
    let mut response = None;
    loop {
        match call.incoming.next().await {
            Some(Incoming::Data(data, _)) => {
                messages.push(data);
                while let Some(m) = messages.next_message()? {
                    response = Some(m);
                }
            }
            Some(Incoming::End(status)) => {
                call.ended.set(true);
                status?;
                return response.ok_or_else(|| {
                    Status::new(
                        Code::Internal,
                        "cardinality violation: received no response message from non-server-streaming RPC",
                    )
                });
            }
            None => return Err(connection_lost()),
        }
    }
}
