//! The gRPC gateway: JSON over HTTP/1.1 (`curl http://localhost:2379/v3/kv/range -d '{"key":"Zm9v"}'`).
//!
//! As in etcd, the gateway is a gRPC client of its own member. It splits a body into values with [`json::Scanner`], and
//! converts them with [`protojson`].

mod json;
mod protojson;

use crate::member::Member;
use bytes::{BufMut, Bytes, BytesMut};
use core::pin::pin;
use etcd_client::http2;
use futures::future::{Either, select};
use protojson::{from_json, to_json};
use serde_json::Value;
use sim::Conn;
use std::rc::Rc;
use wire::grpc::{self, Frame, MessageReader, request_headers, trailers_status};
use wire::http::{LAST_CHUNK, Request, Response, chunk};
use wire::rpc::{Code, Status};
use wire::spans::{Message, message};

/// The metadata key that marks a call from the gateway.
pub(super) const MARKER: &str = "grpcgateway-accept";

/// Maps paths under `/v3/` to gRPC methods. An empty method is not modelled here.
const PATHS: [(&str, &str); 51] = [
    ("auth/authenticate", "Auth/Authenticate"),
    ("auth/disable", "Auth/AuthDisable"),
    ("auth/enable", "Auth/AuthEnable"),
    ("auth/role/add", "Auth/RoleAdd"),
    ("auth/role/delete", "Auth/RoleDelete"),
    ("auth/role/get", "Auth/RoleGet"),
    ("auth/role/grant", "Auth/RoleGrantPermission"),
    ("auth/role/list", "Auth/RoleList"),
    ("auth/role/revoke", "Auth/RoleRevokePermission"),
    ("auth/status", "Auth/AuthStatus"),
    ("auth/user/add", "Auth/UserAdd"),
    ("auth/user/changepw", "Auth/UserChangePassword"),
    ("auth/user/delete", "Auth/UserDelete"),
    ("auth/user/get", "Auth/UserGet"),
    ("auth/user/grant", "Auth/UserGrantRole"),
    ("auth/user/list", "Auth/UserList"),
    ("auth/user/revoke", "Auth/UserRevokeRole"),
    ("cluster/member/add", "Cluster/MemberAdd"),
    ("cluster/member/list", "Cluster/MemberList"),
    ("cluster/member/promote", "Cluster/MemberPromote"),
    ("cluster/member/remove", "Cluster/MemberRemove"),
    ("cluster/member/update", "Cluster/MemberUpdate"),
    ("election/campaign", ""),
    ("election/leader", ""),
    ("election/observe", ""),
    ("election/proclaim", ""),
    ("election/resign", ""),
    ("kv/compaction", "KV/Compact"),
    ("kv/deleterange", "KV/DeleteRange"),
    ("kv/lease/leases", "Lease/LeaseLeases"),
    ("kv/lease/revoke", "Lease/LeaseRevoke"),
    ("kv/lease/timetolive", "Lease/LeaseTimeToLive"),
    ("kv/put", "KV/Put"),
    ("kv/range", "KV/Range"),
    ("kv/txn", "KV/Txn"),
    ("lease/grant", "Lease/LeaseGrant"),
    ("lease/keepalive", "Lease/LeaseKeepAlive"),
    ("lease/leases", "Lease/LeaseLeases"),
    ("lease/revoke", "Lease/LeaseRevoke"),
    ("lease/timetolive", "Lease/LeaseTimeToLive"),
    ("lock/lock", ""),
    ("lock/unlock", ""),
    ("maintenance/alarm", "Maintenance/Alarm"),
    ("maintenance/defragment", "Maintenance/Defragment"),
    ("maintenance/downgrade", "Maintenance/Downgrade"),
    ("maintenance/hash", "Maintenance/Hash"),
    ("maintenance/hashkv", "Maintenance/HashKV"),
    ("maintenance/snapshot", "Maintenance/Snapshot"),
    ("maintenance/status", "Maintenance/Status"),
    ("maintenance/transfer-leadership", "Maintenance/MoveLeader"),
    ("watch", "Watch/Watch"),
];

