//! Admission control. Mutating plugins run before the registry's strategy, and validating plugins just before
//! the object is stored.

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

/// The admission operation. A patch is an update.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    Create,
    Update,
    Delete,
}

impl Verb {
    fn name(self) -> &'static str {
        match self {
            Verb::Create => "CREATE",
            Verb::Update => "UPDATE",
            Verb::Delete => "DELETE",
        }
    }
}

/// The request under admission (`admission.Attributes`).
#[derive(Clone, Debug)]
pub struct Attributes {
    pub verb: Verb,
    pub group: String,
    pub resource: String,
    pub subresource: String,
    /// Empty for cluster-scoped objects.
    pub namespace: String,
    /// The object's name, or its `generateName` before a name is generated. Empty for a collection.
    pub name: String,
    pub user: User,
    /// Whether plugins must avoid side effects.
    pub dry_run: bool,
}

impl Attributes {
    /// Returns whether the request is for `resource` in the core group.
    fn core(&self, resource: &str) -> bool {
        self.group.is_empty() && self.resource == resource
    }

    /// Returns whether the request creates an object, as opposed to a subresource.
    fn creates_object(&self) -> bool {
        self.verb == Verb::Create && self.subresource.is_empty()
    }
}
