//! The registries, which implement create, update, delete and reads on top of storage
//! (`k8s.io/apiserver/pkg/registry/generic/registry`).

mod count_observer;
mod create;
mod csr;
mod delete;
mod deletion_marks;
mod dry_run;
mod field_manager;
mod informer;
mod key;
mod meta;
mod policy_validation;
mod rbac_escalation;
mod read;
mod registries;
pub mod service;
mod storage_factory;
pub mod strategy;
mod update;
mod versions;
pub mod warnings;

pub(crate) use create::CreateParams;
pub(crate) use delete::{DeleteOptions, DeleteParams};
pub(crate) use field_manager::{FieldManager, store_entries, track_unstored};
pub use meta::{dedup_owner_references, match_namespace, wipe_system_fields};
pub(crate) use read::parse_watch_version;
pub(crate) use registries::Registries;
pub(crate) use storage_factory::StorageFactory;
pub(crate) use update::{UpdateParams, UpdateResult, UpdatedObjectInfo};
pub(crate) use versions::default_on_read;

use crate::admission;
use crate::apiextensions::Crd;
use crate::authorization::Authorizer;
use apimachinery::catalog::{self, Gvk};
use apimachinery::errors::ApiError;
use service::Allocator;
use std::rc::Rc;
use storage::{CacheDelegator, Env, Operation, StorageError};

/// The identity of a resource.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResourceInfo {
    /// The API group; empty for the core group.
    pub group: String,
    /// The plural resource name, such as `pods`.
    pub resource: String,
    /// The kind in its in-memory version. For a custom resource, that is the version of the request.
    pub hub: Gvk,
    /// Whether the resource is namespaced.
    pub namespaced: bool,
}

impl ResourceInfo {
    /// Describes a built-in resource. The Events of both API groups are stored as core Events.
    pub fn builtin(r: &catalog::Resource) -> ResourceInfo {
        let hub = if r.resource == "events" { Gvk::new("", "v1", "Event") } else { r.gvk() };
        ResourceInfo { group: hub.group.clone(), resource: r.resource.clone(), hub, namespaced: r.namespaced }
    }
}

/// The REST storage of one resource (upstream's `registry.Store`).
#[derive(Clone)]
pub struct Registry {
    env: Env,
    /// The resource.
    pub info: ResourceInfo,
    /// The etcd3 store and the watch cache.
    pub storage: CacheDelegator,
    /// The definition of a custom resource.
    pub(crate) crd: Option<Rc<Crd>>,
    /// TTL of the objects in seconds; 0 for none. Only Events have one.
    ttl: i64,
    /// Whether deletions add the garbage collector's finalizers.
    garbage_collection: bool,
}

/// The checks and allocations that accompany a write. They read other resources through [`Registries`], so
/// a registry receives them with each call; owning them would create a reference cycle.
pub(crate) struct WriteHooks {
    /// Runs validating admission just before the object is stored.
    pub admission: Rc<admission::Chain>,
    /// Prevents privilege escalation through roles and bindings.
    pub authorizer: Rc<Authorizer>,
    /// Allocates cluster IPs and node ports for Services.
    pub allocator: Allocator,
}

impl Registry {
    /// Converts the failure of `op` on the object `name` to an API status, and logs it if it is unexpected.
    fn api_error(&self, error: StorageError, op: Operation, name: &str) -> ApiError {
        let status = error.clone().interpret(op, &self.info.group, &self.info.resource, name);
        self.storage.store.log_if_unexpected(&error, &status);
        status
    }

    /// Returns the group-qualified resource name, such as `deployments.apps`.
    pub fn qualified(&self) -> String {
        apimachinery::errors::qualified(&self.info.group, &self.info.resource)
    }
}
