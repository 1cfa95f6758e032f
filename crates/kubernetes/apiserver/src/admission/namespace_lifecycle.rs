//! The NamespaceLifecycle plugin: rejects creation in missing or terminating namespaces, and the deletion of
//! system namespaces.

use super::{Attributes, Verb};
use crate::lister::Lister;
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::types::corev1::Namespace;
use sim::Ctx;

const IMMORTAL: [&str; 3] = ["default", "kube-system", "kube-public"];

pub(super) async fn lifecycle(lister: &dyn Lister, ctx: Option<Ctx>, a: &Attributes) -> Result<(), ApiError> {
    if a.verb == Verb::Delete && a.core("namespaces") && IMMORTAL.contains(&a.name.as_str()) {
        return Err(ApiError::forbidden("", "namespaces", &a.name, "this namespace may not be deleted"));
    }
    if a.namespace.is_empty() || a.core("namespaces") || matches!(a.verb, Verb::Delete | Verb::Update) {
        return Ok(());
    }
    // Access reviews do not need the namespace.
    if a.resource == "localsubjectaccessreviews" {
        return Ok(());
    }
    let Some(ns) = lister.get::<Namespace>(ctx, "", &a.namespace).await else {
        return Err(ApiError::not_found("", "namespaces", &a.namespace));
    };
    if a.verb == Verb::Create && ns.status().phase() == "Terminating" {
        let detail = format!(
            "unable to create new content in namespace {} because it is being terminated",
            a.namespace
        );
        let mut e = ApiError::forbidden(&a.group, &a.resource, &a.name, &detail);
        if let Some(d) = e.details.as_mut() {
            d.causes.push(StatusCause {
                reason: "NamespaceTerminating".into(),
                message: format!("namespace {} is being terminated", a.namespace),
                field: "metadata.namespace".into(),
            });
        }
        return Err(e);
    }
    Ok(())
}
