//! Prevents privilege escalation: users can grant only permissions that they hold, unless they are allowed to
//! `escalate` or `bind` (`pkg/registry/rbac`).

use crate::admission::{Attributes, Verb};
use crate::authorization::rbac::{self, GROUP, includes};
use crate::authorization::{Action, Authorizer};
use apimachinery::errors::ApiError;
use apimachinery::types::OrZero;
use apimachinery::types::rbacv1::{ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding};
use gocompat::strconv::quote;
use indexmap::IndexMap;
use std::collections::BTreeSet;
use storage::Object;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Target {
    Resource { group: String, resource: String, name: Option<String> },
    Path(String),
}

/// Expands a rule into pairs of target and verb.
fn permissions(rule: &PolicyRule) -> Vec<(Target, String)> {
    let mut names: Vec<Option<String>> = rule.resource_names().to_vec().into_iter().map(Some).collect();
    if names.is_empty() {
        names.push(None);
    }
    let mut out = Vec::new();
    for group in rule.api_groups() {
        for resource in rule.resources() {
            for verb in rule.verbs() {
                out.extend(names.iter().map(|name| {
                    let (group, resource, name) = (group.to_owned(), resource.to_owned(), name.clone());
                    (Target::Resource { group, resource, name }, verb.to_owned())
                }));
            }
        }
    }
    for path in rule.non_resource_urls() {
        out.extend(rule.verbs().iter().map(|verb| (Target::Path(path.to_owned()), verb.to_owned())));
    }
    out
}

/// Returns whether `rule` grants a permission.
fn covers(rule: &PolicyRule, (target, verb): &(Target, String)) -> bool {
    let target = match target {
        Target::Path(path) => rule
            .non_resource_urls()
            .iter()
            .any(|p| p == path || p.ends_with('*') && path.starts_with(p.trim_end_matches('*'))),
        Target::Resource { group, resource, name } => {
            let (resources, names) = (rule.resources(), rule.resource_names());
            let wildcard =
                resource.split_once('/').is_some_and(|(_, sub)| resources.contains(&format!("*/{sub}")));
            let named = names.is_empty() || name.as_ref().is_some_and(|name| names.contains(name));
            includes(rule.api_groups(), group) && (includes(resources, resource) || wildcard) && named
        }
    };
    target && includes(rule.verbs(), verb)
}

/// Formats a list like Go's `%q`.
fn quoted(list: &[String]) -> String {
    format!("[{}]", list.iter().map(|s| quote(s)).collect::<Vec<_>>().join(" "))
}

/// Formats permissions as rules, combining the verbs of each resource.
fn lines(missing: Vec<(Target, String)>) -> BTreeSet<String> {
    let mut out = BTreeSet::new();
    let mut resources: IndexMap<Target, Vec<String>> = IndexMap::new();
    for (target, verb) in missing {
        match target {
            Target::Path(path) => {
                out.insert(format!("{{NonResourceURLs:{}, Verbs:{}}}", quoted(&[path]), quoted(&[verb])));
            }
            resource => resources.entry(resource).or_default().push(verb),
        }
    }
    for (target, verbs) in resources {
        let Target::Resource { group, resource, name } = target else { continue };
        let name = name.map(|n| format!("ResourceNames:{}, ", quoted(&[n]))).unwrap_or_default();
        let (group, resource) = (quoted(&[group]), quoted(&[resource]));
        out.insert(format!("{{APIGroups:{group}, Resources:{resource}, {name}Verbs:{}}}", quoted(&verbs)));
    }
    out
}

/// Rejects a role or binding that grants permissions which the requesting user lacks.
pub(crate) async fn check(
    authorizer: &Authorizer,
    a: &Attributes,
    obj: &Object,
    old: Option<&Object>,
) -> Result<(), ApiError> {
    let rules = obj.downcast().map(Role::rules).or(obj.downcast().map(ClusterRole::rules));
    let role_ref =
        obj.downcast().map(RoleBinding::role_ref).or(obj.downcast().map(ClusterRoleBinding::role_ref));
    if rules.is_none() && role_ref.is_none() {
        return Ok(());
    }
    let mut action = Action { group: GROUP.to_owned(), namespace: a.namespace.clone(), ..Action::default() };
    if let Some(role) = role_ref {
        action.verb = "bind".to_owned();
        action.resource = if role.kind() == "Role" { "roles" } else { "clusterroles" }.to_owned();
        action.name = role.name().to_owned();
    } else {
        action.verb = "escalate".to_owned();
        action.resource = a.resource.clone();
        action.name = if a.verb == Verb::Create { String::new() } else { a.name.clone() };
    }
    if authorizer.authorize(&a.user, &action).await.allowed
        || old.is_some_and(|o| only_gc_fields_changed(obj, o))
    {
        return Ok(());
    }
    let rules = if let Some(role) = role_ref {
        let kind = action.resource.trim_end_matches('s');
        let found = rbac::role_rules(&*authorizer.lister, role, &a.namespace).await;
        found.map_err(|_| ApiError::not_found(GROUP, kind, &action.name))?
    } else {
        rules.unwrap_or_default().to_vec()
    };
    let held = rbac::rules_for(&*authorizer.lister, &a.user, &a.namespace).await;
    let lacks = |permission: &(Target, String)| !held.iter().any(|rule| covers(rule, permission));
    let missing: Vec<_> = rules.iter().flat_map(permissions).filter(lacks).collect();
    let reject = |detail: &str| Err(ApiError::forbidden(GROUP, &a.resource, obj.name(), detail));
    if !missing.is_empty() {
        let lines: Vec<String> = lines(missing).into_iter().collect();
        return reject(&format!(
            "user {} (groups={}) is attempting to grant RBAC permissions not currently held:\n{}",
            quote(&a.user.name),
            quoted(&a.user.groups),
            lines.join("\n")
        ));
    }
    // An aggregated role can acquire any permission.
    let any = || "*".to_owned();
    let everything = [
        (Target::Resource { group: any(), resource: any(), name: None }, any()),
        (Target::Path(any()), any()),
    ];
    let aggregates = |r: &ClusterRole| !r.aggregation_rule().or_zero().cluster_role_selectors().is_empty();
    let mut roles = old.into_iter().chain([obj]).filter_map(Object::downcast);
    if roles.any(aggregates) && everything.iter().any(lacks) {
        return reject("must have cluster-admin privileges to use the aggregationRule");
    }
    Ok(())
}

/// Returns whether the update changes only the fields that the garbage collector writes.
fn only_gc_fields_changed(new: &Object, old: &Object) -> bool {
    let mut new = new.clone();
    if let Some(metadata) = new.typed_mut().and_then(|s| s.object_meta_mut()) {
        metadata.set_owner_references(old.metadata().owner_references());
        metadata.set_finalizers(old.metadata().finalizers());
        metadata.set_managed_fields(old.metadata().managed_fields());
    }
    new == *old
}
