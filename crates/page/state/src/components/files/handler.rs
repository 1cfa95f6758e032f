//! A function that the state holds until the user has chosen or confirmed a file.

use std::fmt;
use std::rc::Rc;

/// A shared function, which is equal only to its clones.
#[derive(Clone)]
pub struct Handler<T>(Rc<dyn Fn(T)>);

impl<T> Handler<T> {
    /// Wraps a function.
    pub fn new(function: impl Fn(T) + 'static) -> Self {
        Handler(Rc::new(function))
    }

    /// Calls the function.
    pub fn call(&self, argument: T) {
        (self.0)(argument);
    }
}

impl<T> PartialEq for Handler<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> fmt::Debug for Handler<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Handler")
    }
}
