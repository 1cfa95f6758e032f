//! Hand-written plans, and what their reports say.

use etcd_soak::Guarantee::{Linearizability, Progress};
use etcd_soak::Workload;
use kube_soak::*;

/// Returns a small plan. Each fault has its start and its duration, in milliseconds.
fn plan(faults: impl IntoIterator<Item = (u32, u32, FaultKind)>) -> Plan {
    let faults =
        faults.into_iter().map(|(at_ms, duration_ms, kind)| Fault { at_ms, duration_ms, kind }).collect();
    Plan {
        members: 1,
        faults,
        workload: Workload { operations: 50, ..Workload::default() },
        ..Plan::default()
    }
}

fn run_passing(plan: &Plan) -> Report {
    let report = run(plan).unwrap();
    assert!(report.verdicts.values().all(|verdict| *verdict == Verdict::Passed), "{:?}", report.verdicts);
    report
}

#[test]
fn a_local_key_is_rotated_by_reloading_each_server_twice() {
    let report = run_passing(&Plan { automatic_reload: true, ..plan([(500, 0, FaultKind::RotateKey)]) });
    assert_eq!([Reached::ConfigReloaded, Reached::LocalKeyRotated].map(|r| report.coverage[&r]), [4, 1]);
}

#[test]
fn a_kek_is_rotated_although_a_server_restarts_during_an_outage() {
    let faults = [
        (500, 500, FaultKind::CrashApiServer(1)),
        (500, 3000, FaultKind::KmsOutage),
        (1000, 0, FaultKind::RotateKey),
    ];
    let plan = Plan { provider: Provider::Kms, ..plan(faults) };
    let report = run_passing(&plan);
    let counts =
        [Reached::ApiServerCrash, Reached::KmsOutage, Reached::KekRotated].map(|r| report.coverage[&r]);
    assert_eq!(counts, [1, 1, 1]);
    assert_eq!(run(&plan), Ok(report), "a run is a function of its plan");
}

#[test]
fn an_exhausted_budget_is_unknown() {
    let report = run(&Plan { max_search_steps: 5, ..plan([]) }).unwrap();
    assert_eq!(report.verdicts[&Guarantee::Storage(Linearizability)], Verdict::Unknown);
    assert_eq!(report.verdicts[&Guarantee::Storage(Progress)], Verdict::Passed);
    let report = run(&Plan { max_events: 2000, ..plan([]) }).unwrap();
    assert!(report.verdicts.values().all(|verdict| *verdict == Verdict::Unknown), "{:?}", report.verdicts);
}

#[test]
fn a_server_that_never_becomes_ready_violates_progress() {
    let report = run(&Plan { flags: "--quota-backend-bytes=1".into(), ..plan([]) }).unwrap();
    let violations: Vec<_> = report.violations().collect();
    assert!(matches!(violations[..], [Violation::NotReady { server: 0, .. }]), "{violations:?}");
    assert_eq!(report.verdicts[&Guarantee::WatchCache], Verdict::Unknown);
}

#[test]
fn invalid_plans_are_rejected() {
    let error = |plan| run(&plan).unwrap_err().to_string();
    assert_eq!(error(Plan { api_servers: 0, ..plan([]) }), "api_servers is 0, but must be between 1 and 5");
    assert_eq!(
        error(plan([(0, 0, FaultKind::CrashApiServer(2))])),
        "the API server of a fault is 2, but must be between 0 and 1"
    );
}
