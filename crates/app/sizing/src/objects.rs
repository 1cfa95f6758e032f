//! The generated objects and the requests for them. Names have a fixed width, so that the objects of one
//! resource have the same size in every cluster.

use protocol::sizing::Resource;
use sim::Duration;
use upstream::KUBERNETES;
use wire::http::Request;

/// The namespace of ConfigMaps, Secrets and custom resources.
pub const SHARED_NAMESPACE: &str = "load-shared";
const CONFIGMAP_BYTES: usize = 4096;
const SECRET_BYTES: usize = 2048;
/// Owners are not looked up, because no garbage collector runs.
const OWNER_UID: &str = "5a1e0000-0000-4000-8000-000000000000";
const LEASES: &str = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
const PROTOBUF: &str = "application/vnd.kubernetes.protobuf";

/// Returns the prefix of the etcd keys of a resource's generated objects, and of no others.
pub fn key_prefix(resource: Resource) -> &'static str {
    match resource {
        Resource::Nodes => "/registry/minions/",
        Resource::Leases => "/registry/leases/kube-node-lease/",
        Resource::Pods => "/registry/pods/load-",
        Resource::ConfigMaps => "/registry/configmaps/load-",
        Resource::Secrets => "/registry/secrets/load-",
        Resource::Widgets => "/registry/example.com/widgets/load-",
    }
}

/// Builds a request. The user agent names the field manager, which is stored.
fn request(method: &str, target: impl Into<String>) -> Request {
    // Like client-go for built-in kinds; custom resources fall back to JSON.
    Request::new(method, target)
        .with_header("User-Agent", "load-generator")
        .with_header("Accept", format!("{PROTOBUF}, application/json"))
}

fn post(target: impl Into<String>, body: String) -> Request {
    request("POST", target).with_header("Content-Type", "application/json").with_body(body)
}

/// Updates are merge patches, so that no request depends on an earlier response.
fn patch(target: String, body: String) -> Request {
    request("PATCH", target).with_header("Content-Type", "application/merge-patch+json").with_body(body)
}

fn node_name(node: u32) -> String {
    format!("node-{node:04}")
}

pub fn pod_namespace(index: u32) -> String {
    format!("load-{index:04}")
}

pub fn create_namespace(name: &str) -> Request {
    post("/api/v1/namespaces", format!(r#"{{"metadata":{{"name":"{name}"}}}}"#))
}

/// Creates the ServiceAccount that Pods need, in place of the controller manager.
pub fn create_service_account(namespace: &str) -> Request {
    post(
        format!("/api/v1/namespaces/{namespace}/serviceaccounts"),
        r#"{"metadata":{"name":"default"}}"#.into(),
    )
}

pub fn create_node(node: u32) -> Request {
    let body = include_str!("../data/node.json").replace("NAME", &node_name(node));
    let body = body.replace("VERSION", &KUBERNETES.to_string());
    post("/api/v1/nodes", body)
}

/// Reads a Node as node agents do, with `resourceVersion=0`, which the watch cache can serve.
pub fn get_node(node: u32) -> Request {
    request("GET", format!("/api/v1/nodes/{}?resourceVersion=0", node_name(node)))
}

/// Formats a time on the first day of 2026 as a MicroTime.
fn renew_time(at: Duration) -> String {
    let s = at.as_secs();
    format!("2026-01-01T{:02}:{:02}:{:02}.{:06}Z", s / 3600, s / 60 % 60, s % 60, at.subsec_micros())
}

pub fn create_lease(node: u32) -> Request {
    let (name, time) = (node_name(node), renew_time(Duration::ZERO));
    let owner = format!(r#"{{"apiVersion":"v1","kind":"Node","name":"{name}","uid":"{OWNER_UID}"}}"#);
    let spec = format!(r#"{{"holderIdentity":"{name}","leaseDurationSeconds":40,"renewTime":"{time}"}}"#);
    post(LEASES, format!(r#"{{"metadata":{{"name":"{name}","ownerReferences":[{owner}]}},"spec":{spec}}}"#))
}

pub fn renew_lease(node: u32, at: Duration) -> Request {
    let body = format!(r#"{{"spec":{{"renewTime":"{}"}}}}"#, renew_time(at));
    patch(format!("{LEASES}/{}", node_name(node)), body)
}

/// Creates a Pod that is already bound to a node.
pub fn create_pod(namespace: &str, id: u64, node: u32) -> Request {
    let body = include_str!("../data/pod.json")
        .replace("NAME", &format!("web-{id:08}"))
        .replace("OWNER", OWNER_UID)
        .replace("NODE", &node_name(node));
    post(format!("/api/v1/namespaces/{namespace}/pods"), body)
}

/// Deletes a Pod without waiting for a kubelet.
pub fn delete_pod(namespace: &str, id: u64) -> Request {
    request("DELETE", format!("/api/v1/namespaces/{namespace}/pods/web-{id:08}?gracePeriodSeconds=0"))
}

/// Lists a namespace's Pods with a consistent read, as `kubectl get pods` does.
pub fn list_pods(namespace: &str) -> Request {
    request("GET", format!("/api/v1/namespaces/{namespace}/pods?limit=500"))
}

/// Watches the Pods of one node, or all Pods, from now on and for longer than any run.
pub fn watch_pods(node: Option<u32>) -> Request {
    let selector = node.map_or(String::new(), |n| format!("&fieldSelector=spec.nodeName%3D{}", node_name(n)));
    let start = "sendInitialEvents=false&resourceVersionMatch=NotOlderThan";
    request("GET", format!("/api/v1/pods?watch=true&{start}&timeoutSeconds=86400{selector}"))
}

/// Returns the collection's path and the `data` field of a ConfigMap or Secret in its `version`th state.
fn data(resource: Resource, version: u64) -> (String, String) {
    let (field, bytes) =
        if resource == Resource::Secrets { ("stringData", SECRET_BYTES) } else { ("data", CONFIGMAP_BYTES) };
    let path = format!("/api/v1/namespaces/{SHARED_NAMESPACE}/{}", resource.name());
    (path, format!(r#""{field}":{{"value":"{version:08}{}"}}"#, "x".repeat(bytes - 8)))
}

/// Creates a ConfigMap or a Secret.
pub fn create_data(resource: Resource, index: u32) -> Request {
    let (path, data) = data(resource, 0);
    post(path, format!(r#"{{"metadata":{{"name":"app-{index:05}"}},{data}}}"#))
}

/// Replaces the value of a ConfigMap or a Secret.
pub fn update_data(resource: Resource, index: u32, version: u64) -> Request {
    let (path, data) = data(resource, version);
    patch(format!("{path}/app-{index:05}"), format!("{{{data}}}"))
}

pub fn create_widget_definition() -> Request {
    post("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", include_str!("../data/crd.json").into())
}

pub fn create_widget(index: u32, bytes: u32) -> Request {
    let head =
        format!(r#""apiVersion":"example.com/v1","kind":"Widget","metadata":{{"name":"w-{index:06}"}}"#);
    let body = format!(r#"{{{head},"spec":{{"data":"{}"}}}}"#, "x".repeat(bytes as usize));
    post(format!("/apis/example.com/v1/namespaces/{SHARED_NAMESPACE}/widgets"), body)
}
