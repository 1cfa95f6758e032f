//! The etcd implementation of `storage.Interface` (`storage/etcd3/store.go`), with one file per operation.
//!
//! Methods take keys without the path prefix, such as `/pods/default/web`; [`Store::etcd_key`] adds it.

mod compact;
mod corrupt;
mod create;
mod decode;
mod delete;
mod encode;
mod filtered_watch;
mod get;
mod guaranteed_update;
mod health_check;
mod initial_events;
mod journal;
mod lease_manager;
mod list;
pub(crate) mod list_metrics;
mod log;
mod range;
mod recent;
mod request_metrics;
pub mod txn;
mod watch;

pub use compact::Compactor;
pub use filtered_watch::FilteredWatch;
pub use health_check::HealthCheck;
pub use lease_manager::LeaseManager;
pub use list::{RangeOptions, ReadAt};
pub use recent::RecentObjects;
pub use watch::{RawEvent, RawWatch, Received};

use crate::codec::Codec;
use crate::env::{Env, OptionalSpan};
use crate::error::{Operation, StorageError, etcd_error_message};
use crate::object::Object;
use crate::selection_predicate::{Attributes, SelectionPredicate};
use apimachinery::errors::ApiError;
use bytes::Bytes;
use encryption::TransformerMap;
use etcd_client::Client;
use metrics::Labels;
use sim::{Ctx, Span};
use std::cell::RefCell;
use std::rc::Rc;
use trace::{Attribute, RouteReason, Stage, StorageOp, TxnKind};
use wire::etcdserverpb::{TxnRequest, TxnResponse};
use wire::rpc::Status;

/// The transformers of all resources, shared by the stores of one API server.
pub type SharedTransformers = Rc<RefCell<TransformerMap>>;

/// Reads and writes the objects of one resource in etcd.
pub struct Store {
    /// The runtime environment.
    pub env: Env,
    /// The etcd client.
    pub client: Client,
    /// The API group, for metrics, errors and the choice of transformer.
    pub group: String,
    /// The plural resource name, such as `pods`.
    pub resource: String,
    /// The metric labels `group` and `resource`. The API server declares the metric families.
    pub metric_labels: Labels,
    /// The value of `--etcd-prefix`, normally `/registry`.
    pub path_prefix: String,
    /// The prefix of this resource's keys, such as `/pods`.
    pub resource_prefix: String,
    /// The storage version and media type.
    pub codec: Codec,
    /// Encryption at rest.
    pub transformers: SharedTransformers,
    /// Leases for objects with a TTL.
    pub leases: LeaseManager,
    /// Whether unreadable values are reported as corrupt objects (`AllowUnsafeMalformedObjectDeletion`).
    pub report_corrupt_objects: bool,
    /// Whether lists may use etcd's RangeStream (`EtcdRangeStream`).
    pub range_stream: bool,
    /// The values decoded last.
    pub recent: RecentObjects,
}

/// The current state of a key (upstream's `objState`).
#[derive(Clone, Debug)]
struct ObjectState {
    /// The object with its resourceVersion; `None` if the key does not exist.
    pub object: Option<Rc<Object>>,
    /// mod_revision; 0 if the key does not exist.
    pub revision: i64,
    /// The serialized object, unencrypted.
    pub data: Bytes,
    /// Whether the value was not written by the current provider and key, so that an update must rewrite it.
    pub stale: bool,
}

impl ObjectState {
    fn absent() -> ObjectState {
        ObjectState { object: None, revision: 0, data: Bytes::new(), stale: false }
    }
}

impl Store {
    /// Prepends the path prefix to `key`.
    pub fn etcd_key(&self, key: &str) -> String {
        format!("{}{key}", self.path_prefix)
    }

    /// Returns the key that an object's metadata implies, without the path prefix. Informers index objects by it, even
    /// if the value is stored under another key.
    pub fn object_key(&self, obj: &Object) -> String {
        match obj.namespace() {
            "" => format!("{}/{}", self.resource_prefix, obj.name()),
            namespace => format!("{}/{namespace}/{}", self.resource_prefix, obj.name()),
        }
    }

    /// Returns the prefix of all etcd keys of the resource, such as `/registry/pods/`.
    pub fn etcd_prefix(&self) -> String {
        format!("{}{}/", self.path_prefix, self.resource_prefix)
    }

    /// Returns the transformer that is currently configured for the resource.
    pub fn transformer(&self) -> encryption::Transformer {
        self.transformers.borrow().lookup(&self.group, &self.resource)
    }

    /// Validates `key` and returns its etcd key.
    fn prepare_key(&self, key: &str) -> Result<String, StorageError> {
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

    /// Records the operation and key of a storage or route stage, and passes the stage.
    pub(crate) fn record_operation(&self, span: &Option<Span>, op: impl FnOnce() -> StorageOp) {
        span.record(|| Attribute::Storage(op()));
        span.record(|| Attribute::KeyLayout {
            path_prefix: self.path_prefix.len(),
            resource_prefix: self.resource_prefix.len(),
        });
        span.pass();
    }

    /// Records the decision of a route stage, and passes the stage.
    pub(crate) fn record_route(
        &self,
        span: &Option<Span>,
        reason: RouteReason,
        op: impl FnOnce() -> StorageOp,
    ) {
        span.record(|| Attribute::Route(reason));
        self.record_operation(span, op);
    }

    /// Converts the failure of `op` on the object `name` to an API status, and logs it if it is unexpected.
    pub fn api_error(&self, e: StorageError, op: Operation, name: &str) -> ApiError {
        let status = e.clone().interpret(op, &self.group, &self.resource, name);
        self.log_if_unexpected(&e, &status);
        status
    }

    fn matches(&self, predicate: &SelectionPredicate, obj: &Object) -> bool {
        predicate.is_empty() || predicate.matches(&Attributes::of(obj, &self.group, &self.resource))
    }

    fn labels(&self, operation: &str) -> Labels {
        vec![
            ("operation", operation.to_owned()),
            ("group", self.group.clone()),
            ("resource", self.resource.clone()),
        ]
    }

    /// Sends a transaction and records its request and response.
    async fn transact(
        &self,
        ctx: Option<Ctx>,
        operation: TxnKind,
        req: TxnRequest,
    ) -> Result<TxnResponse, Status> {
        use prost::Message;
        let span = self.env.stage(ctx, Stage::ClientTxn).await;
        span.record(|| Attribute::ClientTxn(operation));
        if req.compare.is_empty() {
            span.record(|| Attribute::SafeguardDisabled(trace::Safeguard::ModRevisionComparison));
        }
        span.record_input(|| req.encode_to_vec().into());
        span.pass();
        let timed = self.time_request(operation.label());
        let result = self.client.txn(span.inside(ctx), req).await;
        timed.finish(&result);
        match &result {
            Ok(resp) => {
                span.record(|| Attribute::TxnResult {
                    succeeded: resp.succeeded,
                    revision: txn::revision(resp),
                });
                span.record_output(|| resp.encode_to_vec().into());
            }
            Err(status) => span.record(|| Attribute::Failed(etcd_error_message(status))),
        }
        result
    }
}
