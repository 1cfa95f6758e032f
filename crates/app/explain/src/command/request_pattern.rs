//! Decides how a command went about its work.

use super::row::Row;
use protocol::explanation::command::{CommandExplanation, Mark, RequestPattern, RowKind};

/// Returns the pattern, given the rest of `e`. `rows` are those that it is about, as its requests left them.
///
/// `only_prepares` is whether all its requests are reads that would support a write.
pub(super) fn of(
    e: &CommandExplanation,
    rows: &[&Row],
    category: Option<&String>,
    only_prepares: bool,
) -> RequestPattern {
    let all = |kind| rows.iter().all(|row| row.kind == kind);
    let has_write = rows.iter().any(|row| row.requests().iter().any(|sent| sent.is_write));
    let reads_first = |row: &&Row| {
        let mut requests = row.requests().iter();
        requests.next().is_some_and(|first| first.is_auxiliary) && requests.any(|sent| sent.is_write)
    };
    let conflicts = |row: &Row| row.requests().iter().filter(|sent| sent.is_outdated()).count();
    match (rows, e.dry_run) {
        _ if e.is_external => RequestPattern::External,
        ([row], _) if let Some(fault) = row.input_fault() => RequestPattern::Unusable(fault),
        // It can have called etcd, or another server that does not trace HTTP.
        ([], _) if e.program == "curl" => RequestPattern::Untraced,
        ([], _) if e.mark == Mark::Running => RequestPattern::NothingYet,
        ([], _) if e.requests > 0 => RequestPattern::Discovery,
        ([], _) => RequestPattern::Nothing,
        (_, Some(dry_run)) if e.mark != Mark::Failure || has_write => RequestPattern::DryRun(dry_run),
        ([first, _, ..], _) if first.endpoint().is_some() => RequestPattern::EachEndpoint,
        _ if e.is_direct() => RequestPattern::Direct,
        _ if all(RowKind::Marked) => RequestPattern::Marks {
            waits: rows.iter().any(|row| row.requests().last().is_some_and(|last| last.is_auxiliary)),
        },
        _ if let Some(word) = category.filter(|_| !has_write) => RequestPattern::Category(word.clone()),
        _ if only_prepares && e.error.is_some() => RequestPattern::StopsAfterReads,
        _ if !has_write && e.mark == Mark::Success && all(RowKind::Unchanged) => {
            RequestPattern::FindsNoChange
        }
        ([row], _) if all(RowKind::Failed) && conflicts(row) > 1 => RequestPattern::Retries(conflicts(row)),
        ([row], _) if let pages @ 2.. = row.pages().count() => RequestPattern::Pages(pages),
        _ if rows.iter().any(reads_first) => RequestPattern::ReadsFirst,
        _ if has_write && rows.len() > 1 => RequestPattern::WritesEach,
        _ => RequestPattern::Plain,
    }
}
