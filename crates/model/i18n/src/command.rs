//! Words a command: its headline, the conclusion of its phase, and the result of each object.

use protocol::explanation::call::{EtcdCall, Reply};
use protocol::explanation::command::{
    Awaited, CommandExplanation, CommandResult, CommandStatus, ObjectRow, RequestPattern, RowKind, RowResult,
};
use protocol::explanation::{Change, Explanation, Outcome};
use trace::{DryRun, Finding, Gap, InputFault, Negative, ObjectResult};

use crate::conclusion::Conclusion;
use crate::excerpt::{first_line, shorten};
use crate::outcome::{self, source};
use crate::{Msg, T, call, msg, num, say, vars};

fn count(n: usize) -> String {
    num(n as u64)
}

/// Returns the symbol of a mark, and its name for a screen reader.
pub fn mark(mark: CommandStatus) -> (&'static str, Msg) {
    match mark {
        CommandStatus::Running => ("…", msg::COMMAND_MARK_RUNNING),
        CommandStatus::Success => ("✓", msg::COMMAND_MARK_SUCCESS),
        CommandStatus::Failure => ("✕", msg::COMMAND_MARK_FAILURE),
        CommandStatus::Negative => ("−", msg::COMMAND_MARK_NEGATIVE),
        CommandStatus::Interrupted => ("■", msg::COMMAND_MARK_INTERRUPTED),
        CommandStatus::Unknown => ("?", msg::COMMAND_MARK_UNKNOWN),
        CommandStatus::NotModelled => ("○", msg::COMMAND_MARK_NOT_MODELLED),
    }
}

/// Returns what came of a command, or what it waits for.
pub fn headline(t: T, e: &CommandExplanation) -> String {
    let program = &e.program;
    let result = match &e.result {
        CommandResult::NoRequest if e.mark == CommandStatus::Running => {
            return say!(t, msg::COMMAND_RUNNING, program);
        }
        CommandResult::NoRequest if e.is_direct() => t.s(msg::COMMAND_NO_CALL).into(),
        CommandResult::NoRequest => say!(t, msg::COMMAND_NO_REQUEST, program),
        CommandResult::HttpStatus(code) => say!(t, msg::COMMAND_HTTP, code),
        CommandResult::NoMatch => t.s(msg::COMMAND_NO_MATCH).into(),
        CommandResult::Allowed => t.s(msg::COMMAND_ALLOWED).into(),
        CommandResult::Negative(Negative::Differences) => t.s(msg::COMMAND_DIFFERENCES).into(),
        CommandResult::Negative(Negative::NotAllowed) => t.s(msg::COMMAND_NOT_ALLOWED).into(),
        CommandResult::Waiting(Awaited::Changes(object)) => {
            say!(t, msg::COMMAND_WATCHES, object = shorten(object))
        }
        CommandResult::Waiting(Awaited::Condition(object)) => {
            say!(t, msg::COMMAND_AWAITS, object = shorten(object))
        }
        CommandResult::Waiting(Awaited::Removal) => say!(t, msg::COMMAND_AWAITS_REMOVAL, program),
        CommandResult::One(row) => one(t, e, row),
        CommandResult::Endpoints => call::sentences(t, &e.calls),
        CommandResult::Finding(finding) => call::finding(t, finding, &e.calls),
        CommandResult::Several => several(t, e),
    };
    let writes = RowKind::Created..=RowKind::Marked;
    let has_written = e.counts.iter().any(|(kind, _)| writes.contains(kind)) && e.dry_run.is_none();
    let is_explained = e.count(RowKind::Failed) > 0 || matches!(e.result, CommandResult::HttpStatus(400..));
    match e.mark {
        _ if let Some(gap) = &e.gap => {
            let gap = match gap {
                Gap::Feature(feature) => say!(t, msg::COMMAND_GAP, feature = first_line(feature)),
                Gap::Host(host) => say!(t, msg::COMMAND_GAP_HOST, host = shorten(host)),
                Gap::Download => t.s(msg::COMMAND_GAP_DOWNLOAD).into(),
            };
            t.join(&[if has_written { &result } else { "" }, &gap])
        }
        CommandStatus::Interrupted => t.join(&[t.s(msg::COMMAND_INTERRUPTED), &result]),
        // Its requests succeeded, so their result alone would read as a success.
        CommandStatus::Failure if !is_explained => {
            let failed = match &e.error {
                Some(error) => say!(t, msg::COMMAND_ERROR, program, error = first_line(error)),
                None => say!(t, msg::COMMAND_FAILED, program),
            };
            t.join(&[if has_written { &result } else { "" }, &failed])
        }
        CommandStatus::Success if let Some(warning) = e.warnings.first() => {
            t.join(&[&result, &say!(t, msg::COMMAND_WARNING, text = shorten(warning))])
        }
        _ => result,
    }
}

