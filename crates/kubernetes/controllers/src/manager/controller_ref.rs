//! Who owns what (`pkg/controller/controller_ref_manager.go`): an owner adopts what matches its selector and has no
//! controller, and releases what is its own and matches no longer.

use super::pods::{controller_of, deleting, strings};
use apimachinery::json::Json;
use apimachinery::selector::labels::Selector;
use kube_client::{Api, Fault, Resource, object, owner_reference};
use std::rc::Rc;

/// The controller that claims.
pub(super) struct Owner<'a> {
    pub api: &'a Api,
    pub object: &'a Json,
    pub resource: &'a Resource,
    pub selector: &'a Selector,
}

impl Owner<'_> {
    fn fault(message: String) -> Fault {
        Fault::unanswered(message)
    }

    /// Adoption asks the server first, lest a deleted owner adopts.
    async fn may_adopt(&self) -> Result<(), Fault> {
        let (ns, name) = (self.object.str_at("metadata.namespace"), self.object.str_at("metadata.name"));
        let fresh = self.api.get(self.resource, ns, name).await?;
        if fresh.str_at("metadata.uid") != self.object.str_at("metadata.uid") {
            return Err(Self::fault(format!("original {} {ns}/{name} is gone", self.resource.kind)));
        }
        if deleting(&fresh) {
            return Err(Self::fault(format!("{ns}/{name} has just been deleted")));
        }
        Ok(())
    }

    /// Those of the objects that are the owner's now.
    ///
    /// # Errors
    /// The first of the failed patches; objects that are gone do not count.
    pub async fn claim(&self, resource: &Resource, objects: Vec<Rc<Json>>) -> Result<Vec<Rc<Json>>, Fault> {
        self.claim_with(resource, objects, None).await
    }

    /// As [`Owner::claim`]; what is adopted gets the finalizer, what is released loses it.
    ///
    /// # Errors
    /// As [`Owner::claim`].
    pub async fn claim_with(
        &self,
        resource: &Resource,
        objects: Vec<Rc<Json>>,
        finalizer: Option<&str>,
    ) -> Result<Vec<Rc<Json>>, Fault> {
        let mut claimed = Vec::new();
        let mut failed = None;
        let mut checked = false;
        let uid = self.object.str_at("metadata.uid");
        for o in objects {
            let matches = self.selector.matches(&strings(&o, "metadata.labels"));
            let reference = match controller_of(&o) {
                Some(r) if r.str_at("uid") != uid => continue,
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
                Err(f) if f.not_found() || (!matches && f.code == 422) => {}
                Err(f) => failed = Some(f),
            }
        }
        failed.map_or(Ok(claimed), Err)
    }
}
