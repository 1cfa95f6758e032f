//! The answers of etcd's phases.

use protocol::explanation::{
    Effect, Explanation, Failure, NodeKind, Outcome, PhaseReport, PhaseState, RangeSummary, ReadIndexResult,
    ReadIndexSummary, ReplicateSummary, StoreSummary, WatchCreated,
};

use super::Answer;
use crate::{T, duration, num, outcome};

pub(super) fn replicate(t: T, e: &Explanation, report: &PhaseReport, r: &ReplicateSummary) -> Option<Answer> {
    let undecided = matches!(e.outcome, Outcome::Unknown { .. } | Outcome::InProgress);
    let (n, index) = (r.quorum.unwrap_or(0), r.index.unwrap_or(0));
    let say = |key, all: usize| t.say(key, &[("n", &n), ("all", &all), ("index", &index)]);
    Some(match (&r.commit, &r.receiver, &report.failure) {
        (Some(commit), Some(receiver), _) => {
            let lead = match commit.voters {
                _ if r.unsynced => "answer.replicate.unsynced",
                1 => "answer.replicate.alone",
                _ => "answer.replicate",
            };
            let rest = match r.sequence.nodes.iter().any(|node| matches!(node.kind, NodeKind::Elected(_))) {
                true => "answer.replicate.elected",
                false if *receiver == commit.leader => "answer.replicate.direct",
                false => "answer.replicate.forwarded",
            };
            let time = duration(commit.took);
            let rest = t.say(rest, &[("member", receiver), ("leader", &commit.leader), ("time", &time)]);
            Answer::new(say(lead, commit.voters), rest)
        }
        _ if report.state == PhaseState::Done => Answer::new(t.s("answer.replicate.committed"), ""),
        _ if matches!(e.outcome, Outcome::Overwritten(_)) => {
            Answer::new(say("answer.replicate.overwritten", 0), "")
        }
        _ if r.index.is_some() => {
            let holders = t.say("answer.replicate.holders", &[("names", &t.list(&r.holders))]);
            Answer::new(
                say("answer.replicate.waiting", 0),
                if r.holders.is_empty() { String::new() } else { holders },
            )
        }
        (_, Some(receiver), _) => {
            Answer::new(t.say("answer.replicate.unordered", &[("member", receiver)]), "")
        }
        _ if undecided => Answer::new(t.s("answer.replicate.unsent"), ""),
        (.., Some(Failure::NoSpace(_))) => {
            Answer::new(t.s("answer.replicate.no-space"), t.s("answer.replicate.refused"))
        }
        (.., Some(failure)) => {
            Answer::new(outcome::failure(t, failure, false), t.s("answer.replicate.refused"))
        }
        (.., None) => return None,
    })
}

pub(super) fn store(t: T, store: &StoreSummary, failure: Option<&Failure>) -> Answer {
    let at = |key, revision: i64| t.say(key, &[("revision", &revision)]);
    // Of a range, or of several operations, only the first row is known.
    let txn = &store.transaction;
    let single = if txn.succeeded == Some(false) { &txn.failure } else { &txn.success }.len() == 1;
    // Only the revocation of a lease creates a revision without naming keys.
    let revokes = *txn == Default::default();
    match (&store.effect, store.guard) {
        (Effect::Revision { revision, row: Some(row) }, guard) if (single || revokes) && row.version == 0 => {
            let lead = if guard.is_some() { "answer.store.tombstone" } else { "answer.store.tombstones" };
            Answer::new(at(lead, *revision), t.s("answer.store.kept"))
        }
        (Effect::Revision { revision, row: Some(_) }, Some(_)) => {
            Answer::new(at("answer.store", *revision), t.s("answer.store.version"))
        }
        (Effect::Revision { revision, row: Some(row) }, None) if single => Answer::new(
            at("answer.store", *revision),
            if row.version > 1 { t.s("answer.store.kept") } else { "" },
        ),
        (Effect::Revision { revision, .. }, _) => Answer::new(at("answer.store.revision", *revision), ""),
        (Effect::Unchanged(_), Some((_, 0))) => {
            Answer::new(t.s("answer.store.compare"), t.s("answer.store.exists"))
        }
        (Effect::Unchanged(_), Some((_, expected))) => {
            Answer::new(t.s("answer.store.compare"), at("answer.store.modified", expected))
        }
        (Effect::Unchanged(revision), None) => Answer::new(at("answer.store.unchanged", *revision), ""),
        (Effect::Compacted(revision), _) => {
            Answer::new(at("answer.store.compacted", *revision), t.s("answer.store.compacted.rest"))
        }
        (Effect::Failed, _) => {
            let no_space = matches!(failure, Some(Failure::NoSpace(_)));
            let lead = if no_space { "answer.store.no-space" } else { "answer.store.refused" };
            Answer::new(t.s(lead), t.s("answer.store.refused.rest"))
        }
    }
}

