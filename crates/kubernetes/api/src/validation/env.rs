//! Environment variables, and selectors of fields and resources (which downwardAPI volumes use too).

use super::Errors;
use super::util::{all, dns_label, qualified_name, required};
use super::volumes::no_backsteps;
use apimachinery::field::{FieldError, Path};
use apimachinery::meta::{is_config_map_key, is_relaxed_env_var_name, name_is_dns_subdomain};
use apimachinery::object::Struct;

const FIELDS: &[&str] = &[
    "metadata.name",
    "metadata.namespace",
    "metadata.uid",
    "spec.nodeName",
    "spec.serviceAccountName",
    "status.hostIP",
    "status.hostIPs",
    "status.podIP",
    "status.podIPs",
];
const RESOURCES: &[&str] = &[
    "limits.cpu",
    "limits.ephemeral-storage",
    "limits.memory",
    "requests.cpu",
    "requests.ephemeral-storage",
    "requests.memory",
];

/// `ValidateEnv`
pub(super) fn env(out: &mut Errors, c: &Struct, path: &Path) {
    for (i, e) in c.structs_at("env").enumerate() {
        let p = path.index(i);
        if required(out, e, "name", &p) {
            let name = e.str_at("name");
            all(out, &p.child("name"), name, is_relaxed_env_var_name(name));
        }
        if let Some(from) = e.struct_at("valueFrom") {
            value_from(out, e, from, &p.child("valueFrom"));
        }
    }
}

fn value_from(out: &mut Errors, e: &Struct, from: &Struct, path: &Path) {
    let mut n = 0;
    if let Some(r) = from.struct_at("fieldRef") {
        n += 1;
        object_field_selector(out, r, FIELDS, &path.child("fieldRef"));
    }
    if let Some(r) = from.struct_at("resourceFieldRef") {
        n += 1;
        container_resource_selector(out, r, false, &path.child("resourceFieldRef"));
    }
    for name in ["configMapKeyRef", "secretKeyRef"] {
        if let Some(r) = from.struct_at(name) {
            n += 1;
            key_selector(out, r, &path.child(name));
        }
    }
    if let Some(r) = from.struct_at("fileKeyRef") {
        n += 1;
        file_key_selector(out, r, &path.child("fileKeyRef"));
    }
    let m = if n == 0 {
        "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`"
    } else if !e.str_at("value").is_empty() {
        "may not be specified when `value` is not empty"
    } else if n > 1 {
        "may not have more than one field specified at a time"
    } else {
        return;
    };
    out.push(FieldError::invalid(path, "", m));
}

fn key_selector(out: &mut Errors, r: &Struct, path: &Path) {
    let name = r.str_at("name");
    all(out, &path.child("name"), name, name_is_dns_subdomain(name, false));
    if required(out, r, "key", path) {
        let key = r.str_at("key");
        all(out, &path.child("key"), key, is_config_map_key(key));
    }
}

fn file_key_selector(out: &mut Errors, r: &Struct, path: &Path) {
    if required(out, r, "key", path) {
        let key = r.str_at("key");
        all(out, &path.child("key"), key, is_relaxed_env_var_name(key));
    }
    if required(out, r, "volumeName", path) {
        dns_label(out, r.str_at("volumeName"), &path.child("volumeName"));
    }
    if required(out, r, "path", path) {
        no_backsteps(out, r.str_at("path"), &path.child("path"));
    }
}

/// `metadata.labels['app']` → path and subscript (`SplitMaybeSubscriptedPath`).
fn subscripted(path: &str) -> Option<(&str, &str)> {
    let (p, s) = path.strip_suffix("']")?.split_once("['")?;
    (!p.is_empty()).then_some((p, s))
}

