//! Basic requests, the bytes that they store and the stages that they trace.

use crate::common::World;
use apimachinery::json::Json;
use trace::Stage;
use wire::http::Request;

const CM: &str =
    r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"cm1"},"data":{"a":"1","b":"2","empty":""}}"#;

#[test]
fn create_get_list() {
    let w = World::new();
    w.namespace("demo");
    let created = w.post("/api/v1/namespaces/demo/configmaps", CM);
    assert_eq!(created.str_at("metadata.namespace"), "demo");
    assert_eq!(created.str_at("metadata.managedFields[0].manager"), "t");
    assert_eq!(
        created.at("metadata.managedFields[0].fieldsV1").unwrap().to_text(),
        r#"{"f:data":{".":{},"f:a":{},"f:b":{},"f:empty":{}}}"#
    );
    let (value, revision) = w.stored("/registry/configmaps/demo/cm1").unwrap();
    assert!(value.starts_with(b"k8s\0\x0a\x0f\x0a\x02v1\x12\x09ConfigMap"));
    assert!(value.ends_with(b"\x1a\x00\x22\x00"));
    assert_eq!(created.str_at("metadata.resourceVersion"), revision.to_string());
    assert_eq!(w.get("/api/v1/namespaces/demo/configmaps/cm1"), created);
    let list = w.get("/api/v1/namespaces/demo/configmaps");
    assert_eq!(list.str_at("kind"), "ConfigMapList");
    assert_eq!(list.items_at("items").len(), 1);
    assert!(list.at("items[0].kind").is_none());
    let (status, e) = w.call("GET", "/api/v1/namespaces/demo/configmaps/nope", "");
    assert_eq!((status, e.str_at("message")), (404, "configmaps \"nope\" not found"));
    let (status, e) = w.call("POST", "/api/v1/namespaces/demo/configmaps", CM);
    assert_eq!((status, e.str_at("message")), (409, "configmaps \"cm1\" already exists"));
}

#[test]
fn watch_sees_create_update_delete() {
    let w = World::new();
    w.namespace("demo");
    let events = w.watch("/api/v1/namespaces/demo/configmaps?watch=1", 4, |w| {
        let mut cm = w.post("/api/v1/namespaces/demo/configmaps", CM);
        cm.set_at("data.a", Json::Str("2".into()));
        let (status, updated) = w.put("/api/v1/namespaces/demo/configmaps/cm1", &cm);
        assert_eq!(status, 200, "{}", updated.to_text());
        assert_eq!(w.put("/api/v1/namespaces/demo/configmaps/cm1", &cm).0, 409);
        let (status, _) = w.call("DELETE", "/api/v1/namespaces/demo/configmaps/cm1", "");
        assert_eq!(status, 200);
    });
    let types: Vec<&str> = events.iter().map(|e| e.str_at("type")).collect();
    assert_eq!(types, ["ADDED", "MODIFIED", "DELETED"]);
    let rv = |e: &Json| e.str_at("object.metadata.resourceVersion").parse::<u64>().unwrap();
    assert!(rv(&events[0]) < rv(&events[1]) && rv(&events[1]) < rv(&events[2]));
    assert_eq!(events[2].str_at("object.data.a"), "2");
}

#[test]
fn every_stage_is_in_the_trace() {
    let w = World::new();
    w.namespace("demo");
    let ctx = w.sim.trace().begin(trace::Request::http("POST", "cm"), trace::Client::Kubectl);
    let client = w.client.clone();
    let req = Request::new("POST", "/api/v1/namespaces/demo/configmaps")
        .with_header("Content-Type", "application/json")
        .with_body(CM.as_bytes().to_vec());
    let resp = w.sim.block_on(async move { client.request(Some(ctx), req).await }).unwrap().unwrap();
    assert_eq!(resp.status, 201);
    let trace = w.sim.trace().get(ctx.trace).unwrap();
    let seen: Vec<Stage> = trace.spans.iter().filter_map(|s| s.stage).collect();
    let wanted = [
        Stage::Http,
        Stage::Authn,
        Stage::Authz,
        Stage::Decode,
        Stage::Default,
        Stage::Mutate,
        Stage::Strategy,
        Stage::Validate,
        Stage::Admit,
        Stage::Storage,
        Stage::Convert,
        Stage::Codec,
        Stage::Transformer,
        Stage::ClientTxn,
        Stage::TxnResponse,
        Stage::Response,
    ];
    let order: Vec<Stage> = seen.iter().copied().filter(|s| wanted.contains(s)).collect();
    assert_eq!(order, wanted);
}

