//! Converts CustomResourceDefinitions between v1, which is served, and v1beta1, in which they are stored.

use super::from_json;
use apimachinery::catalog::Gvk;
use apimachinery::codec::json;
use apimachinery::json::Json;
use apimachinery::object::Struct;
use apimachinery::types::apiextensionsv1::CustomResourceDefinition;

/// Each of these fields moves up to `spec` in v1beta1 if all versions agree on it: (name in `spec`, name in a version).
const SHARED: [(&str, &str); 4] = [
    ("validation", "schema"),
    ("subresources", "subresources"),
    ("additionalPrinterColumns", "additionalPrinterColumns"),
    ("selectableFields", "selectableFields"),
];

/// The webhook's settings in `spec`: (v1beta1, v1).
const WEBHOOK: [(&str, &str); 2] = [
    ("conversion.webhookClientConfig", "conversion.webhook.clientConfig"),
    ("conversion.conversionReviewVersions", "conversion.webhook.conversionReviewVersions"),
];

pub(super) fn to_v1beta1(s: &Struct, to: &Gvk) -> Option<Struct> {
    let v1 = s.downcast::<CustomResourceDefinition>()?.spec();
    let mut object = json::encode(s);
    let spec = object.get_mut("spec")?;
    let mut versions = take_versions(spec);
    rename_column_paths(&mut versions, "jsonPath", "JSONPath");
    if let Some(first) = v1.versions().first() {
        spec.set_at("version", first.name());
    }
    for (shared, own) in SHARED {
        if versions.windows(2).all(|pair| pair[0].get(own) == pair[1].get(own)) {
            for value in versions.iter_mut().filter_map(|version| version.remove_at(own)) {
                spec.set_at(shared, value);
            }
        }
    }
    spec.set_at("versions", versions);
    spec.set_at("preserveUnknownFields", v1.preserve_unknown_fields());
    WEBHOOK.iter().for_each(|(v1beta1, v1)| rename(spec, v1, v1beta1));
    spec.remove_at("conversion.webhook");
    from_json(&object, to)
}

pub(super) fn to_v1(s: &Struct, to: &Gvk) -> Option<Struct> {
    let mut object = json::encode(s);
    let spec = object.get_mut("spec")?;
    let mut versions = take_versions(spec);
    if let Some(name) = spec.remove_at("version").filter(|_| versions.is_empty()) {
        versions.push(apimachinery::json!({"name": name, "served": true, "storage": true}));
    }
    for (shared, own) in SHARED {
        let Some(value) = spec.remove_at(shared) else { continue };
        for version in &mut versions {
            version.set_at(own, value.clone());
        }
    }
    rename_column_paths(&mut versions, "JSONPath", "jsonPath");
    spec.set_at("versions", versions);
    // The default of v1beta1 is the opposite of v1's.
    spec.set_at("preserveUnknownFields", spec.bool_at("preserveUnknownFields").unwrap_or(true));
    WEBHOOK.iter().for_each(|(v1beta1, v1)| rename(spec, v1beta1, v1));
    from_json(&object, to)
}

fn take_versions(spec: &mut Json) -> Vec<Json> {
    match spec.remove_at("versions") {
        Some(Json::Arr(versions)) => versions,
        _ => Vec::new(),
    }
}

fn rename(json: &mut Json, from: &str, to: &str) {
    if let Some(value) = json.remove_at(from) {
        json.set_at(to, value);
    }
}

fn rename_column_paths(versions: &mut [Json], from: &str, to: &str) {
    let lists =
        versions.iter_mut().filter_map(|version| version.get_mut("additionalPrinterColumns")?.as_arr_mut());
    lists.flatten().for_each(|column| rename(column, from, to));
}
