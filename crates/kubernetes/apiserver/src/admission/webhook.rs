//! Admission webhooks (`k8s.io/apiserver/pkg/admission/plugin/webhook`): matching, Service resolution and
//! failure policy.
//!
//! No webhook server runs in the simulation, so no call succeeds. Where the cluster's state makes upstream
//! fail too, the error is upstream's. Otherwise the client is told that the call is not modelled.

use super::matching::AdmissionRequest;
use super::{Attributes, Chain};
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use gocompat::strconv::quote;
use kube_client::transport::ClientError;
use sim::Ctx;
use storage::Object;

const GROUP: &str = "admissionregistration.k8s.io";
const HTTPS_PORT: i64 = 443;

/// Why a webhook was not called successfully.
enum CallError {
    /// Upstream fails too, with this message.
    Unreachable(String),
    /// The outcome depends on this feature.
    NotModelled(&'static str),
}

impl Chain {
    /// Calls the matching webhooks of `resource`, such as `validatingwebhookconfigurations`, for the new and the
    /// old object. `warn` receives a warning for each call that is not modelled and whose failure is ignored.
    pub(super) async fn call_webhooks(
        &self,
        ctx: Option<Ctx>,
        resource: &str,
        a: &Attributes,
        (obj, old): (Option<&Object>, Option<&Object>),
        warn: &dyn Fn(String),
    ) -> Result<(), ApiError> {
        let configurations = self.lister.list(GROUP, resource, "");
        // Webhook configurations are exempt, so that a broken one can be fixed.
        if configurations.is_empty() || a.group == GROUP {
            return Ok(());
        }
        let request = AdmissionRequest::new(&*self.lister, ctx, a, obj, old).await;
        for configuration in configurations {
            let json = configuration.to_json();
            for hook in json.items_at("webhooks").iter().filter(|h| request.matches(h, h.items_at("rules"))) {
                let name = quote(hook.str_at("name"));
                let ignored = hook.str_at("failurePolicy") == "Ignore";
                let cause = match self.call(ctx, hook).await {
                    CallError::Unreachable(_) if ignored => continue,
                    CallError::Unreachable(cause) => format!("failed to call webhook: {cause}"),
                    CallError::NotModelled(feature) => format!("not modelled here: {feature}"),
                };
                if !ignored {
                    return Err(ApiError::internal(&format!("failed calling webhook {name}: {cause}")));
                }
                warn(format!("skipped webhook {name}: {cause}"));
            }
        }
        Ok(())
    }

    async fn call(&self, ctx: Option<Ctx>, hook: &Json) -> CallError {
        if !hook.items_at("matchConditions").is_empty() {
            return CallError::NotModelled("matchConditions of admission webhooks");
        }
        let (host, path, error) = match hook.at("clientConfig.service") {
            Some(service) => {
                let (namespace, name) = (service.str_at("namespace"), service.str_at("name"));
                let port = service.int_at("port").unwrap_or(HTTPS_PORT);
                let found = self.lister.find(ctx, "", "services", namespace, name).await;
                let error = resolution_error(found.as_deref(), name, port);
                (
                    format!("{name}.{namespace}.svc:{port}"),
                    service.str_at("path").trim_start_matches('/'),
                    error,
                )
            }
            None => {
                let url = hook.str_at("clientConfig.url").trim_start_matches("https://");
                let (host, path) = url.split_once('/').unwrap_or((url, ""));
                (host.to_owned(), path, self.connection_error(host).await)
            }
        };
        let seconds = hook.int_at("timeoutSeconds").unwrap_or(10);
        match error {
            Some(error) => {
                CallError::Unreachable(format!("Post \"https://{host}/{path}?timeout={seconds}s\": {error}"))
            }
            None => CallError::NotModelled("admission webhook servers"),
        }
    }

    /// Returns the error of connecting to a closed port of the simulated machine. Other hosts are unknown.
    async fn connection_error(&self, host: &str) -> Option<String> {
        let (name, port) = host.split_once(':').unwrap_or((host, "443"));
        let addr = ["127.0.0.1", "localhost"].contains(&name).then(|| format!("127.0.0.1:{port}"))?;
        let error = self.env.sim.net().connect(&self.env.process, &addr).await.err()?;
        Some(ClientError::Connect { addr, error }.to_string())
    }
}

/// Returns the error of resolving a port of the Service `name` to an address (`proxy.ResolveCluster`).
fn resolution_error(service: Option<&Object>, name: &str, port: i64) -> Option<String> {
    let Some(service) = service.map(Object::to_json) else {
        return Some(format!("service {} not found", quote(name)));
    };
    if service.str_at("spec.clusterIP") == "None" {
        return Some("cannot route to service with ClusterIP \"None\"".to_owned());
    }
    let has_port = service.items_at("spec.ports").iter().any(|p| p.int_at("port") == Some(port));
    (!has_port && service.str_at("spec.type") != "ExternalName")
        .then(|| format!("no service port {port} found for service {}", quote(name)))
}
