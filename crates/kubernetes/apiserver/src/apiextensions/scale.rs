//! Reads and validates the fields of a custom resource that its `scale` subresource presents.

use apimachinery::errors::StatusCause;
use apimachinery::json::Json;
use apimachinery::patch::{go_type, go_value};
use apimachinery::types::apiextensionsv1::CustomResourceSubresourceScale;

/// Returns the replica count at `path`, such as `.spec.replicas`.
///
/// # Errors
/// Fails if a value on the path has the wrong type.
pub fn replicas(object: &Json, path: &str) -> Result<Option<i64>, String> {
    nested(object, path)?.map(|v| v.as_int().ok_or_else(|| wrong_type(path, v, "int64"))).transpose()
}

/// Returns the label selector, which is empty if there is none.
///
/// # Errors
/// Fails if a value on its path has the wrong type.
pub fn selector<'a>(object: &'a Json, paths: &CustomResourceSubresourceScale) -> Result<&'a str, String> {
    let Some(path) = paths.label_selector_path().filter(|path| !path.is_empty()) else { return Ok("") };
    nested(object, path)?.map_or(Ok(""), |v| v.as_str().ok_or_else(|| wrong_type(path, v, "string")))
}

/// Upstream: `ValidateScaleSpec` and `ValidateScaleStatus`.
pub(super) fn validate(
    object: &Json,
    paths: &CustomResourceSubresourceScale,
    subresource: &str,
) -> Vec<StatusCause> {
    let count = |path: &str| {
        let (value, detail) = match replicas(object, path) {
            Err(error) => (0, error),
            Ok(Some(n)) if n < 0 => (n, "should be a non-negative integer".to_owned()),
            Ok(Some(n)) if n > i64::from(i32::MAX) => {
                (n, format!("should be less than or equal to {}", i32::MAX))
            }
            Ok(_) => return None,
        };
        Some(StatusCause::invalid(path, &value.to_string(), &detail))
    };
    let desired = count(paths.spec_replicas_path()).filter(|_| subresource != "status");
    let selector_path = paths.label_selector_path().unwrap_or("");
    let labels =
        selector(object, paths).err().map(|error| StatusCause::invalid(selector_path, "\"\"", &error));
    [desired, count(paths.status_replicas_path()), labels].into_iter().flatten().collect()
}

/// Upstream: `unstructured.NestedFieldNoCopy`.
fn nested<'a>(object: &'a Json, path: &str) -> Result<Option<&'a Json>, String> {
    let (mut value, mut walked) = (object, String::new());
    for name in path.trim_start_matches('.').split('.') {
        walked = format!("{walked}.{name}");
        match (value, value.get(name)) {
            (_, Some(member)) => value = member,
            (Json::Obj(_) | Json::Null, None) => return Ok(None),
            _ => return Err(wrong_type(&walked, value, "map[string]interface{}")),
        }
    }
    Ok(Some(value))
}

fn wrong_type(path: &str, value: &Json, expected: &str) -> String {
    format!(
        "{path} accessor error: {} is of the type {}, expected {expected}",
        go_value(value),
        go_type(value)
    )
}
