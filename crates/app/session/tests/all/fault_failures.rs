//! A restart or a leadership transfer that does not work is reported once, with its reason.

use crate::common::Page;
use protocol::{Config, Fault, FaultFailure, Profile};

const MANIFEST: &str = "/etc/kubernetes/manifests/etcd-3.yaml";

fn started(profile: Profile) -> Page {
    let mut page =
        Page::new(Config { profile, kube: false, nodes: 0, controllers: false, ..Config::default() }, 1);
    page.enter(1, "sleep 6");
    page
}

/// Injects a fault, and returns the failures of the next five seconds.
fn failures(page: &mut Page, fault: Fault) -> Vec<(String, FaultFailure)> {
    page.fault(fault);
    page.enter(1, "sleep 5");
    std::mem::take(&mut page.failures)
}

fn restart(page: &mut Page) -> Vec<(String, FaultFailure)> {
    failures(page, Fault::Restart { process: "m3".into() })
}

#[test]
fn a_restart_that_works_reports_nothing() {
    let mut page = started(Profile::Kubeadm);
    assert_eq!(failures(&mut page, Fault::Crash { process: "m3".into() }), []);
    assert_eq!(restart(&mut page), []);
}

#[test]
fn each_restart_of_a_member_that_exits_reports_its_error() {
    let mut page = started(Profile::Kubeadm);
    page.enter(1, &format!("sed -i 's/--name=/--nom=/' {MANIFEST}; sleep 20"));
    assert_eq!(page.failures, [], "nobody has asked for this start");
    for _ in 0..2 {
        let [(process, FaultFailure::Exited { error, log })] = &restart(&mut page)[..] else {
            panic!("one exit")
        };
        assert_eq!((process.as_str(), log.as_deref()), ("m3", Some("/var/log/etcd-3.log")));
        assert!(error.contains("flag provided but not defined: -nom"), "{error}");
    }
}

#[test]
fn a_removed_member_fails_after_it_has_started() {
    let mut page = started(Profile::Basic);
    page.enter(1, "etcdctl member remove $(etcdctl member list | awk -F, '/m3/ {print $1}'); sleep 10");
    assert!(matches!(restart(&mut page)[..], [(_, FaultFailure::Exited { .. })]));
}

#[test]
fn a_member_without_a_manifest_does_not_start() {
    let mut page = started(Profile::Kubeadm);
    page.enter(1, &format!("mv {MANIFEST} ~; sleep 20"));
    assert_eq!(restart(&mut page), [("m3".into(), FaultFailure::NoManifest)]);
}

#[test]
fn a_member_that_cannot_be_reached_does_not_lead() {
    let mut page = started(Profile::Kubeadm);
    let from = page.leader().expect("a leader");
    let process = if from == "m1" { "m2" } else { "m1" }.to_owned();
    page.fault(Fault::Cut { from, to: process.clone(), both: true });
    let reported = failures(&mut page, Fault::Lead { process: process.clone() });
    assert_eq!(reported, [(process, FaultFailure::TransferAborted)]);
}
