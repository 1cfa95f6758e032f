//! `kubectl auth can-i`.

use super::review;
use crate::errors::KubectlError;
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use gocompat::tabwriter::TabWriter;
use std::collections::BTreeMap;

pub(crate) const CAN_I: &[Flag] = &[
    ("all-namespaces", 'A', FlagType::Bool),
    ("list", ' ', FlagType::Bool),
    ("no-headers", ' ', FlagType::Bool),
    ("quiet", 'q', FlagType::Bool),
    ("subresource", ' ', FlagType::String),
];

/// Known resource verbs.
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

/// The resource under review and, if known, whether it is namespaced.
struct ReviewedResource {
    group: String,
    resource: String,
    namespaced: Option<bool>,
}

async fn requested(call: &Call, word: &str) -> Result<ReviewedResource, ExitError> {
    let plain = |namespaced| ReviewedResource { group: String::new(), resource: word.to_owned(), namespaced };
    if word == "*" {
        return Ok(plain(Some(true)));
    }
    let lower = word.to_lowercase();
    match call.map_word(&lower).await {
        Ok(r) => {
            Ok(ReviewedResource { group: r.group, resource: r.resource, namespaced: Some(r.namespaced) })
        }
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
        let requested = requested(call, word).await?;
        if requested.namespaced == Some(false) && !everywhere {
            let place = if requested.group.is_empty() {
                String::new()
            } else {
                format!(" in group '{}'", requested.group)
            };
            let text = format!("Warning: resource '{}' is not namespace scoped{place}\n", requested.resource);
            call.note(text).await?;
        }
        known = if everywhere || requested.resource.is_empty() { &[] } else { &VERBS };
        for (field, value) in [
            ("namespace", namespace),
            ("verb", verb),
            ("group", &requested.group),
            ("resource", &requested.resource),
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
    let response = review(call, "authorization.k8s.io/v1", "SelfSubjectAccessReview", Some(spec)).await?;
    let allowed = response.bool_at("status.allowed") == Some(true);
    if !quiet {
        let mut text = if allowed { "yes".to_owned() } else { "no".to_owned() };
        for f in ["status.reason", "status.evaluationError"] {
            if !allowed && !response.str_at(f).is_empty() {
                text += &format!(" - {}", response.str_at(f));
            }
        }
        call.line(text).await?;
    }
    call.add_note(if allowed {
        trace::Note::Allowed
    } else {
        trace::Note::Negative(trace::Negative::NotAllowed)
    });
    Ok(i32::from(!allowed))
}

/// A row of `--list` output.
#[derive(Clone, Default)]
struct Rule {
    verbs: Vec<String>,
    group: Option<String>,
    resource: Option<String>,
    names: Vec<String>,
    urls: Vec<String>,
}

impl Rule {
    /// Returns upstream's sort key: the rule as Go prints it.
    fn key(&self) -> String {
        let list = |l: &[String]| format!("[{}]", l.join(" "));
        let one = |o: &Option<String>| format!("[{}]", o.as_deref().unwrap_or(""));
        format!(
            "&PolicyRule{{Verbs:{},APIGroups:{},Resources:{},ResourceNames:{},NonResourceURLs:{},}}",
            list(&self.verbs),
            one(&self.group),
            one(&self.resource),
            list(&self.names),
            list(&self.urls)
        )
    }

    fn row(&self) -> Vec<String> {
        let list = |l: &[String]| format!("[{}]", l.join(" "));
        let resource = self.resource.as_deref().unwrap_or("");
        let (head, sub) =
            resource.split_once('/').map_or((resource, String::new()), |(h, s)| (h, format!("/{s}")));
        let group =
            self.group.as_deref().filter(|g| !g.is_empty()).map(|g| format!(".{g}")).unwrap_or_default();
        vec![format!("{head}{group}{sub}"), list(&self.urls), list(&self.names), list(&self.verbs)]
    }
}

/// Merges verbs per resource and name. Non-resource URLs keep one rule per verb.
fn compact(status: &Json) -> Vec<Rule> {
    let strings = |r: &Json, k: &str| -> Vec<String> {
        r.items_at(k).iter().filter_map(Json::as_str).map(str::to_owned).collect()
    };
    let mut simple: BTreeMap<(String, String, Option<String>), Vec<String>> = BTreeMap::new();
    for r in status.items_at("resourceRules") {
        let names = strings(r, "resourceNames");
        let names: Vec<Option<String>> =
            if names.is_empty() { vec![None] } else { names.into_iter().map(Some).collect() };
        for group in strings(r, "apiGroups") {
            for resource in strings(r, "resources") {
                for name in &names {
                    let verbs = simple.entry((group.clone(), resource.clone(), name.clone())).or_default();
                    for v in strings(r, "verbs") {
                        if !verbs.contains(&v) {
                            verbs.push(v);
                        }
                    }
                }
            }
        }
    }
    let mut out: Vec<Rule> = simple
        .into_iter()
        .map(|((group, resource, name), verbs)| Rule {
            verbs,
            group: Some(group),
            resource: Some(resource),
            names: name.into_iter().collect(),
            urls: Vec::new(),
        })
        .collect();
    for r in status.items_at("nonResourceRules") {
        for url in strings(r, "nonResourceURLs") {
            for verb in strings(r, "verbs") {
                out.push(Rule { verbs: vec![verb], urls: vec![url.clone()], ..Rule::default() });
            }
        }
    }
    out.sort_by_key(Rule::key);
    out
}

async fn list(call: &Call, namespace: &str) -> RunResult {
    let spec = Json::from_iter([("namespace", Json::from(namespace))]);
    let response = review(call, "authorization.k8s.io/v1", "SelfSubjectRulesReview", Some(spec)).await?;
    let status = response.get("status").cloned().unwrap_or_default();
    if status.bool_at("incomplete") == Some(true) {
        let why = status.str_at("evaluationError");
        call.note(format!("Warning: the list may be incomplete: {why}")).await?;
    }
    let mut rows = Vec::new();
    if !call.flags.on("no-headers") {
        rows.push(["Resources", "Non-Resource URLs", "Resource Names", "Verbs"].map(str::to_owned).to_vec());
    }
    rows.extend(compact(&status).iter().map(Rule::row));
    call.cmd.out(TabWriter::table().format_rows(&rows)).await?;
    Ok(0)
}