fn one(t: T, e: &CommandExplanation, row: &ObjectRow) -> String {
    let (object, program) = (shorten(&row.title), &e.program);
    match &row.result {
        RowResult::Request(request) => {
            let result = match (request.outcome.stored_at(), row.since.removed_at) {
                (Some(marked), Some(revision)) => say!(t, msg::COMMAND_REMOVED, object, marked, revision),
                _ => outcome::sentence(t, request),
            };
            // The diagram of a failed request does not show its other writes.
            let others = if row.kind == RowKind::Failed { other_writes(t, row) } else { String::new() };
            t.join(&[&result, &recreation(t, row), &others])
        }
        RowResult::Invalid(..) => say!(t, msg::COMMAND_STOPPED, program),
        RowResult::NotSent if e.mark == CommandStatus::Running => say!(t, msg::COMMAND_RUNNING, program),
        _ => say!(t, msg::COMMAND_OBJECT, object, result = result(t, e, row)),
    }
}

fn several(t: T, e: &CommandExplanation) -> String {
    let (all, failed) = (e.subject_count(), e.count(RowKind::Failed));
    let reads = e.count(RowKind::Read) + e.count(RowKind::Empty);
    if reads == all {
        return say!(
            t,
            msg::COMMAND_READ,
            n = count(e.objects_read),
            requests = count(e.requests - e.discovery_count)
        );
    }
    let part = |(kind, n): &(RowKind, usize)| {
        let key: Msg<vars::N> = match kind {
            RowKind::Failed | RowKind::Supporting => return None,
            RowKind::Unknown => msg::COMMAND_COUNT_UNKNOWN,
            RowKind::Created => msg::COMMAND_COUNT_CREATED,
            RowKind::Updated => msg::COMMAND_COUNT_UPDATED,
            RowKind::Replaced => msg::COMMAND_COUNT_REPLACED,
            RowKind::Deleted => msg::COMMAND_COUNT_DELETED,
            RowKind::Marked => msg::COMMAND_COUNT_MARKED,
            RowKind::Unchanged => msg::COMMAND_COUNT_UNCHANGED,
            RowKind::Absent => msg::COMMAND_COUNT_ABSENT,
            RowKind::Read => msg::COMMAND_COUNT_READ,
            RowKind::Empty => msg::COMMAND_COUNT_EMPTY,
            RowKind::Unfinished if e.mark == CommandStatus::Running => msg::COMMAND_COUNT_PENDING,
            RowKind::Unfinished => msg::COMMAND_COUNT_UNFINISHED,
            RowKind::Other => msg::COMMAND_COUNT_OTHER,
        };
        Some(say!(t, key, n = count(*n)))
    };
    let parts: Vec<_> = e.counts.iter().filter_map(part).collect();
    let text = parts.join(if t.0 == crate::Lang::Ja { "、" } else { ", " });
    let counts = match (text.is_empty(), e.dry_run) {
        (true, _) => String::new(),
        (false, Some(_)) => say!(t, msg::COMMAND_DRY_COUNTS, text),
        (false, None) => say!(t, msg::SENTENCE, text),
    };
    let failures = if failed > 0 && e.gap.is_none() {
        say!(t, msg::COMMAND_SOME_FAILED, n = count(failed), all = count(all))
    } else {
        String::new()
    };
    t.join(&[&failures, &counts])
}

/// Names the revisions of a row that its result does not; empty if there are none.
pub fn other_writes(t: T, row: &ObjectRow) -> String {
    match &row.since.other_revisions[..] {
        [] => String::new(),
        [first, _, _, _, .., last] => {
            say!(t, msg::ROW_OTHER_RANGE, n = count(row.since.other_revisions.len()), first, last)
        }
        [revision] => say!(t, msg::ROW_OTHER_ONE, revision),
        all => say!(
            t,
            msg::ROW_OTHER_MANY,
            revisions = t.list(&all.iter().map(i64::to_string).collect::<Vec<_>>())
        ),
    }
}

