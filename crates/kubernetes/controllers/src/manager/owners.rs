//! Maps changes of dependent objects to the work queue of their owners.

use super::Context;
use super::pods::{controller_of, selected};
use apimachinery::json::Json;
use apimachinery::selector::labels::Selector;
use kube_client::{Change, Informer, Resource, WorkQueue, key_of};
use sim::Duration;
use std::rc::Rc;

/// Owners of one kind.
pub(super) struct Owners {
    pub resource: Resource,
    pub all: Rc<Informer>,
    pub queue: WorkQueue,
    /// Period over which events of owned objects are batched.
    pub delay: Duration,
}

impl Owners {
    pub fn new(context: &Context, resource: Resource, delay: Duration) -> Owners {
        let all = context.informer(resource.clone());
        Owners { resource, all, queue: WorkQueue::new(&context.process), delay }
    }

    /// The owner that an object's controller reference names.
    pub fn of(&self, owned: &Json) -> Option<Rc<Json>> {
        let r = owned.metadata().owner_references().iter().find(|r| r.controller() == Some(true));
        let r = r.filter(|r| r.kind() == self.resource.kind)?;
        let owner = self.all.get(&[owned.metadata().namespace(), r.name()].join("/"))?;
        (owner.metadata().uid() == r.uid()).then_some(owner)
    }

    /// Queues an owner after the delay.
    pub fn add(&self, owner: &Json) {
        self.queue.add_after(&key_of(owner), self.delay);
    }

    /// Queues the previous and current owners and returns the current one. For an orphan that is new,
    /// relabelled or just released, queues every owner that selects it.
    pub fn wake(&self, change: &Change) -> Option<Rc<Json>> {
        let now = change.object();
        let mut news = true;
        if let Change::Updated(old, _) = change {
            let other_owner = controller_of(old) != controller_of(now);
            if other_owner && let Some(former) = self.of(old) {
                self.add(&former);
            }
            news = other_owner || old.at("metadata.labels") != now.at("metadata.labels");
        }
        if controller_of(now).is_some() {
            let owner = self.of(now)?;
            self.add(&owner);
            return Some(owner);
        }
        if news && !matches!(change, Change::Deleted(_)) {
            for owner in self.all.list_in(now.str_at("metadata.namespace")) {
                let selector = Selector::from_json(owner.at("spec.selector"));
                if selector.is_ok_and(|s| !s.is_empty() && selected(&s, now)) {
                    self.add(&owner);
                }
            }
        }
        None
    }
}
