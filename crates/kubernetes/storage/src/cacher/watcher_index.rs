//! The open watchers of a cache, grouped so that an event visits only those that it can concern (`indexedWatchers`
//! in `cacher.go`).

use super::RingEvent;
use super::watcher::WatcherState;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The most selective condition of a watcher.
#[derive(Clone, Copy)]
enum Group {
    /// A value of the resource's trigger field, such as a Pod's node.
    Trigger,
    /// An object's name, in any namespace.
    Name,
    /// An object's key, or the prefix of a namespace or the resource.
    Key,
}

fn group_of(watcher: &WatcherState) -> (Group, &str) {
    match (&watcher.trigger, &watcher.name) {
        (Some((_, value)), _) => (Group::Trigger, value),
        (None, Some(name)) => (Group::Name, name),
        (None, None) => (Group::Key, &watcher.key),
    }
}

/// Watchers by ID.
type Watchers = BTreeMap<u64, Rc<WatcherState>>;

#[derive(Default)]
pub(super) struct WatcherIndex {
    all: Watchers,
    /// For each [`Group`], the watchers with each value.
    groups: [BTreeMap<String, Watchers>; 3],
}

impl WatcherIndex {
    pub fn len(&self) -> usize {
        self.all.len()
    }

    /// Iterates from the oldest watcher.
    pub fn iter(&self) -> impl Iterator<Item = &Rc<WatcherState>> {
        self.all.values()
    }

    pub fn insert(&mut self, watcher: &Rc<WatcherState>) {
        let (group, value) = group_of(watcher);
        self.groups[group as usize].entry(value.to_owned()).or_default().insert(watcher.id, watcher.clone());
        self.all.insert(watcher.id, watcher.clone());
    }

    /// Removes a watcher, and returns whether it was present.
    pub fn remove(&mut self, watcher: &WatcherState) -> bool {
        let (group, value) = group_of(watcher);
        let group = &mut self.groups[group as usize];
        if group.get_mut(value).is_some_and(|all| all.remove(&watcher.id).is_some() && all.is_empty()) {
            group.remove(value);
        }
        self.all.remove(&watcher.id).is_some()
    }

    /// Returns the watchers in whose scope the event is, oldest first.
    pub fn in_scope(&self, event: &RingEvent, trigger_field: Option<&str>) -> Vec<Rc<WatcherState>> {
        let mut found: Vec<Rc<WatcherState>> = Vec::new();
        let mut visit = |group: Group, value: &str| {
            if let Some(watchers) = self.groups[group as usize].get(value) {
                found.extend(watchers.values().filter(|w| w.is_in_scope(event)).cloned());
            }
        };
        visit(Group::Key, &event.key);
        for (slash, _) in event.key.bytes().enumerate().filter(|(_, byte)| *byte == b'/') {
            visit(Group::Key, &event.key[..=slash]);
        }
        for object in event.object.iter().chain(&event.previous) {
            visit(Group::Name, &object.attributes.name);
            if let Some(field) = trigger_field {
                visit(Group::Trigger, object.attributes.field(field));
            }
        }
        found.sort_by_key(|w| w.id);
        found.dedup_by_key(|w| w.id);
        found
    }
}
