//! The garbage collector: background, foreground and orphan deletion (`pkg/controller/garbagecollector`).
//!
//! It watches every deletable resource except events. Upstream repeats discovery every 30 seconds; here a CRD
//! change triggers it.

mod graph;

use super::{Context, spawn};
use apimachinery::json::Json;
use graph::{FOREGROUND, Graph, Node, ORPHAN, PendingWork, blocks};
use kube_client::{
    Change, Client, CoreRecorder, Informer, RequestError, Resource, WorkQueue, object, resources,
};
use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// The number of owners that are remembered as absent.
const ABSENT_OWNERS: usize = 500;

struct Collector {
    graph: RefCell<Graph>,
    delete: WorkQueue,
    orphan: WorkQueue,
    /// Every resource of the server by API version and kind.
    kinds: RefCell<BTreeMap<(String, String), Resource>>,
    followed: RefCell<BTreeMap<Resource, Rc<Informer>>>,
    /// Namespaces and references of owners that do not exist, newest first (`absentOwnerCache`).
    absent: RefCell<VecDeque<(String, Json)>>,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Collector {
        graph: RefCell::default(),
        delete: WorkQueue::new(&context.process),
        orphan: WorkQueue::new(&context.process),
        kinds: RefCell::default(),
        followed: RefCell::default(),
        absent: RefCell::default(),
    });
    let discover = WorkQueue::new(&context.process);
    let definitions = context.informer(resources::definitions());
    let (q, d) = (discover.clone(), definitions.clone());
    definitions.add_handler(move |_| {
        if d.has_synced() {
            q.add("");
        }
    });
    discover.add("");
    spawn(context, "generic-garbage-collector", vec![definitions], |context, api| async move {
        let process = api.process().clone();
        let (c, a) = (me.clone(), api.clone());
        process.spawn(async move {
            discover
                .work(|_| {
                    let (c, context, api) = (c.clone(), context.clone(), a.clone());
                    async move { c.follow(&context, &api).await }
                })
                .await;
        });
        let (c, a) = (me.clone(), api.clone());
        process.spawn(async move {
            let queue = c.orphan.clone();
            queue
                .work(|uid| {
                    let (c, api) = (c.clone(), a.clone());
                    async move { c.orphan(&api, &uid).await }
                })
                .await;
        });
        let events = CoreRecorder::new(&api, "garbage-collector-controller", "");
        let queue = me.delete.clone();
        queue
            .work(|uid| {
                let (c, api, events) = (me.clone(), api.clone(), events.clone());
                async move { c.attempt(&api, &events, &uid).await }
            })
            .await;
    });
}

fn remote(node: &Node) -> (&Resource, &str, &str) {
    (&node.resource, &node.namespace, &node.name)
}

