//! Update: the resourceVersion check, strategy, validation and admission that run in each attempt of
//! `guaranteed_update`.

use super::{CreateParams, DeleteParams, Registry, WriteHooks, meta, rbac_escalation, strategy, warnings};
use crate::admission::{Attributes, Verb};
use crate::authorization::{self, Action};
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::types::metav1::ManagedFieldsEntry;
use sim::Ctx;
use std::cell::Cell;
use std::rc::Rc;
use storage::{Object, Operation, OptionalSpan, Preconditions, StorageError, UpdateOptions, UpdatedObject};
use trace::{Attribute, Stage, StrategyStep};

/// The source of the new object in an update (`rest.UpdatedObjectInfo`).
pub trait UpdatedObjectInfo {
    /// Builds the new object from the current one, including mutating admission. Called once per attempt.
    fn updated_object(
        &mut self,
        existing: Option<&Object>,
        attempt: u32,
    ) -> impl Future<Output = Result<Object, ApiError>>;
}

/// The parameters of an update.
pub struct UpdateParams<'a> {
    pub ctx: Option<Ctx>,
    pub attributes: &'a Attributes,
    /// Whether validating admission checks the change. It does not for a step of a request that it has admitted.
    pub admit: bool,
    pub subresource: &'a str,
    /// Whether a missing object is created.
    pub allow_create: bool,
    pub dry_run: bool,
    /// Conditions from the request body.
    pub preconditions: Preconditions,
    /// Receives warnings for the client.
    pub warn: &'a dyn Fn(String),
}

pub struct UpdateResult {
    pub object: Object,
    /// Whether the update created the object.
    pub created: bool,
}

impl Registry {
    /// Updates the object `name`. Removing the last finalizer of a terminating object deletes it.
    ///
    /// # Errors
    /// 409 if the new object has an outdated resourceVersion, or the error of validation or admission.
    pub(crate) async fn update(
        &self,
        hooks: &WriteHooks,
        params: &UpdateParams<'_>,
        namespace: &str,
        name: &str,
        new: &mut impl UpdatedObjectInfo,
    ) -> Result<UpdateResult, ApiError> {
        let info = &self.info;
        let key = self.key(namespace, name)?;
        let options = UpdateOptions {
            ignore_not_found: params.allow_create,
            preconditions: params.preconditions.clone(),
            cached: if params.dry_run { None } else { self.storage.cached_for_write(params.ctx, &key).await },
        };
        let created = Cell::new(false);
        let deleted: Cell<Option<Object>> = Cell::new(None);
        let outdated = Cell::new(false);
        let try_update = async |existing: Option<Rc<Object>>, attempt: u32| {
            let api = StorageError::from;
            outdated.set(false);
            created.set(existing.is_none());
            let obj = new.updated_object(existing.as_deref(), attempt).await.map_err(api)?;
            rbac_escalation::check(&hooks.authorizer, params.attributes, &obj, existing.as_deref())
                .await
                .map_err(api)?;
            let obj = match &existing {
                None if !params.allow_create => {
                    return Err(ApiError::not_found(&info.group, &info.resource, name).into());
                }
                None => self.prepare_create(hooks, params, obj).await.map_err(api)?,
                Some(old) => {
                    outdated.set(![0, old.resource_version()].contains(&obj.resource_version()));
                    self.prepare_update(hooks, params, obj, old, attempt).await.map_err(api)?
                }
            };
            if let Some(old) = &existing
                && delete_during_update(&obj, old)
                && !strategy::delays_removal(&obj)
            {
                deleted.set(Some(obj.clone()));
                return Err(StorageError::Aborted);
            }
            Ok(UpdatedObject { object: obj, ttl: self.ttl })
        };
        let result = self.store_update(params.ctx, &key, params.dry_run, options, try_update).await;
        if outdated.get() && !params.dry_run {
            self.storage.store.record_conflict(params.ctx, &key);
        }
        // An earlier attempt may have chosen to delete an outdated object from the watch cache.
        if let (Err(StorageError::Aborted), Some(object)) = (&result, deleted.take()) {
            if !params.dry_run {
                // The update has been admitted, and a concurrent removal is as good as this one.
                let removal = DeleteParams {
                    hooks,
                    ctx: params.ctx,
                    attributes: None,
                    namespace,
                    name,
                    warn: params.warn,
                };
                if let Err(e) = self.remove(&removal, &params.preconditions).await
                    && e.code != 404
                {
                    return Err(e);
                }
            }
            return Ok(UpdateResult { object, created: false });
        }
        match result {
            Ok(object) => Ok(UpdateResult { object, created: created.get() }),
            Err(e) => {
                let op = if created.get() { Operation::Create } else { Operation::Update };
                Err(self.api_error(e, op, name))
            }
        }
    }

    async fn prepare_create(
        &self,
        hooks: &WriteHooks,
        params: &UpdateParams<'_>,
        mut obj: Object,
    ) -> Result<Object, ApiError> {
        let span = self.env.stage(params.ctx, Stage::Strategy).await;
        span.record_input_object(&obj);
        meta::wipe_system_fields(&mut obj);
        meta::fill_system_fields(&self.env, &mut obj);
        requested_version(&obj)?;
        let pool = hooks.allocator.begin(span.inside(params.ctx), params.dry_run);
        let pool = strategy::begin_create(pool, &span, &mut obj).await?;
        let attributes = &Attributes { verb: Verb::Create, ..params.attributes.clone() };
        let creation =
            CreateParams { ctx: params.ctx, attributes, dry_run: params.dry_run, warn: params.warn };
        let admitted = async {
            let obj = self.prepare_and_validate(&creation, span, obj).await?;
            authorize_create(hooks, attributes).await?;
            hooks.admission.validate(params.ctx, attributes, Some(&obj), None, params.warn).await?;
            Ok(obj)
        };
        let result = admitted.await;
        pool.finish(result.is_ok()).await;
        result
    }