fn http_status(code: Code) -> u16 {
    match code {
        Code::Ok => 200,
        Code::Canceled => 499,
        Code::InvalidArgument | Code::FailedPrecondition | Code::OutOfRange => 400,
        Code::DeadlineExceeded => 504,
        Code::NotFound => 404,
        Code::AlreadyExists | Code::Aborted => 409,
        Code::PermissionDenied => 403,
        Code::Unauthenticated => 401,
        Code::ResourceExhausted => 429,
        Code::Unimplemented => 501,
        Code::Unavailable => 503,
        _ => 500,
    }
}

fn json(status: u16, body: String) -> Response {
    Response::new(status).with_header("Content-Type", "application/json").with_body(body)
}

/// Adds the only header that the gateway passes on from a call that has begun its response.
fn with_metadata(response: Response) -> Response {
    response.with_header("Grpc-Metadata-Content-Type", "application/grpc")
}

fn status_json(s: &Status) -> String {
    format!("{{\"code\":{}, \"message\":{}}}", s.code as u8, Value::from(s.message.as_str()))
}

fn error_response(s: &Status) -> Response {
    json(http_status(s.code), status_json(s))
}

/// A call to this member, open until it is dropped.
struct Call {
    conn: Conn,
    messages: MessageReader,
}

impl Call {
    /// Sends the `requests`, and half-closes the stream.
    async fn open(m: &Member, path: &str, requests: &[Vec<u8>], req: &Request) -> Result<Call, Status> {
        let lost = |_| Status::new(Code::Unavailable, "connection error");
        let url = m.config.listen_client_urls.first().map_or("", String::as_str);
        let addr = &crate::transport::address(&m.sim.net(), url);
        let security = m.slot.outgoing.borrow().gateway.clone();
        let conn = tls::dial(&m.process, addr, security.as_ref()).await.map_err(|_| lost(()))?;
        let token = req.header("authorization").map(|t| ("token".to_owned(), t.to_owned()));
        let leader = req.header("grpc-metadata-hasleader").map(|v| ("hasleader".to_owned(), v.to_owned()));
        let metadata: Vec<_> =
            token.into_iter().chain(leader).chain([(MARKER.to_owned(), "*/*".to_owned())]).collect();
        let headers =
            request_headers(path, addr, req.header("grpc-timeout").and_then(grpc::decode_timeout), &metadata);
        let mut data = BytesMut::new();
        for request in requests {
            data.put_u8(0);
            data.put_u32(u32::try_from(request.len()).unwrap_or(u32::MAX));
            data.extend_from_slice(request);
        }
        let mut frames = vec![Frame::Headers { stream: 1, headers, end_stream: false }];
        frames.extend(Frame::data(1, data.freeze(), true));
        conn.send(http2::join(&frames), None).await.map_err(|_| lost(()))?;
        Ok(Call { conn, messages: MessageReader::new(u32::MAX) })
    }

    /// Like [`Call::next`], but gives up when the HTTP `client` disconnects.
    async fn next_for(&mut self, client: &Conn) -> Result<Option<Bytes>, Status> {
        match select(pin!(self.next()), pin!(client.recv())).await {
            Either::Left((next, _)) => next,
            Either::Right(_) => Err(Status::new(Code::Canceled, "context canceled")),
        }
    }

    /// Receives the next message, or `None` at the end of the response.
    async fn next(&mut self) -> Result<Option<Bytes>, Status> {
        let mut ended = None;
        loop {
            if let Some(message) = self.messages.next_message()? {
                return Ok(Some(message));
            }
            if let Some(status) = ended {
                return Result::map(status, |()| None);
            }
            let Some(frame) = self.conn.recv().await else {
                return Err(Status::new(Code::Unavailable, "error reading from server: EOF"));
            };
            let frames = http2::split(frame.body).map_err(|e| Status::new(Code::Internal, e.to_string()))?;
            for f in frames {
                match f {
                    Frame::Data { data, .. } => self.messages.push(data),
                    Frame::Headers { headers, .. } => ended = trailers_status(&headers).or(ended),
                    Frame::Reset { .. } => ended = Some(Err(Status::new(Code::Internal, "stream reset"))),
                    // The connection has only this call.
                    Frame::GoAway => {}
                }
            }
        }
    }
}

