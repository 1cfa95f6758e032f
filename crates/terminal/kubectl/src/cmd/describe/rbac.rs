//! Descriptions of roles and their bindings.

use super::Describer;
use super::prefix_writer::{PrefixWriter, put};
use crate::errors::KubectlError;
use apimachinery::json::Json;

/// A row of the PolicyRule table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Rule {
    group: Option<String>,
    resource: String,
    name: Option<String>,
    url: Option<String>,
    verbs: Vec<String>,
}

impl Rule {
    /// Returns upstream's sort key: the rule as Go prints it.
    fn key(&self) -> String {
        let list = |v: Option<&String>| format!("[{}]", v.map_or("", String::as_str));
        let resource = self.group.as_ref().map(|_| &self.resource);
        format!(
            "&PolicyRule{{Verbs:[{}],APIGroups:{},Resources:{},ResourceNames:{},NonResourceURLs:{},}}",
            self.verbs.join(" "),
            list(self.group.as_ref()),
            list(resource),
            list(self.name.as_ref()),
            list(self.url.as_ref())
        )
    }

    /// `deployments.apps/scale`
    fn resource(&self) -> String {
        let (resource, sub) =
            self.resource.split_once('/').map_or((self.resource.as_str(), None), |(r, s)| (r, Some(s)));
        let group =
            self.group.as_deref().filter(|g| !g.is_empty()).map_or(String::new(), |g| format!(".{g}"));
        format!("{resource}{group}{}", sub.map_or(String::new(), |s| format!("/{s}")))
    }
}

/// Merges verbs per resource and name. Non-resource URLs keep one rule per verb.
fn rules(o: &Json) -> Vec<Rule> {
    let texts = |r: &Json, f: &str| -> Vec<String> {
        r.items_at(f).iter().filter_map(Json::as_str).map(str::to_owned).collect()
    };
    let mut out: Vec<Rule> = Vec::new();
    let mut add = |rule: Rule| {
        let same = |r: &&mut Rule| {
            rule.url.is_none()
                && r.group == rule.group
                && r.resource == rule.resource
                && r.name == rule.name
                && r.url.is_none()
        };
        match out.iter_mut().find(same) {
            Some(r) => {
                r.verbs.extend(rule.verbs.into_iter().filter(|v| !r.verbs.contains(v)).collect::<Vec<_>>())
            }
            None => out.push(rule),
        }
    };
    for r in o.items_at("rules") {
        let names = texts(r, "resourceNames");
        let names: Vec<Option<String>> =
            if names.is_empty() { vec![None] } else { names.into_iter().map(Some).collect() };
        let verbs = texts(r, "verbs");
        for group in texts(r, "apiGroups") {
            for resource in texts(r, "resources") {
                for (verb, name) in verbs.iter().flat_map(|v| names.iter().map(move |n| (v, n))) {
                    add(Rule {
                        group: Some(group.clone()),
                        resource: resource.clone(),
                        name: name.clone(),
                        url: None,
                        verbs: vec![verb.clone()],
                    });
                }
            }
        }
        for url in texts(r, "nonResourceURLs") {
            for verb in &verbs {
                add(Rule { url: Some(url.clone()), verbs: vec![verb.clone()], ..Rule::default() });
            }
        }
    }
    out.sort_by_key(Rule::key);
    out
}

pub(crate) async fn role(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let mut w = PrefixWriter::default();
    w.row(0, "Name", o.str_at("metadata.name"));
    w.labels_and_annotations(&o);
    w.write(0, "PolicyRule:\n");
    w.write(1, "Resources\tNon-Resource URLs\tResource Names\tVerbs\n");
    w.write(1, "---------\t-----------------\t--------------\t-----\n");
    for r in rules(&o) {
        let list = |v: &Option<String>| v.clone().unwrap_or_default();
        put!(w, 1, "{}\t[{}]\t[{}]\t[{}]\n", r.resource(), list(&r.url), list(&r.name), r.verbs.join(" "));
    }
    Ok(w.finish())
}

pub(crate) async fn binding(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let mut w = PrefixWriter::default();
    w.row(0, "Name", o.str_at("metadata.name"));
    w.labels_and_annotations(&o);
    w.write(0, "Role:\n");
    w.row(1, "Kind", o.str_at("roleRef.kind"));
    w.row(1, "Name", o.str_at("roleRef.name"));
    w.write(0, "Subjects:\n");
    w.write(1, "Kind\tName\tNamespace\n");
    w.write(1, "----\t----\t---------\n");
    for s in o.items_at("subjects") {
        put!(w, 1, "{}\t{}\t{}\n", s.str_at("kind"), s.str_at("name"), s.str_at("namespace"));
    }
    Ok(w.finish())
}
