//! The conclusions of etcd's phases.

use protocol::explanation::{
    Effect, Explanation, Failure, NodeKind, Outcome, PhaseReport, PhaseState, RangeSummary, ReadIndexResult,
    ReadIndexSummary, ReplicateSummary, StoreSummary, WatchCreated,
};

use super::Conclusion;
use crate::{Msg, T, duration, msg, num, outcome, say, vars};

pub(super) fn replicate(
    t: T,
    e: &Explanation,
    report: &PhaseReport,
    r: &ReplicateSummary,
) -> Option<Conclusion> {
    let undecided = matches!(e.outcome, Outcome::Unknown { .. } | Outcome::InProgress);
    let (n, index) = (r.quorum.unwrap_or(0), r.index.unwrap_or(0));
    if let (Some(commit), Some(receiver)) = (&r.commit, &r.receiver) {
        let lead = match commit.voters {
            _ if r.unsynced => say!(t, msg::CONCLUSION_REPLICATE_UNSYNCED, index),
            1 => say!(t, msg::CONCLUSION_REPLICATE_ALONE, index),
            _ => say!(t, msg::CONCLUSION_REPLICATE, all = commit.voters, index, n),
        };
        let (leader, time) = (&commit.leader, duration(commit.took));
        let had_election = r.sequence.nodes.iter().any(|node| matches!(node.kind, NodeKind::Elected(_)));
        let rest = if had_election {
            say!(t, msg::CONCLUSION_REPLICATE_ELECTED, leader, time)
        } else if receiver == leader {
            say!(t, msg::CONCLUSION_REPLICATE_DIRECT, leader, time)
        } else {
            say!(t, msg::CONCLUSION_REPLICATE_FORWARDED, leader, member = receiver, time)
        };
        return Some(Conclusion::new(lead, rest));
    }
    Some(if report.state == PhaseState::Done {
        Conclusion::new(t.s(msg::CONCLUSION_REPLICATE_COMMITTED), "")
    } else if let Outcome::Overwritten(_) = e.outcome {
        Conclusion::new(say!(t, msg::CONCLUSION_REPLICATE_OVERWRITTEN, index), "")
    } else if let Outcome::Superseded(_) = e.outcome {
        Conclusion::new(outcome::sentence(t, e), "")
    } else if r.index.is_some() {
        let holders = say!(t, msg::CONCLUSION_REPLICATE_HOLDERS, names = t.list(&r.holders));
        let rest = if r.holders.is_empty() { String::new() } else { holders };
        Conclusion::new(say!(t, msg::CONCLUSION_REPLICATE_WAITING, index, n), rest)
    } else if let Some(receiver) = &r.receiver {
        Conclusion::new(say!(t, msg::CONCLUSION_REPLICATE_UNORDERED, member = receiver), "")
    } else if undecided {
        Conclusion::new(t.s(msg::CONCLUSION_REPLICATE_UNSENT), "")
    } else {
        let lead = match report.failure.as_ref()? {
            Failure::NoSpace(_) => t.s(msg::CONCLUSION_REPLICATE_NO_SPACE).into(),
            failure => outcome::failure(t, failure, false),
        };
        Conclusion::new(lead, t.s(msg::CONCLUSION_REPLICATE_REFUSED))
    })
}

pub(super) fn store(t: T, store: &StoreSummary, failure: Option<&Failure>) -> Conclusion {
    let at = |key: Msg<vars::Revision>, revision: i64| say!(t, key, revision);
    // Of a range, or of several operations, only the first row is known.
    let txn = &store.transaction;
    let single = if txn.succeeded == Some(false) { &txn.failure } else { &txn.success }.len() == 1;
    // Only the revocation of a lease creates a revision without naming keys.
    let revokes = *txn == Default::default();
    match (&store.effect, store.guard) {
        (Effect::Revision { revision, row: Some(row) }, guard) if (single || revokes) && row.version == 0 => {
            let lead = if guard.is_some() {
                msg::CONCLUSION_STORE_TOMBSTONE
            } else {
                msg::CONCLUSION_STORE_TOMBSTONES
            };
            Conclusion::new(at(lead, *revision), t.s(msg::CONCLUSION_STORE_KEPT))
        }
        (Effect::Revision { revision, row: Some(_) }, Some(_)) => {
            Conclusion::new(at(msg::CONCLUSION_STORE, *revision), t.s(msg::CONCLUSION_STORE_VERSION))
        }
        (Effect::Revision { revision, row: Some(row) }, None) if single => Conclusion::new(
            at(msg::CONCLUSION_STORE, *revision),
            if row.version > 1 { t.s(msg::CONCLUSION_STORE_KEPT) } else { "" },
        ),
        (Effect::Revision { revision, .. }, _) => {
            Conclusion::new(at(msg::CONCLUSION_STORE_REVISION, *revision), "")
        }
        (Effect::Unchanged(_), Some((_, 0))) => {
            Conclusion::new(t.s(msg::CONCLUSION_STORE_COMPARE), t.s(msg::CONCLUSION_STORE_EXISTS))
        }
        (Effect::Unchanged(_), Some((_, expected))) => {
            Conclusion::new(t.s(msg::CONCLUSION_STORE_COMPARE), at(msg::CONCLUSION_STORE_MODIFIED, expected))
        }
        (Effect::Unchanged(revision), None) => {
            Conclusion::new(at(msg::CONCLUSION_STORE_UNCHANGED, *revision), "")
        }
        (Effect::Compacted(revision), _) => Conclusion::new(
            at(msg::CONCLUSION_STORE_COMPACTED, *revision),
            t.s(msg::CONCLUSION_STORE_COMPACTED_REST),
        ),
        (Effect::Failed, _) => {
            let no_space = matches!(failure, Some(Failure::NoSpace(_)));
            let lead = if no_space { msg::CONCLUSION_STORE_NO_SPACE } else { msg::CONCLUSION_STORE_REFUSED };
            Conclusion::new(t.s(lead), t.s(msg::CONCLUSION_STORE_REFUSED_REST))
        }
    }
}

