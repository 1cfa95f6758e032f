//! Applies Range, Put, DeleteRange and Txn requests (etcd `server/etcdserver/txn`).
//!
//! Requests must have passed [`crate::validate`]. Response headers contain only the revision; the server adds
//! the cluster ID, member ID and term.
//!
//! Writes are applied one at a time in log order, so nothing can come between a transaction's comparisons and its
//! operations. Kubernetes builds its optimistic concurrency on that:
//!
//! ```text
//! if mod_revision(key) == 7    nobody has written the key since it was read at 7
//! then put(key, value)
//! else range(key)              the current value, to retry with
//! ```

use crate::range::KeyRange;
use crate::store::{RangeResult, Store, header};
use crate::write_txn::WriteTxn;
use bytes::Bytes;
use wire::etcdserverpb::compare::{CompareResult, CompareTarget, TargetUnion};
use wire::etcdserverpb::range_request::{SortOrder, SortTarget};
use wire::etcdserverpb::request_op::Request;
use wire::etcdserverpb::response_op::Response;
use wire::etcdserverpb::{
    Compare, DeleteRangeRequest, DeleteRangeResponse, PutRequest, PutResponse, RangeRequest, RangeResponse,
    RequestOp, ResponseHeader, ResponseOp, TxnRequest, TxnResponse,
};
use wire::mvccpb::KeyValue;
use wire::rpc::{Error, Status, errors};

impl Store {
    /// Reads a range of keys.
    ///
    /// # Errors
    /// The revision is compacted or in the future.
    pub fn range(&mut self, r: &RangeRequest) -> Result<RangeResponse, Status> {
        self.counters.ranges += 1;
        self.peek_range(r)
    }

    /// Like [`Store::range`], with the same errors, but leaves the metrics unchanged.
    pub fn peek_range(&self, r: &RangeRequest) -> Result<RangeResponse, Status> {
        Ok(execute_range(r, |range, rev, limit, count| {
            self.range_keys(range, self.current_rev, rev, limit, count)
        })?)
    }

    /// Puts a key.
    ///
    /// # Errors
    /// The lease does not exist, or `ignore_value` or `ignore_lease` is set and the key does not exist.
    pub fn put(&mut self, r: &PutRequest) -> Result<PutResponse, Status> {
        if r.lease != 0 && !self.lessor.contains(r.lease) {
            return Err(errors::LEASE_NOT_FOUND.into());
        }
        let mut txn = WriteTxn::begin(self);
        let resp = execute_put(&mut txn, r);
        txn.end();
        Ok(resp?)
    }

    /// Deletes a range of keys. The revision only advances if a key was deleted. Never fails.
    pub fn delete_range(&mut self, r: &DeleteRangeRequest) -> Result<DeleteRangeResponse, Status> {
        let mut txn = WriteTxn::begin(self);
        let resp = execute_delete(&mut txn, r);
        txn.end();
        Ok(resp?)
    }

    /// Runs a transaction. All comparisons, including nested ones, are evaluated before any write. The
    /// selected operations then run in order and see each other's changes.
    ///
    /// # Errors
    /// Fails without changing the store if a selected put or range would fail; see [`Store::put`] and
    /// [`Store::range`].
    pub fn txn(&mut self, r: &TxnRequest) -> Result<TxnResponse, Status> {
        let mut path = Vec::new();
        let (ranges, txns) = (self.counters.ranges, self.counters.txns);
        // Upstream compares in a read transaction, which is counted too. Without writes, it also runs the operations.
        let count_reads = |s: &mut Store| s.counters.txns = txns + u64::from(s.counters.ranges - ranges > 1);
        self.compare_to_path(r, &mut path);
        count_reads(self);
        self.check_path(r, &mut path.iter().copied())?;
        let mut txn = WriteTxn::begin(self);
        let resp = execute_txn(&mut txn, r, &mut path.iter().copied());
        let rev = txn.end();
        if is_readonly(r) {
            count_reads(self);
        }
        let mut resp = resp?;
        resp.header = header(rev);
        Ok(resp)
    }

    /// Appends the branch taken by each transaction to `path`, in pre-order (`compareToPath`).
    fn compare_to_path(&mut self, r: &TxnRequest, path: &mut Vec<bool>) {
        let holds = r.compare.iter().all(|c| self.compare(c));
        path.push(holds);
        for op in branch(r, holds) {
            if let Some(Request::RequestTxn(t)) = &op.request {
                self.compare_to_path(t, path);
            }
        }
    }

