//! Decides what came of a request. The store comes first, and then the response: they can disagree.

use crate::fate::{Fate, Write};
use crate::request_trace::{info, request_body};
use crate::spans::is_open;
use crate::walk::Walk;
use crate::{ending, summary};
use apimachinery::json::Json;
use indexmap::IndexMap;
use protocol::explanation::{
    AdmissionSummary, ApiAction, Change, Effect, Explanation, Failure, NoWrite, Outcome, ReadVerdict, Source,
    Subject, Summary, WriteKind,
};
use trace::{Attribute, Phase, Pipeline, Stage, StorageOp, StorageResult, find};
use wire::Message;
use wire::etcdserverpb::DeleteRangeResponse;

/// Returns the outcome, given the subject and the summaries in `e`.
pub(crate) fn of(walk: &Walk, e: &Explanation) -> Outcome {
    let t = walk.t;
    let applied = walk.last(Phase::Store, Stage::Mvcc).filter(|span| span.passed);
    let write = Write::of_walk(walk);
    let revision = write.applied.map(|(_, revision)| revision);
    let admission = match e.summary(Phase::Admission) {
        Some(Summary::Admission(admission)) => Some(&**admission),
        _ => None,
    };
    let has_response = ending::response(t).is_some() || ending::handled(t).is_some();
    match (ending::failure(t), revision) {
        (failure, Some(revision)) if write.fate == Fate::Discarded && (failure.is_some() || has_response) => {
            Outcome::Discarded { revision, failure }
        }
        (failure, Some(revision))
            if write.fate == Fate::Untraceable && (failure.is_some() || has_response) =>
        {
            Outcome::Untraceable { revision, failure }
        }
        (failure, Some(revision))
            if let Fate::Partial(members) = &write.fate
                && (failure.is_some() || has_response) =>
        {
            Outcome::PartlyLost { revision, members: members.clone(), failure }
        }
        (Some(failure), Some(revision)) => Outcome::StoredDespiteFailure { revision, failure },
        (Some(failure), None) if applied.is_none() && may_be_applied(walk, &failure) => {
            undecided(walk, write)
        }
        (Some(failure), None) => rejected(failure, e, walk),
        (None, _) if !has_response => Outcome::InProgress,
        (None, Some(revision)) => {
            let conflicts = summary::conflicts(walk);
            Outcome::Stored { change: change(walk, e, admission), revision, conflicts }
        }
        (None, None) => without_revision(walk, e),
    }
}

/// Reports whether a write that has failed for its client is still on its way through the API server or etcd.
fn may_be_applied(walk: &Walk, failure: &Failure) -> bool {
    let sent = walk.last(Phase::Replicate, Stage::ClientTxn);
    let timed_out = match failure {
        Failure::Status { code, reason, .. } => *code == 504 || reason == "DeadlineExceeded",
        Failure::NoSpace(_) | Failure::Unhandled => false,
        // etcdctl records only the errors that keep it from sending.
        Failure::Connection(_) if walk.steps.pipeline.is_direct() => false,
        Failure::Connection(_) | Failure::Cancelled | Failure::ServerLost => true,
    };
    match walk.steps.pipeline {
        // Listing alarms or users takes a log entry, which changes nothing.
        _ if !walk.t.modifies.is_write() => false,
        pipeline if pipeline.is_write() && walk.last(Phase::Replicate, Stage::Propose).is_some() => true,
        Pipeline::Write | Pipeline::Update if ending::response(walk.t).is_none() && is_open(walk.t) => true,
        Pipeline::Write | Pipeline::Update => {
            sent.is_some_and(|sent| sent.passed && (timed_out || sent.attributes.error().is_none()))
        }
        Pipeline::EtcdWrite => timed_out,
        _ => false,
    }
}

/// Returns the outcome of a write that no member has applied, from the members' logs as they are now.
fn undecided(walk: &Walk, write: Write) -> Outcome {
    match write.fate {
        Fate::Superseded { index, is_replaced: true, .. } => Outcome::Overwritten(index),
        Fate::Superseded { index, .. } => Outcome::Superseded(index),
        Fate::Uncommitted(holders) => Outcome::Unknown { holders },
        Fate::Committed | Fate::Discarded | Fate::Partial(_) | Fate::Untraceable => {
            Outcome::Unknown { holders: write.holders(walk.context) }
        }
        Fate::NotAppended => Outcome::Unknown { holders: summary::holders(walk) },
    }
}

