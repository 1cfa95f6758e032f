//! Clusters with several API servers: each has its own keys and its own watch cache.

use crate::common::Page;
use protocol::query::encryption::{ActionState, Encryption, Rotation, SECRET};
use protocol::query::{ApiServer, CacheQuery, ClusterQuery, EncryptionQuery};
use protocol::{Command, Config, Fault, Input, ViewCommand};
use trace::Stage;

const SECOND: &str = "kubectl --server https://127.0.0.2:6443";
const KEY1: &str = "{name: key1, secret: MTExMTExMTExMTExMTExMQ==}";
const KEY2: &str = "{name: key2, secret: MjIyMjIyMjIyMjIyMjIyMg==}";

fn configuration(keys: &[&str]) -> String {
    format!(
        "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n- resources: [secrets]\n  providers:\n  - aesgcm: {{keys: [{}]}}\n",
        keys.join(", ")
    )
}

fn two_servers() -> Page {
    let encryption = Some(configuration(&[KEY1]));
    Page::new(Config { apiservers: 2, nodes: 0, controllers: false, encryption, ..Config::default() }, 1)
}

fn apiservers(page: &mut Page) -> Vec<ApiServer> {
    let cluster = page.query(ClusterQuery {});
    cluster.apiservers
}

fn encryption(page: &mut Page) -> Encryption {
    page.query(EncryptionQuery { draft: None })
}

#[test]
fn a_key_promoted_too_early_fails_reads_on_the_other_server() {
    let mut page = two_servers();
    page.input(Input::Encryption { config: Some(configuration(&[KEY2, KEY1])), server: Some(0) });
    page.pass(5);
    page.enter(1, "kubectl create secret generic a");
    assert_eq!(page.enter(1, "kubectl get secret a -o name"), "secret/a\n");
    assert_eq!(
        page.enter(1, &format!("{SECOND} get secret a -o name")),
        "Error from server (InternalError): Internal error occurred: StorageError: corrupt object, Code: 7, \
         Key: /secrets/default/a, ResourceVersion: 0, AdditionalErrorMsg: data from the storage is not transformable \
         revision=0: no matching key was found for the provided AES transformer\n"
    );
    assert_eq!(apiservers(&mut page).iter().map(|s| s.encryption_differs).collect::<Vec<_>>(), [false, true]);
    assert_eq!(
        encryption(&mut page).servers.iter().map(|s| s.unreadable.unwrap()).collect::<Vec<_>>(),
        [0, 1]
    );

    page.input(Input::Encryption { config: Some(configuration(&[KEY1, KEY2])), server: Some(1) });
    page.pass(5);
    assert_eq!(page.enter(1, &format!("{SECOND} get secret a -o name")), "secret/a\n");
}

#[test]
fn the_assistants_order_never_fails_a_read() {
    let mut page = two_servers();
    let mut applied = Vec::new();
    for n in 0..7 {
        // Each server writes a Secret, and reads all of them.
        let script = format!(
            "kubectl create secret generic a{n} && {SECOND} create secret generic b{n} && \
             kubectl get secret a0 b0 a{n} b{n} && {SECOND} get secret a0 b0 a{n} b{n} && echo readable"
        );
        let output = page.enter(1, &script);
        assert!(output.ends_with("readable\n"), "after {applied:?}: {output}");
        let step = encryption(&mut page).rotation.into_iter().find(|step| step.next).unwrap();
        let action = step.actions.into_iter().find(|action| action.state == ActionState::Available).unwrap();
        applied.push((step.kind, action.server));
        if step.kind == Rotation::Rewrite {
            page.enter(1, "kubectl get secrets -o json | kubectl replace -f -");
        } else {
            let config = Some(action.config.replace(SECRET, "MjIyMjIyMjIyMjIyMjIyMg=="));
            page.input(Input::Encryption { config, server: Some(action.server) });
            page.pass(5);
        }
    }
    use Rotation::{Add, Promote, Remove, Rewrite};
    assert_eq!(
        applied,
        [(Add, 0), (Add, 1), (Promote, 0), (Promote, 1), (Rewrite, 0), (Remove, 0), (Remove, 1)]
    );
    assert_eq!(
        encryption(&mut page).servers.iter().map(|s| s.unreadable.unwrap()).collect::<Vec<_>>(),
        [0, 0]
    );
    assert!(apiservers(&mut page).iter().all(|server| !server.encryption_differs));
}

