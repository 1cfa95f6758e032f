use apimachinery::codec::proto;
use apimachinery::json;
use apimachinery::quantity::Quantity;
use apimachinery::time::Time;
use apimachinery::types::coordinationv1::Lease;
use apimachinery::types::corev1::{Container, Node, Pod, PodSpec};
use apimachinery::types::metav1::ObjectMeta;
use apimachinery::types::{ApiKind, OrZero};

#[test]
fn getters_tell_nil_from_zero() {
    let pod = Pod::from_json(&json!({
        "metadata": {"name": "p", "labels": {"b": "2", "a": "1"}, "creationTimestamp": "1970-01-01T00:01:00Z"},
        "spec": {"priority": 0, "hostNetwork": true, "securityContext": {},
                 "containers": [{"resources": {"requests": {"cpu": "100m"}}}, {}]}
    }))
    .unwrap();
    let (metadata, spec) = (pod.metadata(), pod.spec());
    assert_eq!(metadata.labels().iter().collect::<Vec<_>>(), [("a", "1"), ("b", "2")]);
    assert_eq!(metadata.creation_timestamp(), Some(Time::from_unix(60)));
    assert_eq!((pod.name(), pod.uid(), metadata.generation(), pod.is_terminating()), ("p", "", 0, false));
    assert_eq!((spec.host_network(), spec.host_pid(), pod.status().pod_ips().len()), (true, false, 0));
    assert_eq!((spec.priority(), spec.active_deadline_seconds()), (Some(0), None));
    assert!(spec.security_context().is_some() && spec.affinity().or_zero().pod_affinity().is_none());
    let cpu =
        spec.containers().iter().map(|c| c.resources().requests().get("cpu").map(Quantity::milli_value));
    assert_eq!(cpu.collect::<Vec<_>>(), [Some(100), None]);
}

#[test]
fn setters_change_only_their_own_clone() {
    let original = Pod::new().with_spec(PodSpec::new().with_containers([Container::new().with_name("a")]));
    let mut pod = original.clone();
    pod.spec_mut().containers_mut().iter_mut().for_each(|container| container.set_name("b"));
    pod.spec_mut().set_priority(0);
    pod.metadata_mut().labels_mut().insert("app", "web");
    let expected = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "web"}},
        "spec": {"containers": [{"name": "b", "resources": {}}], "priority": 0}, "status": {}});
    assert_eq!(pod.to_json(), expected);
    assert_eq!(original.spec().to_json(), json!({"containers": [{"name": "a", "resources": {}}]}));
}

#[test]
fn an_emptied_collection_is_nil_unless_json_shows_the_difference() {
    let mut metadata = ObjectMeta::new().with_finalizers(["a"]).with_labels([("k", "v")]);
    metadata.finalizers_mut().retain(|name| name != "a");
    metadata.labels_mut().remove("k");
    assert!(metadata.as_struct().is_empty());
    let mut spec = PodSpec::new().with_containers(Vec::<Container>::new());
    assert_eq!(spec.to_json(), json!({"containers": []}));
    spec.containers_mut().clear();
    assert_eq!(spec.to_json(), json!({"containers": null}));
}

#[test]
fn a_time_that_was_set_survives_encoding() {
    let (mut lease, now) = (Lease::new(), Time::from_unix_nanos(1_000_002_345));
    lease.spec_mut().set_renew_time(now);
    lease.metadata_mut().set_creation_timestamp(now);
    assert_eq!(lease.spec().renew_time(), Some(Time::from_unix_nanos(1_000_002_000)));
    let (_, decoded) = proto::decode(&proto::encode(&Lease::registered_gvk(), &lease)).unwrap();
    assert_eq!(decoded.downcast(), Some(&lease));
    assert_eq!(decoded.downcast::<Node>(), None);
}
