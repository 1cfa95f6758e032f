//! Requests that go straight to etcd.

use super::{Scene, assert_explains};

fn scene() -> Scene {
    Scene::led_by("m2").after("etcdctl put /k 1; etcdctl put /l 1")
}

#[test]
fn etcdctl_put() {
    let mut scene = scene();
    scene.page.type_line(2, "etcdctl watch /k");
    scene.page.pass(1);
    scene.page.type_line(1, "etcdctl put /k 2");
    scene.page.pass(1);
    assert_explains!(scene.describe(scene.newest(|t| t.request.verb() == "put")));
}

#[test]
fn etcdctl_get() {
    assert_explains!(scene().show("etcdctl get /k"));
}

#[test]
fn etcdctl_del() {
    assert_explains!(scene().show("etcdctl del /k /m"));
}

#[test]
fn etcdctl_txn() {
    let txn = r#"printf 'value("/k") = "0"\n\nput /k 2\n\nput /failed 1\n\n' | etcdctl txn"#;
    assert_explains!(scene().show(txn));
}

#[test]
fn etcdctl_watch() {
    let mut scene = scene();
    scene.page.type_line(1, "etcdctl watch /k");
    scene.page.pass(1);
    assert_explains!(scene.describe(scene.newest(|t| t.request.verb() == "watch")));
}

#[test]
fn etcdctl_endpoint_status() {
    assert_explains!(scene().show("etcdctl endpoint status"));
}
