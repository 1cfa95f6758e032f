//! Lists and watches that the watch cache serves from its indexes and snapshots.

use crate::common::World;
use apimachinery::json::Json;

const PODS: &str = "/api/v1/namespaces/default/pods";

/// Starts a server with the Pods `a` and `c` on node `n1`, `b` on `n2`, and `d` on none.
fn world() -> World {
    let w = World::with(&["--disable-admission-plugins=ServiceAccount"], &[]);
    w.namespace("default");
    for (name, node) in [("a", "n1"), ("b", "n2"), ("c", "n1"), ("d", "")] {
        create(&w, name, node);
    }
    w.sleep(1);
    w
}

fn create(w: &World, name: &str, node: &str) {
    let spec = format!(r#"{{"nodeName":"{node}","containers":[{{"name":"c","image":"x"}}]}}"#);
    w.post(PODS, &format!(r#"{{"metadata":{{"name":"{name}"}},"spec":{spec}}}"#));
}

fn delete(w: &World, name: &str) {
    assert_eq!(w.call("DELETE", &format!("{PODS}/{name}?gracePeriodSeconds=0"), "").0, 200);
}

fn bind(w: &World, name: &str, node: &str) {
    let binding = format!(r#"{{"metadata":{{"name":"{name}"}},"target":{{"kind":"Node","name":"{node}"}}}}"#);
    w.post(&format!("{PODS}/{name}/binding"), &binding);
}

fn names(list: &Json) -> Vec<&str> {
    list.items_at("items").iter().map(|pod| pod.str_at("metadata.name")).collect()
}

fn events(w: &World, selector: &str, count: usize, change: fn(&World)) -> Vec<String> {
    let events = w.watch(&format!("/api/v1/pods?watch=1&fieldSelector={selector}"), count, change);
    events.iter().map(|e| format!("{} {}", e.str_at("type"), e.str_at("object.metadata.name"))).collect()
}

#[test]
fn a_list_by_node_examines_only_that_nodes_pods() {
    let w = world();
    bind(&w, "d", "n1");
    delete(&w, "a");
    assert_eq!(names(&w.get("/api/v1/pods?fieldSelector=spec.nodeName=n1")), ["c", "d"]);
    assert_eq!(names(&w.get("/api/v1/pods?fieldSelector=spec.nodeName=")), [""; 0]);
    let line = r#"apiserver_storage_list_fetched_objects_total{group="",index="f:spec.nodeName",resource="pods",storage="watchcache"} 2"#;
    assert!(w.server.metrics().render().lines().any(|found| found == line));
}

#[test]
fn a_watch_by_node_sees_pods_arrive_and_leave() {
    let seen = events(&world(), "spec.nodeName=n2", 3, |w| {
        create(w, "e", "n1");
        bind(w, "d", "n2");
        delete(w, "b");
    });
    assert_eq!([&seen[0], &seen[1]], ["ADDED b", "ADDED d"]);
    assert!(seen[2].ends_with(" b"), "{seen:?}");
}

#[test]
fn a_watch_of_unscheduled_pods_receives_events() {
    let seen = events(&world(), "spec.nodeName=", 3, |w| {
        create(w, "e", "");
        bind(w, "d", "n2");
    });
    assert_eq!(seen, ["ADDED d", "ADDED e", "DELETED d"]);
}

#[test]
fn a_watch_by_name_spans_namespaces() {
    let seen =
        events(&world(), "metadata.name=f", 1, |w| ["e", "f"].iter().for_each(|name| create(w, name, "")));
    assert_eq!(seen, ["ADDED f"]);
}

#[test]
fn a_continued_list_undoes_later_changes() {
    let w = world();
    let first = w.get(&format!("{PODS}?limit=1"));
    assert_eq!((names(&first), first.int_at("metadata.remainingItemCount")), (vec!["a"], Some(3)));
    for name in ["a", "b"] {
        delete(&w, name);
    }
    create(&w, "bb", "");
    bind(&w, "d", "n1");
    w.sleep(1);
    let next = |page: &Json| w.get(&format!("{PODS}?limit=2&continue={}", page.str_at("metadata.continue")));
    let second = next(&first);
    assert_eq!((names(&second), second.int_at("metadata.remainingItemCount")), (vec!["b", "c"], Some(1)));
    let third = next(&second);
    assert_eq!((names(&third), third.str_at("items[0].spec.nodeName")), (vec!["d"], ""));
}
