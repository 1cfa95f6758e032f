//! Finalizers that keep a claim while a Pod uses it, and a volume while it is bound.

use super::Claim;
use crate::manager::{Context, spawn};
use apimachinery::types::corev1::{PersistentVolume, Pod};
use apimachinery::types::{ApiKind, OrZero};
use kube_client::{Index, Informer, WorkQueue, key_of};
use std::rc::Rc;

const CLAIM: &str = "kubernetes.io/pvc-protection";
const VOLUME: &str = "kubernetes.io/pv-protection";

pub(super) fn start(context: &Rc<Context>) {
    let pods = context.informer::<Pod>();
    let used = |pods: &Informer<Pod>, claim: &Claim| pods.count_by_index(BY_CLAIM, &key_of(claim)) > 0;
    let queue = protect(context, "pvc-protection-controller", CLAIM, used);
    pods.add_handler(move |change| claim_keys(change.object()).for_each(|key| queue.add(&key)));
    let bound = |_: &Informer<Pod>, volume: &PersistentVolume| volume.status().phase() == "Bound";
    protect(context, "pv-protection-controller", VOLUME, bound);
}

/// Starts a controller that removes `finalizer` from terminating objects that are not in use. Returns its queue.
fn protect<T: ApiKind>(
    context: &Rc<Context>,
    account: &'static str,
    finalizer: &'static str,
    in_use: fn(&Informer<Pod>, &T) -> bool,
) -> WorkQueue {
    let (pods, all) = (context.informer::<Pod>(), context.informer::<T>());
    let queue = WorkQueue::new(&context.process);
    let q = queue.clone();
    all.add_handler(move |change| {
        if change.object().is_terminating() {
            q.add(&key_of(change.object()));
        }
    });
    let q = queue.clone();
    spawn(context, account, vec![all.untyped(), pods.untyped()], move |_, api| async move {
        let sync = async |key: String| {
            let Some(mut object) = all.get(&key).filter(|o| o.is_terminating()) else { return Ok(()) };
            if in_use(&pods, &object) || !object.metadata().finalizers().contains(finalizer) {
                return Ok(());
            }
            if let Some(metadata) = object.object_meta_mut() {
                metadata.finalizers_mut().retain(|f| f != finalizer);
            }
            match api.update(&object).await {
                Err(f) if !f.is_not_found() => Err(f),
                _ => Ok(()),
            }
        };
        q.work(sync).await;
    });
    queue
}

/// Scheduled Pods by the keys of their claims. Without a node, a Pod cannot start with a claim that is being deleted.
const BY_CLAIM: Index = Index {
    name: "claim",
    values: |pod| {
        let pod: &Pod = pod.downcast().or_zero();
        claim_keys(pod).filter(|_| !pod.spec().node_name().is_empty()).collect()
    },
};

/// Returns the keys of the claims that a Pod uses.
fn claim_keys(pod: &Pod) -> impl Iterator<Item = String> {
    let claims = pod.spec().volumes().iter().filter_map(|volume| volume.persistent_volume_claim());
    claims.map(|claim| [pod.namespace(), claim.claim_name()].join("/"))
}
