//! Delete: checks preconditions, and either marks the object or removes it from storage (`Store.Delete`).

use super::deletion_marks::Marking;
use super::{Registry, ResourceInfo, WriteHooks, strategy};
use crate::admission::Attributes;
use crate::request::validate_dry_run;
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::json;
use apimachinery::json::Json;
use apimachinery::time::Time;
use apimachinery::types::{OrZero, metav1};
use gocompat::strconv::quote;
use sim::Ctx;
use std::cell::Cell;
use std::rc::Rc;
use storage::{Object, Operation, OptionalSpan, Preconditions, StorageError, UpdateOptions, UpdatedObject};
use trace::{Attribute, Stage, StrategyStep};

/// The `propagationPolicy` of a deletion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Propagation {
    /// Dependents lose their owner reference and remain.
    Orphan,
    /// Dependents are deleted after the owner.
    Background,
    /// Dependents are deleted before the owner.
    Foreground,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DeleteOptions {
    pub grace_period_seconds: Option<i64>,
    /// Conditions that the stored object must meet.
    pub preconditions: Preconditions,
    pub propagation: Option<Propagation>,
    /// The deprecated predecessor of `propagation`.
    pub orphan_dependents: Option<bool>,
    pub dry_run: bool,
}

impl DeleteOptions {
    /// Validates the options.
    pub fn validate(given: &metav1::DeleteOptions) -> Result<DeleteOptions, ApiError> {
        let mut errors = Vec::new();
        let orphan_dependents = given.orphan_dependents();
        if let (Some(p), Some(_)) = (given.propagation_policy(), orphan_dependents) {
            errors.push(StatusCause::invalid(
                "propagationPolicy",
                &Json::from(p).to_text(),
                "orphanDependents and deletionPropagation cannot be both set",
            ));
        }
        let propagation = match given.propagation_policy() {
            None => None,
            Some("Orphan") => Some(Propagation::Orphan),
            Some("Background") => Some(Propagation::Background),
            Some("Foreground") => Some(Propagation::Foreground),
            Some(other) => {
                let value = quote(other);
                let supported = ["Foreground", "Background", "Orphan", "nil"];
                errors.push(StatusCause::not_supported("propagationPolicy", &value, &supported));
                None
            }
        };
        let dry_run: Vec<&str> = given.dry_run().iter().collect();
        errors.extend(validate_dry_run(&dry_run));
        if !errors.is_empty() {
            return Err(ApiError::invalid("meta.k8s.io", "DeleteOptions", "", &errors));
        }
        let preconditions = given.preconditions().or_zero();
        Ok(DeleteOptions {
            grace_period_seconds: given.grace_period_seconds(),
            preconditions: Preconditions {
                uid: preconditions.uid().map(str::to_owned),
                resource_version: preconditions.resource_version().map(str::to_owned),
            },
            propagation,
            orphan_dependents,
            dry_run: !dry_run.is_empty(),
        })
    }
}

pub struct DeleteResult {
    /// The last state of the object, or its terminating state.
    pub object: Object,
    /// Whether the object was removed from storage.
    pub removed: bool,
    /// Whether the response is a Status instead of the object.
    pub as_status: bool,
}

impl DeleteResult {
    fn kept(object: Object) -> DeleteResult {
        DeleteResult { object, removed: false, as_status: false }
    }

    fn removed(info: &ResourceInfo, object: Object) -> DeleteResult {
        DeleteResult {
            object,
            removed: true,
            as_status: !strategy::returns_deleted_object(&info.group, &info.resource),
        }
    }
}

/// The parameters of a deletion.
pub(crate) struct DeleteParams<'a> {
    pub hooks: &'a WriteHooks,
    pub ctx: Option<Ctx>,
    /// `None` bypasses admission.
    pub attributes: Option<&'a Attributes>,
    pub namespace: &'a str,
    pub name: &'a str,
    /// Receives the warnings of admission.
    pub warn: &'a dyn Fn(String),
}

