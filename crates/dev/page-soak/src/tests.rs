use crate::{Advice, Plan, Reached, Step, run, scripts};
use protocol::{Config, Fault, Profile};

/// Together, these reach every kind of state, and follow every kind of advice but the rarest, which has its own test.
const SEEDS: [u64; 6] = [80002, 80017, 80027, 80029, 80038, 80041];

#[test]
fn every_view_is_true_on_a_few_walks() {
    let reports = SEEDS.map(|seed| run(&Plan::from_seed(seed)).unwrap());
    for (seed, report) in SEEDS.iter().zip(&reports) {
        assert_eq!(report.violation, None, "cargo xtask soak --workload page --seed {seed}");
    }
    let rarest = Advice::RestartAfterRestore.kind();
    for (index, kind) in Advice::KINDS.iter().enumerate().filter(|(index, _)| *index != rarest) {
        assert!(reports.iter().any(|report| report.predictions[index] > 0), "no seed {kind}");
    }
    for (index, state) in Reached::ALL.iter().enumerate() {
        assert!(
            reports.iter().any(|report| report.reached[index] > 0),
            "no seed reached: {}",
            state.description
        );
    }
}

/// Takes the steps in a cluster, and asserts that they reach a `state` and end with a prediction that holds.
fn assert_predicted(seed: u64, members: u8, kube: bool, steps: Vec<Step>, state: &str) {
    let Some(Step::Follow(advice)) = steps.last().cloned() else { panic!("the last step is not advice") };
    let profile = Profile::Kubeadm;
    let config = Config { seed, members, kube, profile, nodes: 0, controllers: false, ..Config::default() };
    let report = run(&Plan { config, steps }).unwrap();
    assert_eq!((report.violation, report.predictions[advice.kind()]), (None, 1));
    let index = Reached::ALL.iter().position(|reached| reached.description == state).unwrap();
    assert!(report.reached[index] > 0, "not reached: {state}");
}

#[test]
fn a_removal_whose_commit_index_was_lost_leaves_no_quorum() {
    let remove = |name| Step::Command(scripts::remove(name), 12);
    let steps = vec![
        Step::Wait(6000),
        remove(", m3,"),
        remove(", m1,"),
        Step::Command("etcdctl put /b 18".into(), 8),
        Step::Fault(Fault::Crash { process: "m2".into() }),
        Step::Wait(1500),
        Step::Follow(Advice::RestartMembers),
        Step::Follow(Advice::RaftHeadline),
    ];
    assert_predicted(368, 3, false, steps, "no quorum");
}

#[test]
fn damage_within_managed_fields_makes_a_secret_unreadable() {
    let steps = vec![
        Step::Command("kubectl create configmap a; kubectl create secret generic a".into(), 12),
        Step::Encrypt,
        Step::Command(
            "kubectl create secret generic b; kubectl label --overwrite secrets --all n=2".into(),
            12,
        ),
        Step::Tamper("/registry/secrets/default/a".into(), 286),
        Step::Follow(Advice::ReadSecret),
    ];
    assert_predicted(323, 1, true, steps, "an undecryptable value");
}

#[test]
fn a_restart_reloads_the_caches_that_have_missed_a_restore() {
    let steps = vec![
        Step::Command(scripts::BACK_UP.into(), 12),
        Step::Command("for n in $(seq 20); do kubectl create configmap c$n; done".into(), 12),
        Step::Restore(scripts::restore(1, "restored", false)),
        Step::Wait(6000),
        Step::Follow(Advice::RestartAfterRestore),
    ];
    assert_predicted(1, 1, true, steps, "a cache that differs from etcd");
}

#[test]
fn a_restore_does_not_leave_a_running_pod_with_an_older_status() {
    let steps = vec![
        Step::Command(format!("kubectl run a --image=nginx; sleep 0.2; {}; sleep 5", scripts::BACK_UP), 12),
        Step::Restore(scripts::restore(1, "restored", true)),
        Step::Wait(20_000),
        Step::Follow(Advice::RunningPods),
    ];
    let config = Config { members: 1, profile: Profile::Kubeadm, ..Config::default() };
    let report = run(&Plan { config, steps }).unwrap();
    assert_eq!((report.violation, report.predictions[Advice::RunningPods.kind()]), (None, 1));
}

#[test]
fn a_kms_value_is_readable_as_soon_as_its_api_server_has_reached_the_plugin() {
    let mut steps = vec![
        Step::EnableKms,
        Step::Command(
            "kubectl create secret generic a; kms-plugin stop; pkill kube-apiserver; sleep 5".into(),
            12,
        ),
        Step::Command("kms-plugin start".into(), 1),
    ];
    steps.extend(std::iter::repeat_n(Step::Wait(250), 60));
    let config = Config { members: 1, nodes: 0, controllers: false, ..Config::default() };
    assert_eq!(run(&Plan { config, steps }).unwrap().violation, None);
}

#[test]
fn the_stopped_members_of_another_cluster_do_not_hold_a_write() {
    let mut steps = vec![
        Step::Command(scripts::BACK_UP.into(), 12),
        Step::Restore(scripts::restore(1, "restored2", true)),
        Step::StepThrough("etcdctl del /a".into(), 3),
    ];
    steps.extend(["m1", "m2", "m3"].map(|process| Step::Fault(Fault::Crash { process: process.into() })));
    steps.push(Step::Follow(Advice::RaftHeadline));
    let config = Config { seed: 900_151, kube: false, profile: Profile::Kubeadm, ..Config::default() };
    assert_eq!(run(&Plan { config, steps }).unwrap().violation, None);
}

#[test]
fn the_log_of_a_stopped_member_of_another_cluster_is_not_compared() {
    let steps = vec![
        Step::Command(scripts::BACK_UP.into(), 12),
        Step::Restore(scripts::restore(1, "restored2", true)),
        Step::Fault(Fault::Crash { process: "m1".into() }),
    ];
    let config = Config { members: 4, kube: false, profile: Profile::Kubeadm, ..Config::default() };
    assert_eq!(run(&Plan { config, steps }).unwrap().violation, None);
}
