use apimachinery::catalog::Gvk;
use apimachinery::codec::truncated::repair;
use apimachinery::codec::{json, proto};
use apimachinery::json::Json;

#[test]
fn every_prefix_of_a_value_decodes() {
    let text = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"color","labels":{"app":"web"}},"data":{"color":"teal"}}"#;
    let json = Json::parse(text.as_bytes()).expect("JSON");
    let gvk = Gvk::from_api_version("v1", "ConfigMap");
    let (object, _) = json::decode(&gvk, &json, json::FieldValidation::Strict).expect("a ConfigMap");
    let full = proto::encode(&gvk, &object);
    assert_eq!(repair(&full), None);
    // Truncate at every offset from the object name onwards.
    let first = full.windows(5).position(|w| w == b"color").expect("its name");
    for end in first..full.len() {
        let Some((value, all)) = repair(&full[..end]) else { continue };
        let (_, object) = proto::decode(&value).unwrap_or_else(|e| panic!("{end}: {e}"));
        assert!(value.len() <= end && all <= full.len() && object.name().len() <= 5, "{end}");
    }
    let (value, all) = repair(&full[..first + 3]).expect("its end is missing");
    let (_, object) = proto::decode(&value).expect("as far as it goes");
    assert_eq!((object.name(), all), ("col", full.len() - 4));
}
