//! Words the Changes view: what a write did, why, and how much a command caused.

use protocol::explanation::Comparison;
use protocol::explanation::changes::{Changes, Detail, Fold, Gap, Scope, Target, Totals, Verb, Write};
use trace::Origin;

use crate::outcome::shorten;
use crate::{T, duration, num};

fn count(t: T, key: &str, n: usize) -> String {
    t.say(key, &[("n", &num(n as u64))])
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
        Verb::Created => "changes.verb.created",
        Verb::Updated => "changes.verb.updated",
        Verb::UpdatedStatus => "changes.verb.status",
        Verb::Scaled => "changes.verb.scaled",
        Verb::Bound => "changes.verb.bound",
        Verb::Marked => "changes.verb.marked",
        Verb::Deleted => "changes.verb.deleted",
        Verb::Expired => "changes.verb.expired",
        Verb::Rejected | Verb::Retried => "changes.verb.conflict",
    };
    t.say(key, &[("writer", &write.writer), ("object", &title(&write.target, name))])
}

/// Like [`write()`], with what the difference adds: the node, or the changed fields.
pub fn headline(t: T, detail: &Detail) -> String {
    let (key, names) = match (&detail.node, detail.write.verb, &detail.fields[..]) {
        (Some(node), ..) => ("changes.verb.assigned", node.clone()),
        (_, Verb::Updated | Verb::Scaled, fields @ ([_] | [_, _])) => {
            ("changes.verb.changed", t.list(fields))
        }
        _ => return write(t, &detail.write),
    };
    t.say(
        key,
        &[
            ("writer", &detail.write.writer),
            ("object", &title(&detail.write.target, &detail.write.target.name)),
            ("names", &names),
        ],
    )
}

/// Names a write by its revision. An attempt has none.
pub fn label(t: T, write: &Write) -> String {
    if write.verb.is_conflict() { t.s("changes.attempt").into() } else { revision(t, write.revision) }
}

/// Names a revision.
pub fn revision(t: T, revision: i64) -> String {
    t.say("changes.revision", &[("revision", &revision)])
}

/// Says what a write stored, or why it stored nothing.
pub fn stored(t: T, detail: &Detail) -> String {
    match (detail.stored, detail.write.verb) {
        (Some((1, size)), _) => t.say("changes.stored.first", &[("n", &num(size))]),
        (Some((version, size)), _) => {
            t.say("changes.stored.again", &[("version", &version), ("n", &num(size))])
        }
        (None, Verb::Rejected) => t.s("changes.stored.rejected").into(),
        (None, Verb::Retried) => t.s("changes.stored.retried").into(),
        (None, _) => t.s("changes.stored.tombstone").into(),
    }
}

/// Says why a write has no request.
pub fn no_request(t: T, detail: &Detail) -> String {
    match detail.origin {
        Origin::Lease => t.s("changes.trace.lease").into(),
        _ => t.say("changes.trace.none", &[("name", &detail.write.writer)]),
    }
}

/// Says what started a write. If it `has_causes`, a list of them follows.
pub fn because(t: T, origin: Origin, has_causes: bool) -> &'static str {
    t.s(match origin {
        Origin::Relist if !has_causes => "changes.because.list",
        Origin::Watch | Origin::Retry | Origin::Timer if !has_causes => "changes.because.restored",
        Origin::Command => "changes.because.command",
        Origin::Watch => "changes.because.watch",
        Origin::Relist => "changes.because.relist",
        Origin::Retry => "changes.because.retry",
        Origin::Timer => "changes.because.timer",
        Origin::Lease => "changes.because.lease",
        Origin::Periodic => "changes.because.periodic",
        Origin::Startup => "changes.because.startup",
    })
}

/// Names what started a write, in a word or two.
pub fn origin(t: T, origin: Origin) -> &'static str {
    t.s(match origin {
        Origin::Command => "changes.origin.command",
        Origin::Watch => "changes.origin.watch",
        Origin::Relist => "changes.origin.relist",
        Origin::Retry => "changes.origin.retry",
        Origin::Timer => "changes.origin.timer",
        Origin::Lease => "changes.origin.lease",
        Origin::Periodic => "changes.origin.periodic",
        Origin::Startup => "changes.origin.startup",
    })
}

