//! Words the Changes view: what a write did, why, and how much a command caused.

use protocol::explanation::Comparison;
use protocol::explanation::changes::{Changes, Detail, Fold, Gap, Scope, Target, Totals, Verb, Write};
use trace::Origin;

use crate::outcome::shorten;
use crate::{Msg, T, duration, msg, num, say, vars};

fn count(t: T, key: Msg<vars::N>, n: usize) -> String {
    say!(t, key, n = num(n as u64))
}

fn title(target: &Target, name: &str) -> String {
    format!("{} {}", target.kind, shorten(name)).trim_start().to_owned()
}

/// Says who did what to which object.
pub fn write(t: T, write: &Write) -> String {
    sentence(t, write, &write.target.name)
}

/// Like [`write()`], with the object's short name.
pub fn brief(t: T, write: &Write) -> String {
    sentence(t, write, &write.target.short_name)
}

fn sentence(t: T, write: &Write, name: &str) -> String {
    let key = match write.verb {
        Verb::Created => msg::CHANGES_VERB_CREATED,
        Verb::Updated => msg::CHANGES_VERB_UPDATED,
        Verb::UpdatedStatus => msg::CHANGES_VERB_STATUS,
        Verb::Scaled => msg::CHANGES_VERB_SCALED,
        Verb::Bound => msg::CHANGES_VERB_BOUND,
        Verb::Marked => msg::CHANGES_VERB_MARKED,
        Verb::Deleted => msg::CHANGES_VERB_DELETED,
        Verb::Expired => msg::CHANGES_VERB_EXPIRED,
        Verb::Rejected | Verb::Retried => msg::CHANGES_VERB_CONFLICT,
    };
    say!(t, key, writer = write.writer, object = title(&write.target, name))
}

/// Like [`write()`], with what the difference adds: the node, or the changed fields.
pub fn headline(t: T, detail: &Detail) -> String {
    let (key, names) = match (&detail.node, detail.write.verb, &detail.fields[..]) {
        (Some(node), ..) => (msg::CHANGES_VERB_ASSIGNED, node.clone()),
        (_, Verb::Updated | Verb::Scaled, fields @ ([_] | [_, _])) => {
            (msg::CHANGES_VERB_CHANGED, t.list(fields))
        }
        _ => return write(t, &detail.write),
    };
    say!(
        t,
        key,
        writer = detail.write.writer,
        object = title(&detail.write.target, &detail.write.target.name),
        names
    )
}

/// Names a write by its revision. An attempt has none.
pub fn label(t: T, write: &Write) -> String {
    if write.verb.is_conflict() { t.s(msg::CHANGES_ATTEMPT).into() } else { revision(t, write.revision) }
}

/// Names a revision.
pub fn revision(t: T, revision: i64) -> String {
    say!(t, msg::CHANGES_REVISION, revision)
}

/// Says what a write stored, or why it stored nothing.
pub fn stored(t: T, detail: &Detail) -> String {
    match (detail.stored, detail.write.verb) {
        (Some((1, size)), _) => say!(t, msg::CHANGES_STORED_FIRST, n = num(size)),
        (Some((version, size)), _) => {
            say!(t, msg::CHANGES_STORED_AGAIN, version, n = num(size))
        }
        (None, Verb::Rejected) => t.s(msg::CHANGES_STORED_REJECTED).into(),
        (None, Verb::Retried) => t.s(msg::CHANGES_STORED_RETRIED).into(),
        (None, _) => t.s(msg::CHANGES_STORED_TOMBSTONE).into(),
    }
}

/// Says why a write has no request.
pub fn no_request(t: T, detail: &Detail) -> String {
    match detail.origin {
        Origin::Lease => t.s(msg::CHANGES_TRACE_LEASE).into(),
        _ => say!(t, msg::CHANGES_TRACE_NONE, name = detail.write.writer),
    }
}

/// Says what started a write. If it `has_causes`, a list of them follows.
pub fn because(t: T, origin: Origin, has_causes: bool) -> &'static str {
    t.s(match origin {
        Origin::Relist if !has_causes => msg::CHANGES_BECAUSE_LIST,
        Origin::Watch | Origin::Retry | Origin::Timer | Origin::ContainersStopped if !has_causes => {
            msg::CHANGES_BECAUSE_RESTORED
        }
        Origin::Command => msg::CHANGES_BECAUSE_COMMAND,
        Origin::Watch => msg::CHANGES_BECAUSE_WATCH,
        Origin::Relist => msg::CHANGES_BECAUSE_RELIST,
        Origin::Retry => msg::CHANGES_BECAUSE_RETRY,
        Origin::Timer => msg::CHANGES_BECAUSE_TIMER,
        Origin::ContainersStopped => msg::CHANGES_BECAUSE_STOPPED,
        Origin::Lease => msg::CHANGES_BECAUSE_LEASE,
        Origin::Periodic => msg::CHANGES_BECAUSE_PERIODIC,
        Origin::Startup => msg::CHANGES_BECAUSE_STARTUP,
    })
}

