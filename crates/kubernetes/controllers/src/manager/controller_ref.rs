//! Adopts orphans that match an owner's selector and releases objects that no longer do
//! (`controller_ref_manager.go`).

use super::pods::{controller_uid, selected};
use apimachinery::json;
use apimachinery::json::Json;
use apimachinery::object::Struct;
use apimachinery::selector::labels::Selector;
use apimachinery::types::ApiKind;
use kube_client::{Client, RequestError, Resource, object, owner_reference};

pub(super) struct Owner<'a> {
    api: &'a Client,
    object: &'a Struct,
    resource: Resource,
    selector: &'a Selector,
}

impl<'a> Owner<'a> {
    pub fn new<T: ApiKind>(api: &'a Client, object: &'a T, selector: &'a Selector) -> Self {
        Owner { api, object, resource: Resource::of::<T>(), selector }
    }

    /// Rereads the owner, so that a deleted one does not adopt.
    async fn may_adopt(&self) -> Result<(), RequestError> {
        let (ns, name) = (self.object.namespace(), self.object.name());
        let fresh: Struct = self.api.send("GET", &self.resource.path(ns, name, ""), None).await?;
        if fresh.uid() != self.object.uid() {
            return Err(RequestError::client_side(format!(
                "original {} {ns}/{name} is gone",
                self.resource.kind
            )));
        }
        if fresh.is_terminating() {
            return Err(RequestError::client_side(format!("{ns}/{name} has just been deleted")));
        }
        Ok(())
    }

    /// Adopts and releases objects, and returns those now owned. The finalizer is added on adoption and removed on
    /// release. Fails on a patch error other than NotFound.
    pub async fn claim<T: ApiKind>(
        &self,
        objects: Vec<T>,
        finalizer: Option<&str>,
    ) -> Result<Vec<T>, RequestError> {
        let mut claimed = Vec::new();
        let mut failed = None;
        let mut checked = false;
        let uid = self.object.uid();
        for o in objects {
            let matches = selected(self.selector, &o);
            let reference = match controller_uid(&o) {
                Some(other) if other != uid => continue,
                Some(_) if matches => {
                    claimed.push(o);
                    continue;
                }
                Some(_) => json!({"$patch": "delete", "uid": uid}),
                None if !matches || o.is_terminating() => continue,
                None => owner_reference(self.object).to_json(),
            };
            if self.object.is_terminating() {
                continue;
            }
            if matches && !checked {
                self.may_adopt().await?;
                checked = true;
            }
            let finalizers = finalizer.map_or(Json::Null, |f| vec![Json::from(f)].into());
            let meta = object([
                ("uid", o.uid().into()),
                ("ownerReferences", vec![reference].into()),
                (if matches { "finalizers" } else { "$deleteFromPrimitiveList/finalizers" }, finalizers),
            ]);
            match self.api.patch(&o, "", &json!({"metadata": meta})).await {
                Ok(_) if matches => claimed.push(o),
                Ok(_) => {}
                Err(f) if f.is_not_found() || (!matches && f.code == 422) => {}
                Err(f) => failed = Some(f),
            }
        }
        failed.map_or(Ok(claimed), Err)
    }
}