/// Returns the size of a scope: the main statement, and what qualifies it.
pub fn totals(t: T, totals: &Totals) -> (String, String) {
    let (own, caused) = (num(totals.own as u64), num(totals.caused as u64));
    let main = match (totals.scope, totals.own, totals.caused) {
        (Scope::Everything, _, n) | (_, 0, n @ 1..) => count(t, "changes.total.writes", n),
        (_, 0, 0) => t.s("changes.total.none").into(),
        (_, n, 0) => count(t, "changes.total.own", n),
        _ => t.say("changes.total.led", &[("n", &own), ("more", &caused)]),
    };
    let took = (totals.duration > 0 && totals.scope != Scope::Everything)
        .then(|| t.say("changes.total.time", &[("time", &duration(totals.duration))]));
    let notes = [
        ("changes.total.shared", totals.shared),
        ("changes.total.multiple", totals.with_several_keys),
        ("changes.total.conflicts", totals.conflicts),
    ];
    let notes = notes.into_iter().filter(|(_, n)| *n > 0).map(|(key, n)| format!("· {}", count(t, key, n)));
    (main, took.into_iter().chain(notes).collect::<Vec<_>>().join(" "))
}

/// Returns the line that follows a command in its terminal.
pub fn after_command(t: T, totals: &Totals) -> String {
    match (totals.own + totals.caused).saturating_sub(1) {
        0 => t.say("changes.line.one", &[("revision", &totals.first)]),
        n => t.say("changes.line.more", &[("revision", &totals.first), ("n", &num(n as u64))]),
    }
}

/// Counts the writes of a fold.
pub fn fold(t: T, fold: Fold, n: usize) -> String {
    count(t, if fold == Fold::Events { "changes.fold.events" } else { "changes.fold.periodic" }, n)
}

/// Says where the records begin, and why.
pub fn gap(t: T, (gap, revision): (Gap, i64)) -> String {
    let key = match gap {
        Gap::Reload => "changes.gap.reload",
        Gap::Restore => "changes.gap.restore",
        Gap::Eviction => "changes.gap.eviction",
    };
    t.say(key, &[("revision", &revision)])
}

/// Says that the process `name` is paused or else stopped, and which events it has not received.
pub fn idle(t: T, changes: &Changes, name: &str, is_paused: bool) -> String {
    match changes.waiting.iter().find(|waiting| waiting.process == name) {
        Some(waiting) if is_paused => {
            let revisions: Vec<_> = waiting.revisions.iter().map(i64::to_string).collect();
            let key = if revisions.len() == 1 { "changes.waiting.one" } else { "changes.waiting.many" };
            t.say(key, &[("name", &name), ("revisions", &t.list(&revisions))])
        }
        _ => t.say(if is_paused { "changes.paused" } else { "changes.stopped" }, &[("name", &name)]),
    }
}

/// Says why a comparison has no lines; `None` if it has.
pub fn no_difference(t: T, comparison: &Comparison) -> Option<String> {
    Some(match comparison {
        Comparison::Diff(diff) if diff.lines.is_empty() => t.s("compare.same").into(),
        Comparison::Diff(_) => return None,
        Comparison::Rewritten([from, to]) if from == to => t.s("compare.bytes").into(),
        Comparison::Rewritten([from, to]) => t.say("compare.prefix", &[("from", from), ("to", to)]),
        Comparison::Compacted(revision) => t.say("compare.compacted", &[("revision", revision)]),
        Comparison::Undecryptable(reason) => t.say("compare.undecryptable", &[("reason", reason)]),
        Comparison::Undecodable { size, reason } => {
            t.say("compare.undecodable", &[("size", &crate::num(*size)), ("reason", reason)])
        }
        Comparison::Unavailable => t.s("compare.unavailable").into(),
    })
}
