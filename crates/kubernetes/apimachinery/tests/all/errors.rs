use apimachinery::codec::json::to_text;
use apimachinery::errors::{ApiError, StatusCause};

#[test]
fn status_of_a_missing_object() {
    let e = ApiError::not_found("apps", "deployments", "x");
    assert_eq!(
        String::from_utf8(to_text(&e.to_status())).unwrap(),
        r#"{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"deployments.apps \"x\" not found","reason":"NotFound","details":{"name":"x","group":"apps","kind":"deployments"},"code":404}"#
    );
}

#[test]
fn status_with_causes() {
    let cause = StatusCause::invalid("metadata.resourceVersion", "0", "must be specified for an update");
    let e = ApiError::invalid("coordination.k8s.io", "leases", "new", &[cause]);
    assert_eq!(
        String::from_utf8(to_text(&e.to_status())).unwrap(),
        r#"{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"leases.coordination.k8s.io \"new\" is invalid: metadata.resourceVersion: Invalid value: 0: must be specified for an update","reason":"Invalid","details":{"name":"new","group":"coordination.k8s.io","kind":"leases","causes":[{"reason":"FieldValueInvalid","message":"Invalid value: 0: must be specified for an update","field":"metadata.resourceVersion"}]},"code":422}"#
    );
}

#[test]
fn generic_response_names_the_request() {
    let error = ApiError::generic_server_response(404, "GET", ("", "pods"), "a", "");
    assert_eq!(error.message, "the server could not find the requested resource (get pods a)");
}

#[test]
fn empty_details_print_as_an_object() {
    let text = String::from_utf8(to_text(&ApiError::no_such_resource().to_status())).unwrap();
    assert!(text.ends_with(r#""reason":"NotFound","details":{},"code":404}"#), "{text}");
    let text =
        String::from_utf8(to_text(&ApiError::raw("etcdserver: request is too large").to_status())).unwrap();
    assert!(text.ends_with(r#""message":"etcdserver: request is too large","code":500}"#), "{text}");
}
