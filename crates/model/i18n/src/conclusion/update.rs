//! The conclusions of an update's Read phase, and the words of its attempts in Store.

use protocol::explanation::{
    ApiAction, Attempt, AttemptResult, Author, Explanation, Failure, Found, NoWrite, Outcome, ReadFrom,
    ReadSummary, ReadVerdict, Subject,
};

use super::Conclusion;
use crate::{T, msg, say};

/// Names where an object was read from.
pub fn source(t: T, from: &ReadFrom) -> String {
    match from {
        ReadFrom::WatchCache => t.s(msg::OUTCOME_CACHE).into(),
        ReadFrom::Etcd(Some(member)) => say!(t, msg::OUTCOME_MEMBER, member),
        ReadFrom::Etcd(None) => "etcd".into(),
        ReadFrom::Response => t.s(msg::UPDATE_RESPONSE).into(),
    }
}

/// Names a writer, with its terminal.
pub fn author(t: T, Author { name, terminal }: &Author) -> String {
    terminal.map_or_else(|| name.clone(), |n| say!(t, msg::UPDATE_AUTHOR, name, n))
}

/// Reports whether a request is about removing objects.
pub fn is_deletion(e: &Explanation) -> bool {
    matches!(
        e.subject,
        Subject::Object(ApiAction::Delete | ApiAction::DeleteCollection | ApiAction::Evict, _)
    )
}

