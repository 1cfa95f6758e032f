//! Namespaces, ConfigMaps, Secrets and ServiceAccounts.

use super::Errors;
use super::util::{immutable, kube_finalizer, named, object_meta, object_meta_update, qualified_name};
use apimachinery::field::{FieldError, Path};
use apimachinery::json::Json;
use apimachinery::meta::{is_config_map_key, name_is_dns_label, name_is_dns_subdomain};
use apimachinery::object::{Struct, Value};

/// `MaxSecretSize`, also of ConfigMaps: 1 MiB of values.
const MAX_SIZE: usize = 1024 * 1024;

const IMMUTABLE_MESSAGE: &str = "field is immutable when `immutable` is set";

/// `ValidateNamespace`
pub(super) fn create_namespace(s: &Struct) -> Errors {
    let mut out = Errors::new();
    object_meta(&mut out, s, false, name_is_dns_label);
    let path = Path::new("spec").child("finalizers");
    for f in s.strs_at("spec.finalizers") {
        qualified_name(&mut out, f, &path);
        kube_finalizer(&mut out, f, &path);
    }
    out
}

/// `ValidateNamespaceUpdate`, `ValidateNamespaceStatusUpdate`, `ValidateNamespaceFinalizeUpdate`
pub(super) fn update_namespace(new: &Struct, old: &Struct, subresource: &str) -> Errors {
    let mut out = if subresource.is_empty() { create_namespace(new) } else { Errors::new() };
    object_meta_update(&mut out, new, old);
    match subresource {
        "status" => {
            let phase = new.str_at("status.phase");
            let path = Path::new("status").child("Phase");
            let deleted = new.time_at("metadata.deletionTimestamp").is_some();
            if !deleted && phase != "Active" {
                let m = "may only be 'Active' if `deletionTimestamp` is empty";
                out.push(FieldError::invalid(&path, named(phase), m));
            } else if deleted && phase != "Terminating" {
                let m = "may only be 'Terminating' if `deletionTimestamp` is not empty";
                out.push(FieldError::invalid(&path, named(phase), m));
            }
        }
        "finalize" => {
            let path = Path::new("spec").child("finalizers");
            for (i, f) in new.strs_at("spec.finalizers").enumerate() {
                qualified_name(&mut out, f, &path.index(i));
                kube_finalizer(&mut out, f, &path.index(i));
            }
        }
        _ => {}
    }
    out
}

fn size(v: &Value) -> usize {
    match v {
        Value::Bytes(b) => b.len(),
        v => v.as_str().map_or(0, str::len),
    }
}

fn keys<'a>(s: &'a Struct, field: &str) -> impl Iterator<Item = (&'a String, &'a Value)> {
    s.map_at(field).into_iter().flatten()
}

/// `ValidateConfigMap`
pub(super) fn create_config_map(s: &Struct) -> Errors {
    let mut out = Errors::new();
    object_meta(&mut out, s, true, name_is_dns_subdomain);
    config_map(&mut out, s);
    out
}

fn config_map(out: &mut Errors, s: &Struct) {
    let mut total = 0;
    for (k, v) in keys(s, "data") {
        let path = Path::new("data").key(k);
        out.extend(is_config_map_key(k).into_iter().map(|m| FieldError::invalid(&path, k, m)));
        if s.map_at("binaryData").is_some_and(|m| m.contains_key(k)) {
            out.push(FieldError::invalid(&path, k, "duplicate of key present in binaryData"));
        }
        total += size(v);
    }
    for (k, v) in keys(s, "binaryData") {
        let path = Path::new("binaryData").key(k);
        out.extend(is_config_map_key(k).into_iter().map(|m| FieldError::invalid(&path, k, m)));
        total += size(v);
    }
    if total > MAX_SIZE {
        out.push(FieldError::too_long(&Path::default().key(""), MAX_SIZE as i64));
    }
}

/// `ValidateConfigMapUpdate`
pub(super) fn update_config_map(new: &Struct, old: &Struct, _: &str) -> Errors {
    let mut out = Errors::new();
    object_meta_update(&mut out, new, old);
    frozen(&mut out, new, old, &["data", "binaryData"]);
    out.extend(create_config_map(new));
    out
}

