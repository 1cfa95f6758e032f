//! The client side of etcd's API, behaving as Go's `clientv3` does: one connection per endpoint, round robin over those
//! that are up, calls that wait until one is, and retries only where repeating is safe.
//!
//! ```no_run
//! # async fn f(sim: sim::Sim) -> Result<(), wire::rpc::Status> {
//! use wire::etcdserverpb::PutRequest;
//! let c = etcd_client::Client::new(&sim, &sim.process("etcdctl"), vec!["127.0.0.1:2379".into()]);
//! let c = c.with_timeout(std::time::Duration::from_secs(5));
//! c.put(None, PutRequest { key: "foo".into(), value: "bar".into(), ..Default::default() }).await?;
//! # Ok(()) }
//! ```

#![warn(missing_docs)]

mod auth;
mod connection;
pub mod http2;
mod lease;
mod range_stream;
mod retry;
mod rpc;
mod stream;
mod traced_call;
mod urls;
mod watch;

pub use connection::Connection;
pub use lease::KeepAlive;
pub use retry::{FailedAttempt, Failure, RetryPolicy};
pub use stream::Stream;
pub use traced_call::{BeginTrace, TracedCall};
pub use urls::{UrlError, parse_urls};
pub use watch::{Watch, WatchOptions, Watcher};

use auth::Credentials;
use bytes::Bytes;
use connection::Endpoints;
use core::time::Duration;
use futures::future::LocalBoxFuture;
use sim::{Ctx, Process, Sim};
use std::rc::Rc;
use wire::etcdserverpb::*;
use wire::rpc::{Code, Status};

/// Receives an endpoint's `host:port` and grpc-go's message for a failed attempt to connect to it.
pub type DialErrorHandler = Rc<dyn Fn(&str, &str)>;

/// The connection settings of a client (clientv3 `Config`).
#[derive(Clone)]
pub struct Options {
    /// Used unless the first endpoint starts with `http://`. Without it, an `https://` endpoint is verified against the
    /// public CAs, and an endpoint without a scheme is plaintext.
    pub tls: Option<tls::ClientConfig>,
    /// Maximum size of a request message; 2 MiB by default.
    pub max_send_bytes: u32,
    /// Maximum size of a response message; 2 GiB by default.
    pub max_receive_bytes: u32,
    /// Time limit of the first login. A keep-alive waits one second longer for its first response.
    pub dial_timeout: Option<Duration>,
    /// Called where grpc-go would log a warning.
    pub on_dial_error: Option<DialErrorHandler>,
}

impl Default for Options {
    fn default() -> Options {
        Options {
            tls: None,
            max_send_bytes: 2 << 20,
            max_receive_bytes: i32::MAX.unsigned_abs(),
            dial_timeout: None,
            on_dial_error: None,
        }
    }
}

/// A client of an etcd cluster. Clones are cheap and share their connections; the connections close with the last
/// clone.
#[derive(Clone)]
pub struct Client {
    pub(crate) endpoints: Rc<Endpoints>,
    timeout: Option<Duration>,
    metadata: Rc<[(String, String)]>,
    credentials: Rc<Credentials>,
    on_failure: Option<Rc<dyn Fn(Failure)>>,
    tracing: traced_call::Tracing,
}

impl Client {
    /// Creates a client in `process` and starts connecting to all `endpoints` (`host:port` or URLs). Calls
    /// wait until one is connected.
    pub fn new(sim: &Sim, process: &Process, endpoints: Vec<String>) -> Client {
        Client::with_options(sim, process, endpoints, Options::default())
    }

    /// Like [`Client::new`], with other than the default settings.
    pub fn with_options(sim: &Sim, process: &Process, endpoints: Vec<String>, options: Options) -> Client {
        Client {
            endpoints: Endpoints::new(sim, process, endpoints, options),
            timeout: None,
            metadata: Rc::new([]),
            credentials: Rc::new(Credentials::None),
            on_failure: None,
            tracing: Default::default(),
        }
    }

    /// Returns the history of the member that has responded last. Only explanations use it.
    pub fn source(&self) -> sim::history::Seen {
        self.endpoints.source.get()
    }

    /// Returns a client whose unary calls fail with `DeadlineExceeded` after `timeout`, like Go's
    /// `context.WithTimeout`. Streams are not affected.
    pub fn with_timeout(&self, timeout: Duration) -> Client {
        Client { timeout: Some(timeout), ..self.clone() }
    }

    /// Returns a client whose calls fail with `etcdserver: no leader` if the member has no leader (clientv3
    /// `WithRequireLeader`).
    pub fn require_leader(&self) -> Client {
        let mut metadata = self.metadata.to_vec();
        metadata.push(("hasleader".into(), "true".into()));
        Client { metadata: metadata.into(), ..self.clone() }
    }

    /// Returns a client that invokes `callback` where clientv3 would log a failure.
    pub fn on_failure(&self, callback: Rc<dyn Fn(Failure)>) -> Client {
        Client { on_failure: Some(callback), ..self.clone() }
    }

    /// Returns the endpoints as `host:port`, in the order given.
    pub fn endpoints(&self) -> Vec<String> {
        self.endpoints.addresses()
    }

    /// Returns grpc-go's message for a failed connection attempt, or `None` if any endpoint is connected.
    pub fn connection_error(&self) -> Option<String> {
        self.endpoints.error()
    }