/// Says that a deleted object's name has been used again; empty if it has not.
pub fn recreation(t: T, row: &ObjectRow) -> String {
    row.since.recreated_at.map(|revision| say!(t, msg::ROW_RECREATED, revision)).unwrap_or_default()
}

/// Returns what came of one object, for a row that already names it.
pub fn result(t: T, e: &CommandExplanation, row: &ObjectRow) -> String {
    let key = match &row.result {
        RowResult::Request(request) => {
            return match (request.outcome.stored_at(), row.since.removed_at) {
                (Some(marked), Some(revision)) => say!(t, msg::ROW_REMOVED, marked, revision),
                _ => of_request(t, request),
            };
        }
        RowResult::Replaced(deleted, created) => return say!(t, msg::ROW_REPLACED, created, deleted),
        RowResult::Listed(n, from) => {
            return say!(t, msg::ROW_LISTED, n = count(*n), source = source(t, from));
        }
        RowResult::Invalid(InputFault::Syntax, message) => {
            return say!(t, msg::ROW_SYNTAX, error = first_line(message));
        }
        RowResult::Invalid(_, message) => return first_line(message),
        RowResult::Reported(ObjectResult::Unchanged) if e.dry_run == Some(DryRun::Server) => {
            msg::ROW_WOULD_STAY
        }
        RowResult::Reported(ObjectResult::Unchanged) => msg::ROW_UNCHANGED,
        RowResult::Reported(ObjectResult::Created) => msg::ROW_WOULD_CREATE,
        RowResult::Reported(ObjectResult::Updated) if e.dry_run.is_none() => msg::ROW_UNCHANGED,
        RowResult::Reported(ObjectResult::Updated) => msg::ROW_WOULD_UPDATE,
        RowResult::Reported(ObjectResult::Deleted | ObjectResult::Pruned) => msg::ROW_WOULD_DELETE,
        RowResult::Reported(ObjectResult::ConditionMet) => msg::ROW_MET,
        RowResult::Absent => msg::ROW_ABSENT,
        RowResult::NotSent if e.mark == CommandStatus::Running => msg::ROW_PENDING,
        RowResult::NotSent => msg::ROW_NOT_SENT,
        RowResult::Evicted => msg::ROW_EVICTED,
    };
    t.s(key).into()
}

fn of_request(t: T, e: &Explanation) -> String {
    let at = |key: Msg<vars::Revision>, revision: &i64| say!(t, key, revision);
    match &e.outcome {
        Outcome::InProgress => t.s(msg::ROW_WAITING).into(),
        Outcome::Stored { change: Change::Created, revision, .. } => at(msg::ROW_CREATED, revision),
        Outcome::Stored { change: Change::Updated(_), revision, conflicts: 0 } => {
            at(msg::ROW_UPDATED, revision)
        }
        Outcome::Stored { change: Change::Deleted, revision, .. } => at(msg::ROW_DELETED, revision),
        Outcome::Stored { change: Change::Terminating { .. }, revision, .. } => at(msg::ROW_MARKED, revision),
        _ if e.call.is_some() => outcome::sentence(t, e),
        Outcome::Read { count: Some(n), source: from, .. } => {
            say!(t, msg::ROW_LISTED, n = count(*n), source = source(t, from))
        }
        Outcome::Read { source: from, revision, .. } => {
            say!(t, msg::ROW_READ, revision, source = source(t, from))
        }
        _ => outcome::sentence(t, e),
    }
}

/// Returns the lead and the rest for a command that the pattern of its requests does not explain.
fn special_conclusion(e: &CommandExplanation) -> Option<(Msg, Msg)> {
    if e.gap.is_some() {
        return Some((msg::CLIENT_GAP, msg::CLIENT_GAP_REST));
    }
    if let Some(EtcdCall { reply: Some(Reply::Health(_)), .. }) = e.calls.first() {
        return Some((msg::CLIENT_HEALTH, msg::CLIENT_HEALTH_REST));
    }
    match e.result {
        CommandResult::Finding(Finding::Queued { .. }) => Some((msg::CLIENT_QUEUE, msg::CLIENT_QUEUE_REST)),
        CommandResult::Finding(Finding::Restored { .. }) => {
            Some((msg::CLIENT_RESTORE, msg::CLIENT_RESTORE_REST))
        }
        _ => None,
    }
}

