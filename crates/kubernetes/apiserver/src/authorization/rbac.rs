//! The RBAC authorizer and rule resolver (`plugin/pkg/auth/authorizer/rbac`).

use super::{Action, Decision};
use crate::authentication::User;
use crate::lister::Lister;
use apimachinery::types::List;
use apimachinery::types::rbacv1::{
    ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding, RoleRef, Subject,
};

pub const GROUP: &str = "rbac.authorization.k8s.io";

pub(super) async fn authorize(lister: &dyn Lister, user: &User, action: &Action) -> Decision {
    let mut missing = Vec::new();
    let allows = |rule: &PolicyRule| rule_allows(rule, action);
    let mut check = async |role: &RoleRef, namespace: &str| {
        let rules = role_rules(lister, role, namespace).await;
        rules.map_err(|error| missing.push(error)).is_ok_and(|rules| rules.iter().any(allows))
    };
    let allowed = |binding: String, role: &RoleRef, subject: String| Decision {
        allowed: true,
        reason: format!("RBAC: allowed by {binding} of {} {:?} to {subject}", role.kind(), role.name()),
    };
    for binding in lister.all::<ClusterRoleBinding>("") {
        if let Some(subject) = matching_subject(binding.subjects(), user, "")
            && check(binding.role_ref(), "").await
        {
            return allowed(format!("ClusterRoleBinding {:?}", binding.name()), binding.role_ref(), subject);
        }
    }
    for binding in role_bindings(lister, &action.namespace) {
        if let Some(subject) = matching_subject(binding.subjects(), user, &action.namespace)
            && check(binding.role_ref(), &action.namespace).await
        {
            let name = format!("{}/{}", binding.name(), action.namespace);
            return allowed(format!("RoleBinding {name:?}"), binding.role_ref(), subject);
        }
    }
    let reason = if missing.is_empty() {
        String::new()
    } else {
        format!("RBAC: {}", apimachinery::errors::aggregate(missing))
    };
    Decision { allowed: false, reason }
}

fn role_bindings(lister: &dyn Lister, namespace: &str) -> Vec<RoleBinding> {
    if namespace.is_empty() { Vec::new() } else { lister.all(namespace) }
}

/// Returns the rules of a binding's role. The error is upstream's message for a missing role.
pub(crate) async fn role_rules(
    lister: &dyn Lister,
    role: &RoleRef,
    namespace: &str,
) -> Result<Vec<PolicyRule>, String> {
    let name = role.name();
    let (kind, rules) = match role.kind() {
        "Role" => ("role", lister.get::<Role>(None, namespace, name).await.map(|r| r.rules().to_vec())),
        _ => ("clusterrole", lister.get::<ClusterRole>(None, "", name).await.map(|r| r.rules().to_vec())),
    };
    rules.ok_or_else(|| format!("{kind}.{GROUP} {name:?} not found"))
}

/// Describes the binding's subject that matches the user, if any.
fn matching_subject(subjects: List<'_, Subject>, user: &User, namespace: &str) -> Option<String> {
    subjects.iter().find_map(|subject| {
        let name = subject.name();
        // Fast path: most subjects do not match.
        if !user.name.ends_with(name) && !user.groups.iter().any(|g| g == name) {
            return None;
        }
        match subject.kind() {
            "User" if user.name == name => Some(format!("User {name:?}")),
            "Group" if user.groups.iter().any(|g| g == name) => Some(format!("Group {name:?}")),
            "ServiceAccount" => {
                let ns = match subject.namespace() {
                    "" => namespace,
                    n => n,
                };
                let account = user.name.strip_prefix("system:serviceaccount:")?.strip_prefix(ns)?;
                (account.strip_prefix(':') == Some(name))
                    .then(|| format!("ServiceAccount {:?}", format!("{name}/{ns}")))
            }
            _ => None,
        }
    })
}

/// Returns whether a list in a rule has `value` or the wildcard.
pub fn includes(list: List<'_, String>, value: &str) -> bool {
    list.iter().any(|item| item == "*" || item == value)
}

pub(super) fn rule_allows(rule: &PolicyRule, action: &Action) -> bool {
    if !includes(rule.verbs(), &action.verb) {
        return false;
    }
    if let Some(path) = &action.path {
        return rule.non_resource_urls().iter().any(|p| {
            p == "*" || p == path || p.strip_suffix('*').is_some_and(|prefix| path.starts_with(prefix))
        });
    }
    let combined = if action.subresource.is_empty() {
        action.resource.clone()
    } else {
        format!("{}/{}", action.resource, action.subresource)
    };
    let resource = rule.resources().iter().any(|r| {
        r == "*"
            || r == combined
            || !action.subresource.is_empty() && r.strip_prefix("*/") == Some(&action.subresource)
    });
    let named = rule.resource_names().is_empty() || rule.resource_names().contains(&action.name);
    includes(rule.api_groups(), &action.group) && resource && named
}

/// Returns the user's cluster-wide rules, and those in `namespace` unless it is empty.
pub async fn rules_for(lister: &dyn Lister, user: &User, namespace: &str) -> Vec<PolicyRule> {
    let mut out = Vec::new();
    let (cluster, local) = (lister.all::<ClusterRoleBinding>(""), role_bindings(lister, namespace));
    let cluster = cluster.iter().map(|binding| (binding.subjects(), binding.role_ref(), ""));
    let local = local.iter().map(|binding| (binding.subjects(), binding.role_ref(), namespace));
    for (subjects, role, namespace) in cluster.chain(local) {
        if matching_subject(subjects, user, namespace).is_some() {
            out.extend(role_rules(lister, role, namespace).await.unwrap_or_default());
        }
    }
    out
}
