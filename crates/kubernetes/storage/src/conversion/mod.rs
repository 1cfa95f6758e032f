//! Conversion between the API versions of a built-in kind.
//!
//! Events, HorizontalPodAutoscalers, CustomResourceDefinitions and PodCertificateRequests have conversion functions.
//! So do some versions that only earlier releases stored, in `beta`. The other kinds have the same fields in each
//! version. Any other conversion fails, so that no field is lost unnoticed.

mod beta;
mod crd;
mod event;
mod hpa;
#[cfg(test)]
mod tests;

use apimachinery::catalog::Gvk;
use apimachinery::codec::json::{self, FieldValidation};
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use apimachinery::object::{Struct, Value};
use apimachinery::types::certificatesv1::PodCertificateRequest;

/// A conversion that cannot be performed. Except for the last two, it displays as upstream's error does.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ConversionError {
    /// The object has another kind than the resource.
    #[error("converting ({}.{}) to ({}): unknown conversion", .0.from.version, .0.from.kind, internal_type(&.0.to))]
    OtherKind(Box<Versions>),
    /// A custom resource has another group than its definition.
    #[error("{} is unstructured and is not suitable for converting to {:?}", .0.from, .0.to.api_version())]
    OtherGroup(Box<Versions>),
    /// A custom resource has an `apiVersion` that its definition does not list.
    #[error("request to convert CR from an invalid group/version: {0}")]
    UndefinedVersion(String),
    /// The definition of a custom resource has the conversion strategy `Webhook`.
    #[error("conversion webhook for {} failed: not modelled here: conversion webhooks", .0.from)]
    Webhook(Box<Versions>),
    /// There is no conversion function for the two versions.
    #[error("not modelled here: conversion of {} from {} to {}",
        .0.from.kind, .0.from.api_version(), .0.to.api_version())]
    NotModelled(Box<Versions>),
}

/// The source and the target of a conversion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Versions {
    /// The kind that the object has.
    pub from: Gvk,
    /// The kind that was requested.
    pub to: Gvk,
}

impl Versions {
    /// Boxes the pair for a [`ConversionError`].
    pub fn boxed(from: &Gvk, to: &Gvk) -> Box<Versions> {
        Box::new(Versions { from: from.clone(), to: to.clone() })
    }
}

impl From<ConversionError> for ApiError {
    fn from(error: ConversionError) -> ApiError {
        ApiError::raw(error.to_string())
    }
}

/// Returns the name of upstream's internal Go type, such as `core.Pod`, for error messages.
pub fn internal_type(gvk: &Gvk) -> String {
    let package = gvk.group.split('.').next().filter(|package| !package.is_empty());
    format!("{}.{}", package.unwrap_or("core"), gvk.kind)
}

/// Converts `s` to the version `to`.
///
/// # Errors
/// Fails if `s` has another kind, or if the conversion between the two versions is not modelled.
pub fn to_version(mut s: Struct, to: &Gvk) -> Result<Struct, ConversionError> {
    if s.has_gvk(to) {
        if to.kind == "HorizontalPodAutoscaler" && to.version == "v2" {
            hpa::drop_annotations(&mut s);
        }
        return Ok(s);
    }
    let from = s.gvk();
    if from.kind != to.kind {
        return Err(ConversionError::OtherKind(Versions::boxed(&from, to)));
    }
    let converted = match (to.kind.as_str(), from.api_version().as_str(), to.api_version().as_str()) {
        ("Event", "v1", "events.k8s.io/v1") => event::to_events_group(&s, to),
        ("Event", "events.k8s.io/v1", "v1") => event::to_core(&s, to),
        ("HorizontalPodAutoscaler", "autoscaling/v1", "autoscaling/v2") => hpa::to_v2(&s, to),
        ("HorizontalPodAutoscaler", "autoscaling/v2", "autoscaling/v1") => hpa::to_v1(&s, to),
        ("CustomResourceDefinition", _, "apiextensions.k8s.io/v1beta1") => crd::to_v1beta1(&s, to),
        ("CustomResourceDefinition", _, "apiextensions.k8s.io/v1") => crd::to_v1(&s, to),
        ("PodCertificateRequest", _, "certificates.k8s.io/v1") => {
            // Upstream drops `pkixPublicKey` and `proofOfPossession` as well, which v1 lacks.
            let known = PodCertificateRequest::from_json(&json::encode(&s)).ok();
            known.and_then(|request| from_json(&request.to_json(), to))
        }
        _ if is_modelled(&from, to) => beta::to_v1(json::encode(&s), &from).and_then(|v1| from_json(&v1, to)),
        _ => None,
    };
    converted.ok_or_else(|| ConversionError::NotModelled(Versions::boxed(&from, to)))
}

/// Returns whether the defaults of `from` and its conversion are modelled. The early versions of workloads, RBAC and
/// NetworkPolicies have their own, but were no longer stored long before 1.20.
fn is_modelled(from: &Gvk, to: &Gvk) -> bool {
    match from.group.as_str() {
        "extensions" => from.kind == "Ingress",
        "apps" | "rbac.authorization.k8s.io" => false,
        group => group == to.group,
    }
}

/// Decodes `json` as the version `to`. Returns `None` if that version lacks one of its fields.
fn from_json(json: &Json, to: &Gvk) -> Option<Struct> {
    let (mut out, _) = json::decode(to, json, FieldValidation::Strict).ok()?;
    out.set_gvk(to);
    Some(out)
}

/// Creates an object of the version `to` with the values at the first path of each pair, placed at the second.
fn with_fields<'a>(
    from: &Struct,
    to: &Gvk,
    pairs: impl Iterator<Item = (&'a str, &'a str)>,
) -> Option<Struct> {
    let mut out = Struct::of_kind(to)?;
    for (source, target) in pairs {
        let Some(value) = from.at(source) else { continue };
        // Two versions may have distinct types with the same fields, which are converted through JSON.
        let copied = out.set_at(target, value.clone())
            || out.set_at(target, Value::Raw(json::value_text(value).into_bytes()));
        copied.then_some(())?;
    }
    Some(out)
}
