//! Maps changes of dependent objects to the work queue of their owners.

use super::Context;
use super::pods::selected;
use apimachinery::object::Struct;
use apimachinery::selector::labels::Selector;
use apimachinery::types::ApiKind;
use apimachinery::types::metav1::LabelSelector;
use kube_client::{Change, Informer, WorkQueue, key_of};
use sim::Duration;

/// Owners of one kind.
pub(super) struct Owners<T> {
    pub all: Informer<T>,
    pub queue: WorkQueue,
    /// Period over which events of owned objects are batched.
    pub delay: Duration,
    selector: fn(&T) -> Option<&LabelSelector>,
}

impl<T: ApiKind> Owners<T> {
    pub fn new(context: &Context, delay: Duration, selector: fn(&T) -> Option<&LabelSelector>) -> Self {
        Owners { all: context.informer(), queue: WorkQueue::new(&context.process), delay, selector }
    }

    /// The owner that an object's controller reference names.
    pub fn of(&self, owned: &Struct) -> Option<T> {
        let r = owned.metadata().controller().filter(|r| r.kind() == self.all.resource().kind)?;
        self.all.get(&[owned.namespace(), r.name()].join("/")).filter(|owner| owner.uid() == r.uid())
    }

    /// Queues an owner after the delay.
    pub fn add(&self, owner: &T) {
        self.queue.add_after(&key_of(owner), self.delay);
    }

    /// Queues the previous and current owners and returns the current one. For an orphan that is new,
    /// relabelled or just released, queues every owner that selects it.
    pub fn wake(&self, change: &Change<impl ApiKind>) -> Option<T> {
        let now = change.object();
        let mut news = true;
        if let Change::Updated(old, _) = change {
            let other_owner = old.metadata().controller() != now.metadata().controller();
            if other_owner && let Some(former) = self.of(old) {
                self.add(&former);
            }
            news = other_owner || old.metadata().labels() != now.metadata().labels();
        }
        if now.metadata().controller().is_some() {
            let owner = self.of(now)?;
            self.add(&owner);
            return Some(owner);
        }
        if news && !matches!(change, Change::Deleted(_)) {
            for owner in self.all.list_in(now.namespace()) {
                let selector = Selector::from_label_selector((self.selector)(&owner));
                if selector.is_ok_and(|s| !s.is_empty() && selected(&s, now)) {
                    self.add(&owner);
                }
            }
        }
        None
    }
}
