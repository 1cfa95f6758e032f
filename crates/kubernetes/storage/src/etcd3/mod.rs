//! `storage.Interface` on etcd: Create, Delete, Get, GetList, Watch, GuaranteedUpdate of one resource.
//!
//! ```text
//!   object ─ convert ─ codec ─ transformer ─ client txn ─▶ etcd        resourceVersion = mod_revision, never stored
//! ```
//!
//! Keys here are without the path prefix (`/pods/default/web`), as the watch cache has them; [`Store::full`] adds it.

mod compact;
mod create;
mod delete;
mod filtered_watch;
mod get;
mod guaranteed_update;
mod lease_manager;
mod list;
mod txn;
mod value;
mod watch;

pub use compact::run_compactor;
pub use filtered_watch::FilteredWatch;
pub use lease_manager::LeaseManager;
pub use list::{RangeOptions, ReadAt};
pub use watch::{RawEvent, RawWatch};

use crate::codec::Codec;
use crate::env::{Env, Note};
use crate::error::{Operation, StorageError, etcd_error_message};
use crate::object::Object;
use crate::selection_predicate::{Attributes, SelectionPredicate};
use apimachinery::errors::ApiError;
use bytes::Bytes;
use encryption::TransformerMap;
use etcd_client::Client;
use metrics::Labels;
use sim::{Ctx, Stage, Time};
use std::cell::RefCell;
use std::rc::Rc;
use wire::etcdserverpb::{TxnRequest, TxnResponse};
use wire::rpc::Status;

/// Transformers of all resources; replaced as a whole when the configuration is loaded again.
pub type SharedTransformers = Rc<RefCell<TransformerMap>>;

/// The storage of one resource.
pub struct Store {
    /// Shared handles.
    pub env: Env,
    /// etcd's client.
    pub client: Client,
    /// API group, for labels and errors.
    pub group: String,
    /// Plural name.
    pub resource: String,
    /// `/registry`, or what `--etcd-prefix` says.
    pub path_prefix: String,
    /// `/pods`
    pub resource_prefix: String,
    /// How objects are stored.
    pub codec: Codec,
    /// Transformers of all resources.
    pub transformers: SharedTransformers,
    /// Leases for objects with a TTL.
    pub leases: LeaseManager,
}

/// One object as read from etcd.
#[derive(Clone, Debug)]
struct State {
    /// The object with its resourceVersion; `None` if the key does not exist.
    pub object: Option<Rc<Object>>,
    /// mod_revision; 0 if the key does not exist.
    pub revision: i64,
    /// The serialized bytes, before the transformer.
    pub data: Bytes,
    /// Not written by the first provider and key.
    pub stale: bool,
}

impl State {
    fn absent() -> State {
        State { object: None, revision: 0, data: Bytes::new(), stale: false }
    }
}

impl Store {
    /// The etcd key.
    pub fn etcd_key(&self, key: &str) -> String {
        format!("{}{key}", self.path_prefix)
    }

    /// Returns the prefix of all etcd keys of the resource, such as `/registry/pods/`.
    pub fn etcd_prefix(&self) -> String {
        format!("{}{}/", self.path_prefix, self.resource_prefix)
    }

    /// Returns the transformer that is currently configured for the resource.
    pub fn transformer(&self) -> encryption::Transformer {
        self.transformers.borrow().lookup(&self.group, &self.resource)
    }

    /// Checks a key and gives the etcd key.
    fn prepare(&self, key: &str) -> Result<String, StorageError> {
        let other = |text: String| Err(StorageError::InvalidKey(text));
        if key.is_empty() || key == "/" {
            return other(format!("empty key: {key:?}"));
        }
        if key.split('/').any(|p| p == "." || p == "..") {
            return other(format!("invalid key: {key:?}"));
        }
        let below = key.strip_prefix(&self.resource_prefix).is_some_and(|r| r.starts_with('/'));
        if !below {
            return other(format!("invalid key: {key:?} lacks resource prefix: {:?}", self.resource_prefix));
        }
        Ok(self.etcd_key(key))
    }

    /// Converts the failure of `op` on the object `name` to an API status.
    pub fn api_error(&self, e: StorageError, op: Operation, name: &str) -> ApiError {
        e.interpret(op, &self.group, &self.resource, name)
    }

    fn matches(&self, predicate: &SelectionPredicate, obj: &Object) -> bool {
        predicate.is_empty() || predicate.matches(&Attributes::of(obj, &self.group, &self.resource))
    }

    /// Returns the labels `group` and `resource`. The API server declares the metric families.
    pub fn metric_labels(&self) -> Labels {
        vec![("group", self.group.clone()), ("resource", self.resource.clone())]
    }

    fn labels(&self, operation: &str) -> Labels {
        vec![
            ("operation", operation.to_owned()),
            ("group", self.group.clone()),
            ("resource", self.resource.clone()),
        ]
    }

    /// Counts and times one etcd request.
    fn measured<T>(&self, operation: &str, start: Time, result: &Result<T, Status>) {
        let m = &self.env.metrics;
        m.inc("etcd_requests_total", self.labels(operation));
        if result.is_err() {
            m.inc("etcd_request_errors_total", self.labels(operation));
        }
        let took = self.env.sim.now().since(start);
        m.observe_duration("etcd_request_duration_seconds", self.labels(operation), took);
    }

    /// One transaction: the stage *client txn*, with the request's and the answer's bytes.
    async fn transact(
        &self,
        ctx: Option<Ctx>,
        operation: &str,
        req: TxnRequest,
    ) -> Result<TxnResponse, Status> {
        use prost::Message;
        let span = self.env.stage(ctx, Stage::ClientTxn).await;
        span.note("operation", operation);
        span.came(|| req.encode_to_vec().into());
        span.pass();
        let start = self.env.sim.now();
        let result = self.client.txn(span.inside(ctx), req).await;
        self.measured(operation, start, &result);
        match &result {
            Ok(resp) => {
                span.note("succeeded", resp.succeeded.to_string());
                span.note("revision", txn::revision(resp).to_string());
                span.went(|| resp.encode_to_vec().into());
            }
            Err(status) => span.note("error", etcd_error_message(status)),
        }
        result
    }
}
