//! `pods/log` and `pods/exec`: forwards the request to the kubelet of the Pod's node (`registry/core/pod/rest`).
//!
//! Only the containers of static Pods run a program, so both are modelled only for mirror Pods.

use crate::authorization::{Action, forbidden};
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, Reply};
use crate::lister::Lister;
use apimachinery::errors::ApiError;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::{Node, Pod};
use core::pin::pin;
use futures::future::select;
use kube_client::transport::HttpClient;
use sim::Conn;
use storage::OptionalSpan;
use trace::{Attribute, Stage};
use wire::http::Request;

/// Connects the client with the kubelet until either closes its connection.
///
/// # Errors
/// The Pod or its container does not exist, or the kubelet is unreachable or rejects the request.
pub async fn proxy(call: &Call, scope: &Scope, conn: &Conn) -> Result<Reply, ApiError> {
    let (env, is_exec) = (&call.deps.env, call.info.subresource == "exec");
    if is_exec {
        // A WebSocket starts with GET, but the right to read must not allow running commands.
        let action = Action { verb: "create".into(), ..Action::of(&call.info) };
        let decision = call.authorize_also(&action).await;
        if !decision.allowed {
            return Err(forbidden(&call.user, &action, &decision.reason));
        }
    }
    let (address, container) = locate(call, scope).await?;
    let path = format!("/{}/{container}", if is_exec { "exec" } else { "containerLogs" });
    let mut request = Request::new("GET", format!("{path}?{}", call.req.query()));
    request.headers.extend(call.req.header("upgrade").map(|protocol| ("Upgrade".into(), protocol.into())));
    let client = HttpClient::new(&env.sim, &env.process, &address)
        .with_certificate("CN=kube-apiserver-kubelet-client");
    let failed = |error| ApiError::raw(format!("Get \"https://{address}{path}\": {error}"));
    let mut response = client.stream(None, request).await.map_err(failed)?;
    if response.head.status >= 400 {
        let text = response.next().await.map_err(failed)?.unwrap_or_default();
        return Err(ApiError::bad_request(String::from_utf8_lossy(&text)));
    }
    let span = env.stage(call.ctx, Stage::Response).await;
    let head = response.head.encode();
    span.record(|| Attribute::Response { code: response.head.status, content_type: None });
    span.record_output(|| head.clone());
    drop(span);
    if conn.send(head, call.ctx).await.is_ok() {
        // The kubelet sends the head in a frame of its own, so nothing is left in the parser.
        let kubelet = response.upgraded();
        select(pin!(copy(kubelet, conn)), pin!(copy(conn, kubelet))).await;
    }
    Ok(Reply::Streamed)
}

/// Returns the kubelet's address, and the container as `NAMESPACE/POD/CONTAINER`.
async fn locate(call: &Call, scope: &Scope) -> Result<(String, String), ApiError> {
    let (namespace, name) = (&call.info.namespace, &call.info.name);
    let stored = scope.registry.get(call.ctx, namespace, name, "").await?;
    let pod = stored.downcast::<Pod>().or_zero();
    if pod.annotation("kubernetes.io/config.mirror").is_none() {
        return Err(ApiError::not_modelled(&format!("pods/{}", call.info.subresource)));
    }
    let (container, node) = (pod.spec().containers().first().or_zero().name(), pod.spec().node_name());
    if let Some(other) = call.query.get("container").filter(|wanted| !["", container].contains(wanted)) {
        return Err(ApiError::bad_request(format!("container {other} is not valid for pod {name}")));
    }
    let found = call.deps.registries.find(None, "", "nodes", "", node).await;
    let node = found.ok_or_else(|| ApiError::not_found("", "nodes", node))?;
    let address =
        node.downcast::<Node>().or_zero().status().addresses().iter().find(|a| a.r#type() == "InternalIP");
    let address =
        address.ok_or_else(|| ApiError::raw("no preferred addresses found; known addresses: []"))?;
    Ok((format!("{}:10250", address.address()), format!("{namespace}/{name}/{container}")))
}

async fn copy(from: &Conn, to: &Conn) {
    while let Some(frame) = from.recv().await {
        if to.send(frame.body, None).await.is_err() {
            return;
        }
    }
}
