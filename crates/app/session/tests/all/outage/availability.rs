//! "What works now" through an outage. Random walks try its verdicts; these tests fix its reasons and times.

use super::{crash, nodes, restart, row};
use crate::common::Page;
use crate::hosts::cluster;
use crate::operations::{fail, procedure, run};
use protocol::query::CacheQuery;
use protocol::query::availability::Capability::*;
use protocol::query::availability::Wait;
use protocol::{Config, Fault};

#[test]
fn an_outage_and_its_recovery() {
    let page = &mut Page::new(Config::page(), 0);
    run(page, "kubectl run web --image=nginx; sleep 5");
    let mut lines = Vec::new();
    let mut look = |page: &mut Page, seconds| {
        page.pass(seconds);
        lines.push(format!("After {seconds} s:"));
        let rows = [Writes, ConsistentReads, CachedReads, Scheduling, Controllers]
            .map(|capability| row(page, capability));
        lines.extend(rows.into_iter().chain([nodes(page).join("; ")]).map(|line| format!("  {line}")));
    };
    crash(page, &["m2", "m3"]);
    [8, 10, 30].into_iter().for_each(|seconds| look(page, seconds));
    // Authorization needs no etcd, so the requests that fail are those for the Leases.
    let errors = run(page, "kubectl get --raw /metrics | grep ^etcd_request_errors_total");
    assert!(
        errors.contains(r#""get",resource="leases""#) && !errors.contains(r#""get",resource="clusterroles""#),
        "{errors}"
    );
    restart(page, &["m2", "m3"]);
    [12, 10, 60].into_iter().for_each(|seconds| look(page, seconds));
    insta::assert_snapshot!(lines.join("\n"));
}

#[test]
fn a_new_cluster_never_warns() {
    for config in [Config::default(), Config::page(), Config::single_control_plane()] {
        let page = &mut Page::new(config, 0);
        for second in 0..8 {
            let model = cluster(page).availability;
            assert!(!model.is_degraded(), "after {second} s: {model:?}");
            page.pass(1);
        }
    }
}

#[test]
fn a_removed_leader_still_confirms_reads_until_it_exits() {
    let page = &mut Page::new(Config { members: 2, kube: false, ..Config::default() }, 0);
    page.pass(6);
    let leader = cluster(page).leader().unwrap().clone();
    run(page, &format!("etcdctl member remove {:x}", leader.id));
    assert_eq!(row(page, ConsistentReads), "Maybe: etcd is electing a leader. Requests wait for it.");
    assert!(cluster(page).source.is_current());
    run(page, &format!("etcdctl get a --endpoints {} --command-timeout 100ms", leader.client_url));
}

#[test]
fn writes_return_when_the_connection_has_waited_for_its_back_off() {
    let page = &mut Page::new(Config { members: 1, nodes: 0, controllers: false, ..Config::default() }, 0);
    crash(page, &["m1"]);
    page.pass(200);
    restart(page, &["m1"]);
    page.pass(2);
    assert!(!page.query(CacheQuery { name: "secrets".into(), window: Default::default() }).is_confirmed);
    let wait = cluster(page).availability.of(Writes).unwrap().wait.clone();
    let Some((Wait::Retry, seconds @ 5..)) = wait else { panic!("{wait:?}") };
    fail(page, &format!("sleep {}; kubectl create configmap a --request-timeout=1s", seconds - 3));
    run(page, "sleep 2; kubectl create configmap b --request-timeout=1s");
}

#[test]
fn a_process_that_has_missed_a_restore_is_doubted_until_it_restarts() {
    let page = &mut Page::new(Config::page(), 0);
    // The restored store must still be behind the informers when the API server restarts, or they would list again.
    run(page, "etcdctl snapshot save ~/backup.db; kubectl run late --image=nginx; sleep 150");
    let before = cluster(page).members[0].revision;
    run(page, &procedure("Restore three members").replace("--bump-revision 1000000000 --mark-compacted", ""));
    // This scheduler lists from the stale watch cache.
    run(page, "sleep 30; pkill kube-scheduler; sleep 20; pkill kube-apiserver; sleep 200");
    assert!(cluster(page).members[0].revision > before);
    for capability in [Scheduling, Controllers] {
        let row = row(page, capability);
        assert!(row.ends_with("has caches from before etcd's data was replaced. Restart it."), "{row}");
    }
    assert_eq!(
        nodes(page)[0],
        "node-1: late · restart its kubelet, whose cache is from etcd's previous data"
    );
    run(page, "systemctl restart kubelet; pkill -f 'kube-scheduler|kube-controller-manager'; sleep 30");
    assert_eq!((cluster(page).availability.is_degraded(), &*nodes(page)[0]), (false, "node-1: no Pods"));
}

#[test]
fn each_size_survives_the_failures_that_the_chooser_promises() {
    for (members, survives) in [(1, 0), (2, 0), (3, 1), (4, 1), (5, 2)] {
        assert!(
            i18n::raft::size(i18n::T::default(), members.into()).contains(&format!("survives {survives} "))
        );
        let page = &mut Page::new(Config { members, kube: false, ..Config::default() }, 0);
        for failed in 0..=survives {
            run(page, "sleep 5; etcdctl put a b");
            crash(page, &[&format!("m{}", members - failed)]);
        }
        fail(page, "etcdctl put a b");
        assert!(row(page, Writes).contains(&format!("m{members}.")));
        assert!(row(page, Writes).starts_with(if members == 1 {
            "No: etcd's only"
        } else {
            "No: etcd has no quorum"
        }));
    }
}

#[test]
fn the_status_panel_names_every_member_that_is_down() {
    let page = &mut Page::new(Config { members: 5, kube: false, ..Config::default() }, 0);
    let text =
        |page: &mut Page| i18n::availability::several_down(i18n::T::default(), &cluster(page).processes);
    crash(page, &["m4"]);
    assert_eq!(text(page), None);
    page.fault(Fault::Pause { process: "m5".into() });
    assert_eq!(text(page).unwrap(), "Not running: m4. Suspended: m5.");
}

#[test]
fn a_slow_disk_is_logged_and_its_cancelled_calls_are_counted() {
    let page = &mut Page::new(Config { kube: false, ..Config::page() }, 0);
    fail(page, "sleep 5; grep -e fdatasync -e heartbeat /var/log/etcd*.log");
    for process in ["m1", "m2", "m3"] {
        page.fault(Fault::SlowDisk { process: process.into(), fsync: 1_500_000_000 });
    }
    assert!(row(page, Writes).starts_with("Maybe: A slow disk"));
    fail(page, "timeout 0.5 etcdctl put a b");
    let logs = run(page, "sleep 2; grep warn /var/log/etcd*.log");
    assert!(logs.contains(r#""msg":"slow fdatasync","took":"1.5s","expected-duration":"1s""#), "{logs}");
    let metrics =
        run(page, "curl -s 127.0.0.1:2381/metrics | grep -e ^etcd_server_proposals_failed -e Canceled");
    assert!(metrics.contains("failed_total 1\n") && metrics.contains(r#"grpc_method="Put""#), "{metrics}");
}

#[test]
fn a_leader_that_waits_for_its_disk_warns_of_late_heartbeats() {
    let page = &mut Page::new(Config { kube: false, ..Config::page() }, 0);
    page.fault(Fault::SlowDisk { process: page.leader().unwrap(), fsync: 400_000_000 });
    let logs = run(page, "sleep 1; etcdctl put a b; sleep 1; grep warn /var/log/etcd*.log");
    let late = r#""heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"2"#;
    assert_eq!((logs.matches(late).count(), logs.contains("fdatasync")), (2, false), "{logs}");
}

#[test]
fn an_undecodable_value_is_reported_until_it_is_removed() {
    let page = &mut Page::new(Config { nodes: 0, controllers: false, ..Config::default() }, 0);
    run(page, "etcdctl put /registry/configmaps/default/bad garbage; sleep 1");
    fail(page, "kubectl get configmaps");
    assert_eq!(
        row(page, ConsistentReads),
        "Maybe: The watch cache of configmaps has stopped at a value that cannot be decrypted or decoded, so reads can fail."
    );
    page.pass(40);
    assert_eq!(
        row(page, ConsistentReads),
        "Maybe: Some watch caches are not ready, such as that of configmaps."
    );
    run(page, "etcdctl del /registry/configmaps/default/bad; sleep 3; kubectl get configmaps");
    assert!(!cluster(page).availability.is_degraded());
}

#[test]
fn a_full_database_accepts_only_deletions() {
    let config = Config {
        nodes: 0,
        controllers: false,
        etcd_flags: "--quota-backend-bytes=2000000".into(),
        ..Config::default()
    };
    let page = &mut Page::new(config, 0);
    run(page, "kubectl create configmap a; kubectl create namespace other");
    run(page, "for i in $(seq 20); do seq 30000 | etcdctl put big || true; sleep 1; done");
    assert_eq!(
        row(page, Writes),
        "Only immediate deletions: The database has reached its quota (NOSPACE). \
         Setting deletionTimestamp is a write too."
    );
    fail(page, "kubectl delete namespace other --wait=false");
    fail(page, "kubectl create configmap b");
    run(page, "kubectl delete configmap a");
}
