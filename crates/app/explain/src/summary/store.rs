//! Store: the transaction that etcd ran, and the row that it created.

use crate::walk::Walk;
use bytes::Bytes;
use inspect::etcd_message::text;
use protocol::explanation::{BucketRow, Effect, StoreSummary, Transaction};
use trace::{Attribute, MvccResult, Phase, Stage, StorageOp, find};
use wire::Message;
use wire::etcdserverpb::compare::{CompareResult, CompareTarget, TargetUnion};
use wire::etcdserverpb::request_op::Request;
use wire::etcdserverpb::{Compare, InternalRaftRequest, RequestOp, TxnResponse};
use wire::mvccpb::KeyValue;

/// The number of comparisons, and of operations in each branch, that are listed.
const MAX_PARTS: usize = 2;

/// Decodes a row of the key bucket.
pub(super) fn row(bytes: Option<&Bytes>) -> Option<BucketRow> {
    let kv = KeyValue::decode(bytes.filter(|bytes| !bytes.is_empty())?.clone()).ok()?;
    Some(BucketRow {
        key: String::from_utf8_lossy(&kv.key).into_owned(),
        create_revision: kv.create_revision,
        mod_revision: kv.mod_revision,
        version: kv.version,
        value_bytes: kv.value.len(),
    })
}

pub(super) fn of(walk: &Walk) -> Option<StoreSummary> {
    let span = walk.last(Phase::Store, Stage::Mvcc)?;
    let (revision, result) =
        find!(span.attributes, Attribute::Mvcc { revision, result } => (*revision, result))?;
    let sent = walk.last(Phase::Replicate, Stage::ClientTxn);
    let kind = sent.and_then(|span| find!(span.attributes, Attribute::ClientTxn(kind) => *kind));
    let expected = walk.storage().and_then(|span| {
        find!(span.attributes,
            Attribute::Storage(
                StorageOp::GuaranteedUpdate { expected_revision, .. } | StorageOp::Delete { expected_revision, .. }
            ) => *expected_revision,
        )
    });
    let reported =
        || TxnResponse::decode(walk.last(Phase::Store, Stage::TxnResponse)?.output()?.clone()).ok();
    let entry = walk.last(Phase::Replicate, Stage::Propose).and_then(|span| span.output());
    let request = entry.and_then(|entry| InternalRaftRequest::decode(entry.clone()).ok()).unwrap_or_default();
    let succeeded = match result {
        MvccResult::Txn { succeeded } => Some(*succeeded),
        // The API server's transactions write in their success branch only.
        MvccResult::Unchanged if kind.is_some() => Some(false),
        MvccResult::Unchanged if request.txn.is_some() => reported().map(|response| response.succeeded),
        _ => None,
    };
    let compacted = request.compaction.as_ref().map(|compaction| Effect::Compacted(compaction.revision));
    // A tombstone stores only its key.
    let row = row(span.output()).map(|row| BucketRow { mod_revision: revision, ..row });
    Some(StoreSummary {
        history: row.as_ref().map(|row| history(row, expected.filter(|n| *n > 0))).unwrap_or_default(),
        attempts: super::update::attempts(walk),
        more_rows: find!(span.attributes, Attribute::Rows(rows) => rows - 1).unwrap_or(0),
        transaction: Transaction { succeeded, ..transaction(request, kind.is_some()) },
        guard: kind.map(|kind| (kind, expected.unwrap_or(0))),
        effect: match result {
            MvccResult::Txn { .. } | MvccResult::Written => Effect::Revision { revision, row },
            MvccResult::Unchanged => compacted.unwrap_or(Effect::Unchanged(revision)),
            MvccResult::Failed(_) => Effect::Failed,
        },
    })
}

/// Returns what a row, and the revision that it replaced, show of its key's revisions since the key was created.
fn history(row: &BucketRow, previous: Option<i64>) -> Vec<Option<i64>> {
    let (created, own) = (Some(row.create_revision), Some(row.mod_revision));
    match (row.version, previous) {
        (0, None) => vec![None, own],
        (0, _) => vec![None, previous, own],
        (1, _) => vec![own],
        (2, _) => vec![created, own],
        (_, None) => vec![created, None, own],
        (3, _) => vec![created, previous, own],
        _ => vec![created, None, previous, own],
    }
}

