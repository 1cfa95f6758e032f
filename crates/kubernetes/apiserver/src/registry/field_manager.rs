//! Maintains `metadata.managedFields` for updates and server-side apply.
//!
//! Upstream: `FieldManager` and `versionConverter` in `pkg/util/managedfields/internal`.

use super::{Registry, strategy};
use crate::apiextensions::Crd;
use crate::request::WriteOptions;
use apimachinery::catalog::{self, Gvk};
use apimachinery::codec::json::FieldValidation;
use apimachinery::errors::{ApiError, StatusCause, StatusDetails, StatusReason};
use apimachinery::json::Json;
use apimachinery::managedfields::{
    self, ApplyError, Duplicates, Entry, SCALE_VERSION, Set, Shape, Tracked, Update, Versions,
};
use apimachinery::object::Struct;
use apimachinery::time::Time;
use apimachinery::types::RawJson;
use apimachinery::types::metav1::ManagedFieldsEntry;
use storage::conversion::{self, ConversionError};
use storage::{Env, Object};

/// Tracks field ownership for one resource, API version and subresource.
pub struct FieldManager<'a> {
    registry: &'a Registry,
    /// The tracked kind, which is a Scale for that subresource, and its definition unless it is built in.
    kind: &'a str,
    crd: Option<&'a Crd>,
    api_version: &'a str,
    subresource: &'a str,
}

impl<'a> FieldManager<'a> {
    pub fn new(registry: &'a Registry, api_version: &'a str, subresource: &'a str) -> Self {
        let (kind, crd, api_version) = match subresource {
            "scale" => ("Scale", None, SCALE_VERSION),
            _ => (registry.info.hub.kind.as_str(), registry.crd.as_deref(), api_version),
        };
        FieldManager { registry, kind, crd, api_version, subresource }
    }

    /// Records `manager` as the owner of the fields that differ from `old`, which is `None` for a create.
    ///
    /// If a custom resource does not fit its definition, it keeps the managedFields of `old`, and the reason is
    /// returned for the log (`UpdateNoErrors`).
    pub fn update(&self, old: Option<&Object>, new: &mut Object, manager: &str) -> Option<String> {
        let error = self.try_update(old, new, manager).err()?;
        match old {
            Some(old) => new.copy_managed_fields(old),
            None => new.set_managed_fields(&[]),
        }
        Some(error)
    }

    fn try_update(&self, old: Option<&Object>, new: &mut Object, manager: &str) -> Result<(), String> {
        let entries = match &*new {
            Object::Typed(wanted) => {
                let live = old.and_then(Object::typed).map(|live| self.in_request_version(live)).transpose();
                // If a conversion fails, so does that of the response, which reports it.
                let (Ok(live), Ok(wanted)) = (live, self.in_request_version(wanted)) else { return Ok(()) };
                let live = live.unwrap_or_else(|| Struct::new(wanted.type_id()));
                self.entries(&live, &wanted, &Shape::Struct(wanted.ty()), manager)
            }
            Object::Custom(wanted) => {
                let empty = self.empty_custom();
                let live = if let Some(Object::Custom(live)) = old { live } else { &empty };
                self.entries(live, wanted, &self.shape(self.api_version), manager)
            }
        };
        store_entries(new, &entries?);
        Ok(())
    }

    fn empty_custom(&self) -> Json {
        let mut object = Json::obj();
        object.set_at("apiVersion", self.api_version);
        object.set_at("kind", self.kind);
        object
    }

    fn entries<T: Tracked>(
        &self,
        live: &T,
        new: &T,
        shape: &Shape<'_>,
        manager: &str,
    ) -> Result<Vec<Entry>, String> {
        let FieldManager { api_version, subresource, .. } = *self;
        let (now, reset_fields) = (self.now(), &self.reset());
        let update = Update {
            live,
            new,
            shape,
            api_version,
            subresource,
            manager,
            now,
            reset_fields,
            versions: Some(self),
        };
        managedfields::update(&update)
    }

    /// Merges `manifest` into `old`. Returns the object in the request's version, and the entries for
    /// [`store_entries`].
    ///
    /// # Errors
    /// 400 if the manifest has managedFields, 409 if another manager owns a changed field and the apply is not forced,
    /// and 500 if an object does not fit the schema.
    pub fn apply(
        &self,
        gvk: &Gvk,
        old: Option<&Object>,
        manifest: &Json,
        options: &WriteOptions,
    ) -> Result<(Json, Vec<Entry>), ApiError> {
        let empty = Struct::of_kind(gvk).filter(|_| self.crd.is_none());
        let live = match (old, &empty) {
            (Some(o), _) => self.json(o)?,
            (None, Some(s)) => apimachinery::codec::json::encode(s),
            (None, None) => self.empty_custom(),
        };
        let shape = self.shape(self.api_version);
        let apply = managedfields::Apply {
            request: Update {
                live: &live,
                new: manifest,
                shape: &shape,
                api_version: self.api_version,
                subresource: self.subresource,
                manager: &options.field_manager,
                now: self.now(),
                reset_fields: &self.reset(),
                versions: Some(self),
            },
            force: options.force,
        };
        managedfields::apply(&apply).map_err(|error| {
            let c = match error {
                ApplyError::Conflicts(conflicts) => conflicts,
                ApplyError::Schema(message) => return ApiError::raw(message),
                ApplyError::HasManagedFields => {
                    return ApiError::bad_request("metadata.managedFields must be nil");
                }
            };
            let mut e = ApiError::new(409, StatusReason::Conflict, c.message());
            let cause =
                |(message, field)| StatusCause { reason: "FieldManagerConflict".into(), message, field };
            let causes = c.causes().into_iter().map(cause).collect();
            e.details = Some(Box::new(StatusDetails { causes, ..StatusDetails::default() }));
            e
        })
    }

