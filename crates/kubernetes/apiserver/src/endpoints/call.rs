//! The state of one request while it is being handled.

use super::HandlerDeps;
use super::negotiation::{self, Content, Output};
use super::scope::Scope;
use crate::admission::{Attributes, Verb};
use crate::authentication::User;
use crate::authorization::{Action, Decision};
use crate::registry::{FieldManager, Registry, dedup_owner_references};
use crate::request::{ListQuery, Query, RequestInfo};
use apimachinery::errors::ApiError;
use apimachinery::klog;
use gocompat::strconv::quote;
use sim::Ctx;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use storage::{Object, OptionalSpan, SelectionPredicate};
use trace::{Attribute, Stage};
use wire::http::{Request, Response};

/// A request and the values that the handler chain derives from it.
pub struct Call {
    pub deps: Rc<HandlerDeps>,
    pub ctx: Option<Ctx>,
    pub req: Request,
    pub info: RequestInfo,
    pub query: Query,
    pub user: User,
    /// Warnings for the response, without duplicates.
    pub warnings: RefCell<Vec<String>>,
    /// Whether authorization denied the request.
    pub denied: Cell<bool>,
    /// The UIDs of the FlowSchema and the priority level.
    pub flow: Option<[String; 2]>,
}

pub enum Reply {
    /// A response that has yet to be sent.
    Complete(Response),
    /// Nothing is left to send: the handler has streamed its response, or the client has disconnected.
    Streamed,
}

impl Call {
    /// Adds a `Warning` header to the response.
    pub fn warn(&self, text: impl Into<String>) {
        let text = text.into();
        let mut list = self.warnings.borrow_mut();
        if !list.contains(&text) {
            list.push(text);
        }
    }

    /// Authorizes an `action` that a handler requires in addition to the request's own. A denial is traced as a stage.
    pub async fn authorize_also(&self, action: &Action) -> Decision {
        let decision = self.deps.authorizer.authorize(&self.user, action).await;
        if !decision.allowed {
            let span = self.deps.env.stage(self.ctx, Stage::Authz).await;
            span.record(|| Attribute::Authz { allowed: false, reason: decision.reason.clone() });
        }
        decision
    }

    /// Returns `field_manager`, or a name derived from the User-Agent if it is empty.
    pub fn manager(&self, field_manager: &str) -> String {
        apimachinery::managedfields::manager_name(field_manager, self.req.header("user-agent").unwrap_or(""))
    }

    /// Removes duplicate owner references from a request body, with a warning.
    pub fn dedup_owner_references(&self, obj: &mut Object) {
        self.warn_about_owners("", &dedup_owner_references(obj));
    }

    /// Removes duplicate owner references after mutating admission, with a warning.
    pub fn dedup_admitted_owner_references(&self, obj: &mut Object) {
        self.warn_about_owners(" after mutating admission happens", &dedup_owner_references(obj));
    }

    fn warn_about_owners(&self, when: &str, duplicates: &[String]) {
        if !duplicates.is_empty() {
            self.warn(format!(
                ".metadata.ownerReferences contains duplicate entries{when}; API server dedups owner references in \
                 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) \
                 observed: {}",
                duplicates.join(", ")
            ));
        }
    }

    /// Builds the admission attributes.
    pub fn attributes(&self, scope: &Scope, verb: Verb, name: &str, dry_run: bool) -> Attributes {
        Attributes {
            verb,
            group: self.info.group.clone(),
            resource: self.info.resource.clone(),

            subresource: self.info.subresource.clone(),
            namespace: if scope.registry.info.namespaced {
                self.info.namespace.clone()
            } else {
                String::new()
            },
            name: name.to_owned(),
            user: self.user.clone(),
            dry_run,
        }
    }

    /// Negotiates the response format.
    pub fn output(&self, scope: &Scope) -> Result<Output, ApiError> {
        let content = if scope.registry.crd.is_some() { Content::Custom } else { Content::BuiltIn };
        negotiation::output(&self.req, &self.query, content, &self.info.verb)
    }

    /// Returns the selectors of a list or watch, with their field labels converted for the resource.
    pub fn selectors(&self, scope: &Scope, query: &ListQuery) -> Result<SelectionPredicate, ApiError> {
        let given = query.selectors.clone();
        let Some(crd) = &scope.registry.crd else {
            return given.for_builtin(&self.info.group, &self.info.resource);
        };
        given.for_custom(crd.namespaced, crd.served(&self.info.version).map_or(&[][..], |v| &v.selectable))
    }

    /// Updates the managedFields of `new` for this request's manager. A failure is only logged.
    pub fn track(&self, registry: &Registry, old: Option<&Object>, new: &mut Object, field_manager: &str) {
        let version = self.info.group_version();
        let tracker = FieldManager::new(registry, &version, &self.info.subresource);
        let Some(error) = tracker.update(old, new, &self.manager(field_manager)) else { return };
        let (env, logged) = (&self.deps.env, &self.deps.tracking_error_logged);
        let now = env.sim.unix_nanos();
        if logged.get().is_none_or(|last| now - last > 1_000_000_000) {
            logged.set(Some(now));
            let message = "[SHOULD NOT HAPPEN] failed to update managedFields (restored previous managedFields from live object)";
            let (error, kind) = (klog::value(&error), quote(&new.gvk().to_string()));
            let (namespace, name) = (quote(new.namespace()), quote(new.name()));
            let values = format!("err={error} versionKind={kind} namespace={namespace} name={name}");
            env.klog('E', "fieldmanager.go:159", &format!("{} {values}", quote(message)));
        }
    }
}
