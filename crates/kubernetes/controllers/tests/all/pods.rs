//! Pods from their creation to their end, with the real API server and etcd.

use crate::common::World;
use apimachinery::json::Json;
use controllers::Config;
use controllers::kubelet::Profile;

fn condition<'a>(obj: &'a Json, kind: &str) -> &'a str {
    obj.items_at("status.conditions")
        .iter()
        .find(|c| c.str_at("type") == kind)
        .map_or("", |c| c.str_at("status"))
}

#[test]
fn namespaces_get_default_objects() {
    let w = World::new(Config::default());
    for ns in ["default", "kube-system", "kube-public", "kube-node-lease"] {
        w.get(&format!("/api/v1/namespaces/{ns}/serviceaccounts/default"));
        let ca = w.get(&format!("/api/v1/namespaces/{ns}/configmaps/kube-root-ca.crt"));
        assert!(ca.str_at("data[\"ca.crt\"]").starts_with("-----BEGIN CERTIFICATE-----\n"));
    }
    let node = w.get("/api/v1/nodes/node-1");
    assert_eq!(condition(&node, "Ready"), "True");
    assert_eq!(node.str_at("metadata.annotations[\"node.alpha.kubernetes.io/ttl\"]"), "0");
    assert_eq!(node.items_at("spec.taints"), []);
    assert_eq!(node.str_at("status.nodeInfo.kubeletVersion"), format!("v{}", upstream::KUBERNETES));
    let lease = w.poll("/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1", |l| {
        l.str_at("spec.holderIdentity") == "node-1"
    });
    assert_eq!(lease.str_at("metadata.ownerReferences[0].uid"), node.str_at("metadata.uid"));
    w.sleep(11_000);
    let renewed = w.get("/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1");
    assert_ne!(lease.str_at("spec.renewTime"), renewed.str_at("spec.renewTime"));
}

#[test]
fn default_service_account_is_recreated() {
    let w = World::new(Config { nodes: 0, ..Config::default() });
    let path = "/api/v1/namespaces/default/serviceaccounts/default";
    let old = w.get(path);
    w.delete(path, "");
    w.poll(path, |a| {
        !matches!(a.str_at("metadata.uid"), "") && a.at("metadata.uid") != old.at("metadata.uid")
    });
}

