//! Hand-written plans, and what their reports say.

use etcd_soak::*;
use trace::{Safeguard, Safeguards};

fn plan(kinds: impl IntoIterator<Item = FaultKind>) -> Plan {
    let faults = kinds.into_iter().map(|kind| Fault { at_ms: 500, duration_ms: 3000, kind }).collect();
    Plan { faults, workload: Workload { operations: 50, ..Workload::default() }, ..Plan::default() }
}

fn isolate(from: Target) -> FaultKind {
    FaultKind::Partition { from, to: Target::All, one_way: false }
}

#[test]
fn a_stale_read_is_identified_and_has_a_trace() {
    let mut plan = plan([isolate(Target::Follower(0))]);
    plan.safeguards = Safeguards::without([Safeguard::ReadIndex]);
    plan.workload.traced = true;
    let report = run(&plan).unwrap();
    let violations: Vec<_> = report.violations().collect();
    let [Violation::NotLinearizable { operation }] = violations[..] else { panic!("{violations:?}") };
    let (read, partition) = (&report.history[*operation], &report.faults[0]);
    assert_eq!(read.request, KvRequest::Get);
    assert!((partition.start..partition.end).contains(&read.start) && read.trace.is_some());
}

#[test]
fn a_power_failure_loses_writes_that_were_acknowledged_before_fsync() {
    let mut plan = plan([FaultKind::SlowDisk { target: Target::All, fsync_ms: 3000 }]);
    plan.members = 1;
    let kind = FaultKind::Crash { target: Target::All, after_append_us: None };
    plan.faults.push(Fault { at_ms: 2500, duration_ms: 1500, kind });
    let loses_a_write = |plan: &Plan, seed| {
        let report = run(&Plan { seed, ..plan.clone() }).unwrap();
        matches!(report.verdicts[&Guarantee::Durability], Verdict::Violated(Violation::WriteLost { .. }))
    };
    // A crash can also keep the unsynced writes.
    assert!(!(0..5).any(|seed| loses_a_write(&plan, seed)));
    plan.safeguards = Safeguards::without([Safeguard::WalFsync]);
    assert!((0..5).any(|seed| loses_a_write(&plan, seed)));
}

#[test]
fn a_deposed_leader_can_crash_at_any_step_of_installing_a_snapshot() {
    let mut base = plan([FaultKind::SnapshotCatchUp { target: Target::Leader, value_bytes: 10 }]);
    base.faults[0].duration_ms = 5000;
    let target = Target::Member(run(&base).unwrap().faults[0].members[0] as u32);
    // Each step is an fsync of 1 ms.
    for delay in (500..5000).step_by(500) {
        let mut plan = base.clone();
        let kind = FaultKind::Crash { target, after_append_us: Some(delay) };
        plan.faults.push(Fault { at_ms: 5500, duration_ms: 100, kind });
        let report = run(&plan).unwrap();
        assert_eq!(report.violations().next(), None, "after {delay} µs");
        assert!(report.coverage.count(Reached::SnapshotCatchUp) > 0);
    }
}

#[test]
fn coverage_counts_what_happened_and_not_what_was_scheduled() {
    let crash = |member| FaultKind::Crash { target: Target::Member(member), after_append_us: None };
    // There is no m6, and a member that is down cannot be defragmented.
    let report = run(&plan([crash(1), crash(5), FaultKind::Defragment { target: Target::All }])).unwrap();
    let counts =
        [Reached::Crash, Reached::Restart, Reached::Defragmentation].map(|r| report.coverage.count(r));
    assert_eq!(counts, [1, 1, 2]);
}

#[test]
fn an_exhausted_budget_is_unknown() {
    let report = run(&Plan { max_search_steps: 5, ..plan([]) }).unwrap();
    assert_eq!(report.verdicts[&Guarantee::Linearizability], Verdict::Unknown);
    assert_eq!(report.verdicts[&Guarantee::Progress], Verdict::Passed);
    let report = run(&Plan { max_events: 2000, ..plan([]) }).unwrap();
    assert!(report.verdicts.values().all(|verdict| *verdict == Verdict::Unknown), "{:?}", report.verdicts);
}

#[test]
fn a_cluster_that_stops_serving_violates_progress() {
    let report = run(&Plan { flags: "--quota-backend-bytes=1".into(), ..plan([]) }).unwrap();
    assert_eq!(report.verdicts[&Guarantee::Progress], Verdict::Violated(Violation::Unavailable));
    assert_eq!(report.verdicts[&Guarantee::ReplicaEquality], Verdict::Unknown);
}

#[test]
fn invalid_plans_are_rejected() {
    let error = |plan| run(&plan).unwrap_err().to_string();
    assert_eq!(error(Plan { members: 0, ..plan([]) }), "members is 0, but must be between 1 and 9");
    assert_eq!(error(Plan { flags: "--x".into(), ..plan([]) }), "flags: flag provided but not defined: -x");
    let loss = FaultKind::Loss { target: Target::All, percent: 101 };
    assert_eq!(error(plan([loss])), "percent is 101, but must be between 0 and 100");
}

#[test]
fn a_learner_that_has_missed_the_addition_of_a_second_voter_is_stopped_until_that_has_joined() {
    let mut plan = plan([]);
    (plan.members, plan.flags) = (1, "--strict-reconfig-check=false".into());
    plan.faults = vec![
        Fault { at_ms: 500, duration_ms: 0, kind: FaultKind::AddMember { learner: true } },
        Fault { at_ms: 2000, duration_ms: 5000, kind: isolate(Target::Member(1)) },
        Fault { at_ms: 3000, duration_ms: 0, kind: FaultKind::AddMember { learner: false } },
    ];
    let report = run(&plan).unwrap();
    assert!(report.verdicts.values().all(|verdict| *verdict == Verdict::Passed), "{:?}", report.verdicts);
}

#[test]
fn members_that_have_all_forgotten_an_addition_are_left_to_elect_a_leader() {
    let crash = |after_append_us| FaultKind::Crash { target: Target::All, after_append_us };
    // With 1,500 and 2,000 µs, the leader has applied the addition, and no disk has its commit index.
    for delay in [1000, 1500, 2000, 2500] {
        let mut plan = Plan { seed: 1, flags: "--strict-reconfig-check=false".into(), ..plan([]) };
        (plan.workload.keys, plan.workload.pause_ms) = (5, 150);
        plan.faults = vec![
            Fault { at_ms: 500, duration_ms: 0, kind: FaultKind::AddMember { learner: false } },
            Fault { at_ms: 500, duration_ms: 300, kind: crash(Some(delay)) },
            Fault { at_ms: 700, duration_ms: 3000, kind: crash(None) },
        ];
        assert_eq!(run(&plan).unwrap().verdicts[&Guarantee::Progress], Verdict::Passed, "{delay} µs");
    }
}
