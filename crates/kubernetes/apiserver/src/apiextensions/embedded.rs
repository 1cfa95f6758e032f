//! The type and object metadata of values marked `x-kubernetes-embedded-resource`
//! (apiextensions-apiserver's `schema/objectmeta`).

use super::coercion::{decode_metadata, repair_metadata};
use super::pruning::is_set;
use apimachinery::field::{FieldError, Path};
use apimachinery::json::Json;
use apimachinery::meta::{is_dns1035_label, name_is_path_segment, validate_object_meta};

const TYPE_FIELDS: [&str; 2] = ["apiVersion", "kind"];

/// Calls `found` for each embedded resource within `value`, whose `path` is `None` at the root.
fn visit(value: &mut Json, schema: &Json, path: Option<&Path>, found: &mut dyn FnMut(&mut Json, &Path)) {
    if let (Json::Obj(_), Some(path)) = (&value, path)
        && is_set(schema, "x-kubernetes-embedded-resource")
    {
        found(value, path);
    }
    match (value, path, schema.get("items")) {
        (Json::Obj(members), ..) => {
            for (name, member) in members.iter_mut().filter(|(_, m)| matches!(m, Json::Obj(_) | Json::Arr(_)))
            {
                let property = schema.get("properties").and_then(|all| all.get(name));
                let Some(inner) = property.or(schema.get("additionalProperties")) else { continue };
                let path = match path {
                    None => Path::new(name),
                    Some(path) if property.is_some() => path.child(name),
                    Some(path) => path.key(name),
                };
                visit(member, inner, Some(&path), found);
            }
        }
        (Json::Arr(items), Some(path), Some(inner)) => {
            for (i, item) in items.iter_mut().enumerate() {
                visit(item, inner, Some(&path.index(i)), found);
            }
        }
        _ => {}
    }
}

/// Drops the unknown and malformed fields of each embedded resource's metadata, and returns an `unknown field "…"`
/// for each unknown one.
///
/// # Errors
/// Returns the first malformed field, after all have been dropped.
pub(super) fn coerce(object: &mut Json, schema: &Json) -> Result<Vec<String>, FieldError> {
    let (mut unknown, mut malformed) = (Vec::new(), Vec::new());
    visit(object, schema, None, &mut |resource, path| {
        for name in TYPE_FIELDS {
            if let Some(value) = resource.get(name).filter(|value| value.as_str().is_none()) {
                malformed.push(FieldError::invalid(&path.child(name), value, "must be a string"));
                resource.remove_at(name);
            }
        }
        let Some(metadata) = resource.get_mut("metadata") else { return };
        match decode_metadata(metadata.clone()) {
            Ok((_, texts)) => {
                unknown
                    .extend(texts.iter().map(|text| text.replacen('"', &format!("\"{}.", path.as_str()), 1)));
            }
            Err(e) => malformed.push(FieldError::invalid(&path.child("metadata"), &*metadata, e.to_string())),
        }
        *metadata = repair_metadata(std::mem::take(metadata));
    });
    malformed.into_iter().next().map_or(Ok(unknown), Err)
}

/// Validates each embedded resource of a coerced object. Unlike the object itself, it needs no name.
pub(super) fn validate(mut object: Json, schema: &Json) -> Vec<FieldError> {
    let mut errors = Vec::new();
    visit(&mut object, schema, None, &mut |resource, path| {
        let missing = TYPE_FIELDS.iter().filter(|name| resource.get(name).is_none());
        errors.extend(missing.map(|name| FieldError::required(&path.child(name), "")));
        for name in TYPE_FIELDS {
            let Some(value) = resource.get(name).and_then(Json::as_str) else { continue };
            errors.extend(
                type_error(name, value).map(|text| FieldError::invalid(&path.child(name), value, text)),
            );
        }
        if let Some(Ok((mut carrier, _))) = resource.get("metadata").cloned().map(decode_metadata) {
            if let Some(metadata) = carrier.object_meta_mut().filter(|metadata| metadata.name().is_empty()) {
                metadata.set_name("unnamed");
            }
            let namespaced = !carrier.namespace().is_empty();
            errors.extend(validate_object_meta(
                &carrier,
                namespaced,
                name_is_path_segment,
                &path.child("metadata"),
            ));
        }
    });
    errors
}

/// Checks the value of `apiVersion` or `kind`.
fn type_error(field: &str, value: &str) -> Option<String> {
    if value.is_empty() {
        Some("must not be empty".into())
    } else if field == "apiVersion" {
        (value.matches('/').count() > 1).then(|| format!("unexpected GroupVersion string: {value}"))
    } else {
        let errors = is_dns1035_label(&value.to_lowercase()).join(",");
        (!errors.is_empty()).then(|| format!("may have mixed case, but should otherwise match: {errors}"))
    }
}