#[test]
fn pod_lifecycle() {
    let w = World::new(Config::default());
    w.pod("a", r#""containers":[{"name":"a","image":"nginx"}],"terminationGracePeriodSeconds":30"#);
    let path = "/api/v1/namespaces/default/pods/a";
    let creating = w.poll(path, |p| !p.items_at("status.containerStatuses").is_empty());
    assert_eq!(creating.str_at("status.phase"), "Pending");
    assert_eq!(creating.str_at("status.containerStatuses[0].state.waiting.reason"), "ContainerCreating");
    assert_eq!(condition(&creating, "PodReadyToStartContainers"), "False");
    let running = w.poll(path, |p| p.str_at("status.phase") == "Running");
    assert_eq!(running.str_at("spec.nodeName"), "node-1");
    for kind in ["PodScheduled", "PodReadyToStartContainers", "Initialized", "ContainersReady", "Ready"] {
        assert_eq!(condition(&running, kind), "True", "{kind}");
    }
    assert_eq!(running.str_at("status.podIP"), "192.168.192.168");
    assert_eq!(running.str_at("status.containerStatuses[0].image"), "nginx:latest");
    let events = w.poll("/api/v1/namespaces/default/events", |l| {
        l.items_at("items").iter().any(|e| e.str_at("reason") == "Scheduled")
    });
    let scheduled = events.items_at("items").iter().find(|e| e.str_at("reason") == "Scheduled").expect("it");
    assert_eq!(scheduled.str_at("message"), "Successfully assigned default/a to node-1");
    assert_eq!(scheduled.str_at("reportingComponent"), "default-scheduler");
    assert_eq!(scheduled.str_at("involvedObject.uid"), running.str_at("metadata.uid"));

    let deleting = w.delete(path, "");
    assert_eq!(deleting.int_at("metadata.deletionGracePeriodSeconds"), Some(30));
    w.poll(path, |p| p.int_at("code") == Some(404));
    let binding = "POST /api/v1/namespaces/default/pods/a/binding".to_owned();
    assert!(w.requests_of("kube-scheduler").contains(&binding));
    let kubelet = w.requests_of("kubelet@node-1");
    for title in
        ["PATCH /api/v1/namespaces/default/pods/a/status", "DELETE /api/v1/namespaces/default/pods/a"]
    {
        assert!(kubelet.iter().any(|t| t == title), "{title}");
    }
}

#[test]
fn with_a_runtime_there_are_events_and_init_containers_end() {
    let w = World::new(Config { kubelet: Profile::Full, ..Config::default() });
    w.pod(
        "b",
        r#""initContainers":[{"name":"i","image":"busybox:1"}],
           "containers":[{"name":"c","image":"nginx:1.27","imagePullPolicy":"IfNotPresent"}]"#,
    );
    let path = "/api/v1/namespaces/default/pods/b";
    let waiting = w.poll(path, |p| condition(p, "Initialized") == "False");
    assert_eq!(condition(&waiting, "Ready"), "False");
    let running = w.poll(path, |p| p.str_at("status.phase") == "Running");
    assert_eq!(condition(&running, "Ready"), "True");
    assert_eq!(running.int_at("status.initContainerStatuses[0].state.terminated.exitCode"), Some(0));
    assert_eq!(running.str_at("status.podIP"), "10.244.0.2");
    assert_eq!(running.str_at("status.hostIP"), "172.18.0.2");
    let list = w.poll("/api/v1/namespaces/default/events", |l| {
        l.items_at("items").iter().filter(|e| e.str_at("reason") == "Started").count() == 2
    });
    let mut events: Vec<String> = list
        .items_at("items")
        .iter()
        .filter(|e| e.str_at("source.component") == "kubelet")
        .map(|e| {
            format!("{} {} {}", e.str_at("involvedObject.fieldPath"), e.str_at("reason"), e.str_at("message"))
        })
        .collect();
    events.sort();
    assert_eq!(
        events,
        [
            "spec.containers{c} Created Container created",
            "spec.containers{c} Pulled Successfully pulled image \"nginx:1.27\" in 1.5s (1.5s including waiting). Image size: 0 bytes.",
            "spec.containers{c} Pulling Pulling image \"nginx:1.27\"",
            "spec.containers{c} Started Container started",
            "spec.initContainers{i} Created Container created",
            "spec.initContainers{i} Pulled Successfully pulled image \"busybox:1\" in 1.5s (1.5s including waiting). Image size: 0 bytes.",
            "spec.initContainers{i} Pulling Pulling image \"busybox:1\"",
            "spec.initContainers{i} Started Container started",
        ]
    );
}

#[test]
fn pod_is_unschedulable_without_nodes() {
    let w = World::new(Config { nodes: 0, ..Config::default() });
    w.pod("a", r#""containers":[{"name":"a","image":"nginx"}]"#);
    let path = "/api/v1/namespaces/default/pods/a";
    let pod = w.poll(path, |p| condition(p, "PodScheduled") == "False");
    assert_eq!(pod.str_at("status.conditions[0].reason"), "Unschedulable");
    assert_eq!(pod.str_at("status.conditions[0].message"), "no nodes available to schedule pods");
    // The retry after a second emits a separate event, because the resourceVersion changed.
    w.sleep(1800);
    let list = w.get("/api/v1/namespaces/default/events");
    let failed: Vec<&str> = list
        .items_at("items")
        .iter()
        .filter(|e| e.str_at("reason") == "FailedScheduling")
        .map(|e| e.str_at("message"))
        .collect();
    assert_eq!(failed, ["no nodes available to schedule pods"; 2]);
}

#[test]
fn a_pod_that_fits_nowhere_waits_for_the_node_to_change() {
    let w = World::new(Config::default());
    w.pod("a", r#""nodeSelector":{"disk":"ssd"},"containers":[{"name":"a","image":"nginx"}]"#);
    let path = "/api/v1/namespaces/default/pods/a";
    let pod = w.poll(path, |p| condition(p, "PodScheduled") == "False");
    assert_eq!(
        pod.str_at("status.conditions[0].message"),
        "0/1 nodes are available: 1 node(s) didn't match Pod's node affinity/selector. \
         preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling."
    );
    let (status, _) = w.call("PATCH", "/api/v1/nodes/node-1", r#"{"metadata":{"labels":{"disk":"ssd"}}}"#);
    assert_eq!(status, 200);
    w.poll(path, |p| p.str_at("status.phase") == "Running");
}

#[test]
fn a_kubelet_that_crashes_finds_its_pods_again() {
    let w = World::new(Config::default());
    w.pod("a", r#""containers":[{"name":"a","image":"nginx"}]"#);
    let path = "/api/v1/namespaces/default/pods/a";
    let running = w.poll(path, |p| p.str_at("status.phase") == "Running");
    assert!(w.controllers.crash("kubelet@node-1"));
    w.delete(path, "");
    w.sleep(5000);
    assert_eq!(w.get(path).str_at("metadata.uid"), running.str_at("metadata.uid"));
    assert!(w.controllers.restart("kubelet@node-1"));
    w.poll(path, |p| p.int_at("code") == Some(404));
}

#[test]
fn idle_cluster_load() {
    let cost = |config: Config| {
        let w = World::new(config);
        w.sleep(60_000);
        let before = w.sim.event();
        w.sleep(3_600_000);
        w.sim.event() - before
    };
    let alone = cost(Config { nodes: 0, controllers: false, ..Config::default() });
    let controllers = cost(Config { nodes: 0, ..Config::default() });
    let node = cost(Config::default());
    println!("an idle hour: {alone} events alone, {controllers} with controllers, {node} with a node too");
    assert!(controllers - alone < 100_000 && node - controllers < 100_000, "{alone} {controllers} {node}");
}
