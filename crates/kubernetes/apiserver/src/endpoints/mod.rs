//! The REST endpoints (`k8s.io/apiserver/pkg/endpoints`): resource handlers, discovery and OpenAPI.

mod call;
pub mod discovery;
mod event_cache;
pub mod handlers;
pub mod negotiation;
pub mod openapi;
pub mod response;
mod scope;

use crate::admission;
use crate::authentication::Authenticator;
use crate::authorization::Authorizer;
use crate::options::Flags;
use crate::registry::{Registries, WriteHooks};
pub use call::{Call, Reply};
pub use handlers::{APPLY, decode_typed};
use std::cell::Cell;
use std::rc::Rc;
use storage::Env;

/// The components that handlers call. None of them refers back to this struct.
pub(crate) struct HandlerDeps {
    pub env: Env,
    pub flags: Rc<Flags>,
    /// Used only to probe etcd for `componentstatuses` and `/metrics`.
    pub etcd: etcd_client::Client,
    pub registries: Rc<Registries>,
    pub authenticator: Authenticator,
    pub authorizer: Rc<Authorizer>,
    pub admission: Rc<admission::Chain>,
    pub hooks: Rc<WriteHooks>,
    pub events: event_cache::EventCache,
    pub openapi: openapi::OpenApi,
    /// When a failure to update managedFields was last logged, in Unix nanoseconds. That happens at most once a second.
    pub tracking_error_logged: Cell<Option<i64>>,
}
