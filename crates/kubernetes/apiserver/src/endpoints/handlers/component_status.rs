//! `componentstatuses`: probes etcd, the scheduler and the controller manager on each request.

use crate::endpoints::Call;
use crate::endpoints::response::{self, page_not_found};
use crate::endpoints::scope::Scope;
use apimachinery::catalog::Gvk;
use apimachinery::errors::ApiError;
use apimachinery::types::corev1::{ComponentCondition, ComponentStatus};
use apimachinery::types::metav1::ObjectMeta;
use sim::{Duration, Process};
use std::rc::Rc;
use storage::{ListResult, Object};
use wire::etcdserverpb::RangeRequest;
use wire::http::{Request, Response};

const PORTS: [(&str, u16); 2] = [("controller-manager", 10257), ("scheduler", 10259)];
/// The `TLSHandshakeTimeout` of Go's default transport.
const PROBE_TIMEOUT: Duration = Duration::from_secs(10);

fn status(name: &str, healthy: bool, message: &str) -> Object {
    let status = if healthy { "True" } else { "False" };
    let condition = ComponentCondition::new().with_type("Healthy").with_status(status).with_message(message);
    ComponentStatus::new().with_metadata(ObjectMeta::named("", name)).with_conditions([condition]).into()
}

/// Requests `/healthz`, to which any process that runs responds with success. The error is worded as by Go.
async fn probe(process: &Process, addr: &str) -> Result<(), String> {
    let config = tls::ClientConfig { trust: tls::Trust::Any, ..tls::ClientConfig::default() };
    let refused = |_| format!("dial tcp {addr}: connect: connection refused");
    let conn = tls::dial(process, addr, Some(&config)).await.map_err(refused)?;
    let _ = conn.send(Request::new("GET", "/healthz").encode(), None).await; // a failure also ends `recv`
    conn.recv().await.map(drop).ok_or_else(|| "EOF".into())
}

async fn all(call: &Call) -> Vec<Object> {
    let env = &call.deps.env;
    let mut out = Vec::new();
    for (name, port) in PORTS {
        let addr = format!("127.0.0.1:{port}");
        let probed = env.sim.timeout(PROBE_TIMEOUT, probe(&env.process, &addr)).await;
        out.push(match probed.unwrap_or_else(|_| Err("net/http: TLS handshake timeout".into())) {
            Ok(()) => status(name, true, "ok"),
            Err(cause) => status(name, false, &format!("Get \"https://{addr}/healthz\": {cause}")),
        });
    }
    let probe = RangeRequest {
        key: format!("{}/health", call.deps.flags.etcd_prefix).into_bytes().into(),
        ..Default::default()
    };
    let etcd = call.deps.etcd.range(call.ctx, probe).await;
    let message = etcd.as_ref().err().map_or_else(|| "ok".to_owned(), storage::etcd_error_message);
    out.push(status("etcd-0", etcd.is_ok(), &message));
    out
}

/// Serves `componentstatuses`. Returns `None` for any other resource.
pub async fn handle(call: &Call) -> Result<Option<Response>, ApiError> {
    let info = &call.info;
    if !info.group.is_empty() || info.version != "v1" || info.resource != "componentstatuses" {
        return Ok(None);
    }
    if !["get", "list"].contains(&info.verb.as_str()) {
        return Err(ApiError::method_not_allowed());
    }
    call.warn("v1 ComponentStatus is deprecated in v1.19+");
    let Some(registry) = call.deps.registries.get("", "configmaps") else {
        return Ok(Some(page_not_found()));
    };
    let gvk = Gvk::new("", "v1", "ComponentStatus");
    let scope = Scope { registry, gvk, subresource_gvk: None, verbs: Vec::new() };
    let output = call.output(&scope)?;
    let found = all(call).await;
    if info.verb == "get" {
        let one = found.into_iter().find(|o| o.name() == info.name);
        let one = one.ok_or_else(|| ApiError::not_found("", "componentstatus", &info.name))?;
        return response::object(call, &scope, output, 200, &one).await.map(Some);
    }
    let items = found.into_iter().map(Rc::new).collect();
    let list = ListResult { items, ..ListResult::default() };
    response::list(call, &scope, output, &list).await.map(Some)
}
