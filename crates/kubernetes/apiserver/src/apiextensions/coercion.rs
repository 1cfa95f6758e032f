//! Makes a custom resource conform to its definition when it arrives in a request, is read from etcd, or changes its
//! version.
//!
//! | | metadata | prune | default |
//! |---|---|---|---|
//! | request | rejected if malformed | by the request's version | by the request's version |
//! | server-side apply | rejected if malformed, but not normalized | | by the request's version |
//! | read | malformed fields are dropped | by the stored version | by the stored version |
//! | conversion | normalized | by the target version | |

use super::pruning::{apply_defaults, prune};
use super::{Crd, embedded};
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::{self, DecodeError, FieldValidation};
use apimachinery::json::Json;
use apimachinery::object::Struct;
use storage::CustomDefinition;
use storage::conversion::{ConversionError, Versions};

impl Crd {
    /// Prunes and defaults a request's object by the schema of `version`, and returns an `unknown field "…"` for each
    /// pruned field.
    ///
    /// # Errors
    /// Fails if a metadata field has the wrong type.
    pub fn coerce_request(&self, version: &str, object: &mut Json) -> Result<Vec<String>, DecodeError> {
        let (carrier, mut unknown) = decode_metadata(object.get("metadata").cloned().unwrap_or_default())?;
        object.set_at("metadata", carrier.metadata().to_json());
        let pruned = self.prune(version, object);
        unknown.extend(pruned.iter().map(|path| format!("unknown field {}", gocompat::strconv::quote(path))));
        unknown.extend(
            embedded::coerce(object, self.schema(version)).map_err(|e| DecodeError::Value(e.to_string()))?,
        );
        apply_defaults(object, self.schema(version));
        Ok(unknown)
    }

    /// Defaults the result of a server-side apply. Empty metadata fields and nulls stay as they were applied.
    pub fn default_applied(&self, version: &str, object: &mut Json) {
        apply_defaults(object, self.schema(version));
    }

    fn prune(&self, version: &str, object: &mut Json) -> Vec<String> {
        let schema = self.schema(version);
        if schema.is_null() || self.preserve_unknown { Vec::new() } else { prune(object, schema) }
    }

    /// Returns the kind of `object` and its kind in `version`, if the definition has the object's group and version.
    fn versions_of(&self, object: &Json, version: &str) -> Result<Box<Versions>, ConversionError> {
        let from = Gvk::of_json(object);
        let versions = Box::new(Versions { from, to: Gvk::new(&self.group, version, &self.kind) });
        match self.version(&versions.from.version) {
            _ if versions.from.group != self.group => Err(ConversionError::OtherGroup(versions)),
            None => Err(ConversionError::UndefinedVersion(versions.from.api_version())),
            Some(_) => Ok(versions),
        }
    }
}

impl CustomDefinition for Crd {
    fn normalize(&self, object: &mut Json) -> Result<(), ConversionError> {
        let Versions { from, .. } = *self.versions_of(object, self.storage().map_or("", |v| &v.name))?;
        let mut metadata = repair_metadata(object.remove_at("metadata").unwrap_or_default());
        if from.kind == self.kind && metadata.get("generation").is_none() {
            metadata.set_at("generation", 1);
        }
        object.set_at("metadata", metadata);
        if from.kind == self.kind {
            self.prune(&from.version, object);
            let _ = embedded::coerce(object, self.schema(&from.version)); // a read only drops fields
            apply_defaults(object, self.schema(&from.version));
        }
        Ok(())
    }

    fn convert(&self, object: &mut Json, version: &str) -> Result<(), ConversionError> {
        let versions = self.versions_of(object, version)?;
        if versions.from.version == version {
            return Ok(());
        }
        if self.conversion_webhook {
            return Err(ConversionError::Webhook(versions));
        }
        object.set_at("apiVersion", versions.to.api_version());
        if let Some(metadata) = object.get_mut("metadata") {
            *metadata = repair_metadata(std::mem::take(metadata));
        }
        self.prune(version, object);
        Ok(())
    }
}

/// Decodes metadata into an otherwise empty built-in object, and reports its unknown fields.
pub(super) fn decode_metadata(metadata: Json) -> Result<(Struct, Vec<String>), DecodeError> {
    let carrier = Gvk::new("", "v1", "ConfigMap");
    let decoded = json::decode(&carrier, &apimachinery::json!({"metadata": metadata}), FieldValidation::Warn);
    // Upstream decodes the metadata on its own, so its errors have a shorter path.
    decoded.map_err(|error| DecodeError::Value(error.to_string().replace(".metadata.", ".")))
}

/// Returns the fields of `metadata` that are known and well-formed.
pub(super) fn repair_metadata(metadata: Json) -> Json {
    let known = |metadata: Json| Some(decode_metadata(metadata).ok()?.0.metadata().to_json());
    let field_by_field = || {
        let fields =
            metadata.as_obj().into_iter().flatten().map(|(name, value)| (name.clone(), value.clone()));
        known(fields.filter(|field| known(Json::from_iter([field.clone()])).is_some()).collect())
    };
    known(metadata.clone()).or_else(field_by_field).unwrap_or_else(Json::obj)
}
