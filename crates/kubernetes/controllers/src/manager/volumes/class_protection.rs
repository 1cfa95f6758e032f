//! The finalizer that keeps a VolumeAttributesClass while a claim or a volume names it (`vacprotection`).

use super::Claim;
use crate::manager::Context;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::PersistentVolume;
use apimachinery::types::storagev1::VolumeAttributesClass as Class;
use kube_client::{RequestError, Resource, WorkQueue};

const FINALIZER: &str = "kubernetes.io/vac-protection";

/// Removes the finalizer from terminating classes that are not in use.
pub(in crate::manager) async fn run(context: &Context) {
    let api = context.client("volumeattributesclass-protection-controller").await;
    let classes = context.metadata_informer(Resource::of::<Class>());
    let (claims, volumes) = (context.informer::<Claim>(), context.informer::<PersistentVolume>());
    let queue = WorkQueue::new(&context.process);
    for informer in [classes.clone(), claims.untyped(), volumes.untyped()] {
        informer.synced().await;
        let (classes, queue) = (classes.clone(), queue.clone());
        informer.add_handler(move |_| {
            classes
                .list()
                .iter()
                .filter(|class| class.is_terminating())
                .for_each(|class| queue.add(class.name()));
        });
    }
    let release = async |name: &str| -> Result<(), RequestError> {
        let mut class: Class = api.get("", name).await?;
        let in_use = claims.list().iter().any(|claim| class_names(claim).contains(&Some(name)))
            || volumes.list().iter().any(|volume| volume.spec().volume_attributes_class_name() == Some(name));
        if class.is_terminating() && !in_use && class.metadata().finalizers().contains(FINALIZER) {
            class.metadata_mut().finalizers_mut().retain(|finalizer| finalizer != FINALIZER);
            api.update(&class).await?;
        }
        Ok(())
    };
    let sync = async |name: String| match release(&name).await {
        Err(error) if error.is_not_found() => Ok(()),
        result => result,
    };
    queue.work(sync).await;
}

/// Returns the class that a claim requests, the one that it has, and the one that it is changing to.
fn class_names(claim: &Claim) -> [Option<&str>; 3] {
    [
        claim.spec().volume_attributes_class_name(),
        claim.status().current_volume_attributes_class_name(),
        Some(claim.status().modify_volume_status().or_zero().target_volume_attributes_class_name()),
    ]
}
