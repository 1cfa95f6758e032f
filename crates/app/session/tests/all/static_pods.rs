//! Static Pods as an operator sees them: mirror Pods, volumes, logs, `kubectl exec` and the host's commands.

use crate::common::Page;
use crate::hosts::cluster;
use crate::operations::{APISERVER, ETCD, fail, failure, procedure, run};
use protocol::query::OutageCause;
use protocol::{Config, Fault, Input, Topology};

const PODS: &str = "kubectl -n kube-system get pods --no-headers | awk '{print $1, $2, $3}'";
const EXEC: &str = "kubectl -n kube-system exec";
const TLS: &str = "--cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt \
                   --key /etc/kubernetes/pki/etcd/server.key";

fn single() -> Page {
    Page::new(Config { controllers: false, ..Config::single_control_plane() }, 1)
}

fn causes(page: &mut Page) -> Vec<OutageCause> {
    cluster(page).outages.into_iter().map(|outage| outage.cause).collect()
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "{part:?} is not in:\n{text}");
}

#[test]
fn each_control_plane_host_has_a_node_and_mirror_pods() {
    let keys = "etcdctl get /registry/ --prefix --keys-only | awk -F/ '$3 ~ /^(pods|minions)$/ {printf \"%s \", $NF}'";
    for (config, expected) in [
        (Config::page(), "cp1 cp2 cp3 node-1 etcd-cp1 etcd-cp2 etcd-cp3 kube-apiserver-cp1 "),
        (
            Config { topology: Some(Topology::External), apiservers: 2, ..Config::page() },
            "cp1 cp2 node-1 kube-apiserver-cp1 kube-apiserver-cp2 ",
        ),
        (Config { nodes: 0, ..Config::page() }, ""),
        (Config::default(), "node-1 "),
    ] {
        assert_eq!(run(&mut Page::new(Config { controllers: false, ..config }, 0), keys), expected);
    }
}

#[test]
fn control_plane_nodes_get_no_workloads_and_fail_with_their_host() {
    let page = &mut Page::new(Config::page(), 0);
    run(page, "kubectl create deployment web --image=nginx --replicas=3; sleep 1");
    assert_eq!(run(page, "kubectl get pods -o jsonpath={..nodeName}"), "node-1 node-1 node-1");
    let logs = "sleep 15; kubectl -n kube-system logs etcd-cp3";
    page.session.world().set_host_running("cp3", false).unwrap();
    assert_has(&fail(page, logs), "192.168.0.12:10250: connect: connection refused");
    page.session.world().set_host_running("cp3", true).unwrap();
    assert_has(&run(page, logs), "restarting local member");
}

#[test]
fn a_deleted_mirror_pod_returns_and_its_process_keeps_running() {
    let page = &mut single();
    let uid = "sleep 1; kubectl -n kube-system get pod etcd-cp1 -o jsonpath={.metadata.uid}";
    let pid = run(page, "pgrep -x etcd");
    for delete in
        ["kubectl -n kube-system delete pod etcd-cp1", "etcdctl del /registry/pods/kube-system/etcd-cp1"]
    {
        let before = run(page, uid);
        run(page, delete);
        assert_ne!(run(page, uid), before);
    }
    assert_eq!(run(page, "systemctl restart kubelet; sleep 2; pgrep -x etcd"), pid);
    let version =
        "kubectl -n kube-system get pods -o jsonpath={.items[*].metadata.resourceVersion}; sleep 30";
    assert_eq!(run(page, version), run(page, version), "an idle mirror Pod is not written");
    assert_ne!(run(page, "kill -9 $(pgrep -x etcd); sleep 10; pgrep -x etcd"), pid);
    assert_eq!(
        run(page, "kubectl -n kube-system get pod etcd-cp1 -o jsonpath='{..restartCount} {..exitCode}'"),
        "1 137"
    );
}

#[test]
fn kubectl_crictl_and_the_page_give_the_reason_for_a_failure() {
    let page = &mut Page::new(Config { controllers: false, ..Config::page() }, 0);
    let manifest = "/etc/kubernetes/manifests/etcd-2.yaml";
    run(page, &format!("mv {manifest} good; sleep 15"));
    assert!(!run(page, PODS).contains("etcd-cp2"));
    let foreign = "etcdctl snapshot save b; etcdutl snapshot restore b; cp default.etcd/member/snap/db /var/lib/etcd-2/member/snap; cat";
    for (edit, reason) in [
        ("sed s/snapshot-count/oops/", "flag provided but not defined: -oops"),
        ("sed 's/^spec:/spec: [/'", "yaml: line"),
        ("sed s/etcd-certs/etcd-data/", "spec.volumes[1].name: Duplicate value"),
        (foreign, "failed to update; member unknown"),
    ] {
        run(page, &format!("{edit} good > {manifest}; sleep 3"));
        assert_has(&run(page, PODS), "etcd-cp2 0/1 CrashLoopBackOff\n");
        assert_has(&run(page, "kubectl -n kube-system logs etcd-cp2"), reason);
        assert_has(&run(page, "crictl logs $(crictl ps -lq)"), reason);
        assert_has(&failure(page).1, reason);
    }
    assert_has(
        &run(page, "kubectl -n kube-system describe pod etcd-cp2"),
        "Back-off restarting failed container etcd",
    );
    assert_has(&fail(page, &format!("{EXEC} etcd-cp2 -- etcdctl version")), "container not found");
}