/// Names what started a write, in a word or two.
pub fn origin(t: T, origin: Origin) -> &'static str {
    t.s(match origin {
        Origin::Command => msg::CHANGES_ORIGIN_COMMAND,
        Origin::Watch => msg::CHANGES_ORIGIN_WATCH,
        Origin::Relist => msg::CHANGES_ORIGIN_RELIST,
        Origin::Retry => msg::CHANGES_ORIGIN_RETRY,
        Origin::Timer => msg::CHANGES_ORIGIN_TIMER,
        Origin::ContainersStopped => msg::CHANGES_ORIGIN_STOPPED,
        Origin::Lease => msg::CHANGES_ORIGIN_LEASE,
        Origin::Periodic => msg::CHANGES_ORIGIN_PERIODIC,
        Origin::Startup => msg::CHANGES_ORIGIN_STARTUP,
    })
}

/// Returns the size of a scope: the main statement, and what qualifies it.
pub fn totals(t: T, totals: &Totals) -> (String, String) {
    let (own, caused) = (num(totals.own as u64), num(totals.caused as u64));
    let main = match (totals.scope, totals.own, totals.caused) {
        (Scope::Everything, _, n) | (_, 0, n @ 1..) => count(t, msg::CHANGES_TOTAL_WRITES, n),
        (_, 0, 0) => t.s(msg::CHANGES_TOTAL_NONE).into(),
        (_, n, 0) => count(t, msg::CHANGES_TOTAL_OWN, n),
        _ => say!(t, msg::CHANGES_TOTAL_LED, n = own, more = caused),
    };
    let took = (totals.duration > 0 && totals.scope != Scope::Everything)
        .then(|| say!(t, msg::CHANGES_TOTAL_TIME, time = duration(totals.duration)));
    let notes = [
        (msg::CHANGES_TOTAL_SHARED, totals.shared),
        (msg::CHANGES_TOTAL_MULTIPLE, totals.with_several_keys),
        (msg::CHANGES_TOTAL_CONFLICTS, totals.conflicts),
    ];
    let notes = notes.into_iter().filter(|(_, n)| *n > 0).map(|(key, n)| format!("· {}", count(t, key, n)));
    (main, took.into_iter().chain(notes).collect::<Vec<_>>().join(" "))
}

/// Returns the line that follows a command in its terminal.
pub fn after_command(t: T, totals: &Totals) -> String {
    match (totals.own + totals.caused).saturating_sub(1) {
        0 => say!(t, msg::CHANGES_LINE_ONE, revision = totals.first),
        n => say!(t, msg::CHANGES_LINE_MORE, revision = totals.first, n = num(n as u64)),
    }
}

/// Counts the writes of a fold.
pub fn fold(t: T, fold: Fold, n: usize) -> String {
    count(t, if fold == Fold::Events { msg::CHANGES_FOLD_EVENTS } else { msg::CHANGES_FOLD_PERIODIC }, n)
}

/// Says where the records begin, and why.
pub fn gap(t: T, (gap, revision): (Gap, i64)) -> String {
    let key = match gap {
        Gap::Reload => msg::CHANGES_GAP_RELOAD,
        Gap::Restore => msg::CHANGES_GAP_RESTORE,
        Gap::Eviction => msg::CHANGES_GAP_EVICTION,
    };
    say!(t, key, revision)
}

/// Says that the process `name` is paused or else stopped, and which events it has not received.
pub fn idle(t: T, changes: &Changes, name: &str, is_paused: bool) -> String {
    match changes.waiting.iter().find(|waiting| waiting.process == name) {
        Some(waiting) if is_paused => {
            let revisions: Vec<_> = waiting.revisions.iter().map(i64::to_string).collect();
            let key = if revisions.len() == 1 { msg::CHANGES_WAITING_ONE } else { msg::CHANGES_WAITING_MANY };
            say!(t, key, name, revisions = t.list(&revisions))
        }
        _ => say!(t, if is_paused { msg::CHANGES_PAUSED } else { msg::CHANGES_STOPPED }, name),
    }
}

/// Says why a comparison has no lines; `None` if it has.
pub fn no_difference(t: T, comparison: &Comparison) -> Option<String> {
    Some(match comparison {
        Comparison::Diff(diff) if diff.lines.is_empty() => t.s(msg::COMPARE_SAME).into(),
        Comparison::Diff(_) => return None,
        Comparison::Rewritten([from, to]) if from == to => t.s(msg::COMPARE_BYTES).into(),
        Comparison::Rewritten([from, to]) => say!(t, msg::COMPARE_PREFIX, from, to),
        Comparison::Compacted(revision) => say!(t, msg::COMPARE_COMPACTED, revision),
        Comparison::Undecryptable(reason) => say!(t, msg::COMPARE_UNDECRYPTABLE, reason),
        Comparison::Undecodable { size, reason } => {
            say!(t, msg::COMPARE_UNDECODABLE, size = crate::num(*size), reason)
        }
        Comparison::Unavailable => t.s(msg::COMPARE_UNAVAILABLE).into(),
    })
}
