//! `kubectl auth can-i`.

use super::{list, review};
use crate::errors::KubectlError;
use crate::flags::{Spec, Takes};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;

pub(crate) const CAN_I: &[Spec] = &[
    ("all-namespaces", 'A', Takes::Switch),
    ("list", ' ', Takes::Switch),
    ("no-headers", ' ', Takes::Switch),
    ("quiet", 'q', Takes::Switch),
    ("subresource", ' ', Takes::Value),
];

/// Verbs of resources, and of URLs, that are no surprise.
const VERBS: [&str; 16] = [
    "get",
    "list",
    "watch",
    "create",
    "update",
    "patch",
    "delete",
    "deletecollection",
    "use",
    "bind",
    "impersonate",
    "*",
    "approve",
    "sign",
    "escalate",
    "attest",
];
const URL_VERBS: [&str; 8] = ["get", "put", "post", "head", "options", "delete", "patch", "*"];

/// What is asked about: group, version and resource; whether it has namespaces, if that is known.
struct Asked {
    group: String,
    resource: String,
    namespaced: Option<bool>,
}

async fn asked(call: &Call, word: &str) -> Result<Asked, ExitError> {
    let plain = |namespaced| Asked { group: String::new(), resource: word.to_owned(), namespaced };
    if word == "*" {
        return Ok(plain(Some(true)));
    }
    let lower = word.to_lowercase();
    match call.map_word(&lower).await {
        Ok(r) => Ok(Asked { group: r.group, resource: r.resource, namespaced: Some(r.namespaced) }),
        Err(p @ (KubectlError::Closed(_) | KubectlError::Url { .. } | KubectlError::Status(_))) => {
            Err(p.into())
        }
        Err(_) => {
            if lower != "users" && lower != "groups" {
                let (resource, group) = lower.split_once('.').unwrap_or((&lower, ""));
                let place = if group.is_empty() { String::new() } else { format!(" in group '{group}'") };
                let text = format!("Warning: the server doesn't have a resource type '{resource}'{place}\n");
                call.note(text).await?;
            }
            Ok(plain(None))
        }
    }
}

/// `kubectl auth can-i`
pub(crate) async fn can_i(call: &Call) -> RunResult {
    let flags = &call.flags;
    let (quiet, everywhere) = (flags.on("quiet"), flags.on("all-namespaces"));
    let subresource = flags.get("subresource").unwrap_or("");
    let namespace = if everywhere { "" } else { call.namespace.as_str() };
    if flags.on("list") {
        if !flags.args.is_empty() {
            return Err(ExitError::error("list option must be specified with no arguments"));
        }
        if quiet || everywhere || !subresource.is_empty() {
            return Err(ExitError::error(
                "list option can't be specified with neither quiet, all-namespaces nor subresource options",
            ));
        }
        return list(call, namespace).await;
    }
    let [verb, what] = flags.args.as_slice() else {
        return Err(ExitError::error(
            "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' \
             for help and examples.",
        ));
    };
    let mut spec = Json::obj();
    let known: &[&str];
    if what.starts_with('/') {
        if !subresource.is_empty() {
            return Err(ExitError::error("--subresource can not be used with NonResourceURL"));
        }
        known = &URL_VERBS;
        spec.set_at("nonResourceAttributes.path", what.as_str());
        spec.set_at("nonResourceAttributes.verb", verb.as_str());
    } else {
        let (word, name) = what.split_once('/').unwrap_or((what, ""));
        let asked = asked(call, word).await?;
        if asked.namespaced == Some(false) && !everywhere {
            let place =
                if asked.group.is_empty() { String::new() } else { format!(" in group '{}'", asked.group) };
            let text = format!("Warning: resource '{}' is not namespace scoped{place}\n", asked.resource);
            call.note(text).await?;
        }
        known = if everywhere || asked.resource.is_empty() { &[] } else { &VERBS };
        for (field, value) in [
            ("namespace", namespace),
            ("verb", verb),
            ("group", &asked.group),
            ("resource", &asked.resource),
            ("subresource", subresource),
            ("name", name),
        ] {
            spec.set_at(&format!("resourceAttributes.{field}"), value);
        }
    }
    if !known.is_empty() && !known.contains(&verb.as_str()) {
        call.note(format!("Warning: verb '{verb}' is not a known verb\n")).await?;
    }
    if flags.on("no-headers") {
        return Err(ExitError::error("--no-headers cannot be set without --list specified"));
    }
    let answer = review(call, "authorization.k8s.io/v1", "SelfSubjectAccessReview", Some(spec)).await?;
    let allowed = answer.bool_at("status.allowed") == Some(true);
    if !quiet {
        let mut text = if allowed { "yes".to_owned() } else { "no".to_owned() };
        for f in ["status.reason", "status.evaluationError"] {
            if !allowed && !answer.str_at(f).is_empty() {
                text += &format!(" - {}", answer.str_at(f));
            }
        }
        call.line(text).await?;
    }
    Ok(i32::from(!allowed))
}
