//! Large workloads: work grows in proportion to the number of Pods, and at a limited rate.

use crate::common::World;
use crate::workloads::{DEPLOYMENTS, PODS, deployment, names, rolled_out};
use apimachinery::json::Json;
use controllers::Config;

fn world(nodes: u32) -> World {
    let w = World::new(Config { nodes, scheduler: nodes > 0, ..Config::default() });
    w.sim.trace().set_detail(sim::Detail::Off);
    w
}

/// Waits until the default namespace has no Pods.
fn until_no_pods(w: &World) {
    w.poll(&format!("{PODS}?limit=1"), |list| names(list).is_empty());
}

#[test]
fn four_times_the_replicas_is_at_most_five_times_the_work() {
    let work = |replicas: u32| {
        let (w, path) = (world(2), format!("{DEPLOYMENTS}/web"));
        let before = [w.sim.event(), w.controllers.objects_listed()];
        w.post(DEPLOYMENTS, &deployment("nginx", replicas, ""));
        w.poll(&path, |d| rolled_out(d, replicas.into()));
        w.delete(&path, "");
        until_no_pods(&w);
        [w.sim.event() - before[0], w.controllers.objects_listed() - before[1]]
    };
    let (small, large) = (work(40), work(160));
    assert!(large[0] <= 5 * small[0] && large[1] <= 5 * small[1], "{small:?} and {large:?}");
}

#[test]
fn a_million_replicas_grow_at_the_rate_limit_and_can_be_scaled_down() {
    let stateful_sets = "/apis/apps/v1/namespaces/default/statefulsets";
    let parallel = deployment("nginx", 1_000_000, r#""podManagementPolicy":"Parallel","#);
    for (collection, body) in [
        (DEPLOYMENTS, deployment("nginx", 1_000_000, "")),
        (stateful_sets, parallel.replace("Deployment", "StatefulSet")),
    ] {
        let w = world(0);
        w.post(collection, &body);
        w.sleep(5_000);
        // A burst of 30 requests and 20 per second, of which up to 25 write Events.
        let pods = names(&w.get(PODS)).len();
        assert!((100..=130).contains(&pods), "{pods} Pods");
        assert_eq!(w.call("PATCH", &format!("{collection}/web"), r#"{"spec":{"replicas":0}}"#).0, 200);
        until_no_pods(&w);
    }
}

#[test]
fn removing_a_pod_rewrites_one_endpoint_slice() {
    let w = world(1);
    w.post(DEPLOYMENTS, &deployment("nginx", 105, ""));
    w.poll(&format!("{DEPLOYMENTS}/web"), |d| rolled_out(d, 105));
    // A hollow Pod is ready before it has an address, and the kubelet reports at a limited rate.
    w.sleep(15_000);
    let service = r#"{"metadata":{"name":"web"},"spec":{"selector":{"app":"web"},"ports":[{"port":80}]}}"#;
    w.post("/api/v1/namespaces/default/services", service);
    let slices = || {
        w.sleep(5_000);
        let list =
            w.get("/apis/discovery.k8s.io/v1/endpointslices?labelSelector=kubernetes.io/service-name%3Dweb");
        let summary = |s: &Json| (s.items_at("endpoints").len(), s.int_at("metadata.generation") > Some(1));
        let mut slices: Vec<_> = list.items_at("items").iter().map(summary).collect();
        slices.sort_unstable();
        slices
    };
    assert_eq!(slices(), [(5, false), (100, false)]);
    let first = format!("{PODS}/{}", names(&w.get(PODS))[0]);
    let cheapest = r#"{"metadata":{"annotations":{"controller.kubernetes.io/pod-deletion-cost":"-1"}}}"#;
    assert_eq!(w.call("PATCH", &first, cheapest).0, 200);
    assert_eq!(w.call("PATCH", &format!("{DEPLOYMENTS}/web"), r#"{"spec":{"replicas":104}}"#).0, 200);
    assert_eq!(slices(), [(5, false), (99, true)]);
}