    /// Returns the fields that a manifest sets.
    pub fn field_set(&self, manifest: &Json) -> managedfields::Set {
        managedfields::field_set(manifest, &self.shape(self.api_version))
    }

    /// Converts to the request's version, whose field names managedFields use.
    fn in_request_version(&self, s: &Struct) -> Result<Struct, ConversionError> {
        let gvk = s.gvk();
        if gvk.api_version() == self.api_version || gvk.kind != self.registry.info.hub.kind {
            return Ok(s.clone());
        }
        conversion::to_version(s.clone(), &Gvk::from_api_version(self.api_version, &gvk.kind))
    }

    fn json(&self, obj: &Object) -> Result<Json, ConversionError> {
        Ok(match obj {
            Object::Typed(s) => apimachinery::codec::json::encode(&self.in_request_version(s)?),
            Object::Custom(_) => obj.to_json(),
        })
    }

    /// Converts a built-in kind. Returns `None` if it is not served in that version.
    fn convert_built_in(&self, object: &Json, to: &Gvk) -> Option<Json> {
        let from = self.kind_in(object.str_at("apiVersion"));
        // Upstream converts only to the served versions of the request's group. An Event thus forgets the managers
        // that used its other group.
        if from.group != to.group || catalog::enabled().all(|served| served.gvk() != *to) {
            return None;
        }
        let (mut typed, _) =
            apimachinery::codec::json::decode(&from, object, FieldValidation::Ignore).ok()?;
        typed.set_gvk(&from);
        Some(self.registry.convert(&Object::Typed(typed), to).ok()?.to_json())
    }

    fn kind_in(&self, api_version: &str) -> Gvk {
        Gvk::from_api_version(api_version, self.kind)
    }

    /// Returns the fields that the strategy resets.
    fn reset(&self) -> Set {
        let Some(crd) = self.crd else {
            return strategy::reset_fields(&self.registry.info, self.subresource);
        };
        let has_status = crd.version(&self.registry.info.hub.version).is_some_and(|v| v.status);
        match self.subresource {
            "" if has_status => Set::of_fields(&["status"]),
            "status" => Set::of_fields(&["spec", "metadata"]),
            _ => Set::default(),
        }
    }

    fn now(&self) -> Option<Time> {
        Some(Time::from_unix(self.registry.env.unix_seconds()))
    }
}

impl Versions for FieldManager<'_> {
    /// Unlike other conversions of a custom resource, this one does not prune.
    fn convert(&self, object: &Json, api_version: &str) -> Result<Option<Json>, String> {
        let to = self.kind_in(api_version);
        let Some(crd) = self.crd else { return Ok(self.convert_built_in(object, &to)) };
        if crd.version(&to.version).is_none() {
            return Err(format!("request to convert CR to an invalid group/version: {api_version}"));
        }
        let mut converted = object.clone();
        converted.set_at("apiVersion", api_version);
        managedfields::validate(&converted, &self.shape(api_version), Duplicates::Rejected)?;
        Ok(Some(converted))
    }

    fn shape(&self, api_version: &str) -> Shape<'_> {
        let gvk = self.kind_in(api_version);
        let shape = match self.crd {
            Some(crd) => {
                crd.version(&gvk.version).filter(|v| !v.schema.is_null()).map(|v| Shape::Custom(&v.schema))
            }
            None => Struct::of_kind(&gvk).map(|empty| Shape::Struct(empty.ty())),
        };
        shape.unwrap_or(Shape::Deduced)
    }

    /// A custom resource has reset fields in another version only for `/status`, and only if that version has the
    /// subresource and is served or stored (`getStatusResetFields`).
    fn reset_fields(&self, api_version: &str) -> Set {
        let Some(crd) = self.crd else { return self.reset() };
        let version = crd.version(&self.kind_in(api_version).version);
        let has_status = version.is_some_and(|v| v.status && (v.served || v.storage));
        if self.subresource == "status" && has_status { self.reset() } else { Set::default() }
    }
}

/// Sets the managedFields of an object that is returned but never stored.
pub fn track_unstored(env: &Env, s: &mut Struct, manager: &str, api_version: &str) {
    let entries = managedfields::update(&Update {
        live: &Struct::new(s.type_id()),
        new: s,
        shape: &Shape::Struct(s.ty()),
        api_version,
        subresource: "",
        manager,
        now: Some(Time::from_unix(env.unix_seconds())),
        reset_fields: &Set::default(),
        versions: None,
    });
    if let Some(metadata) = s.object_meta_mut() {
        metadata.set_managed_fields(entries.iter().flatten().map(encode_entry));
    }
}

/// Sets `metadata.managedFields`.
pub fn store_entries(obj: &mut Object, list: &[Entry]) {
    obj.set_managed_fields(&list.iter().map(encode_entry).collect::<Vec<_>>());
}

fn encode_entry(entry: &Entry) -> ManagedFieldsEntry {
    ManagedFieldsEntry::new()
        .with_manager(&entry.id.manager)
        .with_operation(&entry.id.operation)
        .with_api_version(&entry.api_version)
        .with_time(entry.time)
        .with_fields_type("FieldsV1")
        .with_fields_v1(RawJson(entry.fields_v1.clone()))
        .with_subresource(&entry.id.subresource)
}
