use super::*;
use apimachinery::{catalog, json};

fn typed(object: &Json) -> Struct {
    from_json(object, &Gvk::from_api_version(object.str_at("apiVersion"), object.str_at("kind"))).unwrap()
}

#[test]
fn every_served_version_converts_to_its_storage_version_and_back() {
    for resource in catalog::enabled() {
        let Some(stored) = resource.storage_gvk() else { continue };
        let mut object = Struct::of_kind(&resource.gvk()).unwrap();
        object.set_at("metadata.name", "a");
        let back = to_version(object, &stored).and_then(|stored| to_version(stored, &resource.gvk()));
        assert_eq!(back.as_ref().map(Struct::name), Ok("a"), "{stored}");
    }
}

#[test]
fn a_version_that_is_not_modelled_is_reported_by_name() {
    let old = typed(&json!({"apiVersion": "apps/v1beta1", "kind": "Deployment"}));
    assert_eq!(
        to_version(old, &Gvk::new("apps", "v1", "Deployment")).unwrap_err().to_string(),
        "not modelled here: conversion of Deployment from apps/v1beta1 to apps/v1"
    );
}

/// v1beta1 allows a field in each version even if all versions agree on it.
#[test]
fn a_crd_is_read_with_its_schema_in_either_place() {
    let schema = || json!({"openAPIV3Schema": {"type": "object"}});
    let read = |spec: Json| {
        let crd = json!({"apiVersion": "apiextensions.k8s.io/v1beta1", "kind": "CustomResourceDefinition",
            "spec": spec});
        to_version(typed(&crd), &Gvk::new("apiextensions.k8s.io", "v1", "CustomResourceDefinition")).unwrap()
    };
    let shared = read(json!({"validation": (schema()), "versions": [{"name": "v1"}, {"name": "v2"}]}));
    let own = read(
        json!({"versions": [{"name": "v1", "schema": (schema())}, {"name": "v2", "schema": (schema())}]}),
    );
    assert_eq!(shared, own);
    assert_eq!(own.str_at("spec.versions[1].schema.openAPIV3Schema.type"), "object");
}

/// Reads a value as the API server does, with the defaults of its own version.
fn read_as_v1(stored: &Json) -> Json {
    let from = Gvk::of_json(stored);
    let hub = Gvk::new(&from.group, "v1", &from.kind);
    let codec = crate::Codec::Typed { stored: hub.clone(), hub, media: crate::MediaType::Json };
    codec.decode(&stored.to_vec()).unwrap().to_json()
}

#[test]
fn zero_shares_are_defaulted_unless_an_annotation_preserves_them() {
    let shares = |version: &str, annotations: Json| {
        let level = read_as_v1(&json!({"apiVersion": (format!("flowcontrol.apiserver.k8s.io/{version}")),
            "kind": "PriorityLevelConfiguration", "metadata": {"annotations": annotations}, "spec": {"limited": {}}}));
        assert_eq!(level.at("metadata.annotations"), None);
        level.int_at("spec.limited.nominalConcurrencyShares")
    };
    assert_eq!([shares("v1beta2", Json::obj()), shares("v1beta3", Json::obj())], [Some(30); 2]);
    assert_eq!(
        shares("v1beta3", json!({"flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares": ""})),
        Some(0)
    );
}

#[test]
fn a_webhook_gets_the_defaults_of_its_stored_version() {
    let read = read_as_v1(&json!({"apiVersion": "admissionregistration.k8s.io/v1beta1",
        "kind": "ValidatingWebhookConfiguration", "webhooks": [{"name": "a"}]}));
    assert_eq!(read.str_at("webhooks[0].failurePolicy"), "Ignore");
    assert_eq!(read.int_at("webhooks[0].timeoutSeconds"), Some(30));
}