fn rejected(failure: Failure, e: &Explanation, walk: &Walk) -> Outcome {
    if let (Some(Summary::Read(read)), Failure::Status { code: 409, .. }) = (e.summary(Phase::Read), &failure)
        && let ReadVerdict::Stale { given, current, .. } = read.verdict
    {
        return Outcome::Conflict { given, current };
    }
    // A patch whose result cannot be decoded is reported as the field `patch`, and only the message says more.
    let mut fields: Vec<String> = Vec::new();
    for error in
        summary::field_errors(walk).into_iter().filter(|error| !["", "patch"].contains(&&*error.field))
    {
        if !fields.contains(&error.field) {
            fields.push(error.field);
        }
    }
    if fields.is_empty() { Outcome::Failed(failure) } else { Outcome::Invalid(fields) }
}

fn change(walk: &Walk, e: &Explanation, admission: Option<&AdmissionSummary>) -> Change {
    let Subject::Object(action, _) = &e.subject else { return etcd_change(walk, e) };
    let node = || {
        let pod = Json::parse(walk.last(Phase::Encode, Stage::Convert)?.input()?).ok()?;
        Some(pod.str_at("spec.nodeName").to_owned())
    };
    match (action, &summary::kind(walk)) {
        (ApiAction::DeleteCollection, _) => collection_deleted(walk),
        (ApiAction::Bind, _) if let Some(node) = node() => Change::Bound(node),
        (_, WriteKind::Create) => Change::Created,
        (_, WriteKind::Delete) => Change::Deleted,
        (_, WriteKind::MarkForDeletion { finalizers, grace_seconds, .. }) if admission.is_none_or(marks) => {
            Change::Terminating { finalizers: finalizers.clone(), grace_seconds: *grace_seconds }
        }
        (_, WriteKind::Update | WriteKind::MarkForDeletion { .. }) => {
            Change::Updated(admission.and_then(AdmissionSummary::changed_fields))
        }
        (_, WriteKind::Nothing) => Change::Other,
    }
}

/// Reports whether a delete set the deletionTimestamp. Repeating it with another policy only changes finalizers.
fn marks(admission: &AdmissionSummary) -> bool {
    let Some(steps) = admission.steps.as_ref().filter(|steps| !steps.is_empty()) else { return true };
    steps.iter().flat_map(|step| &step.diff.lines).any(|line| line.path == "metadata.deletionTimestamp")
}

fn collection_deleted(walk: &Walk) -> Change {
    // An object without a grace period can be marked and then deleted; its last write counts.
    let mut keys = IndexMap::new();
    for span in walk.spans_so_far() {
        if find!(span.attributes, Attribute::StorageResult(StorageResult::Written { .. }) => ()).is_some() {
            let deletes =
                find!(span.attributes, Attribute::Storage(StorageOp::Delete { .. }) => ()).is_some();
            keys.insert(span.attributes.key(), deletes);
        }
    }
    let deleted = keys.values().filter(|deleted| **deleted).count();
    Change::CollectionDeleted { deleted, marked: keys.len() - deleted }
}

/// Returns the gRPC method of etcdctl's request.
fn method(e: &Explanation) -> &str {
    e.call.as_ref().map_or("", |call| &call.method)
}

/// Returns whether the comparisons of etcdctl's transaction held.
fn succeeded(walk: &Walk, e: &Explanation) -> Option<bool> {
    match e.summary(Phase::Store) {
        Some(Summary::Store(store)) => store.transaction.succeeded,
        _ => find!(walk.last(Phase::Range, Stage::Range)?.attributes,
            Attribute::TxnResult { succeeded, .. } => *succeeded),
    }
}

fn etcd_change(walk: &Walk, e: &Explanation) -> Change {
    let deleted = || DeleteRangeResponse::decode(ending::response(walk.t)?.output()?.clone()).ok();
    match method(e) {
        "Put" => Change::Put,
        "DeleteRange" if let Some(response) = deleted() => Change::KeysDeleted(response.deleted),
        "LeaseRevoke" => Change::LeaseRevoked,
        "Txn" if let Some(succeeded) = succeeded(walk, e) => Change::Txn(succeeded),
        _ => Change::Other,
    }
}

