//! Finalizers that keep a claim while a Pod uses it, and a volume while it is bound. A bound claim also gets the
//! condition `Unused`, whose time says since when no Pod has needed it.

use super::Claim;
use crate::manager::pods::terminal;
use crate::manager::{Context, spawn};
use apimachinery::types::corev1::{PersistentVolume, PersistentVolumeClaimCondition, Pod};
use apimachinery::types::{ApiKind, OrZero};
use kube_client::{Client, Index, Informer, RequestError, WorkQueue, key_of, now};
use std::rc::Rc;

const ACCOUNT: &str = "pvc-protection-controller";
const UNUSED: &str = "Unused";
const CLAIM: &str = "kubernetes.io/pvc-protection";
const VOLUME: &str = "kubernetes.io/pv-protection";

pub(super) fn start(context: &Rc<Context>) {
    let pods = context.informer::<Pod>();
    // Without a node, a Pod cannot start with a claim that is being deleted.
    let used = |pods: &Informer<Pod>, claim: &Claim| {
        pods.by_index(BY_CLAIM, &key_of(claim)).iter().any(|pod| !pod.spec().node_name().is_empty())
    };
    let queues = [protect(context, ACCOUNT, CLAIM, used), report_use(context)];
    pods.add_handler(move |change| {
        claim_keys(change.object()).for_each(|key| queues.iter().for_each(|queue| queue.add(&key)));
    });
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

/// Starts the controller that keeps the condition `Unused`. Returns its queue.
fn report_use(context: &Rc<Context>) -> WorkQueue {
    let (pods, claims) = (context.informer::<Pod>(), context.informer::<Claim>());
    let queue = WorkQueue::new(&context.process);
    let q = queue.clone();
    claims.add_handler(move |change| q.add(&key_of(change.object())));
    let q = queue.clone();
    spawn(context, ACCOUNT, vec![claims.untyped(), pods.untyped()], move |_, api| async move {
        let sync = async |key: String| {
            let is_used = pods.by_index(BY_CLAIM, &key).iter().any(|pod| !terminal(pod));
            match claims
                .get(&key)
                .filter(|claim| !claim.is_terminating() && claim.status().phase() == "Bound")
            {
                Some(claim) => set_unused(&api, claim, is_used).await,
                None => Ok(()),
            }
        };
        q.work(sync).await;
    });
    queue
}

async fn set_unused(api: &Client, mut claim: Claim, is_used: bool) -> Result<(), RequestError> {
    let (status, reason, message) = match is_used {
        true => ("False", "PodUsingPVC", "A pod is currently referencing this PVC"),
        false => ("True", "NoPodsUsingPVC", "No pods are currently referencing this PVC"),
    };
    if claim.status().conditions().iter().any(|c| c.r#type() == UNUSED && c.status() == status) {
        return Ok(());
    }
    let condition = PersistentVolumeClaimCondition::new().with_type(UNUSED).with_status(status);
    let condition =
        condition.with_reason(reason).with_message(message).with_last_transition_time(now(api.sim()));
    claim.status_mut().conditions_mut().retain(|c| c.r#type() != UNUSED);
    claim.status_mut().conditions_mut().push(condition);
    api.update_status(&claim).await.map(drop)
}

/// Pods by the keys of their claims.
const BY_CLAIM: Index = Index { name: "claim", values: |pod| claim_keys(pod.downcast().or_zero()).collect() };

/// Returns the keys of the claims that a Pod uses.
fn claim_keys(pod: &Pod) -> impl Iterator<Item = String> {
    let claims = pod.spec().volumes().iter().filter_map(|volume| volume.persistent_volume_claim());
    claims.map(|claim| [pod.namespace(), claim.claim_name()].join("/"))
}