#[test]
fn a_forgotten_mount_is_explained_and_the_page_adds_it() {
    let page = &mut single();
    run(page, "kubectl create secret generic kept");
    let lines = procedure("Turn on encryption")
        .lines()
        .filter(|line| !line.contains("name: enc") && !line.starts_with("ps"));
    run(page, &lines.collect::<Vec<_>>().join("\n"));
    let path = "/etc/kubernetes/enc/enc.yaml";
    assert_eq!(causes(page), [OutageCause::NotMounted { path: path.into() }]);
    assert_has(
        &run(page, procedure("Find out why a static Pod is down")),
        &format!("open {path}: no such file or directory"),
    );
    fail(page, "pgrep kube-apiserver");
    let config = run(page, &format!("cat {path}"));
    for _ in 0..2 {
        page.input(Input::Encryption { config: Some(config.clone()), server: None });
        assert_eq!(
            run(page, &format!("sleep 3; grep -c 'name: enc' {APISERVER}; kubectl get secrets -o name")),
            "2\nsecret/kept\n"
        );
    }
    assert_eq!(causes(page), []);
    assert_eq!(run(page, "ls /etc/kubernetes/enc"), "enc.yaml\n", "the user's file stays in use");
    run(page, &format!("sed -i 's#path: /etc/kubernetes/enc$#&r#' {APISERVER}; sleep 1"));
    assert_eq!(causes(page), [OutageCause::NotMounted { path: path.into() }]);
}

#[test]
fn the_kms_socket_needs_a_mount() {
    let page = &mut single();
    let config = format!(
        "{{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration,
          resources: [{{resources: [secrets], providers: [{{kms: {{apiVersion: v2, name: p, endpoint: '{}'}}}}]}}]}}",
        kms::ENDPOINT
    );
    page.input(Input::Encryption { config: Some(format!("---\n{config}")), server: None });
    run(page, "sleep 3; kubectl create secret generic a");
    run(page, &format!("sed -i 's#mountPath: /var/run/kms-plugin#mountPath: /mnt#' {APISERVER}; sleep 10"));
    fail(page, "kubectl create secret generic b");
    assert_eq!(causes(page), [OutageCause::NotMounted { path: "/var/run/kms-plugin/socket.sock".into() }]);
}

#[test]
fn exec_sees_only_the_container() {
    let page = &mut single();
    let exec = |command: &str| format!("{EXEC} etcd-$(hostname) {command}");
    assert_has(&fail(page, &exec("-- etcdctl get a")), "context deadline exceeded");
    assert_eq!(
        run(page, &format!("printf 'a b' | {}; etcdctl get k", exec(&format!("-i -- etcdctl {TLS} put k")))),
        "OK\nk\na b\n"
    );
    assert_has(
        &fail(page, &exec(&format!("-- etcdctl {TLS} snapshot save /opt/b"))),
        "no such file or directory",
    );
    run(page, &exec(&format!("-- etcdctl {TLS} snapshot save /tmp/b")));
    fail(page, "test -e /tmp/b");
    run(page, &exec("-- etcdutl snapshot restore /tmp/b --data-dir /var/lib/etcd/new"));
    run(page, &format!("test -f /var/lib/etcd/new/member/snap/db; touch {ETCD}; sleep 5"));
    assert_eq!(
        fail(page, &exec("-- sh -c 'echo /tmp/* /etc/kubernetes/*; exit 3'")),
        "/tmp/* /etc/kubernetes/pki\ncommand terminated with exit code 3\n"
    );
    assert_has(&fail(page, &exec("-- ls")), "executable file not found in $PATH");
    assert_eq!(
        run(page, &format!("printf 'cd /var/lib/etcd\\necho *\\n' | {}", exec("-it -- sh"))),
        "sh-5.2# sh-5.2# member new\nsh-5.2# "
    );
    assert_has(
        &fail(page, &format!("(sleep 1; pkill -x etcd) & {}", exec(&format!("-- etcdctl {TLS} watch k")))),
        "exit code 137",
    );
}

