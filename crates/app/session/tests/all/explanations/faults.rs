//! Requests that meet a crash, a partition or an interrupt.

use super::{Scene, assert_explains};
use protocol::{Fault, Input};
use sim::TraceId;
use trace::Stage;

const CREATE: &str = "kubectl create configmap a";

/// Sends a write to the leader, m1, and cuts its links to the followers until the client has an error.
fn write_to_an_isolated_leader(isolate: fn(&mut Scene, &str)) -> (Scene, TraceId) {
    let mut scene = Scene::led_by("m1");
    let id = scene.run_until(CREATE, Stage::Transformer);
    ["m2", "m3"].into_iter().for_each(|peer| isolate(&mut scene, peer));
    scene.page.idle(90);
    scene.page.pass(1);
    (scene, id)
}

#[test]
fn timeout_without_a_quorum() {
    let (mut scene, id) = write_to_an_isolated_leader(Scene::crash);
    assert_explains!(scene.describe(id));
}

#[test]
fn entry_that_is_committed_late() {
    let (mut scene, id) = write_to_an_isolated_leader(Scene::crash);
    scene.explanation(id);
    // m1 has the longer log, so only it can win the election.
    scene.fault(Fault::Restart { process: "m2".into() });
    scene.page.pass(10);
    assert_explains!(scene.describe(id));
}

#[test]
fn entry_that_is_overwritten() {
    let cut = |scene: &mut Scene, peer: &str| {
        scene.fault(Fault::Cut { from: "m1".into(), to: peer.into(), both: true })
    };
    let (mut scene, id) = write_to_an_isolated_leader(cut);
    assert_explains!(scene.describe(id));
}

#[test]
fn leader_crash_during_a_write() {
    let mut scene = Scene::led_by("m2");
    let id = scene.run_until(CREATE, Stage::Append);
    scene.crash("m2");
    scene.page.idle(90);
    scene.page.pass(5);
    assert_explains!(scene.describe(id));
}

#[test]
fn read_without_a_quorum() {
    let mut scene = Scene::led_by("m1");
    ["m2", "m3"].into_iter().for_each(|peer| scene.crash(peer));
    assert_explains!(scene.show("etcdctl get /k"));
}

#[test]
fn cancelled_write() {
    let mut scene = Scene::led_by("m1");
    let id = scene.run_until(CREATE, Stage::Decode);
    scene.page.input(Input::TermInterrupt { term: 1 });
    scene.page.pass(1);
    assert_explains!(scene.describe(id));
}

#[test]
fn cancelled_read() {
    let mut scene = Scene::led_by("m1");
    let id = scene.run_until("kubectl get namespace default", Stage::Route);
    scene.page.input(Input::TermInterrupt { term: 1 });
    scene.page.pass(1);
    assert_explains!(scene.describe(id));
}

#[test]
fn api_server_crash_before_the_transaction() {
    let mut scene = Scene::led_by("m1");
    let id = scene.run_until(CREATE, Stage::Convert);
    scene.crash("kube-apiserver");
    scene.page.pass(15);
    assert_explains!(scene.describe(id));
}

#[test]
fn api_server_crash_after_the_proposal() {
    let mut scene = Scene::led_by("m1");
    let id = scene.run_until(CREATE, Stage::Append);
    scene.crash("kube-apiserver");
    scene.page.pass(15);
    assert_explains!(scene.describe(id));
}

/// What etcd has received is not taken back.
#[test]
fn write_that_is_cancelled_after_its_proposal() {
    let mut scene = Scene::led_by("m1");
    let id = scene.run_until(CREATE, Stage::Quorum);
    scene.page.input(Input::TermInterrupt { term: 1 });
    scene.page.pass(1);
    assert_explains!(scene.describe(id));
}

#[test]
fn curl_that_gives_up() {
    let url = "https://127.0.0.1:6443/api/v1/namespaces?resourceVersion=9999";
    let command = format!("curl -m 1 -sk -H 'Authorization: Bearer etcdscope-admin' '{url}'");
    assert_explains!(Scene::led_by("m1").show(&command));
}

#[test]
fn delete_that_cannot_read_its_object() {
    let mut scene = Scene::led_by("m1").after("kubectl create configmap a");
    ["m2", "m3"].into_iter().for_each(|peer| scene.crash(peer));
    assert_explains!(scene.show("kubectl delete configmap a --wait=false"));
}
