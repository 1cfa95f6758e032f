//! Read, and the comparisons in Store: the object that each attempt of an update starts from.

use crate::spans::{has_failed, wrote};
use crate::walk::Walk;
use apimachinery::json::Json;
use apimachinery::types::metav1::ObjectMeta;
use protocol::explanation::{
    Attempt, AttemptResult, Author, Found, ObjectRead, ReadFrom, ReadSummary, ReadVerdict, Winner,
};
use sim::journal::Change;
use sim::{SpanRecord, Time};
use trace::{Attribute, MvccResult, Phase, ReadSource, RouteReason, Stage, StorageOp, StrategyStep, find};
use wire::Message;
use wire::etcdserverpb::TxnResponse;
use wire::etcdserverpb::response_op::Response;

/// The number of attempts, and of writes that a stale request has missed, that are listed.
const MAX_ROWS: usize = 4;

pub(super) fn read(walk: &Walk) -> Option<ReadSummary> {
    walk.last_step(Phase::Read)?;
    let keyed = keyed_span(walk);
    let key = keyed.and_then(|span| span.attributes.key());
    Some(ReadSummary {
        key: keyed.and_then(|span| super::request::key(walk, span)),
        reads: reads(walk, key),
        follows_write: walk.steps.passed[..walk.attempt.start].iter().any(|step| wrote(walk.span(step))),
        verdict: unsafe_deletion(walk).unwrap_or_else(|| verdict(walk, key.unwrap_or_default())),
    })
}

/// Returns the stage that names the attempt's key. An eviction reads other objects too, and a retry has no route stage.
fn keyed_span<'a>(walk: &Walk<'a>) -> Option<&'a SpanRecord> {
    let gets = |span: &&SpanRecord| {
        find!(span.attributes, Attribute::Storage(StorageOp::Get { .. }) => ()).is_some()
    };
    let has_key = |span: &&SpanRecord| span.attributes.key().is_some();
    (walk.storage().filter(has_key))
        .or_else(|| walk.spans(Phase::Read).find(gets))
        .or_else(|| walk.spans_so_far().rfind(has_key))
}

fn reads(walk: &Walk, key: Option<&str>) -> Vec<ObjectRead> {
    let (mut reads, mut is_own) = (Vec::<ObjectRead>::new(), true);
    for (step, span) in walk.attempt_steps().filter(|(_, step)| step.phase == Phase::Read) {
        let span = walk.span(span);
        let begin = |from, confirms| ObjectRead { from, found: Found::Unknown, confirms, step };
        if let Some(reason) = find!(span.attributes, Attribute::Route(reason) => *reason) {
            is_own = find!(span.attributes, Attribute::Storage(StorageOp::Get { key }) => &**key) == key;
            let from = match reason.source() {
                ReadSource::WatchCache => ReadFrom::WatchCache,
                ReadSource::Etcd => ReadFrom::Etcd(None),
            };
            reads.extend(is_own.then(|| begin(from, reason == RouteReason::ConfirmCached)));
        } else if step == walk.attempt.start && span.stage == Some(Stage::Decrypt) {
            reads.push(begin(ReadFrom::Response, false));
        }
        let Some(read) = reads.last_mut().filter(|_| is_own) else { continue };
        if matches!(span.stage, Some(Stage::ReadIndex | Stage::Range)) {
            read.from = ReadFrom::Etcd(Some(span.process.to_string()));
        }
        let cached = || {
            let meta = ObjectMeta::from_json(Json::parse(span.output()?).ok()?.get("metadata")?).ok()?;
            meta.resource_version().parse().ok()
        };
        let found = find!(span.attributes,
            Attribute::CacheRead { returned: 0, .. } => Some(Found::Absent),
            Attribute::CacheRead { .. } => cached().map(Found::Revision),
            Attribute::Range(range) => match range.returned {
                0 => Some(Found::Absent),
                _ => range.index.as_ref().and_then(|index| index.chosen).map(Found::Revision),
            },
            Attribute::Deserialize { mod_revision, .. } => Some(Found::Revision(*mod_revision)),
        );
        if let Some(found) = found.flatten() {
            read.found = found;
        }
    }
    // The deletion of a collection folds the reads of its first objects into this phase.
    reads.split_off(reads.len().saturating_sub(MAX_ROWS))
}

/// Returns what an unsafe deletion has found, once it has tried to read the value.
fn unsafe_deletion(walk: &Walk) -> Option<ReadVerdict> {
    let route = Attribute::Route(RouteReason::UnsafeDeletion);
    walk.spans_so_far().find(|span| span.attributes.0.contains(&route))?;
    let has_passed = |stage| walk.last(Phase::Read, stage).map(|span| !has_failed(span));
    let is_readable = has_passed(Stage::Decrypt)? && has_passed(Stage::Deserialize)?;
    Some(ReadVerdict::UnsafeDeletion { is_readable })
}

