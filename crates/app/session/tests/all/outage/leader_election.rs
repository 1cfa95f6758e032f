//! The static Pods of the scheduler and the controller manager. The election itself is in the recorded scripts.

use super::{nodes, row};
use crate::common::Page;
use crate::hosts::cluster;
use crate::operations::{failure, procedure, run};
use cluster::World;
use protocol::query::availability::Capability::{Controllers, Scheduling, Writes};
use protocol::{Config, Fault};

const SCHEDULER: &str = "/etc/kubernetes/manifests/kube-scheduler.yaml";
const DEPLOY: &str =
    "kubectl create deployment web --image=a; kubectl rollout status deployment web --timeout=4s";

fn lease(page: &mut Page, field: &str) -> String {
    run(page, &format!("kubectl -n kube-system get lease kube-scheduler -o jsonpath={{.spec.{field}}}"))
}

#[test]
fn each_exit_doubles_the_back_off_and_is_counted() {
    let page = &mut Page::new(Config::single_control_plane(), 0);
    let until_exit = "crictl logs -f $(crictl ps -q --name kube-controller-manager)";
    for seconds in [10, 20] {
        let log = run(page, &format!("pkill -STOP etcd; {until_exit}; pkill -CONT etcd"));
        assert!(log.ends_with("\"leaderelection lost/stopped\"\n"), "{log}");
        assert!(
            row(page, Controllers).ends_with(&format!("kube-controller-manager restarts in {seconds} s."))
        );
        assert_eq!(cluster(page).outages, []);
        run(
            page,
            "sleep 3; kubectl -n kube-system get pod kube-controller-manager-cp1 | grep CrashLoopBackOff; sleep 40",
        );
    }
    let attempts =
        run(page, "crictl ps -a --name kube-controller-manager | awk 'NR > 1 {print $(NF-5), $(NF-3)}'");
    assert_eq!(attempts, "Running 2\nExited 1\n");
    run(page, "kubectl -n kube-system get pod kube-controller-manager-cp1 | grep 'Running *2 '");
    run(
        page,
        "kubectl -n kube-system logs --previous kube-controller-manager-cp1 | grep 'Failed to renew lease'",
    );
    run(page, DEPLOY);
}

#[test]
fn crictl_names_the_pods_that_outlive_etcd() {
    let page = &mut Page::new(Config::single_control_plane(), 0);
    assert_eq!(run(page, "crictl ps 2>&1 >/dev/null"), "");
    run(
        page,
        "for n in 1 2 3 4 5 6 7; do kubectl run p$n --image=a; done; sleep 10; pkill -STOP etcd; sleep 60",
    );
    let note = "not modelled here: rows for other than static Pods (also running: p1 on node-1, p2 on node-1, \
                p3 on node-1, p4 on node-1, p5 on node-1 and 2 more)\n";
    for (flags, expected) in [("-a", note), ("--name p1", note), ("--name etcd", ""), ("-q", "")] {
        assert_eq!(run(page, &format!("crictl ps {flags} 2>&1 >/dev/null")), expected, "{flags}");
    }
}

#[test]
fn the_health_ports_respond_only_while_their_processes_run() {
    let page = &mut Page::new(Config::single_control_plane(), 0);
    assert_eq!(run(page, "curl -sk https://127.0.0.1:10259/healthz"), "ok");
    assert_eq!(
        run(page, "curl -sk https://127.0.0.1:10257/metrics"),
        "not modelled here: kube-controller-manager's /metrics\n"
    );
    let statuses = "kubectl get cs --no-headers 2>/dev/null | awk '{print $2}'";
    assert_eq!(
        run(page, &format!("pkill -STOP kube-controller; {statuses}")),
        "Unhealthy\nHealthy\nHealthy\n"
    );
}

#[test]
fn another_host_takes_over_once_the_lease_has_expired() {
    let page = &mut Page::new(Config { apiservers: 2, ..Config::page() }, 0);
    run(page, "sed -i s/127.0.0.1/127.0.0.2/ ~/.kube/config");
    page.fault(Fault::StopHost { host: "cp1".into() });
    page.pass(14);
    assert!(row(page, Writes).ends_with("kubectl --server https://127.0.0.2:6443"));
    assert!(lease(page, "holderIdentity").starts_with("cp1_"));
    page.pass(12);
    assert!(lease(page, "holderIdentity").starts_with("cp2_"));
    assert_eq!(
        nodes(page)[1..3],
        [
            "cp1: no Pods · the host is stopped",
            "cp2: kube-apiserver, etcd, kube-controller-manager, kube-scheduler"
        ]
    );
    run(page, DEPLOY);
    page.fault(Fault::StartHost { host: "cp1".into() });
    assert_eq!(
        run(page, "sleep 10; kubectl -n kube-system get pods -o name | grep scheduler"),
        "pod/kube-scheduler-cp2\n"
    );
}