fn preconditioned_delete(uid: &str, version: Option<&str>, policy: &str) -> Json {
    let version = version.map_or(Json::Null, Json::from);
    object([
        ("preconditions", object([("uid", uid.into()), ("resourceVersion", version)])),
        ("propagationPolicy", policy.into()),
    ])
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
        let uid = |o: &Json| o.str_at("metadata.uid").to_owned();
        if let Change::Updated(old, new) = change
            && uid(old) != uid(new)
        {
            let todo = self.graph.borrow_mut().remove(&uid(old));
            self.queue(todo);
        }
        let todo = match change {
            Change::Deleted(o) => self.graph.borrow_mut().remove(&uid(o)),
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
        let (resource, ns, name) = remote(&node);
        let latest = match api.get(resource, ns, name).await {
            Err(f) if f.is_not_found() => return Ok(()), // the informer will say so
            other => other?,
        };
        if latest.str_at("metadata.uid") != uid {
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
        let owners = latest.items_at("metadata.ownerReferences").to_vec();
        let (mut solid, mut dangling, mut waiting) = (0, Vec::new(), Vec::new());
        for r in &owners {
            match self.owner(api, events, &node, uid, r).await? {
                None => dangling.push(r.str_at("uid")),
                Some(true) => waiting.push(r.str_at("uid")),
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
        let has = |f: &str| latest.items_at("metadata.finalizers").iter().any(|x| x.as_str() == Some(f));
        let policy = if !waiting.is_empty() && !dependents.is_empty() {
            if dependents.iter().any(|d| self.graph.borrow().get(d).is_some_and(|n| n.waits)) {
                self.unblock(api, &node, uid).await?; // they could wait for each other
            }
            "Foreground"
        } else if has(ORPHAN) {
            "Orphan"
        } else if has(FOREGROUND) {
            "Foreground"
        } else {
            "Background"
        };
        let version = latest.str_at("metadata.resourceVersion");
        match api.delete(resource, ns, name, preconditioned_delete(uid, Some(version), policy)).await {
            Err(f) if f.is_not_found() => Ok(()),
            // A conflict matters only if the owner references changed.
            Err(f) if f.is_conflict() => match api.get(resource, ns, name).await {
                Err(f) if f.is_not_found() => Ok(()),
                Ok(live)
                    if live.str_at("metadata.uid") == uid
                        && live.items_at("metadata.ownerReferences") == owners =>
                {
                    match api.delete(resource, ns, name, preconditioned_delete(uid, None, policy)).await {
                        Err(f) if !f.is_not_found() => Err(f),
                        _ => Ok(()),
                    }
                }
                _ => Err(f),
            },
            other => other.map(|_| ()),
        }
    }

    /// Returns whether the owner is waiting for its dependents; `None` if it does not exist.
    async fn owner(
        &self,
        api: &Client,
        events: &CoreRecorder,
        item: &Node,
        uid: &str,
        reference: &Json,
    ) -> Result<Option<bool>, RequestError> {
        let kind = (reference.str_at("apiVersion").to_owned(), reference.str_at("kind").to_owned());
        let failure = |message: String| RequestError::client_side(message);
        let Some(resource) = self.kinds.borrow().get(&kind).cloned() else {
            return Err(failure(format!("unable to get REST mapping for {}/{}.", kind.0, kind.1)));
        };
        if resource.namespaced && item.namespace.is_empty() {
            return Ok(Some(false)); // such a reference is invalid, and no reason to delete
        }
        let (name, owner_uid) = (reference.str_at("name"), reference.str_at("uid"));
        let elsewhere = self
            .graph
            .borrow()
            .get(owner_uid)
            .is_some_and(|o| !o.namespace.is_empty() && o.namespace != item.namespace);
        if elsewhere {
            let about = object([
                ("kind", item.resource.kind.as_str().into()),
                ("namespace", item.namespace.as_str().into()),
                ("name", item.name.as_str().into()),
                ("uid", uid.into()),
                ("apiVersion", item.resource.api_version().into()),
            ]);
            let who = format!(
                "[{}/{}, namespace: {}, name: {name}, uid: {owner_uid}]",
                kind.0, kind.1, item.namespace
            );
            let text = format!("ownerRef {who} does not exist in namespace \"{}\"", item.namespace);
            events.event(about, false, "OwnerRefInvalidNamespace", &text);
        }
        let ns = if resource.namespaced { item.namespace.as_str() } else { "" };
        if self.absent.borrow().iter().any(|(namespace, r)| namespace == ns && r == reference) {
            return Ok(None);
        }
        match api.get(&resource, ns, name).await {
            Ok(o) if o.str_at("metadata.uid") == owner_uid => {
                let waits = o.items_at("metadata.finalizers").iter().any(|f| f.as_str() == Some(FOREGROUND));
                Ok(Some(waits && super::pods::deleting(&o)))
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
        let gone = owners.iter().map(|o| object([("$patch", "delete".into()), ("uid", (*o).into())]));
        let patch = gone.collect::<Json>();
        self.references(api, node, uid, patch, |refs| {
            refs.retain(|r| !owners.contains(&r.str_at("uid")));
        })
        .await
    }

    /// Clears `blockOwnerDeletion` on the object's owner references.
    async fn unblock(&self, api: &Client, node: &Node, uid: &str) -> Result<(), RequestError> {
        let freed = |r: &Json| {
            let mut r = r.clone();
            r.set_at("blockOwnerDeletion", false);
            r
        };
        let patch = node.owners.iter().filter(|r| blocks(r)).map(freed).collect();
        self.references(api, node, uid, patch, |refs| refs.iter_mut().for_each(|r| *r = freed(r))).await
    }

    /// Changes owner references: by a strategic merge patch, or for custom resources, which have none, by a merge
    /// patch.
    async fn references(
        &self,
        api: &Client,
        node: &Node,
        uid: &str,
        patch: Json,
        change: impl Fn(&mut Vec<Json>),
    ) -> Result<(), RequestError> {
        let (resource, ns, name) = remote(node);
        let patch = object([("metadata", object([("ownerReferences", patch), ("uid", uid.into())]))]);
        match api.patch(resource, ns, name, "", &patch).await {
            Err(f) if f.code == 415 => {}
            other => return other.map(|_| ()),
        }
        let live = api.get(resource, ns, name).await?;
        let mut references = live.items_at("metadata.ownerReferences").to_vec();
        change(&mut references);
        let mut patch = Json::obj();
        patch.set_at("metadata.resourceVersion", live.str_at("metadata.resourceVersion"));
        patch.set_at("metadata.ownerReferences", references);
        api.merge(resource, ns, name, &patch).await.map(|_| ())
    }

    async fn remove_finalizer(&self, api: &Client, node: &Node, finalizer: &str) -> Result<(), RequestError> {
        let (resource, ns, name) = remote(node);
        let live = match api.get(resource, ns, name).await {
            Err(f) if f.is_not_found() => return Ok(()),
            other => other?,
        };
        let mut finalizers = live.items_at("metadata.finalizers").to_vec();
        let before = finalizers.len();
        finalizers.retain(|f| f.as_str() != Some(finalizer));
        if finalizers.len() == before {
            return Ok(());
        }
        let mut patch = Json::obj();
        patch.set_at("metadata.resourceVersion", live.str_at("metadata.resourceVersion"));
        patch.set_at(
            "metadata.finalizers",
            if finalizers.is_empty() { Json::Null } else { finalizers.into() },
        );
        match api.merge(resource, ns, name, &patch).await {
            Err(f) if !f.is_not_found() => Err(f),
            _ => Ok(()),
        }
    }
}
