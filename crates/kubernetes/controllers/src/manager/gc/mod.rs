//! The garbage collector: background, foreground and orphan deletion (`pkg/controller/garbagecollector`).
//!
//! It watches every deletable resource except events. Upstream repeats discovery every 30 seconds; here a CRD
//! change triggers it.

mod graph;

use super::{Context, spawn};
use apimachinery::json;
use apimachinery::json::Json;
use apimachinery::types::apiextensionsv1::CustomResourceDefinition;
use apimachinery::types::corev1::ObjectReference;
use apimachinery::types::metav1::{DeleteOptions, OwnerReference, Preconditions};
use graph::{FOREGROUND, Graph, Node, ORPHAN, PendingWork, blocks};
use indexmap::IndexMap;
use kube_client::{Body, Change, Client, CoreRecorder, Informer, RequestError, Resource, WorkQueue};
use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// The number of owners that are remembered as absent.
const ABSENT_OWNERS: usize = 500;

/// The informers with which the garbage collector watches each resource.
pub(super) type Monitors = Rc<RefCell<BTreeMap<Resource, Informer>>>;

struct Collector {
    graph: RefCell<Graph>,
    delete: WorkQueue,
    orphan: WorkQueue,
    /// Every resource of the server by API version and kind.
    kinds: RefCell<IndexMap<(String, String), Resource>>,
    followed: Monitors,
    /// Namespaces and references of owners that do not exist, newest first (`absentOwnerCache`).
    absent: RefCell<VecDeque<(String, OwnerReference)>>,
}

pub(super) fn start(context: &Rc<Context>) -> Monitors {
    let monitors = Monitors::default();
    let me = Rc::new(Collector {
        graph: RefCell::default(),
        delete: WorkQueue::new(&context.process),
        orphan: WorkQueue::new(&context.process),
        kinds: RefCell::default(),
        followed: monitors.clone(),
        absent: RefCell::default(),
    });
    let discover = WorkQueue::new(&context.process);
    let definitions = context.informer::<CustomResourceDefinition>();
    let (q, d) = (discover.clone(), definitions.clone());
    definitions.add_handler(move |_| {
        if d.has_synced() {
            q.add("");
        }
    });
    discover.add("");
    spawn(context, "generic-garbage-collector", vec![definitions.untyped()], |context, api| async move {
        let process = api.process().clone();
        let (c, a) = (me.clone(), api.clone());
        process.spawn(async move { discover.work(|_| c.follow(&context, &a)).await });
        let (c, a) = (me.clone(), api.clone());
        process.spawn(async move { c.orphan.work(async |uid| c.orphan(&a, &uid).await).await });
        let events = CoreRecorder::new(&api, "garbage-collector-controller", "");
        me.delete.work(async |uid| me.attempt(&api, &events, &uid).await).await;
    });
    monitors
}

fn preconditioned_delete(uid: &str, version: Option<&str>, policy: &str) -> DeleteOptions {
    let preconditions = Preconditions::new().with_uid(uid).with_resource_version(version);
    DeleteOptions::new().with_preconditions(preconditions).with_propagation_policy(policy)
}

impl Collector {
    /// Monitors every discovered resource.
    async fn follow(self: &Rc<Collector>, context: &Context, api: &Client) -> Result<(), RequestError> {
        let all = api.discover().await?;
        *self.kinds.borrow_mut() = all
            .iter()
            .map(|d| ((d.resource.api_version(), d.resource.kind.clone()), d.resource.clone()))
            .collect();
        for d in all {
            let r = d.resource.clone();
            if r.plural == "events"
                || !d.supports(&["delete", "list", "watch"])
                || self.followed.borrow().contains_key(&r)
            {
                continue;
            }
            let informer = context.metadata_informer(r.clone());
            self.followed.borrow_mut().insert(r, informer.clone());
            let (me, resource) = (self.clone(), informer.resource().clone());
            informer.add_handler(move |change| me.changed(&resource, change));
        }
        Ok(())
    }

    fn changed(&self, resource: &Resource, change: &Change) {
        if let Change::Updated(old, new) = change
            && old.uid() != new.uid()
        {
            let todo = self.graph.borrow_mut().remove(old.uid());
            self.queue(todo);
        }
        let todo = match change {
            Change::Deleted(o) => self.graph.borrow_mut().remove(o.uid()),
            Change::Added(o) | Change::Updated(_, o) => self.graph.borrow_mut().observe(resource, o),
        };
        self.queue(todo);
    }

