//! Runs the enabled plugins in order, stopping at the first rejection.

use super::{
    Attributes, QuotaAccessor, default_class, limit_ranger, namespace_lifecycle, plugins, pod_security,
    resource_quota, runtime_class, scheduling, service_account, validating_policy, volumes, webhook,
};
use crate::lister::Lister;
use apimachinery::errors::ApiError;
use sim::Ctx;
use std::collections::BTreeSet;
use std::rc::Rc;
use storage::{Env, Object, OptionalSpan};
use trace::{AdmissionResult, Attribute, Stage};

/// The admission chain of one API server.
pub struct Chain {
    pub env: Env,
    pub lister: Rc<dyn Lister>,
    pub quotas: Rc<dyn QuotaAccessor>,
    /// The plugins named by `--disable-admission-plugins`.
    pub disabled: BTreeSet<String>,
}

impl Chain {
    /// Runs the mutating plugins on `obj`. `warn` receives warnings for the client.
    pub async fn mutate(
        &self,
        ctx: Option<Ctx>,
        a: &Attributes,
        obj: &mut Object,
        old: Option<&Object>,
        attempt: u32,
        warn: &dyn Fn(String),
    ) -> Result<(), ApiError> {
        let (env, lister) = (&self.env, &*self.lister);
        let span = env.stage(ctx, Stage::Mutate).await;
        let ctx = span.inside(ctx);
        span.record(|| Attribute::Attempt(attempt));
        span.record_input_object(obj);
        let mut before = span.is_some().then(|| obj.clone());
        for name in plugins::MUTATING.iter().filter(|name| !self.disabled.contains(**name)) {
            let result = match *name {
                "NamespaceLifecycle" => namespace_lifecycle::lifecycle(lister, ctx, a).await,
                "LimitRanger" => limit_ranger::mutate(lister, a, obj),
                "ServiceAccount" => service_account::mutate(env, lister, ctx, a, obj).await,
                "TaintNodesByCondition" => scheduling::taint_node(a, obj),
                "Priority" => scheduling::priority(lister, ctx, a, obj, old).await,
                "DefaultTolerationSeconds" => scheduling::tolerations(a, obj),
                "RuntimeClass" => runtime_class::mutate(lister, ctx, a, obj).await,
                "DefaultStorageClass" => default_class::default_storage_class(lister, a, obj),
                "DefaultIngressClass" => default_class::default_ingress_class(lister, a, obj),
                "StorageObjectInUseProtection" => volumes::protect(a, obj),
                "MutatingAdmissionWebhook" => {
                    self.call_webhooks(ctx, webhook::mutating(lister), a, (Some(&*obj), old), warn).await
                }
                _ => Ok(()),
            };
            if let Err(e) = result {
                record_plugin(&span, name, AdmissionResult::Denied(e.message.clone()));
                return Err(e);
            }
            if before.as_ref().is_some_and(|b| b != obj) {
                before = Some(obj.clone());
                record_plugin(&span, name, AdmissionResult::Mutated);
                // The plugin's own output tells its changes from those of the others.
                ctx.map(|ctx| env.sim.trace().span(&ctx, name, env.name())).record_output_object(obj);
            } else {
                record_plugin(&span, name, AdmissionResult::Passed);
            }
        }
        span.record_output_object(obj);
        Ok(())
    }

    /// Runs the validating plugins. A deletion has only `old`. `warn` receives warnings for the client.
    pub async fn validate(
        &self,
        ctx: Option<Ctx>,
        a: &Attributes,
        obj: Option<&Object>,
        old: Option<&Object>,
        warn: &dyn Fn(String),
    ) -> Result<(), ApiError> {
        let (env, lister) = (&self.env, &*self.lister);
        let span = env.stage(ctx, Stage::Admit).await;
        let ctx = span.inside(ctx);
        if let Some(obj) = obj.or(old) {
            span.record_input_object(obj);
        }
        for name in plugins::VALIDATING.iter().filter(|name| !self.disabled.contains(**name)) {
            let result = match (*name, obj) {
                ("LimitRanger", Some(obj)) => limit_ranger::validate(lister, a, obj),
                ("ServiceAccount", Some(obj)) => service_account::validate(env, lister, ctx, a, obj).await,
                ("PodSecurity", Some(obj)) => pod_security::validate(lister, ctx, a, obj, old, warn).await,
                ("PersistentVolumeClaimResize", Some(obj)) => volumes::resize(lister, a, obj, old),
                ("RuntimeClass", Some(obj)) => runtime_class::validate(lister, ctx, a, obj).await,
                ("Priority", Some(obj)) => scheduling::validate_priority(lister, a, obj),
                ("ValidatingAdmissionPolicy", _) => {
                    validating_policy::validate(lister, ctx, a, obj, old, warn).await
                }
                ("ValidatingAdmissionWebhook", _) => {
                    self.call_webhooks(ctx, webhook::validating(lister), a, (obj, old), warn).await
                }
                ("ResourceQuota", Some(obj)) => {
                    resource_quota::validate(env, lister, &*self.quotas, ctx, a, obj, old).await
                }
                _ => Ok(()),
            };
            if let Err(e) = result {
                record_plugin(&span, name, AdmissionResult::Denied(e.message.clone()));
                return Err(e);
            }
            record_plugin(&span, name, AdmissionResult::Passed);
        }
        Ok(())
    }
}

fn record_plugin(span: &Option<sim::Span>, name: &'static str, result: AdmissionResult) {
    span.record(|| Attribute::Admission { plugin: name.into(), result });
}
