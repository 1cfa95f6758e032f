//! Frees arrays and objects without recursion, because a loop such as `until(false; [.])` nests them deeply.

use super::{Object, Val};
use std::ops::{Deref, DerefMut};
use std::rc::Rc;

/// The contents of an array or object.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::jq) struct Children<T: Container>(pub T);

pub(in crate::jq) trait Container {
    fn take_values(&mut self) -> Vec<Val>;
}

impl Container for Vec<Val> {
    fn take_values(&mut self) -> Vec<Val> {
        std::mem::take(self)
    }
}

impl Container for Object {
    fn take_values(&mut self) -> Vec<Val> {
        std::mem::take(self).into_values().collect()
    }
}

impl<T: Container> Drop for Children<T> {
    fn drop(&mut self) {
        let mut pending = self.take_values();
        while let Some(value) = pending.pop() {
            let unshared = match value {
                Val::Arr(array) => Rc::into_inner(array).map(|mut array| array.take_values()),
                Val::Obj(object) => Rc::into_inner(object).map(|mut object| object.take_values()),
                _ => None,
            };
            pending.extend(unshared.unwrap_or_default());
        }
    }
}

impl<T: Container> Deref for Children<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T: Container> DerefMut for Children<T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.0
    }
}
