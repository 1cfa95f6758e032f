//! Topologies: which processes fail together with a host.

use crate::common::Page;
use protocol::query::{Cluster, ClusterQuery};
use protocol::{Config, Fault, Profile, Topology};

fn page(profile: Profile, topology: Option<Topology>) -> Page {
    Page::new(Config { profile, topology, nodes: 0, controllers: false, ..Config::default() }, 1)
}

pub fn cluster(page: &mut Page) -> Cluster {
    page.query(ClusterQuery {})
}

fn hosts(page: &mut Page) -> Vec<String> {
    cluster(page).hosts.iter().map(|host| format!("{}: {}", host.name, host.processes.join(" "))).collect()
}

fn stopped(page: &mut Page) -> Vec<String> {
    cluster(page).processes.into_iter().filter(|process| !process.alive).map(|process| process.name).collect()
}

#[test]
fn a_stacked_host_takes_its_member_and_its_api_server_down() {
    let mut page = page(Profile::Kubeadm, None);
    assert_eq!(hosts(&mut page), ["cp1: kube-apiserver m1", "cp2: m2", "cp3: m3"]);
    page.enter(1, "kubectl create configmap kept");
    page.fault(Fault::StopHost { host: "cp1".into() });
    // No kubelet runs on the host to see this change.
    page.enter(1, "echo >> /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 15");
    assert_eq!(stopped(&mut page), ["m1", "kube-apiserver"]);
    page.fault(Fault::StartHost { host: "cp1".into() });
    assert_eq!(page.enter(1, "sleep 5; kubectl get configmap kept -o name"), "configmap/kept\n");
    assert_eq!(stopped(&mut page), [""; 0]);
}

#[test]
fn a_stopped_member_has_a_log_until_its_wal_is_removed() {
    let mut page = page(Profile::Kubeadm, None);
    page.fault(Fault::StopHost { host: "cp3".into() });
    page.enter(1, "rm -r /var/lib/etcd-3/member/snap");
    assert_eq!(cluster(&mut page).members[2].log.len(), 40);
    page.enter(1, "rm -r /var/lib/etcd-3/member");
    let member = cluster(&mut page).members.remove(2);
    assert_eq!((member.log.len(), member.last_index, member.term), (0, 0, 0));
}

#[test]
fn external_etcd_fails_apart_from_the_api_server() {
    for profile in [Profile::Kubeadm, Profile::Basic] {
        let mut page = page(profile, Some(Topology::External));
        assert_eq!(hosts(&mut page), ["cp1: kube-apiserver", "etcd1: m1", "etcd2: m2", "etcd3: m3"]);
        page.fault(Fault::StopHost { host: "etcd1".into() });
        assert_eq!(page.enter(1, "sleep 5; kubectl create configmap a"), "configmap/a created\n");
        assert_eq!(stopped(&mut page), ["m1"]);
        page.fault(Fault::Restart { process: "m1".into() });
        page.fault(Fault::StopHost { host: "cp1".into() });
        assert_eq!(stopped(&mut page), ["kube-apiserver"]);
        let running: Vec<_> = cluster(&mut page).hosts.iter().map(|host| host.running).collect();
        assert_eq!(running, [false, true, true, true]);
    }
}

#[test]
fn a_basic_cluster_has_no_hosts() {
    assert_eq!(hosts(&mut page(Profile::Basic, None)), [""; 0]);
}

#[test]
fn the_containers_of_a_stopped_host_are_not_said_to_keep_running() {
    let page = &mut Page::new(Config::page(), 0);
    let note = |page: &mut Page| {
        page_state::views::raft::consequences::of_process(i18n::T::default(), &cluster(page), "kubelet@cp1")
    };
    assert!(note(page).starts_with("While it is down, its containers keep running."));
    page.fault(Fault::StopHost { host: "cp1".into() });
    assert!(note(page).starts_with("Its host is stopped, and so are its containers."));
}
