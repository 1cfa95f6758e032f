//! Typed, read-only views of objects, generated from the [`schema`](crate::schema) by `build.rs`.
//!
//! A view borrows a [`Struct`] or a [`Json`] and has one method per field, so a misspelled field does not
//! compile and no path is parsed at run time.
//!
//! ```text
//! let pod = Pod::of(&object);
//! pod.spec().node_name()                        // "node-1"
//! pod.metadata().labels().get("app")            // Some("web")
//! pod.spec().containers().iter().map(Container::image)
//! ```
//!
//! As with Go's protobuf getters, an unset field reads as its zero value, and an unset struct as a view whose
//! fields are all unset. A pointer to a scalar reads as an `Option`, and a quantity as its text.

mod source;
#[cfg(test)]
mod tests;

pub use source::{List, Map, Read, Source};

use crate::json::Json;
use crate::object::Struct;
use crate::schema::{FieldId, TypeId};
use crate::time::Time;

/// Defines the view of one type, given its index in the schema and each field's index and JSON name.
macro_rules! view {
    ($view:ident, $qualified:literal, $index:literal, $($method:ident($id:literal, $name:literal) -> $ty:ty;)*) => {
        #[doc = concat!("A view of a `", $qualified, "`.")]
        #[derive(Clone, Copy)]
        pub struct $view<'a>(Source<'a>);

        #[allow(clippy::wrong_self_convention, clippy::should_implement_trait)]
        impl<'a> $view<'a> {
            /// The type in the schema.
            pub const TYPE: TypeId = TypeId($index);

            /// Views a [`Json`] or a [`Struct`]. Panics if the struct has another type.
            pub fn of(object: impl Into<Source<'a>>) -> Self {
                Self(object.into().expect_type(Self::TYPE))
            }

            /// Returns the viewed value.
            #[inline]
            pub fn source(self) -> Source<'a> {
                self.0
            }

            /// Returns whether the struct is present. Only pointer fields keep this distinction when stored.
            #[inline]
            pub fn is_set(self) -> bool {
                self.0.is_set()
            }

            $(
                #[doc = concat!("Returns `", $name, "`.")]
                #[inline]
                pub fn $method(self) -> $ty {
                    Read::read(self.0.field(FieldId($id), $name))
                }
            )*
        }

        impl<'a> Read<'a> for $view<'a> {
            #[inline]
            fn read(source: Source<'a>) -> Self {
                Self(source)
            }
        }
    };
}

include!(concat!(env!("OUT_DIR"), "/views.rs"));

impl Json {
    /// Returns the `metadata` of an object of any kind.
    pub fn metadata(&self) -> ObjectMeta<'_> {
        ObjectMeta(self.get("metadata").map_or(Source::Unset, Source::from))
    }
}

impl Struct {
    /// Returns the `metadata` of an object of any kind. It is unset for a type without `ObjectMeta`.
    pub fn metadata(&self) -> ObjectMeta<'_> {
        ObjectMeta(self.ty().object_meta.and_then(|id| self.get_id(id)).map_or(Source::Unset, Source::from))
    }
}
