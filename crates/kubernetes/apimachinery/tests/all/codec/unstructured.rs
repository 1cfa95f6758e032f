use apimachinery::codec::unstructured::conversion_error;
use apimachinery::json;
use apimachinery::json::Json;
use apimachinery::schema::schema;

#[test]
fn messages_match_upstream() {
    let error = |kind: &str, json: Json| {
        let gvk: Vec<&str> = kind.split('/').collect();
        conversion_error(schema().kind(gvk[0], gvk[1], gvk[2])?, &json)
    };
    let replicas = json!({"spec": {"replicas": "3"}});
    assert_eq!(error("apps/v1/Deployment", replicas).as_deref(), Some("unrecognized type: int32"));
    let data = json!({"data": {"a": 2}});
    assert_eq!(error("/v1/ConfigMap", data).as_deref(), Some("cannot convert int64 to string"));
    let secret = json!({"data": {"a": "*"}});
    let expected = "error decoding from json: illegal base64 data at input byte 0";
    assert_eq!(error("/v1/Secret", secret).as_deref(), Some(expected));
    let labels = json!({"metadata": {"labels": "a=b"}});
    assert_eq!(error("/v1/Pod", labels).as_deref(), Some("cannot restore map from string"));
}
