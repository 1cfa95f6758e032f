//! Authorization. Members of `system:masters` are always allowed.
//!
//! The Node mode grants the ClusterRole `system:node` to the group `system:nodes`. Its restriction to the
//! objects of a node's own Pods is not modelled here.

pub mod rbac;

use crate::authentication::User;
use crate::lister::Lister;
use crate::request::RequestInfo;
use apimachinery::errors::{ApiError, StatusReason};
use apimachinery::types::rbacv1::ClusterRole;
use std::rc::Rc;

/// The action to authorize (`authorizer.Attributes`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Action {
    pub verb: String,
    /// Empty at the cluster scope.
    pub namespace: String,
    pub group: String,
    pub resource: String,
    pub subresource: String,
    /// Empty for collections, unless a list or watch selects one name.
    pub name: String,
    /// Set for non-resource requests.
    pub path: Option<String>,
}

impl Action {
    pub fn of(info: &RequestInfo) -> Action {
        if !info.is_resource {
            return Action { verb: info.verb.clone(), path: Some(info.path.clone()), ..Action::default() };
        }
        Action {
            verb: info.verb.clone(),
            namespace: info.namespace.clone(),
            group: info.group.clone(),
            resource: info.resource.clone(),
            subresource: info.subresource.clone(),
            name: info.selected_name.as_ref().unwrap_or(&info.name).clone(),
            path: None,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    pub allowed: bool,
    /// The binding that allowed the request, or the errors from resolving roles.
    pub reason: String,
}

/// The union of the configured authorization modes.
pub struct Authorizer {
    /// The values of `--authorization-mode`.
    pub modes: Vec<String>,
    /// The source of roles and bindings.
    pub lister: Rc<dyn Lister>,
}

impl Authorizer {
    /// Allows the action if any mode does.
    pub async fn authorize(&self, user: &User, action: &Action) -> Decision {
        if user.is_privileged() {
            return Decision { allowed: true, reason: "group system:masters".to_owned() };
        }
        let lister = &*self.lister;
        let has = |m: &str| self.modes.iter().any(|x| x == m);
        if has("AlwaysAllow") {
            return Decision { allowed: true, reason: "AlwaysAllow".to_owned() };
        }
        if has("Node") && user.groups.iter().any(|g| g == "system:nodes") {
            let role = lister.get::<ClusterRole>(None, "", "system:node").await;
            if role.is_some_and(|role| role.rules().iter().any(|rule| rbac::rule_allows(rule, action))) {
                return Decision { allowed: true, reason: "rules of system:node".to_owned() };
            }
        }
        if has("RBAC") {
            let mut decision = rbac::authorize(lister, user, action).await;
            if !decision.allowed && !decision.reason.is_empty() {
                // The reason for a denial starts with the name of its authorizer.
                decision.reason.insert_str(0, "rbac: ");
            }
            return decision;
        }
        let reason = if has("AlwaysDeny") { "alwaysdeny: Everything is forbidden." } else { "" };
        Decision { allowed: false, reason: reason.to_owned() }
    }
}

/// Builds the 403 for a denied request, with the HTML in its description escaped (`ForbiddenStatusError`).
pub fn forbidden(user: &User, action: &Action, reason: &str) -> ApiError {
    let name = &user.name;
    let mut detail = match &action.path {
        Some(path) => format!("User {name:?} cannot {} path {path:?}", action.verb),
        None => {
            let resource = if action.subresource.is_empty() {
                action.resource.clone()
            } else {
                format!("{}/{}", action.resource, action.subresource)
            };
            let scope = if action.namespace.is_empty() {
                "at the cluster scope".to_owned()
            } else {
                format!("in the namespace {:?}", action.namespace)
            };
            format!(
                "User {name:?} cannot {} resource {resource:?} in API group {:?} {scope}",
                action.verb, action.group
            )
        }
    };
    detail = detail.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    if !reason.is_empty() {
        detail = format!("{detail}: {reason}");
    }
    match &action.path {
        Some(_) => {
            let mut e = ApiError::new(403, StatusReason::Forbidden, format!("forbidden: {detail}"));
            e.details = Some(Box::default());
            e
        }
        None => ApiError::forbidden(&action.group, &action.resource, &action.name, &detail),
    }
}
