//! StorageVersionMigrations (`pkg/apis/storagemigration/validation`).

use super::Errors;
use super::util::{immutable_internal, object_meta, object_meta_update};
use apimachinery::field::{FieldError, Path};
use apimachinery::meta::{
    is_dns1035_label, is_dns1123_subdomain, name_is_dns_subdomain, validate_conditions,
};
use apimachinery::object::Struct;
use apimachinery::types::storagemigrationv1::StorageVersionMigration;

/// `ValidateStorageVersionMigration`
pub(super) fn create(s: &Struct) -> Errors {
    let mut out = Errors::new();
    object_meta(&mut out, s, false, name_is_dns_subdomain);
    let Some(resource) = s.downcast::<StorageVersionMigration>().map(|m| m.spec().resource()) else {
        return out;
    };
    let mut check = |field: &str, value: &str, rule: fn(&str) -> Vec<String>, missing: Option<&str>| {
        let path = Path::new("spec.resource").child(field);
        let messages = rule(value);
        if value.is_empty() {
            out.extend(missing.map(|m| FieldError::required(&path, m)));
        } else if !messages.is_empty() {
            out.push(FieldError::invalid(&path, value, messages.join(",")));
        }
    };
    check("resource", resource.resource(), is_dns1035_label, Some("resource is required to be set"));
    check("group", resource.group(), is_dns1123_subdomain, None);
    out
}

/// `ValidateStorageVersionMigrationUpdate`, or the rules of the status.
pub(super) fn update(new: &Struct, old: &Struct, subresource: &str) -> Errors {
    if let ("status", Some(new), Some(old)) = (subresource, new.downcast(), old.downcast()) {
        return update_status(new, old);
    }
    let mut out = create(new);
    object_meta_update(&mut out, new, old);
    immutable_internal(&mut out, new, old, "spec", &Path::new("spec"));
    out
}

/// Allows the resourceVersion to be set once, and makes success and failure final.
fn update_status(new: &StorageVersionMigration, old: &StorageVersionMigration) -> Errors {
    let mut out = Errors::new();
    object_meta_update(&mut out, new, old);
    let [version_path, conditions_path] = ["status.resourceVersion", "status.conditions"].map(Path::new);
    let [version, old_version] = [new, old].map(|s| s.status().resource_version());
    if version.starts_with('0') || !version.bytes().all(|c| c.is_ascii_digit()) {
        let m = format!("resource version is not well formed: {version}");
        out.push(FieldError::invalid(&version_path, version, m));
    }
    out.extend(validate_conditions(new.status().conditions(), &conditions_path));
    if !old_version.is_empty() && version != old_version {
        out.push(FieldError::invalid(&version_path, version, "field is immutable"));
    }
    let [[succeeded, failed], [had_succeeded, had_failed]] = [new, old].map(|s| {
        ["Succeeded", "Failed"].map(|kind| {
            let condition = s.status().conditions().iter().find(|c| c.r#type() == kind);
            condition.is_some_and(|c| c.status() == "True")
        })
    });
    for (broken, m) in [
        (succeeded && failed, "Both success and failed conditions cannot be true at the same time"),
        (had_succeeded && !succeeded, "Success condition cannot be set to false once it is true"),
        (had_failed && !failed, "Failed condition cannot be set to false once it is true"),
    ] {
        out.extend(broken.then(|| FieldError::invalid(&conditions_path, new.at("status.conditions"), m)));
    }
    out
}
