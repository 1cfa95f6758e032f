//! Accepts connections and dispatches gRPC calls (etcd `server/etcdserver/api`).
//!
//! As in etcd, the client port serves both gRPC and HTTP/1.1, selected by the first bytes of the connection.

mod auth;
mod cluster;
mod gateway;
mod http;
mod kv;
mod leader;
mod lease;
mod maintenance;
mod range;
mod watch;

use crate::auth::AuthInfo;
use crate::certificates::{self, Outgoing, is_https};
use crate::member::{Member, Slot};
use crate::{ExitReason, MemberConfig, transport};
use auth::Credentials;
use bytes::Bytes;
use core::pin::pin;
use core::time::Duration;
use etcd_client::deadline_exceeded;
use etcd_client::http2;
use futures::StreamExt;
use futures::channel::mpsc;
use futures::future::select;
use prost::Message;
use sim::{Conn, Ctx, Listener, Task};
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::Attribute;
use wire::grpc::{
    self, Frame, Headers, MessageReader, PREFIX_LEN, decode_timeout, encode_message, header,
    response_headers, trailers,
};
use wire::rpc::{Code, Status, errors};

/// The services that upstream has besides those of `etcdserverpb`.
const SERVICES_NOT_MODELLED: [&str; 3] = ["v3lockpb.Lock", "v3electionpb.Election", "grpc.health.v1.Health"];

/// What a listener serves.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Port {
    Peer,
    Client,
    Metrics,
}

/// Loads the member's certificates and listens on its URLs. Connections queue until [`serve`] is called.
pub(crate) fn listen(slot: &Slot, config: &MemberConfig) -> Result<Vec<(Port, Listener)>, ExitReason> {
    let net = slot.process.sim().net();
    let mut listeners = Vec::new();
    for (port, urls) in [
        (Port::Peer, &config.listen_peer_urls),
        (Port::Client, &config.listen_client_urls),
        (Port::Metrics, &config.listen_metrics_urls),
    ] {
        for url in urls {
            let address = transport::address(&net, url);
            // One client address may be listed with both schemes.
            let has_both_schemes = port == Port::Client
                && urls.iter().any(|other| {
                    is_https(other) != is_https(url) && transport::address(&net, other) == address
                });
            let security = certificates::listener(slot, config, port, url)?;
            if has_both_schemes && !is_https(url) {
                continue;
            }
            if net.listening(&address) {
                return Err(ExitReason::AddressInUse(address));
            }
            let listener = net.listen(&slot.process, &address);
            if let Some(security) = security {
                tls::secure(&listener, if has_both_schemes { security.or_plaintext() } else { security });
            }
            if waits_until_ready(port, config) {
                listener.hold();
            }
            listeners.push((port, listener));
        }
    }
    slot.outgoing.replace(Outgoing::load(config)?);
    Ok(listeners)
}

/// Reports whether a port serves only once the member has published itself, which takes a leader (etcd
/// `embed/serve.go`). The members of [`crate::Cluster::start`] serve at once, because recorded inputs depend on
/// their timing.
fn waits_until_ready(port: Port, config: &MemberConfig) -> bool {
    port == Port::Client && !config.accepts_both_schemes
}

/// Spawns the accept loops. Those of the client ports end when the member begins to shut down.
pub(crate) fn serve(m: &Rc<Member>, listeners: Vec<(Port, Listener)>) {
    for (port, listener) in listeners {
        let m = m.clone();
        m.process.clone().spawn(async move {
            let accepting = pin!(accept(&m, port, listener));
            if port == Port::Client {
                select(pin!(m.draining.changed_since(0)), accepting).await;
            } else {
                accepting.await;
            }
        });
    }
}

async fn accept(m: &Rc<Member>, port: Port, listener: Listener) {
    if waits_until_ready(port, &m.config) {
        m.published.changed_since(0).await;
        listener.release();
    }
    while let Some(conn) = listener.accept().await {
        if let Err(error) = tls::accept(&conn) {
            let endpoint = if port == Port::Peer { "peer" } else { "client" };
            let fields = vec![("remote-addr", conn.peer().to_owned()), ("error", error.server_message())];
            m.slot.log("warn", format!("rejected connection on {endpoint} endpoint"), fields);
            continue;
        }
        match port {
            Port::Client => {
                let (member, id) = (m.clone(), m.clients.add(&conn));
                m.process.spawn(async move {
                    connection(member.clone(), conn, id).await;
                    member.clients.remove(id);
                })
            }
            _ => m.process.spawn(http::serve(m.clone(), conn, Bytes::new(), port)),
        };
    }
}

