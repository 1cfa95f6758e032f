//! Authorization by RBAC: roles and bindings are read from the server's own storage.
//!
//! Members of `system:masters` may do everything. Mode `Node` is modelled only as the rules of the ClusterRole
//! `system:node` for members of `system:nodes`; which node may see which Pod's objects is not modelled here.

pub mod rbac;

use crate::authentication::User;
use crate::lister::Lister;
use crate::request::RequestInfo;
use apimachinery::errors::ApiError;
use std::rc::Rc;

/// What is asked for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ask {
    /// As `get`.
    pub verb: String,
    /// Empty for cluster-scoped.
    pub namespace: String,
    /// API group.
    pub group: String,
    /// Plural: `pods`.
    pub resource: String,
    /// As `status`, or empty.
    pub subresource: String,
    /// Empty for collections.
    pub name: String,
    /// For paths that are no resources.
    pub path: Option<String>,
}

impl Ask {
    /// What has to be allowed for a request: a verb on a resource, or on a path that is none.
    pub fn of(info: &RequestInfo) -> Ask {
        if !info.is_resource {
            return Ask { verb: info.verb.clone(), path: Some(info.path.clone()), ..Ask::default() };
        }
        Ask {
            verb: info.verb.clone(),
            namespace: info.namespace.clone(),
            group: info.group.clone(),
            resource: info.resource.clone(),
            subresource: info.subresource.clone(),
            name: info.name.clone(),
            path: None,
        }
    }
}

/// The answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// Whether it is allowed.
    pub allowed: bool,
    /// Why, as the audit log has it, or what was wrong with roles.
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
    /// Decides.
    pub async fn authorize(&self, user: &User, ask: &Ask) -> Decision {
        if user.is_privileged() {
            return Decision { allowed: true, reason: "group system:masters".to_owned() };
        }
        let lister = &*self.lister;
        let has = |m: &str| self.modes.iter().any(|x| x == m);
        if has("AlwaysAllow") {
            return Decision { allowed: true, reason: "AlwaysAllow".to_owned() };
        }
        if has("Node") && user.groups.iter().any(|g| g == "system:nodes") {
            let role = lister.find(None, rbac::GROUP, "clusterroles", "", "system:node").await;
            if role.is_some_and(|r| rbac::rules_allow(&r, ask)) {
                return Decision { allowed: true, reason: "rules of system:node".to_owned() };
            }
        }
        if has("RBAC") {
            return rbac::authorize(lister, user, ask).await;
        }
        Decision { allowed: false, reason: String::new() }
    }
}

/// The 403 of a refused request.
pub fn forbidden(user: &User, ask: &Ask, reason: &str) -> ApiError {
    let name = &user.name;
    let mut why = match &ask.path {
        Some(path) => format!("User {name:?} cannot {} path {path:?}", ask.verb),
        None => {
            let resource = if ask.subresource.is_empty() {
                ask.resource.clone()
            } else {
                format!("{}/{}", ask.resource, ask.subresource)
            };
            let place = if ask.namespace.is_empty() {
                "at the cluster scope".to_owned()
            } else {
                format!("in the namespace {:?}", ask.namespace)
            };
            format!(
                "User {name:?} cannot {} resource {resource:?} in API group {:?} {place}",
                ask.verb, ask.group
            )
        }
    };
    if !reason.is_empty() {
        why = format!("{why}: {reason}");
    }
    match &ask.path {
        Some(_) => {
            let mut e = ApiError::new(403, "Forbidden", format!("forbidden: {why}"));
            e.details = Some(Box::default());
            e
        }
        None => ApiError::forbidden(&ask.group, &ask.resource, &ask.name, &why),
    }
}
