//! Periodic compaction of etcd's history (`storage/etcd3/compact.go`).
//!
//! The API servers of a cluster coordinate through the key `compact_rev_key`. Its version decides which of
//! them compacts in a round, and its value tells all of them the compacted revision. A compaction by any
//! other client, such as `etcdctl compact`, goes unnoticed.

use super::txn;
use bytes::Bytes;
use etcd_client::{Client, WatchOptions};
use sim::Sim;
use std::cell::Cell;
use std::rc::Rc;
use std::time::Duration;
use wire::etcdserverpb::compare::{CompareResult, CompareTarget, TargetUnion};
use wire::etcdserverpb::request_op::Request;
use wire::etcdserverpb::{CompactionRequest, Compare, PutRequest, RangeRequest, RequestOp, TxnRequest};
use wire::mvccpb::KeyValue;

const COMPACT_KEY: &[u8] = b"compact_rev_key";

/// The delay before the watch on `compact_rev_key` is started or restarted.
const WATCH_DELAY: Duration = Duration::from_secs(1);

/// Compacts etcd and tracks the compacted revision. Clones share their state.
#[derive(Clone)]
pub struct Compactor {
    sim: Sim,
    client: Client,
    compact_revision: Rc<Cell<i64>>,
}

fn get_request() -> RangeRequest {
    RangeRequest { key: Bytes::from_static(COMPACT_KEY), ..RangeRequest::default() }
}

/// Builds the transaction that writes `revision` if the key still has `version`, and otherwise reads the key.
fn claim_round(version: i64, revision: i64) -> TxnRequest {
    let put = PutRequest {
        key: Bytes::from_static(COMPACT_KEY),
        value: revision.to_string().into_bytes().into(),
        ..PutRequest::default()
    };
    let op = |r| RequestOp { request: Some(r) };
    TxnRequest {
        compare: vec![Compare {
            result: CompareResult::Equal as i32,
            target: CompareTarget::Version as i32,
            key: Bytes::from_static(COMPACT_KEY),
            target_union: Some(TargetUnion::Version(version)),
            range_end: Bytes::new(),
        }],
        success: vec![op(Request::RequestPut(put))],
        failure: vec![op(Request::RequestRange(get_request()))],
    }
}

impl Compactor {
    /// Creates an idle compactor.
    pub fn new(sim: &Sim, client: Client) -> Compactor {
        Compactor { sim: sim.clone(), client, compact_revision: Rc::default() }
    }

    /// Returns the highest revision that [`Compactor::watch`] has seen in `compact_rev_key`, or 0.
    pub fn compact_revision(&self) -> u64 {
        self.compact_revision.get().unsigned_abs()
    }

    /// Compacts every `interval`, up to the revision seen one interval earlier; zero disables it.
    pub async fn run(self, interval: Duration) {
        if interval.is_zero() {
            return;
        }
        let (mut version, mut revision) = (0i64, 0i64);
        loop {
            self.sim.tick(interval).await;
            let Ok(resp) = self.client.txn(None, claim_round(version, revision)).await else { continue };
            let old = std::mem::replace(&mut revision, txn::revision(&resp));
            if resp.succeeded {
                version += 1;
                if old != 0 {
                    let req = CompactionRequest { revision: old, physical: false };
                    let _ = self.client.compact(None, req).await; // another server may have compacted
                }
            } else {
                version = txn::current_kv(&resp).map_or(0, |kv| kv.version);
            }
        }
    }

    /// Follows `compact_rev_key`, to learn of compactions by this and other API servers.
    pub async fn watch(self) {
        loop {
            self.sim.sleep(WATCH_DELAY).await;
            let Ok(current) = self.client.range(None, get_request()).await else { continue };
            current.kvs.iter().for_each(|kv| self.observe(kv));
            let options = WatchOptions {
                key: Bytes::from_static(COMPACT_KEY),
                start_revision: current.header.map_or(0, |h| h.revision + 1),
                ..WatchOptions::default()
            };
            let mut watcher = self.client.watcher(None, options);
            while let Some(Ok(response)) = watcher.recv().await
                && !response.canceled
            {
                response.events.iter().filter_map(|e| e.kv.as_ref()).for_each(|kv| self.observe(kv));
            }
        }
    }

    fn observe(&self, kv: &KeyValue) {
        if let Ok(revision) = String::from_utf8_lossy(&kv.value).parse::<i64>() {
            self.compact_revision.set(self.compact_revision.get().max(revision));
        }
    }
}
