//! Options, results and events shared by the etcd3 store and the watch cache.

use crate::error::StorageError;
use crate::object::Object;
use crate::selection_predicate::SelectionPredicate;
use sim::{Ctx, Time};
use std::rc::Rc;

/// What must hold of the object, or the operation fails.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Preconditions {
    /// metadata.uid
    pub uid: Option<String>,
    /// metadata.resourceVersion
    pub resource_version: Option<String>,
}

impl Preconditions {
    /// The storage error if one does not hold.
    pub fn check(&self, key: &str, obj: &Object) -> Result<(), StorageError> {
        let differs = |what: &str, wanted: &Option<String>, is: &str| match wanted {
            Some(w) if w != is => Err(StorageError::InvalidObject {
                key: key.to_owned(),
                reason: format!(
                    "Precondition failed: {what} in precondition: {w}, {what} in object meta: {is}"
                ),
            }),
            _ => Ok(()),
        };
        differs("UID", &self.uid, obj.uid())?;
        differs("ResourceVersion", &self.resource_version, obj.str_at("metadata.resourceVersion"))
    }
}

/// How an update is to be done.
#[derive(Clone, Debug, Default)]
pub struct UpdateOptions {
    /// A missing key is an absent object, not an error.
    pub ignore_not_found: bool,
    /// What must hold.
    pub preconditions: Preconditions,
    /// Where to start: an object of the watch cache, perhaps behind.
    pub cached: Option<Rc<Object>>,
}

/// What the change wants stored.
pub struct UpdatedObject {
    /// Still without the version it will be stored in.
    pub object: Object,
    /// TTL in seconds, 0 for none.
    pub ttl: i64,
}

/// `resourceVersionMatch`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ResourceVersionMatch {
    /// Not given.
    #[default]
    Unset,
    /// `Exact`
    Exact,
    /// `NotOlderThan`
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

/// A page.
#[derive(Clone, Default)]
pub struct ListResult {
    /// In key order.
    pub items: Vec<Rc<Object>>,
    /// `metadata.resourceVersion` of the list.
    pub revision: i64,
    /// Token of the next page; empty after the last.
    pub continue_token: String,
    /// How many are left, if that is known.
    pub remaining: Option<i64>,
}

/// What happened to an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventType {
    /// It came to be, or now matches the selectors.
    Added,
    /// Changed.
    Modified,
    /// Gone; the object is its last state.
    Deleted,
    /// Nothing; the revision moved.
    Bookmark,
}

/// How a watch begins.
#[derive(Clone, Debug)]
pub struct WatchOptions {
    /// As `/pods/` or `/pods/default/`, or a whole key.
    pub key: String,
    /// A prefix, not one key.
    pub recursive: bool,
    /// What is selected.
    pub selectors: SelectionPredicate,
    /// Where to go on from; 0: first what there is.
    pub resource_version: u64,
    /// `sendInitialEvents`: what there is, then a bookmark that says so (KEP-3157).
    pub send_initial_events: Option<bool>,
    /// Whether bookmarks are wanted.
    pub bookmarks: bool,
    /// When the server ends the watch: `timeoutSeconds`, or a random time of half an hour to an hour.
    pub deadline: Time,
    /// Who watches: name of the process, and the first word of its User-Agent.
    pub client: (String, String),
    /// The request.
    pub ctx: Option<Ctx>,
}

/// What the client gets.
#[derive(Clone, Debug)]
pub struct WatchEvent {
    /// ADDED, MODIFIED, DELETED or BOOKMARK.
    pub kind: EventType,
    /// The object; `None` for a bookmark.
    pub object: Option<Rc<Object>>,
    /// resourceVersion of the event.
    pub revision: u64,
    /// A bookmark that ends the initial events.
    pub initial_events_end: bool,
    /// The write that caused it, if it is traced.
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
