//! The input or output of a stage.

use bytes::Bytes;
use std::cell::LazyCell;
use std::fmt;
use std::ops::Deref;
use std::rc::Rc;

/// Shared bytes, or a closure that produces them on first access. Most payloads are never read.
#[derive(Clone)]
pub struct Payload(Repr);

#[derive(Clone)]
enum Repr {
    Ready(Bytes),
    Lazy(Rc<LazyCell<Bytes, Box<dyn FnOnce() -> Bytes>>>),
}

impl Payload {
    /// Defers `encode` until the payload is read. It should capture only shared data, since it is charged a flat cost.
    pub fn lazy(encode: impl FnOnce() -> Bytes + 'static) -> Payload {
        Payload(Repr::Lazy(Rc::new(LazyCell::new(Box::new(encode)))))
    }

    /// Returns the bytes charged to the recorder's budget.
    pub(super) fn cost(&self) -> usize {
        match &self.0 {
            Repr::Ready(bytes) => bytes.len(),
            Repr::Lazy(_) => 512,
        }
    }
}

impl From<Bytes> for Payload {
    fn from(bytes: Bytes) -> Payload {
        Payload(Repr::Ready(bytes))
    }
}

impl From<Vec<u8>> for Payload {
    fn from(bytes: Vec<u8>) -> Payload {
        Bytes::from(bytes).into()
    }
}

impl Deref for Payload {
    type Target = Bytes;
    fn deref(&self) -> &Bytes {
        match &self.0 {
            Repr::Ready(bytes) => bytes,
            Repr::Lazy(bytes) => bytes,
        }
    }
}

impl fmt::Debug for Payload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (**self).fmt(f)
    }
}
