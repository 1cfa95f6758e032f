//! Create: system fields, strategy, validation, validating admission, storage.
//!
//! Upstream: `Store.Create` and `rest.BeforeCreate`.

use super::{Registry, WriteHooks, meta, rbac_escalation, strategy, warnings};
use crate::admission::Attributes;
use apimachinery::errors::{ApiError, StatusReason};
use sim::Ctx;
use storage::{Object, Operation, OptionalSpan, StorageError};
use trace::{Attribute, Stage, StrategyStep};

/// The parameters of a create.
pub struct CreateParams<'a> {
    pub ctx: Option<Ctx>,
    pub attributes: &'a Attributes,
    pub dry_run: bool,
    /// Receives warnings for the client.
    pub warn: &'a dyn Fn(String),
}

const MAX_NAME_ATTEMPTS: u32 = 8;
/// The maximum length of a generated name without its suffix.
const MAX_NAME_BASE: usize = 58;

impl Registry {
    /// Creates an object that has passed mutating admission, retrying if a generated name is taken.
    pub(crate) async fn create(
        &self,
        hooks: &WriteHooks,
        params: &CreateParams<'_>,
        obj: Object,
    ) -> Result<Object, ApiError> {
        rbac_escalation::check(&hooks.authorizer, params.attributes, &obj, None).await?;
        let generated = obj.name().is_empty() && !obj.generate_name().is_empty();
        let mut attempts = 0;
        loop {
            attempts += 1;
            match self.create_once(hooks, params, obj.clone()).await {
                Err(e)
                    if generated
                        && e.reason == StatusReason::AlreadyExists
                        && attempts < MAX_NAME_ATTEMPTS => {}
                other => return other,
            }
        }
    }

    async fn create_once(
        &self,
        hooks: &WriteHooks,
        params: &CreateParams<'_>,
        mut obj: Object,
    ) -> Result<Object, ApiError> {
        let span = self.env.stage(params.ctx, Stage::Strategy).await;
        span.record_input_object(&obj);
        meta::wipe_system_fields(&mut obj);
        meta::fill_system_fields(&self.env, &mut obj);
        if obj.name().is_empty() {
            let base = obj.generate_name();
            if !base.is_empty() {
                let cut: String = base.chars().take(MAX_NAME_BASE).collect();
                let name = format!("{cut}{}", self.env.name_suffix());
                span.record(|| Attribute::Strategy(StrategyStep::GeneratedName(name.clone())));
                obj.set_name(&name);
            }
        }
        let pool = hooks.allocator.begin(span.inside(params.ctx), params.dry_run);
        let pool = strategy::begin_create(pool, &span, &mut obj).await?;
        let result = match self.prepare_and_validate(params, span, obj).await {
            Ok(obj) => self.admit_and_store(hooks, params, obj).await,
            Err(e) => Err(e),
        };
        pool.finish(result.is_ok()).await;
        result
    }

    /// Runs `PrepareForCreate` within `span`, then validation.
    pub(super) async fn prepare_and_validate(
        &self,
        params: &CreateParams<'_>,
        span: Option<sim::Span>,
        mut obj: Object,
    ) -> Result<Object, ApiError> {
        let info = &self.info;
        self.prepare_for_create(&mut obj, &params.attributes.user);
        span.record(|| {
            Attribute::Strategy(StrategyStep::Create { uid: obj.uid().into(), generation: obj.generation() })
        });
        span.record_output_object(&obj);
        drop(span);

        let span = self.env.stage(params.ctx, Stage::Validate).await;
        span.record_input_object(&obj);
        let errors = self.validate_create(&params.attributes.group, &obj);
        span.record(|| Attribute::Validate { errors: errors.len() });
        if let Err(e) = strategy::reject_invalid(info, obj.name(), &errors) {
            span.record(|| Attribute::Rejected(e.message.clone()));
            return Err(e);
        }
        if let Object::Typed(s) = &obj {
            for w in warnings::on_create(s) {
                span.record(|| Attribute::Warning(w.clone()));
                (params.warn)(w);
            }
        }
        strategy::canonicalize(&mut obj);
        Ok(obj)
    }

    async fn admit_and_store(
        &self,
        hooks: &WriteHooks,
        params: &CreateParams<'_>,
        obj: Object,
    ) -> Result<Object, ApiError> {
        let name = obj.name().to_owned();
        // The name may have been generated since mutating admission.
        let attributes = Attributes { name: name.clone(), ..params.attributes.clone() };
        hooks.admission.validate(params.ctx, &attributes, Some(&obj), None, params.warn).await?;
        let key = self.key(obj.namespace(), &name)?;
        match self.store_new(params.ctx, &key, params.dry_run, &obj).await {
            Ok(stored) => Ok(stored),
            Err(e @ StorageError::KeyExists { .. }) => {
                let mut e = self.api_error(e, Operation::Create, &name);
                if !obj.generate_name().is_empty() {
                    e = ApiError::already_exists(&self.info.hub.group, &self.info.resource, &name);
                    e.message.push_str(", the server was not able to generate a unique name for the object");
                    e.details.get_or_insert_default().retry_after_seconds = 1;
                }
                if let Ok(Some(existing)) = self.storage.store.get(params.ctx, &key).await
                    && existing.deletion_timestamp().is_some()
                {
                    e.message = format!("object is being deleted: {}", e.message);
                }
                Err(e)
            }
            Err(e) => Err(self.api_error(e, Operation::Create, &name)),
        }
    }
}
