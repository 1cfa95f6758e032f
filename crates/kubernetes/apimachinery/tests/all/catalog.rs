use apimachinery::catalog::{Gvk, all, by_etcd_key, lookup};
use apimachinery::removed::minor_release;
use apimachinery::schema::schema;

#[test]
fn names() {
    for (given, want) in [
        ("po", "pods"),
        ("Pod", "pods"),
        ("deploy", "deployments.apps"),
        ("deployments.v1.apps", "deployments.apps"),
        ("deployment.apps", "deployments.apps"),
        ("hpa.v1.autoscaling", "horizontalpodautoscalers.autoscaling"),
        ("ev", "events"),
        ("events.events.k8s.io", "events.events.k8s.io"),
        ("crd", "customresourcedefinitions.apiextensions.k8s.io"),
        ("endpoints", "endpoints"),
        ("pods.v1.", "pods"),
    ] {
        assert_eq!(lookup(given).map(|r| r.gvr().group_resource()).as_deref(), Some(want), "{given}");
    }
    assert_eq!(lookup("horizontalpodautoscalers.v1.autoscaling").unwrap().version, "v1");
    assert_eq!(lookup("hpa.v1.autoscaling").unwrap().version, "v2"); // a short name forgets it
    assert_eq!(lookup("hpa.v2beta2.autoscaling").unwrap().version, "v2");
    assert_eq!(lookup("hpa").unwrap().version, "v2");
    assert!(lookup("foo").is_none());
    assert!(lookup("pods.v1").is_none()); // "v1" is taken for a group
}

#[test]
fn keys_and_hashes() {
    assert_eq!(lookup("svc").unwrap().etcd_prefix, "/registry/services/specs/");
    assert_eq!(lookup("no").unwrap().etcd_prefix, "/registry/minions/");
    assert_eq!(lookup("pods").unwrap().storage_version_hash(), "xPOwRZ+Yhw8=");
    assert_eq!(lookup("cm").unwrap().storage_version_hash(), "qFsyl6wFWjQ=");
    assert_eq!(lookup("events.events.k8s.io").unwrap().storage_version_hash(), "r2yiGXH7wu8=");
    assert_eq!(lookup("deploy").unwrap().storage_version_hash(), "8aSe+NMegvE=");
    assert_eq!(
        lookup("horizontalpodautoscalers.v1.autoscaling").unwrap().storage_version_hash(),
        "qwQve8ut294="
    );
    assert_eq!(lookup("crd").unwrap().storage_version_hash(), "jfWCUB31mvA=");
    assert_eq!(by_etcd_key("/registry/services/endpoints/default/kubernetes").unwrap().kind, "Endpoints");
    assert_eq!(by_etcd_key("/registry/events/default/x").unwrap().group, "");
}

#[test]
fn every_stored_kind_has_a_schema() {
    for r in all() {
        if let Some(g) = r.storage_gvk() {
            assert!(schema().kind(&g.group, &g.version, &g.kind).is_some(), "{g}");
        }
        assert!(schema().kind(&r.group, &r.version, &r.kind).is_some(), "{}", r.gvk());
    }
}

#[test]
fn the_schema_has_no_removed_kind() {
    assert_eq!(minor_release(&Gvk::new("policy", "v1beta1", "PodSecurityPolicy")), Some(25));
    for (group, version, kind, _) in schema().kinds() {
        assert_eq!(minor_release(&Gvk::new(group, version, kind)), None, "{group}/{version} {kind}");
    }
}
