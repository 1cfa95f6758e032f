use apimachinery::json::Json;
use apimachinery::managedfields::Set;

fn set(text: &str) -> Set {
    Set::from_json(&Json::parse(text.as_bytes()).unwrap()).unwrap()
}

#[test]
fn round_trip_preserves_order() {
    let text = r#"{"f:a":{".":{},"f:x":{}},"f:b":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{}},"k:{\"containerPort\":443,\"protocol\":\"TCP\"}":{}},"f:c":{"v:\"x\"":{}}}"#;
    assert_eq!(String::from_utf8(set(text).to_text()).unwrap(), text);
}

#[test]
fn algebra() {
    let a = set(r#"{"f:a":{".":{},"f:x":{}},"f:b":{}}"#);
    let b = set(r#"{"f:a":{"f:x":{},"f:y":{}}}"#);
    assert_eq!(a.clone().difference(&b), set(r#"{"f:a":{},"f:b":{}}"#));
    assert_eq!(a.intersection(&b), set(r#"{"f:a":{"f:x":{}}}"#));
    assert_eq!(a.clone().union(b), set(r#"{"f:a":{".":{},"f:x":{},"f:y":{}},"f:b":{}}"#));
    assert_eq!(a.clone().recursive_difference(&Set::of_fields(&["a"])), set(r#"{"f:b":{}}"#));
    assert!(a.clone().difference(&a).is_empty());
}
