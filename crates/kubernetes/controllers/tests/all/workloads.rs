//! Deployments, ReplicaSets, garbage collection and the end of namespaces, with the real API server and etcd.

use crate::common::World;
use apimachinery::json::Json;
use controllers::Config;
use controllers::kubelet::Profile;

pub const DEPLOYMENTS: &str = "/apis/apps/v1/namespaces/default/deployments";
const SETS: &str = "/apis/apps/v1/namespaces/default/replicasets";
pub const PODS: &str = "/api/v1/namespaces/default/pods";

pub fn deployment(image: &str, replicas: u32, more: &str) -> String {
    format!(
        r#"{{"apiVersion":"apps/v1","kind":"Deployment","metadata":{{"name":"web","labels":{{"app":"web"}}}},
        "spec":{{"replicas":{replicas},"selector":{{"matchLabels":{{"app":"web"}}}},{more}
        "template":{{"metadata":{{"labels":{{"app":"web"}}}},"spec":{{"containers":[{{"name":"nginx","image":"{image}"}}]}}}}}}}}"#
    )
}

fn reason<'a>(d: &'a Json, kind: &str) -> &'a str {
    let of = |c: &&Json| c.str_at("type") == kind;
    d.items_at("status.conditions").iter().find(of).map_or("", |c| c.str_at("reason"))
}

pub fn rolled_out(d: &Json, replicas: i64) -> bool {
    d.at("status.observedGeneration") == d.at("metadata.generation")
        && ["updatedReplicas", "replicas", "availableReplicas"]
            .iter()
            .all(|f| d.int_at(&format!("status.{f}")).unwrap_or(0) == replicas)
}

pub fn names(list: &Json) -> Vec<&str> {
    list.items_at("items").iter().map(|o| o.str_at("metadata.name")).collect()
}

fn messages(w: &World, reason: &str) -> Vec<String> {
    let events = w.get("/api/v1/namespaces/default/events");
    let of = |e: &&Json| e.str_at("reason") == reason;
    events.items_at("items").iter().filter(of).map(|e| e.str_at("message").to_owned()).collect()
}

