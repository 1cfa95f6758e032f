//! Get and list: builds the key and delegates to storage. Upstream: `Store.Get` and `Store.ListPredicate`.

use super::Registry;
use crate::request::ListQuery;
use apimachinery::errors::ApiError;
use sim::Ctx;
use std::rc::Rc;
use storage::{ListOptions, ListResult, Object, SelectionPredicate};

/// Parses the resourceVersion of a watch. As upstream, a malformed one is a 500.
pub fn parse_watch_version(text: &str) -> Result<Option<u64>, ApiError> {
    (!text.is_empty()).then(|| storage::parse_resource_version(text).map_err(ApiError::raw)).transpose()
}

impl Registry {
    /// Returns a version in which clients can read the resource.
    /// A custom resource need not serve its storage version, or any.
    pub fn served_version(&self) -> Option<&str> {
        let hub = &*self.info.hub.version;
        let Some(crd) = &self.crd else { return Some(hub) };
        crd.served(hub).or(crd.versions.iter().find(|version| version.served)).map(|version| &*version.name)
    }

    /// Reads the object `name`, at least as new as `resource_version`.
    pub async fn get(
        &self,
        ctx: Option<Ctx>,
        namespace: &str,
        name: &str,
        resource_version: &str,
    ) -> Result<Rc<Object>, ApiError> {
        let found = self.storage.get(ctx, &self.key(namespace, name)?, resource_version).await?;
        found.ok_or_else(|| ApiError::not_found(&self.info.group, &self.info.resource, name))
    }

    /// Lists one page of the objects in `namespace`, or in all namespaces if it is empty.
    pub(crate) async fn list(
        &self,
        ctx: Option<Ctx>,
        namespace: &str,
        query: &ListQuery,
        predicate: SelectionPredicate,
    ) -> Result<ListResult, ApiError> {
        // As upstream, selectors narrow only the first page, although its token is relative to the narrower prefix.
        let (key, recursive) = if query.continue_token.is_empty() {
            self.key_range(namespace, &predicate)
        } else {
            (self.root(namespace), true)
        };
        let options = ListOptions {
            key,
            recursive,
            resource_version: &query.resource_version,
            resource_version_match: query.resource_version_match,
            limit: query.limit,
            continue_token: &query.continue_token,
            predicate,
        };
        self.storage.list(ctx, &options).await
    }
}
