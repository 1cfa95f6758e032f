//! The keys, rows, sizes and counts in the summaries are those of the store and of the response.

use crate::case::Case;
use crate::history::Write;
use crate::verdict::Verdict;
use apimachinery::json::Json;
use inspect::object_json;
use inspect::provenance::leaves;
use protocol::explanation::{BucketRow, Effect, ResponseBody, Summary, WriteKind};
use trace::Stage;

pub fn check(case: &Case) -> Verdict {
    // While a request runs, its summaries can be of a later transaction than its last write.
    let write = case.last_write().filter(|_| case.e.outcome.stored_at().is_some());
    for report in &case.e.phases {
        let Some(summary) = &report.summary else { continue };
        consistent(case, summary)?;
        write.filter(|_| !report.is_earlier).map_or(Ok(()), |write| written(case, summary, write))?;
    }
    Ok(())
}

fn consistent(case: &Case, summary: &Summary) -> Verdict {
    let is_stored = |row: &BucketRow| {
        let rows = case.history.writes.iter().filter(|write| write.revision == row.mod_revision);
        rows.flat_map(|write| &write.rows).any(|stored| {
            let (kv, key) = (&stored.kv, String::from_utf8_lossy(&stored.kv.key));
            (&*key, kv.version, kv.value.len()) == (&*row.key, row.version, row.value_bytes)
        })
    };
    match summary {
        Summary::Store(store)
            if let Effect::Revision { revision, row } = &store.effect
                && case.observed =>
        {
            ensure!(
                case.writes.iter().any(|write| write.revision == *revision),
                "Store shows revision {revision}"
            );
            ensure!(row.as_ref().is_none_or(is_stored), "the store has no {row:?}");
        }
        Summary::Range(range) if case.observed => {
            let keys_only = |row: &&BucketRow| row.value_bytes == 0;
            let row = range.row.as_ref().filter(|row| !keys_only(row));
            ensure!(
                row.is_none_or(|row| is_stored(row) && row.mod_revision <= range.revision),
                "no {row:?} to read"
            );
        }
        Summary::Encode(codec) | Summary::Decode(codec) if !codec.shares.is_empty() => {
            let sum = codec.shares.iter().map(|(_, bytes)| bytes).sum();
            ensure!(codec.bytes == Some(sum), "the shares of {:?} bytes add up to {sum}", codec.bytes);
        }
        Summary::Encrypt(cipher) | Summary::Decrypt(cipher) if !cipher.parts.is_empty() => {
            let sum = cipher.parts.iter().map(|part| part.bytes).sum();
            ensure!(
                cipher.stored_bytes == Some(sum),
                "the parts of {:?} bytes add up to {sum}",
                cipher.stored_bytes
            );
        }
        Summary::Respond(respond) => {
            ensure!(
                case.status().is_none_or(|code| code == respond.code),
                "Respond shows status {}",
                respond.code
            );
            let Some(body) = &case.body else { return Ok(()) };
            let sent = body.str_at("kind");
            let agrees = match &respond.body {
                ResponseBody::Object { .. } => !matches!(sent, "Table" | "Status" | "Scale"),
                ResponseBody::OtherKind(kind) => sent == kind,
                ResponseBody::List(n) => body.str_at("kind") != "Table" && body.items_at("items").len() == *n,
                ResponseBody::Table(n) => body.items_at("rows").len() == *n,
                ResponseBody::Error(message) => body.str_at("message") == message,
                _ => true,
            };
            ensure!(agrees, "Respond shows {:?} for a {}", respond.body, body.str_at("kind"));
        }
        _ => {}
    }
    Ok(())
}