/// A request message and its trace context.
pub(crate) struct Incoming {
    body: Bytes,
    ctx: Option<Ctx>,
}

/// The server side of a gRPC call.
pub(crate) struct Call {
    pub m: Rc<Member>,
    conn: Conn,
    stream: u32,
    path: String,
    requires_leader: bool,
    credentials: Credentials,
    incoming: mpsc::UnboundedReceiver<Result<Incoming, Status>>,
    started: bool,
}

impl Drop for Call {
    /// Counts a call that its client has cancelled before the final status.
    fn drop(&mut self) {
        if self.stream != 0 {
            self.count_handled(wire::rpc::Code::Canceled.name());
        }
    }
}

struct ActiveCall {
    tx: mpsc::UnboundedSender<Result<Incoming, Status>>,
    messages: MessageReader,
    task: Task<()>,
}

/// Serves the client connection with this `id`.
async fn connection(m: Rc<Member>, conn: Conn, id: u64) {
    let mut calls: BTreeMap<u32, ActiveCall> = BTreeMap::new();
    let (mut first, mut open_calls) = (true, 0);
    while let Some(frame) = conn.recv().await {
        if core::mem::take(&mut first) && http::looks_like_http(&frame.body) {
            m.clients.set_http1(id);
            return http::serve(m, conn, frame.body, Port::Client).await;
        }
        m.metrics.client_received.add(frame.body.len() as u64);
        let Ok(frames) = http2::split(frame.body) else { break };
        for f in frames {
            match f {
                Frame::Headers { stream, headers, .. } => {
                    calls.insert(stream, open(&m, &conn, stream, &headers));
                }
                Frame::Data { stream, data, end_stream } => {
                    if let Some(call) = calls.get_mut(&stream) {
                        feed(call, data, frame.ctx);
                        if end_stream {
                            call.tx.close_channel();
                        }
                    }
                }
                Frame::Reset { stream, .. } => {
                    if let Some(call) = calls.remove(&stream) {
                        call.task.abort();
                    }
                }
                Frame::GoAway => {}
            }
        }
        // Forgetting finished calls only once their number may have doubled keeps the cost per frame constant.
        if calls.len() > 2 * open_calls {
            // A call whose request is complete can still be cancelled.
            calls.retain(|_, call| futures::FutureExt::now_or_never(&mut call.task).is_none());
            open_calls = calls.len();
        }
    }
    conn.close();
    for call in calls.into_values() {
        call.task.abort();
    }
}

fn feed(call: &mut ActiveCall, data: Bytes, ctx: Option<Ctx>) {
    call.messages.push(data);
    loop {
        let next = match call.messages.next_message() {
            Ok(None) => return,
            Ok(Some(body)) => Ok(Incoming { body, ctx }),
            Err(s) => Err(s),
        };
        let failed = next.is_err();
        let _ = call.tx.unbounded_send(next); // the call may be over
        if failed {
            return;
        }
    }
}

fn open(m: &Rc<Member>, conn: &Conn, stream: u32, headers: &Headers) -> ActiveCall {
    let (tx, incoming) = mpsc::unbounded();
    let path = header(headers, ":path").unwrap_or_default().to_owned();
    let timeout = header(headers, "grpc-timeout").and_then(decode_timeout);
    let requires_leader = header(headers, "hasleader") == Some("true");
    let token = header(headers, "token").or(header(headers, "authorization")).map(str::to_owned);
    // The gateway presents the member's certificate, which does not identify its client.
    let common_name = m.certificate_user(conn).filter(|_| header(headers, gateway::MARKER).is_none());
    let credentials = Credentials { token, common_name };
    let (m, conn) = (m.clone(), conn.clone());
    let process = m.process.clone();
    let largest = u32::try_from(m.config.max_message_bytes()).unwrap_or(u32::MAX);
    let call = Call { m, conn, stream, path, requires_leader, credentials, incoming, started: false };
    let task = process.spawn(run(call, timeout));
    ActiveCall { tx, messages: MessageReader::new(largest), task }
}

/// Runs a call under its deadline and sends the final status.
async fn run(mut call: Call, timeout: Option<Duration>) {
    let m = call.m.clone();
    let status = match timeout {
        None => dispatch(&mut call).await,
        Some(t) => m.sim.timeout(t, dispatch(&mut call)).await.unwrap_or_else(|_| Err(deadline_exceeded())),
    };
    call.end(status);
}

