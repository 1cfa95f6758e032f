//! Read-only access to stored objects for authentication, authorization and admission.

use apimachinery::catalog::{self, Gvk};
use apimachinery::types::ApiKind;
use futures::future::LocalBoxFuture;
use sim::Ctx;
use std::rc::Rc;
use storage::Object;

/// Looks up objects of any resource. It takes the place of upstream's informers and REST mapper.
pub trait Lister {
    /// Returns an object from a watch cache or an informer, or from etcd on a miss. Errors count as not found.
    fn find<'a>(
        &'a self,
        ctx: Option<Ctx>,
        group: &'a str,
        resource: &'a str,
        namespace: &'a str,
        name: &'a str,
    ) -> LocalBoxFuture<'a, Option<Rc<Object>>>;

    /// Returns the possibly stale objects in `namespace` (all if it is empty), from a watch cache or an informer.
    fn list(&self, group: &str, resource: &str, namespace: &str) -> Vec<Rc<Object>>;

    /// Returns the resource that serves a kind, and whether it is namespaced.
    fn resource_for(&self, gvk: &Gvk) -> Option<(String, bool)>;
}

impl dyn Lister + '_ {
    /// Like [`Lister::find`], for a built-in kind.
    pub async fn get<T: ApiKind>(&self, ctx: Option<Ctx>, namespace: &str, name: &str) -> Option<T> {
        let served = catalog::by_kind(&T::registered_gvk())?;
        self.find(ctx, &served.group, &served.resource, namespace, name).await?.downcast().cloned()
    }

    /// Like [`Lister::list`], for a built-in kind.
    pub fn all<T: ApiKind>(&self, namespace: &str) -> Vec<T> {
        let Some(served) = catalog::by_kind(&T::registered_gvk()) else { return Vec::new() };
        let objects = self.list(&served.group, &served.resource, namespace);
        objects.iter().filter_map(|object| object.downcast().cloned()).collect()
    }
}