impl Drop for Call {
    fn drop(&mut self) {
        self.conn.close();
    }
}

/// Handles a gateway request. Returns `None` if the response was streamed directly to `conn`.
pub(super) async fn handle(m: &Rc<Member>, req: &Request, conn: &Conn) -> Option<Response> {
    if m.auth.borrow().enabled() && m.certificate_user(conn).is_some() {
        let text = "CommonName of client sending a request against gateway will be ignored and not used as expected\n";
        return Some(super::http::text(400, text).with_header("X-Content-Type-Options", "nosniff"));
    }
    let path = req.path().trim_start_matches("/v3beta/").trim_start_matches("/v3/");
    let Some((_, method)) = PATHS.iter().find(|p| p.0 == path) else {
        return Some(error_response(&Status::new(Code::NotFound, "Not Found")));
    };
    if req.method != "POST" {
        return Some(error_response(&Status::new(Code::Unimplemented, "Method Not Allowed")));
    }
    let method = format!("/etcdserverpb.{method}");
    match call(m, req, conn, &method).await {
        Ok(r) => r,
        Err(s) => Some(error_response(&s)),
    }
}

/// Encodes the requests of a body. A stream takes every value before the first invalid one, and reports no error.
/// Any other call takes the first value, or an empty message if there is none.
fn parse_requests(request: &'static Message, body: &[u8], is_stream: bool) -> Result<Vec<Vec<u8>>, Status> {
    let mut requests = json::Scanner::new(body).map(|value| from_json(request, &value?));
    if is_stream {
        return Ok(requests.map_while(Result::ok).collect());
    }
    let first = requests.next().transpose().map_err(|text| Status::new(Code::InvalidArgument, text))?;
    Ok(vec![first.unwrap_or_default()])
}

async fn call(m: &Rc<Member>, req: &Request, conn: &Conn, path: &str) -> Result<Option<Response>, Status> {
    let missing =
        || Status::new(Code::Unimplemented, m.sim.not_modelled("locks and elections by the gateway"));
    let method = grpc::method(path).ok_or_else(missing)?;
    let (Some(request), Some(response)) = (message(method.request), message(method.response)) else {
        return Err(missing());
    };
    let requests = parse_requests(request, &req.body, method.client_streaming)?;
    let malformed = || Status::new(Code::Internal, "malformed response");
    let mut call = Call::open(m, path, &requests, req).await?;
    if !method.server_streaming {
        let reply = call.next_for(conn).await?.ok_or_else(malformed)?;
        return Ok(Some(with_metadata(json(200, to_json(response, &reply).ok_or_else(malformed)?))));
    }
    let error_line = |s: &Status| format!("{{\"error\":{}}}\n", status_json(s));
    let first = match call.next_for(conn).await {
        Ok(first) => first,
        Err(s) => return Ok(Some(json(http_status(s.code), error_line(&s)))),
    };
    let head = with_metadata(Response::new(200).with_header("Content-Type", "application/json"))
        .encode_chunked_head();
    let mut sent = conn.send(head, None).await;
    let mut next = Ok(first);
    while let (Ok(()), Ok(Some(message))) = (&sent, &next) {
        let line = format!("{{\"result\":{}}}\n", to_json(response, message).ok_or_else(malformed)?);
        sent = conn.send(chunk(line.as_bytes()), None).await;
        next = call.next_for(conn).await;
    }
    if let Err(s) = &next {
        let _ = conn.send(chunk(error_line(s).as_bytes()), None).await; // the client may be gone
    }
    let _ = conn.send(LAST_CHUNK.into(), None).await; // the client may be gone
    Ok(None)
}