    /// Returns the state of the connection to each endpoint.
    pub fn connections(&self) -> Vec<Connection> {
        self.endpoints.connections()
    }

    /// Reports whether the connections use TLS.
    pub fn uses_tls(&self) -> bool {
        self.endpoints.options.tls.is_some()
    }

    /// Fails if an encoded gRPC message exceeds [`Options::max_send_bytes`].
    pub(crate) fn check_size(&self, message: &[u8]) -> Result<(), Status> {
        let (size, limit) = (message.len() - wire::grpc::PREFIX_LEN, self.endpoints.options.max_send_bytes);
        if size as u64 > u64::from(limit) {
            let text = format!("trying to send message larger than max ({size} vs. {limit})");
            return Err(Status::new(Code::ResourceExhausted, text));
        }
        Ok(())
    }

    pub(crate) fn sim(&self) -> &Sim {
        &self.endpoints.sim
    }

    /// Returns the metadata of a call that starts now.
    pub(crate) fn metadata(&self) -> Vec<(String, String)> {
        let token = self.credentials.token().map(|token| ("token".to_owned(), token));
        token.into_iter().chain(self.metadata.iter().cloned()).collect()
    }

    pub(crate) fn report(&self, failure: Failure) {
        if let Some(callback) = &self.on_failure {
            callback(failure);
        }
    }

    /// Makes a unary call with the client's timeout and the given retry policy.
    async fn unary<Req: prost::Message, Resp: prost::Message + Default>(
        &self,
        ctx: Option<Ctx>,
        path: &'static str,
        policy: RetryPolicy,
        req: Req,
    ) -> Result<Resp, Status> {
        wire::grpc::decode(self.unary_encoded(ctx, path, policy, wire::grpc::encode_message(&req)).await?)
    }

    /// Sends a message that has its gRPC prefix, and returns the response without one. The future is boxed, or it
    /// would be compiled again for each method and each calling crate.
    fn unary_encoded(
        &self,
        ctx: Option<Ctx>,
        path: &'static str,
        policy: RetryPolicy,
        message: Bytes,
    ) -> LocalBoxFuture<'_, Result<Bytes, Status>> {
        Box::pin(async move {
            let traced = self.trace_call(ctx, path, &message[wire::grpc::PREFIX_LEN..]).await;
            let (ctx, attempt) = (traced.as_ref().map(TracedCall::ctx).or(ctx), retry::Attempt::new(path));
            let client = traced.as_ref().map_or(self, |traced| &traced.client);
            let result = client.call_with_timeout(ctx, &attempt, policy, &message).await;
            if let Some(traced) = traced {
                if let Some(error) = self.endpoints.error().filter(|_| attempt.never_connected()) {
                    traced.record_unsent(error);
                }
                traced.finish(result.as_deref()).await;
            }
            result
        })
    }

    async fn call_with_timeout(
        &self,
        ctx: Option<Ctx>,
        attempt: &retry::Attempt,
        policy: RetryPolicy,
        message: &Bytes,
    ) -> Result<Bytes, Status> {
        let deadline = self.timeout.map(|t| self.sim().now() + t);
        let call = retry::unary(self, ctx, attempt, policy, message, deadline);
        let Some(timeout) = self.timeout else { return call.await };
        self.sim().timeout(timeout, call).await.unwrap_or_else(|_| {
            let reason = self.endpoints.error().map(|e| format!("latest balancer error: {e}"));
            let end = deadline_exceeded();
            attempt
                .report_failure(self, &Status::new(end.code, reason.unwrap_or_else(|| end.message.clone())));
            Err(end)
        })
    }

    /// Opens a raw Watch stream. Most callers should use [`Client::watcher`].
    pub async fn watch(&self, ctx: Option<Ctx>) -> Result<Watch, Status> {
        Watch::open(self, ctx, &Vec::new).await
    }

    /// Watches a key or range and resumes automatically after a lost connection (clientv3 `Watch`).
    pub fn watcher(&self, ctx: Option<Ctx>, options: WatchOptions) -> Watcher {
        Watcher::new(self.clone(), ctx, options)
    }

    /// Renews a lease once (clientv3 `KeepAliveOnce`).
    ///
    /// # Errors
    /// `etcdserver: requested lease not found` if the returned TTL is not positive.
    pub async fn lease_keep_alive_once(
        &self,
        ctx: Option<Ctx>,
        id: i64,
    ) -> Result<LeaseKeepAliveResponse, Status> {
        lease::keep_alive_once(self, ctx, id).await
    }

    /// Renews a lease every third of its TTL until the [`KeepAlive`] is dropped (clientv3's `KeepAlive`).
    pub fn lease_keep_alive(&self, ctx: Option<Ctx>, id: i64) -> KeepAlive {
        KeepAlive::new(self.clone(), ctx, id)
    }

    /// Streams a snapshot of the member's database file.
    pub async fn snapshot(
        &self,
        ctx: Option<Ctx>,
    ) -> Result<Stream<SnapshotRequest, SnapshotResponse>, Status> {
        let s = Stream::open(self, ctx, stream::SNAPSHOT, &Vec::new).await?;
        s.send(&SnapshotRequest {})?;
        s.close_send();
        Ok(s)
    }
}

/// Returns the status that corresponds to Go's `context.DeadlineExceeded`.
pub fn deadline_exceeded() -> Status {
    Status::new(Code::DeadlineExceeded, "context deadline exceeded")
}
