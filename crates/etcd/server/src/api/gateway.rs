//! The gRPC gateway: JSON over HTTP/1.1 (`curl http://localhost:2379/v3/kv/range -d '{"key":"Zm9v"}'`).
//!
//! As in etcd, the gateway is a gRPC client of its own member. Responses use the field names from the .proto
//! files, strings for 64-bit integers and base64 for bytes.

use crate::member::Member;
use base64::Engine;
use base64::engine::DecodePaddingMode;
use base64::engine::general_purpose::{GeneralPurpose, GeneralPurposeConfig, STANDARD};
use bytes::{BufMut, Bytes, BytesMut};
use core::pin::pin;
use etcd_client::http2;
use futures::future::{Either, select};
use prost::encoding::{decode_varint, encode_varint};
use serde_json::Value;
use sim::Conn;
use std::rc::Rc;
use wire::grpc::{self, Frame, MessageReader, PREFIX_LEN, request_headers, trailers_status};
use wire::http::{LAST_CHUNK, Request, Response, chunk};
use wire::rpc::{Code, Status};
use wire::spans::{Field, Kind, Message, message};

/// The metadata key that marks a call from the gateway.
pub(super) const MARKER: &str = "grpcgateway-accept";

/// Maps paths under `/v3/` to gRPC methods. An empty method is not modelled here.
const PATHS: [(&str, &str); 47] = [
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

/// Names of repeated fields, across all messages.
const REPEATED_FIELDS: [&str; 18] = [
    "alarms",
    "checkpoints",
    "clientURLs",
    "compare",
    "errors",
    "events",
    "failure",
    "filters",
    "keys",
    "kvs",
    "leases",
    "members",
    "peerURLs",
    "prev_kvs",
    "responses",
    "roles",
    "success",
    "users",
];

fn is_repeated(m: &Message, f: &Field) -> bool {
    REPEATED_FIELDS.contains(&f.name) && !matches!(f.kind, Kind::Bool)
        || (m.name, f.name) == ("etcdserverpb.AuthRoleGetResponse", "perm")
}

fn invalid(text: impl Into<String>) -> Status {
    Status::new(Code::InvalidArgument, text)
}

/// Converts `prev_kv` to `prevKv`.
fn camel_case(name: &str) -> String {
    let mut up = false;
    let mut out = String::new();
    for c in name.chars() {
        if c == '_' {
            up = true;
        } else {
            out.push(if up { c.to_ascii_uppercase() } else { c });
            up = false;
        }
    }
    out
}

/// A JSON value that does not match its field's type.
struct FieldError {
    /// The field; empty for the whole message.
    field: &'static str,
    /// The parts of the error message before and after the position.
    message: (&'static str, String),
}

impl FieldError {
    /// Formats protobuf-go's error, locating the field in `text`.
    fn to_status(&self, text: &str) -> Status {
        let names = [self.field.to_owned(), camel_case(self.field)].map(|n| format!("\"{n}\""));
        let after = names.iter().find_map(|n| Some(text.find(n)? + n.len())).unwrap_or(0);
        let tail = text[after..].trim_start_matches(|c: char| c == ':' || c.is_whitespace());
        let before = &text[..text.len() - tail.len()];
        let line = before.matches('\n').count() + 1;
        let column = before.rsplit('\n').next().unwrap_or_default().chars().count() + 1;
        // protobuf-go inserts a non-breaking space to discourage matching on its messages.
        invalid(format!("proto:\u{a0}{}(line {line}:{column}): {}", self.message.0, self.message.1))
    }
}

/// Encodes a JSON object as a protobuf message, ignoring unknown fields.
fn encode(m: &'static Message, v: &Value, out: &mut Vec<u8>) -> Result<(), FieldError> {
    let Value::Object(map) = v else {
        let token = if v.is_array() { "[".to_owned() } else { v.to_string() };
        return Err(FieldError {
            field: "",
            message: ("syntax error ", format!("unexpected token {token}")),
        });
    };
    for f in m.fields {
        let Some(v) = map.get(f.name).or_else(|| map.get(&camel_case(f.name))).filter(|v| !v.is_null())
        else {
            continue;
        };
        let one = [v.clone()];
        let items = match v {
            Value::Array(items) if is_repeated(m, f) => items.as_slice(),
            _ => &one,
        };
        for item in items {
            field(f, item, out)?;
        }
    }
    Ok(())
}

fn field(f: &'static Field, v: &Value, out: &mut Vec<u8>) -> Result<(), FieldError> {
    let invalid_value = |kind: &str| FieldError {
        field: f.name,
        message: ("", format!("invalid value for {kind} field {}: {v}", camel_case(f.name))),
    };
    let tag = |wire: u32, out: &mut Vec<u8>| encode_varint(u64::from(f.number << 3 | wire), out);
    let number = |kind: &str| -> Result<u64, FieldError> {
        let text = match v {
            Value::String(s) => s.clone(),
            other => other.to_string(),
        };
        text.parse::<i64>().map(|n| n as u64).or_else(|_| text.parse()).map_err(|_| invalid_value(kind))
    };
    let block = |bytes: &[u8], out: &mut Vec<u8>| {
        tag(2, out);
        encode_varint(bytes.len() as u64, out);
        out.extend_from_slice(bytes);
    };
    let n = match f.kind {
        Kind::Bytes => {
            let lenient = GeneralPurposeConfig::new()
                .with_decode_padding_mode(DecodePaddingMode::Indifferent)
                .with_decode_allow_trailing_bits(true);
            let engine = GeneralPurpose::new(&base64::alphabet::STANDARD, lenient);
            let text = v.as_str().ok_or_else(|| invalid_value("bytes"))?.replace('-', "+").replace('_', "/");
            block(&engine.decode(text).map_err(|_| invalid_value("bytes"))?, out);
            return Ok(());
        }
        Kind::String => {
            block(v.as_str().ok_or_else(|| invalid_value("string"))?.as_bytes(), out);
            return Ok(());
        }
        Kind::Message(inner) => {
            let mut bytes = Vec::new();
            encode(inner, v, &mut bytes)?;
            block(&bytes, out);
            return Ok(());
        }
        Kind::Bool => u64::from(v.as_bool().ok_or_else(|| invalid_value("bool"))?),
        Kind::Enum(names) => match v.as_str() {
            Some(name) => match names.iter().find(|n| n.1 == name) {
                Some(n) => n.0 as u64,
                None => return Ok(()), // ignored, like unknown fields
            },
            None => number("enum")?,
        },
        Kind::Int64 => number("int64")?,
        Kind::Uint64 => number("uint64")?,
        Kind::Uint32 => number("uint32")?,
    };
    tag(0, out);
    encode_varint(n, out);
    Ok(())
}

/// Converts a protobuf message to JSON, omitting zero values. Returns `None` if it is malformed.
fn decode(m: &'static Message, mut bytes: &[u8]) -> Option<String> {
    let mut values: Vec<Vec<String>> = vec![Vec::new(); m.fields.len()];
    while !bytes.is_empty() {
        let tag = decode_varint(&mut bytes).ok()?;
        let n = decode_varint(&mut bytes).ok()?;
        let inner = if tag & 7 == 2 {
            let (inner, rest) = bytes.split_at_checked(usize::try_from(n).ok()?)?;
            bytes = rest;
            inner
        } else {
            &[]
        };
        let Some(i) = m.fields.iter().position(|f| u64::from(f.number) == tag >> 3) else { continue };
        values[i].push(match m.fields[i].kind {
            Kind::Message(of) => decode(of, inner)?,
            Kind::Bytes => format!("\"{}\"", STANDARD.encode(inner)),
            Kind::String => Value::from(String::from_utf8_lossy(inner)).to_string(),
            Kind::Bool => (n != 0).to_string(),
            Kind::Enum(names) => {
                let name = names.iter().find(|e| e.0 as u64 == n);
                name.map_or_else(|| n.to_string(), |e| format!("\"{}\"", e.1))
            }
            Kind::Int64 => format!("\"{}\"", n as i64),
            Kind::Uint64 => format!("\"{n}\""),
            Kind::Uint32 => n.to_string(),
        });
    }
    let fields = m.fields.iter().zip(values).filter(|(_, v)| !v.is_empty()).map(|(f, mut v)| {
        let value =
            if is_repeated(m, f) { format!("[{}]", v.join(", ")) } else { v.pop().unwrap_or_default() };
        format!("\"{}\":{value}", f.name)
    });
    Some(format!("{{{}}}", fields.collect::<Vec<_>>().join(", ")))
}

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

fn status_json(s: &Status) -> String {
    format!("{{\"code\":{}, \"message\":{}}}", s.code as u8, Value::from(s.message.as_str()))
}

fn error_response(s: &Status) -> Response {
    json(http_status(s.code), status_json(s))
}

/// Translates a JSON syntax error to the message of Go's `encoding/json`.
fn json_syntax_error(text: &str, e: &serde_json::Error) -> Status {
    let line = text.lines().nth(e.line().saturating_sub(1)).unwrap_or_default().as_bytes();
    let at = e.column().saturating_sub(1);
    let Some(c) = line.get(at).filter(|_| !e.is_eof()) else { return invalid("unexpected EOF") };
    let message = e.to_string();
    let context = match message.split(" at line").next().unwrap_or_default() {
        "expected ident" => {
            let letters = line[..at].iter().rev().take_while(|b| b.is_ascii_lowercase()).count();
            let word = match line[at - letters] {
                b't' => "true",
                b'f' => "false",
                _ => "null",
            };
            format!("in literal {word} (expecting '{}')", &word[letters..=letters])
        }
        "key must be a string" => "looking for beginning of object key string".to_owned(),
        "trailing comma" if *c == b'}' => "looking for beginning of object key string".to_owned(),
        "expected `:`" => "after object key".to_owned(),
        "expected `,` or `}`" => "after object key:value pair".to_owned(),
        "expected `,` or `]`" => "after array element".to_owned(),
        _ => "looking for beginning of value".to_owned(),
    };
    let c = if *c == b'\'' { "\\'".to_owned() } else { char::from(*c).to_string() };
    invalid(format!("invalid character '{c}' {context}"))
}

/// A call to this member, open until it is dropped.
struct Call {
    conn: Conn,
    messages: MessageReader,
}

impl Call {
    async fn open(m: &Member, path: &str, body: &[u8], req: &Request) -> Result<Call, Status> {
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
        let mut message = BytesMut::with_capacity(PREFIX_LEN + body.len());
        message.put_u8(0);
        message.put_u32(u32::try_from(body.len()).unwrap_or(u32::MAX));
        message.extend_from_slice(body);
        // Do not half-close a client stream, so that responses keep arriving.
        let ends = grpc::method(path).is_none_or(|m| !m.client_streaming);
        let mut frames = vec![Frame::Headers { stream: 1, headers, end_stream: false }];
        frames.extend(Frame::data(1, message.freeze(), ends));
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

async fn call(m: &Rc<Member>, req: &Request, conn: &Conn, path: &str) -> Result<Option<Response>, Status> {
    let missing =
        || Status::new(Code::Unimplemented, "not modelled here: locks and elections by the gateway");
    let method = grpc::method(path).ok_or_else(missing)?;
    let (Some(request), Some(response)) = (message(method.request), message(method.response)) else {
        return Err(missing());
    };
    let text = String::from_utf8_lossy(&req.body);
    let body = match text.trim() {
        "" => Value::Object(serde_json::Map::new()),
        t => serde_json::from_str(t).map_err(|e| json_syntax_error(t, &e))?,
    };
    let mut bytes = Vec::new();
    encode(request, &body, &mut bytes).map_err(|w| w.to_status(text.trim()))?;
    let malformed = || Status::new(Code::Internal, "malformed response");
    let mut call = Call::open(m, path, &bytes, req).await?;
    if !method.server_streaming {
        let reply = call.next_for(conn).await?.ok_or_else(malformed)?;
        return Ok(Some(json(200, decode(response, &reply).ok_or_else(malformed)?)));
    }
    let error_line = |s: &Status| format!("{{\"error\":{}}}\n", status_json(s));
    let first = match call.next_for(conn).await {
        Ok(first) => first.ok_or_else(malformed)?,
        Err(s) => return Ok(Some(json(http_status(s.code), error_line(&s)))),
    };
    let head = Response::new(200).with_header("Content-Type", "application/json").encode_chunked_head();
    let mut sent = conn.send(head, None).await;
    let mut next = Ok(Some(first));
    while let (Ok(()), Ok(Some(message))) = (&sent, &next) {
        let line = format!("{{\"result\":{}}}\n", decode(response, message).ok_or_else(malformed)?);
        sent = conn.send(chunk(line.as_bytes()), None).await;
        next = call.next_for(conn).await;
    }
    if let Err(s) = &next {
        let _ = conn.send(chunk(error_line(s).as_bytes()), None).await; // the client may be gone
    }
    let _ = conn.send(LAST_CHUNK.into(), None).await; // the client may be gone
    Ok(None)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_syntax_errors_match_go() {
        for (text, want) in [
            ("nope", "'o' in literal null (expecting 'u')"),
            ("{key:1}", "'k' looking for beginning of object key string"),
            ("{'key':1}", "'\\'' looking for beginning of object key string"),
            ("{\"a\" 1}", "'1' after object key"),
            ("{\"a\":1 \"b\":2}", "'\"' after object key:value pair"),
            ("{\"a\":x}", "'x' looking for beginning of value"),
            ("{\"a\":1,}", "'}' looking for beginning of object key string"),
        ] {
            let e = serde_json::from_str::<Value>(text).unwrap_err();
            assert_eq!(json_syntax_error(text, &e).message, format!("invalid character {want}"));
        }
        let e = serde_json::from_str::<Value>("{").unwrap_err();
        assert_eq!(json_syntax_error("{", &e).message, "unexpected EOF");
    }
}
