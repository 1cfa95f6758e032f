//! Classifies requests by FlowSchema for the response headers (`k8s.io/apiserver/pkg/util/flowcontrol`).
//! Requests are never queued.

use crate::authentication::User;
use crate::authorization::rbac::includes;
use crate::lister::Lister;
use crate::registry::Registries;
use crate::request::RequestInfo;
use apimachinery::types::OrZero;
use apimachinery::types::flowcontrolv1::{
    FlowSchema, NonResourcePolicyRule, PolicyRulesWithSubjects, ResourcePolicyRule, Subject,
};
use std::cell::RefCell;
use std::rc::Rc;

const GROUP: &str = "flowcontrol.apiserver.k8s.io";
const LEVELS: &str = "prioritylevelconfigurations";

/// FlowSchemas, each with the UID of its priority level.
type Resolved = Rc<Vec<(FlowSchema, String)>>;

/// The FlowSchemas in matching order, with the cache revisions that they were read at.
#[derive(Default)]
pub struct FlowSchemas(RefCell<([u64; 2], Resolved)>);

impl FlowSchemas {
    /// Returns the UIDs of the request's FlowSchema and PriorityLevelConfiguration.
    pub(crate) fn classify(
        &self,
        registries: &Registries,
        user: &User,
        info: &RequestInfo,
    ) -> Option<[String; 2]> {
        let all = self.read(registries)?;
        let matches = |rule| matches_rule(rule, user, info);
        let (schema, level) = all.iter().find(|(schema, _)| schema.spec().rules().iter().any(matches))?;
        Some([schema.uid().to_owned(), level.clone()])
    }

    fn read(&self, registries: &Registries) -> Option<Resolved> {
        let now =
            [registries.listed_revision(GROUP, "flowschemas")?, registries.listed_revision(GROUP, LEVELS)?];
        if self.0.borrow().0 != now {
            let uid = |name: &str| Some(registries.cached(GROUP, LEVELS, name)?.uid().to_owned());
            let mut schemas = <dyn Lister>::all::<FlowSchema>(registries, "");
            schemas.sort_by_key(|schema| (schema.spec().matching_precedence(), schema.name().to_owned()));
            let level =
                |s: &FlowSchema| uid(s.spec().priority_level_configuration().name()).unwrap_or_default();
            *self.0.borrow_mut() = (now, Rc::new(schemas.iter().map(|s| (s.clone(), level(s))).collect()));
        }
        Some(self.0.borrow().1.clone())
    }
}

fn matches_rule(rule: &PolicyRulesWithSubjects, user: &User, info: &RequestInfo) -> bool {
    let account = user.name.strip_prefix("system:serviceaccount:").and_then(|a| a.split_once(':'));
    let is = |pattern: &str, name: &str| pattern == "*" || pattern == name;
    let subject = |s: &Subject| match s.kind() {
        "User" => is(s.user().or_zero().name(), &user.name),
        "Group" => user.groups.iter().any(|g| is(s.group().or_zero().name(), g)),
        _ => account.is_some_and(|(namespace, name)| {
            s.service_account().or_zero().namespace() == namespace
                && is(s.service_account().or_zero().name(), name)
        }),
    };
    let resource = if info.subresource.is_empty() {
        info.resource.clone()
    } else {
        format!("{}/{}", info.resource, info.subresource)
    };
    let requested = |r: &ResourcePolicyRule| {
        includes(r.verbs(), &info.verb)
            && includes(r.api_groups(), &info.group)
            && includes(r.resources(), &resource)
            && match info.namespace.as_str() {
                "" => r.cluster_scope(),
                namespace => includes(r.namespaces(), namespace),
            }
    };
    let path = |r: &NonResourcePolicyRule| {
        let below = |url: &str| url.strip_suffix('*').is_some_and(|start| info.path.starts_with(start));
        includes(r.verbs(), &info.verb) && r.non_resource_urls().iter().any(|u| u == info.path || below(u))
    };
    rule.subjects().iter().any(subject)
        && if info.is_resource {
            rule.resource_rules().iter().any(requested)
        } else {
            rule.non_resource_rules().iter().any(path)
        }
}

#[cfg(test)]
mod tests {
    use super::*;
    use apimachinery::json::Json;

    #[test]
    fn rules_match_subjects_resources_and_paths() {
        let rule = r#"{"subjects":[{"kind":"Group","group":{"name":"system:nodes"}}],
            "resourceRules":[{"verbs":["*"],"apiGroups":[""],"resources":["nodes/status","pods"],"clusterScope":true,"namespaces":["a"]}],
            "nonResourceRules":[{"verbs":["get"],"nonResourceURLs":["/healthz","/apis/*"]}]}"#;
        let rule = PolicyRulesWithSubjects::from_json(&Json::parse(rule.as_bytes()).unwrap()).unwrap();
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
