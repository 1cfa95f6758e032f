//! Finalizers that keep a claim while a Pod uses it, and a volume while it is bound.

use crate::manager::pods::deleting;
use crate::manager::{Context, spawn};
use apimachinery::json::Json;
use kube_client::{Client, Index, Informer, RequestError, Resource, WorkQueue, key_of, resources, split_key};
use std::rc::Rc;

const CLAIM: &str = "kubernetes.io/pvc-protection";
const VOLUME: &str = "kubernetes.io/pv-protection";

pub(super) fn start(context: &Rc<Context>) {
    let pods = context.informer(resources::pods());
    for (resource, account, finalizer) in [
        (resources::claims(), "pvc-protection-controller", CLAIM),
        (resources::volumes(), "pv-protection-controller", VOLUME),
    ] {
        let all = context.informer(resource);
        let queue = WorkQueue::new(&context.process);
        let q = queue.clone();
        all.add_handler(move |change| {
            if deleting(change.object()) {
                q.add(&key_of(change.object()));
            }
        });
        if finalizer == CLAIM {
            let q = queue.clone();
            pods.add_handler(move |change| {
                let pod = change.object();
                for claim in claims(pod) {
                    q.add(&format!("{}/{claim}", pod.str_at("metadata.namespace")));
                }
            });
        }
        let pods = pods.clone();
        spawn(context, account, vec![all.clone(), pods.clone()], move |_, api| async move {
            queue
                .work(|key| {
                    let (all, pods, api) = (all.clone(), pods.clone(), api.clone());
                    async move {
                        let Some(o) = all.get(&key).filter(|o| deleting(o)) else { return Ok(()) };
                        if used(&pods, &key, &o) {
                            return Ok(());
                        }
                        release(&api, all.resource(), &o, finalizer).await
                    }
                })
                .await;
        });
    }
}

/// Scheduled Pods by the keys of their claims. Without a node, a Pod cannot start with a claim that is being deleted.
const BY_CLAIM: Index = Index {
    name: "claim",
    values: |pod| {
        let used = claims(pod).filter(|_| !pod.str_at("spec.nodeName").is_empty());
        used.map(|claim| [pod.metadata().namespace(), claim].join("/")).collect()
    },
};

/// Names of the claims that a Pod uses.
fn claims(pod: &Json) -> impl Iterator<Item = &str> {
    let volumes = pod.items_at("spec.volumes").iter();
    volumes.map(|v| v.str_at("persistentVolumeClaim.claimName")).filter(|name| !name.is_empty())
}

fn used(pods: &Informer, key: &str, o: &Json) -> bool {
    match split_key(key) {
        ("", _) => o.str_at("status.phase") == "Bound",
        _ => pods.count_by_index(BY_CLAIM, key) > 0,
    }
}

async fn release(api: &Client, resource: &Resource, o: &Json, finalizer: &str) -> Result<(), RequestError> {
    let all = o.items_at("metadata.finalizers");
    let left: Vec<Json> = all.iter().filter(|f| f.as_str() != Some(finalizer)).cloned().collect();
    if left.len() == all.len() {
        return Ok(());
    }
    let mut free = o.clone();
    free.set_at("metadata.finalizers", left);
    match api.update(resource, &free, "").await {
        Err(f) if !f.is_not_found() => Err(f),
        _ => Ok(()),
    }
}