pub(super) fn read(
    t: T,
    e: &Explanation,
    read: &ReadSummary,
    failure: Option<&Failure>,
) -> Option<Conclusion> {
    let last = read.reads.last();
    Some(match (&read.verdict, last.map(|last| last.found), failure) {
        (ReadVerdict::Stale { given, current, .. }, ..) => Conclusion::new(
            say!(t, msg::CONCLUSION_READ_STALE, given, current),
            t.s(msg::CONCLUSION_READ_STALE_REST),
        ),
        (ReadVerdict::Unreadable, ..) => {
            Conclusion::new(t.s(msg::CONCLUSION_READ_UNREADABLE), t.s(msg::CONCLUSION_READ_UNREADABLE_REST))
        }
        (ReadVerdict::UnsafeDeletion { is_readable: false }, Some(Found::Revision(revision)), _) => {
            Conclusion::new(
                say!(t, msg::CONCLUSION_READ_UNSAFE, revision),
                t.s(msg::CONCLUSION_READ_UNSAFE_REST),
            )
        }
        (ReadVerdict::UnsafeDeletion { is_readable: true }, ..) => {
            Conclusion::new(t.s(msg::CONCLUSION_READ_READABLE), t.s(msg::CONCLUSION_READ_READABLE_REST))
        }
        (ReadVerdict::DisruptionBudget, ..) => {
            Conclusion::new(t.s(msg::CONCLUSION_READ_BUDGET), t.s(msg::CONCLUSION_READ_UNSENT))
        }
        (ReadVerdict::Unconfirmed { member, quorum }, ..) => Conclusion::new(
            say!(t, msg::CONCLUSION_READ_UNCONFIRMED, member, n = quorum),
            t.s(msg::CONCLUSION_READ_UNSENT),
        ),
        (_, Some(Found::Revision(_)), Some(Failure::Status { code: 409, .. }))
            if !matches!(e.subject, Subject::Object(ApiAction::Bind, _)) =>
        {
            Conclusion::new(
                t.s(msg::CONCLUSION_READ_PRECONDITION),
                t.s(msg::CONCLUSION_READ_PRECONDITION_REST),
            )
        }
        (_, Some(Found::Absent), Some(Failure::Status { code: 404 | 409, .. })) => {
            Conclusion::new(t.s(msg::CONCLUSION_READ_ABSENT), t.s(msg::CONCLUSION_READ_UNSENT))
        }
        (_, Some(Found::Unknown), Some(Failure::Status { code: 500.., .. })) => {
            Conclusion::new(t.s(msg::CONCLUSION_READ_SILENT), t.s(msg::CONCLUSION_READ_UNSENT))
        }
        (.., Some(_)) => return None,
        (_, Some(Found::Absent), None) if e.outcome.is_failure() || is_deletion(e) => {
            Conclusion::new(t.s(msg::CONCLUSION_READ_ABSENT), "")
        }
        (_, Some(Found::Absent), None) => {
            Conclusion::new(t.s(msg::CONCLUSION_READ_ABSENT), t.s(msg::CONCLUSION_READ_CREATES))
        }
        // The diagram has only the first of these reads when the phase is first shown.
        (_, Some(Found::Revision(revision)), None)
            if let [.., cached, check] = &read.reads[..]
                && check.confirms
                && cached.found == check.found =>
        {
            Conclusion::new(
                say!(t, msg::CONCLUSION_READ, revision, source = source(t, &cached.from)),
                say!(t, msg::CONCLUSION_READ_CHECKED, source = source(t, &check.from)),
            )
        }
        (_, Some(Found::Revision(revision)), None) => {
            let rest = match &e.outcome {
                Outcome::NotWritten(NoWrite::AlreadyTerminating) => msg::CONCLUSION_READ_TERMINATING,
                Outcome::NotWritten(NoWrite::DryRun) => msg::CONCLUSION_READ_DRY_RUN,
                _ if last?.confirms => msg::CONCLUSION_READ_CONFIRMED,
                _ if read.follows_write => msg::CONCLUSION_READ_FOLLOWS,
                _ if is_deletion(e) && read.reads.len() > 1 && last?.from == ReadFrom::WatchCache => {
                    msg::CONCLUSION_READ_DELETES_TWICE
                }
                _ if is_deletion(e) => msg::CONCLUSION_READ_DELETES,
                _ => msg::CONCLUSION_READ_CHANGES,
            };
            Conclusion::new(
                say!(t, msg::CONCLUSION_READ, revision, source = source(t, &last?.from)),
                t.s(rest),
            )
        }
        (_, None, None) if matches!(e.subject, Subject::Object(ApiAction::DeleteCollection, _)) => {
            Conclusion::new(t.s(msg::CONCLUSION_READ_LISTS), "")
        }
        (_, Some(Found::Unknown), None)
            if last?.from == ReadFrom::WatchCache && e.outcome != Outcome::InProgress =>
        {
            Conclusion::new(t.s(msg::CONCLUSION_EVICTED), "")
        }
        (_, Some(Found::Unknown) | None, None) => return None,
    })
}

/// Concludes Store for an update whose comparison has failed, in this attempt or before.
pub(super) fn retried(t: T, attempts: &[Attempt], failed: bool) -> Option<Conclusion> {
    let last = attempts.last().filter(|_| attempts.iter().any(Attempt::has_lost))?;
    Some(match last.result {
        AttemptResult::Stored(revision) => Conclusion::new(
            say!(t, msg::CONCLUSION_STORE_RETRIED, revision),
            t.s(msg::CONCLUSION_STORE_RETRIED_REST),
        ),
        AttemptResult::Lost { current: Some(0), .. } => Conclusion::new(t.s(msg::CONCLUSION_STORE_GONE), ""),
        AttemptResult::Lost { .. } => Conclusion::new(
            t.s(msg::CONCLUSION_STORE_LOST),
            if failed { "" } else { t.s(msg::CONCLUSION_STORE_LOST_REST) },
        ),
    })
}

/// Explains the way back to Read of a request that writes its key twice, as a forced deletion does.
pub(super) fn repeated(t: T, attempts: &[Attempt], conclusion: Conclusion) -> Conclusion {
    match attempts {
        [.., Attempt { result: AttemptResult::Stored(revision), .. }, _] => {
            Conclusion::new(conclusion.lead, say!(t, msg::CONCLUSION_STORE_SECOND, revision))
        }
        _ => conclusion,
    }
}