    fn queue(&self, todo: PendingWork) {
        todo.delete.iter().for_each(|uid| self.delete.add(uid));
        todo.orphan.iter().for_each(|uid| self.orphan.add(uid));
    }

    /// Deletes an object if its owners are gone (`attemptToDeleteItem`).
    async fn attempt(&self, api: &Client, events: &CoreRecorder, uid: &str) -> Result<(), RequestError> {
        let Some(node) = self.graph.borrow().get(uid).cloned() else { return Ok(()) };
        if node.deleting && !node.waits {
            return Ok(());
        }
        let (client, name) = (node.client(api), &node.name);
        let latest = match client.get(name).await {
            Err(f) if f.is_not_found() => return Ok(()), // the informer will say so
            other => other?,
        };
        if latest.uid() != uid {
            return Ok(());
        }
        if node.waits {
            let blocking = self.graph.borrow().blocking(uid);
            if blocking.is_empty() {
                return self.remove_finalizer(api, &node, FOREGROUND).await;
            }
            let idle = |d: &&String| !self.graph.borrow().get(d).is_some_and(|n| n.waits);
            blocking.iter().filter(idle).for_each(|d| self.delete.add(d));
            return Ok(());
        }
        let owners = latest.metadata().owner_references();
        let (mut solid, mut dangling, mut waiting) = (0, Vec::new(), Vec::new());
        for r in owners {
            match self.owner(api, events, &node, uid, r).await? {
                None => dangling.push(r.uid()),
                Some(true) => waiting.push(r.uid()),
                Some(false) => solid += 1,
            }
        }
        if owners.is_empty() || (solid > 0 && dangling.is_empty() && waiting.is_empty()) {
            return Ok(());
        }
        if solid > 0 {
            dangling.extend(waiting);
            return self.remove_owner_refs(api, &node, uid, &dangling).await;
        }
        let dependents = self.graph.borrow().dependents(uid);
        let policy = if !waiting.is_empty() && !dependents.is_empty() {
            if dependents.iter().any(|d| self.graph.borrow().get(d).is_some_and(|n| n.waits)) {
                self.unblock(api, &node, uid).await?; // they could wait for each other
            }
            "Foreground"
        } else if latest.metadata().finalizers().contains(ORPHAN) {
            "Orphan"
        } else if latest.metadata().finalizers().contains(FOREGROUND) {
            "Foreground"
        } else {
            "Background"
        };
        let version = latest.resource_version();
        match client.delete(name, &preconditioned_delete(uid, Some(version), policy)).await {
            Err(f) if f.is_not_found() => Ok(()),
            // A conflict matters only if the owner references changed.
            Err(f) if f.is_conflict() => match client.get(name).await {
                Err(f) if f.is_not_found() => Ok(()),
                Ok(live) if live.uid() == uid && live.metadata().owner_references() == owners => {
                    match client.delete(name, &preconditioned_delete(uid, None, policy)).await {
                        Err(f) if !f.is_not_found() => Err(f),
                        _ => Ok(()),
                    }
                }
                _ => Err(f),
            },
            other => other,
        }
    }

    /// Returns whether the owner is waiting for its dependents; `None` if it does not exist.
    async fn owner(
        &self,
        api: &Client,
        events: &CoreRecorder,
        item: &Node,
        uid: &str,
        reference: &OwnerReference,
    ) -> Result<Option<bool>, RequestError> {
        let kind = (reference.api_version().to_owned(), reference.kind().to_owned());
        let failure = |message: String| RequestError::client_side(message);
        let Some(resource) = self.kinds.borrow().get(&kind).cloned() else {
            return Err(failure(format!("unable to get REST mapping for {}/{}.", kind.0, kind.1)));
        };
        let (name, owner_uid) = (reference.name(), reference.uid());
        let elsewhere = self
            .graph
            .borrow()
            .get(owner_uid)
            .is_some_and(|o| !o.namespace.is_empty() && o.namespace != item.namespace);
        if elsewhere {
            let about = ObjectReference::new()
                .with_kind(&item.resource.kind)
                .with_namespace(&item.namespace)
                .with_name(&item.name)
                .with_uid(uid)
                .with_api_version(item.resource.api_version());
            let who = format!(
                "[{}/{}, namespace: {}, name: {name}, uid: {owner_uid}]",
                kind.0, kind.1, item.namespace
            );
            let text = format!("ownerRef {who} does not exist in namespace \"{}\"", item.namespace);
            events.event(about, false, "OwnerRefInvalidNamespace", &text);
        }
        if resource.namespaced && item.namespace.is_empty() {
            return Ok(Some(false)); // such a reference is invalid, and no reason to delete
        }
        let ns = if resource.namespaced { item.namespace.as_str() } else { "" };
        if self.absent.borrow().iter().any(|(namespace, r)| namespace == ns && r == reference) {
            return Ok(None);
        }
        match api.metadata(&resource, ns).get(name).await {
            Ok(o) if o.uid() == owner_uid => {
                Ok(Some(o.is_terminating() && o.metadata().finalizers().contains(FOREGROUND)))
            }
            Err(f) if !f.is_not_found() => Err(f),
            _ => {
                let mut absent = self.absent.borrow_mut();
                absent.push_front((ns.to_owned(), reference.clone()));
                absent.truncate(ABSENT_OWNERS);
                Ok(None)
            }
        }
    }

