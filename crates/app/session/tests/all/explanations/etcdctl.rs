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

#[test]
fn etcdctl_member_add() {
    let mut scene = scene();
    assert_explains!(scene.show("etcdctl member add m4 --learner --peer-urls http://127.0.0.1:9999"));
}

#[test]
fn etcdctl_member_list() {
    assert_explains!(scene().show("etcdctl member list"));
}

#[test]
fn etcdctl_alarm_list() {
    assert_explains!(scene().show("etcdctl alarm list"));
}

#[test]
fn etcdctl_compaction() {
    assert_explains!(scene().show("etcdctl compaction 100"));
}

#[test]
fn etcdctl_get_of_a_compacted_revision() {
    assert_explains!(scene().after("etcdctl compaction 100").show("etcdctl get /k --rev 99"));
}

#[test]
fn etcdctl_get_of_a_future_revision() {
    assert_explains!(scene().show("etcdctl get /k --rev 999"));
}

#[test]
fn etcdctl_get_with_a_filter() {
    assert_explains!(scene().show("etcdctl get /k --min-mod-rev 999"));
}

#[test]
fn etcdctl_lease_revoke() {
    let mut scene =
        scene().after("id=$(etcdctl lease grant 60 | cut -d' ' -f2); etcdctl put /k 2 --lease $id");
    assert_explains!(scene.show("etcdctl lease revoke $id"));
}

#[test]
fn etcdctl_without_a_connection() {
    assert_explains!(scene().show("ETCDCTL_ENDPOINTS=127.0.0.1:1 etcdctl put /k 2"));
}

#[test]
fn etcdctl_put_of_a_value_that_the_api_server_cannot_read() {
    assert_explains!(scene().show("etcdctl put /registry/configmaps/default/z junk"));
}
