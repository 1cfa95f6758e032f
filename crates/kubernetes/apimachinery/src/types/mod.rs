//! Rust types for the built-in kinds, generated from the [`schema`](crate::schema) by `build.rs`.
//!
//! Each is a [`Struct`] whose type the compiler knows. The codecs see the same value, so nothing is converted, and a
//! clone shares its fields until one is changed. `data/typed.txt` lists the types.
//!
//! ```text
//! let mut pod = Pod::new().with_metadata(ObjectMeta::named("default", "web"));
//! pod.spec_mut().containers_mut().push(Container::new().with_image("nginx"));
//! pod.spec_mut().set_node_name("node-1");
//! pod.spec().containers().iter().map(Container::image)
//! pod.spec().affinity().or_zero().node_affinity()       // None
//! ```
//!
//! | Go type | `field()` | `set_field` and `with_field` take | `field_mut()` |
//! |---|---|---|---|
//! | scalar | the value, or zero | the value | |
//! | pointer to a scalar, or a time | `Option` | the value or an `Option` | |
//! | struct | `&T` | `T` or `&T` | `&mut T` |
//! | pointer to a struct | `Option<&T>` | `T` or `Option<T>` | `&mut T`, which makes it non-nil |
//! | slice | [`List`] | an iterator | [`ListMut`] |
//! | map | [`Map`] | an iterator of pairs | [`MapMut`] |
//!
//! A time is truncated to the precision of its field when it is set, so it equals what the server returns.

mod access;
mod collections;
mod element;
mod object_meta;

pub use collections::{Iter, List, ListMut, Map, MapIter, MapMut};
pub use element::{Element, IntOrString, RawJson};

use crate::catalog::Gvk;
use crate::codec::json::{DecodeError, FieldValidation, decode_type, encode};
use crate::json::Json;
use crate::object::{Struct, Value};
use crate::quantity::Quantity;
use crate::schema::TypeId;
use crate::time::Time;
use ref_cast::{RefCastCustom, ref_cast_custom};
use std::marker::PhantomData;
use std::ops::{Deref, DerefMut};

include!(concat!(env!("OUT_DIR"), "/types.rs"));

/// Identifies a type of the schema at compile time.
pub trait Marker: 'static {
    /// The type in the schema.
    const TYPE: TypeId;
    /// The group, version and kind, unless the type is only a part of objects.
    const GVK: Option<[&str; 3]>;
}

/// Marks a type that has a [`Marker::GVK`].
pub trait KindMarker: Marker {}

/// A [`Struct`] of the type `M`, used through an alias such as [`corev1::Pod`]. Equality is that of the struct.
#[derive(RefCastCustom)]
#[repr(transparent)]
pub struct Typed<M>(Struct, PhantomData<M>);

impl<M: Marker> Typed<M> {
    /// The type in the schema.
    pub const TYPE: TypeId = M::TYPE;

    #[ref_cast_custom]
    fn wrap(untyped: &Struct) -> &Self;

    #[ref_cast_custom]
    fn wrap_mut(untyped: &mut Struct) -> &mut Self;

    /// Returns the zero value. That of a whole object has its `apiVersion` and `kind`.
    pub fn new() -> Self {
        Typed(access::new_struct(M::TYPE, M::GVK), PhantomData)
    }

    /// Decodes JSON, and ignores unknown fields.
    ///
    /// # Errors
    /// Fails if a field has the wrong type.
    pub fn from_json(json: &Json) -> Result<Self, DecodeError> {
        Ok(Typed(decode_type(M::TYPE, json, None, FieldValidation::Ignore)?.0, PhantomData))
    }

    /// Encodes as JSON, as patches need it.
    pub fn to_json(&self) -> Json {
        encode(&self.0)
    }

    /// Returns the untyped form. A whole object also dereferences to it.
    pub fn as_struct(&self) -> &Struct {
        &self.0
    }
}

impl<M> Clone for Typed<M> {
    fn clone(&self) -> Self {
        Typed(self.0.clone(), PhantomData)
    }
}

impl<M> PartialEq for Typed<M> {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0
    }
}

impl<M> std::fmt::Debug for Typed<M> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.0.fmt(f)
    }
}

impl<M: Marker> Default for Typed<M> {
    fn default() -> Self {
        Self::new()
    }
}

impl<M> From<&Typed<M>> for Typed<M> {
    fn from(typed: &Self) -> Self {
        typed.clone()
    }
}

impl<M> From<Typed<M>> for Struct {
    fn from(typed: Typed<M>) -> Struct {
        typed.0
    }
}

impl<M> From<Typed<M>> for Value {
    fn from(typed: Typed<M>) -> Value {
        Value::Struct(typed.0)
    }
}

impl<M: KindMarker> Deref for Typed<M> {
    type Target = Struct;

    fn deref(&self) -> &Struct {
        &self.0
    }
}

impl<M: KindMarker> DerefMut for Typed<M> {
    fn deref_mut(&mut self) -> &mut Struct {
        &mut self.0
    }
}

/// Reads through a nil pointer, as Go's protobuf getters do.
pub trait OrZero<'a, T> {
    /// Returns the struct, or else one in which no field is set.
    fn or_zero(self) -> &'a T;
}

impl<'a, M: Marker> OrZero<'a, Typed<M>> for Option<&'a Typed<M>> {
    fn or_zero(self) -> &'a Typed<M> {
        self.unwrap_or_else(|| Typed::<M>::read(None))
    }
}

/// A type that a [`Struct`] may have. `Struct` itself stands for any type.
pub trait ApiType: Clone + Into<Struct> + 'static {
    /// Implements [`Struct::downcast`].
    fn cast(untyped: &Struct) -> Option<&Self>;
    /// Implements [`Struct::downcast_mut`].
    fn cast_mut(untyped: &mut Struct) -> Option<&mut Self>;
}

impl ApiType for Struct {
    fn cast(untyped: &Struct) -> Option<&Self> {
        Some(untyped)
    }

    fn cast_mut(untyped: &mut Struct) -> Option<&mut Self> {
        Some(untyped)
    }
}

impl<M: Marker> ApiType for Typed<M> {
    fn cast(untyped: &Struct) -> Option<&Self> {
        (untyped.type_id() == M::TYPE).then_some(Self::wrap(untyped))
    }

    fn cast_mut(untyped: &mut Struct) -> Option<&mut Self> {
        (untyped.type_id() == M::TYPE).then_some(Self::wrap_mut(untyped))
    }
}

/// The type of a whole object, such as [`corev1::Pod`].
pub trait ApiKind: ApiType + DerefMut<Target = Struct> {
    /// Returns the group, version and kind under which the type is registered.
    fn registered_gvk() -> Gvk;
}

impl<M: KindMarker> ApiKind for Typed<M> {
    fn registered_gvk() -> Gvk {
        let [group, version, kind] = const { M::GVK.unwrap() };
        Gvk::new(group, version, kind)
    }
}

impl Struct {
    /// Returns the struct as a `T`, or `None` if it has another type.
    pub fn downcast<T: ApiType>(&self) -> Option<&T> {
        T::cast(self)
    }

    /// Returns the struct as a mutable `T`, or `None` if it has another type.
    pub fn downcast_mut<T: ApiType>(&mut self) -> Option<&mut T> {
        T::cast_mut(self)
    }
}
