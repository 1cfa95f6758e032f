//! The order in which objects are applied.

/// What other objects need to exist first. Endpoints follow their Services, which decide whether they are exported.
const FIRST: &str = "namespaces customresourcedefinitions priorityclasses runtimeclasses ingressclasses csidrivers \
    storageclasses volumeattributesclasses servicecidrs limitranges networkpolicies serviceaccounts secrets configmaps \
    persistentvolumes persistentvolumeclaims clusterroles clusterrolebindings roles rolebindings services endpoints";
/// What can reject other objects: a new quota until its usage is known, and a webhook until its Pods run.
const LAST: &str = "resourcequotas apiservices mutatingadmissionpolicies mutatingadmissionpolicybindings \
    validatingadmissionpolicies validatingadmissionpolicybindings mutatingwebhookconfigurations \
    validatingwebhookconfigurations";

/// Returns a resource's place in the order. Between the two lists come the workloads, and then custom resources, whose
/// operators should find everything else in place.
pub(super) fn rank(resource: &[u8]) -> (u8, usize) {
    let position = |list: &str| list.split(' ').position(|name| name.as_bytes() == resource);
    match (position(FIRST), position(LAST)) {
        (Some(position), _) => (0, position),
        (_, Some(position)) => (2, position),
        _ => (1, resource.contains(&b'.').into()),
    }
}

#[test]
fn every_listed_resource_exists() {
    for name in FIRST.split(' ').chain(LAST.split(' ')) {
        assert!(apimachinery::catalog::all().iter().any(|known| known.resource == name), "{name}");
    }
}
