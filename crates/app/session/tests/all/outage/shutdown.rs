//! Graceful shutdowns, as the page describes them and as the kubelet supervises them.

use super::row;
use crate::common::Page;
use crate::hosts::cluster;
use crate::operations::run;
use i18n::T;
use page_state::views::raft::consequences::of_action;
use page_state::views::raft::faults::MemberAction;
use predict::network::Network;
use protocol::query::availability::Capability::Writes;
use protocol::query::{ProcessState, RaftRole};
use protocol::{Config, Fault};

fn headline(page: &mut Page) -> String {
    i18n::headline::raft(T::default(), Network { cluster: &cluster(page), holds: &[] }, &Default::default())
        .rest
}

/// Returns the state of each of etcd's containers, newest first.
fn containers(page: &mut Page) -> String {
    run(page, "crictl ps -a --name etcd | grep -o 'Running\\|Exited' | xargs")
}

#[test]
fn a_stopped_leader_waits_for_the_api_servers_watches_and_then_hands_over() {
    let page = &mut Page::new(Config::page(), 0);
    page.pass(5);
    let before = cluster(page);
    let (leader, network) = (before.leader().unwrap(), Network { cluster: &before, holds: &[] });
    let name = &leader.name;
    assert_eq!(
        of_action(T::default(), network, leader, MemberAction::Stop).1,
        format!(
            "{name} hands its leadership over before it exits, so writes do not wait for an election timeout."
        )
    );
    page.fault(Fault::Stop { process: name.clone() });
    page.pass(1);
    assert_eq!(
        headline(page),
        format!("{name} is shutting down. It waits for open calls, such as watches, and then hands over.")
    );
    assert!(!cluster(page).availability.is_degraded());
    // No write fails on the way.
    run(page, "set -e; for n in $(seq 16); do kubectl create configmap c$n; sleep 0.5; done");
    let after = cluster(page);
    let successor = after.leader().unwrap();
    assert_eq!(successor.term, leader.term + 1);
    let news = i18n::cluster_events::sentence(T::default(), &after.latest_change.as_ref().unwrap().1);
    assert_eq!(news, format!("{} is the leader of term {}", successor.name, successor.term));
    assert!(
        headline(page).ends_with(&format!("{name} handed over to {} before it stopped.", successor.name))
    );
    page.pass(60);
    assert_eq!(cluster(page).members.iter().find(|m| m.name == *name).unwrap().role, RaftRole::Stopped);
}

#[test]
fn stopping_a_member_that_the_quorum_needs_is_announced() {
    let page = &mut Page::new(Config::page(), 0);
    page.fault(Fault::Crash { process: "m2".into() });
    page.pass(10);
    page.fault(Fault::Stop { process: "m3".into() });
    page.pass(1);
    assert_eq!(row(page, Writes), "Maybe: m3 is shutting down. etcd is about to lose its quorum.");
    page.pass(15);
    assert!(row(page, Writes).starts_with("No: "), "{}", row(page, Writes));
}

#[test]
fn a_signalled_member_refuses_requests_until_it_has_exited_and_is_then_restarted() {
    let page = &mut Page::new(Config::single_control_plane(), 0);
    run(page, "sleep 5; pkill -x etcd; sleep 1; pkill -x etcd; sleep 5");
    assert_eq!(containers(page), "Running\n");
    assert!(row(page, Writes).contains("m1 is shutting down"), "{}", row(page, Writes));
    page.pass(3);
    assert_eq!(containers(page), "Running Exited\n");
}

#[test]
fn a_member_that_crashes_during_its_shutdown_stays_down() {
    let page = &mut Page::new(Config::single_control_plane(), 0);
    run(page, "sleep 5; pkill -x etcd; sleep 1");
    page.fault(Fault::Crash { process: "m1".into() });
    page.pass(30);
    assert_eq!(containers(page), "Exited\n");
}

#[test]
fn the_kubelet_kills_a_frozen_member_thirty_seconds_after_its_manifest_is_moved() {
    let page = &mut Page::new(Config::single_control_plane(), 0);
    run(page, "sleep 5; pkill -STOP -x etcd; mv /etc/kubernetes/manifests/etcd.yaml ~; sleep 29");
    assert_eq!(containers(page), "Running\n");
    page.pass(2);
    assert_eq!(cluster(page).members[0].role, RaftRole::Stopped);
}

#[test]
fn a_second_signal_ends_an_api_server_that_waits_for_etcd() {
    let page = &mut Page::new(Config::single_control_plane(), 0);
    let state = |page: &mut Page| cluster(page).apiservers[0].process.state;
    run(page, "sleep 5; pkill -STOP -x etcd; pkill -x kube-apiserver; sleep 10");
    assert_eq!(state(page), ProcessState::Stopping);
    run(page, "pkill -x kube-apiserver; sleep 0.5");
    assert_eq!(state(page), ProcessState::Stopped);
}