fn verdict(walk: &Walk, key: &str) -> ReadVerdict {
    let failing = walk.steps.failure.filter(|step| walk.attempt.contains(step));
    let Some(span) = failing.map(|step| walk.span(&walk.steps.passed[step])) else {
        return ReadVerdict::Plain;
    };
    let stated = find!(span.attributes,
        Attribute::Strategy(StrategyStep::Conflict { given, current }) => {
            stale(walk, key, *given, *current, span.start)
        },
        Attribute::ReadIndex { quorum, .. } => {
            ReadVerdict::Unconfirmed { member: span.process.to_string(), quorum: *quorum }
        },
    );
    match stated {
        _ if super::admission::has_cause(walk, 429, "DisruptionBudget") => ReadVerdict::DisruptionBudget,
        _ if !has_failed(span) => ReadVerdict::Plain,
        Some(verdict) => verdict,
        None if span.passed && matches!(span.stage, Some(Stage::Decrypt | Stage::Deserialize)) => {
            ReadVerdict::Unreadable
        }
        None => ReadVerdict::Plain,
    }
}

fn author(change: &Change) -> Author {
    Author {
        name: change.writer.name.to_string(),
        terminal: change.cause.command().and_then(|command| command.terminal),
    }
}

/// Reports whether a change is a write of `key` before `time`. After a restore, the journal has other writes at the
/// same revisions.
fn is_earlier_write(change: &Change, key: &str, time: Time) -> bool {
    change.is_write() && change.subject.key == key && change.time <= time
}

fn stale(walk: &Walk, key: &str, given: u64, current: u64, time: Time) -> ReadVerdict {
    let journal = walk.context.sim.journal().records();
    let after = journal.changes().partition_point(|change| change.revision.unsigned_abs() <= given);
    let missed =
        journal.changes().range(after..).take_while(|change| change.revision.unsigned_abs() <= current);
    let missed: Vec<_> = missed.filter(|change| is_earlier_write(change, key, time)).collect();
    let omitted = missed.len().saturating_sub(MAX_ROWS);
    let writes = missed[omitted..].iter().map(|change| (change.revision, author(change))).collect();
    ReadVerdict::Stale { given, current, writes, omitted }
}

/// Returns the number of transactions up to this attempt that lost to another write.
pub(crate) fn conflicts(walk: &Walk) -> u32 {
    walk.spans_so_far().filter(|span| has_lost(span)).count() as u32
}

fn has_lost(span: &SpanRecord) -> bool {
    find!(span.attributes, Attribute::Mvcc { result: MvccResult::Unchanged, .. } => ()).is_some()
}

/// Returns the latest transactions on the attempt's key, up to its own.
pub(super) fn attempts(walk: &Walk) -> Vec<Attempt> {
    let key = walk.storage().and_then(|span| span.attributes.key());
    let ends = walk.steps.retries.iter().filter(|start| **start <= walk.attempt.start);
    let all = ends.map(|start| walk.attempt_of(start - 1)).chain([walk.clone()]);
    all.filter_map(|walk| attempt(&walk, key?)).collect()
}

fn attempt(walk: &Walk, wanted: &str) -> Option<Attempt> {
    let (key, expected) = find!(walk.storage()?.attributes,
        Attribute::Storage(
            StorageOp::GuaranteedUpdate { key, expected_revision, .. } | StorageOp::Delete { key, expected_revision }
        ) => (key, *expected_revision),
    )?;
    let applied = walk.last(Phase::Store, Stage::Mvcc).filter(|_| key == wanted)?;
    let result = if wrote(applied) {
        AttemptResult::Stored(find!(applied.attributes, Attribute::Mvcc { revision, .. } => *revision)?)
    } else if has_lost(applied) {
        let current = walk.last(Phase::Store, Stage::TxnResponse).and_then(returned_revision);
        let journal = walk.context.sim.journal().records();
        let is_winner = |change: &&Change| is_earlier_write(change, key, applied.start);
        let winner = |change: &Change| match change.ctx() {
            Some(ctx) if ctx.trace == walk.t.id => Winner::SameRequest,
            _ => Winner::Other(author(change)),
        };
        AttemptResult::Lost {
            current,
            winner: current.and_then(|n| journal.at(n).find(is_winner)).map(winner),
        }
    } else {
        return None;
    };
    let is_own =
        |span: &&SpanRecord| span.stage == Some(Stage::Storage) && span.attributes.key() == Some(key);
    let sends =
        |storage: &&SpanRecord| walk.t.spans_of(Stage::ClientTxn).any(|txn| txn.parent == Some(storage.id));
    Some(Attempt {
        number: walk.spans_so_far().filter(is_own).filter(sends).count(),
        from: reads(walk, Some(key)).pop().map(|read| read.from),
        expected,
        result,
    })
}

/// Returns the mod_revision in the response to a failed comparison; 0 if the key is gone.
fn returned_revision(span: &SpanRecord) -> Option<i64> {
    match TxnResponse::decode(span.output()?.clone()).ok()?.responses.pop()?.response? {
        Response::ResponseRange(range) => Some(range.kvs.first().map_or(0, |kv| kv.mod_revision)),
        _ => None,
    }
}