#[test]
fn no_key_is_called_unused_while_etcd_is_down_or_behind() {
    let config = Some(configuration(&[KEY1]));
    let mut page = Page::new(
        Config { members: 3, nodes: 0, controllers: false, encryption: config, ..Config::default() },
        1,
    );
    // m3 misses the only value that needs key1.
    page.fault(Fault::Crash { process: "m3".into() });
    page.pass(5);
    assert_eq!(page.enter(1, "kubectl create secret generic a"), "secret/a created\n");
    page.input(Input::Encryption { config: Some(configuration(&[KEY2, KEY1])), server: None });
    // Returns whether removing key1 is the next step, and how many values need it.
    let removal = |page: &mut Page| {
        page.pass(5);
        let e = encryption(page);
        assert!(!e.stopped);
        (e.rotation[3].next, e.rotation[3].values)
    };
    assert_eq!(removal(&mut page), (false, Some(1)));

    page.fault(Fault::Crash { process: "m1".into() });
    page.fault(Fault::Crash { process: "m2".into() });
    assert_eq!(removal(&mut page), (false, None));
    page.fault(Fault::Restart { process: "m3".into() });
    assert_eq!(removal(&mut page), (false, None));
    page.fault(Fault::Restart { process: "m1".into() });
    assert_eq!(removal(&mut page), (false, Some(1)));

    // A value counts even if the API server does not serve its resource.
    page.enter(1, "etcdctl put /registry/example.com/widgets/a k8s:enc:aesgcm:v1:key1:x");
    assert_eq!(removal(&mut page), (false, Some(2)));
}

#[test]
fn values_are_not_counted_on_a_deposed_leader() {
    let mut page = Page::new(Config { members: 3, nodes: 0, controllers: false, ..Config::default() }, 1);
    let old = page.leader().unwrap();
    page.fault(Fault::Pause { process: old.clone() });
    page.pass(5);
    assert_eq!(encryption(&mut page).lost, Some(0));
    for name in ["m1", "m2", "m3"].into_iter().filter(|name| *name != old) {
        page.fault(Fault::Crash { process: name.into() });
    }
    page.fault(Fault::Resume { process: old.clone() });
    assert_eq!(page.leader(), Some(old));
    assert_eq!(encryption(&mut page).lost, None);
}

