//! The RBAC authorizer and rule resolver (`plugin/pkg/auth/authorizer/rbac`).

use super::{Action, Decision};
use crate::authentication::User;
use crate::lister::Lister;
use apimachinery::object::Struct;
use std::rc::Rc;
use storage::Object;

pub const GROUP: &str = "rbac.authorization.k8s.io";

pub(super) async fn authorize(lister: &dyn Lister, user: &User, action: &Action) -> Decision {
    let mut missing = Vec::new();
    for binding in lister.list(GROUP, "clusterrolebindings", "") {
        if let Some(subject) = matching_subject(&binding, user, "") {
            match role(lister, &binding, "").await {
                Ok(role) if rules_allow(&role, action) => {
                    let reason = format!(
                        "RBAC: allowed by ClusterRoleBinding {:?} of ClusterRole {:?} to {subject}",
                        binding.name(),
                        binding.str_at("roleRef.name")
                    );
                    return Decision { allowed: true, reason };
                }
                Ok(_) => {}
                Err(text) => missing.push(text),
            }
        }
    }
    if !action.namespace.is_empty() {
        for binding in lister.list(GROUP, "rolebindings", &action.namespace) {
            if let Some(subject) = matching_subject(&binding, user, &action.namespace) {
                match role(lister, &binding, &action.namespace).await {
                    Ok(role) if rules_allow(&role, action) => {
                        let reason = format!(
                            "RBAC: allowed by RoleBinding {:?} of {} {:?} to {subject}",
                            format!("{}/{}", binding.name(), action.namespace),
                            binding.str_at("roleRef.kind"),
                            binding.str_at("roleRef.name")
                        );
                        return Decision { allowed: true, reason };
                    }
                    Ok(_) => {}
                    Err(text) => missing.push(text),
                }
            }
        }
    }
    let reason = if missing.is_empty() {
        String::new()
    } else {
        format!("RBAC: {}", apimachinery::errors::aggregate(missing))
    };
    Decision { allowed: false, reason }
}

/// Resolves a binding's `roleRef`. The error is upstream's message for a missing role.
pub(crate) async fn role(
    lister: &dyn Lister,
    binding: &Object,
    namespace: &str,
) -> Result<Rc<Object>, String> {
    let name = binding.str_at("roleRef.name");
    let (resource, ns) = match binding.str_at("roleRef.kind") {
        "Role" => ("roles", namespace),
        _ => ("clusterroles", ""),
    };
    lister.find(None, GROUP, resource, ns, name).await.ok_or_else(|| {
        let kind = if resource == "roles" { "role" } else { "clusterrole" };
        format!("{kind}.{GROUP} {name:?} not found")
    })
}

/// Describes the binding's subject that matches the user, if any.
fn matching_subject(binding: &Object, user: &User, namespace: &str) -> Option<String> {
    let s = binding.typed()?;
    s.structs_at("subjects").find_map(|subject| {
        let name = subject.str_at("name");
        // Fast path: most subjects do not match.
        if !user.name.ends_with(name) && !user.groups.iter().any(|g| g == name) {
            return None;
        }
        match subject.str_at("kind") {
            "User" if user.name == name => Some(format!("User {name:?}")),
            "Group" if user.groups.iter().any(|g| g == name) => Some(format!("Group {name:?}")),
            "ServiceAccount" => {
                let ns = match subject.str_at("namespace") {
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

pub fn rules_allow(role: &Object, action: &Action) -> bool {
    role.typed().is_some_and(|s| s.structs_at("rules").any(|r| rule_allows(r, action)))
}

fn rule_allows(rule: &Struct, action: &Action) -> bool {
    let has = |list: &str, wanted: &str| rule.strs_at(list).any(|v| v == "*" || v == wanted);
    if !has("verbs", &action.verb) {
        return false;
    }
    if let Some(path) = &action.path {
        return rule.strs_at("nonResourceURLs").any(|p| {
            p == "*" || p == path || p.strip_suffix('*').is_some_and(|prefix| path.starts_with(prefix))
        });
    }
    let combined = if action.subresource.is_empty() {
        action.resource.clone()
    } else {
        format!("{}/{}", action.resource, action.subresource)
    };
    let resource = rule.strs_at("resources").any(|r| {
        r == "*"
            || r == combined
            || !action.subresource.is_empty() && r.strip_prefix("*/") == Some(&action.subresource)
    });
    let mut names = rule.strs_at("resourceNames").peekable();
    let named = names.peek().is_none() || names.any(|n| n == action.name);
    has("apiGroups", &action.group) && resource && named
}

/// Returns the user's cluster-wide rules, and those in `namespace` unless it is empty.
pub async fn rules_for(lister: &dyn Lister, user: &User, namespace: &str) -> Vec<Struct> {
    let mut out = Vec::new();
    let cluster = lister.list(GROUP, "clusterrolebindings", "");
    let local = if namespace.is_empty() { Vec::new() } else { lister.list(GROUP, "rolebindings", namespace) };
    let bindings = cluster.iter().map(|b| (b, "")).chain(local.iter().map(|b| (b, namespace)));
    for (binding, ns) in bindings {
        if matching_subject(binding, user, ns).is_some()
            && let Ok(role) = role(lister, binding, ns).await
            && let Some(s) = role.typed()
        {
            out.extend(s.structs_at("rules").cloned());
        }
    }
    out
}
