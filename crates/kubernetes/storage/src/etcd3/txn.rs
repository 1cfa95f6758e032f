//! Builds the transactions for writes. Each compares the `mod_revision` of one key.

use bytes::Bytes;
use wire::etcdserverpb::compare::{CompareResult, CompareTarget, TargetUnion};
use wire::etcdserverpb::request_op::Request;
use wire::etcdserverpb::response_op::Response;
use wire::etcdserverpb::{
    Compare, DeleteRangeRequest, PutRequest, RangeRequest, RequestOp, TxnRequest, TxnResponse,
};
use wire::mvccpb::KeyValue;

fn unchanged(key: &Bytes, revision: i64) -> Compare {
    Compare {
        result: CompareResult::Equal as i32,
        target: CompareTarget::Mod as i32,
        key: key.clone(),
        target_union: Some(TargetUnion::ModRevision(revision)),
        range_end: Bytes::new(),
    }
}

fn op(request: Request) -> RequestOp {
    RequestOp { request: Some(request) }
}

fn put(key: &Bytes, value: Bytes, lease: i64) -> RequestOp {
    op(Request::RequestPut(PutRequest { key: key.clone(), value, lease, ..PutRequest::default() }))
}

fn get(key: &Bytes) -> RequestOp {
    op(Request::RequestRange(RangeRequest { key: key.clone(), ..RangeRequest::default() }))
}

/// Puts the key if it does not exist.
pub fn create(key: &Bytes, value: Bytes, lease: i64) -> TxnRequest {
    TxnRequest { compare: vec![unchanged(key, 0)], success: vec![put(key, value, lease)], failure: vec![] }
}

/// Puts the key if its `mod_revision` is `revision`; otherwise reads it.
pub fn update(key: &Bytes, revision: i64, value: Bytes, lease: i64) -> TxnRequest {
    TxnRequest {
        compare: vec![unchanged(key, revision)],
        success: vec![put(key, value, lease)],
        failure: vec![get(key)],
    }
}

/// Deletes the key if its `mod_revision` is `revision`; otherwise reads it.
pub fn delete(key: &Bytes, revision: i64) -> TxnRequest {
    let delete = DeleteRangeRequest { key: key.clone(), ..DeleteRangeRequest::default() };
    TxnRequest {
        compare: vec![unchanged(key, revision)],
        success: vec![op(Request::RequestDeleteRange(delete))],
        failure: vec![get(key)],
    }
}

/// Returns the revision in the response header.
pub fn revision(resp: &TxnResponse) -> i64 {
    resp.header.as_ref().map_or(0, |h| h.revision)
}

/// Returns the key-value pair that the failure branch read.
pub fn current_kv(resp: &TxnResponse) -> Option<KeyValue> {
    match resp.responses.first()?.response.as_ref()? {
        Response::ResponseRange(r) => r.kvs.first().cloned(),
        _ => None,
    }
}