async fn dispatch(call: &mut Call) -> Result<(), Status> {
    let path = call.path.clone();
    let m = call.m.clone();
    let learner_methods = ["KV/Range", "Maintenance/Status", "Maintenance/Snapshot"];
    if m.is_learner() && !learner_methods.iter().any(|p| path.ends_with(p)) {
        return Err(errors::NOT_SUPPORTED_FOR_LEARNER.into());
    }
    // Upstream accepts no call until the member is ready, so a restart does not end a watch with "no leader".
    if call.requires_leader && m.published.count() > 0 && m.raft.lead.get() == raft::NONE {
        return Err(errors::NO_LEADER.into());
    }
    // These calls validate the request first, or identify the caller again for each message.
    let credentials = &call.credentials.clone();
    match path.as_str() {
        "/etcdserverpb.Auth/Authenticate" => call.unary(|_, r| auth::authenticate(&m, r)).await,
        "/etcdserverpb.KV/Range" => call.unary(|ctx, r| kv::range(&m, credentials, ctx, r)).await,
        "/etcdserverpb.KV/RangeStream" => kv::range_stream(call).await,
        "/etcdserverpb.KV/Put" => call.unary(|ctx, r| kv::put(&m, credentials, ctx, r)).await,
        "/etcdserverpb.KV/DeleteRange" => {
            call.unary(|ctx, r| kv::delete_range(&m, credentials, ctx, r)).await
        }
        "/etcdserverpb.KV/Txn" => call.unary(|ctx, r| kv::txn(&m, credentials, ctx, r)).await,
        "/etcdserverpb.Cluster/MemberAdd" => {
            call.unary(|ctx, r| cluster::member_add(&m, credentials, ctx, r)).await
        }
        "/etcdserverpb.Watch/Watch" => leader::until_lost(&m, call.requires_leader, watch::serve(call)).await,
        "/etcdserverpb.Lease/LeaseKeepAlive" => {
            leader::until_lost(&m, call.requires_leader, lease::keep_alive(call)).await
        }
        _ => dispatch_as(call, credentials, &m.auth_info(credentials).await?).await,
    }
}

/// Serves the calls that begin by identifying the `caller`.
async fn dispatch_as(call: &mut Call, credentials: &Credentials, caller: &AuthInfo) -> Result<(), Status> {
    let (m, path) = (call.m.clone(), call.path.clone());
    if path.starts_with("/etcdserverpb.Auth/") {
        return auth::dispatch(call, caller).await;
    }
    match path.as_str() {
        "/etcdserverpb.KV/Compact" => call.unary(|ctx, r| kv::compact(&m, caller, ctx, r)).await,
        "/etcdserverpb.Lease/LeaseGrant" => call.unary(|ctx, r| lease::grant(&m, caller, ctx, r)).await,
        "/etcdserverpb.Lease/LeaseRevoke" => call.unary(|ctx, r| lease::revoke(&m, caller, ctx, r)).await,
        "/etcdserverpb.Lease/LeaseTimeToLive" => call.unary(|_, r| lease::time_to_live(&m, caller, r)).await,
        "/etcdserverpb.Lease/LeaseLeases" => call.unary(|_, r| lease::leases(&m, caller, r)).await,
        "/etcdserverpb.Cluster/MemberList" => {
            call.unary(|ctx, r| cluster::member_list(&m, caller, ctx, r)).await
        }
        "/etcdserverpb.Cluster/MemberRemove" => {
            call.unary(|ctx, r| cluster::member_remove(&m, caller, ctx, r)).await
        }
        "/etcdserverpb.Cluster/MemberUpdate" => {
            call.unary(|ctx, r| cluster::member_update(&m, caller, ctx, r)).await
        }
        "/etcdserverpb.Cluster/MemberPromote" => {
            call.unary(|ctx, r| cluster::member_promote(&m, credentials, caller, ctx, r)).await
        }
        "/etcdserverpb.Maintenance/Status" => call.unary(|_, r| maintenance::status(&m, caller, r)).await,
        "/etcdserverpb.Maintenance/Alarm" => {
            call.unary(|ctx, r| maintenance::alarm(&m, caller, ctx, r)).await
        }
        "/etcdserverpb.Maintenance/HashKV" => call.unary(|_, r| maintenance::hash_kv(&m, caller, r)).await,
        "/etcdserverpb.Maintenance/Hash" => call.unary(|_, r| maintenance::hash(&m, caller, r)).await,
        "/etcdserverpb.Maintenance/Defragment" => {
            call.unary(|ctx, r| maintenance::defragment(&m, caller, ctx, r)).await
        }
        "/etcdserverpb.Maintenance/MoveLeader" => {
            call.unary(|_, r| maintenance::move_leader(&m, caller, r)).await
        }
        "/etcdserverpb.Maintenance/Downgrade" => {
            call.unary(|_, r| maintenance::downgrade(&m, caller, r)).await
        }
        "/etcdserverpb.Maintenance/Snapshot" => maintenance::snapshot(call, caller).await,
        p => {
            let (service, method) = p.trim_start_matches('/').rsplit_once('/').unwrap_or((p, ""));
            if SERVICES_NOT_MODELLED.contains(&service) {
                return Err(Status::new(
                    Code::Unimplemented,
                    m.sim.not_modelled(format!("the service {service}")),
                ));
            }
            let known = grpc::METHODS.iter().any(|m| m.path.trim_start_matches('/').starts_with(service));
            Err(Status::new(
                Code::Unimplemented,
                if known {
                    format!("unknown method {method} for service {service}")
                } else {
                    format!("unknown service {service}")
                },
            ))
        }
    }
}

