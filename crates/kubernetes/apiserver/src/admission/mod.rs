//! Admission: the plugins that are on by default, in the original's order. Mutating ones change the object before the
//! strategy, validating ones look at it just before it is stored.

mod chain;
mod default_class;
mod limit_ranger;
mod matching;
mod namespace_lifecycle;
pub mod plugins;
mod pod_security;
mod resource_quota;
mod runtime_class;
mod scheduling;
mod service_account;
mod validating_policy;
mod volumes;
mod webhook;

pub use chain::Chain;
pub use resource_quota::QuotaAccessor;

use crate::authentication::User;

/// What is being done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    /// POST
    Create,
    /// PUT, PATCH
    Update,
    /// DELETE
    Delete,
}

/// What the plugins know of a request.
#[derive(Clone, Debug)]
pub struct Attributes {
    /// What is being done.
    pub verb: Verb,
    /// API group; empty: core.
    pub group: String,
    /// Plural: `pods`.
    pub resource: String,
    /// As `status`, or empty.
    pub subresource: String,
    /// Empty for cluster-scoped objects.
    pub namespace: String,
    /// Empty if it is not known yet.
    pub name: String,
    /// Who asks.
    pub user: User,
    /// `dryRun=All`: nothing will be stored, so plugins must not count it.
    pub dry_run: bool,
}

impl Attributes {
    /// Whether it is about this resource of the core group.
    fn core(&self, resource: &str) -> bool {
        self.group.is_empty() && self.resource == resource
    }
}