/// Returns the conclusion of the client's phase: how the command went about its work.
pub fn conclusion(t: T, e: &CommandExplanation) -> Conclusion {
    let (program, several) = (&e.program, e.subject_count() > 1);
    let independent = if several { t.s(msg::CLIENT_INDEPENDENT) } else { "" };
    let sent = || say!(t, msg::CLIENT_SENT, program, n = count(e.requests));
    let both = |lead, rest| Conclusion::new(t.s(lead), t.s(rest));
    if let Some((lead, rest)) = special_conclusion(e) {
        return both(lead, rest);
    }
    match &e.pattern {
        RequestPattern::EachEndpoint => both(msg::CLIENT_ENDPOINTS, msg::CLIENT_ENDPOINTS_REST),
        RequestPattern::Direct if let [call] = &e.calls[..] => {
            let has_entry = call.members.iter().any(|member| member.entry.is_some());
            let rest = match call.reply {
                Some(Reply::Members(_)) => t.s(msg::CLIENT_MEMBERS),
                Some(
                    Reply::Status { .. }
                    | Reply::Hash { .. }
                    | Reply::Defragmented { .. }
                    | Reply::Snapshot(_),
                ) => t.s(msg::CLIENT_ENDPOINTS_REST),
                _ if call.method == "MoveLeader" => t.s(msg::CLIENT_MOVE_LEADER),
                _ if has_entry => t.s(msg::CLIENT_ENTRY),
                _ => "",
            };
            Conclusion::new(say!(t, msg::CONCLUSION_RPC, method = call.method), rest)
        }
        RequestPattern::NothingYet => Conclusion::new(t.s(msg::CLIENT_NOTHING_YET), ""),
        RequestPattern::Nothing => Conclusion::new(t.s(msg::CLIENT_NOTHING), ""),
        RequestPattern::Discovery => both(msg::CLIENT_DISCOVERY, msg::CLIENT_NO_CHANGE),
        RequestPattern::Unusable(InputFault::Syntax) => both(msg::CLIENT_SYNTAX, msg::CLIENT_NO_CHANGE),
        RequestPattern::Unusable(InputFault::Object) => both(msg::CLIENT_UNUSABLE, msg::CLIENT_NO_CHANGE),
        RequestPattern::Untraced => Conclusion::new(t.s(msg::CLIENT_UNTRACED), ""),
        RequestPattern::External => Conclusion::new(sent(), t.s(msg::CLIENT_EXTERNAL)),
        RequestPattern::DryRun(DryRun::Client) => {
            Conclusion::new(say!(t, msg::CLIENT_DRY_RUN, program), t.s(msg::CLIENT_DRY_RUN_REST))
        }
        RequestPattern::DryRun(DryRun::Server) => {
            both(msg::CLIENT_DRY_RUN_SERVER, msg::CLIENT_DRY_RUN_SERVER_REST)
        }
        RequestPattern::Direct => both(msg::CLIENT_ETCDCTL, msg::CLIENT_ETCDCTL_REST),
        RequestPattern::Marks { waits: true } => both(msg::CLIENT_MARKED, msg::CLIENT_MARKED_WAITS),
        RequestPattern::Marks { waits: false } => both(msg::CLIENT_MARKED, msg::CLIENT_MARKED_REST),
        RequestPattern::Category(word) => {
            Conclusion::new(say!(t, msg::CLIENT_CATEGORY, word), t.s(msg::CLIENT_CATEGORY_REST))
        }
        RequestPattern::FindsNoChange => both(msg::CLIENT_SAME, msg::CLIENT_SAME_REST),
        RequestPattern::StopsAfterReads => both(msg::CLIENT_STOPPED, msg::CLIENT_NO_CHANGE),
        RequestPattern::Pages(n) => {
            Conclusion::new(say!(t, msg::CLIENT_PAGES, n = count(*n)), t.s(msg::CLIENT_PAGES_REST))
        }
        RequestPattern::Retries(n) => {
            Conclusion::new(say!(t, msg::CLIENT_RETRIES, program, n), t.s(msg::CLIENT_RETRIES_REST))
        }
        RequestPattern::ReadsFirst if several => Conclusion::new(t.s(msg::CLIENT_READS_EACH), independent),
        RequestPattern::ReadsFirst => Conclusion::new(t.s(msg::CLIENT_READS_FIRST), ""),
        RequestPattern::WritesEach => Conclusion::new(t.s(msg::CLIENT_EACH), independent),
        RequestPattern::Plain => Conclusion::new(sent(), ""),
    }
}
