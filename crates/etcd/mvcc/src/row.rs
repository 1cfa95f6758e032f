//! One change to one key, which is what the store keeps, hashes and sends to watchers.

use std::rc::Rc;
use wire::mvccpb::KeyValue;

/// A row of the `key` bucket.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The key-value pair. A tombstone has only the key.
    pub kv: Rc<KeyValue>,
    /// The key was deleted at this revision.
    pub tombstone: bool,
}
