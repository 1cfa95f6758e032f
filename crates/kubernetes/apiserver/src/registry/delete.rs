//! Delete: preconditions, graceful deletion, finalizers, and removal from storage.

use super::{Registry, WriteHooks};
use crate::admission::Attributes;
use crate::apiextensions::CLEANUP_FINALIZER;
use crate::request::validate_dry_run;
use apimachinery::errors::{ApiError, StatusCause, StatusDetails};
use apimachinery::json::Json;
use apimachinery::object::Struct;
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
    /// Parses and validates the options.
    pub fn from_json(j: &Json) -> Result<DeleteOptions, ApiError> {
        let mut errors = Vec::new();
        let propagation = match j.get("propagationPolicy").and_then(Json::as_str) {
            None | Some("") => None,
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
        let orphan_dependents = j.bool_at("orphanDependents");
        if let (Some(p), Some(_)) = (j.get("propagationPolicy"), orphan_dependents) {
            errors.push(StatusCause::invalid(
                "propagationPolicy",
                &p.to_text(),
                "orphanDependents and deletionPropagation cannot be both set",
            ));
        }
        let dry_run: Vec<&str> = j.items_at("dryRun").iter().filter_map(Json::as_str).collect();
        errors.extend(validate_dry_run(&dry_run));
        if !errors.is_empty() {
            return Err(ApiError::invalid("meta.k8s.io", "DeleteOptions", "", &errors));
        }
        let text = |path: &str| j.at(path).and_then(Json::as_str).map(str::to_owned);
        Ok(DeleteOptions {
            grace_period_seconds: j.int_at("gracePeriodSeconds"),
            preconditions: Preconditions {
                uid: text("preconditions.uid"),
                resource_version: text("preconditions.resourceVersion"),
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
}

const ORPHAN: &str = "orphan";
const FOREGROUND: &str = "foregroundDeletion";

impl Registry {
    /// Deletes the object `name`, or only marks it if it has finalizers or a grace period.
    pub(crate) async fn delete(
        &self,
        hooks: &WriteHooks,
        ctx: Option<Ctx>,
        attributes: &Attributes,
        namespace: &str,
        name: &str,
        options: &DeleteOptions,
    ) -> Result<DeleteResult, ApiError> {
        let info = &self.info;
        let failed = |e: StorageError| e.interpret(Operation::Delete, &info.group, &info.resource, name);
        let key = self.key(namespace, name)?;
        let found = self.storage.store.get(ctx, &key).await.map_err(failed)?;
        let object = found.ok_or_else(|| ApiError::not_found(&info.group, &info.resource, name))?;
        self.check_preconditions(&object, options)?;

        let plan = self.plan(&object, options);
        if plan.unchanged {
            return Ok(DeleteResult { object: (*object).clone(), removed: false });
        }
        let mut rest = options.clone();
        if plan.mark {
            let (marked, immediate) = self.mark(hooks, ctx, attributes, &key, name, options).await?;
            if !immediate {
                return Ok(DeleteResult { object: marked, removed: false });
            }
            // Marking was a write, so the precondition moves on to its resourceVersion.
            if let Some(version) = &mut rest.preconditions.resource_version {
                *version = marked.resource_version().to_string();
            }
        }
        if options.dry_run {
            return Ok(DeleteResult { object: (*object).clone(), removed: true });
        }
        self.finalize(hooks, ctx, attributes, namespace, name, &rest)
            .await
            .map(|object| DeleteResult { object, removed: true })
    }

    /// Removes the object from storage and releases its allocations.
    pub(super) async fn finalize(
        &self,
        hooks: &WriteHooks,
        ctx: Option<Ctx>,
        attributes: &Attributes,
        namespace: &str,
        name: &str,
        options: &DeleteOptions,
    ) -> Result<Object, ApiError> {
        let info = &self.info;
        let key = self.key(namespace, name)?;
        let cached = self.storage.cached_for_write(ctx, &key).await;
        let validate = async |old: Rc<Object>| {
            hooks
                .admission
                .validate(ctx, attributes, None, Some(&old), &|_| ())
                .await
                .map_err(StorageError::from)
        };
        let removed = self
            .storage
            .store
            .delete(ctx, &key, &options.preconditions, cached, validate)
            .await
            .map_err(|e| e.interpret(Operation::Delete, &info.group, &info.resource, name))?;
        if info.is_service() {
            hooks.allocator.release_service(ctx, &removed).await;
        }
        Ok(removed)
    }

    fn check_preconditions(&self, obj: &Object, options: &DeleteOptions) -> Result<(), ApiError> {
        let p = &options.preconditions;
        let conflict = |detail: String| ApiError {
            details: Some(Box::new(StatusDetails {
                name: obj.name().to_owned(),
                group: self.info.group.clone(),
                kind: self.info.hub.kind.clone(),
                ..Default::default()
            })),
            ..ApiError::conflict(&self.info.group, &self.info.hub.kind, obj.name(), &detail)
        };
        if let Some(uid) = p.uid.as_ref().filter(|params| *params != obj.uid()) {
            return Err(conflict(format!(
                "the UID in the precondition ({uid}) does not match the UID in record ({}). The object might have been \
                 deleted and then recreated",
                obj.uid()
            )));
        }
        let rv = obj.str_at("metadata.resourceVersion");
        if let Some(wanted) = p.resource_version.as_ref().filter(|w| *w != rv) {
            return Err(conflict(format!(
                "the ResourceVersion in the precondition ({wanted}) does not match the ResourceVersion in record ({rv}). \
                 The object might have been modified"
            )));
        }
        Ok(())
    }

    /// Returns the grace period in seconds. Only Pods have one.
    fn grace(&self, obj: &Object, options: &DeleteOptions) -> Option<i64> {
        if !(self.info.group.is_empty() && self.info.resource == "pods") {
            return None;
        }
        let done = ["Succeeded", "Failed"].contains(&obj.str_at("status.phase"));
        if obj.str_at("spec.nodeName").is_empty() || done {
            return Some(0);
        }
        let requested = options.grace_period_seconds;
        let grace = requested.or(obj.int_at("spec.terminationGracePeriodSeconds")).unwrap_or(30);
        Some(if grace < 0 { 1 } else { grace })
    }

    fn plan(&self, obj: &Object, options: &DeleteOptions) -> Plan {
        let finalizers = self.deletion_finalizers(obj, options);
        let grace = self.grace(obj, options);
        if obj.deletion_timestamp().is_some() {
            // Only the namespace controller may end this wait, or the contents would be left behind.
            if self.has_namespace_finalizers(obj) {
                return Plan { unchanged: true, ..Plan::default() };
            }
            let current = obj.deletion_grace().unwrap_or(0);
            if let Some(g) = grace {
                let shorter = options.grace_period_seconds.is_some() && g < current;
                if current > 0 && !shorter {
                    return Plan { unchanged: true, ..Plan::default() };
                }
                if shorter {
                    return Plan { mark: true, ..Plan::default() };
                }
            }
            if finalizers != obj.finalizers() {
                return Plan { mark: true, ..Plan::default() };
            }
            if !obj.finalizers().is_empty() {
                return Plan { unchanged: true, ..Plan::default() };
            }
            return Plan::default();
        }
        Plan {
            mark: grace.is_some() || !finalizers.is_empty() || self.has_namespace_finalizers(obj),
            unchanged: false,
        }
    }

    fn is_crd(&self) -> bool {
        self.info.group == "apiextensions.k8s.io" && self.info.resource == "customresourcedefinitions"
    }

    /// Returns whether `obj` is a Namespace that still has `spec.finalizers`.
    pub(super) fn has_namespace_finalizers(&self, obj: &Object) -> bool {
        self.info.group.is_empty()
            && self.info.resource == "namespaces"
            && !obj.strs_at("spec.finalizers").is_empty()
    }

    /// Returns the finalizers that the object should have for this deletion.
    fn deletion_finalizers(&self, obj: &Object, options: &DeleteOptions) -> Vec<String> {
        let mut list = obj.finalizers();
        if self.is_crd() && obj.deletion_timestamp().is_none() && !list.iter().any(|f| f == CLEANUP_FINALIZER)
        {
            list.push(CLEANUP_FINALIZER.to_owned());
        }
        let exempt =
            self.info.resource == "events" && ["", "events.k8s.io"].contains(&self.info.group.as_str());
        if !self.garbage_collection || exempt {
            return list;
        }
        let has = |f: &str| obj.finalizers().iter().any(|x| x == f);
        let default_orphan = matches!(
            (self.info.group.as_str(), self.info.resource.as_str()),
            ("", "replicationcontrollers") | ("batch", "jobs")
        );
        let (orphan, foreground) = match (options.orphan_dependents, options.propagation) {
            (Some(o), _) => (o, false),
            (None, Some(p)) => (p == Propagation::Orphan, p == Propagation::Foreground),
            (None, None) if has(ORPHAN) => (true, false),
            (None, None) if has(FOREGROUND) => (false, true),
            (None, None) => (default_orphan, false),
        };
        list.retain(|f| f != ORPHAN && f != FOREGROUND);
        if orphan {
            list.push(ORPHAN.to_owned());
        }
        if foreground {
            list.push(FOREGROUND.to_owned());
        }
        list
    }

    /// Sets the deletion timestamp and finalizers. Also returns whether the object can be removed
    /// immediately.
    async fn mark(
        &self,
        hooks: &WriteHooks,
        ctx: Option<Ctx>,
        attributes: &Attributes,
        key: &str,
        name: &str,
        options: &DeleteOptions,
    ) -> Result<(Object, bool), ApiError> {
        let info = &self.info;
        let immediate = Cell::new(false);
        let dry_run: Cell<Option<Object>> = Cell::new(None);
        let update = UpdateOptions {
            preconditions: options.preconditions.clone(),
            cached: None,
            ignore_not_found: false,
        };
        let try_update = async |existing: Option<Rc<Object>>, attempt: u32| {
            let Some(old) = existing else {
                return Err(ApiError::not_found(&info.group, &info.resource, name).into());
            };
            hooks
                .admission
                .validate(ctx, attributes, None, Some(&old), &|_| ())
                .await
                .map_err(StorageError::from)?;
            let span = self.env.stage(ctx, Stage::Strategy).await;
            span.record(|| Attribute::Attempt(attempt));
            span.record_input_object(&old);
            let mut obj = (*old).clone();
            let now = self.env.unix_seconds();
            let finalizers = self.deletion_finalizers(&old, options);
            let grace = self.grace(&old, options);
            let first = old.deletion_timestamp().is_none();
            obj.set_strs("metadata.finalizers", finalizers.clone());
            match grace {
                Some(g) if first => {
                    obj.set_time("metadata.deletionTimestamp", now + g);
                    obj.set_int("metadata.deletionGracePeriodSeconds", g);
                }
                Some(g) if g < old.deletion_grace().unwrap_or(0) => {
                    let requested_at = old.deletion_timestamp().map_or(now, |t| {
                        t.unix_nanos().div_euclid(1_000_000_000) - old.deletion_grace().unwrap_or(0)
                    });
                    let end = (requested_at + g).max(now);
                    obj.set_time("metadata.deletionTimestamp", end);
                    obj.set_int(
                        "metadata.deletionGracePeriodSeconds",
                        if g == 0 { 0 } else { (end - requested_at).max(1) },
                    );
                }
                Some(_) => {}
                None => {
                    if first {
                        obj.set_time("metadata.deletionTimestamp", now);
                    }
                    obj.set_int("metadata.deletionGracePeriodSeconds", 0);
                }
            }
            if first && old.generation() > 0 {
                obj.set_int("metadata.generation", old.generation() + 1);
            }
            let namespace = self.has_namespace_finalizers(&old);
            if namespace {
                obj.set_str("status.phase", "Terminating");
                obj.remove_at("metadata.deletionGracePeriodSeconds");
            }
            if self.is_crd() && first {
                obj.remove_at("metadata.deletionGracePeriodSeconds");
                obj.set_int("metadata.generation", old.generation());
                terminating(&mut obj, now);
            }
            immediate.set(finalizers.is_empty() && grace.unwrap_or(0) == 0 && !namespace);
            span.record(|| Attribute::Strategy(StrategyStep::Delete { finalizers, grace_seconds: grace }));
            span.record_output_object(&obj);
            drop(span);
            if options.dry_run {
                dry_run.set(Some(obj));
                return Err(StorageError::Aborted);
            }
            Ok(UpdatedObject { object: obj, ttl: 0 })
        };
        let result = self.storage.store.guaranteed_update(ctx, key, update, try_update).await;
        if let Some(obj) = dry_run.take() {
            return Ok((obj, immediate.get()));
        }
        let object = result.map_err(|e| e.interpret(Operation::Update, &info.group, &info.resource, name))?;
        Ok((object, immediate.get()))
    }
}

/// Adds the Terminating condition to a CustomResourceDefinition.
fn terminating(obj: &mut Object, now: i64) {
    let Some(s) = obj.typed_mut() else { return };
    let name = "apiextensions/v1.CustomResourceDefinitionCondition";
    let Some(mut c) = Struct::named(name) else { return };
    c.set("type", "Terminating");
    c.set("status", "True");
    c.set("lastTransitionTime", apimachinery::time::Time::from_unix(now));
    c.set("reason", "InstanceDeletionPending");
    c.set("message", "CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon");
    s.push_at("status.conditions", c);
}

#[derive(Default)]
struct Plan {
    /// The deletion timestamp or the finalizers must be written first.
    mark: bool,
    /// The deletion is already in progress.
    unchanged: bool,
}

/// Returns whether a completed deletion responds with the object instead of a Status.
pub fn returns_deleted_object(group: &str, resource: &str) -> bool {
    match group {
        "" => matches!(
            resource,
            "pods"
                | "namespaces"
                | "persistentvolumes"
                | "persistentvolumeclaims"
                | "podtemplates"
                | "resourcequotas"
                | "services"
                | "serviceaccounts"
        ),
        "storage.k8s.io" => matches!(
            resource,
            "storageclasses" | "csidrivers" | "csinodes" | "volumeattachments" | "volumeattributesclasses"
        ),
        "resource.k8s.io" => true,
        _ => false,
    }
}
