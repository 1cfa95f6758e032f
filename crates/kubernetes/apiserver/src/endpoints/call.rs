//! The state of one request while it is being handled.

use super::HandlerDeps;
use super::negotiation::{self, Output};
use super::scope::Scope;
use crate::admission::{Attributes, Verb};
use crate::authentication::User;
use crate::registry::{FieldManager, Registry};
use crate::request::{ListQuery, Query, RequestInfo};
use apimachinery::errors::ApiError;
use sim::Ctx;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use storage::{Object, SelectionPredicate};
use wire::http::{Request, Response};

/// One request on its way through the handlers.
pub struct Call {
    /// What all requests share.
    pub deps: Rc<HandlerDeps>,
    /// The trace.
    pub ctx: Option<Ctx>,
    /// As it came over the connection.
    pub req: Request,
    /// Its URL, read.
    pub info: RequestInfo,
    /// The parameters behind the path's question mark, decoded.
    pub query: Query,
    /// Who asks.
    pub user: User,
    /// Warnings for the answer, each once.
    pub warnings: RefCell<Vec<String>>,
    /// The authorizer refused it.
    pub refused: Cell<bool>,
    /// The uids of its FlowSchema and priority level.
    pub flow: Option<[String; 2]>,
}

/// What a handler answers.
pub enum Answer {
    /// To be sent with its length.
    Whole(Response),
    /// It was streamed already.
    Streamed,
}

impl Call {
    /// Adds a warning header to the answer.
    pub fn warn(&self, text: impl Into<String>) {
        let text = text.into();
        let mut list = self.warnings.borrow_mut();
        if !list.contains(&text) {
            list.push(text);
        }
    }

    /// The field manager of the request.
    pub fn manager(&self, field_manager: &str) -> String {
        apimachinery::managedfields::manager_name(field_manager, self.req.header("user-agent").unwrap_or(""))
    }

    /// For admission.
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

    /// The negotiated form of the answer.
    pub fn output(&self, scope: &Scope) -> Result<Output, ApiError> {
        let custom = scope.registry.crd.is_some();
        negotiation::output(&self.req, &self.query, custom, &self.info.verb)
    }

    /// What a list or watch selects.
    pub fn selectors(&self, scope: &Scope, query: &ListQuery) -> Result<SelectionPredicate, ApiError> {
        let (group, resource) = (&self.info.group, &self.info.resource);
        let version = scope.registry.crd.as_ref().and_then(|c| c.served(&self.info.version));
        let custom = version.map_or(&[][..], |v| &v.selectable);
        SelectionPredicate::parse(&query.label_selector, &query.field_selector, group, resource, custom)
    }

    /// [`track_fields`] with this request's manager.
    pub fn track(&self, registry: &Registry, old: Option<&Object>, new: &mut Object, field_manager: &str) {
        let manager = self.manager(field_manager);
        let version = self.info.group_version();
        FieldManager::new(registry, &version, &self.info.subresource).update(old, new, &manager);
    }
}
