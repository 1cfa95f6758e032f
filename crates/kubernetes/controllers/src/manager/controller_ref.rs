//! Adopts orphans that match an owner's selector and releases objects that no longer do
//! (`controller_ref_manager.go`).

use super::pods::{controller_uid, deleting, selected};
use apimachinery::json::Json;
use apimachinery::selector::labels::Selector;
use kube_client::{Client, RequestError, Resource, object, owner_reference};
use std::rc::Rc;

pub(super) struct Owner<'a> {
    pub api: &'a Client,
    pub object: &'a Json,
    pub resource: &'a Resource,
    pub selector: &'a Selector,
}

impl Owner<'_> {
    fn failure(message: String) -> RequestError {
        RequestError::client_side(message)
    }

    /// Rereads the owner, so that a deleted one does not adopt.
    async fn may_adopt(&self) -> Result<(), RequestError> {
        let (ns, name) = (self.object.str_at("metadata.namespace"), self.object.str_at("metadata.name"));
        let fresh = self.api.get(self.resource, ns, name).await?;
        if fresh.str_at("metadata.uid") != self.object.str_at("metadata.uid") {
            return Err(Self::failure(format!("original {} {ns}/{name} is gone", self.resource.kind)));
        }
        if deleting(&fresh) {
            return Err(Self::failure(format!("{ns}/{name} has just been deleted")));
        }
        Ok(())
    }

    /// Adopts and releases objects, and returns those now owned. Fails on a patch error other than NotFound.
    pub async fn claim(
        &self,
        resource: &Resource,
        objects: Vec<Rc<Json>>,
    ) -> Result<Vec<Rc<Json>>, RequestError> {
        self.claim_with(resource, objects, None).await
    }

    /// Claims like [`Owner::claim`], adding the finalizer on adoption and removing it on release.
    pub async fn claim_with(
        &self,
        resource: &Resource,
        objects: Vec<Rc<Json>>,
        finalizer: Option<&str>,
    ) -> Result<Vec<Rc<Json>>, RequestError> {
        let mut claimed = Vec::new();
        let mut failed = None;
        let mut checked = false;
        let uid = self.object.str_at("metadata.uid");
        for o in objects {
            let matches = selected(self.selector, &o);
            let reference = match controller_uid(&o) {
                Some(other) if other != uid => continue,
                Some(_) if matches => {
                    claimed.push(o);
                    continue;
                }
                Some(_) => object([("$patch", "delete".into()), ("uid", uid.into())]),
                None if !matches || deleting(&o) => continue,
                None => owner_reference(self.object, self.resource),
            };
            if deleting(self.object) {
                continue;
            }
            if matches && !checked {
                self.may_adopt().await?;
                checked = true;
            }
            let finalizers = finalizer.map_or(Json::Null, |f| vec![Json::from(f)].into());
            let meta = object([
                ("uid", o.str_at("metadata.uid").into()),
                ("ownerReferences", vec![reference].into()),
                (if matches { "finalizers" } else { "$deleteFromPrimitiveList/finalizers" }, finalizers),
            ]);
            let (ns, name) = (o.str_at("metadata.namespace"), o.str_at("metadata.name"));
            match self.api.patch(resource, ns, name, "", &object([("metadata", meta)])).await {
                Ok(_) if matches => claimed.push(o),
                Ok(_) => {}
                Err(f) if f.is_not_found() || (!matches && f.code == 422) => {}
                Err(f) => failed = Some(f),
            }
        }
        failed.map_or(Ok(claimed), Err)
    }
}
