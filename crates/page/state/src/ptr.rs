//! A shared value that is compared by identity.

use std::ops::Deref;
use std::rc::Rc;

/// A shared value that is compared by identity, which makes comparing properties cheap.
#[derive(Debug, Default)]
pub struct Ptr<T>(pub(crate) Rc<T>);

impl<T> Ptr<T> {
    /// Wraps a value, which is equal only to its clones.
    pub fn new(value: T) -> Self {
        Ptr(Rc::new(value))
    }
}

impl<T> Clone for Ptr<T> {
    fn clone(&self) -> Self {
        Ptr(self.0.clone())
    }
}

impl<T> PartialEq for Ptr<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for Ptr<T> {
    type Target = T;
    fn deref(&self) -> &T {
        &self.0
    }
}
