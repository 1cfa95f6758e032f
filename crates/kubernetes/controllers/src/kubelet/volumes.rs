//! Delays container startup until mounted Secrets and ConfigMaps exist.

use super::pod::Interrupted;
use super::{Kubelet, Worker};
use apimachinery::object::Struct;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::{ConfigMap, Pod, Secret};
use kube_client::{Resource, reference};
use sim::Duration;

const INITIAL_BACKOFF: Duration = Duration::from_millis(500);
const MAX_BACKOFF: Duration = Duration::from_secs(122);

/// Returns the required Secrets and ConfigMaps as (volume, resource, name).
fn needed(pod: &Pod) -> Vec<(&str, Resource, &str)> {
    let mut all = Vec::new();
    for volume in pod.spec().volumes() {
        let name = volume.name();
        // The token volume's ConfigMap is published in every namespace.
        if name.starts_with("kube-api-access-") {
            continue;
        }
        let mut need = |resource: fn() -> Resource, source| {
            if let Some((source, None | Some(false))) = source {
                all.push((name, resource(), source));
            }
        };
        need(Resource::of::<Secret>, volume.secret().map(|s| (s.secret_name(), s.optional())));
        need(Resource::of::<ConfigMap>, volume.config_map().map(|s| (s.name(), s.optional())));
        for source in volume.projected().or_zero().sources() {
            need(Resource::of::<Secret>, source.secret().map(|s| (s.name(), s.optional())));
            need(Resource::of::<ConfigMap>, source.config_map().map(|s| (s.name(), s.optional())));
        }
    }
    all
}

impl Kubelet {
    /// Waits for all volume sources, reporting missing ones.
    pub(super) async fn mount(&self, w: &Worker) -> Result<(), Interrupted> {
        let mut wait = INITIAL_BACKOFF;
        while let Some((volume, kind, name)) = self.missing(&w.pod()).await {
            if let Some(recorder) = &self.recorder {
                let text =
                    format!("MountVolume.SetUp failed for volume {volume:?} : {kind} {name:?} not found");
                recorder.event(reference(&w.pod()), false, "FailedMount", &text);
            }
            self.step(w, wait).await?;
            wait = (wait * 2).min(MAX_BACKOFF);
        }
        Ok(())
    }

    async fn missing<'a>(&self, pod: &'a Pod) -> Option<(&'a str, String, &'a str)> {
        for (volume, resource, name) in needed(pod) {
            let found = self.api.send::<Struct>("GET", &resource.path(pod.namespace(), name, ""), None).await;
            if found.is_err_and(|f| f.is_not_found()) {
                return Some((volume, resource.kind.to_lowercase(), name));
            }
        }
        None
    }
}
