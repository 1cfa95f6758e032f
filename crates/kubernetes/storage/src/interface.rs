//! Options, results and events shared by the etcd3 store and the watch cache.

use crate::error::StorageError;
use crate::object::Object;
use crate::selection_predicate::SelectionPredicate;
use apimachinery::errors::ApiError;
use sim::{Ctx, Time};
use std::rc::Rc;

/// Conditions that the stored object must meet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Preconditions {
    /// The required `metadata.uid`.
    pub uid: Option<String>,
    /// The required `metadata.resourceVersion`.
    pub resource_version: Option<String>,
}

impl Preconditions {
    /// Requires the given fields, except for those that are empty.
    pub fn new(uid: &str, resource_version: &str) -> Preconditions {
        let given = |value: &str| (!value.is_empty()).then(|| value.to_owned());
        Preconditions { uid: given(uid), resource_version: given(resource_version) }
    }

    /// Returns [`StorageError::InvalidObject`] if `obj` does not meet a condition. A missing object has empty
    /// fields, so a client that still holds a deleted object cannot create it again.
    pub fn check(&self, key: &str, obj: Option<&Object>) -> Result<(), StorageError> {
        let check = |field: &str, expected: &Option<String>, actual: &str| match expected {
            Some(w) if w != actual => Err(StorageError::InvalidObject {
                key: key.to_owned(),
                reason: format!(
                    "Precondition failed: {field} in precondition: {w}, {field} in object meta: {actual}"
                ),
            }),
            _ => Ok(()),
        };
        check("UID", &self.uid, obj.map_or("", Object::uid))?;
        check("ResourceVersion", &self.resource_version, obj.map_or("", Object::resource_version_text))
    }
}

/// Options of `guaranteed_update`.
#[derive(Clone, Debug, Default)]
pub struct UpdateOptions {
    /// Whether a missing key is passed to the update function as `None` instead of being an error.
    pub ignore_not_found: bool,
    /// Conditions that the stored object must meet.
    pub preconditions: Preconditions,
    /// A possibly stale object to use for the first attempt.
    pub cached: Option<Rc<Object>>,
}

/// The result of an update function.
pub struct UpdatedObject {
    /// The object to store, in the hub version.
    pub object: Object,
    /// TTL in seconds, 0 for none.
    pub ttl: i64,
}

/// Parses the `resourceVersion` parameter of a read; an empty one is 0. The error is upstream's message.
pub fn parse_resource_version(text: &str) -> Result<u64, String> {
    if text.is_empty() {
        return Ok(0);
    }
    gocompat::strconv::parse_uint(text, 10)
        .map_err(|e| format!("resourceVersion: Invalid value: {text:?}: {e}"))
}

/// Returns the 400 for an error of [`parse_resource_version`].
pub(crate) fn invalid_resource_version(error: String) -> ApiError {
    ApiError::bad_request(format!("invalid resource version: {error}"))
}

/// The `resourceVersionMatch` parameter.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ResourceVersionMatch {
    /// Exact for a paginated list, otherwise not older than.
    #[default]
    Unset,
    /// At exactly the given revision.
    Exact,
    /// At the given revision or a later one.
    NotOlderThan,
}

/// Options of a list, as the client sent them.
pub struct ListOptions<'a> {
    /// A prefix such as `/pods/default/`, or one object's key.
    pub key: String,
    /// Whether `key` is a prefix.
    pub recursive: bool,
    /// Empty for a consistent read, `0` for any cached state, or a revision.
    pub resource_version: &'a str,
    /// How a revision in `resource_version` is applied.
    pub resource_version_match: ResourceVersionMatch,
    /// Maximum number of objects; 0 means no limit.
    pub limit: i64,
    /// The token from the previous page; empty for the first page.
    pub continue_token: &'a str,
    /// Label and field selectors.
    pub predicate: SelectionPredicate,
}

/// One page of a list.
#[derive(Clone, Default)]
pub struct ListResult {
    /// The objects, in key order.
    pub items: Vec<Rc<Object>>,
    /// The size in bytes of each item's value in etcd. Empty if the list was served from the watch cache.
    pub stored_sizes: Vec<usize>,
    /// `metadata.resourceVersion` of the list.
    pub revision: i64,
    /// The token for the next page; empty on the last page.
    pub continue_token: String,
    /// `remainingItemCount`, which is unknown if the list has selectors.
    pub remaining: Option<i64>,
}

/// The type of a watch event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventType {
    /// The object was created, or started to match the selectors.
    Added,
    /// The object changed.
    Modified,
    /// The object was deleted, or stopped matching the selectors.
    Deleted,
    /// No object changed; the event only reports a revision.
    Bookmark,
}

/// Options of a watch.
#[derive(Clone, Debug)]
pub struct WatchOptions {
    /// A prefix such as `/pods/default/`, or one object's key.
    pub key: String,
    /// Whether `key` is a prefix.
    pub recursive: bool,
    /// Label and field selectors.
    pub predicate: SelectionPredicate,
    /// The revision after which events are sent; 0 starts from any state, and `None` from the most recent.
    pub resource_version: Option<u64>,
    /// `sendInitialEvents`: whether to send the existing objects first, followed by a bookmark (KEP-3157).
    pub send_initial_events: Option<bool>,
    /// `allowWatchBookmarks`.
    pub bookmarks: bool,
    /// When the server ends the watch.
    pub deadline: Time,
    /// The client's process name, and the product name in its User-Agent.
    pub client: (String, String),
    /// The trace of the request.
    pub ctx: Option<Ctx>,
}

/// An event as a client receives it.
#[derive(Clone, Debug)]
pub struct WatchEvent {
    /// The event type.
    pub kind: EventType,
    /// The object; `None` for a bookmark.
    pub object: Option<Rc<Object>>,
    /// The revision of the event.
    pub revision: u64,
    /// Whether this bookmark marks the end of the initial events.
    pub initial_events_end: bool,
    /// The trace of the write that caused the event.
    pub ctx: Option<Ctx>,
}

impl WatchEvent {
    /// Returns the synthetic ADDED event for an object that exists when the watch starts.
    pub(crate) fn initial(object: Rc<Object>) -> WatchEvent {
        let revision = object.resource_version();
        WatchEvent {
            kind: EventType::Added,
            object: Some(object),
            revision,
            initial_events_end: false,
            ctx: None,
        }
    }

    pub(crate) fn bookmark(revision: u64, initial_events_end: bool) -> WatchEvent {
        WatchEvent { kind: EventType::Bookmark, object: None, revision, initial_events_end, ctx: None }
    }
}

/// The number and size of a resource's objects (`storage.Stats`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stats {
    /// The number of objects.
    pub objects: u64,
    /// The mean size of their values in etcd, in bytes, rounded down. Known only for objects in a watch cache.
    pub average_size: Option<u64>,
}