    async fn prepare_update(
        &self,
        hooks: &WriteHooks,
        params: &UpdateParams<'_>,
        mut obj: Object,
        old: &Object,
        attempt: u32,
    ) -> Result<Object, ApiError> {
        let info = &self.info;
        let span = self.env.stage(params.ctx, Stage::Strategy).await;
        span.record(|| Attribute::Attempt(attempt));
        span.record_input_object(&obj);
        let given = requested_version(&obj)?;
        let current = old.resource_version();
        if given == 0 {
            if !strategy::allow_unconditional_update(info, self.crd.is_some()) {
                let error =
                    StatusCause::invalid("metadata.resourceVersion", "0", "must be specified for an update");
                return Err(ApiError::invalid(&info.group, &info.resource, old.name(), &[error]));
            }
            obj.set_resource_version_text(old.resource_version_text());
            span.record(|| Attribute::Strategy(StrategyStep::UnconditionalUpdate));
        } else if given != current {
            span.record(|| Attribute::Strategy(StrategyStep::Conflict { given, current }));
            let detail =
                "the object has been modified; please apply your changes to the latest version and try again";
            span.record(|| Attribute::Rejected(detail.into()));
            return Err(ApiError::conflict(&info.group, &info.resource, old.name(), detail));
        }
        if params.subresource == "binding" {
            // A binding bypasses the Pod's strategy and validation.
            span.record(|| Attribute::Strategy(StrategyStep::Binding));
            return Ok(obj);
        }
        let pool = hooks.allocator.begin(span.inside(params.ctx), params.dry_run);
        let pool = strategy::begin_update(pool, &span, params.subresource, &mut obj, old).await?;
        self.prepare_for_update(params.subresource, &mut obj, old);
        span.record(|| Attribute::Strategy(StrategyStep::Update { generation: obj.generation() }));
        span.record_output_object(&obj);
        drop(span);
        let result = self.validate_and_admit(hooks, params, obj, old, attempt).await;
        pool.finish(result.is_ok()).await;
        result
    }

    async fn validate_and_admit(
        &self,
        hooks: &WriteHooks,
        params: &UpdateParams<'_>,
        mut obj: Object,
        old: &Object,
        attempt: u32,
    ) -> Result<Object, ApiError> {
        let info = &self.info;
        let span = self.env.stage(params.ctx, Stage::Validate).await;
        span.record(|| Attribute::Attempt(attempt));
        span.record_input_object(&obj);
        let errors = match &self.crd {
            Some(crd) => crd.validate_update(&obj, old, params.subresource),
            None => strategy::validate_update(info, &params.attributes.group, params.subresource, &obj, old),
        };
        span.record(|| Attribute::Validate { errors: errors.len() });
        if !errors.is_empty() {
            // A stored custom resource can have another kind than its definition.
            let kind = if self.crd.is_some() { obj.gvk().kind } else { info.hub.kind.clone() };
            let e = ApiError::invalid(&info.hub.group, &kind, obj.name(), &errors);
            span.record(|| Attribute::Rejected(e.message.clone()));
            return Err(e);
        }
        if let (Object::Typed(new), Object::Typed(before)) = (&obj, old) {
            for w in warnings::on_update(new, before, params.subresource) {
                span.record(|| Attribute::Warning(w.clone()));
                (params.warn)(w);
            }
        }
        strategy::canonicalize(&mut obj);
        drop(span);
        restore_timestamps(&mut obj, old);
        if params.admit {
            hooks
                .admission
                .validate(params.ctx, params.attributes, Some(&obj), Some(old), params.warn)
                .await?;
        }
        Ok(obj)
    }
}

/// Checks that the user of an update or apply may also create the object (`withAuthorization`).
async fn authorize_create(hooks: &WriteHooks, attributes: &Attributes) -> Result<(), ApiError> {
    let Attributes { namespace, group, resource, subresource, name, user, .. } = attributes.clone();
    let action =
        Action { verb: "create".to_owned(), namespace, group, resource, subresource, name, path: None };
    let decision = hooks.authorizer.authorize(&user, &action).await;
    if decision.allowed { Ok(()) } else { Err(authorization::forbidden(&user, &action, &decision.reason)) }
}

/// Parses the resourceVersion in a request's object; an empty one is 0.
fn requested_version(obj: &Object) -> Result<u64, ApiError> {
    match obj.resource_version_text() {
        "" => Ok(0),
        text => gocompat::strconv::parse_uint(text, 10).map_err(ApiError::raw),
    }
}

/// Returns whether the update leaves a terminating object without finalizers or a grace period.
fn delete_during_update(new: &Object, old: &Object) -> bool {
    new.finalizers().is_empty()
        && old.deletion_timestamp().is_some()
        && old.deletion_grace().unwrap_or(0) == 0
}

/// Keeps the old managedFields timestamps if nothing else changed, so that the update is a no-op.
fn restore_timestamps(new: &mut Object, old: &Object) {
    let mut probe = new.clone();
    probe.copy_managed_fields(old);
    if probe != *old || *new == *old {
        return;
    }
    // In JSON, the formatting of `fieldsV1` makes no difference.
    let without_time = |entry: &ManagedFieldsEntry| entry.clone().with_time(None).to_json();
    let strip = |obj: &Object| obj.metadata().managed_fields().iter().map(without_time).collect::<Vec<_>>();
    if strip(new) == strip(old) {
        *new = probe;
    }
}
