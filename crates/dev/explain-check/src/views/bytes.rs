//! Bytes that are called stored are the named member's row, and Bytes agrees with a request's outcome.

use super::{Evidence, Screens, check_headline};
use crate::verdict::Verdict;
use i18n::headline;
use mvcc::Row;
use page_state::views::bytes::rows::Folding;
use protocol::explanation::Outcome;
use protocol::query::outline::SegmentKind;
use protocol::query::{Form, Missing, Path, StoredRow, Value};
use wire::Message;

pub fn check(evidence: &Evidence, screens: &Screens) -> Verdict {
    let source = Some(&screens.cluster.source);
    for (key, result) in &screens.values {
        match (result, evidence.live.get(&key[..])) {
            (Ok(value), Some(row)) => {
                is_row(evidence, value, row)?;
                check_headline(source, |t| headline::bytes(t, source, value, None))?;
            }
            (Err(missing), None) if (*missing == Missing::Unavailable) == evidence.source.is_none() => {}
            (_, row) => {
                return Err(format!(
                    "{} is {:?}, but stored: {}",
                    key.escape_ascii(),
                    result.as_ref().map(drop),
                    row.is_some()
                ));
            }
        }
    }
    for (path, value) in &screens.requests {
        request(evidence, screens, path, value.as_ref())
            .map_err(|error| format!("{error} | {} {}", path.request.verb, path.request.target))?;
    }
    Ok(())
}

/// Checks that each byte is in exactly one row, as the view opens and with every branch open, and is shown as it is.
fn rows_cover_bytes(value: &Value) -> Verdict {
    for layer in value.layers.iter().filter(|layer| layer.form != Form::Yaml) {
        let mut opened = Folding::default();
        layer.outline.iter().for_each(|node| opened.set_open(node, true));
        for folding in [Folding::default(), opened] {
            let covered = folding.rows(&layer.outline).into_iter().flat_map(|row| row.bytes);
            ensure!(covered.eq(0..layer.total), "the rows of {} do not cover each byte once", layer.name);
        }
        for node in &layer.outline {
            let covered = node.segments.iter().flat_map(|segment| segment.range.clone());
            ensure!(covered.eq(node.range.clone()), "the segments do not cover {node:?}");
            for segment in &node.segments {
                let number =
                    || segment.head.iter().rev().fold(0, |sum, byte| sum * 128 + u64::from(byte % 128));
                let is_computed = match segment.kind {
                    SegmentKind::Tag { number: field, wire } => {
                        u64::from(field) * 8 + u64::from(wire) == number()
                    }
                    SegmentKind::Length(length) => {
                        value.error.is_some() || length == u64::from(node.range.end - segment.range.end)
                    }
                    _ => true,
                };
                let is_copied = layer
                    .data
                    .iter()
                    .skip(segment.range.start as usize)
                    .zip(&segment.head)
                    .all(|(a, b)| a == b);
                ensure!(is_computed && is_copied, "{segment:?} of {} is not what the bytes say", node.id);
            }
        }
    }
    Ok(())
}

fn is_row(evidence: &Evidence, value: &Value, row: &Row) -> Verdict {
    rows_cover_bytes(value)?;
    // The view draws the innermost bytes that are not decrypted.
    let drawn =
        value.layers.iter().rfind(|layer| layer.form != Form::Yaml && layer.name != "mvccpb.KeyValue");
    let drawn = drawn.map_or(&[][..], |layer| &layer.data);
    let agrees = match &value.row {
        Some(StoredRow::Value { size, prefix }) => {
            !row.tombstone
                && *size as usize == drawn.len()
                && prefix.is_some() == drawn.starts_with(b"k8s:enc:")
        }
        Some(StoredRow::Tombstone { previous }) => {
            row.tombstone && previous.is_none_or(|revision| evidence.row(&row.kv.key, revision).is_some())
        }
        None => false,
    };
    ensure!(
        agrees && row.kv.value == drawn,
        "{} bytes shown as {:?} are not the row of {:?}",
        drawn.len(),
        value.row,
        row.kv.key
    );
    let Some(placement) = &value.placement else { return Ok(()) };
    let owner = placement.member.as_ref().and_then(|name| super::slot(evidence.world, name));
    let file = owner.and_then(|slot| slot.with_backend(|backend| backend.database().file().concat()));
    let start = (placement.row.page * u64::from(placement.row.page_size)) as usize
        + placement.row.value.start as usize;
    let on_disk = file.as_ref().and_then(|file| file.get(start..start + placement.row.value.len()));
    ensure!(
        on_disk == Some(&row.kv.encode_to_vec()),
        "{:?} is not on page {}",
        row.kv.key,
        placement.row.page
    );
    Ok(())
}

fn request(evidence: &Evidence, screens: &Screens, path: &Path, value: Option<&Value>) -> Verdict {
    let (outcome, source) = (&path.explanation.outcome, &screens.cluster.source);
    let is_discarded = matches!(outcome, Outcome::Discarded { .. });
    ensure!(!is_discarded || evidence.was_restored, "lost, although nothing was restored");
    let Some(value) = value else { return Ok(()) };
    rows_cover_bytes(value)?;
    if let [.., inner, row] = &value.layers[..]
        && row.name == "mvccpb.KeyValue"
        && let Ok(kv) = wire::mvccpb::KeyValue::decode(&row.data[..])
    {
        ensure!(kv.value == inner.data, "{} is drawn in a row that has another value", inner.name);
    }
    check_headline(value.row.as_ref().and(Some(source)), |t| {
        headline::bytes(t, Some(source), value, Some(&path.explanation))
    })?;
    let revision = outcome.stored_at().or(value.revision.filter(|_| *outcome == Outcome::InProgress));
    let mut writes = evidence.history.writes.iter().filter(|write| Some(write.revision) == revision);
    let Some(write) =
        writes.find(|write| write.cause.is_some_and(|cause| cause.trace.0 == path.request.trace))
    else {
        ensure!(value.row.is_none(), "called stored, but the outcome is {outcome:?}");
        return Ok(());
    };
    let written = &write.rows[0];
    // After a restore, another request can write an equal row at the same revision.
    let newest = evidence.history.writes.iter().rfind(|other| {
        other.revision == write.revision
            && evidence.source.as_ref().is_some_and(|slot| slot.name() == other.member)
    });
    let is_replaced =
        newest.and_then(|other| other.cause).is_some_and(|cause| cause.trace.0 != path.request.trace);
    if !is_replaced && evidence.row(&written.kv.key, write.revision).is_some_and(|row| row.kv == written.kv) {
        ensure!(!is_discarded, "lost, but the store has it");
        return is_row(evidence, value, written);
    }
    ensure!(value.row.is_none(), "called stored, but the store lacks revision {}", write.revision);
    // A compaction drops a put only if the key has been written again.
    let is_rewritten = evidence.history.writes.iter().any(|later| {
        later.revision > write.revision && later.rows.iter().any(|row| row.kv.key == written.kv.key)
    });
    let may_be_missing =
        written.tombstone || is_rewritten || !source.is_current() || *outcome == Outcome::InProgress;
    ensure!(is_discarded || may_be_missing, "{outcome:?}, but the store has lost it");
    Ok(())
}