#[test]
fn a_fresh_server_writes_its_bootstrap_objects() {
    let w = World::new();
    w.sleep(1);
    let count = |path: &str| w.get(path).items_at("items").len();
    assert_eq!(count("/apis/rbac.authorization.k8s.io/v1/clusterroles"), 73);
    assert_eq!(count("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings"), 54);
    assert_eq!(count("/apis/apiregistration.k8s.io/v1/apiservices"), 22);
    assert_eq!(count("/api/v1/namespaces"), 4);
    let svc = w.get("/api/v1/namespaces/default/services/kubernetes");
    assert_eq!(svc.str_at("spec.clusterIP"), "10.96.0.1");
    let ip = w.get("/apis/networking.k8s.io/v1/ipaddresses/10.96.0.1");
    assert_eq!(ip.str_at("spec.parentRef.name"), "kubernetes");
    let (range, revision) = w.stored("/registry/ranges/servicenodeports").unwrap();
    assert!(revision > 1);
    // Recorded from kube-apiserver 1.36.2.
    assert_eq!(
        hex(&range),
        "6b3873000a150a027631120f52616e6765416c6c6f636174696f6e12210a100a0012001a0022002a00320038004200120b33303030302d33323736371a001a002200"
    );
    let (lease, _) = w.stored("/registry/masterleases/192.168.0.10").unwrap();
    assert!(lease.starts_with(b"k8s\0"));
    let (apiservice, _) = w.stored("/registry/apiregistration.k8s.io/apiservices/v1.apps").unwrap();
    assert!(apiservice.starts_with(br#"{"kind":"APIService","apiVersion":"apiregistration.k8s.io/v1","metadata":{"name":"v1.apps","uid":"#));
    assert!(apiservice.ends_with(b"\n"));
}

fn hex(b: &[u8]) -> String {
    b.iter().map(|x| format!("{x:02x}")).collect()
}

#[test]
fn a_binding_assigns_a_pod_once() {
    let w = World::with(&["--disable-admission-plugins=ServiceAccount"], &[]);
    let pods = "/api/v1/namespaces/default/pods";
    w.post(
        pods,
        r#"{"apiVersion":"v1","kind":"Pod","metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"nginx"}]}}"#,
    );
    let body = r#"{"apiVersion":"v1","kind":"Binding","metadata":{"name":"p"},"target":{"kind":"Node","name":"n1"}}"#;
    w.post(&format!("{pods}/p/binding"), body);
    let pod = w.get(&format!("{pods}/p"));
    assert_eq!(pod.str_at("spec.nodeName"), "n1");
    assert_eq!(pod.str_at("status.conditions[0].type"), "PodScheduled");
    assert_eq!(pod.items_at("metadata.managedFields").len(), 1);
    let (code, again) = w.call("POST", &format!("{pods}/p/binding"), body);
    assert_eq!(code, 409);
    assert_eq!(
        again.str_at("message"),
        "Operation cannot be fulfilled on pods/binding \"p\": pod p is already assigned to node \"n1\""
    );
}

#[test]
fn a_webhook_that_upstream_could_reach_is_reported_as_not_modelled() {
    for (policy, status) in [("Fail", 500), ("Ignore", 201)] {
        let w = World::new();
        let configuration = format!(
            r#"{{"metadata":{{"name":"h"}},"webhooks":[{{"name":"a.example.com","failurePolicy":"{policy}",
            "rules":[{{"apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["configmaps"]}}],
            "clientConfig":{{"url":"https://example.com"}},"admissionReviewVersions":["v1"],"sideEffects":"None"}}]}}"#
        );
        w.post("/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations", &configuration);
        w.sleep(1);
        let request = Request::new("POST", "/api/v1/namespaces/default/configmaps");
        let response = w.request(request.with_header("Content-Type", "application/json").with_body(CM));
        let text = response.header("warning").map_or(String::from_utf8_lossy(&response.body), Into::into);
        assert_eq!(response.status, status);
        assert!(text.contains("not modelled here: admission webhook servers"), "{text}");
    }
}