    /// Orphans an owner's dependents, then removes its finalizer.
    async fn orphan(&self, api: &Client, uid: &str) -> Result<(), RequestError> {
        let Some(node) = self.graph.borrow().get(uid).cloned() else { return Ok(()) };
        let dependents = self.graph.borrow().dependents(uid);
        for d in dependents {
            let Some(dependent) = self.graph.borrow().get(&d).cloned() else { continue };
            match self.remove_owner_refs(api, &dependent, &d, &[uid]).await {
                Err(f) if !f.is_not_found() => return Err(f),
                _ => {}
            }
        }
        self.remove_finalizer(api, &node, ORPHAN).await
    }

    async fn remove_owner_refs(
        &self,
        api: &Client,
        node: &Node,
        uid: &str,
        owners: &[&str],
    ) -> Result<(), RequestError> {
        let patch = owners.iter().map(|owner| json!({"$patch": "delete", "uid": (*owner)})).collect();
        self.references(api, node, uid, patch, &|r| (!owners.contains(&r.uid())).then(|| r.to_json())).await
    }

    /// Clears `blockOwnerDeletion` on the object's owner references.
    async fn unblock(&self, api: &Client, node: &Node, uid: &str) -> Result<(), RequestError> {
        let unblocked = |r: &OwnerReference| r.clone().with_block_owner_deletion(false).to_json();
        let patch = node.owners.iter().filter(|r| blocks(r)).map(unblocked).collect();
        self.references(api, node, uid, patch, &|r| Some(unblocked(r))).await
    }

    /// Changes owner references: by a strategic merge patch, or for custom resources, which have none, by a merge
    /// patch of the references that `change` returns.
    async fn references(
        &self,
        api: &Client,
        node: &Node,
        uid: &str,
        patch: Json,
        change: &dyn Fn(&OwnerReference) -> Option<Json>,
    ) -> Result<(), RequestError> {
        let client = node.client(api);
        let patch = json!({"metadata": {"ownerReferences": patch, "uid": uid}});
        match client.patch(&node.name, Body::strategic_merge_patch(&patch)).await {
            Err(f) if f.code == 415 => {}
            other => return other.map(drop),
        }
        let live = client.get(&node.name).await?;
        let owners: Json = live.metadata().owner_references().iter().filter_map(change).collect();
        let patch =
            json!({"metadata": {"resourceVersion": (live.resource_version()), "ownerReferences": owners}});
        client.patch(&node.name, Body::merge_patch(&patch)).await.map(drop)
    }

    async fn remove_finalizer(&self, api: &Client, node: &Node, finalizer: &str) -> Result<(), RequestError> {
        let live = match node.client(api).get(&node.name).await {
            Err(f) if f.is_not_found() => return Ok(()),
            other => other?,
        };
        let finalizers = live.metadata().finalizers();
        if !finalizers.contains(finalizer) {
            return Ok(());
        }
        let rest: Vec<Json> = finalizers.iter().filter(|f| *f != finalizer).map(Json::from).collect();
        let rest = (!rest.is_empty()).then_some(rest);
        let patch = json!({"metadata": {"resourceVersion": (live.resource_version()), "finalizers": rest}});
        match node.client(api).patch(&node.name, Body::merge_patch(&patch)).await {
            Err(f) if !f.is_not_found() => Err(f),
            _ => Ok(()),
        }
    }
}
