//! Periodic compaction of etcd's history (`storage/etcd3/compact.go`).

use super::txn;
use bytes::Bytes;
use std::time::Duration;
use wire::etcdserverpb::compare::{CompareResult, CompareTarget, TargetUnion};
use wire::etcdserverpb::request_op::Request;
use wire::etcdserverpb::{CompactionRequest, Compare, PutRequest, RangeRequest, RequestOp, TxnRequest};

const COMPACT_KEY: &[u8] = b"compact_rev_key";

/// Compacts every `interval`, up to the revision seen one interval earlier; zero disables it. A transaction
/// on `compact_rev_key` ensures that only one of several API servers compacts in each round.
pub async fn run_compactor(sim: sim::Sim, client: etcd_client::Client, interval: Duration) {
    if interval.is_zero() {
        return;
    }
    let (mut version, mut revision) = (0i64, 0i64);
    loop {
        sim.sleep(interval).await;
        let put = PutRequest {
            key: Bytes::from_static(COMPACT_KEY),
            value: revision.to_string().into_bytes().into(),
            ..PutRequest::default()
        };
        let get = RangeRequest { key: Bytes::from_static(COMPACT_KEY), ..RangeRequest::default() };
        let op = |r| RequestOp { request: Some(r) };
        let txn = TxnRequest {
            compare: vec![Compare {
                result: CompareResult::Equal as i32,
                target: CompareTarget::Version as i32,
                key: Bytes::from_static(COMPACT_KEY),
                target_union: Some(TargetUnion::Version(version)),
                range_end: Bytes::new(),
            }],
            success: vec![op(Request::RequestPut(put))],
            failure: vec![op(Request::RequestRange(get))],
        };
        let Ok(resp) = client.txn(None, txn).await else { continue };
        let now = resp.header.map_or(0, |h| h.revision);
        let old = std::mem::replace(&mut revision, now);
        if resp.succeeded {
            version += 1;
            if old != 0 {
                let req = CompactionRequest { revision: old, physical: false };
                let _ = client.compact(None, req).await; // another server may have compacted
            }
        } else {
            version = txn::current_kv(&resp).map_or(0, |kv| kv.version);
        }
    }
}