#[test]
fn a_list_at_any_version_goes_back_in_time_on_a_lagging_server() {
    let mut page = two_servers();
    let list = |page: &mut Page, kubectl: &str| {
        let path = "/api/v1/namespaces/default/configmaps?resourceVersion=0";
        let text = page.enter(
            1,
            &format!("{kubectl} get --raw '{path}' | jq -r '.metadata.resourceVersion, .items[0].data.v'"),
        );
        let (version, value) = text.trim().split_once('\n').unwrap();
        (version.parse::<u64>().unwrap(), value.to_owned())
    };
    page.enter(1, "kubectl create configmap a --from-literal=v=old; sleep 1");
    let (trace, stage, process) = (None, Stage::Reflector, Some("kube-apiserver-2".to_owned()));
    page.input(Input::Hold { trace, stage, process: process.clone() });
    page.enter(1, r#"kubectl patch configmap a -p '{"data":{"v":"new"}}'; sleep 1"#);

    let (newer, older) = (list(&mut page, "kubectl"), list(&mut page, SECOND));
    assert_eq!((&*newer.1, &*older.1), ("new", "old"));
    assert!(older.0 < newer.0, "{older:?} is not before {newer:?}");
    // A get without a resourceVersion reads from etcd.
    assert_eq!(page.enter(1, &format!("{SECOND} get configmap a -o jsonpath={{.data.v}}")), "new");
    let lagging: Vec<_> = apiservers(&mut page).into_iter().map(|server| server.lagging_caches).collect();
    assert_eq!(lagging, [vec![], vec!["configmaps".to_owned()]]);
    page.session.handle(Command::View(ViewCommand::SelectApiServer(1)));
    let cache = page.query(CacheQuery { name: "configmaps".into(), window: Default::default() });
    assert_eq!((cache.revision, cache.reads.len()), (older.0, 2));

    page.input(Input::Release { trace, stage, process });
    page.pass(1);
    assert_eq!(list(&mut page, SECOND).1, "new");
    assert!(apiservers(&mut page)[1].lagging_caches.is_empty());
}

#[test]
fn a_write_is_followed_through_the_server_that_received_it() {
    let mut page = two_servers();
    for (kubectl, name, server) in [("kubectl", "a", "kube-apiserver"), (SECOND, "b", "kube-apiserver-2")] {
        page.enter(1, &format!("{kubectl} create configmap {name}; sleep 1"));
        let request = page.writes().remove(0);
        let path = page.path(Some(request.trace));
        let step = path.steps.passed.iter().find(|step| step.stage == Stage::WatchCache).unwrap();
        assert_eq!(
            (request.server.as_deref(), &*path.span(step.span).unwrap().process),
            (Some(server), server)
        );
    }
}

#[test]
fn the_cluster_keeps_working_without_its_first_server() {
    let mut page = Page::new(Config { apiservers: 3, members: 1, ..Config::default() }, 1);
    let endpoints =
        format!("{SECOND} get endpointslice kubernetes -o jsonpath='{{.endpoints[*].addresses[0]}}'");
    page.pass(11);
    assert_eq!(page.enter(1, &endpoints), "192.168.0.10 192.168.0.11 192.168.0.12");
    assert_eq!(page.enter(1, "kubectl get leases -n kube-system -o name | grep -c apiserver-"), "3\n");
    page.fault(Fault::Crash { process: "kube-apiserver".into() });
    assert!(page.enter(1, "kubectl get pods").contains("was refused"));
    let rollout = page
        .enter(1, &format!("{SECOND} create deploy w --image=x; {SECOND} rollout status deploy w; sleep 30"));
    assert!(rollout.ends_with("deployment \"w\" successfully rolled out\n"), "{rollout}");
    assert_eq!(page.enter(1, &endpoints), "192.168.0.11 192.168.0.12");
}

#[test]
fn a_frozen_server_does_not_undo_later_changes_when_it_resumes() {
    let mut page = two_servers();
    let definition = "kubectl apply -f - <<< '{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, \
        metadata: {name: jars.t.io}, spec: {group: t.io, scope: Cluster, names: {plural: jars, kind: Jar}, \
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}'; sleep 1";
    page.fault(Fault::Pause { process: "kube-apiserver-2".into() });
    page.enter(1, &format!("{definition}; kubectl delete crd jars.t.io; {definition}"));
    page.enter(1, "kubectl create -f - <<< '{apiVersion: t.io/v1, kind: Jar, metadata: {name: a}}'");
    let version = "kubectl get crd jars.t.io -o jsonpath={.metadata.resourceVersion}";
    let before = page.enter(1, version);
    page.fault(Fault::Resume { process: "kube-apiserver-2".into() });
    page.pass(20);
    assert_eq!(page.enter(1, version), before);
    assert_eq!(page.enter(1, &format!("{SECOND} get jars -o name")), "jar.t.io/a\n");
}

#[test]
fn two_servers_cannot_share_an_address() {
    let mut page = two_servers();
    let log = page.enter(
        1,
        "sed -i s/127.0.0.2/127.0.0.1/ /etc/kubernetes/manifests/kube-apiserver-2.yaml; sleep 1; cat /var/log/kube-apiserver-2.log",
    );
    assert!(log.ends_with("listen tcp 127.0.0.1:6443: bind: address already in use\"\n"), "{log}");
    assert_eq!(apiservers(&mut page).iter().map(|s| s.process.alive).collect::<Vec<_>>(), [true, false]);
}

#[test]
fn a_server_that_never_becomes_ready_is_not_advertised() {
    let mut page = two_servers();
    page.enter(1, "kubectl create secret generic a");
    page.input(Input::Encryption { config: Some(configuration(&[KEY2])), server: Some(1) });
    page.pass(120);
    assert_eq!(
        page.enter(1, "etcdctl get /registry/masterleases --prefix --keys-only"),
        "/registry/masterleases/192.168.0.10\n\n"
    );
}

#[test]
fn moving_a_manifest_stops_and_starts_its_server() {
    let mut page = two_servers();
    let manifest = "/etc/kubernetes/manifests/kube-apiserver-2.yaml";
    let mut alive_after = |command: String| {
        page.enter(1, &format!("{command}; sleep 1"));
        apiservers(&mut page).iter().map(|s| s.process.alive).collect::<Vec<_>>()
    };
    assert_eq!(alive_after(format!("mv {manifest} saved")), [true, false]);
    assert_eq!(alive_after(format!("mv saved {manifest}")), [true, true]);
    assert_eq!(alive_after(format!("rm {manifest}")), [true, false]);
}

#[test]
fn the_assistant_repairs_a_server_that_cannot_become_ready() {
    let mut page = two_servers();
    page.input(Input::Encryption { config: Some(configuration(&[KEY2, KEY1])), server: Some(0) });
    page.pass(5);
    page.enter(1, "kubectl create secret generic a");
    page.fault(Fault::Crash { process: "kube-apiserver-2".into() });
    page.fault(Fault::Restart { process: "kube-apiserver-2".into() });
    page.pass(10);
    let mut e = encryption(&mut page);
    assert_eq!(e.servers.iter().map(|s| s.starting).collect::<Vec<_>>(), [false, true]);
    assert_eq!(e.rotation[3].actions[0].state, ActionState::Unavailable);
    let add = e.rotation.remove(0).actions.remove(1);
    assert_eq!(add.state, ActionState::Available);
    page.input(Input::Encryption { config: Some(add.config), server: Some(add.server) });
    page.pass(5);
    assert_eq!(page.enter(1, &format!("{SECOND} get --raw /readyz")).trim(), "ok");
}

#[test]
fn a_crash_is_not_reported_as_a_startup_error() {
    let mut page = two_servers();
    let manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    page.enter(1, &format!("sed -i s/--secure-port/--port/ {manifest}; sleep 1"));
    let e = encryption(&mut page);
    assert_eq!((e.stopped, &*e.error), (true, "Error: unknown flag: --port"));
    page.enter(1, &format!("sed -i s/--port/--secure-port/ {manifest}; sleep 1"));
    assert!(!encryption(&mut page).stopped);
    page.fault(Fault::Crash { process: "kube-apiserver".into() });
    let e = encryption(&mut page);
    assert_eq!((e.stopped, &*e.error), (true, ""));
}

#[test]
fn kubectl_resolves_localhost() {
    let command = "kubectl --server https://localhost:6443 get namespace default -o name";
    assert_eq!(two_servers().enter(1, command), "namespace/default\n");
}