/// `validateObjectFieldSelector`
pub(super) fn object_field_selector(out: &mut Errors, r: &Struct, valid: &[&str], path: &Path) {
    if !required(out, r, "apiVersion", path) || !required(out, r, "fieldPath", path) {
        return;
    }
    let field = r.str_at("fieldPath");
    match converted_field(r.str_at("apiVersion"), field) {
        Err(e) => {
            let m = format!("error converting fieldPath: {e}");
            out.push(FieldError::invalid(&path.child("fieldPath"), field, m));
        }
        Ok(field) => match subscripted(field) {
            Some(("metadata.annotations", s)) => qualified_name(out, &s.to_lowercase(), path),
            Some(("metadata.labels", s)) => qualified_name(out, s, path),
            Some((p, _)) => out.push(FieldError::invalid(path, p, "does not support subscript")),
            None if !valid.contains(&field) => {
                out.push(FieldError::not_supported(&path.child("fieldPath"), field, valid));
            }
            None => {}
        },
    }
}

/// `ConvertDownwardAPIFieldLabel`
fn converted_field<'a>(version: &str, field: &'a str) -> Result<&'a str, String> {
    if version != "v1" {
        return Err(format!("unsupported pod version: {version}"));
    }
    match subscripted(field) {
        Some(("metadata.annotations" | "metadata.labels", _)) => return Ok(field),
        Some(_) => return Err(format!("field label does not support subscript: {field}")),
        None => {}
    }
    const KNOWN: &[&str] = &[
        "metadata.annotations",
        "metadata.labels",
        "spec.restartPolicy",
        "spec.schedulerName",
        "status.phase",
    ];
    match field {
        "spec.host" => Ok("spec.nodeName"),
        f if KNOWN.contains(&f) || FIELDS.contains(&f) => Ok(f),
        f => Err(format!("field label not supported: {f}")),
    }
}

/// `validateContainerResourceFieldSelector`; a volume must name the container.
pub(super) fn container_resource_selector(out: &mut Errors, r: &Struct, volume: bool, path: &Path) {
    let resource = r.str_at("resource");
    let huge = ["requests.hugepages-", "limits.hugepages-"].iter().any(|p| resource.starts_with(p));
    if volume && r.str_at("containerName").is_empty() {
        out.push(FieldError::required(&path.child("containerName"), ""));
    } else if resource.is_empty() {
        out.push(FieldError::required(&path.child("resource"), ""));
    } else if !RESOURCES.contains(&resource) && !huge {
        out.push(FieldError::not_supported(&path.child("resource"), resource, RESOURCES));
    }
    let Some(divisor) = r.quantity_at("divisor").filter(|q| !q.is_zero()) else { return };
    const SIZES: &[&str] =
        &["1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei"];
    let what = match resource {
        "limits.cpu" | "requests.cpu" => {
            if !matches!(divisor.as_str(), "1m" | "1") {
                let m = "only divisor's values 1m and 1 are supported with the cpu resource";
                out.push(FieldError::invalid(&path.child("divisor"), resource, m));
            }
            return;
        }
        "limits.memory" | "requests.memory" => "memory",
        "limits.ephemeral-storage" | "requests.ephemeral-storage" => "local ephemeral storage",
        _ if huge => "hugepages",
        _ => return,
    };
    if !SIZES.contains(&divisor.as_str()) {
        let m = format!("only divisor's values {} are supported with the {what} resource", SIZES.join(", "));
        out.push(FieldError::invalid(&path.child("divisor"), resource, m));
    }
}

/// `ValidateEnvFrom`
pub(super) fn env_from(out: &mut Errors, c: &Struct, path: &Path) {
    for (i, e) in c.structs_at("envFrom").enumerate() {
        let p = path.index(i);
        let prefix = e.str_at("prefix");
        if !prefix.is_empty() {
            all(out, &p.child("prefix"), prefix, is_relaxed_env_var_name(prefix));
        }
        let mut n = 0;
        for name in ["configMapRef", "secretRef"] {
            let Some(r) = e.struct_at(name) else { continue };
            n += 1;
            let p = p.child(name);
            if required(out, r, "name", &p) {
                let name = r.str_at("name");
                all(out, &p.child("name"), name, name_is_dns_subdomain(name, true));
            }
        }
        let m = match n {
            0 => "must specify one of: `configMapRef` or `secretRef`",
            1 => continue,
            _ => "may not have more than one field specified at a time",
        };
        out.push(FieldError::invalid(path, "", m));
    }
}
