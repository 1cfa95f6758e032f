//! The workload of the Guarantees panel, on a cluster that is already in use.

use crate::common::Page;
use etcd_server::ExitReason;
use protocol::query::GuaranteesQuery;
use protocol::query::guarantees::{
    Condition, Guarantee, Operation, Request, RunPhase, UnknownReason, Verdict, WorkloadRun,
};
use protocol::{Config, Fault, Input, Profile, WorkloadAction};
use trace::{Attribute, Safeguard, Stage};

fn etcd_only(seed: u64) -> Page {
    Page::new(Config { seed, kube: false, ..Config::default() }, 1)
}

fn current(page: &mut Page) -> WorkloadRun {
    page.query(GuaranteesQuery {})
}

fn finish(page: &mut Page) -> WorkloadRun {
    for _ in 0..300 {
        page.pass(1);
        let run = current(page);
        if !run.phase.is_active() {
            return run;
        }
    }
    panic!("the run did not end");
}

fn with_random_faults(page: &mut Page) -> WorkloadRun {
    page.input(Input::Workload(WorkloadAction::StartWithFaults));
    finish(page)
}

/// Runs the clients for five seconds, during which `faults` are in effect.
fn with_faults(page: &mut Page, faults: &[Fault]) -> WorkloadRun {
    page.input(Input::Workload(WorkloadAction::Start));
    page.pass(1);
    faults.iter().for_each(|fault| page.input(Input::Fault(fault.clone())));
    page.pass(5);
    page.input(Input::Workload(WorkloadAction::Stop));
    finish(page)
}

fn isolate_m3() -> [Fault; 2] {
    ["m1", "m2"].map(|to| Fault::Cut { from: "m3".into(), to: to.into(), both: true })
}

fn disable(page: &mut Page, safeguard: Safeguard) {
    page.input(Input::Safeguard { safeguard, enabled: false });
}

fn results(run: &WorkloadRun) -> Vec<&str> {
    run.checks.iter().map(|check| check.verdict.name()).collect()
}

fn marked(run: &WorkloadRun, guarantee: Guarantee) -> Option<&Operation> {
    match &run.checks.iter().find(|check| check.guarantee == guarantee)?.verdict {
        Verdict::Violated { timeline, .. } => timeline.iter().find(|operation| operation.marked),
        Verdict::Passed | Verdict::Unknown(_) => None,
    }
}

#[test]
fn consecutive_runs_pass_on_a_kubeadm_cluster() {
    let mut page = Page::new(Config { profile: Profile::Kubeadm, apiservers: 2, ..Config::default() }, 1);
    for _ in 0..2 {
        let run = with_random_faults(&mut page);
        assert_eq!(results(&run), ["passed"; 6], "{:?}", run.checks);
        assert!(run.succeeded > 100 && run.failed > 0, "{run:?}");
        assert!(run.faults.iter().all(|fault| fault.end.is_some()), "{:?}", run.faults);
    }
    assert!(page.enter(1, "kubectl get configmap soak").contains("soak "));
}

#[test]
fn a_stale_read_is_marked_and_its_trace_shows_the_missing_safeguard() {
    let mut page = etcd_only(1);
    assert_eq!(results(&with_faults(&mut page, &isolate_m3())), ["passed"; 6]);
    disable(&mut page, Safeguard::ReadIndex);
    let run = with_faults(&mut page, &isolate_m3());
    assert_eq!(results(&run), ["violated", "passed", "passed", "passed", "passed", "passed"]);
    let faults: Vec<_> = run.faults.iter().map(|fault| (&*fault.member, fault.condition)).collect();
    assert_eq!(faults, [("m3", Condition::Partitioned)]);
    let read = marked(&run, Guarantee::Linearizability).expect("a marked operation");
    assert_eq!((&read.request, read.servers.join(" ")), (&Request::Get, "m3".into()));
    let path = page.path(read.trace);
    let stages: Vec<_> = path.steps.passed.iter().map(|step| step.stage).collect();
    assert_eq!(stages, [Stage::Etcdctl, Stage::ReadIndex, Stage::Range, Stage::Response]);
    assert_eq!(path.steps.failure, None);
    assert!(path.spans[1].attributes.0.contains(&Attribute::SafeguardDisabled(Safeguard::ReadIndex)));
}