    fn compare(&mut self, c: &Compare) -> bool {
        self.counters.ranges += 1;
        let range = KeyRange::new(&c.key, &c.range_end);
        let Ok(found) = self.range_keys(&range, self.current_rev, 0, 0, false) else { return false };
        if found.kvs.is_empty() {
            // A value comparison on a missing key fails for every operator. The other targets count as 0, so
            // `mod_revision == 0` means "does not exist", which is how Kubernetes creates objects (`applyCompare`).
            return c.target != CompareTarget::Value as i32 && compare_kv(c, &KeyValue::default());
        }
        found.kvs.iter().all(|kv| compare_kv(c, kv))
    }

    /// Checks that the selected operations can succeed before any of them runs (`checkTxn`). A failure halfway
    /// could not be rolled back.
    fn check_path(&self, r: &TxnRequest, path: &mut impl Iterator<Item = bool>) -> Result<(), Error> {
        for op in branch(r, path.next().unwrap_or(false)) {
            match &op.request {
                Some(Request::RequestRange(r)) => {
                    if r.revision > self.current_rev {
                        return Err(errors::FUTURE_REV);
                    }
                    if r.revision != 0 && r.revision < self.compact_rev {
                        return Err(errors::COMPACTED);
                    }
                }
                Some(Request::RequestPut(p)) => {
                    if p.lease != 0 && !self.lessor.contains(p.lease) {
                        return Err(errors::LEASE_NOT_FOUND);
                    }
                    if (p.ignore_value || p.ignore_lease)
                        && self.index.get(&p.key, self.current_rev).is_none()
                    {
                        return Err(errors::KEY_NOT_FOUND);
                    }
                }
                Some(Request::RequestTxn(t)) => self.check_path(t, path)?,
                Some(Request::RequestDeleteRange(_)) | None => {}
            }
        }
        Ok(())
    }
}

/// Returns whether the transaction only reads, in which case it bypasses the Raft log.
pub fn is_readonly(r: &TxnRequest) -> bool {
    r.success.iter().chain(&r.failure).all(|op| matches!(op.request, Some(Request::RequestRange(_))))
}

/// Returns whether every operation is a serializable read.
pub fn is_serializable(r: &TxnRequest) -> bool {
    r.success
        .iter()
        .chain(&r.failure)
        .all(|op| matches!(&op.request, Some(Request::RequestRange(r)) if r.serializable))
}

fn branch(r: &TxnRequest, holds: bool) -> &[RequestOp] {
    if holds { &r.success } else { &r.failure }
}

fn compare_kv(c: &Compare, kv: &KeyValue) -> bool {
    // If the operand does not match the target, the comparison uses the zero value.
    let ord = match (CompareTarget::try_from(c.target), &c.target_union) {
        (Ok(CompareTarget::Value), Some(TargetUnion::Value(v))) => kv.value.cmp(v),
        (Ok(CompareTarget::Value), _) => kv.value.cmp(&Bytes::new()),
        (Ok(CompareTarget::Create), Some(TargetUnion::CreateRevision(v))) => kv.create_revision.cmp(v),
        (Ok(CompareTarget::Create), _) => kv.create_revision.cmp(&0),
        (Ok(CompareTarget::Mod), Some(TargetUnion::ModRevision(v))) => kv.mod_revision.cmp(v),
        (Ok(CompareTarget::Mod), _) => kv.mod_revision.cmp(&0),
        (Ok(CompareTarget::Version), Some(TargetUnion::Version(v))) => kv.version.cmp(v),
        (Ok(CompareTarget::Version), _) => kv.version.cmp(&0),
        (Ok(CompareTarget::Lease), Some(TargetUnion::Lease(v))) => kv.lease.cmp(v),
        (Ok(CompareTarget::Lease), _) => kv.lease.cmp(&0),
        (Err(_), _) => std::cmp::Ordering::Equal,
    };
    match CompareResult::try_from(c.result) {
        Ok(CompareResult::Equal) => ord.is_eq(),
        Ok(CompareResult::NotEqual) => ord.is_ne(),
        Ok(CompareResult::Greater) => ord.is_gt(),
        Ok(CompareResult::Less) => ord.is_lt(),
        Err(_) => true,
    }
}

/// Reports whether a range is served without the backend. The index has no leases, so the response has none.
pub fn reads_only_index(r: &RangeRequest) -> bool {
    r.keys_only && r.sort_target != SortTarget::Value as i32
}

