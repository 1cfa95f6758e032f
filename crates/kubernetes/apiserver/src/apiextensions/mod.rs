//! Custom resources: the strategy, pruning, defaulting and validation that a CustomResourceDefinition
//! defines.

pub mod cel_rules;
mod coercion;
pub mod conditions;
mod embedded;
mod formats;
mod list_type;
mod pruning;
mod ratcheting;
pub mod scale;
mod schema_validation;

use apimachinery::catalog;
use apimachinery::errors::StatusCause;
use apimachinery::json::Json;
use apimachinery::types::apiextensionsv1::{
    CustomResourceDefinition, CustomResourceDefinitionSpec, CustomResourceSubresourceScale,
};
use apimachinery::types::{OrZero, Typed};
use gocompat::strconv::quote;
use storage::Object;

/// The finalizer that keeps a CustomResourceDefinition until its objects are deleted.
pub const CLEANUP_FINALIZER: &str = "customresourcecleanup.apiextensions.k8s.io";

/// One version of a custom resource.
#[derive(Clone, Debug, PartialEq)]
pub struct CrdVersion {
    pub name: String,
    pub served: bool,
    pub storage: bool,
    /// `openAPIV3Schema` as JSON, or null.
    pub schema: Json,
    /// Whether `/status` exists.
    pub status: bool,
    /// The paths of `/scale`, if it exists.
    pub scale: Option<CustomResourceSubresourceScale>,
    /// `additionalPrinterColumns`
    pub columns: Vec<Json>,
    /// The `selectableFields` as field labels, such as `spec.color`.
    pub selectable: Vec<String>,
    /// The deprecation warning; empty unless the version is deprecated.
    pub warning: String,
}

/// The parts of a CustomResourceDefinition that are needed to serve its resource.
#[derive(Clone, Debug, PartialEq)]
pub struct Crd {
    /// `crontabs.stable.example.com`
    pub name: String,
    pub group: String,
    pub plural: String,
    pub singular: String,
    pub kind: String,
    pub list_kind: String,
    pub short_names: Vec<String>,
    pub categories: Vec<String>,
    pub namespaced: bool,
    /// `spec.preserveUnknownFields`.
    pub preserve_unknown: bool,
    /// Whether `spec.conversion.strategy` is `Webhook`.
    pub conversion_webhook: bool,
    pub versions: Vec<CrdVersion>,
}

impl Crd {
    /// Parses a definition. Returns `None` if it has no kind or plural name.
    pub fn new(definition: &CustomResourceDefinition) -> Option<Crd> {
        let (spec, names) = (definition.spec(), definition.spec().names());
        let (kind, plural) = (names.kind().to_owned(), names.plural().to_owned());
        if kind.is_empty() || plural.is_empty() {
            return None;
        }
        let or = |given: &str, default: String| if given.is_empty() { default } else { given.to_owned() };
        let versions = spec.versions().iter().map(|v| {
            let mut schema = v.schema().or_zero().open_apiv3_schema().map_or(Json::Null, Typed::to_json);
            if let Json::Obj(m) = &mut schema {
                m.insert("x-root".into(), Json::Bool(true));
            }
            let selectable = v.selectable_fields().iter().map(|field| field.json_path());
            CrdVersion {
                name: v.name().to_owned(),
                served: v.served(),
                storage: v.storage(),
                schema,
                status: v.subresources().or_zero().status().is_some(),
                scale: v.subresources().or_zero().scale().cloned(),
                columns: v.additional_printer_columns().iter().map(Typed::to_json).collect(),
                selectable: selectable.map(|path| path.trim_start_matches('.').to_owned()).collect(),
                warning: match v.deprecation_warning() {
                    _ if !v.deprecated() => String::new(),
                    None | Some("") => deprecation_warning(spec, v.name()),
                    Some(text) => text.to_owned(),
                },
            }
        });
        Some(Crd {
            name: definition.name().to_owned(),
            group: spec.group().to_owned(),
            singular: or(names.singular(), kind.to_lowercase()),
            list_kind: or(names.list_kind(), format!("{kind}List")),
            short_names: names.short_names().to_vec(),
            categories: names.categories().to_vec(),
            namespaced: spec.scope() == "Namespaced",
            preserve_unknown: spec.preserve_unknown_fields(),
            conversion_webhook: spec.conversion().or_zero().strategy() == "Webhook",
            versions: versions.collect(),
            plural,
            kind,
        })
    }

    /// Describes each served version for [`catalog::lookup_in`], without its verbs, subresources and storage.
    pub fn resources(&self) -> impl Iterator<Item = catalog::Resource> {
        self.versions.iter().filter(|version| version.served).map(|version| catalog::Resource {
            group: self.group.clone(),
            version: version.name.clone(),
            kind: self.kind.clone(),
            resource: self.plural.clone(),
            singular: self.singular.clone(),
            short_names: self.short_names.clone(),
            namespaced: self.namespaced,
            storage_group: self.group.clone(),
            storage_version: String::new(),
            storage_form: catalog::StorageForm::Json,
            etcd_prefix: String::new(),
            verbs: Vec::new(),
            subresources: Vec::new(),
            categories: self.categories.clone(),
            enabled: true,
            priority: 0,
        })
    }

    /// Returns the named version if it is served.
    pub fn served(&self, version: &str) -> Option<&CrdVersion> {
        self.versions.iter().find(|v| v.name == version && v.served)
    }

    /// Returns the storage version.
    pub fn storage(&self) -> Option<&CrdVersion> {
        self.versions.iter().find(|v| v.storage)
    }

    /// Returns the named version, whether or not it is served.
    pub fn version(&self, name: &str) -> Option<&CrdVersion> {
        self.versions.iter().find(|v| v.name == name)
    }

