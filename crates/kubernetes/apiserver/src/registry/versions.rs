//! Conversion between the versions in which a resource is served.

use super::Registry;
use apimachinery::catalog::Gvk;
use apimachinery::errors::ApiError;
use std::rc::Rc;
use storage::conversion::{self, ConversionError};
use storage::{CustomDefinition, Object};

impl Registry {
    /// Returns the registry for one version of a custom resource. All versions share their storage.
    pub(crate) fn for_version(&self, version: &str) -> Registry {
        let mut registry = self.clone();
        version.clone_into(&mut registry.info.hub.version);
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

    /// Returns the result of a dry run. A custom resource is pruned and defaulted as if it had been stored and read.
    pub(super) fn dry_run_result(&self, obj: Object) -> Result<Object, ApiError> {
        if self.crd.is_none() {
            return Ok(obj);
        }
        let codec = &self.storage.store.codec;
        let mut read =
            codec.decode(&codec.encode(&codec.to_storage_version(&obj)?)).map_err(ApiError::raw)?;
        read.set_resource_version_text(obj.resource_version_text());
        Ok(read)
    }
}
