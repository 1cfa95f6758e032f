//! Delays container startup until mounted Secrets and ConfigMaps exist.

use super::pod::Interrupted;
use super::{Kubelet, Worker};
use apimachinery::json::Json;
use kube_client::{Resource, reference, resources};
use sim::Duration;

const INITIAL_BACKOFF: Duration = Duration::from_millis(500);
const MAX_BACKOFF: Duration = Duration::from_secs(122);

/// Returns the required Secrets and ConfigMaps as (volume, resource, name).
fn needed(pod: &Json) -> Vec<(String, Resource, String)> {
    let mut all = Vec::new();
    for volume in pod.items_at("spec.volumes") {
        let name = volume.str_at("name");
        // The token volume's ConfigMap is published in every namespace.
        if name.starts_with("kube-api-access-") {
            continue;
        }
        let mut need = |source: Option<&Json>, resource: Resource, named: &str| {
            if let Some(s) = source.filter(|s| s.at("optional") != Some(&Json::Bool(true))) {
                all.push((name.to_owned(), resource, s.str_at(named).to_owned()));
            }
        };
        need(volume.get("secret"), resources::secrets(), "secretName");
        need(volume.get("configMap"), resources::config_maps(), "name");
        for source in volume.items_at("projected.sources") {
            need(source.get("secret"), resources::secrets(), "name");
            need(source.get("configMap"), resources::config_maps(), "name");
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
                recorder.event(reference(&w.pod(), "v1", "Pod"), false, "FailedMount", &text);
            }
            self.step(w, wait).await?;
            wait = (wait * 2).min(MAX_BACKOFF);
        }
        Ok(())
    }

    async fn missing(&self, pod: &Json) -> Option<(String, String, String)> {
        for (volume, resource, name) in needed(pod) {
            let found = self.api.get(&resource, pod.str_at("metadata.namespace"), &name).await;
            if found.is_err_and(|f| f.is_not_found()) {
                return Some((volume, resource.kind.to_lowercase(), name));
            }
        }
        None
    }
}