/// Rejects changes to an object marked `immutable`.
fn frozen(out: &mut Errors, new: &Struct, old: &Struct, fields: &[&str]) {
    if old.bool_at("immutable") != Some(true) {
        return;
    }
    if new.bool_at("immutable") != Some(true) {
        out.push(FieldError::forbidden(&Path::new("immutable"), IMMUTABLE_MESSAGE));
    }
    for f in fields {
        let map = |s: &Struct| s.map_at(f).cloned().unwrap_or_default();
        if map(new) != map(old) {
            out.push(FieldError::forbidden(&Path::new(f), IMMUTABLE_MESSAGE));
        }
    }
}

/// `ValidateSecret`
pub(super) fn create_secret(s: &Struct) -> Errors {
    let mut out = Errors::new();
    object_meta(&mut out, s, true, name_is_dns_subdomain);
    let data = Path::new("data");
    let mut total = 0;
    for (k, v) in keys(s, "data") {
        out.extend(is_config_map_key(k).into_iter().map(|m| FieldError::invalid(&data.key(k), k, m)));
        total += size(v);
    }
    if total > MAX_SIZE {
        out.push(FieldError::too_long(&data, MAX_SIZE as i64));
    }
    let has = |k: &str| s.map_at("data").is_some_and(|m| m.contains_key(k));
    let mut require = |k: &str| out.push(FieldError::required(&data.key(k), ""));
    match s.str_at("type") {
        "kubernetes.io/service-account-token" => {
            let key = "kubernetes.io/service-account.name";
            if s.annotations().get(key).is_none_or(String::is_empty) {
                let path = Path::new("metadata").child("annotations").key(key);
                out.push(FieldError::required(&path, ""));
            }
        }
        "kubernetes.io/dockercfg" => docker(&mut out, s, ".dockercfg"),
        "kubernetes.io/dockerconfigjson" => docker(&mut out, s, ".dockerconfigjson"),
        "kubernetes.io/basic-auth" if !has("username") && !has("password") => {
            require("username");
            require("password");
        }
        "kubernetes.io/ssh-auth" => {
            let key = s.map_at("data").and_then(|m| m.get("ssh-privatekey"));
            if key.is_none_or(|v| size(v) == 0) {
                require("ssh-privatekey");
            }
        }
        "kubernetes.io/tls" => {
            for k in ["tls.crt", "tls.key"] {
                if !has(k) {
                    require(k);
                }
            }
        }
        _ => {}
    }
    out
}

/// A registry's credentials must be a JSON object.
fn docker(out: &mut Errors, s: &Struct, key: &str) {
    let path = Path::new("data").key(key);
    let Some(value) = s.map_at("data").and_then(|m| m.get(key)) else {
        out.push(FieldError::required(&path, ""));
        return;
    };
    let text = match Json::parse(value.as_bytes().unwrap_or(&[])) {
        Ok(Json::Obj(_) | Json::Null) => return,
        Ok(other) => {
            let got = other.kind_name();
            format!("json: cannot unmarshal {got} into Go value of type map[string]interface {{}}")
        }
        Err(e) => e.to_string(),
    };
    out.push(FieldError::invalid(&path, "<secret contents redacted>", text));
}

/// `ValidateSecretUpdate`
pub(super) fn update_secret(new: &Struct, old: &Struct, _: &str) -> Errors {
    let mut out = Errors::new();
    object_meta_update(&mut out, new, old);
    immutable(&mut out, new, old, "type", &Path::new("type"));
    frozen(&mut out, new, old, &["data"]);
    out.extend(create_secret(new));
    out
}

/// `ValidateServiceAccount`
pub(super) fn create_service_account(s: &Struct) -> Errors {
    let mut out = Errors::new();
    object_meta(&mut out, s, true, name_is_dns_subdomain);
    out
}

/// `ValidateServiceAccountUpdate`
pub(super) fn update_service_account(new: &Struct, old: &Struct, _: &str) -> Errors {
    let mut out = Errors::new();
    object_meta_update(&mut out, new, old);
    out.extend(create_service_account(new));
    out
}