#[test]
fn deployment_rolls_out_updates_and_scales() {
    let w = World::new(Config::default());
    w.post(DEPLOYMENTS, &deployment("nginx", 3, ""));
    let path = format!("{DEPLOYMENTS}/web");
    let d = w.poll(&path, |d| rolled_out(d, 3));
    assert_eq!(d.str_at("metadata.annotations[\"deployment.kubernetes.io/revision\"]"), "1");
    assert_eq!(reason(&d, "Available"), "MinimumReplicasAvailable");
    let done = w.poll(&path, |d| reason(d, "Progressing") == "NewReplicaSetAvailable");
    let progressing = &done.items_at("status.conditions")[1];
    assert_eq!(progressing.str_at("message"), "ReplicaSet \"web-5fc9f4bf66\" has successfully progressed.");
    let sets = w.get(SETS);
    assert_eq!(names(&sets), ["web-5fc9f4bf66"]);
    let annotation = |s: &Json, name: &str| {
        s.str_at(&format!("metadata.annotations[\"deployment.kubernetes.io/{name}\"]")).to_owned()
    };
    let set = &sets.items_at("items")[0];
    assert_eq!([annotation(set, "desired-replicas"), annotation(set, "max-replicas")], ["3", "4"]);
    assert_eq!(messages(&w, "ScalingReplicaSet"), ["Scaled up replica set web-5fc9f4bf66 from 0 to 3"]);
    assert_eq!(messages(&w, "SuccessfulCreate").len(), 3);

    let image = r#"{"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"nginx:2"}]}}}}"#;
    assert_eq!(w.call("PATCH", &path, image).0, 200);
    w.poll(&path, |d| rolled_out(d, 3) && reason(d, "Progressing") == "NewReplicaSetAvailable");
    let sets = w.get(SETS);
    let mut wanted: Vec<(String, Option<i64>)> = sets
        .items_at("items")
        .iter()
        .map(|s| (annotation(s, "revision"), s.int_at("spec.replicas")))
        .collect();
    wanted.sort();
    assert_eq!(wanted, [("1".to_owned(), Some(0)), ("2".to_owned(), Some(3))]);

    assert_eq!(w.call("PATCH", &path, r#"{"spec":{"replicas":1}}"#).0, 200);
    w.poll(&path, |d| rolled_out(d, 1));
    w.sleep(40_000);
    assert_eq!(names(&w.get(PODS)).len(), 1);

    // Nothing polls: an hour later no controller has written anything.
    let before = w.get(&path);
    w.sleep(3_600_000);
    assert_eq!(w.get(&path).at("metadata.resourceVersion"), before.at("metadata.resourceVersion"));

    // In the background: the Deployment goes first, then what it owned.
    w.delete(&path, "");
    w.poll(SETS, |l| names(l).is_empty());
    w.poll(PODS, |l| names(l).is_empty());
}

#[test]
fn recreate_waits_for_the_old_pods() {
    let w = World::new(Config::default());
    w.post(DEPLOYMENTS, &deployment("nginx", 2, r#""strategy":{"type":"Recreate"},"#));
    let path = format!("{DEPLOYMENTS}/web");
    w.poll(&path, |d| rolled_out(d, 2));
    let image = r#"{"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"nginx:2"}]}}}}"#;
    w.call("PATCH", &path, image);
    w.poll(&path, |d| rolled_out(d, 2) && d.int_at("status.observedGeneration") == Some(2));
    // Old Pods have ended, though they may not be gone yet.
    let images: Vec<String> = w
        .get(PODS)
        .items_at("items")
        .iter()
        .filter(|p| !matches!(p.str_at("status.phase"), "Succeeded" | "Failed"))
        .map(|p| p.str_at("spec.containers[0].image").to_owned())
        .collect();
    assert_eq!(images, ["nginx:2", "nginx:2"]);
}

#[test]
fn deletion_propagation_policies() {
    let w = World::new(Config { nodes: 0, ..Config::default() });
    let path = format!("{DEPLOYMENTS}/web");
    w.post(DEPLOYMENTS, &deployment("nginx", 1, ""));
    w.poll(PODS, |l| names(l).len() == 1);
    w.delete(&path, r#"{"propagationPolicy":"Orphan"}"#);
    w.poll(&path, |d| d.int_at("code") == Some(404));
    let set = w.get(SETS).items_at("items")[0].clone();
    assert_eq!(set.at("metadata.ownerReferences"), None);

    // A new Deployment adopts it.
    w.post(DEPLOYMENTS, &deployment("nginx", 1, ""));
    w.poll(SETS, |l| l.str_at("items[0].metadata.ownerReferences[0].kind") == "Deployment");
    let deleting = w.delete(&path, r#"{"propagationPolicy":"Foreground"}"#);
    assert_eq!(deleting.str_at("metadata.finalizers[0]"), "foregroundDeletion");
    w.poll(&path, |d| d.int_at("code") == Some(404));
    assert_eq!((names(&w.get(SETS)).len(), names(&w.get(PODS)).len()), (0, 0));
}

#[test]
fn namespace_contents_are_deleted_first() {
    let w = World::new(Config { nodes: 0, ..Config::default() });
    w.post("/api/v1/namespaces", r#"{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"team"}}"#);
    let maps = "/api/v1/namespaces/team/configmaps";
    w.post(maps, r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"c","finalizers":["a.b/c"]}}"#);
    w.delete("/api/v1/namespaces/team", "");
    let stuck = w.poll("/api/v1/namespaces/team", |n| !n.items_at("status.conditions").is_empty());
    let message = |kind: &str| {
        let of = |c: &&Json| c.str_at("type") == kind;
        stuck.items_at("status.conditions").iter().find(of).map_or("", |c| c.str_at("message")).to_owned()
    };
    assert_eq!(
        message("NamespaceContentRemaining"),
        "Some resources are remaining: configmaps. has 1 resource instances"
    );
    assert_eq!(
        message("NamespaceFinalizersRemaining"),
        "Some content in the namespace has finalizers remaining: a.b/c in 1 resource instances"
    );
    assert_eq!(w.call("PATCH", &format!("{maps}/c"), r#"{"metadata":{"finalizers":null}}"#).0, 200);
    w.poll("/api/v1/namespaces/team", |n| n.int_at("code") == Some(404));
}

#[test]
fn job_completes_and_is_deleted_after_its_ttl() {
    let w = World::new(Config { kubelet: Profile::Full, ..Config::default() });
    let jobs = "/apis/batch/v1/namespaces/default/jobs";
    let job = |name: &str, command: &str| {
        format!(
            r#"{{"apiVersion":"batch/v1","kind":"Job","metadata":{{"name":"{name}"}},"spec":{{"backoffLimit":1,
            "ttlSecondsAfterFinished":30,"template":{{"spec":{{"restartPolicy":"Never","containers":[{{"name":"c",
            "image":"busybox","command":["sh","-c","{command}"]}}]}}}}}}}}"#
        )
    };
    w.post(jobs, &job("good", "sleep 5"));
    w.post(jobs, &job("bad", "exit 3"));
    let good = w.poll(&format!("{jobs}/good"), |j| reason(j, "Complete") == "CompletionsReached");
    assert_eq!(good.int_at("status.succeeded"), Some(1));
    let bad = w.poll(&format!("{jobs}/bad"), |j| reason(j, "Failed") == "BackoffLimitExceeded");
    assert_eq!(bad.int_at("status.failed"), Some(2));
    let pods = w.get(PODS);
    let codes: Vec<Option<i64>> = pods
        .items_at("items")
        .iter()
        .map(|p| p.int_at("status.containerStatuses[0].state.terminated.exitCode"))
        .collect();
    assert_eq!(codes, [Some(3), Some(3), Some(0)]);
    w.sleep(40_000);
    assert!(names(&w.get(jobs)).is_empty() && names(&w.get(PODS)).is_empty());
}

#[test]
fn orphaned_pod_is_collected() {
    let w = World::new(Config { nodes: 0, ..Config::default() });
    w.pod("lost", r#""nodeName":"nowhere","containers":[{"name":"c","image":"nginx"}]"#);
    w.sleep(30_000);
    assert_eq!(names(&w.get(PODS)), ["lost"]);
    w.sleep(40_000);
    assert!(names(&w.get(PODS)).is_empty());
}
