//! Writes by the server itself. They skip HTTP but pass through admission, strategies and validation.

use crate::admission::{Attributes, Verb};
use crate::authentication::User;
use crate::registry::{
    CreateParams, DeleteOptions, DeleteParams, FieldManager, Registries, Registry, UpdateParams,
    UpdatedObjectInfo, WriteHooks,
};
use apimachinery::catalog::{self, Gvk};
use apimachinery::errors::ApiError;
use apimachinery::object::Struct;
use std::rc::Rc;
use storage::{Env, Object};

/// The field manager of the server's own writes.
pub const MANAGER: &str = "kube-apiserver";

/// Writes objects as `system:apiserver`, like upstream's loopback client.
pub(crate) struct LoopbackClient {
    pub env: Env,
    pub registries: Rc<Registries>,
    pub hooks: Rc<WriteHooks>,
}

impl LoopbackClient {
    fn registry(&self, gvk: &Gvk) -> Result<Rc<Registry>, ApiError> {
        let registry = catalog::by_kind(gvk).and_then(|r| self.registries.get(&r.group, &r.resource));
        registry.ok_or_else(ApiError::no_such_resource)
    }

    /// Creates an object, with `manager` as its field manager.
    pub async fn create(&self, obj: Struct, manager: &str) -> Result<Object, ApiError> {
        let (gvk, mut obj) = (obj.gvk(), Object::Typed(obj));
        let registry = &self.registry(&gvk)?;
        let a = attributes(registry, &obj, Verb::Create, "");
        FieldManager::new(registry, &gvk.api_version(), "").update(None, &mut obj, manager);
        self.hooks.admission.mutate(None, &a, &mut obj, None, 1, &drop).await?;
        let params = CreateParams { ctx: None, attributes: &a, dry_run: false, warn: &|_| {} };
        registry.create(&self.hooks, &params, obj).await
    }

    /// Replaces an object or its subresource. It conflicts if the resourceVersion of `obj` is outdated.
    pub async fn update(&self, obj: Struct, manager: &str, subresource: &str) -> Result<Object, ApiError> {
        let (gvk, obj) = (obj.gvk(), Object::Typed(obj));
        let registry = &self.registry(&gvk)?;
        let a = attributes(registry, &obj, Verb::Update, subresource);
        let params = UpdateParams {
            ctx: None,
            attributes: &a,
            admit: true,
            subresource,
            allow_create: false,
            dry_run: false,
            preconditions: Default::default(),
            warn: &|_| {},
        };
        let (ns, name) = (obj.namespace().to_owned(), obj.name().to_owned());
        let version = gvk.api_version();
        let mut new =
            Replacement { fields: FieldManager::new(registry, &version, subresource), obj, manager };
        registry.update(&self.hooks, &params, &ns, &name, &mut new).await.map(|u| u.object)
    }

    /// Deletes an object by its name. It is not an error if it is already gone.
    pub async fn delete(&self, obj: &Struct) -> Result<(), ApiError> {
        let (registry, obj) = (self.registry(&obj.gvk())?, &Object::Typed(obj.clone()));
        let (a, options) = (attributes(&registry, obj, Verb::Delete, ""), DeleteOptions::default());
        let params = DeleteParams {
            hooks: &self.hooks,
            ctx: None,
            attributes: Some(&a),
            namespace: obj.namespace(),
            name: obj.name(),
            warn: &|_| (),
        };
        match registry.delete(&params, &options).await {
            Err(e) if e.code != 404 => Err(e),
            _ => Ok(()),
        }
    }

    /// Returns the stored object with the name of `wanted`, which is defaulted and created if there is none.
    pub async fn ensure(&self, mut wanted: Struct) -> Result<Object, ApiError> {
        api::defaults::apply(&mut wanted);
        match self.registry(&wanted.gvk())?.get(None, wanted.namespace(), wanted.name(), "").await {
            Ok(found) => Ok((*found).clone()),
            Err(e) if e.code == 404 => self.create(wanted, MANAGER).await,
            Err(e) => Err(e),
        }
    }

    /// Writes `new` if it differs from `stored`.
    pub async fn update_if_changed(
        &self,
        stored: &Object,
        new: Struct,
        manager: &str,
    ) -> Result<(), ApiError> {
        if stored.typed() != Some(&new) {
            self.update(new, manager, "").await?;
        }
        Ok(())
    }
}

fn attributes(registry: &Registry, obj: &Object, verb: Verb, subresource: &str) -> Attributes {
    Attributes {
        verb,
        group: registry.info.group.clone(),
        resource: registry.info.resource.clone(),
        subresource: subresource.to_owned(),
        namespace: obj.namespace().to_owned(),
        name: obj.name().to_owned(),
        user: User::apiserver(),
        dry_run: false,
    }
}

struct Replacement<'a> {
    fields: FieldManager<'a>,
    obj: Object,
    manager: &'a str,
}

impl UpdatedObjectInfo for Replacement<'_> {
    async fn updated_object(&mut self, existing: Option<&Object>, _attempt: u32) -> Result<Object, ApiError> {
        let mut obj = self.obj.clone();
        self.fields.update(existing, &mut obj, self.manager);
        Ok(obj)
    }
}