#[test]
fn exec_and_logs_are_authorized_and_need_a_static_pod() {
    let page = &mut single();
    run(
        page,
        "kubectl create clusterrole r --verb=get --resource=pods,pods/exec
        kubectl create clusterrolebinding r --clusterrole=r --user=bob
        kubectl create serviceaccount default; kubectl run web --image=nginx",
    );
    assert_has(
        &fail(page, &format!("{EXEC} etcd-cp1 --as bob -- etcdctl version")),
        r#"cannot create resource "pods/exec""#,
    );
    assert_has(
        &fail(page, "kubectl -n kube-system logs etcd-cp1 --as bob"),
        r#"cannot get resource "pods/log""#,
    );
    for command in
        ["logs web", "exec web -- ls", "attach web", "cp web:/a b", "port-forward web 80", "top pod"]
    {
        let output = fail(page, &format!("kubectl {command}"));
        assert!(output.starts_with("not modelled here: kubectl ") && output.lines().count() == 1, "{output}");
    }
}

#[test]
fn logs_belong_to_one_container() {
    let page = &mut single();
    let logs = "kubectl -n kube-system logs";
    assert_has(&fail(page, &format!("{logs} etcd-cp1 -p")), "previous terminated container");
    assert_eq!(
        run(page, &format!("{logs} etcd-cp1 --tail 2 | wc -l; {logs} -l component=etcd | wc -l")),
        "2\n10\n"
    );
    assert_eq!(run(page, &format!("sleep 10; {logs} etcd-cp1 --since 5s")), "");
    let followed = run(page, &format!("(sleep 1; pkill -x etcd) & {logs} -f etcd-cp1; sleep 5"));
    assert_has(&followed, "\"starting local member");
    assert_eq!(run(page, &format!("{logs} etcd-cp1 -p")), followed);
    assert_has(&run(page, &format!("{logs} etcd-cp1 | head -1")), "restarting local member");
}

#[test]
fn a_manifest_waits_for_the_kubelet() {
    let page = &mut single();
    page.fault(Fault::Crash { process: "kubelet@cp1".into() });
    assert_has(&fail(page, "systemctl status kubelet"), "inactive (dead)");
    run(page, &format!("mv {APISERVER} .; sleep 5; pgrep kube-apiserver"));
    assert_has(
        &run(page, "systemctl restart kubelet; sleep 2; systemctl status kubelet"),
        "active (running)",
    );
    fail(page, "pgrep kube-apiserver");
}

#[test]
fn the_commands_around_the_tasks_work_or_say_what_to_do() {
    let page = &mut single();
    for (command, expected) in [
        ("export A=1; sudo B=2 sh -c 'echo $A$B'; sudo -E -u root B=2 sh -c 'echo $A$B'", "2\n12\n"),
        ("cd /tmp; sudo -i pwd; pwd; sudo etcdctl put a b", "/root\n/tmp\nOK\n"),
        ("for f in aux -aux -ef; do ps $f | grep -c '[k]ube-apiserver .*--etcd-servers='; done", "1\n1\n1\n"),
        (
            "etcdctl get /registry/pods/kube-system/etcd-cp1 | auger decode | head -2",
            "apiVersion: v1\nkind: Pod\n",
        ),
        (
            "etcdctl get /registry/minions/cp1 --print-value-only | auger decode -o json | jq -r .metadata.name",
            "cp1\n",
        ),
    ] {
        assert_eq!(run(page, command), expected, "{command}");
    }
    assert_has(&fail(page, "echo k8s:enc:aescbc:v1:key1:x | auger decode"), "the value is encrypted");
    assert_has(&run(page, "chown -R etcd:etcd /var/lib/etcd"), "nothing was changed");
    assert_has(
        &fail(page, "etcdctl --data-dir d snapshot restore b"),
        "the command is etcdutl snapshot restore",
    );
    for program in ["kubeadm", "ssh", "minikube", "docker", "apt", "journalctl", "kube-apiserver"] {
        let output = fail(page, &format!("sudo {program} x"));
        assert!(
            output.starts_with(&format!("not modelled here: {program} (")) && output.lines().count() == 1
        );
    }
    assert_eq!(
        run(&mut Page::bare(1, 0), "pgrep -fc '^etcd .*--name=m1'; pgrep -c kube-apiserver"),
        "1\n1\n"
    );
}

#[test]
fn arguments_that_would_have_no_effect_are_reported() {
    let page = &mut Page::new(Config { controllers: false, ..Config::page() }, 0);
    assert_has(&run(page, "crictl -r unix:///run/containerd/containerd.sock ps"), "etcd-cp1");
    for line in [
        "crictl -r unix:///run/crio/crio.sock ps",
        "crictl ps --tail 1",
        "crictl logs -a $(crictl ps -lq)",
        "crictl logs $(crictl ps -q)",
        "ps axf",
        "kubectl -n kube-system logs etcd-cp1 --insecure-skip-tls-verify-backend",
    ] {
        assert_has(&run(page, &format!("! {line}")), "not modelled here: ");
    }
    let negative = run(page, "! kubectl -n kube-system logs etcd-cp1 --since=-1m");
    assert_has(&negative, "error: --since must be greater than 0");
}
