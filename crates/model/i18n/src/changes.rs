//! Words the Changes view: what a write did, why, and how much a command caused.

use protocol::explanation::Comparison;
use protocol::explanation::changes::{
    Changes, Detail, Gap, Health, Mark, Outcome, Row, Scope, Shape, State, Target, Totals, Verb, Write,
};
use trace::{Obstacle, Origin};

use crate::excerpt::shorten;
use crate::headline::{Headline, Tone};
use crate::{Lang, Msg, T, msg, num, say, vars};

fn count(t: T, key: Msg<vars::N>, n: usize) -> String {
    say!(t, key, n = num(n as u64))
}

pub(crate) fn title(target: &Target, name: &str) -> String {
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
    let (writer, object) = (&write.writer, title(&write.target, name));
    let key = match write.verb {
        Verb::Refused if let Some(kind) = &write.child => {
            return say!(t, msg::CHANGES_VERB_REFUSED_CHILD, writer, kind, object);
        }
        Verb::Refused => msg::CHANGES_VERB_REFUSED,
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
    say!(t, key, writer, object)
}

/// Like [`write()`], with what the difference adds: the node, or the changed fields.
pub fn headline(t: T, detail: &Detail) -> String {
    let (key, names) = match (&detail.node, detail.write.verb, &detail.fields[..]) {
        (Some(node), ..) => (msg::CHANGES_VERB_ASSIGNED, node.clone()),
        (_, Verb::Updated | Verb::Scaled, fields @ ([_] | [_, _])) => {
            (msg::CHANGES_VERB_CHANGED, t.list(fields))
        }
        (_, Verb::Refused, _) => return brief(t, &detail.write),
        _ => return write(t, &detail.write),
    };
    say!(
        t,
        key,
        writer = detail.write.writer,
        object = title(&detail.write.target, &detail.write.target.short_name),
        names
    )
}

/// Names a write by its revision. An attempt has none.
pub fn label(t: T, write: &Write) -> String {
    match write.verb {
        Verb::Refused => t.s(msg::CHANGES_REFUSED).into(),
        verb if verb.is_attempt() => t.s(msg::CHANGES_ATTEMPT).into(),
        _ => revision(t, write.revision),
    }
}

/// Names a revision.
pub fn revision(t: T, revision: i64) -> String {
    say!(t, msg::CHANGES_REVISION, revision)
}

/// Says what a write stored, or why it stored nothing.
pub fn stored(t: T, detail: &Detail) -> String {
    match (detail.stored, detail.write.verb) {
        _ if let Some(refusal) = &detail.refusal => {
            let retry = if refusal.awaits_retry { t.s(msg::CHANGES_STORED_AWAITS_RETRY) } else { "" };
            t.join(&[&count(t, msg::CHANGES_STORED_REFUSED, refusal.attempts), retry])
        }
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

/// Gives the one count of a scope's writes: of those in response to a command, or else of its own.
fn total(t: T, totals: &Totals) -> String {
    match (totals.scope, totals.own, totals.caused) {
        (Scope::Everything, _, n) => count(t, msg::CHANGES_TOTAL_ALL, n),
        (_, 0, 0) => t.s(msg::CHANGES_TOTAL_NONE).into(),
        (_, n, 0) => count(t, msg::CHANGES_TOTAL_OWN, n),
        (_, _, n) if totals.has_expiry => count(t, msg::CHANGES_TOTAL_FOLLOWED, n),
        (_, _, n) => count(t, msg::CHANGES_TOTAL_CAUSED, n),
    }
}

/// Says how much a command caused, and what has come of it.
pub fn summary(t: T, changes: &Changes) -> Option<Headline> {
    let totals = changes.totals.as_ref()?;
    let rest = match &changes.outcome {
        Some(Outcome::Ready(n)) => say!(t, msg::CHANGES_OUTCOME_READY, n = num(*n)),
        Some(Outcome::Deleted(n)) => count(t, msg::CHANGES_OUTCOME_DELETED, *n),
        Some(Outcome::Object(target, now)) => {
            say!(
                t,
                msg::CHANGES_OUTCOME_OBJECT,
                object = title(target, &target.short_name),
                state = state(t, now)
            )
        }
        Some(Outcome::Refused(_, Some(kind))) => {
            say!(
                t,
                msg::CHANGES_OUTCOME_REFUSED_CHILD,
                kind = if t.0 == Lang::En { plural(kind) } else { kind.clone() }
            )
        }
        Some(Outcome::Refused(target, None)) => {
            say!(t, msg::CHANGES_OUTCOME_REFUSED, object = title(target, &target.short_name))
        }
        Some(Outcome::Unschedulable(n)) => count(t, msg::CHANGES_OUTCOME_UNSCHEDULABLE, *n),
        None if totals.own > 0 && totals.caused == 0 => t.s(msg::CHANGES_OUTCOME_NOTHING).into(),
        None => String::new(),
    };
    Some(Headline { tone: Tone::Plain, lead: total(t, totals), rest, source: String::new() })
}

/// Returns the line that follows a command in its terminal. It has the same count as the [`summary`].
pub fn after_command(t: T, totals: &Totals) -> String {
    let revision = say!(t, msg::CHANGES_LINE_ONE, revision = totals.first);
    match (totals.own, totals.caused) {
        (1, 0) => revision,
        (1, _) => format!("{revision} {}", total(t, totals)),
        _ => total(t, totals),
    }
}

fn state(t: T, state: &State) -> String {
    let key = match state {
        State::Ready(0, 0) => msg::CHANGES_STATE_EMPTY,
        State::Ready(n, of) => return say!(t, msg::CHANGES_STATE_READY, n = num(*n), of = num(*of)),
        State::Updated(n, of) => return say!(t, msg::CHANGES_STATE_UPDATED, n = num(*n), of = num(*of)),
        State::Phase(word, _) => return word.clone(),
        State::Unknown => msg::CHANGES_STATE_UNKNOWN,
        State::Deleted => msg::CHANGES_STATE_DELETED,
        State::Stored => msg::CHANGES_STATE_STORED,
        State::Terminating => return "Terminating".into(),
        State::Unobserved => msg::CHANGES_STATE_UNOBSERVED,
        State::Endpoints(true) => msg::CHANGES_STATE_ENDPOINTS,
        State::Endpoints(false) => msg::CHANGES_STATE_NO_ENDPOINTS,
        State::Refused(Obstacle::Quota) => msg::CHANGES_STATE_REFUSED_QUOTA,
        State::Refused(Obstacle::Webhook) => msg::CHANGES_STATE_REFUSED_WEBHOOK,
        State::Refused(Obstacle::LimitRange | Obstacle::PodSecurity | Obstacle::Policy) => {
            msg::CHANGES_STATE_REFUSED_POLICY
        }
        State::Refused(Obstacle::NoSpace) => return "NOSPACE".into(),
        State::Refused(Obstacle::ServiceAccount | Obstacle::Other) => msg::CHANGES_SHAPE_REFUSED,
        State::AwaitsRetry => msg::CHANGES_STATE_AWAITS_RETRY,
    };
    t.s(key).into()
}

/// Gives the state of a row's objects.
pub fn now(t: T, row: &Row) -> String {
    match (row.in_state, &row.state) {
        // Two numbers of Pods do not follow a number of objects.
        (Some(n), State::Ready(..) | State::Updated(..)) if row.state.health() >= Health::Pending => {
            count(t, msg::CHANGES_STATE_UNREADY, n)
        }
        (Some(n), _) => say!(t, msg::CHANGES_STATE_SOME, n = num(n as u64), state = state(t, &row.state)),
        (None, _) => state(t, &row.state),
    }
}

/// Counts objects by kind, as in "3 Services, 1 key".
pub fn kinds(t: T, kinds: &[(String, usize)]) -> String {
    let counted = |(kind, n): &(String, usize)| match &**kind {
        "" => count(t, msg::CHANGES_KEYS, *n),
        _ if t.0 == Lang::En && *n != 1 => {
            say!(t, msg::CHANGES_KIND, n = num(*n as u64), kind = plural(kind))
        }
        _ => say!(t, msg::CHANGES_KIND, n = num(*n as u64), kind),
    };
    t.list(&kinds.iter().map(counted).collect::<Vec<_>>())
}

fn plural(kind: &str) -> String {
    match kind.strip_suffix('y').filter(|stem| !stem.ends_with(['a', 'e', 'o'])) {
        Some(stem) => format!("{stem}ies"),
        None if kind.ends_with("ss") => format!("{kind}es"),
        None if kind.ends_with('s') => kind.to_owned(),
        None => format!("{kind}s"),
    }
}

/// Says what a mark holds.
pub fn mark(t: T, mark: &Mark) -> String {
    let first = format!("{}: {}", label(t, &mark.write), write(t, &mark.write));
    let key = if mark.shape == Shape::Refused { msg::CHANGES_MERGED_REFUSED } else { msg::CHANGES_MERGED };
    if mark.count > 1 { say!(t, key, n = num(mark.count as u64), first) } else { first }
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
