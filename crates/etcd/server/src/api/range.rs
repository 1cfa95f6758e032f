//! Serves reads: ReadIndex unless the request is serializable, then the MVCC store (etcd
//! `server/etcdserver/v3_server.go`, `Range` and the read-only branch of `Txn`).

use crate::auth::AuthInfo;
use crate::member::Member;
use mvcc::{KeyIndex, Store};
use prost::Message;
use sim::{Ctx, Span};
use trace::{Attribute, KeyHistory, KeyRevision, RangeRead, Safeguard, Stage};
use wire::etcdserverpb::{RangeRequest, RangeResponse, TxnRequest, TxnResponse};
use wire::rpc::Status;

/// A trace keeps this many of a key's revisions on each side of the one that was read.
const TRACED_REVISIONS: usize = 6;

/// Reads a key or a range, as one response or, if it `is_streamed`, as one or more chunks.
///
/// # Errors
/// ReadIndex fails, permission is denied, or the revision is compacted or in the future.
pub(super) async fn range(
    m: &Member,
    caller: &AuthInfo,
    ctx: Option<Ctx>,
    r: &RangeRequest,
    is_streamed: bool,
) -> Result<Vec<RangeResponse>, Status> {
    let start = m.sim.now();
    let span = begin_read(m, ctx, r.serializable).await;
    m.report_if_slow(start, "read-only range ", || format!("key:\"{}\" ", r.key.escape_ascii()));
    let span = span?;
    let current = m.auth.borrow().at_current_revision(caller);
    let permitted = m.auth.borrow().may_read(&current, &r.key, &r.range_end);
    let result = permitted.and_then(|()| match is_streamed {
        true => m.store.borrow_mut().range_stream(r, m.config.max_request_bytes),
        false => m.store.borrow_mut().range(r).map(|response| vec![response]),
    });
    if let Some(span) = span {
        let responses = result.as_deref().unwrap_or_default();
        let chunks = if is_streamed { responses.len() } else { 0 };
        span.record_input(|| r.encode_to_vec());
        span.record(|| {
            Attribute::Range(Box::new(RangeRead { chunks, ..describe(&m.store.borrow(), r, responses) }))
        });
        match result.as_ref().map(|responses| responses[0].kvs.first()) {
            Ok(Some(first)) => span.record_output(|| first.encode_to_vec()),
            Ok(None) => {}
            Err(status) => span.record(|| Attribute::Failed(status.message.clone())),
        }
    }
    result
}

/// Runs a transaction that has no writes. Fails like [`range`].
pub(super) async fn read_only_txn(
    m: &Member,
    caller: &AuthInfo,
    ctx: Option<Ctx>,
    r: &TxnRequest,
) -> Result<TxnResponse, Status> {
    let start = m.sim.now();
    let span = begin_read(m, ctx, mvcc::txn::is_serializable(r)).await;
    m.report_if_slow(start, "read-only txn ", || "txn".into());
    let span = span?;
    let current = m.auth.borrow().at_current_revision(caller);
    let permitted = m.auth.borrow().may_txn(&current, r, m.store.borrow().lessor());
    let result = permitted.and_then(|()| m.store.borrow_mut().txn(r));
    if let Some(span) = span {
        span.record(|| match &result {
            Ok(txn) => {
                Attribute::TxnResult { succeeded: txn.succeeded, revision: m.store.borrow().revision() }
            }
            Err(status) => Attribute::Failed(status.message.clone()),
        });
    }
    result
}

/// Runs ReadIndex unless the read is `serializable`, then enters the range stage.
async fn begin_read(m: &Member, ctx: Option<Ctx>, serializable: bool) -> Result<Option<Span>, Status> {
    if !serializable {
        read_index(m, ctx).await?;
    }
    m.backend_available().await;
    let Some(ctx) = ctx else { return Ok(None) };
    Ok(Some(m.sim.stage(&ctx, Stage::Range, m.name()).await))
}

/// Waits until the member has applied everything that was committed when the request arrived.
///
/// # Errors
/// No leader with a quorum confirms its commit index in time.
pub(super) async fn read_index(m: &Member, ctx: Option<Ctx>) -> Result<(), Status> {
    let Some(ctx) = ctx else { return m.linearizable_read().await.map(drop) };
    let span = m.sim.stage(&ctx, Stage::ReadIndex, m.name()).await;
    span.record(|| Attribute::ReadIndex { leader: m.is_leader(), quorum: m.quorum_size() });
    m.known_leader().into_iter().for_each(|leader| span.record(|| leader));
    let result = m.linearizable_read().await;
    if let Some(round) = result.as_ref().ok().and_then(|read| read.as_ref()?.round.as_ref()) {
        m.record_read_round(&span, round);
    }
    span.record(|| match &result {
        Ok(Some(read)) => Attribute::ReadIndexConfirmed { index: read.index },
        Ok(None) => Attribute::SafeguardDisabled(Safeguard::ReadIndex),
        Err(status) => Attribute::Failed(status.message.clone()),
    });
    result.map(drop)
}

/// Describes a request for the trace. It has no `responses` if it failed.
fn describe(store: &Store, r: &RangeRequest, responses: &[RangeResponse]) -> RangeRead {
    let response = responses.first();
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    let read_revision = if r.revision > 0 { r.revision } else { store.revision() };
    let key = response.and_then(|response| response.kvs.first()).map_or(&r.key, |kv| &kv.key);
    let index = store.key_index(key).map(|index| KeyHistory {
        key: text(key),
        chosen: response.and(index.put_at(read_revision)).map(|revision| revision.main),
        ..history(index, read_revision)
    });
    RangeRead {
        key: text(&r.key),
        range_end: text(&r.range_end),
        serializable: r.serializable,
        keys_only: r.keys_only,
        only_index: mvcc::txn::reads_only_index(r),
        read_revision,
        store_revision: store.revision(),
        count: responses.last().map_or(0, |last| last.count),
        returned: responses.iter().map(|response| response.kvs.len()).sum(),
        chunks: 0,
        index,
    }
}

/// Returns the revisions of a key around `at`.
fn history(index: &KeyIndex, at: i64) -> KeyHistory {
    let generations = index.generations();
    let total: usize = generations.iter().map(|g| g.revs.len()).sum();
    let visible: usize = generations.iter().map(|g| g.revs.partition_point(|r| r.main <= at)).sum();
    let (start, end) = (visible.saturating_sub(TRACED_REVISIONS), total.min(visible + TRACED_REVISIONS));
    let all = generations.iter().enumerate().flat_map(|(i, g)| {
        let closed = i + 1 < generations.len();
        g.revs.iter().map(move |r| KeyRevision {
            generation: i + 1,
            revision: r.main,
            tombstone: closed && g.revs.last() == Some(r),
        })
    });
    KeyHistory {
        revisions: all.take(end).skip(start).collect(),
        omitted: (start, total - end),
        ..KeyHistory::default()
    }
}