pub(super) fn read_index(t: T, read: &ReadIndexSummary) -> Answer {
    let (lead, index, rest) = match read.result {
        ReadIndexResult::Confirmed(index) => ("answer.read-index", index, "answer.read-index.rest"),
        ReadIndexResult::Unconfirmed => ("answer.read-index.failed", 0, "answer.read-index.failed.rest"),
        ReadIndexResult::Skipped => ("answer.read-index.skipped", 0, "answer.range.stale"),
    };
    Answer::new(t.say(lead, &[("member", &read.member), ("index", &index), ("n", &read.quorum)]), t.s(rest))
}

pub(super) fn range(t: T, range: &RangeSummary, failure: Option<&Failure>) -> Option<Answer> {
    let at = |key, revision: i64| t.say(key, &[("revision", &revision)]);
    if range.compacted {
        return Some(Answer::new(at("answer.range.compacted", range.revision), ""));
    }
    if let Some(read) = range.read.as_ref().filter(|read| read.read_revision > read.store_revision) {
        let rest = at("answer.range.store", read.store_revision);
        return Some(Answer::new(at("answer.range.future", range.revision), rest));
    }
    if failure.is_some_and(|failure| !matches!(failure, Failure::Status { code: 404, .. })) {
        return None;
    }
    let Some(read) = &range.read else {
        return Some(Answer::new(at("answer.range.txn", range.revision), t.s("answer.range.txn.rest")));
    };
    let stale = if read.serializable { t.s("answer.range.serializable") } else { "" };
    let history = read.index.as_ref().filter(|_| read.range_end.is_empty() && read.returned == 1);
    let (lead, rest) = match history.and_then(|history| Some((history, history.chosen?))) {
        _ if range.probe => (at("answer.range.probe", range.revision), t.s("answer.range.probe.rest").into()),
        _ if let Some((calls, keys)) = range.pages => {
            let rest = t.say("answer.range.pages", &[("n", &num(keys as u64)), ("calls", &calls)]);
            (at("answer.range.many", range.revision), rest)
        }
        Some((history, chosen)) => {
            let newest =
                history.omitted.1 == 0 && history.revisions.last().is_some_and(|r| r.revision == chosen);
            let key = if newest { "answer.range.newest" } else { "answer.range.older" };
            let lead = t.say(key, &[("chosen", &chosen), ("revision", &range.revision)]);
            (lead, at("answer.range.store", read.store_revision))
        }
        None if read.count == 0 => (at("answer.range.none", range.revision), String::new()),
        None => {
            let (n, returned) = (num(read.count.unsigned_abs()), num(read.returned as u64));
            let rest = t.say("answer.range.many.rest", &[("n", &n), ("returned", &returned)]);
            (at("answer.range.many", range.revision), rest)
        }
    };
    Some(Answer::new(lead, t.join(&[&rest, stale])))
}

pub(super) fn watch(t: T, watch: &WatchCreated) -> Answer {
    let lead = t.say("answer.watch", &[("revision", &watch.start_revision)]);
    Answer::new(lead, t.say("answer.watch.rest", &[("member", &watch.member)]))
}
