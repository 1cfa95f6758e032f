//! The outcome agrees with the store and with the response.

use crate::case::Case;
use crate::history::Write;
use crate::verdict::Verdict;
use apimachinery::json::Json;
use inspect::object_json;
use protocol::explanation::{ApiAction, Change, Failure, NoWrite, Outcome, Source, Subject};
use trace::{Attribute, Stage, find};

pub fn check(case: &Case) -> Verdict {
    response(case)?;
    if !case.observed {
        return Ok(());
    }
    let (claimed, write) = (case.e.outcome.stored_at(), case.last_write());
    let held = write.map(|write| write.revision);
    // While a write is unknown, its earlier transactions can have been applied.
    let open = matches!(case.e.outcome, Outcome::InProgress)
        || matches!(case.e.outcome, Outcome::Unknown { .. }) && case.t.spans_of(Stage::Propose).count() > 1;
    ensure!(open || claimed == held, "stored at {claimed:?}, but the store has the write at {held:?}");
    match (&case.e.outcome, write) {
        (Outcome::Stored { change, .. }, Some(write)) => stored(case, change, write),
        (Outcome::Read { count, source, revision }, _) => read(case, *count, source, *revision),
        (Outcome::Failed(_) | Outcome::Invalid(_) | Outcome::Conflict { .. }, _) => {
            // A proposal without a result may still be committed.
            let ran = |span: &sim::SpanRecord| case.t.spans_of(Stage::Mvcc).any(|mvcc| mvcc.id > span.id);
            let proposal = case.t.spans_of(Stage::Propose).next_back();
            let is_own = |span: &&sim::SpanRecord| {
                let caller = span.parent.and_then(|id| case.t.span(id)).and_then(|caller| caller.stage);
                caller != Some(Stage::Storage) && span.attributes.error().is_none()
            };
            ensure!(
                proposal.filter(is_own).is_none_or(ran) || !case.t.modifies.is_write(),
                "said to have failed, with a proposal under way"
            );
            Ok(())
        }
        _ => Ok(()),
    }
}

/// Compares the outcome with what the client received.
fn response(case: &Case) -> Verdict {
    let outcome = &case.e.outcome;
    let failure = case.e.phases.iter().find_map(|report| report.failure.as_ref());
    let undelivered = !case.is_delivered();
    // kubectl records its own error, and its span ends when it stops waiting.
    let client = case.t.spans_of(Stage::Kubectl).next().filter(|span| span.attributes.error().is_none());
    let waited = client
        .zip(case.response())
        .is_some_and(|(client, response)| client.end >= response.end && response.end.is_some());
    ensure!(!(undelivered && waited), "the client is said to have no response, but it waited for it");
    let grpc = case
        .response()
        .and_then(|span| find!(span.attributes, Attribute::EtcdResponse { code, .. } => code == "OK"));
    let streamed =
        case.t.spans.iter().any(|span| find!(span.attributes, Attribute::WatchFailed { .. } => ()).is_some());
    match case.status().map(|code| code < 400).or(grpc) {
        Some(succeeded) if !undelivered => {
            ensure!(*outcome != Outcome::InProgress, "in progress after its response");
            ensure!(outcome.is_failure() == (!succeeded || streamed), "the response says otherwise");
        }
        None if case.response().is_none() => {
            ensure!(*outcome == Outcome::InProgress || outcome.is_failure(), "succeeded without a response");
        }
        _ => {}
    }
    let claimed = match (outcome, failure) {
        (Outcome::WatchFailed(_), _) => Some(200),
        (Outcome::Invalid(_), _) => Some(422),
        (Outcome::Conflict { .. }, _) => Some(409),
        (Outcome::Responded(code), _) | (_, Some(Failure::Status { code, .. })) => Some(*code),
        _ => None,
    };
    if let Some((claimed, status)) = claimed.zip(case.status()) {
        ensure!(claimed == status, "status {claimed}, but the server sent {status}");
    }
    let message = case.body.as_ref().map(|status| status.str_at("message")).filter(|_| !undelivered);
    let full = message.is_some_and(|message| message.contains("database space exceeded"));
    ensure!(!full || matches!(failure, Some(Failure::NoSpace(_))), "the quota is not mentioned");
    if let (Outcome::NotWritten(NoWrite::AlreadyTerminating), Some(body)) = (outcome, &case.body) {
        let objects =
            if body.at("items").is_some() { body.items_at("items") } else { std::slice::from_ref(body) };
        ensure!(body.str_at("kind") == "Status" || objects.iter().all(is_marked), "not terminating");
    }
    Ok(())
}

/// Reports whether an object is marked for deletion.
pub fn is_marked(object: &Json) -> bool {
    object.at("metadata.deletionTimestamp").is_some()
}

