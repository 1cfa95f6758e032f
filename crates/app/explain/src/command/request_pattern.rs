//! Decides how a command went about its work.

use super::row::Row;
use protocol::explanation::command::{CommandExplanation, CommandStatus, RequestPattern, RowKind};

/// Returns the pattern, given the rest of `e`. `rows` are those that it is about, as its requests left them.
///
/// `only_prepares` is whether all its requests are reads that would support a write.
pub(super) fn of(
    e: &CommandExplanation,
    rows: &[&Row],
    category: Option<&String>,
    only_prepares: bool,
) -> RequestPattern {
    if e.is_external {
        return RequestPattern::External;
    }
    if let [row] = rows
        && let Some(fault) = row.input_fault()
    {
        return RequestPattern::Unusable(fault);
    }
    let Some(first) = rows.first() else { return without_rows(e) };
    let all = |kind| rows.iter().all(|row| row.kind == kind);
    let is_single = rows.len() == 1;
    let has_write = rows.iter().any(|row| row.requests().iter().any(|sent| sent.is_write));
    let failed_before_writing = e.mark == CommandStatus::Failure && !has_write;
    let succeeded_without_writing = e.mark == CommandStatus::Success && !has_write;
    let conflicts = first.requests().iter().filter(|sent| sent.is_outdated()).count();
    let pages = first.pages().count();

    if let Some(dry_run) = e.dry_run.filter(|_| !failed_before_writing) {
        RequestPattern::DryRun(dry_run)
    } else if !is_single && first.endpoint().is_some() {
        RequestPattern::EachEndpoint
    } else if e.is_direct() {
        RequestPattern::Direct
    } else if all(RowKind::Marked) {
        RequestPattern::Marks { waits: rows.iter().any(|row| waits_afterwards(row)) }
    } else if let Some(word) = category.filter(|_| !has_write) {
        RequestPattern::Category(word.clone())
    } else if only_prepares && e.error.is_some() {
        RequestPattern::StopsAfterReads
    } else if succeeded_without_writing && all(RowKind::Unchanged) {
        RequestPattern::FindsNoChange
    } else if is_single && first.kind == RowKind::Failed && conflicts > 1 {
        RequestPattern::Retries(conflicts)
    } else if is_single && pages > 1 {
        RequestPattern::Pages(pages)
    } else if rows.iter().any(|row| reads_before_writing(row)) {
        RequestPattern::ReadsFirst
    } else if has_write && !is_single {
        RequestPattern::WritesEach
    } else {
        RequestPattern::Plain
    }
}

/// Returns the pattern of a command that has sent no request about an object.
fn without_rows(e: &CommandExplanation) -> RequestPattern {
    if e.program == "curl" {
        // It can have called etcd, or another server that does not trace HTTP.
        RequestPattern::Untraced
    } else if e.mark == CommandStatus::Running {
        RequestPattern::NothingYet
    } else if e.requests > 0 {
        RequestPattern::Discovery
    } else {
        RequestPattern::Nothing
    }
}

fn reads_before_writing(row: &Row) -> bool {
    let mut requests = row.requests().iter();
    requests.next().is_some_and(|first| first.is_auxiliary) && requests.any(|sent| sent.is_write)
}

fn waits_afterwards(row: &Row) -> bool {
    row.requests().last().is_some_and(|last| last.is_auxiliary)
}