pub(super) fn read_index(t: T, read: &ReadIndexSummary) -> Conclusion {
    let member = &read.member;
    let (lead, rest) = match read.result {
        ReadIndexResult::Confirmed(index) => {
            (say!(t, msg::CONCLUSION_READ_INDEX, index, member), msg::CONCLUSION_READ_INDEX_REST)
        }
        ReadIndexResult::Unconfirmed => (
            say!(t, msg::CONCLUSION_READ_INDEX_FAILED, member, n = read.quorum),
            msg::CONCLUSION_READ_INDEX_FAILED_REST,
        ),
        ReadIndexResult::Skipped => {
            (say!(t, msg::CONCLUSION_READ_INDEX_SKIPPED, member), msg::CONCLUSION_RANGE_STALE)
        }
    };
    Conclusion::new(lead, t.s(rest))
}

pub(super) fn range(t: T, range: &RangeSummary, failure: Option<&Failure>) -> Option<Conclusion> {
    let at = |key: Msg<vars::Revision>, revision: i64| say!(t, key, revision);
    if range.compacted {
        return Some(Conclusion::new(at(msg::CONCLUSION_RANGE_COMPACTED, range.revision), ""));
    }
    if let Some(read) = range.read.as_ref().filter(|read| read.read_revision > read.store_revision) {
        let rest = at(msg::CONCLUSION_RANGE_STORE, read.store_revision);
        return Some(Conclusion::new(at(msg::CONCLUSION_RANGE_FUTURE, range.revision), rest));
    }
    if failure.is_some_and(|failure| !matches!(failure, Failure::Status { code: 404, .. })) {
        return None;
    }
    let Some(read) = &range.read else {
        return Some(Conclusion::new(
            at(msg::CONCLUSION_RANGE_TXN, range.revision),
            t.s(msg::CONCLUSION_RANGE_TXN_REST),
        ));
    };
    let stale = if read.serializable { t.s(msg::CONCLUSION_RANGE_SERIALIZABLE) } else { "" };
    let history = read.index.as_ref().filter(|_| read.range_end.is_empty() && read.returned == 1);
    let (lead, rest) = match history.and_then(|history| Some((history, history.chosen?))) {
        _ if range.probe => {
            (at(msg::CONCLUSION_RANGE_PROBE, range.revision), t.s(msg::CONCLUSION_RANGE_PROBE_REST).into())
        }
        _ if let Some((calls, keys)) = range.pages => {
            let rest = say!(t, msg::CONCLUSION_RANGE_PAGES, n = num(keys as u64), calls);
            (at(msg::CONCLUSION_RANGE_MANY, range.revision), rest)
        }
        _ if read.chunks > 1 => {
            let rest =
                say!(t, msg::CONCLUSION_RANGE_CHUNKS, n = num(read.returned as u64), chunks = read.chunks);
            (at(msg::CONCLUSION_RANGE_MANY, range.revision), rest)
        }
        Some((history, chosen)) => {
            let newest =
                history.omitted.1 == 0 && history.revisions.last().is_some_and(|r| r.revision == chosen);
            let lead = if newest {
                say!(t, msg::CONCLUSION_RANGE_NEWEST, chosen)
            } else {
                say!(t, msg::CONCLUSION_RANGE_OLDER, chosen, revision = range.revision)
            };
            (lead, at(msg::CONCLUSION_RANGE_STORE, read.store_revision))
        }
        None if read.count == 0 => (at(msg::CONCLUSION_RANGE_NONE, range.revision), String::new()),
        None => {
            let (n, returned) = (num(read.count.unsigned_abs()), num(read.returned as u64));
            let rest = say!(t, msg::CONCLUSION_RANGE_MANY_REST, n, returned);
            (at(msg::CONCLUSION_RANGE_MANY, range.revision), rest)
        }
    };
    Some(Conclusion::new(lead, t.join(&[&rest, stale])))
}

pub(super) fn watch(t: T, watch: &WatchCreated) -> Conclusion {
    let lead = say!(t, msg::CONCLUSION_WATCH, revision = watch.start_revision);
    Conclusion::new(lead, say!(t, msg::CONCLUSION_WATCH_REST, member = watch.member))
}
