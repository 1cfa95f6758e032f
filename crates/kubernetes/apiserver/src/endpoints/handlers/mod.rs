//! Handlers of resource requests: decode the body, call the registry, encode the answer.

mod access;
mod apply;
mod components;
mod create;
mod decode;
mod delete;
mod fields;
mod get;
mod list;
mod patch;
mod respond;
mod scale;
mod sub;
mod token;
mod update;
mod watch;

pub use decode::decode_typed;
pub use fields::track_fields;
pub(crate) use patch::APPLY;
pub use respond::{error_response, page_not_found, raw_response};

use crate::admission::{Attributes, Verb};
use crate::authn::User;
use crate::negotiate::{self, Output};
use crate::registry::Registry;
use crate::request::{ListQuery, Query, RequestInfo};
use crate::selector::Selectors;
use crate::server::Server;
use apimachinery::catalog::Gvk;
use apimachinery::errors::ApiError;
use sim::{Conn, Ctx};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wire::http::{Request, Response};

/// One request on its way through the handlers.
pub struct Call {
    /// What all requests share.
    pub server: Rc<Server>,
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

/// The resource a request is about.
pub struct Scope {
    /// How its objects are defaulted, checked and stored.
    pub registry: Rc<Registry>,
    /// Group, version and kind of the request.
    pub gvk: Gvk,
    /// Kind that the subresource speaks, if it is another.
    pub sub_gvk: Option<Gvk>,
    /// Verbs of the resource or subresource.
    pub verbs: Vec<String>,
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
            kind: scope.gvk.kind.clone(),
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
        let output = negotiate::output(&self.req, &self.query, custom, self.info.verb == "watch");
        output.map_err(|e| match self.info.verb.as_str() {
            "list" | "watch" if !custom && e.message.starts_with("406: ") => {
                ApiError::no_representation(&negotiate::LIST_FORMS)
            }
            _ => e,
        })
    }
}

/// A version of a kind that will go: a warning with every answer.
fn deprecated(call: &Call, scope: &Scope) {
    let version = scope.registry.crd.as_ref().and_then(|crd| crd.served(&call.info.version));
    if let Some(v) = version.filter(|v| !v.warning.is_empty()) {
        call.warn(v.warning.as_str());
    }
    if call.info.group.is_empty() && call.info.resource == "endpoints" {
        call.warn("v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice");
    }
}

impl Call {
    /// What a list or watch selects.
    fn selectors(&self, scope: &Scope, query: &ListQuery) -> Result<Selectors, ApiError> {
        let (group, resource) = (&self.info.group, &self.info.resource);
        let version = scope.registry.crd.as_ref().and_then(|c| c.served(&self.info.version));
        let custom = version.map_or(&[][..], |v| &v.selectable);
        Selectors::parse(&query.label_selector, &query.field_selector, group, resource, custom)
    }
}

/// Handles a request on a resource.
pub async fn handle(call: &Call, conn: &Conn) -> Result<Answer, ApiError> {
    if let Some(resp) = access::review(call).await? {
        return Ok(Answer::Whole(resp));
    }
    let info = &call.info;
    if call.req.method == "HEAD" {
        return Err(ApiError::method_not_allowed());
    }
    // Objects have other methods than collections.
    let unnamed = ["get", "update", "patch", "delete"].contains(&info.verb.as_str()) && info.name.is_empty();
    if unnamed || (info.verb == "create" && !info.name.is_empty() && info.subresource.is_empty()) {
        let unknown = call.server.scope(info).err().filter(|e| e.code == 404);
        return Err(unknown.unwrap_or_else(ApiError::method_not_allowed));
    }
    if let Some(resp) = components::handle(call).await? {
        return Ok(Answer::Whole(resp));
    }
    // What no definition of custom resources serves falls through to the last handler, which knows no API.
    if call.server.is_unserved(&call.info) {
        return Ok(Answer::Whole(page_not_found()));
    }
    let scope = call.server.scope(&call.info)?;
    if !call.info.subresource.is_empty()
        && let Some(resp) = sub::handle(call, &scope).await?
    {
        return Ok(Answer::Whole(resp));
    }
    if !scope.verbs.contains(&call.info.verb) {
        return Err(ApiError::method_not_allowed());
    }
    deprecated(call, &scope);
    let whole = |r: Result<Response, ApiError>| r.map(Answer::Whole);
    match call.info.verb.as_str() {
        "create" => whole(create::create(call, &scope).await),
        "get" => whole(get::get(call, &scope).await),
        "list" => whole(list::list(call, &scope).await),
        "watch" => watch::watch(call, &scope, conn).await,
        "update" => whole(update::update(call, &scope).await),
        "patch" => whole(patch::patch(call, &scope).await),
        "delete" => whole(delete::delete(call, &scope).await),
        "deletecollection" => whole(delete::collection(call, &scope).await),
        _ => Err(ApiError::method_not_allowed()),
    }
}