impl DeleteParams<'_> {
    async fn admit(&self, old: &Object) -> Result<(), ApiError> {
        let Some(attributes) = self.attributes else { return Ok(()) };
        self.hooks.admission.validate(self.ctx, attributes, None, Some(old), self.warn).await
    }
}

impl Registry {
    /// Deletes the object `name`, or only marks it if it has finalizers or a grace period. The first deletion of a
    /// Namespace or a CustomResourceDefinition always only marks it (`REST.Delete` of each).
    pub(crate) async fn delete(
        &self,
        params: &DeleteParams<'_>,
        options: &DeleteOptions,
    ) -> Result<DeleteResult, ApiError> {
        let (info, name) = (&self.info, params.name);
        let Some(terminate) = strategy::terminator(info) else {
            return self.delete_generic(params, options).await;
        };
        let object = self.read_for_delete(params).await?;
        if let Err(StorageError::InvalidObject { reason, .. }) =
            options.preconditions.check(name, Some(&object))
        {
            // The storage of CustomResourceDefinitions has its own wording.
            let reason = if info.resource == "namespaces" { reason } else { reason.replacen('P', "p", 1) };
            return Err(ApiError::conflict(&info.group, &info.resource, name, &reason));
        }
        let mut options = options.clone();
        options.preconditions.uid = Some(object.uid().to_owned());
        if object.deletion_timestamp().is_none() {
            let change = |obj: &mut Object| {
                let now = Time::from_unix(self.env.unix_seconds());
                obj.set_deletion_timestamp(obj.deletion_timestamp().or(Some(now)));
                terminate(obj, &options, now);
                Marking::Marked { grace: None }
            };
            let (object, _) = self.mark(params, &options, &change).await?;
            return Ok(DeleteResult::kept(object));
        }
        if strategy::delays_removal(&object) {
            return Ok(DeleteResult::kept(object));
        }
        self.delete_generic(params, &options).await
    }

    /// Deletes an object without the rules of Namespaces and CustomResourceDefinitions, as the deletion of a
    /// collection does.
    pub(crate) async fn delete_generic(
        &self,
        params: &DeleteParams<'_>,
        options: &DeleteOptions,
    ) -> Result<DeleteResult, ApiError> {
        let object = self.read_for_delete(params).await?;
        self.check_preconditions(&object, &options.preconditions)?;
        let change = |obj: &mut Object| self.apply_deletion_marks(obj, options);
        let (last, marking) = match change(&mut object.clone()) {
            Marking::Pending => return Ok(DeleteResult::kept(object)),
            Marking::Unneeded if object.finalizers().is_empty() => {
                let object = if options.dry_run {
                    params.admit(&object).await.map(|()| object)
                } else {
                    self.remove(params, &options.preconditions).await
                }?;
                return Ok(DeleteResult::removed(&self.info, object));
            }
            _ => self.mark(params, options, &change).await?,
        };
        let written = match marking {
            Marking::Marked { grace: Some(0) } if last.finalizers().is_empty() => last,
            Marking::Marked { .. } | Marking::Pending => return Ok(DeleteResult::kept(last)),
            // Upstream continues with the result of the update that it abandoned, which is empty. A dry run
            // returns that, and no resourceVersion precondition can hold.
            Marking::Unneeded => empty_like(&last),
        };
        if options.dry_run {
            return Ok(DeleteResult { object: written, removed: true, as_status: false });
        }
        let mut preconditions = options.preconditions.clone();
        if let Some(version) = &mut preconditions.resource_version {
            written.resource_version_text().clone_into(version);
        }
        let object = match self.remove(params, &preconditions).await {
            // Another client saw the mark and was faster.
            Err(e) if e.code == 404 && marking != Marking::Unneeded => written,
            result => result?,
        };
        Ok(DeleteResult::removed(&self.info, object))
    }

    async fn read_for_delete(&self, params: &DeleteParams<'_>) -> Result<Object, ApiError> {
        let (group, resource, name) = (&self.info.group, &self.info.resource, params.name);
        let found = self.storage.store.get(params.ctx, &self.key(params.namespace, name)?).await;
        let found = found.map_err(|e| self.api_error(e, Operation::Delete, name))?;
        let found = found.ok_or_else(|| ApiError::not_found(group, resource, name))?;
        Ok(Rc::unwrap_or_clone(self.to_hub(found)?))
    }

