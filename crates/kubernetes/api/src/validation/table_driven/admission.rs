//! Validates webhook configurations (`pkg/apis/admissionregistration/validation`).

use super::super::Errors;
use super::super::util::{all, list_value};
use apimachinery::field::{FieldError, Path};
use apimachinery::meta::{is_dns1035_label, is_dns1123_subdomain};
use apimachinery::object::{Struct, Value};

const OPERATIONS: [&str; 5] = ["*", "CONNECT", "CREATE", "DELETE", "UPDATE"];

fn texts<'a>(s: &'a Struct, field: &str) -> Vec<&'a str> {
    s.list_at(field).iter().filter_map(Value::as_str).collect()
}

pub(super) fn webhook_name(out: &mut Errors, s: &Struct, path: &Path) {
    let (name, path) = (s.str_at("name"), path.child("name"));
    if name.is_empty() {
        return out.push(FieldError::required(&path, ""));
    }
    let wrong = is_dns1123_subdomain(name);
    if !wrong.is_empty() {
        return all(out, &path, name, wrong);
    }
    if name.split('.').count() < 3 {
        let text = "should be a domain with at least three segments separated by dots";
        out.push(FieldError::invalid(&path, name, text));
    }
}

pub(super) fn webhook_rule(out: &mut Errors, s: &Struct, path: &Path) {
    for (field, what) in [
        ("operations", "operations"),
        ("apiGroups", "API groups"),
        ("apiVersions", "API versions"),
        ("resources", ""),
    ] {
        let (given, path) = (texts(s, field), path.child(field));
        if given.is_empty() {
            out.push(FieldError::required(&path, ""));
        }
        if !what.is_empty() && given.len() > 1 && given.contains(&"*") {
            let text = format!("if '*' is present, must not specify other {what}");
            out.push(FieldError::invalid(&path, list_value(s, field), text));
        }
        if field == "operations" {
            for (i, verb) in given.iter().enumerate().filter(|(_, verb)| !OPERATIONS.contains(verb)) {
                let verb = super::super::util::named(verb);
                out.push(FieldError::not_supported(&path.index(i), verb, &OPERATIONS));
            }
        }
    }
}

pub(super) fn webhook_effects(out: &mut Errors, s: &Struct, path: &Path) {
    let n = s.at("timeoutSeconds").and_then(Value::as_int);
    if let Some(n) = n.filter(|n| !(1..=30).contains(n)) {
        let text = "the timeout value must be between 1 and 30 seconds";
        out.push(FieldError::invalid(&path.child("timeoutSeconds"), n, text));
    }
}

pub(super) fn webhook_client(out: &mut Errors, s: &Struct, path: &Path) {
    const FORM: &str = "; desired format: https://host[/path]";
    let (url, service) = (s.has("url").then(|| s.str_at("url")), s.struct_at("service"));
    match (url, service) {
        (Some(url), None) => {
            let path = path.child("url");
            let (scheme, rest) = url.split_once("://").unwrap_or(("", url));
            if scheme != "https" {
                let text = format!("'https' is the only allowed URL scheme{FORM}");
                out.push(FieldError::invalid(&path, scheme, text));
            }
            if scheme.is_empty() || rest.split('/').next().unwrap_or("").is_empty() {
                out.push(FieldError::invalid(&path, "", format!("host must be specified{FORM}")));
            }
            if let Some((_, query)) = url.split_once('?') {
                let text = "query parameters are not permitted in the URL";
                out.push(FieldError::invalid(&path, query, text));
            }
        }
        (None, Some(service)) => {
            let path = path.child("service");
            for (field, text) in
                [("name", "service name is required"), ("namespace", "service namespace is required")]
            {
                if service.str_at(field).is_empty() {
                    out.push(FieldError::required(&path.child(field), text));
                }
            }
            let to = service.str_at("path");
            if !to.is_empty() && !to.starts_with('/') {
                out.push(FieldError::invalid(&path.child("path"), to, "must start with a '/'"));
            }
        }
        _ => out.push(FieldError::required(path, "exactly one of url or service is required")),
    }
}

pub(super) fn webhook_versions(out: &mut Errors, s: &Struct, path: &Path) {
    let (given, path) = (texts(s, "admissionReviewVersions"), path.child("admissionReviewVersions"));
    if given.is_empty() {
        return out.push(FieldError::required(&path, "must specify one of v1, v1beta1"));
    }
    for (i, v) in given.iter().enumerate() {
        if given[..i].contains(v) {
            out.push(FieldError::invalid(&path.index(i), *v, "duplicate version"));
        }
        all(out, &path.index(i), v, is_dns1035_label(v));
    }
    if !given.iter().any(|v| ["v1", "v1beta1"].contains(v)) {
        let text = "must include at least one of v1, v1beta1";
        out.push(FieldError::invalid(&path, list_value(s, "admissionReviewVersions"), text));
    }
}