/// Compares a summary of a stored write with its row.
fn written(case: &Case, summary: &Summary, write: &Write) -> Verdict {
    let row = &write.rows[0];
    let (value, encrypted) = (&row.kv.value, row.kv.value.starts_with(b"k8s:enc:"));
    match summary {
        Summary::Store(store) => {
            ensure!(store.more_rows + 1 == write.rows.len(), "the revision has {} rows", write.rows.len());
            let previous = case.history.previous(write, &row.kv.key).map(|row| row.kv.mod_revision);
            let shown = store.history.iter().rev().nth(1).copied().flatten();
            // The history lacks what was compacted before the check began, and a tombstone has no revision.
            let is_comparable = shown.is_some() && previous.is_some_and(|n| n > 0);
            ensure!(!is_comparable || shown == previous, "the key's previous revision is {previous:?}");
        }
        Summary::Read(read) => {
            ensure!(
                read.key.as_ref().is_some_and(|key| row.kv.key == key.key),
                "Read has the key {:?}",
                read.key
            );
            let previous = case.history.previous(write, &row.kv.key).filter(|row| !row.tombstone);
            let both = read
                .found()
                .zip(previous)
                .filter(|_| case.context.sim.has_safeguard(trace::Safeguard::ModRevisionComparison));
            let agrees = both.is_none_or(|((_, found), previous)| found == previous.kv.mod_revision);
            ensure!(agrees, "Read found {:?}, but the write replaced another revision", read.found());
        }
        Summary::Key(key) => ensure!(row.kv.key == key.key, "the row is not at {}", key.key),
        Summary::Encode(codec) => {
            ensure!(!codec.unchanged, "the bytes are said to be unchanged");
            ensure!(encrypted || codec.bytes == Some(value.len()), "the row has {} bytes", value.len());
        }
        Summary::Encrypt(cipher) => {
            let prefix = cipher.provider.as_ref().map(|(provider, _)| format!("k8s:enc:{provider}:"));
            ensure!(
                prefix.map_or(!encrypted, |p| value.starts_with(p.as_bytes())),
                "not {:?}",
                cipher.provider
            );
            ensure!(
                cipher.stored_bytes.is_none_or(|n| n == value.len()),
                "the row has {} bytes",
                value.len()
            );
        }
        Summary::Notify(notify) => {
            ensure!(
                (notify.revision, notify.deleted) == (write.revision, row.tombstone),
                "{notify:?} is not the row"
            );
        }
        Summary::Admission(admission) if admission.kind == WriteKind::Create => {
            ensure!(admission.changed_fields() != Some(0), "the server is said to have set no field");
        }
        Summary::Admission(admission) if let Some(n) = admission.changed_fields() => {
            let old =
                case.history.previous(write, &row.kv.key).and_then(|row| object_json(&row.kv.value).ok()?);
            let new = object_json(value).ok().flatten();
            // Reading an object that was stored in another version or without its defaults changes it too.
            let read = case
                .t
                .spans
                .iter()
                .rfind(|span| span.stage == Some(Stage::CacheRead) && span.output().is_some());
            let read = read.and_then(|span| Json::parse(span.output()?).ok());
            if let (Some(old), Some(new), Some(read)) = (old, new, read)
                && changed_leaves(&old, &read) == 0
                && !has_moved_item(&old, &new)
            {
                let changed = changed_leaves(&old, &new);
                ensure!(changed == n as usize, "{changed} fields of the row changed");
            }
        }
        _ => {}
    }
    Ok(())
}

/// Reports whether an index of some list holds another item than before, so that equal paths are not the same field.
fn has_moved_item(old: &Json, new: &Json) -> bool {
    match (old, new) {
        (Json::Obj(old), Json::Obj(new)) => old.iter().any(|(key, old)| {
            key != "managedFields" && new.get(key).is_some_and(|new| has_moved_item(old, new))
        }),
        (Json::Arr(old), Json::Arr(new)) => old.iter().zip(new).filter(|(a, b)| a != b).any(|(a, b)| {
            let is_other = ["name", "type"].iter().any(|field| a.get(field) != b.get(field));
            is_other || old.len() != new.len() || new.contains(a) || old.contains(b) || has_moved_item(a, b)
        }),
        _ => false,
    }
}

/// Counts the values that differ, without the bookkeeping that the page folds.
fn changed_leaves(old: &Json, new: &Json) -> usize {
    let texts = [old, new].map(Json::to_vec);
    let (before, after) = (leaves(&texts[0]), leaves(&texts[1]));
    let paths: std::collections::BTreeSet<_> = before.keys().chain(after.keys()).collect();
    let folded = ["metadata.managedFields", "metadata.resourceVersion", inspect::provenance::LAST_APPLIED];
    let differs = |path: &&&String| {
        let is_filled = !(before.contains_key(**path) && after.contains_key(**path))
            && old.at(path).is_some()
            && new.at(path).is_some();
        before.get(**path) != after.get(**path) && !is_filled && !folded.iter().any(|f| path.starts_with(f))
    };
    paths.iter().filter(differs).count()
}
