//! The metadata of an object of any kind (`metav1.Object`).

use super::Element;
use super::metav1::{ObjectMeta, OwnerReference};
use crate::object::Struct;
use std::collections::BTreeMap;

impl ObjectMeta {
    /// Creates the metadata of a new object. `namespace` is empty for a cluster-scoped one.
    pub fn named(namespace: &str, name: &str) -> ObjectMeta {
        ObjectMeta::new().with_name(name).with_namespace(namespace)
    }

    /// Returns the reference to the owner that controls the object (`GetControllerOf`).
    pub fn controller(&self) -> Option<&OwnerReference> {
        self.owner_references().iter().find(|owner| owner.controller() == Some(true))
    }
}

impl Struct {
    /// Returns `metadata`, which is empty for a type without an `ObjectMeta`.
    pub fn metadata(&self) -> &ObjectMeta {
        ObjectMeta::read(self.ty().object_meta.and_then(|id| self.get_id(id)))
    }

    /// Returns `metadata` mutably, or `None` for a type without an `ObjectMeta`.
    pub fn object_meta_mut(&mut self) -> Option<&mut ObjectMeta> {
        Some(self.edit_struct(self.ty().object_meta?.0))
    }

    /// Returns `metadata.name`.
    pub fn name(&self) -> &str {
        self.metadata().name()
    }

    /// Returns `metadata.namespace`.
    pub fn namespace(&self) -> &str {
        self.metadata().namespace()
    }

    /// Returns `metadata.uid`.
    pub fn uid(&self) -> &str {
        self.metadata().uid()
    }

    /// Returns `metadata.resourceVersion`.
    pub fn resource_version(&self) -> &str {
        self.metadata().resource_version()
    }

    /// Returns whether `metadata.deletionTimestamp` is set.
    pub fn is_terminating(&self) -> bool {
        self.metadata().deletion_timestamp().is_some()
    }

    /// Returns a copy of `metadata.labels`.
    pub fn labels(&self) -> BTreeMap<String, String> {
        self.metadata().labels().to_map()
    }

    /// Returns a copy of `metadata.annotations`.
    pub fn annotations(&self) -> BTreeMap<String, String> {
        self.metadata().annotations().to_map()
    }

    /// Returns the value of a label.
    pub fn label(&self, key: &str) -> Option<&str> {
        self.metadata().labels().get(key)
    }

    /// Returns the value of an annotation.
    pub fn annotation(&self, key: &str) -> Option<&str> {
        self.metadata().annotations().get(key)
    }
}
