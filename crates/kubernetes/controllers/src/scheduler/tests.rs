use super::*;
use apimachinery::json::Json;
use apimachinery::types::{Marker, Typed};

pub(super) fn decode<M: Marker>(text: &str) -> Typed<M> {
    Typed::from_json(&Json::parse(text.as_bytes()).expect("JSON")).expect("an object")
}

fn info(pod: &str) -> Rc<PodInfo> {
    PodInfo::new(&decode(pod))
}

fn node(extra: &str) -> NodeInfo {
    let text = format!(
        r#"{{"metadata":{{"name":"node-1","labels":{{"disk":"ssd"}}}},
            "status":{{"allocatable":{{"cpu":"1","memory":"3840Mi","pods":"110"}}}}{extra}}}"#
    );
    let mut node = NodeInfo::default();
    node.set_node(&decode(&text));
    node
}

fn verdict(pod: &str, node: &NodeInfo) -> String {
    let pod = info(pod);
    match filter(&pod, node) {
        None => "fits".to_owned(),
        Some(r) => fit_error(&pod.pod, 1, &[r], None).to_string(),
    }
}

const HELPLESS: &str = "preemption: 0/1 nodes are available: \
                        1 Preemption is not helpful for scheduling.";

#[test]
fn rejection_messages_match_upstream() {
    let plain = node("");
    let pod = r#"{"spec":{"containers":[{"name":"c","resources":{"limits":{"foo.com/bar":"1"},
        "requests":{"cpu":"3","memory":"8Gi","foo.com/bar":"1"}}}]}}"#;
    assert_eq!(
        verdict(pod, &plain),
        format!(
            "0/1 nodes are available: 1 Insufficient cpu, 1 Insufficient foo.com/bar, 1 Insufficient memory. {HELPLESS}"
        )
    );
    let selects = r#"{"spec":{"nodeSelector":{"disk":"hdd"},"containers":[{"name":"c"}]}}"#;
    assert_eq!(
        verdict(selects, &plain),
        format!("0/1 nodes are available: 1 node(s) didn't match Pod's node affinity/selector. {HELPLESS}")
    );
    let tainted = node(r#","spec":{"taints":[{"key":"k","value":"v","effect":"NoSchedule"}]}"#);
    let any = r#"{"spec":{"containers":[{"name":"c"}]}}"#;
    assert_eq!(
        verdict(any, &tainted),
        format!("0/1 nodes are available: 1 node(s) had untolerated taint(s). {HELPLESS}")
    );
    let tolerant =
        r#"{"spec":{"tolerations":[{"key":"k","operator":"Exists"}],"containers":[{"name":"c"}]}}"#;
    assert_eq!(verdict(tolerant, &tainted), "fits");
    let cordoned = node(r#","spec":{"unschedulable":true}"#);
    assert_eq!(
        verdict(any, &cordoned),
        format!("0/1 nodes are available: 1 node(s) were unschedulable. {HELPLESS}")
    );
}

#[test]
fn resource_shortage_is_resolvable() {
    let mut n = node("");
    let port = r#"{"spec":{"containers":[{"name":"c","ports":[{"containerPort":80,"hostPort":80}]}]}}"#;
    assert_eq!(verdict(port, &n), "fits");
    n.add(&info(port));
    assert_eq!(
        verdict(port, &n),
        "0/1 nodes are available: 1 node(s) didn't have free ports for the requested pod ports. \
         preemption: 0/1 nodes are available: 1 No preemption victims found for incoming pod."
    );
}

#[test]
fn init_containers_count_as_the_largest() {
    let pod = decode(
        r#"{"spec":{"containers":[{"resources":{"requests":{"cpu":"100m"}}},{"resources":{"requests":{"cpu":"200m"}}}],
            "initContainers":[{"resources":{"requests":{"cpu":"1"}}},
                {"restartPolicy":"Always","resources":{"requests":{"cpu":"50m"}}}]}}"#,
    );
    assert_eq!(pod_requests(&pod).get("cpu"), Some(&1000));
}

#[test]
fn the_emptier_node_is_better() {
    let pod = info(r#"{"spec":{"containers":[{"resources":{"requests":{"cpu":"100m","memory":"384Mi"}}}]}}"#);
    let (empty, mut used) = (node(""), node(""));
    // 900m of 1000m and 3456Mi of 3840Mi are left: 90 each; no soft taints 3 * 100.
    assert_eq!(score(&pod, &empty), 390);
    used.add(&pod);
    assert_eq!(score(&pod, &used), 380);
}

#[test]
fn the_cache_releases_a_pod_and_outlives_its_node() {
    let pod = info(
        r#"{"metadata":{"name":"a"},"spec":{"containers":[{"resources":{"requests":{"cpu":"600m"}}}]}}"#,
    );
    let fits = |cache: &Cache| cache.nodes().map(|node| filter(&pod, node).is_none()).collect::<Vec<_>>();
    let mut cache = Cache::default();
    cache.assign(&pod, "node-1");
    cache.set_node(&node("").node);
    assert_eq!(fits(&cache), [false]);
    cache.remove_node("node-1");
    assert!(fits(&cache).is_empty());
    cache.set_node(&node("").node);
    assert_eq!(fits(&cache), [false]);
    cache.remove_pod("a");
    assert_eq!(fits(&cache), [true]);
}