fn execute_range(
    r: &RangeRequest,
    read: impl FnOnce(&KeyRange, i64, i64, bool) -> Result<RangeResult, Error>,
) -> Result<RangeResponse, Error> {
    let filtered = crate::validate::has_revision_filters(r);
    // Sorting and filtering need all keys. Otherwise fetch one extra key to compute `more`. As in etcd, a
    // sort target without a sort order only sorts the keys fetched.
    let limit = if r.sort_order != SortOrder::None as i32 || filtered || r.limit <= 0 {
        0
    } else {
        r.limit.saturating_add(1)
    };
    let mut found = read(&KeyRange::new(&r.key, &r.range_end), r.revision, limit, r.count_only)?;
    let kvs = &mut found.kvs;
    if filtered {
        kvs.retain(|kv| {
            (r.max_mod_revision == 0 || kv.mod_revision <= r.max_mod_revision)
                && (r.min_mod_revision == 0 || kv.mod_revision >= r.min_mod_revision)
                && (r.max_create_revision == 0 || kv.create_revision <= r.max_create_revision)
                && (r.min_create_revision == 0 || kv.create_revision >= r.min_create_revision)
        });
    }
    sort(kvs, r);
    let mut more = false;
    if r.limit > 0 && kvs.len() as i64 > r.limit {
        kvs.truncate(r.limit as usize);
        more = true;
    }
    if r.keys_only {
        for kv in kvs {
            kv.value = Bytes::new();
            kv.lease = if reads_only_index(r) { 0 } else { kv.lease };
        }
    }
    Ok(RangeResponse { header: header(found.rev), kvs: found.kvs, more, count: found.count })
}

/// Sorts `kvs`, which are in key order, as the request specifies.
fn sort(kvs: &mut [KeyValue], r: &RangeRequest) {
    let target = SortTarget::try_from(r.sort_target).unwrap_or(SortTarget::Key);
    let descend = r.sort_order == SortOrder::Descend as i32;
    let by = |a: &KeyValue, b: &KeyValue| match target {
        SortTarget::Key => a.key.cmp(&b.key),
        SortTarget::Version => a.version.cmp(&b.version),
        SortTarget::Create => a.create_revision.cmp(&b.create_revision),
        SortTarget::Mod => a.mod_revision.cmp(&b.mod_revision),
        SortTarget::Value => a.value.cmp(&b.value),
    };
    if descend || target != SortTarget::Key {
        kvs.sort_by(|a, b| if descend { by(b, a) } else { by(a, b) });
    }
}

fn execute_put(txn: &mut WriteTxn<'_>, r: &PutRequest) -> Result<PutResponse, Error> {
    let mut prev = None;
    if r.ignore_value || r.ignore_lease || r.prev_kv {
        prev = txn.range(&KeyRange::Single(r.key.clone()), 0, 0, false)?.kvs.pop();
    }
    let (mut value, mut lease) = (r.value.clone(), r.lease);
    if r.ignore_value || r.ignore_lease {
        // This can fail mid-transaction after an open-ended delete, which the overlap check misses. etcd
        // panics; here the transaction ends and keeps its earlier writes.
        let Some(kv) = &prev else { return Err(errors::KEY_NOT_FOUND) };
        if r.ignore_value {
            value = kv.value.clone();
        }
        if r.ignore_lease {
            lease = kv.lease;
        }
    }
    let rev = txn.put(&r.key, value, lease);
    Ok(PutResponse { header: header(rev), prev_kv: prev.filter(|_| r.prev_kv) })
}

fn execute_delete(txn: &mut WriteTxn<'_>, r: &DeleteRangeRequest) -> Result<DeleteRangeResponse, Error> {
    let range = KeyRange::new(&r.key, &r.range_end);
    let prev_kvs = if r.prev_kv { txn.range(&range, 0, 0, false)?.kvs } else { Vec::new() };
    let (deleted, rev) = txn.delete_range(&range);
    Ok(DeleteRangeResponse { header: header(rev), deleted, prev_kvs })
}

fn execute_txn(
    txn: &mut WriteTxn<'_>,
    r: &TxnRequest,
    path: &mut impl Iterator<Item = bool>,
) -> Result<TxnResponse, Error> {
    let succeeded = path.next().unwrap_or(false);
    let ops = branch(r, succeeded);
    let mut responses = Vec::with_capacity(ops.len());
    for op in ops {
        let response = match &op.request {
            Some(Request::RequestRange(r)) => {
                Some(Response::ResponseRange(execute_range(r, |range, rev, limit, count| {
                    txn.range(range, rev, limit, count)
                })?))
            }
            Some(Request::RequestPut(r)) => Some(Response::ResponsePut(execute_put(txn, r)?)),
            Some(Request::RequestDeleteRange(r)) => {
                Some(Response::ResponseDeleteRange(execute_delete(txn, r)?))
            }
            Some(Request::RequestTxn(r)) => Some(Response::ResponseTxn(execute_txn(txn, r, path)?)),
            None => None,
        };
        responses.push(ResponseOp { response });
    }
    // Nested responses have an empty header.
    Ok(TxnResponse { header: Some(ResponseHeader::default()), succeeded, responses })
}
