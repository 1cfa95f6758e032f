use super::*;
use crate::catalog::Gvk;
use crate::codec::json::{FieldValidation, decode};

/// Parses an object, and returns it in both in-memory forms.
fn both(text: &str) -> (Json, Struct) {
    let json = Json::parse(text.as_bytes()).unwrap();
    let gvk = Gvk::from_api_version(json.str_at("apiVersion"), json.str_at("kind"));
    let (object, _) = decode(&gvk, &json, FieldValidation::Strict).unwrap();
    (json, object)
}

#[test]
fn both_forms_of_a_pod_read_the_same() {
    let (json, object) = both(
        r#"{"apiVersion":"v1","kind":"Pod",
            "metadata":{"name":"p","labels":{"b":"2","a":"1"},"creationTimestamp":"1970-01-01T00:01:00Z"},
            "spec":{"nodeName":"n","priority":0,"hostNetwork":true,"securityContext":{},
                    "containers":[{"name":"c","resources":{"requests":{"cpu":"100m"}}},{"name":"d"}]},
            "status":{"podIPs":[{"ip":"10.0.0.1"}],"conditions":[{"type":"Ready","status":"True"}]}}"#,
    );
    assert_eq!((json.metadata().name(), object.metadata().name()), ("p", "p"));
    for pod in [Pod::of(&json), Pod::of(&object)] {
        let (metadata, spec) = (pod.metadata(), pod.spec());
        assert_eq!(metadata.labels().iter().collect::<Vec<_>>(), [("a", "1"), ("b", "2")]);
        assert_eq!(metadata.creation_timestamp(), Some(Time::from_unix(60)));
        assert_eq!((metadata.deletion_timestamp(), metadata.uid(), metadata.generation()), (None, "", 0));
        assert_eq!((spec.node_name(), spec.host_network(), spec.host_pid()), ("n", true, false));
        assert_eq!((spec.priority(), spec.active_deadline_seconds()), (Some(0), None));
        assert!(spec.security_context().is_set() && !spec.affinity().pod_affinity().is_set());
        let cpu = spec.containers().iter().map(|c| c.resources().requests().get("cpu"));
        assert_eq!(cpu.collect::<Vec<_>>(), [Some("100m"), None]);
        assert_eq!((pod.status().pod_ips().len(), spec.volumes().len()), (1, 0));
        assert_eq!(pod.status().conditions().iter().next().unwrap().r#type(), "Ready");
    }
}

#[test]
fn a_lease_keeps_microseconds() {
    let (json, object) = both(
        r#"{"apiVersion":"coordination.k8s.io/v1","kind":"Lease",
            "spec":{"renewTime":"1970-01-01T00:00:01.000002Z"}}"#,
    );
    for lease in [Lease::of(&json), Lease::of(&object)] {
        assert_eq!(lease.spec().renew_time(), Some(Time::from_unix_nanos(1_000_002_000)));
    }
}

#[test]
#[should_panic(expected = "core/v1.Node is not a core/v1.Pod")]
fn a_struct_of_another_type_is_refused() {
    Pod::of(&Struct::new(Node::TYPE));
}