    fn schema(&self, version: &str) -> &Json {
        self.version(version).map_or(&Json::Null, |v| &v.schema)
    }

    /// Returns whether the version of `obj` has a `/status` subresource.
    fn has_status(&self, obj: &Object) -> bool {
        self.version(&obj.gvk().version).is_some_and(|v| v.status)
    }

    /// Implements `PrepareForCreate`.
    pub fn prepare_for_create(&self, obj: &mut Object) {
        if self.has_status(obj)
            && let Object::Custom(json) = obj
        {
            json.remove_at("status");
        }
        obj.set_generation(1);
    }

    /// Implements `PrepareForUpdate`.
    pub fn prepare_for_update(&self, new: &mut Object, old: &Object, subresource: &str) {
        if subresource == "status" {
            let requested = std::mem::replace(new, old.clone());
            new.copy_status(&requested);
            new.copy_managed_fields(&requested);
            return;
        }
        if self.has_status(old) {
            new.copy_status(old);
        }
        // The generation counts changes outside of the metadata and of a status subresource.
        let content = |o: &Object| {
            let mut json = o.to_json();
            json.remove_at("metadata");
            json
        };
        new.set_generation(old.generation().wrapping_add(i64::from(content(new) != content(old))));
    }

    /// Validates a new object's metadata, schema and CEL rules.
    pub fn validate(&self, obj: &Object) -> Vec<StatusCause> {
        self.validate_object(obj, None, "")
    }

    fn validate_object(&self, obj: &Object, old: Option<&Object>, subresource: &str) -> Vec<StatusCause> {
        let mut errors = Vec::new();
        let Object::Custom(j) = obj else { return errors };
        let gvk = obj.gvk();
        // The old object has the request's version, which a patch must not change.
        let version = old.map_or_else(|| gvk.api_version(), |old| old.gvk().api_version());
        for (field, found, expected) in
            [("kind", &gvk.kind, &self.kind), ("apiVersion", &gvk.api_version(), &version)]
        {
            if found != expected {
                errors.push(StatusCause::invalid(field, &quote(found), &format!("must be {expected}")));
            }
        }
        if !errors.is_empty() {
            return errors;
        }
        if let Some(m) = metadata_of(j) {
            let path = apimachinery::field::Path::new("metadata");
            let name = apimachinery::meta::name_is_dns_subdomain;
            let found = apimachinery::meta::validate_object_meta(&m, self.namespaced, name, &path);
            errors.extend(found.into_iter().map(StatusCause::from));
            if let Some(Object::Custom(old)) = old
                && let Some(old) = metadata_of(old)
            {
                // The registry and the strategy each report these.
                let found = apimachinery::meta::validate_object_meta_update(&m, &old, &path);
                errors.extend(found.iter().chain(&found).cloned().map(StatusCause::from));
            }
        }
        let schema = self.schema(&gvk.version);
        if !schema.is_null() {
            let old = old.and_then(|o| if let Object::Custom(j) = o { Some(j) } else { None });
            let mut found = match (subresource, old) {
                ("status", Some(old)) => schema_validation::check_status(j, old, schema),
                _ => schema_validation::check(j, old, schema),
            };
            if let Some(paths) = self.version(&gvk.version).and_then(|version| version.scale.as_ref()) {
                found.extend(scale::validate(j, paths, subresource));
            }
            found.extend(embedded::validate(j.clone(), schema).into_iter().map(StatusCause::from));
            // An object that already has duplicates can still be updated.
            if old.is_none_or(|old| list_type::check(old, schema).is_empty()) {
                found.extend(list_type::check(j, schema));
            }
            if cel_rules::any(schema) {
                match cel_rules::blocked(&found) {
                    Some(error) => found.push(error),
                    None => cel_rules::check(j, old, schema, &mut found),
                }
            }
            errors.extend(found);
        }
        errors
    }

    /// Validates an update, including immutable metadata and transition rules.
    pub fn validate_update(&self, new: &Object, old: &Object, subresource: &str) -> Vec<StatusCause> {
        self.validate_object(new, Some(old), subresource)
    }
}

/// Builds the default deprecation warning, which recommends the highest current version.
fn deprecation_warning(spec: &CustomResourceDefinitionSpec, version: &str) -> String {
    let (group, kind) = (spec.group(), spec.names().kind());
    let current = spec.versions().iter().filter(|v| v.served() && !v.deprecated());
    let text = format!("{group}/{version} {kind} is deprecated");
    match current.map(|v| v.name()).max_by_key(|v| version_priority(v)) {
        Some(v) => format!("{text}; use {group}/{v} {kind}"),
        None => text,
    }
}

/// Decodes only the metadata, into a typed object.
fn metadata_of(j: &Json) -> Option<apimachinery::object::Struct> {
    coercion::decode_metadata(j.get("metadata").cloned().unwrap_or_else(Json::obj)).ok().map(|(s, _)| s)
}

/// Ranks a version name: stable above beta above alpha, then by number.
pub(crate) fn version_priority(v: &str) -> (u8, u64, u64) {
    let Some(rest) = v.strip_prefix('v') else { return (0, 0, 0) };
    let digits = rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len());
    let Ok(major) = rest[..digits].parse::<u64>() else { return (0, 0, 0) };
    let tail = &rest[digits..];
    let number = |p: &str| tail.strip_prefix(p).and_then(|n| n.parse::<u64>().ok());
    match (tail.is_empty(), number("beta"), number("alpha")) {
        (true, _, _) => (3, major, 0),
        (_, Some(n), _) => (2, major, n),
        (_, _, Some(n)) => (1, major, n),
        _ => (0, 0, 0),
    }
}
