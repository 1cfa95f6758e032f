//! `kubectl create role` and `clusterrole`.

use super::generator::{finish, flags, object, value};
use crate::errors::KubectlError;
use crate::{Call, ExitError, RunResult};
use apimachinery::catalog;
use apimachinery::json::Json;
use gocompat::pflag::Flag;
use gocompat::strconv::quote;

pub(crate) const ROLE: &[Flag] = flags!(value("resource"), value("resource-name"), value("verb"));
pub(crate) const CLUSTERROLE: &[Flag] = flags!(
    value("aggregation-rule"),
    value("non-resource-url"),
    value("resource"),
    value("resource-name"),
    value("verb"),
);

const VERBS: [&str; 14] = [
    "*",
    "get",
    "delete",
    "list",
    "create",
    "update",
    "patch",
    "watch",
    "proxy",
    "deletecollection",
    "use",
    "bind",
    "escalate",
    "impersonate",
];

fn unique(list: Vec<String>) -> Vec<String> {
    let mut out = Vec::new();
    for l in list {
        if !out.contains(&l) {
            out.push(l);
        }
    }
    out
}

/// Builds one rule per API group.
async fn rules(call: &Call, verbs: &[String]) -> Result<Vec<Json>, KubectlError> {
    let names = unique(call.flags.all("resource-name").into_iter().map(str::to_owned).collect());
    let list = |l: &[String]| l.iter().map(Json::from).collect::<Vec<_>>();
    let mut groups: std::collections::BTreeMap<String, Vec<String>> = std::collections::BTreeMap::new();
    for r in call.comma_list("resource") {
        let (head, sub) = r.split_once('/').map_or((r.as_str(), ""), |(h, s)| (h, s));
        let (resource, group) = head.split_once('.').unwrap_or((head, ""));
        if resource.is_empty() {
            return Err(KubectlError::text("resource must be specified if apiGroup/subresource specified"));
        }
        let (mut group, mut resource) = (group.to_owned(), resource.to_owned());
        if resource != "*" {
            let found = call.map_word(head).await;
            match found {
                Ok(r) => (group, resource) = (r.group, r.resource),
                Err(p @ (KubectlError::Closed(_) | KubectlError::Url { .. })) => return Err(p),
                Err(_) if catalog::lookup(head).is_none() => {
                    let tail =
                        if group.is_empty() { String::new() } else { format!(" in group {}", quote(&group)) };
                    return Err(KubectlError::Raw(format!(
                        "the server doesn't have a resource type {}{tail}",
                        quote(&resource)
                    )));
                }
                Err(p) => return Err(p),
            }
        }
        if !sub.is_empty() {
            resource = format!("{resource}/{sub}");
        }
        let g = groups.entry(group).or_default();
        if !g.contains(&resource) {
            g.push(resource);
        }
    }
    Ok(groups
        .into_iter()
        .map(|(group, resources)| {
            let mut rule = Json::obj();
            rule.set_at("apiGroups", vec![Json::from(group)]);
            if !names.is_empty() {
                rule.set_at("resourceNames", list(&names));
            }
            rule.set_at("resources", list(&resources));
            rule.set_at("verbs", list(verbs));
            rule
        })
        .collect())
}

fn verbs(call: &Call) -> Vec<String> {
    let verbs = unique(call.comma_list("verb"));
    if verbs.iter().any(|v| v == "*") { vec!["*".into()] } else { verbs }
}

async fn warn(call: &Call, verbs: &[String]) -> Result<(), ExitError> {
    for v in verbs.iter().filter(|v| !VERBS.contains(&v.as_str())) {
        call.note(format!("Warning: '{v}' is not a standard resource verb")).await?;
    }
    Ok(())
}

/// `kubectl create role`
pub(crate) async fn role(call: &Call) -> RunResult {
    let name = call.name_argument()?;
    let verbs = verbs(call);
    if verbs.is_empty() {
        return Err(ExitError::error("at least one verb must be specified"));
    }
    warn(call, &verbs).await?;
    if call.comma_list("resource").is_empty() {
        return Err(ExitError::error("at least one resource must be specified"));
    }
    let mut o = object("rbac.authorization.k8s.io/v1", "Role", name);
    o.set_at("rules", rules(call, &verbs).await?);
    finish(call, o, "").await
}

/// `kubectl create clusterrole`
pub(crate) async fn clusterrole(call: &Call) -> RunResult {
    let name = call.name_argument()?;
    let (verbs, urls) = (verbs(call), call.comma_list("non-resource-url"));
    let resources = call.comma_list("resource");
    let mut o = object("rbac.authorization.k8s.io/v1", "ClusterRole", name);
    if let Some(text) = call.flags.get("aggregation-rule").filter(|a| !a.is_empty()) {
        if !verbs.is_empty()
            || !urls.is_empty()
            || !resources.is_empty()
            || call.flags.get("resource-name").is_some()
        {
            return Err(ExitError::error(
                "aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames",
            ));
        }
        let mut labels = Json::obj();
        for pair in text.split(',') {
            let Some((k, v)) = pair.split_once('=') else {
                return Err(ExitError::error(format!("malformed pair, expect string=string: {pair}")));
            };
            if let Some(m) = labels.as_obj_mut() {
                m.insert(k.to_owned(), v.into());
            }
        }
        let mut selector = Json::obj();
        selector.set_at("matchLabels", labels);
        o.set_at("aggregationRule.clusterRoleSelectors", vec![selector]);
        o.set_at("rules", Json::Null);
        return finish(call, o, "").await;
    }
    if verbs.is_empty() {
        return Err(ExitError::error("at least one verb must be specified"));
    }
    if resources.is_empty() && urls.is_empty() {
        return Err(ExitError::error("one of resource or nonResourceURL must be specified"));
    }
    if !resources.is_empty() {
        warn(call, &verbs).await?;
    }
    for u in &urls {
        let known = ["*", "get", "post", "put", "delete", "patch", "head", "options"];
        if let Some(v) = verbs.iter().find(|v| !known.contains(&v.as_str())) {
            return Err(ExitError::error(format!("invalid verb: '{v}' for nonResourceURL")));
        }
        if u != "*" && !u.starts_with('/') {
            return Err(ExitError::error("nonResourceURL should start with /"));
        }
        if u != "*" && u[..u.len() - 1].contains('*') {
            return Err(ExitError::error(
                "nonResourceURL only supports wildcard matches when '*' is at the end",
            ));
        }
    }
    let mut all = rules(call, &verbs).await?;
    if !urls.is_empty() {
        let mut rule = Json::obj();
        rule.set_at("nonResourceURLs", urls.iter().map(Json::from).collect::<Vec<_>>());
        rule.set_at("verbs", verbs.iter().map(Json::from).collect::<Vec<_>>());
        all.push(rule);
    }
    o.set_at("rules", all);
    finish(call, o, "").await
}