#[test]
fn concurrent_updates_both_succeed_without_the_comparison() {
    let mut page = Page::bare(1, 0);
    disable(&mut page, Safeguard::ModRevisionComparison);
    let run = with_faults(&mut page, &[]);
    let update = marked(&run, Guarantee::Linearizability).expect("a marked operation");
    assert_eq!((&*update.key, &*update.servers[0]), ("configmap/soak", "kube-apiserver"));
}

#[test]
fn random_faults_show_what_each_safeguard_of_etcd_prevents() {
    for (safeguard, guarantee) in [
        (Safeguard::WalFsync, Guarantee::Durability),
        (Safeguard::ReadIndex, Guarantee::Linearizability),
        (Safeguard::VoteLogComparison, Guarantee::RaftSafety),
        (Safeguard::WatchCompactionError, Guarantee::Watch),
    ] {
        let is_caught = |seed| {
            let mut page = etcd_only(seed);
            disable(&mut page, safeguard);
            let run = with_random_faults(&mut page);
            // No single operation shows a violation of Raft's own invariants.
            match guarantee {
                Guarantee::RaftSafety => results(&run)[3] == "violated",
                _ => marked(&run, guarantee).is_some(),
            }
        };
        assert!((1..=8).any(is_caught), "{safeguard:?}");
    }
}

#[test]
fn a_run_does_not_begin_without_a_quorum() {
    let mut page = etcd_only(1);
    ["m2", "m3"]
        .map(String::from)
        .into_iter()
        .for_each(|process| page.input(Input::Fault(Fault::Crash { process })));
    page.pass(5);
    let run = with_random_faults(&mut page);
    assert_eq!((run.phase, run.checks), (RunPhase::Failed("etcdserver: no leader".into()), Vec::new()));
}

#[test]
fn an_alarm_makes_the_verdicts_unknown() {
    let config =
        Config { kube: false, etcd_flags: "--quota-backend-bytes=40000".into(), ..Config::default() };
    let mut page = Page::new(config, 1);
    page.input(Input::Workload(WorkloadAction::Start));
    page.pass(1);
    assert!(page.enter(1, "seq 10000 | etcdctl put big").contains("database space exceeded"));
    page.input(Input::Workload(WorkloadAction::Stop));
    let run = finish(&mut page);
    assert_eq!(results(&run), ["unknown"; 6]);
    assert_eq!(run.checks[0].verdict, Verdict::Unknown(UnknownReason::Restricted));
}

#[test]
fn the_users_own_commands_are_not_violations() {
    let mut page =
        Page::new(Config { profile: Profile::Kubeadm, nodes: 0, controllers: false, ..Config::default() }, 1);
    for (command, guarantee, verdict) in [
        ("etcdctl put soak/other 1", 0, Verdict::Passed),
        ("etcdctl put soak/k0 mine", 0, Verdict::Unknown(UnknownReason::OtherWriter)),
        ("kubectl delete configmap soak", 0, Verdict::Unknown(UnknownReason::OtherWriter)),
        (
            "mv /etc/kubernetes/manifests/etcd-3.yaml ~; sleep 25",
            5,
            Verdict::Unknown(UnknownReason::MemberDown),
        ),
    ] {
        page.input(Input::Workload(WorkloadAction::Start));
        page.pass(1);
        page.enter(1, command);
        page.pass(1);
        page.input(Input::Workload(WorkloadAction::Stop));
        let run = finish(&mut page);
        assert_eq!(run.checks[guarantee].verdict, verdict, "{command}");
        assert!(!results(&run).contains(&"violated"), "{command}");
    }
}

#[test]
fn a_run_waits_for_a_new_leader() {
    let mut page = etcd_only(1);
    let leader = page.session.world().etcd().leader().expect("a leader");
    page.input(Input::Fault(Fault::Pause { process: format!("m{}", leader + 1) }));
    assert_eq!(results(&with_faults(&mut page, &[])), ["passed"; 6]);
}

#[test]
fn a_member_whose_committed_entries_differ_exits_instead_of_rejecting_appends_forever() {
    let exits = |seed| {
        let mut page = etcd_only(seed);
        disable(&mut page, Safeguard::WalFsync);
        with_random_faults(&mut page);
        assert!(page.session.progress().event < 200_000, "seed {seed}");
        let etcd = page.session.world().etcd();
        (0..3).any(|slot| matches!(etcd.exit_reason(slot), Some(ExitReason::CommittedEntryConflict(_))))
    };
    assert!((1..=30).any(exits));
}
