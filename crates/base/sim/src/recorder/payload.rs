//! What came to a stage or left it.

use bytes::Bytes;
use std::cell::LazyCell;
use std::fmt;
use std::ops::Deref;
use std::rc::Rc;

/// Bytes, or what makes them when somebody looks: hundreds of requests pass between two that are looked at.
#[derive(Clone)]
pub struct Payload(Form);

#[derive(Clone)]
enum Form {
    Made(Bytes),
    Later(Rc<LazyCell<Bytes, Box<dyn FnOnce() -> Bytes>>>),
}

impl Payload {
    /// Bytes that are made when somebody looks. What `make` holds is shared with the request, so it costs little.
    pub(super) fn later(make: impl FnOnce() -> Bytes + 'static) -> Payload {
        Payload(Form::Later(Rc::new(LazyCell::new(Box::new(make)))))
    }

    /// How much of the trace's budget it takes, bytes.
    pub(super) fn cost(&self) -> usize {
        match &self.0 {
            Form::Made(bytes) => bytes.len(),
            Form::Later(_) => 512,
        }
    }
}

impl From<Bytes> for Payload {
    fn from(bytes: Bytes) -> Payload {
        Payload(Form::Made(bytes))
    }
}

impl Deref for Payload {
    type Target = Bytes;
    fn deref(&self) -> &Bytes {
        match &self.0 {
            Form::Made(bytes) => bytes,
            Form::Later(bytes) => bytes,
        }
    }
}

impl fmt::Debug for Payload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (**self).fmt(f)
    }
}
