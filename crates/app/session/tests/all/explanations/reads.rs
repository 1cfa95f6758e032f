//! Gets, lists and watches through the API server.

use super::{AESCBC, Scene, assert_explains, bare, encryption};
use protocol::{Config, Fault, Input};

const SECRET: &str = "kubectl create secret generic db --from-literal=password=hunter2";
const CONFIGMAPS: &str = "/api/v1/namespaces/default/configmaps";

fn restart_api_server(scene: &mut Scene) {
    scene.crash("kube-apiserver");
    scene.fault(Fault::Restart { process: "kube-apiserver".into() });
    scene.page.pass(10);
}

#[test]
fn get_through_a_follower() {
    let mut scene = Scene::led_by("m2").after("kubectl create configmap a; kubectl create configmap b");
    assert_explains!(scene.show("kubectl get configmap a -o yaml"));
}

#[test]
fn get_of_a_missing_object() {
    assert_explains!(Scene::new(bare()).show("kubectl get configmap none"));
}

#[test]
fn list() {
    assert_explains!(Scene::with_configmap().show("kubectl get configmaps"));
}

#[test]
fn list_of_five_thousand() {
    let object = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"c%s","namespace":"default"}}"#;
    let put = format!("printf 'put /registry/configmaps/default/c%s {object}\\n'");
    let fill = format!(
        "for i in $(seq 100 149); do {{ echo; {put} $(seq ${{i}}00 ${{i}}99 | sed p); echo; echo; }} | etcdctl txn; done > /dev/null"
    );
    let mut scene = Scene::new(Config { members: 1, ..bare() }).after(&fill);
    let id = scene.run(&format!("kubectl get --raw {CONFIGMAPS} | wc -c"));
    assert!(protocol::encode(&scene.explanation(id)).len() < 2_000);
    assert_explains!(scene.describe(id));
}

#[test]
fn read_with_aescbc() {
    let mut scene = Scene::new(Config { encryption: encryption(AESCBC), ..bare() }).after(SECRET);
    assert_explains!(scene.show("kubectl get secret db -o yaml"));
}

#[test]
fn read_with_kms() {
    let mut scene = Scene::with_kms("--watch-cache=false").after(SECRET);
    // A new server has to ask the plugin for the value's seed.
    restart_api_server(&mut scene);
    assert_explains!(scene.show("kubectl get secret db -o yaml"));
}

#[test]
fn value_that_cannot_be_decrypted() {
    let mut scene = Scene::new(Config { encryption: encryption(AESCBC), ..bare() }).after(SECRET);
    scene.page.input(Input::Encryption { config: encryption(&AESCBC.replace("key1", "key2")), server: None });
    scene.page.pass(30);
    assert_explains!(scene.show("kubectl get secret db"));
}

#[test]
fn watch() {
    let mut scene = Scene::with_configmap();
    assert_explains!(scene.show(&format!("kubectl get --raw '{CONFIGMAPS}?watch=1&timeoutSeconds=1'")));
}

#[test]
fn expired_watch() {
    let mut scene = Scene::with_configmap();
    restart_api_server(&mut scene);
    assert_explains!(scene.show(&format!("kubectl get --raw '{CONFIGMAPS}?watch=1&resourceVersion=1'")));
}

/// The first two Events do not match, so the API server asks etcd for more until it has one.
#[test]
fn filtered_list_that_takes_several_ranges() {
    let event = r#"{"apiVersion":"v1","kind":"Event","metadata":{"name":"e%s"},"involvedObject":{"namespace":"default"}}"#;
    let mut scene = Scene::new(bare()).after(&format!("printf '{event}' 1 2 3 4 5 | kubectl create -f -"));
    let url = "/api/v1/namespaces/default/events?limit=1&fieldSelector=metadata.name!=e1,metadata.name!=e2";
    assert_explains!(scene.show(&format!("kubectl get --raw '{url}'")));
}

#[test]
fn a_request_names_the_watch_cache_of_its_resource() {
    let mut scene = Scene::new(bare());
    for (command, resource) in [
        ("kubectl get deployments", Some("deployments.apps")),
        ("kubectl create configmap a", Some("configmaps")),
        ("kubectl get events", None),
        ("etcdctl get a", None),
    ] {
        let id = scene.run(command);
        assert_eq!(scene.page.path(Some(id.0)).cached_resource.as_deref(), resource, "{command}");
    }
}
