//! Admission webhooks (`k8s.io/apiserver/pkg/admission/plugin/webhook`): matching, Service resolution and
//! failure policy.
//!
//! No webhook server runs in the simulation, so no call succeeds. Where the cluster's state makes upstream
//! fail too, the error is upstream's. Otherwise the client is told that the call is not modelled.

use super::matching::AdmissionRequest;
use super::{Attributes, Chain};
use crate::lister::Lister;
use apimachinery::errors::ApiError;
use apimachinery::types::admissionregistrationv1::{
    MutatingWebhook, MutatingWebhookConfiguration, ValidatingWebhook, ValidatingWebhookConfiguration,
};
use apimachinery::types::corev1::Service;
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

/// Returns the validating webhooks of all configurations.
pub(super) fn validating(lister: &dyn Lister) -> Vec<ValidatingWebhook> {
    lister.all("").iter().flat_map(ValidatingWebhookConfiguration::webhooks).cloned().collect()
}

/// Returns the mutating webhooks as validating ones. The two differ only after a successful call.
pub(super) fn mutating(lister: &dyn Lister) -> Vec<ValidatingWebhook> {
    let convert = |hook: &MutatingWebhook| {
        ValidatingWebhook::new()
            .with_name(hook.name())
            .with_client_config(hook.client_config())
            .with_rules(hook.rules())
            .with_failure_policy(hook.failure_policy())
            .with_namespace_selector(hook.namespace_selector().cloned())
            .with_object_selector(hook.object_selector().cloned())
            .with_timeout_seconds(hook.timeout_seconds())
            .with_match_conditions(hook.match_conditions())
    };
    lister.all("").iter().flat_map(MutatingWebhookConfiguration::webhooks).map(convert).collect()
}

impl Chain {
    /// Calls those of `hooks` that match the new or the old object. `warn` receives a warning for each call that is
    /// not modelled and whose failure is ignored.
    pub(super) async fn call_webhooks(
        &self,
        ctx: Option<Ctx>,
        hooks: Vec<ValidatingWebhook>,
        a: &Attributes,
        (obj, old): (Option<&Object>, Option<&Object>),
        warn: &dyn Fn(String),
    ) -> Result<(), ApiError> {
        // Webhook configurations are exempt, so that a broken one can be fixed.
        if hooks.is_empty() || a.group == GROUP {
            return Ok(());
        }
        let request = AdmissionRequest::new(&*self.lister, ctx, a, obj, old).await;
        for hook in hooks.iter().filter(|hook| request.matches_webhook(hook)) {
            let name = quote(hook.name());
            let ignored = hook.failure_policy() == Some("Ignore");
            let (cause, gap) = match self.call(ctx, hook).await {
                CallError::Unreachable(_) if ignored => continue,
                CallError::Unreachable(cause) => (format!("failed to call webhook: {cause}"), None),
                CallError::NotModelled(gap) => (format!("not modelled here: {gap}"), Some(gap.to_owned())),
            };
            if !ignored {
                let error = ApiError::internal(&format!("failed calling webhook {name}: {cause}"));
                return Err(ApiError { gap, ..error });
            }
            warn(format!("skipped webhook {name}: {cause}"));
        }
        Ok(())
    }

    async fn call(&self, ctx: Option<Ctx>, hook: &ValidatingWebhook) -> CallError {
        if !hook.match_conditions().is_empty() {
            return CallError::NotModelled("matchConditions of admission webhooks");
        }
        let (host, path, error) = match hook.client_config().service() {
            Some(service) => {
                let (namespace, name) = (service.namespace(), service.name());
                let port = service.port().unwrap_or(HTTPS_PORT);
                let found = self.lister.get(ctx, namespace, name).await;
                let path = service.path().unwrap_or_default().trim_start_matches('/');
                (format!("{name}.{namespace}.svc:{port}"), path, resolution_error(found, name, port))
            }
            None => {
                let url = hook.client_config().url().unwrap_or_default().trim_start_matches("https://");
                let (host, path) = url.split_once('/').unwrap_or((url, ""));
                (host.to_owned(), path, self.connection_error(host).await)
            }
        };
        let seconds = hook.timeout_seconds().unwrap_or(10);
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
fn resolution_error(service: Option<Service>, name: &str, port: i64) -> Option<String> {
    let Some(service) = service else { return Some(format!("service {} not found", quote(name))) };
    if service.spec().cluster_ip() == "None" {
        return Some("cannot route to service with ClusterIP \"None\"".to_owned());
    }
    let has_port = service.spec().ports().iter().any(|p| p.port() == port);
    (!has_port && service.spec().r#type() != "ExternalName")
        .then(|| format!("no service port {port} found for service {}", quote(name)))
}