    /// Removes the object from storage and releases its allocations.
    pub(super) async fn remove(
        &self,
        params: &DeleteParams<'_>,
        preconditions: &Preconditions,
    ) -> Result<Object, ApiError> {
        let ctx = params.ctx;
        let key = self.key(params.namespace, params.name)?;
        let cached = self.storage.cached_for_write(ctx, &key).await;
        let validate = async |old: Rc<Object>| Ok(params.admit(&*self.to_hub(old)?).await?);
        let removed = self
            .storage
            .store
            .delete(ctx, &key, preconditions, cached, validate)
            .await
            .map_err(|e| self.api_error(e, Operation::Delete, params.name))?;
        strategy::after_delete(params, &removed).await;
        Ok(removed)
    }

    /// Checks the preconditions of a deletion before it writes.
    pub(crate) fn check_preconditions(&self, obj: &Object, p: &Preconditions) -> Result<(), ApiError> {
        let conflict = |detail: String| {
            ApiError::conflict(&self.info.hub.group, &self.info.hub.kind, obj.name(), &detail)
        };
        if let Some(uid) = p.uid.as_ref().filter(|params| *params != obj.uid()) {
            return Err(conflict(format!(
                "the UID in the precondition ({uid}) does not match the UID in record ({}). The object might have been \
                 deleted and then recreated",
                obj.uid()
            )));
        }
        let rv = obj.resource_version_text();
        if let Some(wanted) = p.resource_version.as_ref().filter(|w| *w != rv) {
            return Err(conflict(format!(
                "the ResourceVersion in the precondition ({wanted}) does not match the ResourceVersion in record \
                 ({rv}). The object might have been modified"
            )));
        }
        Ok(())
    }

    /// Admits the deletion and applies `change` to the current object, which is stored if that marks it
    /// (`updateForGracefulDeletionAndFinalizers`).
    async fn mark(
        &self,
        params: &DeleteParams<'_>,
        options: &DeleteOptions,
        change: &dyn Fn(&mut Object) -> Marking,
    ) -> Result<(Object, Marking), ApiError> {
        let (info, ctx, name) = (&self.info, params.ctx, params.name);
        let key = self.key(params.namespace, name)?;
        let marking = Cell::new(Marking::Unneeded);
        let unstored: Cell<Option<Object>> = Cell::new(None);
        let update =
            UpdateOptions { preconditions: options.preconditions.clone(), ..UpdateOptions::default() };
        let try_update = async |existing: Option<Rc<Object>>, attempt: u32| {
            let Some(old) = existing else {
                return Err(ApiError::not_found(&info.group, &info.resource, name).into());
            };
            params.admit(&old).await?;
            let mut obj = (*old).clone();
            marking.set(change(&mut obj));
            if let Marking::Marked { grace: grace_seconds } = marking.get() {
                let span = self.env.stage(ctx, Stage::Strategy).await;
                span.record(|| Attribute::Attempt(attempt));
                span.record_input_object(&old);
                span.record(|| {
                    Attribute::Strategy(StrategyStep::Delete { finalizers: obj.finalizers(), grace_seconds })
                });
                span.record_output_object(&obj);
                return Ok(UpdatedObject { object: obj, ttl: 0 });
            }
            unstored.set(Some(obj));
            Err(StorageError::Aborted)
        };
        let result = self.store_update(ctx, &key, options.dry_run, update, try_update).await;
        let result = unstored.take().map_or(result, Ok);
        let object = result.map_err(|e| self.api_error(e, Operation::Update, name))?;
        Ok((object, marking.get()))
    }
}

/// Returns an object that has only the kind of `obj`.
fn empty_like(obj: &Object) -> Object {
    let gvk = obj.gvk();
    match obj.typed().and(api::strategy::zero_value(&gvk)) {
        Some(empty) => Object::Typed(empty),
        None => Object::Custom(json!({"apiVersion": (gvk.api_version()), "kind": (gvk.kind)})),
    }
}
