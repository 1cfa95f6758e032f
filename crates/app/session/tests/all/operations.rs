//! The kubeadm profile: its certificates and static Pods, and the procedures in docs/OPERATIONS.md.

use crate::common::Page;
use crate::hosts::cluster;
use protocol::query::{Outage, OutageCause, RaftRole, ReplicationQuery};
use protocol::{Config, Fault, Profile};

const RUNBOOK: &str = include_str!("../../../../../docs/OPERATIONS.md");
const BUMP: &str = "--bump-revision 1000000000 --mark-compacted";
pub(crate) const ETCD: &str = "/etc/kubernetes/manifests/etcd.yaml";
pub(crate) const APISERVER: &str = "/etc/kubernetes/manifests/kube-apiserver.yaml";

fn config(members: u8) -> Config {
    Config { profile: Profile::Kubeadm, members, nodes: 0, controllers: false, ..Config::default() }
}

fn etcd_only(members: u8) -> Page {
    let mut page = Page::new(Config { kube: false, ..config(members) }, 0);
    run(&mut page, "etcdctl put kept yes");
    page
}

/// Returns the commands under a heading of the runbook.
pub(crate) fn procedure(heading: &str) -> &'static str {
    let section = RUNBOOK.split_once(&format!("\n## {heading}\n")).expect(heading).1;
    section.split_once("```sh\n").and_then(|(_, rest)| rest.split_once("```")).expect(heading).0
}

/// Runs commands that must all succeed, and returns their output.
#[track_caller]
pub(crate) fn run(page: &mut Page, script: &str) -> String {
    let (output, status) = page.session.world().script_output(&format!("set -e\n{script}"));
    assert_eq!(status, cluster::ScriptStatus::Exited(0), "{script}\n{output}");
    output
}

/// Runs a command that must fail, and returns its output.
#[track_caller]
pub(crate) fn fail(page: &mut Page, command: &str) -> String {
    run(page, &format!("if {command}; then exit 1; fi"))
}

/// Returns the only process that has failed, and its error.
#[track_caller]
pub(crate) fn failure(page: &mut Page) -> (String, String) {
    match cluster(page).outages.as_slice() {
        [Outage { process, cause: OutageCause::Failed { error, .. } }] => (process.clone(), error.clone()),
        other => panic!("{other:?}"),
    }
}

/// Starts a cluster, backs it up with the Deployment `web`, and deletes that.
fn after_an_accident(config: Config) -> Page {
    let mut page = Page::new(config, 0);
    run(&mut page, "kubectl create deployment web --image=nginx; sleep 2");
    run(&mut page, procedure("Back up"));
    run(&mut page, "kubectl delete deployment web; sleep 2");
    page
}

/// Lists the Deployments in the watch cache.
fn cached(page: &mut Page) -> String {
    let list = "kubectl get --raw '/apis/apps/v1/namespaces/default/deployments?resourceVersion=0'";
    run(page, &format!("{list} | jq -r '.items[].metadata.name'"))
}

fn restore(members: u8) -> &'static str {
    procedure(if members == 1 { "Restore one member" } else { "Restore three members" })
}

#[test]
fn a_single_control_plane_is_backed_up_through_its_pod_and_restored() {
    let page = &mut Page::new(Config::single_control_plane(), 0);
    run(page, "kubectl create deployment web --image=nginx; sleep 5");
    let (flags, backup) =
        (run(page, procedure("Find etcd's certificates")), procedure("Back up through the etcd Pod"));
    for (server, client) in
        [("--trusted-ca-file=", "--cacert="), ("--cert-file=", "--cert="), ("--key-file=", "--key=")]
    {
        let path = flags.lines().find_map(|line| line.trim().strip_prefix(server)).unwrap();
        assert!(backup.contains(&format!("{client}{path} ")), "{path}");
    }
    run(page, backup);
    run(page, "kubectl delete deployment web; kubectl create configmap later; sleep 60");
    assert_eq!(run(page, procedure("Restore a single control plane")).matches("1/1     Running").count(), 4);
    assert_eq!(cached(page), "web\n");
    assert!(fail(page, "kubectl get configmap later").contains("NotFound"));
    let scale = "kubectl scale deployment web --replicas=2 > /dev/null; sleep 10
        kubectl get deployment web -o jsonpath={.status.readyReplicas}";
    assert_eq!(run(page, scale), "2");
    assert_eq!(cluster(page).outages, []);
}

