//! `kubectl auth`: what a user may do and who the user is, asked of the server's reviews.

pub(crate) mod can_i;
pub(crate) mod reconcile;
pub(crate) mod whoami;

use super::create::generator::{object, send};
use crate::errors::KubectlError;
use crate::printers::table::Tabs;
use crate::{Call, RunResult};
use apimachinery::catalog::{self, Gvk};
use apimachinery::json::Json;
use std::collections::BTreeMap;

/// Asks a review of the server.
async fn review(call: &Call, api: &str, kind: &str, spec: Option<Json>) -> Result<Json, KubectlError> {
    let mut o = object(api, kind, "");
    o.remove_at("metadata.name");
    if let Some(s) = spec {
        o.set_at("spec", s);
    }
    let gvk = Gvk::from_api_version(api, kind);
    let plural = format!("{}s", kind.to_lowercase());
    let resource = catalog::by_kind(&gvk).map_or(plural, |r| r.resource.clone());
    send(call, None, &gvk, &o, &format!("/apis/{api}/{resource}")).await
}

/// One rule as it is printed: resource with its group, URLs, names, verbs.
#[derive(Clone, Default)]
struct Rule {
    verbs: Vec<String>,
    group: Option<String>,
    resource: Option<String>,
    names: Vec<String>,
    urls: Vec<String>,
}

impl Rule {
    /// What the original sorts by: the rule as Go prints it.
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

/// The rules broken down to one resource and name each, with their verbs together; URLs keep one verb a line.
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
    let answer = review(call, "authorization.k8s.io/v1", "SelfSubjectRulesReview", Some(spec)).await?;
    let status = answer.get("status").cloned().unwrap_or_default();
    if status.bool_at("incomplete") == Some(true) {
        let why = status.str_at("evaluationError");
        call.note(format!("Warning: the list may be incomplete: {why}")).await?;
    }
    let mut rows = Vec::new();
    if !call.flags.on("no-headers") {
        rows.push(["Resources", "Non-Resource URLs", "Resource Names", "Verbs"].map(str::to_owned).to_vec());
    }
    rows.extend(compact(&status).iter().map(Rule::row));
    call.cmd.out(Tabs::default().text(&rows)).await?;
    Ok(0)
}
