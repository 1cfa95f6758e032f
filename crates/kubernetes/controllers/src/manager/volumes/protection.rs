//! Finalizers that keep a claim while a Pod uses it, and a volume while it is bound.

use crate::manager::pods::deleting;
use crate::manager::{Context, spawn};
use apimachinery::json::Json;
use kube_client::{Client, Informer, RequestError, Resource, WorkQueue, key_of, resources, split_key};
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

/// Names of the claims that a Pod uses.
fn claims(pod: &Json) -> impl Iterator<Item = &str> {
    let volumes = pod.items_at("spec.volumes").iter();
    volumes.map(|v| v.str_at("persistentVolumeClaim.claimName")).filter(|name| !name.is_empty())
}

fn used(pods: &Informer, key: &str, o: &Json) -> bool {
    let (namespace, name) = split_key(key);
    if namespace.is_empty() {
        return o.str_at("status.phase") == "Bound";
    }
    // Without a node a Pod cannot start with a claim that is being deleted.
    let uses = |p: &Rc<Json>| !p.str_at("spec.nodeName").is_empty() && claims(p).any(|c| c == name);
    pods.list_in(namespace).iter().any(uses)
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