/// Compares a successful write with its rows.
fn stored(case: &Case, change: &Change, write: &Write) -> Verdict {
    let row = &write.rows[0];
    let new = object_json(&row.kv.value).ok().flatten();
    let marked = new.as_ref().map(is_marked);
    let agrees = match change {
        Change::Created => !row.tombstone && row.kv.version == 1,
        Change::Updated(_) => row.kv.version > 1,
        Change::Bound(node) => {
            row.kv.version > 1 && new.as_ref().is_none_or(|pod| pod.str_at("spec.nodeName") == node)
        }
        Change::Deleted => row.tombstone,
        Change::Terminating { finalizers, .. } => {
            let count =
                |o: &Json| o.items_at("metadata.finalizers").len() + o.items_at("spec.finalizers").len();
            row.kv.version > 1
                && marked != Some(false)
                && new.as_ref().is_none_or(|o| count(o) == finalizers.len())
        }
        Change::CollectionDeleted { deleted, marked } => {
            let rows = case.writes.iter().flat_map(|write| &write.rows);
            let last: std::collections::BTreeMap<_, _> =
                rows.map(|row| (&row.kv.key, row.tombstone)).collect();
            (last.values().filter(|tombstone| **tombstone).count(), last.len())
                == (*deleted, deleted + marked)
        }
        Change::Put => !row.tombstone && write.rows.len() == 1,
        Change::KeysDeleted(n) => write.rows.len() as i64 == *n && write.rows.iter().all(|row| row.tombstone),
        Change::LeaseRevoked => write.rows.iter().all(|row| row.tombstone),
        Change::Txn(_) | Change::Other => true,
    };
    ensure!(
        agrees,
        "{change:?}, but the row is at version {} (tombstone: {})",
        row.kv.version,
        row.tombstone
    );
    let key = String::from_utf8_lossy(&row.kv.key);
    match &case.e.subject {
        Subject::Object(ApiAction::DeleteCollection, _) => {}
        Subject::Object(action, object) => {
            let scope = if object.namespace.is_empty() { "" } else { "/" };
            let end = format!("{scope}{}/{}", object.namespace, object.name);
            let evicted = !case.t.spans.iter().any(sim::SpanRecord::has_payload);
            ensure!(
                key.ends_with(&end) || evicted && object.name.is_empty(),
                "{} is not stored at {key}",
                object.title()
            );
            let kind = new.as_ref().map(|stored| stored.str_at("kind")).filter(|_| !evicted);
            ensure!(
                kind.is_none_or(|kind| kind == object.kind),
                "a {}, but a {kind:?} was stored",
                object.kind
            );
            ensure!(*action != ApiAction::Create || row.kv.version == 1, "a create, but the key existed");
        }
        Subject::Etcd { key: named, .. } if *change == Change::Put => {
            ensure!(
                named.strip_suffix('…').map_or(key == *named, |start| key.starts_with(start)),
                "the key {named} is not {key}"
            );
        }
        Subject::Etcd { .. } | Subject::Url(_) => {}
    }
    let version = || case.body.as_ref()?.str_at("metadata.resourceVersion").parse().ok();
    let is_single = !row.tombstone && !matches!(change, Change::CollectionDeleted { .. });
    let reported = case.header_revision().or_else(|| version().filter(|_| is_single));
    ensure!(
        reported.is_none_or(|reported| reported == write.revision),
        "the response has revision {reported:?}"
    );
    Ok(())
}

/// Compares a read with the response, and with the store at the revision that it names.
fn read(case: &Case, count: Option<usize>, source: &Source, revision: i64) -> Verdict {
    let decoded =
        case.t.spans_of(Stage::Range).next_back().filter(|_| case.t.spans_of(Stage::CacheRead).count() == 0);
    let served = decoded.map_or(Source::WatchCache, |span| Source::Etcd(span.process.to_string()));
    ensure!(*source == served, "read from {source:?}, but {served:?} served it");
    let Some(body) = &case.body else {
        let current = case.header_revision();
        ensure!(current.is_none_or(|current| revision <= current), "the store was at {current:?}");
        return Ok(());
    };
    let version = body.str_at("metadata.resourceVersion").parse::<i64>().ok();
    if let Some(count) = count {
        let items = body.items_at("items").len() + body.items_at("rows").len();
        ensure!(count == items, "{count} objects, but the response has {items}");
        ensure!(
            version.is_none_or(|version| version == revision),
            "the list has resourceVersion {version:?}"
        );
    } else if let Some((version, key)) = version.zip(case.t.spans_of(Stage::Route).next_back()) {
        let key = key.attributes.key().unwrap_or_default().as_bytes();
        let has_key = |write: &&Write| write.rows.iter().any(|row| row.kv.key == key);
        // A restore replaces the later revisions, so one of the stores that had both revisions must agree.
        let writes: Vec<_> = case.history.writes.iter().filter(has_key).collect();
        let next = |own: &&Write| {
            let later = writes.iter().find(|write| write.shares_store(own) && write.revision > version);
            later.map_or(i64::MAX, |write| write.revision)
        };
        let reaches = |own: &Write| {
            case.history
                .writes
                .iter()
                .rev()
                .any(|write| write.shares_store(own) && write.revision >= revision)
        };
        let next = writes.iter().filter(|write| write.revision == version && reaches(write)).map(next).max();
        ensure!(
            (version..next.unwrap_or(i64::MAX)).contains(&revision),
            "the object of revision {version} is not that at {revision}"
        );
    }
    Ok(())
}