#[test]
fn a_reopened_cluster_does_not_wait_for_its_old_leases() {
    let mut world = World::start(Config::single_control_plane(), None).unwrap();
    for _ in 0..2 {
        let saved = world.save();
        let closed = saved.now;
        world = World::start(saved.config.clone(), Some(saved)).unwrap();
        assert!(world.ready() && world.sim().now().since(closed).as_secs() < 5);
    }
    assert_eq!(world.script_output(DEPLOY).1, cluster::ScriptStatus::Exited(0));
}

#[test]
fn a_restored_lease_of_an_earlier_holder_must_expire() {
    let page = &mut Page::new(Config::single_control_plane(), 0);
    run(page, procedure("Back up"));
    run(page, "pkill kube-scheduler; sleep 3");
    run(page, procedure("Restore one member"));
    run(page, "sleep 50; grep 'Leaderelection lost' /var/log/kube-scheduler.log");
    // The controller manager found its own name in the restored Lease.
    assert!(!run(page, "cat /var/log/kube-controller-manager.log").contains("lost"));
    run(page, DEPLOY);
}

#[test]
fn a_candidate_says_what_it_waits_for() {
    let page = &mut Page::new(Config::page(), 0);
    let key = "/registry/leases/kube-system/kube-scheduler";
    run(page, &format!("etcdctl put {key} garbage; sleep 120"));
    let failed = "No: kube-scheduler's last attempt to acquire its Lease failed. Its log says why.";
    assert_eq!(row(page, Scheduling), failed);
    run(page, &format!("tail -1 /var/log/kube-scheduler.log | grep Error; etcdctl del {key}; sleep 120"));
    assert_eq!(row(page, Scheduling), "Yes: kube-scheduler holds its Lease.");

    page.fault(Fault::Crash { process: "m3".into() });
    page.fault(Fault::Pause { process: "m2".into() });
    page.pass(120);
    assert!(row(page, Writes).ends_with("(it needs 2 of 3). Not running: m3. Suspended: m2."));
    assert!(row(page, Scheduling).ends_with("must list the cluster's objects before it asks for its Lease."));
    assert!(row(page, Controllers).ends_with("cannot acquire its Lease while writes fail."));
}

#[test]
fn a_scheduler_that_has_lost_its_lease_works_until_it_exits() {
    let page = &mut Page::new(Config::single_control_plane(), 0);
    // Its request to release the Lease is pending when etcd returns.
    let until_lost = "until grep -q 'Failed to renew' /var/log/kube-scheduler.log; do sleep 0.1; done";
    run(page, &format!("pkill -STOP etcd; {until_lost}"));
    assert!(row(page, Scheduling).starts_with("No: kube-scheduler could not renew"));
    page.fault(Fault::Resume { process: "m1".into() });
    assert!(row(page, Scheduling).starts_with("Maybe: kube-scheduler could not renew"));
}

#[test]
fn the_flags_of_a_manifest_work_or_are_reported() {
    let page = &mut Page::new(Config::single_control_plane(), 0);
    let add =
        |page: &mut Page, flag| run(page, &format!("sed -i '/ image:/i\\    - {flag}' {SCHEDULER}; sleep 1"));
    add(page, "--leader-elect-lease-duration=1m");
    assert_eq!(lease(page, "leaseDurationSeconds"), "60");
    add(page, "--v=4");
    assert_eq!(cluster(page).not_modelled.iter().map(|s| &s.flag).collect::<Vec<_>>(), ["v"]);
    assert_eq!(row(page, Scheduling), "Yes: kube-scheduler holds its Lease.");
    add(page, "--leader-elect-lease-duration=5s");
    assert_eq!(
        failure(page),
        ("kube-scheduler".into(), "leaseDuration must be greater than renewDeadline".into())
    );
    add(page, "--leader-elect=false");
    assert_eq!(row(page, Scheduling), "Yes: kube-scheduler is running, without leader election.");
    run(
        page,
        &format!(
            "mv {SCHEDULER} ~; sleep 1; kubectl run a --image=a; sleep 5; kubectl get pod a | grep Pending"
        ),
    );
    assert_eq!(row(page, Scheduling), "No: kube-scheduler has no manifest in /etc/kubernetes/manifests.");
}