/// Returns the outcome of a request that succeeded and created no revision.
fn without_revision(walk: &Walk, e: &Explanation) -> Outcome {
    if let Some(Failure::Status { code, .. }) = ending::watch_failure(walk.t) {
        return Outcome::WatchFailed(code);
    }
    let sent = ending::response(walk.t)
        .and_then(|span| find!(span.attributes, Attribute::Response { code, .. } => *code));
    let code = sent.or_else(|| ending::handled(walk.t)).unwrap_or(0);
    let outcome = match &e.subject {
        Subject::Object(ApiAction::Watch, _) => Some(Outcome::WatchOpened),
        Subject::Object(ApiAction::Get | ApiAction::List, _) => read(walk, e),
        Subject::Object(action, _) => not_written(walk, *action).map(Outcome::NotWritten),
        Subject::Etcd { .. } => etcd_without_revision(walk, e),
        Subject::Url(_) => None,
    };
    outcome.unwrap_or(Outcome::Responded(code))
}

fn not_written(walk: &Walk, action: ApiAction) -> Option<NoWrite> {
    let storage = walk.storage().map(|span| &span.attributes.0);
    let unchanged =
        storage.is_some_and(|all| all.contains(&Attribute::StorageResult(StorageResult::Unchanged)));
    let has_read = walk.last_step(Phase::Read).is_some();
    let listed =
        |span: &sim::SpanRecord| find!(span.attributes, Attribute::Served { items: Some(1..), .. } => ());
    let matched = walk.spans_so_far().find_map(listed).is_some();
    // A delete that has a body takes its options only from there.
    let evicted = !walk.t.spans.iter().any(sim::SpanRecord::has_payload);
    let body = request_body(walk.t).and_then(|body| inspect::object_json(&body).ok()?);
    let ignores_query =
        matches!(action, ApiAction::Delete | ApiAction::DeleteCollection) && request_body(walk.t).is_some();
    let dry_run = (!ignores_query && info(walk.t)?.query.split('&').any(|pair| pair.starts_with("dryRun=")))
        || body.is_some_and(|body| ["dryRun", "deleteOptions.dryRun"].iter().any(|at| body.at(at).is_some()));
    match action {
        _ if dry_run => Some(NoWrite::DryRun),
        ApiAction::Delete | ApiAction::Evict | ApiAction::DeleteCollection if evicted => None,
        ApiAction::Delete | ApiAction::Evict if has_read => Some(NoWrite::AlreadyTerminating),
        ApiAction::DeleteCollection if matched => Some(NoWrite::AlreadyTerminating),
        ApiAction::DeleteCollection => Some(NoWrite::NoMatch),
        _ => unchanged.then_some(NoWrite::Unchanged),
    }
}

fn read(walk: &Walk, e: &Explanation) -> Option<Outcome> {
    let route = walk.last(Phase::Route, Stage::Route)?;
    let (count, version) = find!(route.attributes,
        Attribute::Served { items, resource_version, .. } => (*items, *resource_version))?;
    let (source, revision) = match (e.summary(Phase::Cache), e.summary(Phase::Range)) {
        (Some(Summary::Cache(cache)), _) => (Source::WatchCache, cache.read?.1 as i64),
        (_, Some(Summary::Range(range))) => (Source::Etcd(range.member.clone()), range.revision),
        _ => return None,
    };
    // One object's resourceVersion is that of its last change, and a list's is that of the state.
    let revision = version.filter(|_| count.is_some()).map_or(revision, |version| version as i64);
    Some(Outcome::Read { count, source, revision })
}

fn etcd_without_revision(walk: &Walk, e: &Explanation) -> Option<Outcome> {
    if let Some(Summary::Store(store)) = e.summary(Phase::Store)
        && let Effect::Compacted(revision) = store.effect
    {
        return Some(Outcome::NotWritten(NoWrite::Compacted(revision)));
    }
    Some(match (method(e), e.summary(Phase::Range), e.summary(Phase::Replicate)) {
        ("Watch", ..) => Outcome::WatchOpened,
        ("Txn", ..) => Outcome::NotWritten(NoWrite::Txn(succeeded(walk, e)?)),
        ("DeleteRange", ..) => Outcome::NotWritten(NoWrite::NoMatch),
        (_, Some(Summary::Range(range)), _) => Outcome::Read {
            count: Some(range.read.as_ref()?.count as usize),
            source: Source::Etcd(range.member.clone()),
            revision: range.revision,
        },
        (.., Some(Summary::Replicate(replicate))) => Outcome::NotWritten(NoWrite::NoKeys(replicate.index?)),
        _ => return None,
    })
}
