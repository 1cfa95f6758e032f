//! Admission webhooks (`k8s.io/apiserver/pkg/admission/plugin/webhook`): matching and failure policy. No
//! webhook server runs in the simulation, so every call fails.
//!
//! Not modelled here: `matchConditions`.

use super::Attributes;
use super::matching::AdmissionRequest;
use crate::lister::Lister;
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use gocompat::strconv::quote;
use kube_client::transport::{ClientError, HttpClient};
use sim::Ctx;
use std::time::Duration;
use storage::{Env, Object};
use wire::http::Request;

const GROUP: &str = "admissionregistration.k8s.io";

/// Calls the matching webhooks of `resource`, such as `validatingwebhookconfigurations`.
pub(super) async fn dispatch(
    env: &Env,
    lister: &dyn Lister,
    ctx: Option<Ctx>,
    resource: &str,
    a: &Attributes,
    obj: Option<&Object>,
    old: Option<&Object>,
) -> Result<(), ApiError> {
    let configurations = lister.list(GROUP, resource, "");
    // Webhook configurations are exempt, so that a broken one can be fixed.
    if configurations.is_empty() || a.group == GROUP {
        return Ok(());
    }
    let request = AdmissionRequest::new(lister, ctx, a, obj, old).await;
    for configuration in configurations {
        let json = configuration.to_json();
        for hook in json.items_at("webhooks").iter().filter(|h| request.matches(h, h.items_at("rules"))) {
            let detail = call(env, lister, ctx, hook).await;
            if hook.str_at("failurePolicy") != "Ignore" {
                let name = quote(hook.str_at("name"));
                return Err(ApiError::internal(&format!(
                    "failed calling webhook {name}: failed to call webhook: {detail}"
                )));
            }
        }
    }
    Ok(())
}

/// Attempts a call and returns its error message.
async fn call(env: &Env, lister: &dyn Lister, ctx: Option<Ctx>, hook: &Json) -> String {
    let seconds = hook.at("timeoutSeconds").and_then(Json::as_int).unwrap_or(10).clamp(1, 30).unsigned_abs();
    let (url, target) = match hook.at("clientConfig.service") {
        Some(service) => {
            let (name, namespace) = (service.str_at("name"), service.str_at("namespace"));
            let port = service.get("port").and_then(Json::as_int).unwrap_or(443);
            let path = service.str_at("path");
            let url = format!("https://{name}.{namespace}.svc:{port}{path}");
            let found = lister.find(ctx, "", "services", namespace, name).await;
            (url, found.map(|_| None).ok_or_else(|| format!("service {} not found", quote(name))))
        }
        None => {
            let url = hook.str_at("clientConfig.url").to_owned();
            let host = url.trim_start_matches("https://").split('/').next().unwrap_or_default();
            let address = if host.contains(':') { host.to_owned() } else { format!("{host}:443") };
            (url, Ok(Some(address)))
        }
    };
    let wait = Duration::from_secs(seconds);
    let sim = &env.sim;
    let detail = match target {
        Err(detail) => detail,
        // The Service's Pods run no real containers, so the call times out.
        Ok(None) => {
            sim.sleep(wait).await;
            "context deadline exceeded".to_owned()
        }
        Ok(Some(address)) => {
            let client = HttpClient::new(sim, &env.process, &address).with_tls();
            match sim.timeout(wait, client.request(ctx, Request::new("GET", "/"))).await {
                Err(_) => "context deadline exceeded".to_owned(),
                Ok(Err(e @ (ClientError::Connect { .. } | ClientError::Unknown(_)))) => e.to_string(),
                Ok(_) => "tls: failed to verify certificate: x509: certificate signed by unknown authority"
                    .to_owned(),
            }
        }
    };
    format!("Post \"{url}?timeout={seconds}s\": {detail}")
}
