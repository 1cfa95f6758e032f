//! `componentstatuses`: probes etcd, the scheduler and the controller manager on each request.

use crate::endpoints::Call;
use crate::endpoints::response::{self, page_not_found};
use crate::endpoints::scope::Scope;
use crate::request::ListQuery;
use apimachinery::catalog::Gvk;
use apimachinery::errors::ApiError;
use apimachinery::types::corev1::{ComponentCondition, ComponentStatus};
use apimachinery::types::metav1::ObjectMeta;
use futures::future::join_all;
use sim::{Duration, Process};
use std::rc::Rc;
use storage::{ListResult, Object};
use wire::etcdserverpb::{RangeRequest, StatusRequest};
use wire::http::{Request, Response};

/// How a component is probed.
#[derive(Clone, Copy)]
enum Probe {
    /// A request to this local port.
    Https(u16),
    Etcd,
}

const COMPONENTS: [(&str, Probe); 3] = [
    ("controller-manager", Probe::Https(10257)),
    ("scheduler", Probe::Https(10259)),
    ("etcd-0", Probe::Etcd),
];
/// The `TLSHandshakeTimeout` of Go's default transport.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);
/// The time to connect to etcd (`dialTimeout`), and again to read from it (`probeTimeOut`).
const ETCD_TIMEOUT: Duration = Duration::from_secs(20);

/// Requests `/healthz`, to which any process that runs responds with success. The error is worded as by Go.
async fn request_health(process: &Process, addr: &str) -> Result<(), String> {
    let config = tls::ClientConfig { trust: tls::Trust::Any, ..tls::ClientConfig::default() };
    let refused = |_| format!("dial tcp {addr}: connect: connection refused");
    let conn = tls::dial(process, addr, Some(&config)).await.map_err(refused)?;
    let _ = conn.send(Request::new("GET", "/healthz").encode(), None).await; // a failure also ends `recv`
    conn.recv().await.map(drop).ok_or_else(|| "EOF".into())
}

/// Reads `PREFIX/health`, which needs a quorum (`EtcdServer.DoServerCheck`).
async fn probe_etcd(call: &Call) -> Result<(), String> {
    const TIMEOUT: &str = "context deadline exceeded";
    let (sim, etcd) = (&call.deps.env.sim, &call.deps.etcd);
    // Upstream opens a connection for each probe. Like its handshake, this needs only a running member.
    if sim.timeout(ETCD_TIMEOUT, etcd.status(None, StatusRequest {})).await.is_err() {
        return Err(format!("etcd grpc connection not ready: {TIMEOUT}"));
    }
    let key = format!("{}/health", call.deps.flags.etcd_prefix).into_bytes().into();
    let read = etcd.range(call.ctx, RangeRequest { key, ..RangeRequest::default() });
    let cause = match sim.timeout(ETCD_TIMEOUT, read).await {
        Ok(Ok(_)) => return Ok(()),
        Ok(Err(status)) => storage::etcd_error_message(&status),
        Err(_) => TIMEOUT.to_owned(),
    };
    Err(format!("error getting data from etcd: {cause}"))
}

/// Probes one component (`getComponentStatus`). The failure of a request is a message, and that of etcd an error.
async fn check(call: &Call, (name, probe): (&str, Probe)) -> Object {
    let env = &call.deps.env;
    let unhealthy = ComponentCondition::new().with_status("False");
    let result = match probe {
        Probe::Etcd => probe_etcd(call).await.map_err(|error| unhealthy.with_error(error.as_str())),
        Probe::Https(port) => {
            let addr = format!("127.0.0.1:{port}");
            let probed = env.sim.timeout(HANDSHAKE_TIMEOUT, request_health(&env.process, &addr)).await;
            let probed = probed.unwrap_or_else(|_| Err("net/http: TLS handshake timeout".into()));
            probed.map_err(|cause| unhealthy.with_message(format!("Get \"https://{addr}/healthz\": {cause}")))
        }
    };
    let condition =
        result.err().unwrap_or_else(|| ComponentCondition::new().with_status("True").with_message("ok"));
    let status = ComponentStatus::new().with_metadata(ObjectMeta::named("", name));
    status.with_conditions([condition.with_type("Healthy")]).into()
}

/// Serves `componentstatuses`. Returns `None` for any other resource.
pub async fn handle(call: &Call) -> Result<Option<Response>, ApiError> {
    let info = &call.info;
    if !info.group.is_empty() || info.version != "v1" || info.resource != "componentstatuses" {
        return Ok(None);
    }
    match info.verb.as_str() {
        "get" | "list" => {}
        "watch" => return Err(ApiError::method_not_supported("", &info.resource, "watch")),
        _ => return Err(ApiError::method_not_allowed()),
    }
    call.warn("v1 ComponentStatus is deprecated in v1.19+");
    let Some(registry) = call.deps.registries.get("", "configmaps") else {
        return Ok(Some(page_not_found()));
    };
    let gvk = Gvk::new("", "v1", "ComponentStatus");
    let scope = Scope { registry, gvk, subresource_gvk: None, verbs: Vec::new() };
    let output = call.output(&scope)?;
    if info.verb == "get" {
        let component = COMPONENTS.into_iter().find(|(name, _)| *name == info.name);
        let component = component.ok_or_else(|| ApiError::not_found("", "componentstatus", &info.name))?;
        let status = check(call, component).await;
        return response::object(call, &scope, output, 200, &status).await.map(Some);
    }
    let selectors = call.selectors(&scope, &ListQuery::parse_list(&call.query)?)?;
    let is_selected = |status: &Object| {
        selectors.labels.matches_with(|_| None)
            && selectors.fields.matches(|field| (field == "metadata.name").then_some(status.name()))
    };
    let all = join_all(COMPONENTS.map(|component| check(call, component))).await;
    let items = all.into_iter().filter(is_selected).map(Rc::new).collect();
    let list = ListResult { items, ..ListResult::default() };
    response::list(call, &scope, output, &list).await.map(Some)
}
