//! Decides how a command went about its work.

use super::row::Row;
use protocol::explanation::command::{Approach, CommandExplanation, Mark, RowKind};

/// Returns the approach, given the rest of `e`. `rows` are those that it is about, as its requests left them.
///
/// `only_prepares` is whether all its requests are reads that would support a write.
pub(super) fn of(
    e: &CommandExplanation,
    rows: &[&Row],
    category: Option<&String>,
    only_prepares: bool,
) -> Approach {
    let all = |kind| rows.iter().all(|row| row.kind == kind);
    let has_write = rows.iter().any(|row| row.requests().iter().any(|sent| sent.is_write));
    let reads_first = |row: &&Row| {
        let mut requests = row.requests().iter();
        requests.next().is_some_and(|first| first.is_auxiliary) && requests.any(|sent| sent.is_write)
    };
    let conflicts = |row: &Row| row.requests().iter().filter(|sent| sent.is_outdated()).count();
    match (rows, e.dry_run) {
        _ if e.is_external => Approach::External,
        ([row], _) if let Some(fault) = row.input_fault() => Approach::Unusable(fault),
        // It can have called etcd, or another server that does not trace HTTP.
        ([], _) if e.program == "curl" => Approach::Untraced,
        ([], _) if e.mark == Mark::Running => Approach::NothingYet,
        ([], _) if e.requests > 0 => Approach::Discovery,
        ([], _) => Approach::Nothing,
        (_, Some(dry_run)) if e.mark != Mark::Failure || has_write => Approach::DryRun(dry_run),
        ([first, _, ..], _) if first.endpoint().is_some() => Approach::EachEndpoint,
        _ if e.is_direct() => Approach::Direct,
        _ if all(RowKind::Marked) => Approach::Marks {
            waits: rows.iter().any(|row| row.requests().last().is_some_and(|last| last.is_auxiliary)),
        },
        _ if let Some(word) = category.filter(|_| !has_write) => Approach::Category(word.clone()),
        _ if only_prepares && e.error.is_some() => Approach::StopsAfterReads,
        _ if !has_write && e.mark == Mark::Success && all(RowKind::Unchanged) => Approach::FindsNoChange,
        ([row], _) if all(RowKind::Failed) && conflicts(row) > 1 => Approach::Retries(conflicts(row)),
        ([row], _) if let pages @ 2.. = row.pages().count() => Approach::Pages(pages),
        _ if rows.iter().any(reads_first) => Approach::ReadsFirst,
        _ if has_write && rows.len() > 1 => Approach::WritesEach,
        _ => Approach::Plain,
    }
}
