//! The VolumeBinding plugin: a Pod's claims must be bound to volumes that the node can access.

use super::filter::matches_term;
use apimachinery::json::Json;
use kube_client::{Client, Informer, resources};
use std::rc::Rc;

/// Informers for claims, volumes and storage classes.
pub(super) struct Volumes {
    claims: Rc<Informer>,
    volumes: Rc<Informer>,
    classes: Rc<Informer>,
}

/// Why a Pod's volumes make it unschedulable.
pub(super) enum Unbound {
    /// Holds upstream's message.
    Refused(String),
    NotModelled(&'static str),
}

impl Volumes {
    /// Starts the informers, with a callback for every change.
    pub fn start(api: &Client, changed: impl Fn() + Clone + 'static) -> Volumes {
        let follow = |resource| {
            let informer = Informer::new(api, resource, "");
            let changed = changed.clone();
            informer.add_handler(move |_| changed());
            informer.start();
            informer
        };
        Volumes {
            claims: follow(resources::claims()),
            volumes: follow(resources::volumes()),
            classes: follow(resources::storage_classes()),
        }
    }

    /// Waits for the informers to sync.
    pub async fn synced(&self) {
        for informer in [&self.claims, &self.volumes, &self.classes] {
            informer.synced().await;
        }
    }

    /// Returns the volumes of a Pod's claims. Fails if a claim is missing or unbound.
    pub fn of(&self, pod: &Json) -> Result<Vec<Rc<Json>>, Unbound> {
        let mut bound = Vec::new();
        let mut waits = None;
        for volume in pod.items_at("spec.volumes") {
            let name = volume.str_at("persistentVolumeClaim.claimName");
            if volume.at("ephemeral").is_some() {
                return Err(Unbound::NotModelled("spec.volumes[].ephemeral"));
            }
            if name.is_empty() {
                continue;
            }
            let refused =
                |what: String| Err(Unbound::Refused(format!("persistentvolumeclaim {name:?} {what}")));
            let Some(claim) = self.claims.get(&format!("{}/{name}", pod.str_at("metadata.namespace"))) else {
                return refused("not found".to_owned());
            };
            let volume = claim.str_at("spec.volumeName");
            if claim.str_at("status.phase") == "Lost" {
                return refused(format!("bound to non-existent persistentvolume {volume:?}"));
            }
            if claim.at("metadata.deletionTimestamp").is_some() {
                return refused("is being deleted".to_owned());
            }
            match self.volumes.get(volume).filter(|_| claim.str_at("status.phase") == "Bound") {
                Some(volume) => bound.push(volume),
                None => {
                    let class = self.classes.get(claim.str_at("spec.storageClassName"));
                    let delayed =
                        class.is_some_and(|c| c.str_at("volumeBindingMode") == "WaitForFirstConsumer");
                    waits = Some(delayed);
                }
            }
        }
        match waits {
            None => Ok(bound),
            Some(true) => Err(Unbound::NotModelled("volumeBindingMode WaitForFirstConsumer")),
            Some(false) => {
                Err(Unbound::Refused("pod has unbound immediate PersistentVolumeClaims".to_owned()))
            }
        }
    }
}

/// Whether a volume can be used on a node.
pub(super) fn reaches(volume: &Json, node: &Json) -> bool {
    let required = volume.at("spec.nodeAffinity.required");
    required.is_none_or(|r| r.items_at("nodeSelectorTerms").iter().any(|t| matches_term(t, node)))
}
