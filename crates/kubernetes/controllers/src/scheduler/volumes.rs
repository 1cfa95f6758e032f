//! The VolumeBinding plugin: a Pod's claims must be bound to volumes that the node can access.

use super::filter::matches_selector;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::{Node, PersistentVolume, PersistentVolumeClaim, Pod};
use apimachinery::types::storagev1::StorageClass;
use kube_client::{Client, Informer};

/// Informers for claims, volumes and storage classes.
pub(super) struct Volumes {
    claims: Informer<PersistentVolumeClaim>,
    volumes: Informer<PersistentVolume>,
    classes: Informer<StorageClass>,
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
        let volumes = Volumes {
            claims: Informer::new(api, ""),
            volumes: Informer::new(api, ""),
            classes: Informer::new(api, ""),
        };
        for informer in volumes.informers() {
            let changed = changed.clone();
            informer.add_handler(move |_| changed());
            informer.start();
        }
        volumes
    }

    pub fn informers(&self) -> [Informer; 3] {
        [self.claims.untyped(), self.volumes.untyped(), self.classes.untyped()]
    }

    /// Waits for the informers to sync.
    pub async fn synced(&self) {
        for informer in self.informers() {
            informer.synced().await;
        }
    }

    /// Returns the volumes of a Pod's claims. Fails if a claim is missing or unbound.
    pub fn of(&self, pod: &Pod) -> Result<Vec<PersistentVolume>, Unbound> {
        let mut bound = Vec::new();
        let mut waits = None;
        for volume in pod.spec().volumes() {
            let name = volume.persistent_volume_claim().or_zero().claim_name();
            if volume.ephemeral().is_some() {
                return Err(Unbound::NotModelled("spec.volumes[].ephemeral"));
            }
            if name.is_empty() {
                continue;
            }
            let refused =
                |what: String| Err(Unbound::Refused(format!("persistentvolumeclaim {name:?} {what}")));
            let Some(claim) = self.claims.get(&format!("{}/{name}", pod.namespace())) else {
                return refused("not found".to_owned());
            };
            let volume = claim.spec().volume_name();
            if claim.status().phase() == "Lost" {
                return refused(format!("bound to non-existent persistentvolume {volume:?}"));
            }
            if claim.is_terminating() {
                return refused("is being deleted".to_owned());
            }
            match self.volumes.get(volume).filter(|_| claim.status().phase() == "Bound") {
                Some(volume) => bound.push(volume),
                None => {
                    let class = self.classes.get(claim.spec().storage_class_name().unwrap_or(""));
                    let delayed =
                        class.is_some_and(|c| c.volume_binding_mode() == Some("WaitForFirstConsumer"));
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
pub(super) fn reaches(volume: &PersistentVolume, node: &Node) -> bool {
    matches_selector(volume.spec().node_affinity().or_zero().required(), node)
}
