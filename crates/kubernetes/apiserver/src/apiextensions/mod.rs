//! Custom resources: the strategy, pruning, defaulting and validation that a CustomResourceDefinition
//! defines.

pub mod cel_rules;
mod coercion;
pub mod conditions;
mod embedded;
mod formats;
mod list_type;
mod pruning;
mod schema_validation;

use apimachinery::errors::StatusCause;
use apimachinery::json::Json;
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
    /// `subresources.scale` as JSON, or null.
    pub scale: Json,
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
    pub fn from_object(obj: &Object) -> Option<Crd> {
        let j = obj.to_json();
        let names = j.at("spec.names")?;
        let strings = |v: Option<&Json>| -> Vec<String> {
            v.and_then(Json::as_arr)
                .into_iter()
                .flatten()
                .filter_map(Json::as_str)
                .map(str::to_owned)
                .collect()
        };
        let kind = names.str_at("kind").to_owned();
        let plural = names.str_at("plural").to_owned();
        if kind.is_empty() || plural.is_empty() {
            return None;
        }
        let or = |given: &str, default: String| if given.is_empty() { default } else { given.to_owned() };
        let versions = j.items_at("spec.versions").iter().map(|v| {
            let mut schema = v.at("schema.openAPIV3Schema").cloned().unwrap_or_default();
            if let Json::Obj(m) = &mut schema {
                m.insert("x-root".into(), Json::Bool(true));
            }
            CrdVersion {
                name: v.str_at("name").to_owned(),
                served: v.bool_at("served").unwrap_or(false),
                storage: v.bool_at("storage").unwrap_or(false),
                schema,
                status: v.at("subresources.status").is_some_and(|s| !s.is_null()),
                scale: v.at("subresources.scale").cloned().unwrap_or_default(),
                columns: v.items_at("additionalPrinterColumns").to_vec(),
                selectable: v
                    .items_at("selectableFields")
                    .iter()
                    .map(|f| f.str_at("jsonPath").trim_start_matches('.').to_owned())
                    .collect(),
                warning: match (v.bool_at("deprecated"), v.str_at("deprecationWarning")) {
                    (Some(true), "") => deprecation_warning(&j, v.str_at("name")),
                    (Some(true), text) => text.to_owned(),
                    _ => String::new(),
                },
            }
        });
        Some(Crd {
            name: obj.name().to_owned(),
            group: j.str_at("spec.group").to_owned(),
            singular: or(names.str_at("singular"), kind.to_lowercase()),
            list_kind: or(names.str_at("listKind"), format!("{kind}List")),
            short_names: strings(names.get("shortNames")),
            categories: strings(names.get("categories")),
            namespaced: j.str_at("spec.scope") == "Namespaced",
            preserve_unknown: j.bool_at("spec.preserveUnknownFields").unwrap_or(false),
            conversion_webhook: j.str_at("spec.conversion.strategy") == "Webhook",
            versions: versions.collect(),
            plural,
            kind,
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
        if self.has_status(obj) {
            obj.remove_at("status");
        }
        obj.set_int("metadata.generation", 1);
    }

    /// Implements `PrepareForUpdate`.
    pub fn prepare_for_update(&self, new: &mut Object, old: &Object, subresource: &str) {
        if subresource == "status" {
            if let (Object::Custom(n), Object::Custom(o)) = (&mut *new, old) {
                let status = n.get("status").cloned();
                let meta = n.get("metadata").cloned();
                let mut out = o.clone();
                match status {
                    Some(s) => out.set_at("status", s),
                    None => out.remove_at("status").is_some(),
                };
                if let Some(m) = meta.as_ref().and_then(|m| m.get("managedFields")) {
                    out.set_at("metadata.managedFields", m.clone());
                }
                *n = out;
            }
            return;
        }
        if self.has_status(old) {
            new.copy_from(old, "status");
        }
        // The generation counts changes outside of the metadata and of a status subresource.
        let content = |o: &Object| {
            let mut json = o.to_json();
            json.remove_at("metadata");
            if self.has_status(old) {
                json.remove_at("status");
            }
            json
        };
        let changed = content(new) != content(old);
        new.set_int("metadata.generation", old.generation() + i64::from(changed));
    }

    /// Validates a new object's metadata, schema and CEL rules.
    pub fn validate(&self, obj: &Object) -> Vec<StatusCause> {
        self.validate_object(obj, None)
    }

    fn validate_object(&self, obj: &Object, old: Option<&Object>) -> Vec<StatusCause> {
        let mut errors = Vec::new();
        let Object::Custom(j) = obj else { return errors };
        if j.str_at("kind") != self.kind {
            let (path, detail) = (apimachinery::field::Path::new("kind"), format!("must be {}", self.kind));
            return vec![apimachinery::field::FieldError::invalid(&path, j.str_at("kind"), detail).into()];
        }
        if let Some(m) = metadata_of(j) {
            let path = apimachinery::field::Path::new("metadata");
            let name = apimachinery::meta::name_is_dns_subdomain;
            let found = apimachinery::meta::validate_object_meta(&m, self.namespaced, name, &path);
            errors.extend(found.into_iter().map(StatusCause::from));
        }
        let schema = self.schema(&obj.gvk().version);
        if !schema.is_null() {
            let old = old.and_then(|o| if let Object::Custom(j) = o { Some(j) } else { None });
            let mut found = schema_validation::check(j, old, schema);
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
    pub fn validate_update(&self, new: &Object, old: &Object) -> Vec<StatusCause> {
        let mut errors = Vec::new();
        if let (Object::Custom(n), Object::Custom(o)) = (new, old)
            && let (Some(n), Some(o)) = (metadata_of(n), metadata_of(o))
        {
            let path = apimachinery::field::Path::new("metadata");
            let found = apimachinery::meta::validate_object_meta_update(&n, &o, &path);
            errors.extend(found.into_iter().map(StatusCause::from));
        }
        errors.extend(self.validate_object(new, Some(old)));
        errors
    }
}

/// Builds the default deprecation warning, which recommends the highest current version.
fn deprecation_warning(definition: &Json, version: &str) -> String {
    let (group, kind) = (definition.str_at("spec.group"), definition.str_at("spec.names.kind"));
    let current = definition.items_at("spec.versions").iter();
    let current =
        current.filter(|v| v.bool_at("served") == Some(true) && v.bool_at("deprecated") != Some(true));
    let text = format!("{group}/{version} {kind} is deprecated");
    match current.map(|v| v.str_at("name")).max_by_key(|v| version_priority(v)) {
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
