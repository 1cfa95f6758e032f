//! Classifies requests by FlowSchema for the response headers (`k8s.io/apiserver/pkg/util/flowcontrol`).
//! Requests are never queued.

use crate::authentication::User;
use crate::lister::Lister;
use crate::registry::Registries;
use crate::request::RequestInfo;
use apimachinery::json::Json;
use std::cell::RefCell;
use std::rc::Rc;

const GROUP: &str = "flowcontrol.apiserver.k8s.io";
const LEVELS: &str = "prioritylevelconfigurations";

struct FlowSchema {
    uid: String,
    level: String,
    rules: Vec<Json>,
}

/// The FlowSchemas in matching order, with the cache revisions that they were read at.
#[derive(Default)]
pub struct FlowSchemas(RefCell<([u64; 2], Rc<Vec<FlowSchema>>)>);

impl FlowSchemas {
    /// Returns the UIDs of the request's FlowSchema and PriorityLevelConfiguration.
    pub(crate) fn classify(
        &self,
        registries: &Registries,
        user: &User,
        info: &RequestInfo,
    ) -> Option<[String; 2]> {
        let all = self.read(registries)?;
        let found = all.iter().find(|s| s.rules.iter().any(|rule| matches_rule(rule, user, info)))?;
        Some([found.uid.clone(), found.level.clone()])
    }

    fn read(&self, registries: &Registries) -> Option<Rc<Vec<FlowSchema>>> {
        let now =
            [registries.listed_revision(GROUP, "flowschemas")?, registries.listed_revision(GROUP, LEVELS)?];
        if self.0.borrow().0 != now {
            let uid = |name: &str| Some(registries.cached(GROUP, LEVELS, name)?.uid().to_owned());
            let mut found: Vec<(i64, String, FlowSchema)> = Vec::new();
            for object in registries.list(GROUP, "flowschemas", "") {
                let j = object.to_json();
                let level = uid(j.str_at("spec.priorityLevelConfiguration.name")).unwrap_or_default();
                let rules = j.items_at("spec.rules").to_vec();
                let schema = FlowSchema { uid: object.uid().to_owned(), level, rules };
                found.push((
                    j.int_at("spec.matchingPrecedence").unwrap_or(0),
                    object.name().to_owned(),
                    schema,
                ));
            }
            found.sort_by(|a, b| (a.0, &a.1).cmp(&(b.0, &b.1)));
            *self.0.borrow_mut() = (now, Rc::new(found.into_iter().map(|(_, _, s)| s).collect()));
        }
        Some(self.0.borrow().1.clone())
    }
}

fn has(rule: &Json, list: &str, wanted: &str) -> bool {
    rule.items_at(list).iter().filter_map(Json::as_str).any(|word| word == "*" || word == wanted)
}

fn matches_rule(rule: &Json, user: &User, info: &RequestInfo) -> bool {
    let account = user.name.strip_prefix("system:serviceaccount:").and_then(|a| a.split_once(':'));
    let is = |pattern: &str, name: &str| pattern == "*" || pattern == name;
    let subject = |s: &Json| match s.str_at("kind") {
        "User" => is(s.str_at("user.name"), &user.name),
        "Group" => user.groups.iter().any(|g| is(s.str_at("group.name"), g)),
        _ => account.is_some_and(|(namespace, name)| {
            s.str_at("serviceAccount.namespace") == namespace && is(s.str_at("serviceAccount.name"), name)
        }),
    };
    let resource = if info.subresource.is_empty() {
        info.resource.clone()
    } else {
        format!("{}/{}", info.resource, info.subresource)
    };
    let requested = |r: &Json| {
        has(r, "verbs", &info.verb)
            && has(r, "apiGroups", &info.group)
            && has(r, "resources", &resource)
            && match info.namespace.as_str() {
                "" => r.bool_at("clusterScope") == Some(true),
                namespace => has(r, "namespaces", namespace),
            }
    };
    let path = |r: &Json| {
        let below = |url: &str| url.strip_suffix('*').is_some_and(|start| info.path.starts_with(start));
        has(r, "verbs", &info.verb)
            && r.items_at("nonResourceURLs")
                .iter()
                .filter_map(Json::as_str)
                .any(|u| u == info.path || below(u))
    };
    rule.items_at("subjects").iter().any(subject)
        && if info.is_resource {
            rule.items_at("resourceRules").iter().any(requested)
        } else {
            rule.items_at("nonResourceRules").iter().any(path)
        }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rules_match_subjects_resources_and_paths() {
        let rule = r#"{"subjects":[{"kind":"Group","group":{"name":"system:nodes"}}],
            "resourceRules":[{"verbs":["*"],"apiGroups":[""],"resources":["nodes/status","pods"],"clusterScope":true,"namespaces":["a"]}],
            "nonResourceRules":[{"verbs":["get"],"nonResourceURLs":["/healthz","/apis/*"]}]}"#;
        let rule = Json::parse(rule.as_bytes()).unwrap();
        let node =
            User { name: "system:node:n".into(), groups: vec!["system:nodes".into()], ..User::default() };
        let action = |resource: &str, subresource: &str, namespace: &str| RequestInfo {
            is_resource: true,
            verb: "get".into(),
            resource: resource.into(),
            subresource: subresource.into(),
            namespace: namespace.into(),
            ..RequestInfo::default()
        };
        assert!(matches_rule(&rule, &node, &action("nodes", "status", "")));
        assert!(!matches_rule(&rule, &node, &action("nodes", "", "")));
        assert!(matches_rule(&rule, &node, &action("pods", "", "a")));
        assert!(!matches_rule(&rule, &node, &action("pods", "", "b")));
        assert!(!matches_rule(&rule, &User::default(), &action("pods", "", "a")));
        let path =
            |path: &str| RequestInfo { verb: "get".into(), path: path.into(), ..RequestInfo::default() };
        assert!(matches_rule(&rule, &node, &path("/apis/apps/v1")));
        assert!(!matches_rule(&rule, &node, &path("/metrics")));
    }
}
