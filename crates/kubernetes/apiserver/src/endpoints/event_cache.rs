//! Shares the encoding of a watch event among its watchers, as upstream's `cachingObject` does.

use super::negotiation::{Output, Representation};
use apimachinery::catalog::Gvk;
use apimachinery::errors::ApiError;
use bytes::Bytes;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use storage::{EventType, Object, WatchEvent};

/// Watchers that keep up send the same event at about the same time, so a few entries suffice.
const CAPACITY: usize = 16;

struct Encoded {
    object: Rc<Object>,
    kind: EventType,
    gvk: Gvk,
    output: Output,
    body: Bytes,
}

/// The events encoded last, newest first.
#[derive(Default)]
pub struct EventCache(RefCell<VecDeque<Encoded>>);

impl EventCache {
    /// Returns the event as `gvk` in the format `output`, calling `encode` unless another watcher has just done so.
    pub fn get_or_encode(
        &self,
        event: &WatchEvent,
        gvk: &Gvk,
        output: Output,
        encode: impl FnOnce() -> Result<Bytes, ApiError>,
    ) -> Result<Bytes, ApiError> {
        // A table depends on the time and on the watcher's earlier events.
        let Some(object) = event.object.as_ref().filter(|_| output.convert != Representation::Table) else {
            return encode();
        };
        let same = |e: &&Encoded| {
            Rc::ptr_eq(&e.object, object) && e.kind == event.kind && e.output == output && e.gvk == *gvk
        };
        if let Some(found) = self.0.borrow().iter().find(same) {
            return Ok(found.body.clone());
        }
        let body = encode()?;
        let mut entries = self.0.borrow_mut();
        entries.truncate(CAPACITY - 1);
        let (object, gvk) = (object.clone(), gvk.clone());
        entries.push_front(Encoded { object, kind: event.kind, gvk, output, body: body.clone() });
        Ok(body)
    }
}
