//! Conversion between the versions in which a resource is served.

use super::{Registry, service};
use apimachinery::catalog::Gvk;
use apimachinery::types::corev1::{PersistentVolumeClaim, Service};
use std::rc::Rc;
use storage::conversion::{self, ConversionError};
use storage::{CustomDefinition, Object};

/// Adds to a response the fields that earlier releases did not store (`Store.Decorator`).
pub(crate) fn default_on_read(obj: &mut Object) {
    if let Some(service) = obj.downcast_mut::<Service>() {
        service::default_on_read(service.spec_mut());
    } else if let Some(claim) = obj.downcast_mut::<PersistentVolumeClaim>() {
        api::strategy::normalize_data_sources(claim);
    }
}

impl Registry {
    /// Returns the registry for one version of a custom resource. All versions share their storage.
    pub(crate) fn for_version(&self, version: &str) -> Registry {
        let mut registry = self.clone();
        version.clone_into(&mut registry.info.hub.version);
        registry
    }

    /// Returns the registry of Events for another API group, which its errors then name.
    pub(crate) fn for_group(&self, group: &str) -> Registry {
        let mut registry = self.clone();
        group.clone_into(&mut registry.info.group);
        registry
    }

    /// Converts an object of this resource to the version `to`.
    pub(crate) fn convert(&self, obj: &Object, to: &Gvk) -> Result<Object, ConversionError> {
        Ok(match (obj.clone(), &self.crd) {
            (Object::Typed(s), _) => Object::Typed(conversion::to_version(s, to)?),
            (Object::Custom(mut json), Some(crd)) => {
                crd.convert(&mut json, &to.version)?;
                Object::Custom(json)
            }
            (obj, None) => obj,
        })
    }

    /// Converts an object from storage to the hub version, which only a custom resource may not have yet.
    pub(crate) fn to_hub(&self, obj: Rc<Object>) -> Result<Rc<Object>, ConversionError> {
        if self.crd.is_none() || obj.gvk() == self.info.hub {
            return Ok(obj);
        }
        self.convert(&obj, &self.info.hub).map(Rc::new)
    }
}
