//! The values that a store decoded last.
//!
//! A written value is decoded for the response and again for each etcd watch that reports it, and once more as the
//! previous value of the next write. Decoding takes no virtual time of its own, so sharing the result changes nothing
//! that a client or a trace can see.

use crate::object::Object;
use indexmap::IndexMap;
use std::cell::RefCell;
use std::rc::Rc;

const SLOTS: i64 = 128;
/// Larger values are not kept, which bounds the memory.
const MAX_VALUE_BYTES: usize = 32 << 10;

struct Decoded {
    revision: i64,
    data: Box<[u8]>,
    object: Rc<Object>,
}

/// A cache of decoded values, in which each revision has one possible slot.
#[derive(Default)]
pub struct RecentObjects(RefCell<IndexMap<i64, Decoded>>);

impl RecentObjects {
    /// Returns the object that `data` decoded to at `revision`, if it is still known.
    pub(super) fn get(&self, data: &[u8], revision: i64) -> Option<Rc<Object>> {
        let slots = self.0.borrow();
        let found = slots.get(&(revision % SLOTS)).filter(|d| d.revision == revision && *d.data == *data)?;
        Some(found.object.clone())
    }

    pub(super) fn insert(&self, data: &[u8], revision: i64, object: Rc<Object>) {
        if data.len() <= MAX_VALUE_BYTES {
            self.0.borrow_mut().insert(revision % SLOTS, Decoded { revision, data: data.into(), object });
        }
    }
}
