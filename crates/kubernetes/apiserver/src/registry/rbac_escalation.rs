//! Prevents privilege escalation: users can grant only permissions that they hold, unless they are allowed to
//! `escalate` or `bind` (`pkg/registry/rbac`).

use crate::admission::{Attributes, Verb};
use crate::authorization::rbac::{self, GROUP};
use crate::authorization::{Action, Authorizer};
use apimachinery::errors::ApiError;
use apimachinery::object::Struct;
use gocompat::strconv::quote;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use storage::Object;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Target {
    Resource { group: String, resource: String, name: Option<String> },
    Path(String),
}

/// Expands a rule into pairs of target and verb.
fn permissions(rule: &Struct) -> Vec<(Target, String)> {
    let list = |field: &str| rule.strs_at(field).map(str::to_owned).collect::<Vec<_>>();
    let mut names: Vec<Option<String>> = list("resourceNames").into_iter().map(Some).collect();
    if names.is_empty() {
        names.push(None);
    }
    let (resources, verbs) = (list("resources"), list("verbs"));
    let mut out = Vec::new();
    for group in list("apiGroups") {
        for resource in &resources {
            for verb in &verbs {
                out.extend(names.iter().map(|name| {
                    let (group, resource, name) = (group.clone(), resource.clone(), name.clone());
                    (Target::Resource { group, resource, name }, verb.clone())
                }));
            }
        }
    }
    for path in list("nonResourceURLs") {
        out.extend(verbs.iter().map(|verb| (Target::Path(path.clone()), verb.clone())));
    }
    out
}

/// Returns whether `rule` grants a permission.
fn covers(rule: &Struct, (target, verb): &(Target, String)) -> bool {
    let has = |list: &str, wanted: &str| rule.strs_at(list).any(|v| v == "*" || v == wanted);
    let target = match target {
        Target::Path(path) => rule
            .strs_at("nonResourceURLs")
            .any(|p| p == path || p.ends_with('*') && path.starts_with(p.trim_end_matches('*'))),
        Target::Resource { group, resource, name } => {
            let wildcard =
                resource.split_once('/').is_some_and(|(_, sub)| has("resources", &format!("*/{sub}")));
            let mut names = rule.strs_at("resourceNames").peekable();
            let named = names.peek().is_none() || names.any(|n| name.as_deref() == Some(n));
            has("apiGroups", group) && (has("resources", resource) || wildcard) && named
        }
    };
    target && has("verbs", verb)
}

/// Formats a list like Go's `%q`.
fn quoted(list: &[String]) -> String {
    format!("[{}]", list.iter().map(|s| quote(s)).collect::<Vec<_>>().join(" "))
}

/// Formats permissions as rules, combining the verbs of each resource.
fn lines(missing: Vec<(Target, String)>) -> BTreeSet<String> {
    let mut out = BTreeSet::new();
    let mut resources: BTreeMap<Target, Vec<String>> = BTreeMap::new();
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
    let binds = match a.resource.as_str() {
        _ if a.group != GROUP => return Ok(()),
        "roles" | "clusterroles" => false,
        "rolebindings" | "clusterrolebindings" => true,
        _ => return Ok(()),
    };
    let mut action = Action { group: GROUP.to_owned(), namespace: a.namespace.clone(), ..Action::default() };
    if binds {
        let local = obj.str_at("roleRef.kind") == "Role";
        action.verb = "bind".to_owned();
        action.resource = if local { "roles" } else { "clusterroles" }.to_owned();
        action.name = obj.str_at("roleRef.name").to_owned();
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
    let role = if binds {
        let kind = action.resource.trim_end_matches('s');
        let found = rbac::role(&*authorizer.lister, obj, &a.namespace).await;
        found.map_err(|_| ApiError::not_found(GROUP, kind, &action.name))?
    } else {
        Rc::new(obj.clone())
    };
    let held = rbac::rules_for(&*authorizer.lister, &a.user, &a.namespace).await;
    let lacks = |permission: &(Target, String)| !held.iter().any(|rule| covers(rule, permission));
    let granted = role.typed().into_iter().flat_map(|r| r.structs_at("rules")).flat_map(permissions);
    let missing: Vec<_> = granted.filter(lacks).collect();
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
    let aggregates =
        |o: &Object| o.typed().is_some_and(|r| !r.list_at("aggregationRule.clusterRoleSelectors").is_empty());
    if (aggregates(obj) || old.is_some_and(aggregates)) && everything.iter().any(lacks) {
        return reject("must have cluster-admin privileges to use the aggregationRule");
    }
    Ok(())
}

/// Returns whether the update changes only the fields that the garbage collector writes.
fn only_gc_fields_changed(new: &Object, old: &Object) -> bool {
    let mut new = new.clone();
    for path in ["metadata.ownerReferences", "metadata.finalizers", "metadata.managedFields"] {
        new.copy_from(old, path);
    }
    new == *old
}