#[test]
fn a_permanent_loss_of_quorum_is_diagnosed_and_repaired() {
    let page = &mut Page::new(Config::page(), 0);
    run(page, "kubectl create deployment web --image=nginx; sleep 5");
    for process in ["m2", "m3"] {
        page.fault(Fault::Crash { process: process.into() });
    }
    run(page, "rm -rf /var/lib/etcd-2 /var/lib/etcd-3; sleep 60");
    let found = run(page, procedure("Find out what an etcd outage has stopped"));
    for sign in ["leaderelection lost", "etcd_server_has_leader 0", r#"operation="update",resource="leases""#]
    {
        assert!(found.contains(sign), "{sign}: {found}");
    }
    assert_eq!(
        run(page, procedure("Recover from a permanent loss of quorum")).matches(" is healthy").count(),
        3
    );
    run(
        page,
        "kubectl scale deployment web --replicas=2; kubectl rollout status deployment web --timeout=10s",
    );
    let cluster = cluster(page);
    assert_eq!(
        (cluster.voters().count(), cluster.availability.is_degraded(), cluster.outages),
        (3, false, vec![])
    );
}

#[test]
fn encryption_is_turned_on_verified_and_rotated() {
    let page = &mut Page::new(Config::single_control_plane(), 0);
    let prefixes = "etcdctl get --prefix /registry/secrets/ | grep -ao 'k8s:enc:aescbc:v1:key.'";
    run(page, "kubectl create secret generic old --from-literal=mykey=old");
    assert_eq!(
        run(page, procedure("Turn on encryption")),
        "--encryption-provider-config=/etc/kubernetes/enc/enc.yaml\n"
    );
    let output = run(page, procedure("Verify encryption"));
    assert!(output.contains("|1.k8s:enc:aescbc|") && output.contains("mykey: bXlkYXRh"), "{output}");
    assert_eq!(run(page, prefixes), "k8s:enc:aescbc:v1:key1\n".repeat(2));
    run(page, procedure("Rotate the key"));
    assert_eq!(run(page, prefixes), "k8s:enc:aescbc:v1:key2\n".repeat(2));
    fail(page, "grep key1 /etc/kubernetes/enc/enc.yaml");
    assert_eq!(run(page, "kubectl get secrets -o jsonpath={..mykey}"), "b2xk bXlkYXRh");
}

#[test]
fn a_partial_restore_is_reported_until_it_is_undone() {
    let page = &mut etcd_only(3);
    let old = page.session.world().etcd().cluster_id(0);
    run(page, "etcdctl snapshot save b; etcdutl snapshot restore b --data-dir /srv/new");
    run(page, &format!("cp {ETCD} old; sed -i 's#path: /var/lib/etcd$#path: /srv/new#' {ETCD}; sleep 5"));
    let clusters = vec![(0xcdf818194e3a8c32, vec!["m1".into()]), (old, vec!["m2".into(), "m3".into()])];
    assert_eq!(
        cluster(page).outages,
        [Outage {
            process: "m1".into(),
            cause: OutageCause::ClusterIdMismatch { clusters, is_forced: false }
        }]
    );
    // The other cluster has an entry with the same index and term, which is not a copy of this write.
    let has_write = |page: &mut Page| {
        let logs = page.query(ReplicationQuery { selected: None });
        logs.write.is_some_and(|write| !write.holders.is_empty())
    };
    assert_eq!(run(page, "etcdctl put only-m1 x"), "OK\n");
    assert!(!has_write(page));
    run(page, &format!("cp old {ETCD}; sleep 5"));
    assert_eq!(cluster(page).outages, []);
    assert!(!has_write(page));
    run(page, "etcdctl put everywhere x");
    assert!(has_write(page));
}

#[test]
fn members_that_are_each_restored_alone_are_reported() {
    let page = &mut etcd_only(3);
    run(
        page,
        "etcdctl snapshot save b; for d in etcd etcd-2 etcd-3; do etcdutl snapshot restore b --data-dir /srv/$d; done",
    );
    run(page, "sed -i 's#path: /var/lib#path: /srv#' /etc/kubernetes/manifests/*; sleep 15");
    let clusters = ["m1", "m2", "m3"].map(|name| (0xcdf818194e3a8c32, vec![name.to_owned()])).into();
    assert_eq!(cluster(page).outages[0].cause, OutageCause::ClusterIdMismatch { clusters, is_forced: false });
}

#[test]
fn a_restore_with_a_bumped_revision_reaches_the_watch_cache_and_the_controllers() {
    for members in [1, 3] {
        let mut page = after_an_accident(Config { nodes: 1, controllers: true, ..config(members) });
        run(&mut page, restore(members));
        assert_eq!(cached(&mut page), "web\n", "{members} members");
        assert_eq!(cluster(&mut page).outages, []);
        let scale = "kubectl scale deployment web --replicas=2 > /dev/null; sleep 20
            kubectl get deployment web -o jsonpath={.status.readyReplicas}";
        assert_eq!(run(&mut page, scale), "2", "{members} members");
    }
}

#[test]
fn after_a_plain_restore_the_watch_cache_is_stale_until_a_restart() {
    for members in [1, 3] {
        let mut page = after_an_accident(config(members));
        assert!(restore(members).contains(BUMP));
        run(&mut page, &restore(members).replace(BUMP, ""));
        assert_eq!(run(&mut page, "kubectl get deployment web -o name"), "deployment.apps/web\n");
        assert_eq!(cached(&mut page), "", "{members} members");
        let warns = |page: &mut Page| {
            run(page, "kubectl get deployments");
            let world = page.session.world();
            let e = explain::request(world, explain::user_requests(world).last().expect("the list"));
            let outcome = i18n::outcome::sentence(i18n::T::default(), &e);
            outcome.ends_with("The cache has missed a restore of etcd, so its objects may be wrong.")
        };
        assert!(warns(&mut page), "{members} members");
        run(&mut page, "sleep 60");
        assert_eq!(cached(&mut page), "", "{members} members, a minute later");
        let outages = cluster(&mut page).outages;
        assert!(matches!(outages[..], [Outage { cause: OutageCause::MissedRestore, .. }]), "{outages:?}");
        run(&mut page, procedure("Restart kube-apiserver"));
        assert_eq!(cluster(&mut page).outages, []);
        assert_eq!(cached(&mut page), "web\n", "{members} members");
        assert!(!warns(&mut page), "{members} members");
    }
}

#[test]
fn a_restored_directory_is_visible_only_through_a_volume() {
    for (edit, is_outside_the_volumes) in
        [("s#/var/lib/etcd$#/srv/new#", false), ("s#--data-dir=.*#--data-dir=/srv/new#", true)]
    {
        let mut page = etcd_only(1);
        run(
            &mut page,
            "etcdctl snapshot save b; etcdctl del kept; etcdutl snapshot restore b --data-dir /srv/new",
        );
        let get = "sleep 5; etcdctl get kept --print-value-only";
        let value = run(&mut page, &format!("cp {ETCD} old; sed -i '{edit}' {ETCD}; {get}"));
        let warning =
            Outage { process: "m1".into(), cause: OutageCause::DataNotMounted { path: "/srv/new".into() } };
        let expected = if is_outside_the_volumes { ("", vec![warning]) } else { ("yes\n", vec![]) };
        assert_eq!((value.as_str(), cluster(&mut page).outages), expected);
        assert_eq!(run(&mut page, &format!("cp old {ETCD}; {get}")), "", "the old directory is unchanged");
    }
}

#[test]
fn touching_a_manifest_restarts_its_member() {
    let mut page = etcd_only(1);
    let before = page.session.world().etcd().process(0).starts();
    run(&mut page, &format!("touch {ETCD}; sleep 1"));
    assert_eq!(page.session.world().etcd().process(0).starts(), before + 1);
}

#[test]
fn a_dead_member_is_replaced() {
    let mut page = etcd_only(3);
    let old_id = cluster(&mut page).members[2].id;
    page.fault(Fault::Crash { process: "m3".into() });
    run(&mut page, procedure("Replace a member"));
    let get = "etcdctl --endpoints https://etcd3:2379 get kept --print-value-only --consistency s";
    assert_eq!(run(&mut page, get), "yes\n");
    let after = cluster(&mut page);
    assert_eq!((after.members.len(), after.members[2].role, after.outages), (3, RaftRole::Follower, vec![]));
    assert_ne!(after.members[2].id, old_id);
}

#[test]
fn a_new_manifest_adds_a_member_and_its_host() {
    let mut page = etcd_only(3);
    run(
        &mut page,
        "cd /etc/kubernetes/manifests; mv etcd-3.yaml ~; sleep 10
        etcdctl member remove $(etcdctl member list | grep ', m3,' | cut -d, -f1)
        sed 's/etcd3/etcd4/g; s/etcd-3/etcd-4/; s/m3/m4/; s/0.0.3/0.0.4/; s/0.12:/0.13:/; s/=new/=existing/' ~/etcd-3.yaml > etcd-4.yaml
        sleep 5",
    );
    assert_eq!(failure(&mut page).0, "m4", "it has not been added yet");
    // The kubelet starts it again.
    run(&mut page, "etcdctl member add m4 --peer-urls https://etcd4:2380; sleep 15");
    assert_eq!(run(&mut page, "etcdctl --endpoints etcd4:2379 get kept --print-value-only"), "yes\n");
    let after = cluster(&mut page);
    assert_eq!(after.members.iter().map(|m| m.name.as_str()).collect::<Vec<_>>(), ["m1", "m2", "m4"]);
    assert_eq!((after.hosts[2].name.as_str(), after.outages), ("cp4", vec![]));
}

#[test]
fn nospace_is_cleared() {
    let etcd_flags = "--quota-backend-bytes 300000".into();
    let mut page = Page::new(Config { kube: false, etcd_flags, ..config(3) }, 0);
    let full =
        run(&mut page, "v=$(head -c 30000 /dev/zero | base64 -w0); while etcdctl put k $v; do sleep 1; done");
    assert!(full.ends_with("mvcc: database space exceeded\n"), "{full}");
    run(&mut page, procedure("Recover from NOSPACE"));
    assert_eq!(run(&mut page, "etcdctl put k v; etcdctl alarm list"), "OK\n");
}

#[test]
fn a_broken_manifest_is_reported_and_leaves_the_data_intact() {
    let mut page = etcd_only(1);
    run(&mut page, &format!("mv {ETCD} good; sleep 1"));
    let cause = OutageCause::ManifestMissing { manifest: ETCD.into() };
    assert_eq!(cluster(&mut page).outages, [Outage { process: "m1".into(), cause }]);
    let checksums = "sha256sum /var/lib/etcd/member/snap/db /var/lib/etcd/member/wal/*";
    let before = run(&mut page, checksums);
    for (edit, expected) in [
        ("s/^spec:/spec: [/", "yaml: line"),
        ("s/--snapshot-count/--snapshot-cuont/", "flag provided but not defined: -snapshot-cuont"),
        ("s/server.crt/nope.crt/", "nope.crt: no such file or directory"),
        ("s/^    name: etcd-data/    name: data/", r#"Not found: "etcd-data""#),
    ] {
        run(&mut page, &format!("sed '{edit}' good > {ETCD}; sleep 1"));
        let (process, error) = failure(&mut page);
        assert!(process == "m1" && error.contains(expected), "{edit}: {process}: {error}");
        let logged = run(&mut page, "tail -n 1 /var/log/etcd.log").replace("\\\"", "\"");
        assert!(logged.contains(expected), "{logged}");
        assert_eq!(run(&mut page, checksums), before, "{edit}");
    }
    // The broken cluster is saved, and repaired after it has been opened again.
    let saved = page.session.world().save();
    let world = cluster::World::start(saved.config.clone(), Some(saved)).unwrap();
    assert!(world.static_pod("m1").unwrap().error().is_some());
    let (output, _) = world.script_output(&format!("cp good {ETCD}; sleep 5; etcdctl get kept"));
    assert_eq!(output, "kept\nyes\n");
}

#[test]
fn etcdctl_takes_its_certificates_from_the_environment_or_from_flags() {
    let mut page = Page::new(config(1), 0);
    let pki = "/etc/kubernetes/pki";
    let flags =
        format!("--cacert={pki}/etcd/ca.crt --cert {pki}/etcd/server.crt --key={pki}/etcd/server.key");
    let minikube = "d=/var/lib/minikube/certs
        export ETCDCTL_CACERT=$d/etcd/ca.crt ETCDCTL_CERT=$d/apiserver-etcd-client.crt ETCDCTL_KEY=$d/apiserver-etcd-client.key";
    for command in [
        "etcdctl put a 1".to_owned(),
        format!("etcdctl --endpoints=https://127.0.0.1:2379 {flags} put a 1"),
        format!("{minikube}; etcdctl --endpoints=https://etcd1:2379 put a 1"),
    ] {
        assert_eq!(run(&mut page, &command), "OK\n");
    }
    for (command, expected) in [
        (format!("{minikube}; etcdctl {flags} get a"), "shadowed by corresponding command-line flag"),
        ("ETCDCTL_CACERT=/nope etcdctl get a".to_owned(), "open /nope: no such file or directory"),
        (
            format!("etcdctl --cacert {pki}/front-proxy-ca.crt get a"),
            "certificate signed by unknown authority",
        ),
        ("unset ETCDCTL_CERT ETCDCTL_KEY; etcdctl get a".to_owned(), "context deadline exceeded"),
    ] {
        let output = fail(&mut page, &command);
        assert!(output.contains(expected), "{command}: {output}");
    }
}

#[test]
fn the_api_server_needs_the_right_certificates() {
    let mut page = Page::new(config(3), 0);
    assert_eq!(
        run(&mut page, &format!("cp {APISERVER} good; grep -o -- '--etcd-.*' good")),
        "--etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt
--etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt
--etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key
--etcd-servers=https://etcd1:2379,https://etcd2:2379,https://etcd3:2379
"
    );
    assert_eq!(cluster(&mut page).not_modelled, []);
    for edit in [
        "s#etcd/ca.crt#nope.crt#",
        "s#etcd/ca.crt#front-proxy-ca.crt#",
        "s#apiserver-etcd-client#front-proxy-client#",
    ] {
        run(&mut page, &format!("sed '{edit}' good > {APISERVER}; sleep 25"));
        assert_eq!(failure(&mut page).0, "kube-apiserver", "{edit}");
        fail(&mut page, "kubectl get namespaces");
    }
    run(&mut page, &format!("cp good {APISERVER}; sleep 5; kubectl get namespace default"));
}

#[test]
fn jq_without_input_does_not_wait_for_the_terminal() {
    assert_eq!(Page::bare(1, 1).enter(1, "jq -n 1").trim(), "1");
}

#[test]
fn a_backslash_continues_a_typed_line() {
    let mut page = Page::bare(1, 1);
    for line in [r"echo a \", r"  b\"] {
        page.type_line(1, line);
    }
    assert_eq!(page.enter(1, "c | rev").trim(), "cb a");
    assert_eq!(page.enter(1, r"echo \\").trim(), r"\");
    assert_eq!(page.enter(1, r"echo d # \").trim(), "d");
}