/// Writes a request as pseudocode. With `one_key`, the key that Key has already shown is only called `key`.
fn transaction(request: InternalRaftRequest, one_key: bool) -> Transaction {
    let name = |key: &[u8], end: &[u8]| match (one_key, end.is_empty()) {
        (true, _) => "key".to_owned(),
        (false, true) => text(key),
        (false, false) => format!("[{}, {})", text(key), if end == [0] { "∞".to_owned() } else { text(end) }),
    };
    let operation = |request: Option<&Request>| match request {
        Some(Request::RequestPut(_)) if one_key => "put(key, value)".to_owned(),
        Some(Request::RequestPut(put)) => format!("put({}, {})", text(&put.key), text(&put.value)),
        Some(Request::RequestDeleteRange(del)) => format!("delete({})", name(&del.key, &del.range_end)),
        Some(Request::RequestRange(get)) => format!("get({})", name(&get.key, &get.range_end)),
        Some(Request::RequestTxn(_)) | None => "txn(…)".to_owned(),
    };
    let Some(txn) = request.txn else {
        let only =
            request.put.map(Request::RequestPut).or(request.delete_range.map(Request::RequestDeleteRange));
        return Transaction {
            success: only.iter().map(|op| operation(Some(op))).collect(),
            ..Default::default()
        };
    };
    let branch = |ops: &[RequestOp]| limited(ops.iter().map(|op| operation(op.request.as_ref())));
    Transaction {
        compares: limited(txn.compare.iter().map(|c| comparison(c, &name(&c.key, &c.range_end)))),
        success: branch(&txn.success),
        failure: branch(&txn.failure),
        succeeded: None,
    }
}

fn limited(parts: impl ExactSizeIterator<Item = String>) -> Vec<String> {
    let more = parts.len().saturating_sub(MAX_PARTS);
    let mut parts: Vec<_> = parts.take(MAX_PARTS).collect();
    if let Some(last) = parts.last_mut().filter(|_| more > 0) {
        last.push_str(&format!(" … +{more}"));
    }
    parts
}

fn comparison(compare: &Compare, key: &str) -> String {
    let target = match CompareTarget::try_from(compare.target) {
        Ok(CompareTarget::Version) => "version",
        Ok(CompareTarget::Create) => "create_revision",
        Ok(CompareTarget::Mod) => "mod_revision",
        Ok(CompareTarget::Value) => "value",
        Ok(CompareTarget::Lease) | Err(_) => "lease",
    };
    let operator = match CompareResult::try_from(compare.result) {
        Ok(CompareResult::Greater) => ">",
        Ok(CompareResult::Less) => "<",
        Ok(CompareResult::NotEqual) => "!=",
        Ok(CompareResult::Equal) | Err(_) => "=",
    };
    let value = match &compare.target_union {
        Some(TargetUnion::Value(value)) => text(value),
        Some(
            TargetUnion::Version(n)
            | TargetUnion::CreateRevision(n)
            | TargetUnion::ModRevision(n)
            | TargetUnion::Lease(n),
        ) => n.to_string(),
        None => "0".to_owned(),
    };
    format!("{target}({key}) {operator} {value}")
}

#[test]
fn a_history_marks_the_revisions_that_it_leaves_out() {
    let of = |version, previous| {
        let row = BucketRow { key: "k".into(), create_revision: 2, mod_revision: 9, version, value_bytes: 0 };
        let names = history(&row, previous).into_iter().map(|n| n.map_or("…".into(), |n| n.to_string()));
        names.collect::<Vec<_>>().join(" ")
    };
    assert_eq!([of(2, None), of(3, Some(7)), of(3, None)], ["2 9", "2 7 9", "2 … 9"]);
    assert_eq!([of(4, Some(7)), of(0, Some(7))], ["2 … 7 9", "… 7 9"]);
}
