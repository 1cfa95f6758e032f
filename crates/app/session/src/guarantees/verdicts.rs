//! Turns a run's report into the verdicts and timelines that the page shows.

use super::updates;
use checker::watch::InvariantViolation::Mismatch;
use cluster::World;
use etcd_server::ExitReason;
use etcd_soak::{LiveReport, Outcome, Report, Violation};
use protocol::query::Standing;
use protocol::query::guarantees::UnknownReason::{Incomplete, MemberDown, OtherWriter, Restricted};
use protocol::query::guarantees::{Check, Guarantee, Operation, Request, Response, Verdict};
use sim::{TraceId, TraceRecord};
use trace::Stage;

/// A timeline has up to this many operations before and after the marked one.
const NEIGHBOURS: (usize, usize) = (6, 3);

pub fn checks(world: &World, live: &LiveReport) -> Vec<Check> {
    let report = &live.report;
    let check = |guarantee| {
        let checked = match guarantee {
            Guarantee::Linearizability => etcd_soak::Guarantee::Linearizability,
            Guarantee::Durability => etcd_soak::Guarantee::Durability,
            Guarantee::Watch => etcd_soak::Guarantee::Watch,
            Guarantee::RaftSafety => etcd_soak::Guarantee::RaftSafety,
            Guarantee::ReplicaEquality => etcd_soak::Guarantee::ReplicaEquality,
            Guarantee::Progress => etcd_soak::Guarantee::Progress,
        };
        let verdict = match &report.verdicts[&checked] {
            _ if live.restricted && guarantee != Guarantee::RaftSafety => Verdict::Unknown(Restricted),
            _ if guarantee == Guarantee::Linearizability && has_other_writer(live) => {
                Verdict::Unknown(OtherWriter)
            }
            etcd_soak::Verdict::Violated(_) if guarantee == Guarantee::Progress && has_voter_down(world) => {
                Verdict::Unknown(MemberDown)
            }
            etcd_soak::Verdict::Passed => Verdict::Passed,
            etcd_soak::Verdict::Unknown => Verdict::Unknown(Incomplete),
            etcd_soak::Verdict::Violated(violation) => Verdict::Violated {
                message: violation.to_string(),
                timeline: evidence(report, violation).map_or(Vec::new(), |i| timeline(world, report, i)),
            },
        };
        Check { guarantee, verdict }
    };
    Guarantee::ALL.map(check).into()
}

/// Reports whether a command has changed a key of the history.
fn has_other_writer(live: &LiveReport) -> bool {
    live.user_keys.iter().any(|key| {
        key.ends_with(updates::STORAGE_KEY.as_bytes())
            || live.report.history.iter().any(|operation| operation.key.as_bytes() == &key[..])
    })
}

/// Reports whether a voting member is not running, for a reason other than a log that the faults have damaged.
fn has_voter_down(world: &World) -> bool {
    let etcd = world.etcd();
    let is_damaged = |slot| {
        matches!(
            etcd.exit_reason(slot),
            Some(ExitReason::LogLost { .. } | ExitReason::CommittedEntryConflict(_))
        )
    };
    world.member_indexes().into_iter().any(|slot| !etcd.process(slot).alive() && !is_damaged(slot))
        || world
            .roster()
            .entries
            .iter()
            .any(|entry| entry.slot.is_none() && entry.standing == Standing::Voter)
}

/// Returns the index of the operation whose response is impossible, or of the write that a watcher missed.
fn evidence(report: &Report, violation: &Violation) -> Option<usize> {
    let Violation::Watch { problem: Mismatch { revision: revision @ 1.., .. }, .. } = violation else {
        return violation.operation();
    };
    // A later delete of a missing key reports the same revision.
    report.history.iter().position(|operation| {
        operation.revision == *revision && matches!(operation.outcome, Outcome::Done | Outcome::Swapped(true))
    })
}

fn timeline(world: &World, report: &Report, marked: usize) -> Vec<Operation> {
    let history = &report.history;
    // A read that failed shows nothing.
    let is_neighbour = |i: &usize| {
        let operation = &history[*i];
        let is_failed_read =
            operation.request == etcd_soak::KvRequest::Get && matches!(operation.outcome, Outcome::Failed(_));
        operation.key == history[marked].key && !is_failed_read
    };
    let mut shown: Vec<usize> = (0..marked).rev().filter(is_neighbour).take(NEIGHBOURS.0).collect();
    shown.reverse();
    shown.push(marked);
    shown.extend((marked + 1..history.len()).filter(is_neighbour).take(NEIGHBOURS.1));
    let describe = |i: usize| {
        let recorded = history[i].clone();
        Operation {
            number: i as u32,
            client: recorded.client,
            key: recorded.key,
            request: match recorded.request {
                etcd_soak::KvRequest::Get => Request::Get,
                etcd_soak::KvRequest::Put(value) => Request::Put(value),
                etcd_soak::KvRequest::Delete => Request::Delete,
                etcd_soak::KvRequest::CompareAndSwap { expected, new } => {
                    Request::CompareAndSwap { expected, new }
                }
            },
            response: match recorded.outcome {
                Outcome::Value(value) => Response::Value(value),
                Outcome::Done | Outcome::Swapped(true) => Response::Done,
                Outcome::Swapped(false) => Response::Conflict,
                Outcome::Failed(_) => Response::Failed,
            },
            revision: recorded.revision,
            servers: recorded
                .trace
                .and_then(|id| world.sim().trace().inspect(TraceId(id), servers))
                .unwrap_or_default(),
            start: recorded.start,
            end: recorded.end.unwrap_or(report.end),
            trace: recorded.trace,
            marked: i == marked,
        }
    };
    shown.into_iter().map(describe).collect()
}

/// Returns the API server that received a request, and the member that received its last attempt.
fn servers(t: &TraceRecord) -> Vec<String> {
    let last = |stage| t.spans_of(stage).next_back();
    let spans = [last(Stage::Http), last(Stage::Propose).or(last(Stage::ReadIndex))];
    spans.into_iter().flatten().map(|span| span.process.to_string()).collect()
}

/// Removes the links to requests that the recorder no longer has.
pub fn forget_evicted_traces(world: &World, checks: &mut [Check]) {
    for check in checks {
        let Verdict::Violated { timeline, .. } = &mut check.verdict else { continue };
        for operation in timeline {
            operation.trace.take_if(|id| world.sim().trace().inspect(TraceId(*id), |_| ()).is_none());
        }
    }
}