impl Call {
    /// Receives the next request, or `None` once the client has half-closed the stream.
    ///
    /// # Errors
    /// The message is too large or malformed.
    pub(crate) async fn next<Req: Message + Default>(
        &mut self,
    ) -> Result<Option<(Req, Option<Ctx>)>, Status> {
        match self.incoming.next().await {
            None => Ok(None),
            Some(Err(s)) => Err(s),
            Some(Ok(i)) => Ok(Some((grpc::decode(i.body)?, i.ctx))),
        }
    }

    /// Sends one message of a streaming response.
    pub(crate) fn send<Resp: Message>(&mut self, resp: &Resp, ctx: Option<Ctx>) {
        let mut frames = self.initial_headers();
        frames.extend(Frame::data(self.stream, encode_message(resp), false));
        self.write(&frames, ctx);
    }

    fn initial_headers(&mut self) -> Vec<Frame> {
        if core::mem::replace(&mut self.started, true) {
            return Vec::new();
        }
        vec![Frame::Headers { stream: self.stream, headers: response_headers(), end_stream: false }]
    }

    fn write(&self, frames: &[Frame], ctx: Option<Ctx>) {
        let bytes = http2::join(frames);
        self.m.metrics.client_sent.add(bytes.len() as u64);
        self.conn.set_source(self.m.slot.position.get().into());
        let _ = self.conn.send_now(bytes, ctx); // the read loop handles a lost connection
    }

    /// Serves a unary call with the handler `f`.
    async fn unary<Req, Resp, F>(&mut self, f: impl FnOnce(Option<Ctx>, Req) -> F) -> Result<(), Status>
    where
        Req: Message + Default,
        Resp: Message,
        F: Future<Output = Result<Resp, Status>>,
    {
        let Some((req, ctx)) = self.next::<Req>().await? else {
            return Err(Status::new(Code::Internal, "grpc: no message received"));
        };
        let resp = f(ctx, req).await?;
        let mut frames = self.initial_headers();
        let message = encode_message(&resp);
        let ctx = self.response_stage(ctx, &message).await;
        frames.extend(Frame::data(self.stream, message, false));
        let end = Frame::Headers { stream: self.stream, headers: trailers(&Ok(()), false), end_stream: true };
        frames.push(end);
        self.count_handled("OK");
        self.incoming.close();
        self.write(&frames, ctx);
        self.stream = 0;
        Ok(())
    }

    /// Records the response stage of a traced request. The range stage includes its response.
    async fn response_stage(&self, ctx: Option<Ctx>, message: &Bytes) -> Option<Ctx> {
        let ctx = ctx?;
        if self.path == "/etcdserverpb.KV/Range" {
            return Some(ctx);
        }
        let span = self.m.sim.stage(&ctx, trace::Stage::TxnResponse, self.m.name()).await;
        span.record_output(|| message.slice(PREFIX_LEN..));
        span.record(|| Attribute::TxnResponse { method: self.path.clone() });
        Some(ctx)
    }

    fn count_handled(&self, code: &'static str) {
        let (service, method) = self.path.trim_start_matches('/').split_once('/').unwrap_or((&self.path, ""));
        let key = (service.to_owned(), method.to_owned(), code);
        *self.m.metrics.handled.borrow_mut().entry(key).or_default() += 1;
    }

    /// Sends the final status, unless the call has already ended.
    fn end(&mut self, status: Result<(), Status>) {
        if self.stream == 0 {
            return;
        }
        self.count_handled(status.as_ref().map_or_else(|s| s.code.name(), |()| "OK"));
        let headers = trailers(&status, !self.started);
        self.incoming.close();
        self.write(&[Frame::Headers { stream: self.stream, headers, end_stream: true }], None);
        self.stream = 0;
    }
}
