//! Formats etcd messages for display: a transaction in `etcdctl txn` syntax, anything else field by field.

use std::ops::Range;
use wire::Message;
use wire::etcdserverpb::{Compare, InternalRaftRequest, RequestOp, TxnRequest, compare, request_op};
use wire::spans::{self, SpanValue};

const MAX_ROWS: usize = 24;
/// Longer values are shown as a byte count.
const MAX_VALUE_BYTES: usize = 96;
/// Size of the length field that precedes a WAL record.
const FRAME: usize = 8;

/// Returns the fields and values of the protobuf message type `name`, or nothing if `b` is invalid.
pub fn rows(name: &str, b: &[u8]) -> Vec<(String, String)> {
    match name {
        "etcdserverpb.TxnRequest" => TxnRequest::decode(b).map(|t| txn(&t)).unwrap_or_default(),
        "etcdserverpb.InternalRaftRequest" => match InternalRaftRequest::decode(b) {
            Ok(InternalRaftRequest { txn: Some(t), .. }) => txn(&t),
            Ok(_) => fields(name, b, 0..b.len()),
            Err(_) => Vec::new(),
        },
        "walpb.Record" => record(b),
        _ => fields(name, b, 0..b.len()),
    }
}

/// Returns the scalar fields of the message in `b[at]`.
fn fields(name: &str, b: &[u8], at: Range<usize>) -> Vec<(String, String)> {
    let (Some(message), Some(b)) = (spans::message(name), b.get(at)) else { return Vec::new() };
    let leaf = |s: spans::FieldSpan| {
        let bytes = b.get(s.value.clone())?;
        let value = match s.text {
            SpanValue::Int(n) => n.to_string(),
            SpanValue::Uint(n) if s.path.ends_with("_id") || s.path.ends_with("ID") => format!("{n:x}"),
            SpanValue::Uint(n) => n.to_string(),
            SpanValue::Bool(v) => v.to_string(),
            SpanValue::Name(n) => n.to_owned(),
            SpanValue::Bytes | SpanValue::Text => text(bytes),
            SpanValue::Message(_) | SpanValue::Unknown(_) => return None,
        };
        Some((s.path, value))
    };
    spans::walk(message, b).spans.into_iter().filter_map(leaf).take(MAX_ROWS).collect()
}

/// Returns the fields of a WAL record and of its Raft entry.
fn record(b: &[u8]) -> Vec<(String, String)> {
    let Some(message) = spans::message("walpb.Record") else { return Vec::new() };
    let Some(body) = b.get(FRAME..) else { return Vec::new() };
    let data = spans::walk(message, body).spans.into_iter().find(|s| s.path == "data").map(|s| s.value);
    let mut rows = fields("walpb.Record", body, 0..body.len());
    rows.retain(|(path, _)| path != "data");
    rows.extend(data.map(|at| fields("raftpb.Entry", body, at)).unwrap_or_default());
    rows
}

/// Formats a key or value as text, or as its size if it is long or binary.
pub fn text(b: &[u8]) -> String {
    match std::str::from_utf8(b) {
        Ok(s) if s.len() <= MAX_VALUE_BYTES && !s.chars().any(char::is_control) => s.to_owned(),
        _ => format!("{} B", b.len()),
    }
}

fn txn(t: &TxnRequest) -> Vec<(String, String)> {
    let rows = |name: &str, list: Vec<String>| {
        list.into_iter().map(|v| (name.to_owned(), v)).collect::<Vec<(String, String)>>()
    };
    let mut out = rows("compares", t.compare.iter().map(condition).collect());
    out.extend(rows("success requests", t.success.iter().map(operation).collect()));
    out.extend(rows("failure requests", t.failure.iter().map(operation).collect()));
    out.truncate(MAX_ROWS);
    out
}

/// Formats a comparison, such as `mod("/registry/pods/default/a") = "0"`.
fn condition(c: &Compare) -> String {
    use compare::{CompareResult as R, CompareTarget as T, TargetUnion as U};
    let target = match T::try_from(c.target) {
        Ok(T::Version) => "ver",
        Ok(T::Create) => "create",
        Ok(T::Mod) => "mod",
        Ok(T::Value) => "value",
        Ok(T::Lease) => "lease",
        Err(_) => "?",
    };
    let is = match R::try_from(c.result) {
        Ok(R::Equal) => "=",
        Ok(R::Greater) => ">",
        Ok(R::Less) => "<",
        Ok(R::NotEqual) => "!=",
        Err(_) => "?",
    };
    let value = match &c.target_union {
        Some(U::Version(n) | U::CreateRevision(n) | U::ModRevision(n) | U::Lease(n)) => n.to_string(),
        Some(U::Value(v)) => text(v),
        None => "0".to_owned(),
    };
    format!("{target}(\"{}\") {is} \"{value}\"", text(&c.key))
}

fn operation(op: &RequestOp) -> String {
    use request_op::Request as R;
    match &op.request {
        Some(R::RequestPut(p)) => format!("put {} {}", text(&p.key), text(&p.value)),
        Some(R::RequestDeleteRange(d)) => format!("del {}", text(&d.key)),
        Some(R::RequestRange(r)) => format!("get {}", text(&r.key)),
        Some(R::RequestTxn(_)) => "txn".to_owned(),
        None => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wire::etcdserverpb::PutRequest;

    #[test]
    fn transaction_uses_etcdctl_syntax() {
        let put = PutRequest { key: "/a".into(), value: vec![7u8; 200].into(), ..PutRequest::default() };
        let t = TxnRequest {
            compare: vec![Compare { target: 2, key: "/a".into(), ..Compare::default() }],
            success: vec![RequestOp { request: Some(request_op::Request::RequestPut(put)) }],
            failure: vec![],
        };
        let row = |a: &str, b: &str| (a.to_owned(), b.to_owned());
        let wanted = [row("compares", "mod(\"/a\") = \"0\""), row("success requests", "put /a 200 B")];
        assert_eq!(rows("etcdserverpb.TxnRequest", &t.encode_to_vec()), wanted);
    }

    #[test]
    fn invalid_message_has_no_rows() {
        assert!(rows("etcdserverpb.TxnRequest", b"\xff\xff").is_empty());
        assert!(rows("walpb.Record", b"abc").is_empty());
        assert!(rows("no.Such", b"abc").is_empty());
    }
}
